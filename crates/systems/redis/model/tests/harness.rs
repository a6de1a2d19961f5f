//! A test harness that drives a run as a user would.

use playback::{Seek, Simulation, StopReason};
use run_format::{SavedRun, Setting, file};
use scene::{Actor, Panel, Window};
use sim::delay::Delay;
use synod_redis_model::{ENTRY, SCENARIOS};
use view_model::Frame;

pub(crate) struct TestRun(pub(crate) Simulation);

/// A run with these settings, as in `ttl=1s fencing=on`, and 1 ms of latency. By default, clients
/// act only on commands.
pub(crate) fn saved_run(settings: &str) -> SavedRun {
    let mut run = SavedRun::new("redis");
    run.network.delay = Delay::Constant { us: 1_000 };
    for setting in ["think=off", "work=off"].into_iter().chain(settings.split_whitespace()) {
        let (key, value) = setting.split_once('=').expect("key=value");
        run.config.retain(|earlier| earlier.key != key);
        run.config.push(Setting { key: key.to_owned(), value: value.to_owned() });
    }
    run
}

impl TestRun {
    pub(crate) fn at_ms(run: &SavedRun, ms: u64) -> Self {
        let mut sim = Self(Simulation::open(ENTRY.system, run).expect("the run is valid"));
        sim.wait(ms);
        sim
    }

    pub(crate) fn new(settings: &str) -> Self {
        Self::at_ms(&saved_run(settings), 10)
    }

    pub(crate) fn at_end(run: &SavedRun) -> Self {
        Self::at_ms(run, run.until_us.div_ceil(1_000))
    }

    pub(crate) fn scenario(slug: &str) -> Self {
        let scenario = SCENARIOS.iter().find(|it| it.slug == slug).expect("the scenario exists");
        Self::at_end(&file::read(scenario.toml).expect("the file is valid"))
    }

    pub(crate) fn wait(&mut self, ms: u64) -> &mut Self {
        let until = self.0.position().at_us + ms * 1_000;
        while self.0.seek(Seek::To(until), u32::MAX).stop == StopReason::Violation {}
        self
    }

    /// Applies these interventions, separated by semicolons, and waits 10 ms after each.
    pub(crate) fn inject(&mut self, actions: &str) -> &mut Self {
        for action in actions.split("; ") {
            assert_eq!(self.0.intervene(action), Ok(()), "{action}");
            self.wait(10);
        }
        self
    }

    /// Types a command into the console of c1, and returns the output.
    pub(crate) fn cli(&mut self, command: &str) -> String {
        match self.0.intervene(&format!("c1 {command}")) {
            Ok(()) => self.wait(10).output(),
            Err(error) => error.0,
        }
    }

    /// The output of c1's last command, or an empty string until the reply arrives.
    pub(crate) fn output(&mut self) -> String {
        let Panel::Console(mut console) = self.frame().scene.panels.remove(0) else {
            panic!("the consoles come first");
        };
        console.exchanges.pop().and_then(|(_, output)| output).unwrap_or_default()
    }

    pub(crate) fn frame(&mut self) -> Frame {
        self.0.frame(Window::default())
    }

    pub(crate) fn actor(&mut self, name: &str) -> Actor {
        self.frame().scene.actors.into_iter().find(|it| it.name == name).expect("the node exists")
    }

    /// How many lines of the event log contain this text.
    pub(crate) fn logged(&mut self, text: &str) -> usize {
        let lines = self.0.event_log(10_000).lines;
        lines.iter().filter(|line| format!("{} {}", line.node, line.text).contains(text)).count()
    }
}
