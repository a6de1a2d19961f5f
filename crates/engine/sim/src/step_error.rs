//! Why a step could not be applied.

use std::fmt;

/// Why a step could not be applied, as shown to the user.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StepError {
    /// The time is in the past.
    Past,
    /// The time exceeds the maximum length of a run.
    BeyondTimeLimit,
    /// The node does not exist.
    NoNode,
    /// There is no such message in flight.
    NoPacket,
    /// This timer is not set.
    NoTimer,
    /// No sync is in progress.
    NoSync,
    /// The node is down.
    Down,
    /// The node has not started yet.
    NotStarted,
    /// The node is already up.
    AlreadyUp,
    /// The node is paused.
    Paused,
    /// The node is not paused.
    NotPaused,
    /// The node cannot resume, because it is down.
    NeedsRestart,
    /// The node cannot restart, because it is only paused.
    NeedsResume,
    /// The message is not held.
    NotHeld,
    /// The message is already held, or has arrived and waits.
    NotInFlight,
    /// The message has the maximum number of duplicates.
    TooManyCopies,
    /// A node cannot be cut off from itself.
    SameNode,
    /// A number is out of range.
    OutOfRange,
    /// There is nothing to heal.
    NothingToHeal,
    /// No command has stopped the clock.
    ClockNotStopped,
    /// The link is clogged.
    Clogged,
    /// The node has no disk.
    NoDisk,
    /// The node's disk is lost. The string explains why it must not rejoin.
    DiskLost(&'static str),
    /// The node's disk is not lost.
    DiskIntact,
    /// The message kind is unknown. The list holds the valid kinds.
    UnknownKind(&'static [&'static str]),
    /// The sides of a bridge are empty or overlap, or contain the bridge node.
    InvalidBridge,
    /// The ring is too small, or a node is on it twice.
    InvalidRing,
    /// An earlier message of the stream must arrive first.
    OutOfOrder,
    /// The node has no broken connection to that peer to detect.
    StillConnected,
    /// Two messages arrive at the same moment, or are the same one.
    SameTime,
}

impl fmt::Display for StepError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if let Self::UnknownKind(kinds) = self {
            return write!(f, "Unknown message type (choose from {})", kinds.join(", "));
        }
        f.write_str(match self {
            Self::Past => "That time has already passed",
            Self::BeyondTimeLimit => "A run cannot last longer than 24 hours",
            Self::NoNode => "Unknown node",
            Self::NoPacket => "That message is not in flight",
            Self::NoTimer => "That timer is not set",
            Self::NoSync => "No fsync is in progress",
            Self::Down => "The node is down",
            Self::NotStarted => "The node has not started yet",
            Self::AlreadyUp => "The node is already running",
            Self::Paused => "The node is paused",
            Self::NotPaused => "The node is not paused",
            Self::NeedsRestart => "The node is down, not paused; restart it instead",
            Self::NeedsResume => "The node is paused, not down; resume it instead",
            Self::NotHeld => "The message is not held",
            Self::NotInFlight => "The message is held, or has already arrived",
            Self::TooManyCopies => "A message has at most 15 duplicates",
            Self::SameNode => "Choose two different nodes",
            Self::OutOfRange => "The number is out of range",
            Self::ClockNotStopped => {
                "No command has stopped the clock. If the field clock = \"stopped\" has, remove \
                 it, and begin with the command “clock stopped”"
            }
            Self::NothingToHeal => "There is nothing to heal",
            Self::Clogged => "The link is clogged",
            Self::NoDisk => "The node has no disk",
            Self::DiskLost(reason) => reason,
            Self::DiskIntact => "The node still has its disk; restart it instead",
            Self::UnknownKind(_) => "Unknown message type",
            Self::InvalidBridge => {
                "A bridge partition needs two non-empty sides and another node as the bridge"
            }
            Self::InvalidRing => "A ring partition needs at least 4 distinct nodes",
            Self::OutOfOrder => "An earlier message on this connection must arrive first",
            Self::StillConnected => "The connection between these nodes is not broken",
            Self::SameTime => "These messages arrive at the same time",
        })
    }
}

impl std::error::Error for StepError {}
