//! Helpers for whole-cluster tests.

use kv_server::{ClientCommand, NodeCommand, Note, Output};
use playback::{Seek, Simulation, StopReason};
use protocol::{Micros, NodeId};
use run_format::{SavedRun, Setting};
use scene::Window;
use sim::{Choice, Event, Setup, Step, World};
use synod_raft_model::{ClusterConfig, RaftKv};
use system_api::{Cluster, Node};
use verify::{NamedSystem, Run, Script, SystemUnderTest};
use view_model::Frame;

/// Opens a run as the page does.
pub(crate) fn open(run: &SavedRun) -> Simulation {
    Simulation::open(RaftKv::SYSTEM, run).expect("the run is valid")
}

/// Seeks to this time, past any violation.
pub(crate) fn seek(sim: &mut Simulation, at_us: u64) {
    while let StopReason::StepLimit | StopReason::Violation = sim.seek(Seek::To(at_us), 1_000).stop
    {
    }
}

/// The frame at the playhead.
pub(crate) fn frame_of(sim: &mut Simulation) -> Frame {
    sim.frame(Window::default())
}

/// A saved run before its first step, and its script.
pub(crate) fn start(saved: &SavedRun) -> (Run<Cluster>, Script<Cluster>) {
    Run::open(RaftKv::SYSTEM, saved).expect("the run is valid")
}

/// Converts key-value pairs to settings.
pub(crate) fn settings<'a>(
    pairs: impl IntoIterator<Item = &'a (&'a str, &'a str)>,
) -> Vec<Setting> {
    let setting = |&(key, value): &(&str, &str)| Setting { key: key.into(), value: value.into() };
    pairs.into_iter().map(setting).collect()
}

/// The same run without its injected bug.
pub(crate) fn without_bug(mut run: SavedRun) -> SavedRun {
    run.config.retain(|setting| setting.key != run_format::BUG_KEY);
    run
}

/// A run of this cluster with monitors and without a script.
pub(crate) struct TestCluster {
    pub(crate) run: Run<Cluster>,
    pub(crate) script: Script<Cluster>,
    pub(crate) events: Vec<Event<Node>>,
}

impl TestCluster {
    pub(crate) fn new(config: &ClusterConfig, setup: Setup) -> Self {
        let world = World::new(config.to_run(), setup);
        let script = Script::read(&SavedRun::new("raft"), &world).expect("the script is empty");
        let run = Run::new(world, &script);
        Self { run, script, events: Vec::new() }
    }

    pub(crate) fn world(&self) -> &World<Cluster> {
        self.run.world()
    }

    pub(crate) fn now(&self) -> Micros {
        self.world().now()
    }

    /// Executes the next step that is due by `until`; false if there is none.
    pub(crate) fn step(&mut self, until: Micros) -> bool {
        let applied = self.run.step(&self.script, until, &mut self.events).is_some();
        self.check();
        applied
    }

    /// Applies a choice at this time.
    pub(crate) fn force(&mut self, at: Micros, choice: Choice<Node>) {
        let step = Step { at, choice };
        let applied = self.run.apply(&self.script, step.clone(), &mut self.events);
        applied.unwrap_or_else(|refused| panic!("{step:?}: {refused}"));
        self.check();
    }

    /// Gives a client a command now.
    pub(crate) fn command(&mut self, client: NodeId, command: ClientCommand) {
        let command = self.run.world().config().command(NodeCommand::Client(command));
        self.force(self.now(), Choice::Command(client, command));
    }

    /// The notes of the last step.
    pub(crate) fn notes(&self) -> impl Iterator<Item = (NodeId, &Note)> {
        system_api::notes(&self.events)
    }

    /// The outputs of the last step.
    pub(crate) fn outputs(&self) -> impl Iterator<Item = &Output> {
        system_api::outputs(&self.events).map(|(_, output)| output)
    }

    fn check(&self) {
        assert!(self.run.violations().is_empty(), "{:?}", self.run.violations());
    }
}

/// The expiry of the election timer of s1.
pub(crate) fn s1_timeout(world: &World<Cluster>) -> Choice<Node> {
    Cluster::choice(world, "timeout s1 election").expect("s1 has this timer")
}

/// Plays to the next stop of the script. False if there is none.
pub(crate) fn next_scripted_stop(sim: &mut Simulation) -> bool {
    loop {
        match sim.seek(Seek::NextStop, 1_000).stop {
            StopReason::ScriptedStop => return true,
            // A violation and the script's stop about it are a single stop.
            StopReason::Violation if frame_of(sim).scripted_stop.is_some() => {
                return true;
            }
            StopReason::StepLimit | StopReason::Violation => {}
            StopReason::Reached | StopReason::Idle | StopReason::TimedOut => return false,
        }
    }
}
