//! The state at the position that is shown.

use protocol::Micros;
use run_format::SavedPosition;
use sim::{Choice, Event, World};
use system_api::{Cluster, Node};
use verify::Run;

use super::event_buffer::EventBuffer;
use crate::observe::metrics::Counts;
use crate::observe::replay::Moment;

/// All that is needed to play on from a step.
#[derive(Clone)]
pub(crate) struct Checkpoint {
    pub(crate) run: Run<Cluster>,
    pub(super) counts: Counts,
}

/// A run at the position that is shown.
pub(crate) struct Playhead {
    pub(crate) run: Run<Cluster>,
    /// The time, which may be later than the run's last step.
    pub(crate) at: Micros,
    pub(crate) counts: Counts,
    /// The recent events that people can read about.
    pub(crate) log: EventBuffer,
    /// All events of the last step.
    pub(super) events: Vec<Event<Node>>,
    /// The number and the choice of the last step that was played on its own.
    pub(super) single_step: Option<(u64, Choice<Node>)>,
    /// The number of a step that has delivered a message, and the label of that message.
    pub(super) delivered: Option<(u64, String)>,
}

impl Playhead {
    /// At the start of a run.
    pub(super) fn new(run: Run<Cluster>) -> Self {
        Self {
            at: Micros(0),
            counts: Counts::new(run.world().config()),
            log: EventBuffer::after(0),
            events: Vec::new(),
            single_step: None,
            delivered: None,
            run,
        }
    }

    pub(crate) const fn world(&self) -> &World<Cluster> {
        self.run.world()
    }

    /// The number of steps up to here.
    pub(crate) const fn steps(&self) -> u64 {
        self.world().steps()
    }

    pub(crate) const fn moment(&self) -> Moment {
        Moment { step: self.steps(), at: self.at }
    }

    /// This position as links and interventions name it.
    pub(crate) fn saved_position(&self) -> SavedPosition {
        let world = self.world();
        let nth = if world.now() == self.at { world.nth() } else { 0 };
        SavedPosition { at_us: self.at.0, nth, digest: world.digest().short() }
    }

    /// The choice of the last step, if that was played on its own.
    pub(crate) fn single_step(&self) -> Option<&Choice<Node>> {
        let (step, choice) = self.single_step.as_ref()?;
        (*step == self.steps()).then_some(choice)
    }

    /// The label of the message that the last step has delivered, if that is known.
    pub(crate) fn delivered_label(&self) -> Option<&str> {
        let (step, label) = self.delivered.as_ref()?;
        (*step == self.steps()).then_some(label)
    }

    pub(super) fn restore(&mut self, checkpoint: &Checkpoint) {
        self.run = checkpoint.run.clone();
        self.counts = checkpoint.counts.clone();
        self.at = self.world().now();
        self.log.restart_after(self.steps());
    }
}
