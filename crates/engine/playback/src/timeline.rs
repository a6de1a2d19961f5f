//! A run with its past: the playhead, the history of the current branch, and the other branches.
//!
//! The timeline makes steps, goes back by restoring a checkpoint and playing on from there, and takes
//! typed commands. It knows nothing of narration, what-if mode or pictures. This file has the
//! stepping, `seek` the moves of the playhead, and `edit` the changes of the run.
//!
//! Invariant: the playhead's run is the state after as many steps of the history as it has made.

mod branches;
pub(crate) mod commits;
mod console_log;
mod digests;
pub(crate) mod discards;
mod edit;
pub(crate) mod event_buffer;
pub(crate) mod evidence;
pub(crate) mod headlines;
mod history;
pub(crate) mod moves;
mod overview;
pub(crate) mod playhead;
mod seek;
pub(crate) mod status;
mod target;
mod undo_groups;

use std::rc::Rc;

use protocol::Micros;
use run_format::SavedRun;
use sim::{Step, World};
use system_api::{Cluster, Node, SystemRef};
use verify::{Advance, Run, Script};
use view_model::{Lanes, Position, Transcript};

use self::branches::Branches;
use self::digests::Digests;
use self::event_buffer::EventBuffer;
use self::headlines::Seen;
use self::history::History;
use self::playhead::Playhead;
use crate::input::control::{OpensAt, StopReason};
use crate::input::error::OpenError;
use crate::input::host::{Budget, ProgramClock};
use crate::input::open;
use crate::observe::replay::{Moment, Observation, Observer, Replay};
use crate::observe::violation;

/// A run of one system, with its history and its branches.
pub struct Timeline {
    /// The run as it was opened. Its interventions and its suspension are outdated by `script`.
    saved: SavedRun,
    script: Rc<Script<Cluster>>,
    playhead: Playhead,
    history: History,
    branches: Branches,
    digests: Digests,
    /// Playback does not stop again at a violation in this step or an earlier one.
    violation_reported: u64,
    /// Counts the changes of the picture that the position does not show.
    version: u64,
    /// Counts how often the future was cut off, which outdates all that was learned from replays.
    revision: u64,
}

/// What counts as one event when the timeline plays. Each includes the ones before it.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Granularity {
    Steps,
    /// Also the stops that make no step.
    ScriptedStops,
    /// Also the captions at which playback does not pause.
    Captions,
}

impl Timeline {
    /// Opens a saved run at its start.
    pub(crate) fn open(system: SystemRef, saved: &SavedRun) -> Result<Self, OpenError> {
        let (run, script) = open::start(system, saved)?;
        let playhead = Playhead::new(run);
        Ok(Self {
            saved: saved.clone(),
            script: Rc::new(script),
            history: History::new(&playhead),
            playhead,
            branches: Branches::default(),
            digests: Digests::new(saved),
            violation_reported: 0,
            version: 0,
            revision: 0,
        })
    }

    /// The position of the playhead.
    pub fn position(&self) -> Position {
        Position {
            at_us: self.playhead.at.0,
            step: self.playhead.steps(),
            tip_us: self.history.tip.0,
            tip_step: self.history.steps.len(),
            digest: format!("{:016x}", self.playhead.world().digest().value()),
            version: self.version,
        }
    }

    /// The other branches in their saved form, each with its number.
    pub fn save_branches(&self) -> Vec<(u32, SavedRun)> {
        self.branches.saved(&self.saved)
    }

    /// The run in its saved form, with all interventions.
    pub fn save(&self, opens_at: OpensAt) -> SavedRun {
        let is_at_playhead = opens_at == OpensAt::Playhead;
        if self.playhead.run.is_held() {
            let position = self.saved.position.filter(|_| is_at_playhead);
            return SavedRun { position, ..self.saved.clone() };
        }
        SavedRun {
            interventions: self.script.saved_interventions(),
            suspension: self.script.suspension.clone(),
            digests: self.digests.to_saved(),
            position: is_at_playhead.then(|| self.playhead.saved_position()),
            ..self.saved.clone()
        }
    }

    pub(crate) fn interventions(&self) -> Vec<run_format::Intervention> {
        self.script.saved_interventions()
    }

    /// How many of the steps played so far are at or before this time.
    pub fn steps_until(&self, at_us: u64) -> u64 {
        self.history.steps.until(Micros(at_us))
    }

    /// What the consoles printed up to the playhead.
    pub fn transcript(&self) -> Transcript {
        self.history.console_log.until(self.playhead.steps())
    }

    /// The whole run as a bar, with at most `marks_max` marks.
    pub fn overview(&self, marks_max: usize) -> view_model::Timeline {
        let config = self.playhead.world().config();
        view_model::Timeline {
            tip_us: self.history.tip.0,
            bands: overview::bands(&self.history, config, marks_max),
            marks: overview::marks(&self.history, marks_max),
            branches: self.branches.list(),
        }
    }

    /// What the service has done for its users up to the playhead.
    pub fn lanes(&self) -> Lanes {
        let Playhead { run, counts, .. } = &self.playhead;
        self.history.lanes.lanes(&counts.lanes, run.world().config(), self.playhead.moment())
    }

