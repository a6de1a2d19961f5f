//! Which events are narrated during playback.

use super::Stop;

/// Whether the narration of a step is new to the audience.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Novelty {
    /// The step has no narration.
    None,
    /// It repeats a recent event of the same kind.
    Repeated,
    /// It is the first of its kind since the last fault or election.
    New,
    /// It is a caption of the script.
    Scripted,
}

/// The result of playing up to the next narrated event.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct NarratedAdvance {
    /// The time at the playhead, in microseconds.
    pub at_us: u64,
    /// Why it stopped there.
    pub stop: Stop,
    /// The novelty of the narration at the playhead.
    pub novelty: Novelty,
}

/// The next narration that the audience needs time to read.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct NextNarration {
    /// Its time, or the end of the look-ahead if there is none.
    pub at_us: u64,
    /// The latest time at which the message that causes it was sent.
    pub from_us: u64,
    /// New or scripted; none if the look-ahead found nothing.
    pub novelty: Novelty,
    /// The median network latency.
    pub hop_us: u64,
}
