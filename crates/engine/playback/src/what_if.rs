//! What-if mode: narrates what follows from the user's interventions, in place of the script.
//!
//! Two copies of the run are played ahead: one as it is, and the *baseline* without the
//! interventions. Their differences become *stops*, which act as pause points: each intervention,
//! a few of its consequences, and the outcome.
//!
//! Invariant: a stop changes nothing in the run, and its caption is about the step at which it is.

#[path = "what_if/consequences.rs"]
mod consequences;
#[path = "what_if/look_ahead.rs"]
mod look_ahead;
#[path = "what_if/outcome.rs"]
mod outcome;
#[path = "what_if/requests.rs"]
mod requests;

use protocol::Micros;
use run_format::{ClockMode, SavedRun};
use sim::Choice;
use system_api::Node;
use verify::{ActionState, Script};
use view_model::{Narration, WhatIf};

use self::look_ahead::LookAhead;
use super::Simulation;
use crate::{OpensAt, SeekResult, StopReason};

/// The most steps that are played after the last intervention, and between the first and the last.
const STEPS_MAX: u64 = 16_000;
/// The time that is played after the last intervention, unless thrice the script's length is more.
const HORIZON_US: u64 = 40_000_000;

/// The stops of a run.
#[derive(Default)]
pub(super) struct Plan {
    /// What they were planned for. None until then, and after an edit.
    episode: Option<Episode>,
    /// After a failure to plan, the number of interventions done at that time.
    failed_at: Option<usize>,
    /// In order. They include those of a compared run.
    stops: Vec<Stop>,
}

/// The interventions since the run has left its script.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) struct Episode {
    /// The index of the first.
    pub(super) first: usize,
    /// The index of the first that is narrated. Those long before the last are not.
    narrated: usize,
    /// The action of the task that they attempt.
    task: Option<usize>,
}

/// A position at which playback pauses.
#[derive(Clone, Copy)]
pub(super) struct StopPosition {
    pub(super) at: Micros,
    /// The number of steps up to there. None for the stop of a compared run, which has only a time.
    pub(super) step: Option<u64>,
}

struct Stop {
    position: StopPosition,
    caption: Caption,
}

enum Caption {
    Intervention(Choice<Node>),
    Text(Narration),
    /// The compared run has the caption.
    Other,
}

impl Simulation {
    /// Finds the consequences of the user's interventions, unless they are known. From then on,
    /// playback pauses at each of them, and at the outcome.
    pub fn plan_consequences(&mut self) {
        let (Some(episode), done) = (self.episode(), self.run.interventions_done()) else { return };
        let should_retry = self.plan.failed_at.is_some_and(|it| it < done);
        if self.plan.episode != Some(episode) || should_retry {
            let stops = self.find_stops(episode);
            let failed_at = stops.is_none().then_some(done);
            self.plan =
                Plan { episode: Some(episode), failed_at, stops: stops.unwrap_or_default() };
        }
    }

    /// Pauses also at the stops of a compared run, or no longer if there is none.
    pub fn share_stops(&mut self, other: Option<&Self>) {
        let is_own = |stop: &Stop| !matches!(stop.caption, Caption::Other);
        let stops = &mut self.plan.stops;
        stops.retain(is_own);
        for stop in other.iter().flat_map(|it| &it.plan.stops).filter(|stop| is_own(stop)) {
            let position = StopPosition { at: stop.position.at, step: None };
            if let Err(index) = stops.binary_search_by_key(&position.at, |it| it.position.at) {
                stops.insert(index, Stop { position, caption: Caption::Other });
            }
        }
    }

    /// The same run without the narrated interventions. Its script stays suspended.
    pub fn baseline(&self) -> Option<SavedRun> {
        let (narrated, mut saved) = (self.plan.episode?.narrated, self.save(OpensAt::Start));
        saved.interventions.truncate(narrated);
        Some(SavedRun { digests: Vec::new(), ..saved })
    }

    /// Whether another run is the [`Self::baseline`] of this one.
    pub fn has_baseline(&self, other: &Self) -> bool {
        let (own, theirs) = (&self.saved, &other.saved);
        self.plan.episode.is_some_and(|it| {
            self.script.interventions[..it.narrated] == other.script.interventions
        }) && self.script.suspension == other.script.suspension
            && (&own.system, &own.config, own.setup())
                == (&theirs.system, &theirs.config, theirs.setup())
            && own.script == theirs.script
    }

    /// The narrated interventions in a few words: `“crash s1”`.
    pub fn interventions_text(&self) -> Option<String> {
        Some(match &self.script.interventions[self.plan.episode?.narrated..] {
            [only] => format!("“{}”", only.command),
            several => format!("the {} interventions", several.len()),
        })
    }

    pub(super) fn episode(&self) -> Option<Episode> {
        let interventions = &self.script.interventions;
        let (first, task) = if let Some(suspension) = &self.script.suspension {
            (interventions.iter().position(|it| suspension.precedes(it))?, None)
        } else {
            let task = self.open_task()?;
            let ActionState::Done(asked) = self.run.actions()[task] else { return None };
            (interventions.iter().position(|it| asked.0 <= it.at_us)?, Some(task))
        };
        let last = self.steps_until(interventions.last()?.at_us);
        let distant = interventions[first..]
            .partition_point(|it| self.steps_until(it.at_us) + STEPS_MAX < last);
        Some(Episode { first, narrated: first + distant, task })
    }

