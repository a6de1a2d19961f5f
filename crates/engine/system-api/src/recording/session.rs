//! One client with a new cluster, on a network as fast as a loopback interface.

use protocol::{Micros, NodeId};
use run_format::{Network, SavedRun};
use sim::delay::Delay;
use sim::{Choice, Setup, Step, World};
use verify::{NamedSystem, SystemUnderTest};

use crate::{Cluster, Message};

const LATENCY: Delay = Delay::Constant { us: 50 };

/// A world that a replay drives through its first client.
#[derive(Debug)]
pub struct Session {
    /// The world.
    pub world: World<Cluster>,
    /// The client.
    pub client: NodeId,
    now: Micros,
}

impl Session {
    /// A world of the system `S`, named `system`, with valid settings. No step has been made.
    pub fn new<S: NamedSystem<Runtime = Cluster>>(system: &str, settings: &[(&str, &str)]) -> Self {
        let mut run = SavedRun::new(system);
        run.config.extend(settings.iter().copied().map(crate::settings::setting));
        let config = Cluster::read(S::SYSTEM, &run).expect("the settings are valid");
        let client = config.roster.clients().next().expect("there is a client");
        let network = Network { delay: LATENCY, loss_permille: 0 };
        let world = World::new(config, Setup { network, fsync: run.fsync, seed: run.seed });
        Self { world, client, now: Micros(0) }
    }

    /// Gives the client a command.
    pub fn command(&mut self, command: Box<Message>) {
        let step = Step { at: self.now, choice: Choice::Command(self.client, command) };
        self.world.apply(&step, &mut Vec::new()).expect("the client runs");
    }

    /// Plays until `found` returns a value, or until no event is scheduled.
    pub fn play_until<T>(&mut self, found: impl Fn(&Self) -> Option<T>) -> Option<T> {
        loop {
            let value = found(self);
            if value.is_some() || !self.step(World::<Cluster>::TIME_MAX) {
                return value;
            }
        }
    }

    /// Lets time pass. Returns false, and does nothing, if the session would reach `limit`.
    pub fn sleep(&mut self, ms: u64, limit: Micros) -> bool {
        let until = Micros(self.now.0.saturating_add(ms.saturating_mul(1_000)));
        if until < limit {
            while self.step(until) {}
            self.now = until;
        }
        until < limit
    }

    fn step(&mut self, until: Micros) -> bool {
        let Some(step) = self.world.next_due().filter(|step| step.at <= until) else {
            return false;
        };
        self.world.apply_due(&step, &mut Vec::new());
        self.now = step.at;
        true
    }
}