    /// The same with only their latest intervals, which is quick enough for every frame.
    pub(crate) fn recent_lanes(&self) -> Lanes {
        let Playhead { run, counts, .. } = &self.playhead;
        let here = self.playhead.moment();
        self.history.lanes.recent(here.step).lanes(&counts.lanes, run.world().config(), here)
    }

    /// The lanes up to the tip.
    pub fn lanes_to_tip(&self) -> Lanes {
        let (at, counts) = self.history.last_sample(&self.playhead);
        let tip = Moment { step: self.history.steps.len(), at };
        self.history.lanes.lanes(&counts.lanes, self.playhead.world().config(), tip)
    }

    /// The violation to show at the playhead. An expected one gives way to the next.
    pub(crate) fn current_violation(&self) -> Option<&verify::Violation> {
        let run = &self.playhead.run;
        let last = run.violations().last()?;
        let from_step = if run.unexpected().is_some() { 0 } else { last.step };
        match violation::since(run.violations(), from_step) {
            // Every frame asks, and the lanes take time to collect.
            [only] => Some(only),
            several => violation::principal(several, self.saved.expect.as_ref(), &self.lanes()),
        }
    }

    pub(crate) const fn saved(&self) -> &SavedRun {
        &self.saved
    }

    /// Gives the steps from the tip on headlines, which costs time for each.
    pub(crate) fn keep_headlines(&mut self) {
        self.history.headlines.get_or_insert_default();
    }

    pub(crate) fn drop_headlines(&mut self) {
        self.history.headlines = None;
    }

    pub(crate) fn script(&self) -> &Script<Cluster> {
        &self.script
    }

    pub(crate) const fn playhead(&self) -> &Playhead {
        &self.playhead
    }

    pub(crate) const fn history(&self) -> &History {
        &self.history
    }

    pub(crate) const fn revision(&self) -> u64 {
        self.revision
    }

    /// Where this build has played differently from the one that saved the run.
    pub(crate) fn divergence(&self) -> Option<&str> {
        self.digests.divergence()
    }

    pub(crate) const fn violation_reported(&self) -> u64 {
        self.violation_reported
    }

    /// A budget of this many steps of this run.
    pub(crate) fn budget(&self, steps: u32) -> Budget {
        ProgramClock::of(&self.saved).budget(steps)
    }

    /// A replay that begins at the playhead.
    pub(crate) fn replay_ahead(&self) -> Replay {
        Replay::new(self.playhead.run.clone(), Rc::clone(&self.script))
    }

    /// A replay that begins at the last checkpoint with at most this many steps.
    pub(crate) fn replay_before(&self, steps: u64) -> Replay {
        Replay::new(self.history.checkpoint(steps).run.clone(), Rc::clone(&self.script))
    }

    /// Moves the playhead forwards until this time, and shows each event to the observer.
    ///
    /// It stops earlier at a new violation, where the observer wants to, and when the budget is used
    /// up. At the time limit it returns [`StopReason::TimedOut`], or [`StopReason::Idle`] if nothing
    /// would happen later either.
    pub(crate) fn play(
        &mut self,
        until: Micros,
        mut budget: Budget,
        granularity: Granularity,
        observer: &mut impl Observer,
    ) -> StopReason {
        let until = until.min(World::<Cluster>::TIME_MAX);
        while budget.take_step() {
            let Some(advance) = self.advance(until, granularity) else {
                let is_finished = self.playhead.run.is_finished(&self.script);
                // On the whiteboard, only moves take time.
                if !is_finished || !self.playhead.world().is_whiteboard() {
                    self.move_playhead(self.playhead.at.max(until));
                }
                self.history.sample_at_tip(&self.playhead, Micros(self.playhead.at.0 + 1));
                return if is_finished { StopReason::Idle } else { StopReason::TimedOut };
            };
            self.move_playhead(advance.at());
            if granularity == Granularity::Captions && matches!(advance, Advance::Caption(_)) {
                self.version += 1;
            }
            let Playhead { run, events, .. } = &self.playhead;
            let stop = observer.observe(Observation { run, advance: &advance, events });
            if let Some(stop) = self.report_violation().or(stop) {
                return stop;
            }
        }
        StopReason::StepLimit
    }

    /// The move or command of the whiteboard that the playhead is in, or follows.
    pub(crate) fn current_move(&self) -> Option<&moves::MadeMove> {
        self.history
            .moves
            .at(self.playhead.steps())
            .filter(|_| self.playhead.world().is_whiteboard())
    }

    /// Plays the rest of the move that the playhead is in, and shows the captions that follow it.
    pub(crate) fn finish_move(&mut self) {
        if self.playhead.run.open_move().is_none() {
            return;
        }
        while self.playhead.run.open_move().is_some() {
            self.step_forward();
        }
        self.arrive();
    }

    /// Shows the captions and questions that are due at the playhead, as on arriving there.
    pub(crate) fn arrive(&mut self) {
        self.show_captions(usize::MAX);
        self.version += 1;
    }

