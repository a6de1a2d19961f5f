//! Writes a scenario by playing it, so that each command has a time at which it fits.

use protocol::{Micros, NodeId};
use run_format::{
    Action, Detail, Expect, Presentation, SavedRun, Setting, Trigger, normalize, validate,
};
use sim::delay::Delay;
use sim::{Step, System, World};
use verify::{Run, SystemUnderTest};

use super::Verdict;
use crate::{Cluster, Config, Message, SystemRef};

/// Everything happens at a multiple of this, so a command always comes between two steps.
const TICK_US: u64 = 1_000;
const LATENCY_US: u64 = 10_000;
/// With nothing due for this long, the cluster waits for a command. A scenario sets its timers to be
/// much longer, unless it wants them to expire.
const QUIET_US: u64 = 100_000;

/// Whether a message to this node is lost.
type IsLost<'a> = &'a dyn Fn(&World<Cluster>, NodeId, &Message) -> bool;

/// A scenario that is being written, and the world at its end.
pub struct Stage {
    scenario: SavedRun,
    world: World<Cluster>,
    now_us: u64,
}

impl Stage {
    /// An empty cluster whose nodes have started. `hide` is what the picture leaves out.
    pub fn new(
        system: SystemRef,
        title: &str,
        settings: &[(&str, &str)],
        hide: Vec<Detail>,
    ) -> Self {
        let mut scenario = SavedRun::new(system.spec().name);
        title.clone_into(&mut scenario.title);
        for &(key, value) in settings {
            scenario.config.push(Setting { key: key.to_owned(), value: value.to_owned() });
        }
        scenario.network.delay = Delay::Constant { us: LATENCY_US };
        scenario.fsync = Delay::Constant { us: TICK_US };
        // A caption names most nodes, so a spotlight would only dim what the history is about.
        scenario.presentation = Presentation { focus: Some(Vec::new()), hide: Some(hide) };
        let config = Config::read(system, &scenario).expect("a planner chooses valid settings");
        let world = World::new(config, scenario.setup());
        let mut stage = Self { scenario, world, now_us: 0 };
        stage.tick();
        stage
    }

    /// The world as it is now.
    pub const fn world(&self) -> &World<Cluster> {
        &self.world
    }

    /// Adds a command. If that fails, so does the replay in [`Self::finish`].
    pub fn command(&mut self, text: &str) {
        self.scenario.script.push(Action::new(Trigger::At(self.now_us), text, ""));
        if let Ok(choice) = Cluster::choice(&self.world, text) {
            let step = Step { at: Micros(self.now_us), choice };
            _ = self.world.apply(&step, &mut Vec::new());
        }
    }

    /// Adds a stop.
    pub fn stop(&mut self, caption: &str) {
        self.tick();
        let mut action = Action::new(Trigger::At(self.now_us), "", caption);
        action.scripted_stop = true;
        self.scenario.script.push(action);
        self.tick();
    }

    /// Plays until the cluster waits for a command. A lost message is dropped halfway.
    pub fn settle(&mut self, is_lost: IsLost<'_>) {
        self.play_until(&|_| false, is_lost);
    }

    /// Like [`Self::settle`], but returns as soon as the world is as `is_done` asks.
    pub fn play_until(&mut self, is_done: &dyn Fn(&World<Cluster>) -> bool, is_lost: IsLost<'_>) {
        while !is_done(&self.world) && !self.is_quiet() {
            self.tick();
            let mut drops = Vec::new();
            for (id, packet) in self.world.packets() {
                let is_halfway = !self.world.is_awaiting_sync(id)
                    && packet.due.0 <= self.now_us + LATENCY_US / 2;
                if is_halfway && is_lost(&self.world, id.to(), &packet.message) {
                    let (from, to) = (self.world.name(id.from()), self.world.name(id.to()));
                    drops.push(format!("drop {from}>{to} {}", Cluster::kind(&packet.message)));
                }
            }
            for drop in drops {
                self.command(&drop);
            }
        }
    }

    fn is_quiet(&mut self) -> bool {
        self.world.next_due().is_none_or(|step| self.now_us + QUIET_US < step.at.0)
    }

    /// A script goes before the clock, so the steps at the new time are still to come.
    fn tick(&mut self) {
        self.now_us += TICK_US;
        while let Some(step) = self.world.next_due().filter(|step| step.at.0 < self.now_us) {
            self.world.apply_due(&step, &mut Vec::new());
        }
    }

    /// Replays the scenario as its link would open, and checks that it ends in the given state.
    pub fn finish(self, summary: String, is_reached: &dyn Fn(&World<Cluster>) -> bool) -> Verdict {
        let system = self.world.config().system;
        let mut scenario = normalize::run(&SavedRun { until_us: self.now_us, ..self.scenario });
        let opened = validate(&scenario).ok().and_then(|()| Run::open(system, &scenario).ok());
        let Some((mut run, script)) = opened else {
            return Verdict::Unknown("A history exists, but no scenario can hold it.".to_owned());
        };
        let mut events = Vec::new();
        while run.step(&script, Micros(self.now_us), &mut events).is_some() {}
        if !is_reached(run.world()) || run.unexpected().is_some() {
            return Verdict::Unknown("A history was found, but its replay has failed.".to_owned());
        }
        if run.violations().is_empty() {
            scenario.expect = Some(Expect::Holds);
        }
        Verdict::Possible { summary, scenario: Box::new(scenario) }
    }
}
