//! Moves the playhead to a time, a step, a mark or an event.

use protocol::{Micros, NodeSet};
use sim::{Choice, World};
use system_api::Cluster;
use verify::Advance;

use super::target::TargetFinder;
use super::{Granularity, Timeline};
use crate::input::control::{StopReason, TargetEvent};
use crate::input::host::Budget;
use crate::observe::replay::{Moment, Unobserved};

const FOREVER: Micros = World::<Cluster>::TIME_MAX;
/// The most steps that a run plays beyond its saved position as it opens. Later moves are listed
/// once playback reaches them.
const LATER_STEPS_MAX: u32 = 200_000;

impl Timeline {
    /// Plays one event: a step, or a stop that only shows a caption or asks a question.
    pub(crate) fn step_forward(&mut self) -> StopReason {
        let Some(advance) = self.advance(FOREVER, Granularity::ScriptedStops) else {
            return StopReason::Idle;
        };
        self.move_playhead(advance.at());
        if let Advance::Step(step) = advance {
            self.playhead.single_step = Some((self.playhead.steps(), step.choice));
        }
        self.report_violation().unwrap_or(StopReason::Reached)
    }

    /// Goes to the next step that [is notable](Self::is_notable).
    pub(crate) fn seek_next_notable(&mut self, mut budget: Budget, hidden: NodeSet) -> StopReason {
        while budget.take_step() {
            let stop = self.step_and_name_message();
            if stop != StopReason::Reached || self.is_notable(hidden) {
                return stop;
            }
        }
        StopReason::StepLimit
    }

    pub(crate) fn seek_previous_notable(&mut self, hidden: NodeSet) -> StopReason {
        for step in (1..self.playhead.steps()).rev() {
            // Only playing a step shows what it does.
            self.rewind(step - 1);
            while self.playhead.steps() < step {
                self.step_and_name_message();
            }
            if self.is_notable(hidden) {
                return StopReason::Reached;
            }
        }
        self.rewind(0);
        StopReason::Reached
    }

    /// Whether the last step has delivered a message, or has anything to report. A timer or an fsync
    /// without a consequence does neither. What `hidden` nodes do is never notable.
    fn is_notable(&self, hidden: NodeSet) -> bool {
        let choice = self.playhead.single_step();
        let is_from_hidden =
            matches!(choice, Some(Choice::Deliver(id)) if hidden.contains(id.from()));
        if is_from_hidden || choice.and_then(Choice::node).is_some_and(|node| hidden.contains(node))
        {
            return false;
        }
        matches!(choice, Some(Choice::Deliver(_)))
            || self.playhead.log.has_events(self.playhead.steps())
    }

    /// Plays one event. A message that it delivers is gone afterwards, so its label is kept.
    fn step_and_name_message(&mut self) -> StopReason {
        let before = self.playhead.world().clone();
        let stop = self.step_forward();
        if let Some(Choice::Deliver(id)) = self.playhead.single_step()
            && let Some(packet) = before.packet(*id)
        {
            let label = before.config().system.message_view(&packet.message).label;
            self.playhead.delivered = Some((self.playhead.steps(), label));
        }
        stop
    }

    /// Goes to the next step with a mark, or to the next stop.
    pub(crate) fn seek_next_mark(&mut self, mut budget: Budget) -> StopReason {
        while budget.take_step() {
            let stop = self.step_forward();
            let here = self.playhead.moment();
            let passed = &self.history.scripted_stops[..self.playhead.run.scripted_stops().len()];
            if stop != StopReason::Reached
                || self.history.is_marked(here.step)
                || passed.last() == Some(&here)
            {
                return stop;
            }
        }
        StopReason::StepLimit
    }

    /// Goes to the previous step with a mark, or to the start.
    pub(crate) fn seek_previous_mark(&mut self) -> StopReason {
        let marked = (1..self.playhead.steps()).rfind(|step| self.history.is_marked(*step));
        self.rewind(marked.unwrap_or(0));
        StopReason::Reached
    }

    pub(crate) fn seek_time(&mut self, to: Micros, budget: Budget) -> StopReason {
        let step = self.history.steps.until(to);
        if to < self.playhead.at {
            self.go_to(Moment { step, at: to });
            self.show_captions(usize::MAX);
            return StopReason::Reached;
        }
        self.restore_if_closer(step);
        let stop = self.play(to, budget, Granularity::ScriptedStops, &mut Unobserved);
        if stop == StopReason::TimedOut { StopReason::Reached } else { stop }
    }

