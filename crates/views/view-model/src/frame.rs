//! The interface of a running system to the page and the command line.

mod ahead;
mod choices;
mod news;
mod scenario;
mod steps;
mod transcript;
mod waiting;
mod warning;

use std::fmt;
use std::ops::RangeInclusive;
use std::rc::Rc;

use run_format::SavedRun;
use run_format::alias::stored_invariant;
use run_format::check::Place;
use scene::{ActorId, Folding, Scene, Tone, TreeDrawing, Window};
use serde::{Serialize, Serializer};

pub use ahead::NextPausePoint;
pub use choices::{
    Asks, Fact, FactGroup, Inspection, MenuAction, MenuGroup, Selection, SettingForm, SettingKind,
};
pub use news::{NarratedAdvance, NextNarration, Novelty};
pub use scenario::{Scenario, Shows};
pub use steps::{LaneBar, LaneState, StepInput, StepRecord, Transmission};
pub use transcript::{ConsoleOutput, Transcript};
pub use waiting::{Need, Waiting};
pub use warning::{Warning, WarningKind};

use crate::metrics::{Histogram, Metrics, Series};
use crate::system_entry::Flaw;

/// A running simulation with its history, as a trait object that hides the type of the system.
pub trait Simulation {
    /// Plays the run until the given time. Stops earlier after `steps_max` steps, at a violation or
    /// at a pause point. Cheap to call again: the page calls it many times a frame.
    fn advance(&mut self, until_us: u64, steps_max: u32) -> SeekResult;
    /// Starts narration at the playhead, and resets repeat suppression.
    fn listen(&mut self);
    /// Like [`Self::advance`], but also stops after each narrated event.
    fn follow(&mut self, until_us: u64, steps_max: u32) -> NarratedAdvance;
    /// Finds the next narrated event that is not a repeat, at most `steps_max` steps ahead. The
    /// playhead does not move.
    fn outlook(&self, steps_max: u32) -> NextNarration;
    /// The narration of the most important event or state at the playhead.
    fn narration(&self) -> Narration;
    /// The narration of the step at the playhead, even if it is a routine one.
    fn step_narration(&self) -> Narration;
    /// Moves the playhead. A long seek takes several calls: while it returns [`Stop::Budget`], call
    /// it again with the same target.
    fn travel(&mut self, target: Travel, steps_max: u32) -> SeekResult;
    /// Looks for the next pause point, at most `steps_max` steps ahead. The playhead does not move.
    fn next_pause_point(&self, steps_max: u32) -> NextPausePoint;
    /// Runs a command at the playhead: `crash s1`, `c1 put x 7`, `drop s1>s2#3`. If the playhead is
    /// in the past, this starts a new branch, and the old one is kept.
    fn intervene(&mut self, command: &str) -> Result<(), Refused>;
    /// Undoes or redoes interventions, switches to another branch, or heals all faults.
    fn change(&mut self, change: Change) -> Result<(), Refused>;
    /// The picture at the playhead.
    fn frame(&mut self, window: Window) -> Frame;
    /// The timeline of the whole run, with at most `marks_max` marks.
    fn timeline(&self, marks_max: usize) -> Timeline;
    /// The metrics of the whole run over time.
    fn series(&self) -> Series;
    /// The latency histograms behind [`Self::series`], for export.
    fn histograms(&self) -> Vec<Histogram>;
    /// How many voters may fail before the rest lacks a quorum. None if no server has voters now.
    fn failures_tolerated(&self) -> Option<u64>;
    /// The last `lines_max` lines of the event log, up to and including the step at the playhead.
    fn story(&mut self, lines_max: usize) -> Story;
    /// The event log, filtered to one node.
    fn story_of(&mut self, node: ActorId, lines_max: usize) -> Story;
    /// The records of those steps in the range that have been played. The playhead does not move.
    /// A range that continues the previous one costs only a replay of the new steps.
    fn steps(&mut self, range: RangeInclusive<u64>) -> Vec<Rc<StepRecord>>;
    /// How many of the steps played so far are at or before this time.
    fn steps_until(&self, at_us: u64) -> u64;
    /// What a node is waiting for at the playhead, and what became of each missing message. None if
    /// it is down or waits for nothing.
    fn waiting(&mut self, node: ActorId) -> Option<Waiting>;
    /// Why the cluster is stalled, in at most 70 characters. None in a healthy run and during an
    /// ordinary election.
    fn diagnosis(&self) -> Option<String>;
    /// The inspector's content for a selection.
    fn inspect(&mut self, selection: &Selection) -> Inspection;
    /// The actions on a selection, or on the leader when nothing is selected. For a node the
    /// first three are the verbs `crash`, `cut` and `slow`, each a toggle.
    fn offers(&self, selection: Option<&Selection>) -> Vec<MenuAction>;
    /// All faults for a selection, or for the whole cluster when nothing is selected. The
    /// fault console and the context menu show them.
    fn console(&self, selection: Option<&Selection>) -> Vec<MenuGroup>;
    /// All events that can happen next, whenever they are due, grouped by node: the inbox of each
    /// node. For scheduling by hand.
    fn inbox(&self) -> Vec<MenuGroup>;
    /// The settings of this run, as a form.
    fn settings(&self) -> Vec<SettingForm>;
    /// The unknown nodes and unused settings in the run as it was opened.
    fn warnings(&self) -> Vec<Warning>;
    /// What the consoles printed up to the playhead.
    fn transcript(&self) -> Transcript;
    /// The tree of znodes or keys at the playhead, laid out with these options, if there is one.
    fn tree(&self, look: &TreeLook) -> Option<TreeView>;
    /// The run in its saved form, with all interventions.
    fn saved(&mut self, opens_at: OpensAt) -> SavedRun;
    /// The run as a scenario: interventions become actions of the script.
    fn record(&mut self) -> Result<RecordedScenario, Refused>;
    /// The run as a scenario in which each intervention is a pause point, captioned with its effect.
    fn narrated(&self) -> Result<SavedRun, Refused>;
    /// The position of the playhead.
    fn position(&self) -> Position;
}

