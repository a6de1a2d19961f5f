//! The arguments and results of the calls that play, seek and edit a run. The crate's
//! documentation defines their terms, such as playhead, tip and stop.

use run_format::SavedRun;

/// A destination of the playhead.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Seek {
    /// One event forward.
    Step,
    /// One event back.
    Back,
    /// To the next event that is worth telling: a message, a decision, an action or a violation.
    NextNotable,
    /// To the previous such event, or to the start.
    PreviousNotable,
    /// To the next event with a mark on the timeline, or the next stop.
    NextMark,
    /// To the previous event with a mark, or to the start.
    PreviousMark,
    /// To the next stop of the script, at most to the end of the run. Stays if no
    /// stop is left.
    NextStop,
    /// To the stop before the playhead, or to the start.
    PreviousStop,
    /// To this time, in microseconds. Beyond the tip, new steps are simulated.
    To(u64),
    /// Right after this many steps.
    AfterStep(u64),
    /// Right after the next such event, but no later than this time, in microseconds.
    Until(TargetEvent, u64),
    /// To the position that the link or file has saved.
    SavedPosition,
}

/// An event at which [`Seek::Until`] stops.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TargetEvent {
    /// A leader is elected.
    Leader,
    /// Something is committed.
    Commit,
    /// A client receives a response.
    Response,
    /// An invariant is violated for the first time. A run stops there whatever its target is.
    Violation,
    /// The script action with this index has run. A run also stops at a question before it.
    Action(usize),
}

/// The result of a call that moves the playhead.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SeekResult {
    /// The time at the playhead, in microseconds.
    pub at_us: u64,
    /// Why it stopped there.
    pub stop: StopReason,
}

/// Why a call stopped.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StopReason {
    /// It reached its target.
    Reached,
    /// It used up its steps; call again.
    StepLimit,
    /// An invariant was violated at this step, for the first time.
    Violation,
    /// A stop of the script. Only playing, and seeking between stops, end there.
    /// Call again to continue.
    ScriptedStop,
    /// No event is scheduled.
    Idle,
    /// The event of [`Seek::Until`] did not occur by its time limit.
    TimedOut,
}

/// The position of the next stop of the script.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NextStop {
    /// The run pauses at this time, in microseconds: at the stop, or at a violation before
    /// it.
    At(u64),
    /// It is beyond the step limit of the look-ahead, or the stops of what-if mode are not planned yet.
    BeyondLimit,
    /// The run does not reach it within the time of its script. This can happen with another seed,
    /// or after an intervention.
    Never,
    /// No stop is left.
    NoneLeft,
}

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
    pub stop: StopReason,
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

/// A change of the interventions.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RunEdit {
    /// Undoes the last intervention, and seeks to the time at which it was made.
    Undo,
    /// Repeats the intervention that was undone last.
    Redo,
    /// Switches to the branch with this number. The current branch is kept.
    Branch(u32),
    /// Heals and restarts everything, with at most one intervention per fault. Suspends the script.
    HealAll,
}

/// Where a saved run opens.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OpensAt {
    /// At its start.
    Start,
    /// At the current position of the playhead.
    Playhead,
}

/// A run converted to a scenario.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RecordedScenario {
    /// The scenario.
    pub run: SavedRun,
    /// Why the scenario may differ from the run. None if a replay gave the same digest.
    pub warning: Option<String>,
}