    /// Goes to the state right after this many steps.
    pub(crate) fn seek_step(&mut self, step: u64, mut budget: Budget) -> StopReason {
        if step <= self.history.steps.len() {
            self.rewind(step);
            return StopReason::Reached;
        }
        while budget.take_step() {
            let stop = self.step_forward();
            if stop != StopReason::Reached || step <= self.playhead.steps() {
                return stop;
            }
        }
        StopReason::StepLimit
    }

    pub(crate) fn seek_event(
        &mut self,
        target: TargetEvent,
        until: Micros,
        budget: Budget,
    ) -> StopReason {
        let mut finder =
            TargetFinder::new(target, &self.saved.script, self.playhead.run.scripted_stops());
        self.play(until, budget, Granularity::ScriptedStops, &mut finder)
    }

    /// Goes to the position that the link or file has saved, past all violations and stops.
    pub(crate) fn seek_saved_position(&mut self, mut budget: Budget) -> StopReason {
        let Some(saved) = self.saved.position else { return StopReason::Reached };
        let to = Micros(saved.at_us);
        let until = if saved.nth == 0 { Micros(to.0.saturating_sub(1)) } else { to };
        while budget.take_step() {
            let world = self.playhead.world();
            let has_arrived = world.now() == to && saved.nth <= world.nth();
            if has_arrived || self.advance(until, Granularity::Steps).is_none() {
                self.move_playhead(self.playhead.at.max(to));
                self.history.sample_at_tip(&self.playhead, self.playhead.at);
                self.violation_reported = self.violation_reported.max(self.playhead.steps());
                let digest = self.playhead.world().digest().short();
                self.digests.compare_at_saved_position(saved.digest, digest);
                self.play_later_moves();
                // A question that was open at the saved position is asked again.
                self.show_captions(usize::MAX);
                return StopReason::Reached;
            }
            self.move_playhead(self.playhead.world().now());
        }
        StopReason::StepLimit
    }

    /// Puts the moves after the playhead into the history. The page lists only those that were played.
    fn play_later_moves(&mut self) {
        let later = &self.script.interventions[self.playhead.run.interventions_done()..];
        let last_move = later.iter().rfind(|it| run_format::may_be_move(&it.saved.command));
        let is_whiteboard = self.playhead.world().is_whiteboard();
        // A crash or a restart may follow the last move.
        let Some(last) = later.last().filter(|_| is_whiteboard).or(last_move) else { return };
        let until = Micros(last.saved.at_us);
        let here = self.playhead.moment();
        let mut budget = self.budget(LATER_STEPS_MAX);
        while budget.take_step() {
            let until = if self.playhead.run.open_move().is_some() { FOREVER } else { until };
            if self.advance(until, Granularity::Steps).is_none() {
                break;
            }
            self.move_playhead(self.playhead.world().now());
        }
        self.go_to(here);
    }

    /// Goes to the stop with this index among those that the run has reached.
    pub(crate) fn seek_scripted_stop(&mut self, index: usize) -> StopReason {
        let moment = self.history.scripted_stops[index];
        self.go_to(moment);
        while self.playhead.run.scripted_stops().len() <= index
            && self.advance(moment.at, Granularity::ScriptedStops).is_some()
        {}
        StopReason::ScriptedStop
    }

    /// Goes to a moment of the history. The captions after its last step are not shown.
    pub(crate) fn go_to(&mut self, moment: Moment) {
        self.rewind(moment.step);
        self.playhead.at = moment.at;
        self.version += 1;
    }

    /// Goes to the state right after this many steps, at most the length of the history.
    pub(super) fn rewind(&mut self, steps: u64) {
        // Only a checkpoint undoes the captions that were shown after the step.
        if steps == self.playhead.steps() && self.playhead.run.has_idled() {
            self.restore(steps);
        } else {
            self.restore_if_closer(steps);
        }
        while self.playhead.steps() < steps && self.advance(FOREVER, Granularity::Steps).is_some() {
        }
        self.playhead.at = self.playhead.world().now();
    }

    /// Restores the last checkpoint up to this step, unless the playhead is already between the two.
    fn restore_if_closer(&mut self, steps: u64) {
        let checkpoint = self.history.checkpoint(steps).run.world().steps();
        if !(checkpoint..=steps).contains(&self.playhead.steps()) {
            self.restore(steps);
        }
    }

    fn restore(&mut self, steps: u64) {
        if self.history.ends_at(&self.playhead) {
            self.history.tip_counts = std::mem::take(&mut self.playhead.counts);
        }
        self.playhead.restore(self.history.checkpoint(steps));
        self.version += 1;
    }
}