/// View options for the tree of znodes or keys.
#[derive(Clone, Copy, Debug, Default, PartialEq, Serialize)]
pub struct TreeLook {
    /// The server whose tree is shown. None for the leader's, or else the most complete one.
    pub of: Option<ActorId>,
    /// The available width and height, in CSS pixels.
    pub room: (f64, f64),
    /// Whether long lists of siblings are folded.
    pub folding: Folding,
    /// The node that is selected.
    pub node: Option<u64>,
}

/// A tree of znodes or keys with its layout.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct TreeView {
    /// The drawing.
    pub drawing: TreeDrawing,
    /// The text for screen readers.
    pub reading: String,
    /// The details of the selected tree node, if it still exists.
    pub chosen: Option<Inspection>,
}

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

/// The result of a call that moves the playhead.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct SeekResult {
    /// The time at the playhead, in microseconds.
    pub at_us: u64,
    /// Why it stopped there.
    pub stop: Stop,
}

/// Why a call stopped.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Stop {
    /// It reached its destination or goal.
    Reached,
    /// It used up its steps; call again.
    Budget,
    /// An invariant was violated at this step, for the first time.
    Violation,
    /// A pause point of the script. Only playing, and seeking between pause points, stop there.
    /// Call again to continue.
    PausePoint,
    /// No event is scheduled.
    Quiet,
    /// The goal of [`Travel::Until`] was not reached by its time limit.
    TimedOut,
}

/// An event at which [`Travel::Until`] stops.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Goal {
    /// A leader is elected.
    Leader,
    /// Something is committed.
    Commit,
    /// A client receives a response.
    Answer,
    /// An invariant is violated for the first time. A run stops there whatever its goal is.
    Violation,
    /// The script action with this index has run. A run also stops at a question before it.
    Planned(usize),
}

/// A destination of the playhead.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Travel {
    /// One event forward.
    Step,
    /// One event back.
    Back,
    /// To the next event with a mark (see [`MarkKind`]), or the next pause point.
    NextMeaningful,
    /// To the previous event with a mark, or to the start.
    PreviousMeaningful,
    /// To the next pause point of the script, at most to the end of the run. Stays if no pause
    /// point is left.
    NextPausePoint,
    /// To the pause point before the playhead, or to the start.
    PreviousPausePoint,
    /// To this time, in microseconds. Beyond the tip, new steps are simulated.
    To(u64),
    /// Right after this many steps.
    AfterStep(u64),
    /// Right after the step that next reaches this goal, at most to this time, in microseconds.
    Until(Goal, u64),
    /// To the moment at which the run was shared.
    Moment,
}

