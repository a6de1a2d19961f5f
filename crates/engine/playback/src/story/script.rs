//! How far a scenario's script has come at the playhead: its stops, questions and tasks, and
//! what a command of the user does to it.
//!
//! Invariant: nothing here changes a run.

mod questions;
mod suspension;

use protocol::Micros;
use run_format::{Action, Detail, SavedRun, Trigger};
use system_api::Cluster;
use verify::{ActionState, Run, Script};

pub(crate) use self::suspension::Departure;
use crate::observe::replay::Moment;
use crate::timeline::Timeline;

/// Without an end time, a script ends this long after its last timed action.
const LAST_ACTION_US: u64 = 10_000_000;

/// The script of a run, at the playhead.
#[derive(Clone, Copy)]
pub struct ScriptProgress<'a> {
    timeline: &'a Timeline,
    saved: &'a SavedRun,
    parsed: &'a Script<Cluster>,
    run: &'a Run<Cluster>,
    at: Micros,
    /// The stops up to the playhead.
    passed: &'a [Moment],
}

impl<'a> ScriptProgress<'a> {
    pub(crate) fn of(timeline: &'a Timeline) -> Self {
        let playhead = timeline.playhead();
        Self {
            timeline,
            saved: timeline.saved(),
            parsed: timeline.script(),
            run: &playhead.run,
            at: playhead.at,
            passed: &timeline.history().scripted_stops[..playhead.run.scripted_stops().len()],
        }
    }

    /// The actions, with the indices that a frame uses.
    pub fn actions(self) -> &'a [Action] {
        &self.saved.script
    }

    /// The `hide` of the last caption or command that has set one, or else that of the run. That of
    /// the open question is added.
    /// A suspended script hides nothing, because the consequences may concern any detail. A run
    /// without a script has no other story, so its own `hide` stays.
    pub fn hidden_details(self) -> impl Iterator<Item = &'a Detail> {
        let actions = self.saved.script.iter().zip(self.run.actions());
        let set = actions.filter(|(it, _)| it.question.is_empty()).filter_map(|(action, state)| {
            let ActionState::Done(at) = state else { return None };
            Some((*at, action.presentation.hide.as_ref()?))
        });
        let last = set.max_by_key(|(at, _)| *at).map(|(_, details)| details);
        let asked = self.open_question().and_then(|action| action.presentation.hide.as_ref());
        let lists = last.or(self.saved.presentation.hide.as_ref()).into_iter().chain(asked);
        let applies = self.saved.script.is_empty() || !self.run.is_suspended();
        lists.filter(move |_| applies).flatten()
    }

    /// Whether a bug is injected that the lesson has not named yet.
    pub fn hides_bug(self) -> bool {
        self.run.world().config().settings.bug().is_some()
            && self.hidden_details().any(|detail| *detail == Detail::Bug)
    }

    /// The action whose stop is at the playhead.
    pub(crate) fn scripted_stop_here(self) -> Option<usize> {
        let here = Moment { step: self.run.world().steps(), at: self.at };
        self.run.scripted_stops().last().copied().filter(|_| self.passed.last() == Some(&here))
    }

    /// At a stop, the one before it.
    pub(crate) fn previous_scripted_stop(self) -> Option<Moment> {
        self.scripted_stop_here()?;
        self.passed.iter().nth_back(1).copied()
    }

    /// At a stop, the time of the one before it, or of the start.
    pub(crate) fn previous_pause_time(self) -> Option<Micros> {
        self.scripted_stop_here()?;
        Some(self.previous_scripted_stop().map_or(Micros(0), |previous| previous.at))
    }

    /// Whether the author has a stop behind the playhead and one ahead, and no task is open.
    pub(crate) fn is_between_stops(self) -> bool {
        !self.passed.is_empty() && self.open_task().is_none() && self.has_scripted_stop_left()
    }

    pub(crate) fn has_scripted_stop_left(self) -> bool {
        self.next_scripted_stop().is_some()
    }

    /// The first action that is a stop and is yet to come.
    pub fn next_scripted_stop(self) -> Option<usize> {
        open_stops(self.run, self.actions()).next()
    }

    /// The action and the position of the last stop up to the playhead.
    pub(crate) fn last_scripted_stop(self) -> Option<(usize, Moment)> {
        Some((*self.run.scripted_stops().last()?, *self.passed.last()?))
    }

    /// The time after which no stop is expected any more.
    pub(crate) fn end(self) -> Micros {
        if self.saved.until_us != 0 {
            return Micros(self.saved.until_us);
        }
        let times = self.saved.script.iter().filter_map(|action| match action.trigger {
            Trigger::At(us) => Some(us),
            Trigger::When(_) => None,
        });
        Micros(times.max().unwrap_or(0) + LAST_ACTION_US)
    }
}

/// The indices of the stops that a run has yet to reach. A suspended run still sends the
/// request of a stop, but does not wait there.
pub(crate) fn open_stops(run: &Run<Cluster>, script: &[Action]) -> impl Iterator<Item = usize> {
    (0..script.len()).filter(move |index| {
        script[*index].is_stop()
            && run.actions()[*index].is_open()
            && run.rescheduled(*index).is_none()
    })
}
