//! The positions at which what-if mode pauses, with their captions.

use protocol::Micros;
use view_model::Narration;

use super::planner::Plan;
use crate::observe::replay::Moment;
use crate::story::script::ScriptProgress;
use crate::timeline::Timeline;
use crate::timeline::playhead::Playhead;
use crate::wording::interventions;

/// The stops of a run in order, including those of a compared run.
#[derive(Default)]
pub(crate) struct Stops(Vec<Stop>);

pub(crate) struct Stop {
    pub(crate) position: StopPosition,
    /// None if the compared run has it.
    pub(crate) caption: Option<Narration>,
}

/// A position at which playback pauses.
#[derive(Clone, Copy)]
pub(crate) struct StopPosition {
    pub(crate) at: Micros,
    /// The number of steps up to there. None for the stop of a compared run, which has only a time.
    pub(crate) step: Option<u64>,
}

impl Stops {
    /// The stop of the interventions that the user has just made. It needs no planning, so its
    /// caption is shown at once.
    pub(super) fn at_playhead(timeline: &Timeline) -> Self {
        let playhead = timeline.playhead();
        let here = playhead.saved_position();
        let interventions = &timeline.script().interventions;
        let is_last_step = interventions.last().is_some_and(|last| {
            last.saved.at_us == here.at_us && Some(last.saved.nth) == here.nth.checked_sub(1)
        });
        let simultaneous = interventions.iter().filter(|other| other.saved.at_us == here.at_us);
        let choices: Vec<_> = simultaneous.filter_map(|other| other.command.choice()).collect();
        if !is_last_step || choices.is_empty() {
            return Self::default();
        }
        let caption = interventions::narration(&playhead.run, &choices);
        Self(vec![Stop::new(playhead.at.0, playhead.steps(), caption)])
    }

    /// A stop at each finding, and one at the outcome.
    pub(super) fn of_plan(Plan { outcome, is_reached, .. }: &Plan) -> Self {
        let findings = outcome.stops().into_iter();
        let mut stops: Vec<Stop> = findings
            .map(|(finding, caption)| Stop::new(finding.at_us, finding.step, caption))
            .collect();
        if *is_reached {
            stops.push(Stop::new(outcome.lanes.end_us, outcome.step, outcome.caption()));
        }
        Self(stops)
    }

    pub(super) const fn len(&self) -> usize {
        self.0.len()
    }

    pub(crate) fn positions(&self) -> impl Iterator<Item = StopPosition> {
        self.0.iter().map(|stop| stop.position)
    }

    /// The time and the caption of each of the run's own stops.
    pub(crate) fn captions(&self) -> impl Iterator<Item = (Micros, &Narration)> {
        self.0.iter().filter_map(|stop| Some((stop.position.at, stop.caption.as_ref()?)))
    }

    /// Replaces the stops that come from a compared run.
    pub(super) fn share(&mut self, other: Option<&Self>) {
        let is_own = |stop: &Stop| stop.caption.is_some();
        self.0.retain(is_own);
        for stop in other.iter().flat_map(|it| &it.0).filter(|stop| is_own(stop)) {
            let position = StopPosition { at: stop.position.at, step: None };
            if let Err(index) = self.0.binary_search_by_key(&position.at, |it| it.position.at) {
                self.0.insert(index, Stop { position, caption: None });
            }
        }
    }

    /// The number of stops up to this moment.
    pub(crate) fn reached(&self, here: Moment) -> usize {
        self.0.partition_point(|stop| stop.position.is_reached(here))
    }

    /// The caption of the stop at the playhead. That of a scripted stop takes precedence.
    pub(crate) fn caption(
        &self,
        playhead: &Playhead,
        script: ScriptProgress<'_>,
    ) -> Option<Narration> {
        let here = playhead.moment();
        let stop = self.0[..self.reached(here)].last().filter(|stop| stop.position.is_at(here))?;
        if script.scripted_stop_here().is_some_and(|action| !script.actions()[action].is_task()) {
            return None;
        }
        stop.caption.clone()
    }

    /// The caption of the latest stop, while another is to come.
    pub(crate) fn lingering_caption(&self, here: Moment) -> Option<Narration> {
        self.upcoming(here)?;
        self.0[..self.reached(here)].iter().rev().find_map(|stop| stop.caption.clone())
    }

    /// Whether the last stop is at this moment.
    pub(crate) fn ends_at(&self, here: Moment) -> bool {
        self.0.last().is_some_and(|stop| stop.position.is_at(here))
    }

    /// The first stop after this moment.
    pub(crate) fn upcoming(&self, here: Moment) -> Option<&Stop> {
        self.0.get(self.reached(here))
    }

    /// The position of the first stop after this moment.
    pub(crate) fn next(&self, here: Moment) -> Option<StopPosition> {
        self.upcoming(here).map(|stop| stop.position)
    }

    /// The same, once the first stop has been reached.
    pub(crate) fn awaited(&self, here: Moment) -> Option<StopPosition> {
        self.next(here).filter(|_| 0 < self.reached(here))
    }

    /// The position of the last stop before this moment.
    pub(crate) fn previous(&self, here: Moment) -> Option<StopPosition> {
        let mut reached = self.0[..self.reached(here)].iter().map(|stop| stop.position);
        reached.rfind(|position| !position.is_at(here))
    }
}

impl StopPosition {
    pub(crate) fn is_reached(self, here: Moment) -> bool {
        self.at <= here.at && self.step.is_none_or(|step| step <= here.step)
    }

    pub(crate) fn is_at(self, here: Moment) -> bool {
        self.at == here.at && self.step.is_none_or(|step| step == here.step)
    }
}

impl Stop {
    const fn new(at_us: u64, step: u64, caption: Narration) -> Self {
        Self {
            position: StopPosition { at: Micros(at_us), step: Some(step) },
            caption: Some(caption),
        }
    }
}