    /// Returns `None` if the interventions are too far beyond the tip.
    fn find_stops(&self, episode: Episode) -> Option<Vec<Stop>> {
        let interventions = &self.script.interventions;
        let origin = LookAhead::before(self, &interventions[episode.narrated])?;
        let last_us = interventions.last()?.at_us;
        let horizon = match episode.task {
            Some(_) => Micros(self.task().map_or(0, |it| it.deadline_us).max(last_us)),
            None => Micros(last_us + HORIZON_US.max(3 * self.look_ahead_end().0)),
        };
        let actual = origin.clone().play(&self.saved, &self.script, horizon, episode.task)?;
        let mut script = Script::clone(&self.script);
        script.interventions.truncate(episode.narrated);
        let baseline = origin.clone().play(&self.saved, &script, actual.end, None)?;
        let mut stops = consequences::stops(&actual, &baseline);
        let last = stops.last()?.position.at;
        if !actual.is_solved && last < horizon && self.saved.clock == ClockMode::Running {
            let runs = [(&actual, &self.script), (&baseline, &script)];
            stops.push(outcome::stop(&origin, runs, last, self.look_ahead_end()));
        }
        Some(stops)
    }

    pub(super) fn has_reached(&self, position: StopPosition) -> bool {
        position.at <= self.at && position.step.is_none_or(|step| step <= self.step_count())
    }

    fn is_at(&self, position: StopPosition) -> bool {
        position.at == self.at && position.step.is_none_or(|step| step == self.step_count())
    }

    fn stops_reached(&self) -> usize {
        self.plan.stops.partition_point(|stop| self.has_reached(stop.position))
    }

    /// The first stop after the playhead.
    pub(super) fn next_stop(&self) -> Option<StopPosition> {
        self.plan.stops.get(self.stops_reached()).map(|stop| stop.position)
    }

    /// The last stop before the playhead.
    pub(super) fn previous_stop(&self) -> Option<StopPosition> {
        let reached = self.plan.stops[..self.stops_reached()].iter().map(|stop| stop.position);
        reached.rev().find(|position| !self.is_at(*position))
    }

    /// The next stop, once the first has been reached. Until the last, nothing else is narrated.
    pub(super) fn awaited_stop(&self) -> Option<StopPosition> {
        self.next_stop().filter(|_| 0 < self.stops_reached())
    }

    /// Whether playback has just reached this stop. The script's captions of that time are shown.
    pub(super) fn arrives_at(&mut self, stop: Option<StopPosition>) -> bool {
        let has_arrived = stop.is_some_and(|position| self.has_reached(position));
        if has_arrived {
            self.run_captions();
            self.version += 1;
        }
        has_arrived
    }

    /// Goes to a stop that was reached before.
    pub(super) fn seek_stop(&mut self, position: StopPosition) -> SeekResult {
        self.rewind(position.step.unwrap_or_else(|| self.history.until(position.at)));
        self.at = position.at;
        self.arrives_at(Some(position));
        self.result(StopReason::PausePoint)
    }

    /// The caption of the stop at the playhead. That of a pause point takes precedence.
    pub(super) fn stop_narration(&self) -> Option<Narration> {
        let stop =
            self.plan.stops[..self.stops_reached()].last().filter(|it| self.is_at(it.position))?;
        if self.pause_point_here().is_some_and(|action| !self.saved.script[action].is_task()) {
            return None;
        }
        self.narration_of(stop)
    }

    /// The time of the next stop in microseconds, and its caption unless a compared run has it.
    pub fn upcoming_stop(&self) -> Option<(u64, Option<Narration>)> {
        let stop = self.plan.stops.get(self.stops_reached())?;
        Some((stop.position.at.0, self.narration_of(stop)))
    }

    fn narration_of(&self, stop: &Stop) -> Option<Narration> {
        match &stop.caption {
            Caption::Intervention(Choice::Fault(fault)) => {
                let (summary, effect) = self.faults().fault_summary(fault);
                Some(Narration {
                    detail: effect.unwrap_or_default().into(),
                    ..Narration::new(summary, "")
                })
            }
            Caption::Intervention(choice) => {
                let ignored = self.ignored_sentence(choice);
                Some(Narration::new(ignored.unwrap_or_else(|| self.sentence(choice)), ""))
            }
            Caption::Text(narration) => Some(narration.clone()),
            Caption::Other => None,
        }
    }

    /// See [`view_model::Frame::what_if`].
    pub(super) fn what_if_state(&self) -> Option<WhatIf> {
        let (is_suspended, reached) = (self.run.is_suspended(), self.stops_reached());
        let task = self.plan.episode.and_then(|it| it.task);
        let is_attempt = 0 < reached && task.is_some() && task == self.open_task();
        (is_suspended || is_attempt).then(|| WhatIf {
            is_suspended,
            reached,
            count: self.plan.stops.len(),
            is_at_stop: self.stop_narration().is_some(),
        })
    }
}