/// Where a saved run opens.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OpensAt {
    /// At its start.
    Start,
    /// At the moment at which it was saved.
    Moment,
}

/// A change of the interventions.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Change {
    /// Undoes the last intervention, and seeks to the time at which it was made.
    Undo,
    /// Repeats the intervention that was undone last.
    Redo,
    /// Switches to the branch with this number. The current branch is kept.
    Branch(u32),
    /// Heals and restarts everything, with at most one intervention per fault.
    HealAll,
}

/// The picture at the playhead, and the texts about it.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Frame {
    /// The scene to draw.
    pub scene: Scene,
    /// The position of the playhead.
    pub position: Position,
    /// The narration of the most important event or state.
    pub narration: Narration,
    /// The invariants of the system, and whether they hold.
    #[serde(rename = "lamps")]
    pub invariants: Vec<InvariantStatus>,
    /// The guarantees that they do not cover in this run, each with the reason.
    pub unchecked: Vec<&'static str>,
    /// The bug injected in this run, if any.
    #[serde(rename = "flaw")]
    pub flaw: Option<&'static Flaw>,
    /// The active faults.
    pub faults: Vec<FaultLine>,
    /// The actions of the script, pending and done.
    #[serde(rename = "plan")]
    pub plan: Vec<Plan>,
    /// The index in the script of the pause point at the playhead, if any.
    #[serde(rename = "beat")]
    pub pause_point: Option<usize>,
    /// Interventions that could not be applied.
    pub skipped: Vec<Skipped>,
    /// The metrics up to the playhead.
    pub metrics: Metrics,
    /// The first unexpected violation up to here, or else the first expected one.
    #[serde(rename = "breach")]
    pub violation: Option<ViolationReport>,
    /// The violation to announce: the first unexpected one, or else the latest expected one.
    pub announced: Option<ViolationReport>,
    /// The first difference, if this build plays the run differently from the one that saved it.
    #[serde(rename = "drift")]
    pub drift: Option<String>,
    /// Whether an intervention can be undone.
    pub can_undo: bool,
    /// Whether an intervention can be redone.
    pub can_redo: bool,
}

/// A headline and its explanation.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Narration {
    /// The most important fact now: `s1 leads term 4.`
    pub headline: String,
    /// Why, in a sentence.
    pub detail: String,
    /// The rule behind it, and its source: `Raft 5.4.2`.
    pub rule: String,
}

/// An invariant of the system, and whether it holds.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct InvariantStatus {
    /// The name in the literature: `Election Safety`.
    #[serde(serialize_with = "as_stored")]
    pub name: String,
    /// Its statement: `At most one leader per term`.
    #[serde(rename = "words")]
    pub words: String,
    /// Whether it holds at the playhead.
    pub state: InvariantState,
    /// Its source: `Raft 5.2, figure 3`.
    pub source: String,
    /// The conditions under which the system guarantees it.
    pub assumptions: Vec<&'static str>,
    /// The assumption that was broken, if it was violated and every violation was expected.
    pub broken_assumption: Option<String>,
}

/// Writes the name of an invariant in the stored form, which `window.synod` reports.
fn as_stored<S: Serializer>(invariant: &str, serializer: S) -> Result<S::Ok, S::Error> {
    serializer.serialize_str(stored_invariant(invariant))
}

/// Whether an invariant holds.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum InvariantState {
    /// It held at every step so far.
    Holds,
    /// It was violated.
    #[serde(rename = "Broken")]
    Violated,
}

/// An active fault.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct FaultLine {
    /// The fault: `s1 is crashed`.
    pub text: String,
    /// The command that ends it: `restart s1`. Empty if none does.
    pub heal: String,
}

/// An action of the script, with its status.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Plan {
    /// `at 2 s` or `when leader elected`.
    pub trigger: String,
    /// The command: `crash leader`.
    #[serde(rename = "words")]
    pub words: String,
    /// Its caption.
    pub caption: String,
    /// Whether the run pauses here. It does at every question.
    #[serde(rename = "beat")]
    pub pause_point: bool,
    /// The question that the run asks at this point. Empty if there is none.
    #[serde(rename = "ask")]
    pub ask: String,
    /// Its status.
    pub state: PlanState,
}

