//! Plays a copy of a run for an [`Observer`], and leaves the run itself as it is.
//!
//! A [`Replay`] looks ahead, looks back or asks "what if". It starts from a checkpoint, from the
//! playhead or from a saved run, perhaps with an edited script.
//!
//! Invariant: an observer sees the same steps however the replay is sliced into budgets.

use std::rc::Rc;

use protocol::Micros;
use run_format::{DisplayNames, SavedRun};
use sim::{Choice, Event, Step, World};
use system_api::{Cluster, Node, SystemRef};
use verify::{Advance, Run, Script};

use crate::input::control::StopReason;
use crate::input::error::OpenError;
use crate::input::host::Budget;
use crate::input::open;

/// Follows a run while it plays, in a [`Replay`] or on the timeline, and keeps what it needs of it.
pub(crate) trait Observer {
    /// Sees one step or caption. Returns a reason to stop after it.
    fn observe(&mut self, seen: Observation<'_>) -> Option<StopReason>;
}

impl<F: FnMut(Observation<'_>) -> Option<StopReason>> Observer for F {
    fn observe(&mut self, seen: Observation<'_>) -> Option<StopReason> {
        self(seen)
    }
}

/// For playing without an observer.
pub(crate) struct Unobserved;

impl Observer for Unobserved {
    fn observe(&mut self, _: Observation<'_>) -> Option<StopReason> {
        None
    }
}

/// A step that a run has just made, or a caption that its script has just shown.
#[derive(Clone, Copy)]
pub(crate) struct Observation<'a> {
    /// The run after it.
    pub(crate) run: &'a Run<Cluster>,
    pub(crate) advance: &'a Advance<Cluster>,
    /// The events of the step. A caption has none.
    pub(crate) events: &'a [Event<Node>],
}

impl<'a> Observation<'a> {
    /// The step, unless this is a caption.
    pub(crate) const fn step(self) -> Option<&'a Step<Node>> {
        match self.advance {
            Advance::Step(step) => Some(step),
            Advance::Caption(_) => None,
        }
    }

    /// Whether a message has led up to it. An fsync follows closely on the message that needed it.
    pub(crate) fn follows_message(self) -> bool {
        self.step().is_some_and(|step| matches!(step.choice, Choice::Deliver(_) | Choice::Sync(_)))
    }

    pub(crate) const fn moment(self) -> Moment {
        Moment { step: self.run.world().steps(), at: self.advance.at() }
    }
}

/// A position in a run. Time also passes between steps, and several steps can have one time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Moment {
    /// The number of steps up to it.
    pub(crate) step: u64,
    pub(crate) at: Micros,
}

/// A copy of a run, which can be played in slices.
#[derive(Clone)]
pub(crate) struct Replay {
    run: Run<Cluster>,
    script: Rc<Script<Cluster>>,
    until: Micros,
    events: Vec<Event<Node>>,
}

impl Replay {
    /// A replay of a valid run from its start. Its texts have ids, because they are written to files.
    pub(crate) fn open(system: SystemRef, saved: &SavedRun) -> Result<Self, OpenError> {
        let unnamed = SavedRun { names: DisplayNames::default(), ..saved.clone() };
        open::start(system, &unnamed).map(|(run, script)| Self::new(run, Rc::new(script)))
    }

    /// Continues this run with this script, without a time limit.
    pub(crate) const fn new(run: Run<Cluster>, script: Rc<Script<Cluster>>) -> Self {
        Self { run, script, until: World::<Cluster>::TIME_MAX, events: Vec::new() }
    }

    /// Ends the replay after everything that is due at or before this time.
    pub(crate) fn until(self, until: Micros) -> Self {
        Self { until, ..self }
    }

    /// Changes the copy's script. The change must not concern what the run has already done.
    pub(crate) fn edited(mut self, edit: impl FnOnce(&mut Script<Cluster>)) -> Self {
        edit(Rc::make_mut(&mut self.script));
        self
    }

    pub(crate) const fn run(&self) -> &Run<Cluster> {
        &self.run
    }

    pub(crate) fn script(&self) -> &Script<Cluster> {
        &self.script
    }

    pub(crate) const fn world(&self) -> &World<Cluster> {
        self.run.world()
    }

    /// The events of the last step.
    pub(crate) fn events(&self) -> &[Event<Node>] {
        &self.events
    }

    /// Plays until the observer stops it, nothing more is due ([`StopReason::TimedOut`]), or the
    /// budget is used up ([`StopReason::StepLimit`]). Call it again to resume.
    pub(crate) fn play(&mut self, budget: &mut Budget, observer: &mut dyn Observer) -> StopReason {
        while budget.take_step() {
            self.events.clear();
            let Some(advance) = self.run.advance(&self.script, self.until, &mut self.events) else {
                return StopReason::TimedOut;
            };
            let seen = Observation { run: &self.run, advance: &advance, events: &self.events };
            if let Some(reason) = observer.observe(seen) {
                return reason;
            }
        }
        StopReason::StepLimit
    }

    /// Makes the next step, for a caller that needs no budget. None if nothing more is due.
    pub(crate) fn step(&mut self) -> Option<Step<Node>> {
        self.run.step(&self.script, self.until, &mut self.events)
    }

    /// Plays on until the run has made this many steps. None if it ends before.
    pub(crate) fn skip_to(mut self, steps: u64) -> Option<Self> {
        while self.world().steps() < steps {
            self.step()?;
        }
        Some(self)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::test_support::{SECOND_US, intervene, seek, timeline_at};

    #[test]
    fn slices_do_not_change_what_is_observed() {
        let timeline = timeline_at(0, &[]);
        let observe = |slice: u32| {
            let mut replay = timeline.replay_ahead().until(Micros(SECOND_US));
            let mut moments = Vec::new();
            let mut observer = |seen: Observation<'_>| {
                moments.push(seen.moment());
                None
            };
            while replay.play(&mut timeline.budget(slice), &mut observer) == StopReason::StepLimit {
            }
            (moments, replay.world().digest())
        };
        assert!(50 < observe(1).0.len());
        assert_eq!(observe(1), observe(u32::MAX));
        assert_eq!(timeline.position().at_us, 0);
    }

    #[test]
    fn stops_at_budget_and_at_observer() {
        let timeline = timeline_at(0, &[]);
        let mut replay = timeline.replay_before(0);
        let mut observer =
            |seen: Observation<'_>| (seen.moment().step == 10).then_some(StopReason::Reached);
        assert_eq!(replay.play(&mut timeline.budget(7), &mut observer), StopReason::StepLimit);
        assert_eq!(replay.world().steps(), 7);
        assert_eq!(replay.play(&mut timeline.budget(7), &mut observer), StopReason::Reached);
        assert_eq!(replay.world().steps(), 10);
    }

    #[test]
    fn edit_changes_only_the_copy() {
        let mut timeline = timeline_at(1, &[]);
        intervene(&mut timeline, "crash leader");
        seek(&mut timeline, 2);
        let digest = |replay: Replay| {
            let mut replay = replay.until(Micros(2 * SECOND_US));
            replay.play(&mut timeline.budget(u32::MAX), &mut Unobserved);
            replay.world().digest()
        };
        let edited = timeline.replay_before(0).edited(|script| script.interventions.clear());
        assert_eq!(digest(edited), timeline_at(2, &[]).playhead().world().digest());
        assert_eq!(digest(timeline.replay_before(0)), timeline.playhead().world().digest());
    }
}
