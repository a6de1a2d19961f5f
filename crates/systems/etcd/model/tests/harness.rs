//! A cluster that a test drives through the consoles of its clients.

use playback::{Seek, Simulation, StopReason};
use run_format::{SavedRun, Setting};
use scene::{Panel, Window};
use sim::delay::Delay;
use synod_etcd_model::ENTRY;

/// Long enough for a recipe to commit several log entries.
const SETTLE_MS: u64 = 50;

pub(crate) struct Harness(pub(crate) Simulation);

impl Harness {
    /// A cluster with a leader, 1 ms of latency, and settings such as `spare=1 clients=4`.
    pub(crate) fn new(settings: &str) -> Self {
        let mut saved = SavedRun::new("etcd");
        saved.network.delay = Delay::Constant { us: 1_000 };
        let pairs = settings.split_whitespace().filter_map(|setting| setting.split_once('='));
        saved.config =
            pairs.map(|(key, value)| Setting { key: key.into(), value: value.into() }).collect();
        let mut run = Self::open(&saved);
        run.wait(3_000);
        run
    }

    pub(crate) fn open(run: &SavedRun) -> Self {
        Self(Simulation::open(ENTRY.system, run).expect("the run is valid"))
    }

    pub(crate) fn wait(&mut self, ms: u64) -> &mut Self {
        let until = Seek::To(self.0.position().at_us + ms * 1_000);
        while self.0.seek(until, u32::MAX).stop == StopReason::Violation {}
        self
    }

    /// Applies semicolon-separated actions, and waits [`SETTLE_MS`] after each.
    pub(crate) fn act(&mut self, actions: &str) -> &mut Self {
        actions.split("; ").fold(self, |run, action| {
            run.0.intervene(action).unwrap_or_else(|error| panic!("{action}: {}", error.0));
            run.wait(SETTLE_MS)
        })
    }

    /// Runs a command on c1, and returns its output.
    pub(crate) fn cli(&mut self, command: &str) -> String {
        self.act(&format!("c1 {command}")).output("c1")
    }

    /// The output so far of a client's last command.
    pub(crate) fn output(&mut self, client: &str) -> String {
        let scene = self.0.frame(Window::default()).scene;
        let actor = scene.actors.iter().find(|it| it.name == client).expect("the client exists").id;
        let last = scene.panels.into_iter().find_map(|panel| {
            let Panel::Console(mut console) = panel else { return None };
            console.exchanges.pop().filter(|_| console.actor == actor)
        });
        last.and_then(|(_, output)| output).unwrap_or_default()
    }

    /// Grants a lease, and returns its id.
    pub(crate) fn grant(&mut self, ttl: u64) -> String {
        let granted = self.cli(&format!("lease grant {ttl}"));
        granted.split(' ').nth(1).expect("the output contains the ID").to_owned()
    }

    /// The numbers of the leader and of a follower, among three members.
    pub(crate) fn leader_and_follower(&mut self) -> (usize, usize) {
        let status = self.cli("endpoint status");
        let is_leader = |line: &str| line.contains("true, false");
        let leader = status.lines().position(is_leader).expect("there is a leader");
        (leader + 1, (leader + 1) % 3 + 1)
    }

    /// How many lines of the event log begin with this text.
    pub(crate) fn count_logged(&mut self, text: &str) -> usize {
        let lines = self.0.event_log(10_000).lines.into_iter();
        lines.filter(|line| format!("{} {}", line.node, line.text).starts_with(text)).count()
    }
}
