//! The picture at the playhead, with the state of the invariants, the faults and the script.

use scene::Scene;
use serde::{Serialize, Serializer};
use sim::Sentence;

use crate::{Bug, Metrics, SourceLine};

/// The position of the playhead.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Position {
    /// Simulated time, in microseconds.
    pub at_us: u64,
    /// How many steps have happened.
    pub step: u64,
    /// The furthest time this run was played to, in microseconds.
    pub tip_us: u64,
    /// The number of steps at the tip.
    pub tip_step: u64,
    /// The digest of everything up to here, 16 hexadecimal digits.
    pub digest: String,
    /// Changes whenever anything but the time has changed.
    pub version: u64,
}

/// The picture at the playhead, and the texts about it.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Frame {
    /// The scene to draw.
    pub scene: Scene,
    /// The position of the playhead.
    pub position: Position,
    /// The narration of the most important event or state, with display names.
    pub narration: Narration,
    /// The invariants of the system, and whether they hold.
    pub invariants: Vec<InvariantStatus>,
    /// The guarantees that they do not cover in this run, each with the reason.
    #[serde(skip)]
    pub unchecked: Vec<&'static str>,
    /// The bug injected in this run, if any.
    pub bug: Option<&'static Bug>,
    /// Whether the lesson does not name that bug yet.
    #[serde(skip)]
    pub is_bug_hidden: bool,
    /// The active faults.
    pub faults: Vec<ActiveFault>,
    /// The actions of the script, pending and done.
    pub script: Vec<ScriptAction>,
    /// Where the playhead is among the stops of the run.
    #[serde(skip)]
    pub stops: StopProgress,
    /// The index in the script of the stop at the playhead, if any.
    pub scripted_stop: Option<usize>,
    /// The narration of the user's interventions, once they have suspended the script or attempt a
    /// task.
    pub what_if: Option<WhatIf>,
    /// Interventions that could not be applied.
    pub skipped: Vec<Skipped>,
    /// The metrics up to the playhead.
    pub metrics: Metrics,
    /// The first unexpected violation up to here, or else the first expected one.
    pub violation: Option<ViolationReport>,
    /// The violation to report. Of unexpected ones, that is the one that the scenario names, or
    /// else one that a lane shows, or else the first. Of expected ones, it is the latest.
    pub reported: Option<ViolationReport>,
    /// The first difference, if this build plays the run differently from the one that saved it.
    #[serde(skip)]
    pub divergence: Option<String>,
    /// Whether an intervention can be undone.
    pub can_undo: bool,
    /// Whether an intervention can be redone.
    #[serde(skip)]
    pub can_redo: bool,
    /// The line of the run's program that the latest step is about, or at which a node has failed.
    #[serde(skip)]
    pub source: Option<SourceLine>,
    /// The lines of the run's program that said or sent something in the latest step that did, the
    /// most telling first. Their label names the node.
    #[serde(skip)]
    pub running_lines: Vec<SourceLine>,
}

/// What the player and its exports show of the checker. While an author tells the run, their
/// caption is the only sentence.
impl Frame {
    /// Whether the run is untouched, and at a scripted stop or on its way to one.
    pub fn is_told(&self) -> bool {
        !self.can_undo && (self.scripted_stop.is_some() || self.stops.has_next())
    }

    /// The violation to report, unless the author tells the run and does not name its invariant here.
    pub fn told_violation(&self) -> Option<&ViolationReport> {
        let report = self.reported.as_ref()?;
        (!self.is_told() || self.stop_names(&report.invariant)).then_some(report)
    }

    /// A script has no field for what a stop is about, so its author says that by using the name.
    fn stop_names(&self, invariant: &str) -> bool {
        let Some(index) = self.scripted_stop else { return false };
        let ScriptAction { caption, question, .. } = &self.script[index];
        format!("{caption} {question}").to_lowercase().contains(&invariant.to_lowercase())
    }
}

/// The progress through all stops of a run: those of its script, and those that follow a fault.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct StopProgress {
    /// The kind of the stop at the playhead, if it is at one.
    pub here: Option<StopKind>,
    /// The number of the last stop up to the playhead, or zero before the first.
    pub reached: usize,
    /// The number of all stops. None while the consequences of a fault are being planned.
    pub count: Option<usize>,
}

/// Why a run waits at a position.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StopKind {
    /// The action of the script with this index is a stop.
    Scripted(usize),
    /// It tells a fault, a consequence or the outcome.
    Generated,
    /// The same for an attempt at a task. It has no number, because the script goes on.
    Attempt,
    /// The compared run has a generated stop at this time.
    Compared,
}

impl StopProgress {
    /// Whether a stop comes after the playhead.
    pub fn has_next(self) -> bool {
        self.count.is_none_or(|count| self.reached < count)
    }