/// The status of a script action.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub enum PlanState {
    /// It is not due yet.
    #[serde(rename = "Ahead")]
    Ahead,
    /// It is due, but blocked for this reason: `waits for a leader`.
    #[serde(rename = "Waits")]
    Waits(String),
    /// It happened at this time, in microseconds.
    Done(u64),
    /// It was impossible, or its node ignored or rejected it, for this reason.
    Refused(String),
}

/// An intervention that could not be applied.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Skipped {
    /// When, in microseconds.
    pub at_us: u64,
    /// The command: `drop s1>s2#9`.
    #[serde(rename = "words")]
    pub words: String,
    /// The reason: `There is no such message now`.
    #[serde(rename = "why")]
    pub why: String,
}

/// A violation of an invariant.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct ViolationReport {
    /// The name of the invariant.
    #[serde(rename = "promise", serialize_with = "as_stored")]
    pub invariant: String,
    /// The evidence, in a sentence or two.
    #[serde(rename = "words")]
    pub words: String,
    /// The assumption that was broken at that step, if any. Then the violation is expected.
    #[serde(rename = "beyond")]
    pub broken_assumption: Option<String>,
    /// When, in microseconds.
    pub at_us: u64,
    /// After how many steps.
    pub step: u64,
}

/// The timeline of a whole run.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct Timeline {
    /// Its end, in microseconds.
    pub tip_us: u64,
    /// The terms or epochs, in order of time.
    pub bands: Vec<Band>,
    /// The marked events, in order of time.
    pub marks: Vec<Mark>,
    /// Other branches of the run.
    pub branches: Vec<Branch>,
}

/// The interval of one term or epoch.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Band {
    /// Its start, in microseconds.
    pub from_us: u64,
    /// Its end, in microseconds.
    pub to_us: u64,
    /// The number of its epoch; 0 before the first one.
    pub epoch: u64,
    /// Its colour.
    pub tone: Tone,
    /// Its name: `term 3`.
    pub label: String,
}

/// An event on the timeline.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Mark {
    /// When, in microseconds.
    pub at_us: u64,
    /// The number of its step.
    pub step: u64,
    /// Its kind.
    pub kind: MarkKind,
}

/// Kinds of marks, the more important first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub enum MarkKind {
    /// An invariant was violated.
    Violation,
    /// A fault was injected.
    Fault,
    /// A fault was healed.
    Healed,
    /// A role changed.
    Role,
    /// A node, usually a client, received a command.
    Request,
    /// Something was committed.
    Commit,
    /// A client received a response.
    Answer,
}

/// Another branch of the run.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Branch {
    /// Its number, by which playback switches to it.
    pub number: u32,
    /// The time at which it forks from the current branch, in microseconds.
    pub from_us: u64,
    /// How far it was played, in microseconds.
    pub to_us: u64,
    /// How it differs: `without crash s1`.
    pub label: String,
}

/// The events of a run, in plain sentences.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Story {
    /// Oldest first; the last one is at or before the playhead.
    pub lines: Vec<StoryLine>,
}

/// One event in the log.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct StoryLine {
    /// When, in microseconds.
    pub at_us: u64,
    /// The number of its step.
    pub step: u64,
    /// The node: `s1`. Empty if the event belongs to no node.
    pub who: String,
    /// The event, as the rest of the sentence: `wins term 4 with the votes of s1, s2, s3.`
    pub text: String,
    /// Why it is allowed, and the source: `A majority of five. Raft 5.2`
    pub rule: String,
    /// Whether it is more than routine.
    pub meaningful: bool,
    /// Whether it happened in the step at the playhead.
    pub now: bool,
}

/// A run as a scenario.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RecordedScenario {
    /// The scenario.
    pub run: SavedRun,
    /// Why the scenario may differ from the run. None if a replay gave the same digest.
    pub differs: Option<String>,
}

/// Why something was not done, as shown to the user.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Refused(pub String);

impl fmt::Display for Refused {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

/// Why a run could not be opened.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OpenError {
    /// The message for the user.
    pub words: String,
    /// The part of the run that is wrong. None if it is the run as a whole.
    pub place: Option<Place>,
}

impl fmt::Display for OpenError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.words)
    }
}
