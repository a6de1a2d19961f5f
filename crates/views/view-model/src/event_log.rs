//! The event log of a run.

/// The events of a run, in plain sentences.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct EventLog {
    /// Oldest first; the last one is at or before the playhead.
    pub lines: Vec<EventLogLine>,
}

/// One event in the log.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EventLogLine {
    /// When, in microseconds.
    pub at_us: u64,
    /// The number of its step.
    pub step: u64,
    /// The node: `s1`. Empty if the event belongs to no node.
    pub node: String,
    /// What people call that node.
    pub display_name: String,
    /// The event, as the rest of the sentence: `wins term 4 with the votes of s1, s2, s3.`
    pub text: String,
    /// Why it is allowed, and the source: `A majority of five. Raft 5.2`
    pub rule: String,
    /// Whether it is more than routine.
    pub is_key_event: bool,
    /// Whether it happened in the step at the playhead.
    pub is_current: bool,
}
