//! The positions at which what-if mode pauses, with their captions.

use protocol::Micros;
use sim::Choice;
use system_api::{Cluster, Node};
use verify::Run;
use view_model::Narration;

use crate::faults::Sentences;
use crate::replay::Moment;
use crate::timeline::playhead::Playhead;
use crate::{ScriptProgress, ignored};

/// The stops of a run in order, including those of a compared run.
#[derive(Default)]
pub(crate) struct Stops(Vec<Stop>);

pub(crate) struct Stop {
    pub(crate) position: StopPosition,
    pub(super) caption: Caption,
}

/// A position at which playback pauses.
#[derive(Clone, Copy)]
pub(crate) struct StopPosition {
    pub(crate) at: Micros,
    /// The number of steps up to there. None for the stop of a compared run, which has only a time.
    pub(crate) step: Option<u64>,
}

pub(super) enum Caption {
    Intervention(Choice<Node>),
    Text(Narration),
    /// The compared run has the caption.
    Other,
}

impl Stops {
    pub(super) const fn new(stops: Vec<Stop>) -> Self {
        Self(stops)
    }

    pub(super) const fn len(&self) -> usize {
        self.0.len()
    }

    /// Replaces the stops that come from a compared run.
    pub(super) fn share(&mut self, other: Option<&Self>) {
        let is_own = |stop: &Stop| !matches!(stop.caption, Caption::Other);
        self.0.retain(is_own);
        for stop in other.iter().flat_map(|it| &it.0).filter(|stop| is_own(stop)) {
            let position = StopPosition { at: stop.position.at, step: None };
            if let Err(index) = self.0.binary_search_by_key(&position.at, |it| it.position.at) {
                self.0.insert(index, Stop { position, caption: Caption::Other });
            }
        }
    }

    /// The number of stops up to this moment.
    pub(super) fn reached(&self, here: Moment) -> usize {
        self.0.partition_point(|stop| stop.position.is_reached(here))
    }

    /// The caption of the stop at the playhead. That of a pause point takes precedence.
    pub(crate) fn caption(
        &self,
        playhead: &Playhead,
        script: ScriptProgress<'_>,
    ) -> Option<Narration> {
        let here = playhead.moment();
        let stop = self.0[..self.reached(here)].last().filter(|stop| stop.position.is_at(here))?;
        if script.pause_point_here().is_some_and(|action| !script.actions()[action].is_task()) {
            return None;
        }
        stop.narration(&playhead.run)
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

    fn is_at(self, here: Moment) -> bool {
        self.at == here.at && self.step.is_none_or(|step| step == here.step)
    }
}

impl Stop {
    /// Its caption in this run. None if a compared run has it.
    pub(crate) fn narration(&self, run: &Run<Cluster>) -> Option<Narration> {
        let sentences = Sentences::of(run.world());
        match &self.caption {
            Caption::Intervention(Choice::Fault(fault)) => {
                let (summary, effect) = sentences.fault_summary(fault);
                let detail = effect.unwrap_or_default().into();
                Some(Narration { detail, ..Narration::new(summary, "") })
            }
            Caption::Intervention(choice) => {
                let ignored = ignored::sentence(run, choice);
                Some(Narration::new(
                    ignored.unwrap_or_else(|| sentences.choice_sentence(choice)),
                    "",
                ))
            }
            Caption::Text(narration) => Some(narration.clone()),
            Caption::Other => None,
        }
    }
}
