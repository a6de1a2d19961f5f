//! The bounds of a model check: how often timers expire, faults happen and clients get commands.

use std::fmt;

/// The bounds of a model check. Messages may arrive and crashed servers may restart at any time,
/// without a limit.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Bounds {
    /// The maximum number of states.
    pub states: u64,
    /// The maximum number of steps from the start; at least one.
    pub depth: u32,
    /// The maximum number of crashes of servers, power losses included.
    pub crashes: u8,
    /// The maximum number of lost messages.
    pub drops: u8,
    /// The maximum number of duplicated messages.
    pub duplicates: u8,
    /// The maximum number of timer expiries.
    pub timeouts: Timeouts,
    /// When disks finish writing.
    pub disks: Disks,
    /// Client commands, in script syntax. Each is issued once, in this order, at any time.
    pub workload: Vec<String>,
    /// The only property to check; `None` for all of them.
    pub invariant: Option<String>,
}

/// When disks finish writing.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Disks {
    /// At any time.
    Any,
    /// Before anything else happens, unless their server crashes first. There are far fewer states,
    /// but none in which a server gets an input while it writes.
    Fast,
}

/// How many timers may expire.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Timeouts {
    /// A limit on all timers together.
    Any(u8),
    /// A limit for each named timer. Other timers never expire.
    Each(Vec<(String, u8)>),
}

impl Timeouts {
    /// The maximum number of timers that can be bounded by name.
    pub const NAMES_MAX: usize = 8;

    /// The index of the counter for this timer, and its limit. `None` if the timer may not expire.
    pub(super) fn slot(&self, name: &str) -> Option<(usize, u8)> {
        match self {
            Self::Any(max) => Some((0, *max)),
            Self::Each(list) => {
                let index = list.iter().position(|(timer, _)| timer == name)?;
                Some((index, list[index].1))
            }
        }
    }
}

impl Bounds {
    /// The largest state limit, since a state ID has 32 bits.
    pub const STATES_MAX: u64 = 1 << 31;
    /// The default state limit.
    pub const STATES_DEFAULT: u64 = 10_000_000;
}

impl Default for Bounds {
    /// One timer may expire, and there are no faults.
    fn default() -> Self {
        Self {
            states: Self::STATES_DEFAULT,
            depth: 1_000,
            crashes: 0,
            drops: 0,
            duplicates: 0,
            timeouts: Timeouts::Any(1),
            disks: Disks::Any,
            workload: Vec::new(),
            invariant: None,
        }
    }
}

/// Why a model check cannot start.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum BoundsError {
    /// The settings are invalid.
    Settings(String),
    /// A command of the workload is not a valid client command.
    Workload(String),
    /// There is no property of this name.
    Property(String),
    /// The run loses or duplicates messages at random, and a model check has no randomness.
    RandomFaults,
    /// The run has interventions, but its clock runs, it has a script, or they start before every
    /// node has started.
    Start,
    /// This step of the run is not possible, or violates a property, for this reason.
    Step(String, String),
    /// More timers are named than can be bounded.
    Timers,
    /// There is no timer of this name. The list holds those that exist.
    Timer(String, Vec<&'static str>),
}

impl fmt::Display for BoundsError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Settings(reason) | Self::Workload(reason) => f.write_str(reason),
            Self::Property(name) => write!(f, "Unknown invariant “{name}”"),
            Self::RandomFaults => {
                f.write_str("A model check does not support random message loss; set loss to 0")
            }
            Self::Timer(name, names) => {
                write!(f, "Unknown timer “{name}” (choose from {})", names.join(", "))
            }
            Self::Start => f.write_str(
                "The starting run must have a stopped clock and no script, and all its nodes \
                 must have started",
            ),
            Self::Step(command, reason) => {
                write!(f, "The starting run fails at “{command}”: {reason}")
            }
            Self::Timers => write!(f, "Name at most {} timers", Timeouts::NAMES_MAX),
        }
    }
}

impl std::error::Error for BoundsError {}
