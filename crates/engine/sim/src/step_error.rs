//! Why a step could not be made.

use std::fmt;

/// Why a step could not be made, as shown to the user.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StepError {
    /// Its time is in the past.
    Past,
    /// It lies beyond the longest run.
    BeyondTimeLimit,
    /// There is no node of this number.
    NoNode,
    /// There is no such message in flight.
    NoPacket,
    /// This timer is not set.
    NoTimer,
    /// Nothing is being written there.
    NoSync,
    /// The node is down.
    Down,
    /// The node has not started yet.
    NotStarted,
    /// The node runs already.
    AlreadyUp,
    /// The node is paused.
    Paused,
    /// The node is not paused.
    NotPaused,
    /// The message is not held.
    NotHeld,
    /// The message is held already, or has come and waits.
    NotInFlight,
    /// The message has as many duplicates as it can have.
    TooManyCopies,
    /// A node cannot be cut off from itself.
    SameNode,
    /// A number is beyond its cap.
    OutOfRange,
    /// There is nothing to heal.
    NothingToHeal,
    /// The link is clogged.
    Clogged,
    /// The node has no disk.
    NoDisk,
    /// The node's disk is lost; this is why it must not return.
    DiskLost(&'static str),
    /// The node's disk is not lost.
    DiskIntact,
    /// There is no such kind of message; these are the kinds.
    UnknownKind(&'static [&'static str]),
    /// A bridge has two sides, and none of its nodes is on both or is the bridge.
    InvalidBridge,
    /// The ring is too small, or a node is on it twice.
    InvalidRing,
    /// Another message of its stream comes first.
    OutOfOrder,
    /// This end of a stream has no break to learn of.
    NotBroken,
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
            Self::NotHeld => "The message is not held",
            Self::NotInFlight => "The message is held, or has already arrived",
            Self::TooManyCopies => "A message has at most 15 duplicates",
            Self::SameNode => "Choose two different nodes",
            Self::OutOfRange => "The number is out of range",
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
            Self::NotBroken => "The connection between these nodes is not broken",
            Self::SameTime => "These messages arrive at the same time",
        })
    }
}

impl std::error::Error for StepError {}
