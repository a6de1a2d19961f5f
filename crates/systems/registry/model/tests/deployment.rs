//! A test harness that runs a deployment without rendering, and exposes its nodes and notes.

use protocol::{Micros, NodeId, NodeSet};
use registry::{CallerNote, Config, Health, Node, Note, Output};
use run_format::{SavedRun, Setting};
use sim::delay::Delay;
use sim::{Event, Step, World};
use synod_registry_model::Registry;
use system_api::Cluster;
use verify::{NamedSystem, Run, Script, SystemUnderTest};

/// The maximum latency of a message or a disk write.
pub(crate) const LATENCY: Micros = Micros(5_000);

/// The three backends, configured so that one of the 3 instances can be evicted without delay.
pub(crate) const BACKENDS: [&str; 3] = [
    "backend=single",
    "backend=consistent",
    "backend=available self-preservation=off response-cache=1s",
];

/// Short default timers, which a test's settings override.
const DEFAULTS: &str = "heartbeat=1s ttl=3s eviction-interval=1s deregister-after=5s poll-interval=2s \
    drain=4s request-interval=500ms request-timeout=400ms";

pub(crate) struct Deployment {
    run: Run<Cluster>,
    script: Script<Cluster>,
    pub(crate) now: Micros,
    /// The events that nodes have reported since the last action, with their times and nodes.
    pub(crate) notes: Vec<(Micros, NodeId, Note)>,
    /// The number of requests that have failed since the last action.
    pub(crate) failed: usize,
}

/// A run with settings such as `ttl=1s retries=1`.
pub(crate) fn saved_run(settings: &str, seed: u64) -> SavedRun {
    let mut run = SavedRun::new("registry");
    run.seed = seed;
    run.network.delay = Delay::Uniform { min_us: 1_000, max_us: LATENCY.0 };
    run.fsync = run.network.delay;
    for setting in DEFAULTS.split_whitespace().chain(settings.split_whitespace()) {
        let (key, value) = setting.split_once('=').expect("key=value");
        run.config.retain(|earlier| earlier.key != key);
        run.config.push(Setting { key: key.to_owned(), value: value.to_owned() });
    }
    run
}

impl Deployment {
    /// A deployment that has run for 10 s.
    pub(crate) fn new(settings: &str) -> Self {
        let mut run = Self::seeded(settings, 1);
        run.wait(10_000);
        run
    }

    pub(crate) fn seeded(settings: &str, seed: u64) -> Self {
        let saved = saved_run(settings, seed);
        let (run, script) = Run::open(Registry::SYSTEM, &saved).expect("the run is valid");
        Self { run, script, now: Micros(0), notes: Vec::new(), failed: 0 }
    }

    pub(crate) const fn world(&self) -> &World<Cluster> {
        self.run.world()
    }

    pub(crate) fn config(&self) -> &Config {
        self.world().config().nodes::<std::rc::Rc<Config>>()
    }

    pub(crate) fn wait(&mut self, ms: u64) -> &mut Self {
        self.now.0 += ms * 1_000;
        let mut events = Vec::new();
        while self.run.step(&self.script, self.now, &mut events).is_some() {
            self.record(&events);
        }
        self
    }

    /// Applies semicolon-separated actions, all at the current time.
    pub(crate) fn act(&mut self, actions: &str) -> &mut Self {
        (self.notes, self.failed) = (Vec::new(), 0);
        let mut events = Vec::new();
        for action in actions.split("; ") {
            let choice = Cluster::choice(self.world(), action).expect(action);
            self.run.apply(&self.script, Step { at: self.now, choice }, &mut events).expect(action);
            self.record(&events);
        }
        self
    }

    fn record(&mut self, events: &[Event<system_api::Node>]) {
        let now = self.world().now();
        let notes = system_api::notes::<Note>(events);
        self.notes.extend(notes.map(|(node, note)| (now, node, note.clone())));
        self.failed +=
            system_api::outputs(events).filter(|(_, it)| matches!(it, Output::Failed(_))).count();
    }

    pub(crate) fn id(&self, name: &str) -> NodeId {
        self.world().config().roster.node(name).expect(name)
    }

    pub(crate) fn node(&self, name: &str) -> &Node {
        self.world().process(self.id(name)).expect("the node is running").get()
    }

    fn names(&self, nodes: NodeSet) -> String {
        nodes.iter().map(|node| self.world().name(node)).collect::<Vec<_>>().join(" ")
    }

    /// The instances that a caller uses: `i1 i2`.
    pub(crate) fn targets(&self, caller: &str) -> String {
        let Node::Caller(node) = self.node(caller) else { panic!("{caller} is not a caller") };
        self.names(node.targets())
    }

    /// The table of a server, with a mark after each critical instance: `i1 i2!`.
    pub(crate) fn table(&self, server: &str) -> String {
        let rows = self.node(server).rows().into_iter().map(|row| {
            let mark = if row.endpoint.health == Health::Critical { "!" } else { "" };
            self.world().name(row.endpoint.registration.instance) + mark
        });
        rows.collect::<Vec<_>>().join(" ")
    }

    /// The times of the requests sent to an instance since the last action.
    pub(crate) fn requests_to(&self, instance: &str) -> Vec<Micros> {
        let id = self.id(instance);
        let is_request =
            |note: &Note| matches!(note, Note::Caller(CallerNote::Sent { to, .. }) if *to == id);
        self.notes.iter().filter(|(.., note)| is_request(note)).map(|(at, ..)| *at).collect()
    }

    pub(crate) fn has_note(&self, expected: impl Into<Note>) -> bool {
        let expected = expected.into();
        self.notes.iter().any(|(.., note)| *note == expected)
    }

    /// The invariants that this run checks.
    pub(crate) fn invariants(&self) -> Vec<&'static str> {
        self.run.monitors().map(|monitor| monitor.property().name).collect()
    }

    /// Each violated invariant, with the broken assumption that explains it.
    pub(crate) fn violations(&self) -> Vec<String> {
        let describe = |it: &verify::Violation| {
            format!("{}: {}", it.invariant.name, it.broken_assumption.as_deref().unwrap_or("bug"))
        };
        self.run.violations().iter().map(describe).collect()
    }
}