    /// The number of the last stop before the playhead, or zero if there is none.
    pub const fn previous(self) -> usize {
        match self.here {
            Some(StopKind::Attempt) | None => self.reached,
            Some(_) => self.reached.saturating_sub(1),
        }
    }
}

/// The progress through the *stops* of what-if mode: the user's interventions, their consequences,
/// and the outcome. Playback pauses at them as it does at stops.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct WhatIf {
    /// Whether the script is suspended. During a task it is not.
    pub is_suspended: bool,
    /// The number of stops up to the playhead.
    pub reached: usize,
    /// The number of all stops. None while they are being planned.
    pub count: Option<usize>,
    /// Whether the narration is the caption of a stop at the playhead.
    pub is_at_stop: bool,
}

impl WhatIf {
    /// Whether no stop is left.
    pub fn is_finished(&self) -> bool {
        Some(self.reached) == self.count
    }
}

/// A headline and its explanation.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Narration {
    /// The most important fact now: `s1 leads term 4.`
    #[serde(serialize_with = "as_text")]
    pub headline: Sentence,
    /// Why, in a sentence.
    #[serde(serialize_with = "as_text")]
    pub detail: Sentence,
    /// The rule behind it, and its source: `Raft 5.4.2`.
    pub rule: String,
    /// Where the headline comes from.
    #[serde(skip)]
    pub kind: NarrationKind,
}

/// Where the headline of a narration comes from.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum NarrationKind {
    /// An event of the run, or its state.
    #[default]
    Event,
    /// A caption that the author of the script has written.
    Script,
    /// The outcome of an intervention.
    Outcome,
}

impl Narration {
    /// A headline and its rule, without a detail.
    pub fn new(headline: impl Into<Sentence>, rule: impl Into<String>) -> Self {
        Self { headline: headline.into(), rule: rule.into(), ..Self::default() }
    }
}

fn as_text<S: Serializer>(sentence: &Sentence, serializer: S) -> Result<S::Ok, S::Error> {
    serializer.serialize_str(sentence)
}

/// An invariant of the system, and whether it holds.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct InvariantStatus {
    /// The name in the literature: `Election Safety`.
    pub name: String,
    /// Its statement: `At most one leader per term`.
    pub statement: String,
    /// Whether it holds at the playhead.
    pub state: InvariantState,
    /// Its source: `Raft 5.2, figure 3`.
    pub source: String,
    /// The conditions under which the system guarantees it.
    pub assumptions: Vec<&'static str>,
    /// The assumption that was broken, if it was violated and every violation was expected.
    pub broken_assumption: Option<String>,
}

/// Whether an invariant holds.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum InvariantState {
    /// It held at every step so far.
    Holds,
    /// It was violated.
    Violated,
}

/// An active fault.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct ActiveFault {
    /// The fault: `s1 is crashed`.
    pub text: String,
    /// The command that ends it: `restart s1`. Empty if none does.
    pub heal: String,
}

/// An action of the script, with its status.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct ScriptAction {
    /// `at 2 s` or `when leader elected`.
    pub trigger: String,
    /// The command: `crash leader`.
    pub command: String,
    /// Its caption.
    pub caption: String,
    /// Whether the run pauses here. It does at every question.
    pub scripted_stop: bool,
    /// The question that the run asks at this point. Empty if there is none.
    pub question: String,
    /// Whether the question is an exercise, which the reader solves by acting.
    #[serde(skip)]
    pub is_task: bool,
    /// Its status.
    pub state: ActionStatus,
}

/// The status of a script action.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub enum ActionStatus {
    /// It is not due yet.
    Pending,
    /// It is due, but blocked for this reason: `waits for a leader`.
    Waiting(String),
    /// It happened at this time, in microseconds.
    Done(u64),
    /// It was impossible, or its node ignored or rejected it, for this reason.
    Refused(String),
    /// It is left out, because the script was suspended before it.
    Suspended,
}

/// An intervention that could not be applied.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Skipped {
    /// When, in microseconds.
    pub at_us: u64,
    /// The command: `drop s1>s2#9`.
    pub command: String,
    /// The reason: `There is no such message now`.
    pub reason: String,
}

/// A violation of an invariant.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct ViolationReport {
    /// The name of the invariant.
    pub invariant: String,
    /// The evidence, in a sentence or two.
    #[serde(serialize_with = "as_text")]
    pub evidence: Sentence,
    /// The assumption that was broken at that step, if any. Then the violation is expected.
    pub broken_assumption: Option<String>,
    /// When, in microseconds.
    pub at_us: u64,
    /// After how many steps.
    pub step: u64,
}
