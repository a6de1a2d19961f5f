//! A world: an engine, the system that it runs, and one transition, [`World::apply`].

use std::ops::{Deref, DerefMut};
use std::rc::Rc;

use protocol::{Micros, NodeId};

use crate::engine::{Engine, Setup};
use crate::hooks::SystemHooks;
use crate::step_error::StepError;
use crate::system::{DiskOf, Event, Link, MessageOf, Step, System};

/// A world at one moment.
#[derive(Debug)]
pub struct World<S: System> {
    config: Rc<S::Config>,
    engine: Engine<S::Node>,
}

/// Written by hand, so that `clone_from` reuses the memory of the old copy.
impl<S: System> Clone for World<S> {
    fn clone(&self) -> Self {
        Self { config: Rc::clone(&self.config), engine: self.engine.clone() }
    }

    fn clone_from(&mut self, from: &Self) {
        let Self { config, engine } = from;
        self.config.clone_from(config);
        self.engine.clone_from(engine);
    }
}

impl<S: System> World<S> {
    /// The longest run: 24 hours.
    pub const TIME_MAX: Micros = Engine::<S::Node>::TIME_MAX;

    /// A world at time zero, in which every node is about to start.
    pub fn new(config: S::Config, setup: Setup) -> Self {
        let (nodes, config) = (S::nodes(&config), Rc::new(config));
        let hooks = Rc::new(ConfiguredSystem::<S>(Rc::clone(&config)));
        Self { engine: Engine::new(hooks, nodes, setup), config }
    }

    /// The configuration of the system.
    pub fn config(&self) -> &S::Config {
        &self.config
    }

    /// The name of a node.
    pub fn name(&self, node: NodeId) -> String {
        S::name(&self.config, node)
    }

    /// The earliest scheduled step, in a total order of time, kind and IDs. Events at a paused host
    /// are deferred.
    pub fn next_due(&mut self) -> Option<Step<S::Node>> {
        self.engine.next_due()
    }

    /// Applies one step, and appends its events. An impossible step changes nothing.
    pub fn apply(
        &mut self,
        step: &Step<S::Node>,
        events: &mut Vec<Event<S::Node>>,
    ) -> Result<(), StepError> {
        self.engine.check_step(step)?;
        // Messages that arrive by then are deferred where necessary, and later ones are put back in
        // flight.
        self.engine.next_due();
        self.engine.undo_lookahead(step.at);
        self.engine.check_in_flight(&step.choice)?;
        self.engine.execute(step, events);
        Ok(())
    }

    /// Applies the step that [`Self::next_due`] has just returned. A due step is always possible,
    /// so nothing is checked.
    pub fn apply_due(&mut self, step: &Step<S::Node>, events: &mut Vec<Event<S::Node>>) {
        debug_assert!(
            self.engine.now <= step.at && self.engine.check(&step.choice).is_ok(),
            "{step:?}"
        );
        self.engine.execute(step, events);
    }
}

impl<S: System> Deref for World<S> {
    type Target = Engine<S::Node>;

    fn deref(&self) -> &Engine<S::Node> {
        &self.engine
    }
}

impl<S: System> DerefMut for World<S> {
    fn deref_mut(&mut self) -> &mut Engine<S::Node> {
        &mut self.engine
    }
}

/// A system with its configuration.
#[derive(Debug)]
struct ConfiguredSystem<S: System>(Rc<S::Config>);

impl<S: System> SystemHooks<S::Node> for ConfiguredSystem<S> {
    fn boot(&self, node: NodeId, disk: &DiskOf<S>, incarnation: u32) -> S::Node {
        S::boot(&self.0, node, disk, incarnation)
    }

    fn link(&self, one: NodeId, other: NodeId) -> Link {
        S::link(&self.0, one, other)
    }

    fn kinds(&self) -> &'static [&'static str] {
        S::kinds(&self.0)
    }

    fn kind(&self, message: &MessageOf<S>) -> &'static str {
        S::kind(message)
    }

    fn disk_loss_reason(&self, node: NodeId) -> Option<&'static str> {
        S::lost_disk(&self.0, node)
    }
}
