//! Implements [`Simulation`]: each call is one call of [`RunController`].

use std::ops::RangeInclusive;
use std::rc::Rc;

use protocol::{Micros, NodeId};
use run_format::SavedRun;
use scene::{ActorId, Window};

use super::{RunController, StopCondition};
use crate::contract::{
    Change, Frame, Inspection, MenuAction, MenuGroup, NarratedAdvance, Narration, NextNarration,
    NextPausePoint, OpensAt, Position, RecordedScenario, Refused, SeekResult, Selection,
    SettingForm, Simulation, StepRecord, Story, Timeline, Transcript, Travel, TreeLook, TreeView,
    Waiting, Warning,
};
use crate::metrics::{Histogram, Series};
use crate::system_view::SystemView;

impl<S: SystemView> Simulation for RunController<S> {
    fn advance(&mut self, until_us: u64, steps_max: u32) -> SeekResult {
        self.play(Micros(until_us), steps_max, StopCondition::PausePoint)
    }

    fn listen(&mut self) {
        self.start_narration();
    }

    fn follow(&mut self, until_us: u64, steps_max: u32) -> NarratedAdvance {
        self.play_and_tell(Micros(until_us), steps_max)
    }

    fn outlook(&self, steps_max: u32) -> NextNarration {
        self.look_for_news(steps_max)
    }

    fn narration(&self) -> Narration {
        self.narrate()
    }

    fn step_narration(&self) -> Narration {
        self.narrate_step()
    }

    fn travel(&mut self, target: Travel, steps_max: u32) -> SeekResult {
        self.go(target, steps_max)
    }

    fn next_pause_point(&self, steps_max: u32) -> NextPausePoint {
        self.look_for_pause_point(steps_max)
    }

    fn intervene(&mut self, command: &str) -> Result<(), Refused> {
        self.choose(command)
    }

    fn change(&mut self, change: Change) -> Result<(), Refused> {
        match change {
            Change::Undo => self.undo(),
            Change::Redo => self.redo(),
            Change::Branch(number) => self.switch_branch(number),
            Change::HealAll => self.heal_all(),
        }
    }

    fn frame(&mut self, window: Window) -> Frame {
        self.picture(window)
    }

    fn timeline(&self, marks_max: usize) -> Timeline {
        self.build_timeline(marks_max)
    }

    fn series(&self) -> Series {
        self.recorder.series(&self.metrics_config(), (self.at, &self.counts), self.last_sample())
    }

    fn histograms(&self) -> Vec<Histogram> {
        self.recorder.histograms(&self.metrics_config(), self.last_sample())
    }

    fn failures_tolerated(&self) -> Option<u64> {
        let servers = S::roster(self.world().config()).servers();
        let mut statuses = servers.map(|node| S::status(self.world(), node));
        statuses.find(|status| !status.voters.is_empty()).map(|status| status.failures_tolerated())
    }

    fn story(&mut self, lines_max: usize) -> Story {
        self.filtered_event_log(None, lines_max)
    }

    fn story_of(&mut self, node: ActorId, lines_max: usize) -> Story {
        self.filtered_event_log(Some(node), lines_max)
    }

    fn steps(&mut self, range: RangeInclusive<u64>) -> Vec<Rc<StepRecord>> {
        self.replayed(range)
    }

    fn steps_until(&self, at_us: u64) -> u64 {
        self.history.until(Micros(at_us))
    }

    fn waiting(&mut self, node: ActorId) -> Option<Waiting> {
        self.why_not(NodeId(node))
    }

    fn diagnosis(&self) -> Option<String> {
        S::diagnosis(self.world())
    }

    fn inspect(&mut self, selection: &Selection) -> Inspection {
        self.look_at(selection)
    }

    fn offers(&self, selection: Option<&Selection>) -> Vec<MenuAction> {
        self.fault_context().actions(selection)
    }

    fn console(&self, selection: Option<&Selection>) -> Vec<MenuGroup> {
        self.fault_context().menu(selection)
    }

    fn inbox(&self) -> Vec<MenuGroup> {
        self.all_that_can_happen()
    }

    fn settings(&self) -> Vec<SettingForm> {
        self.all_settings()
    }

    fn warnings(&self) -> Vec<Warning> {
        self.find_warnings()
    }

    fn transcript(&self) -> Transcript {
        self.console_log.until(self.step_count())
    }

    fn tree(&self, look: &TreeLook) -> Option<TreeView> {
        S::tree(|| self.scene(Window { log_first: None, tree_of: look.of }), look)
    }

    fn saved(&mut self, opens_at: OpensAt) -> SavedRun {
        let moment = match opens_at {
            OpensAt::Start => None,
            OpensAt::Moment => Some(self.moment()),
        };
        SavedRun {
            interventions: self.script.interventions.clone(),
            digests: self.recorded_digests(),
            moment,
            ..self.saved.clone()
        }
    }

    fn record(&mut self) -> Result<RecordedScenario, Refused> {
        let saved = self.saved(OpensAt::Start);
        Self::record(self, &saved)
    }

    fn narrated(&self) -> Result<SavedRun, Refused> {
        self.as_story()
    }

    fn position(&self) -> Position {
        self.where_it_is()
    }
}