    /// Plays the steps before the first one in the event log again, and puts their events in front.
    pub(crate) fn extend_log_backwards(&mut self) {
        let to = self.playhead.log.start();
        let Some(previous) = to.checked_sub(1) else { return };
        let mut replay = self.replay_before(previous);
        let mut older = EventBuffer::after(replay.world().steps());
        while replay.world().steps() < to
            && let Some(step) = replay.step()
        {
            older.record(replay.run(), &step, replay.events(), self.saved.expect.as_ref());
        }
        self.playhead.log.prepend(older, to);
    }

    /// Makes the next event that is due by `until`, and records it. The playhead's time stays.
    fn advance(&mut self, until: Micros, granularity: Granularity) -> Option<Advance<Cluster>> {
        loop {
            let Playhead { run, events, .. } = &mut self.playhead;
            let digest = run.world().digest();
            let interventions = run.interventions_done();
            let scripted_stops = run.scripted_stops().len();
            events.clear();
            let advance = run.advance(&self.script, until, events);
            if interventions < run.interventions_done() {
                self.digests.compare_before_intervention(interventions, digest.short());
            }
            let is_stop = scripted_stops < run.scripted_stops().len();
            let advance = advance?;
            let is_event = match &advance {
                Advance::Step(step) => {
                    self.record_step(step, interventions);
                    true
                }
                Advance::Caption(_) => match granularity {
                    Granularity::Steps => false,
                    Granularity::ScriptedStops => is_stop,
                    Granularity::Captions => true,
                },
            };
            self.history.record_stops(&self.playhead.run);
            if is_event {
                return Some(advance);
            }
        }
    }

    fn record_step(&mut self, step: &Step<Node>, interventions_before: usize) {
        let Playhead { run, counts, events, log, .. } = &mut self.playhead;
        let mark = log.record(run, step, events, self.saved.expect.as_ref());
        let is_new = self.history.steps.len() < run.world().steps();
        if is_new {
            // The samples before this step must not count it yet.
            self.history.samples.sample_until(step.at, counts);
            self.history.push(run, events, mark);
            self.history.requests.record(run, &step.choice, events);
            if run.world().is_whiteboard() {
                self.history.moves.record(run, step, interventions_before);
            }
        }
        counts.observe(run, step, events, mark);
        if is_new {
            let History { lanes, requests, headlines, .. } = &mut self.history;
            let tracker = &counts.lanes;
            lanes.record(run.world().steps(), tracker);
            if let Some(headlines) = headlines {
                let requests = requests.after(run.world().steps());
                headlines.record(Seen {
                    run,
                    step,
                    events,
                    is_intervention: run.is_intervention(interventions_before),
                    tracker,
                    lanes,
                    requests,
                });
            }
        }
        self.history.keep_checkpoint(&self.playhead);
    }

    fn move_playhead(&mut self, to: Micros) {
        self.playhead.at = to;
        self.history.tip = self.history.tip.max(to);
    }

    /// Stops at a violation in the last step, unless playback has stopped there before.
    fn report_violation(&mut self) -> Option<StopReason> {
        if !has_new_violation(&self.playhead.run, self.violation_reported) {
            return None;
        }
        self.violation_reported = self.playhead.steps();
        // The script's caption about the violation belongs to this step.
        self.show_captions(usize::MAX);
        Some(StopReason::Violation)
    }

    /// Runs the actions due at the playhead that make no step, up to this many stops in all.
    fn show_captions(&mut self, stops_max: usize) {
        let Playhead { run, at, .. } = &mut self.playhead;
        while run.scripted_stops().len() < stops_max && run.show_caption(&self.script, *at) {}
        self.history.record_stops(run);
    }
}

/// Whether the last step of a run has violated an invariant, and comes after the `reported` one.
pub(crate) fn has_new_violation(run: &Run<Cluster>, reported: u64) -> bool {
    let step = run.world().steps();
    reported < step && run.violations().last().is_some_and(|it| it.step == step)
}

#[cfg(test)]
mod tests {
    use crate::test_support::{intervene, seek, timeline_at};

    #[test]
    fn intervention_in_the_past_keeps_a_branch() {
        let mut timeline = timeline_at(3, &[]);
        let original = timeline.position().digest;
        seek(&mut timeline, 1);
        intervene(&mut timeline, "crash leader");
        seek(&mut timeline, 3);
        assert_ne!(timeline.position().digest, original);
        timeline.switch_branch(timeline.overview(1).branches[0].number).unwrap();
        seek(&mut timeline, 3);
        assert_eq!(timeline.position().digest, original);
    }

    #[test]
    fn only_edits_change_the_revision() {
        let mut timeline = timeline_at(2, &[]);
        seek(&mut timeline, 1);
        assert!(timeline.undo().is_err());
        assert_eq!(timeline.revision(), 0);
        intervene(&mut timeline, "crash s1");
        timeline.undo().unwrap();
        timeline.redo().unwrap();
        assert_eq!(timeline.revision(), 3);
    }
}
