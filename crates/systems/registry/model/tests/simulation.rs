//! A test harness that reads a run as the page does: through frames, consoles and metrics.

use playback::{Seek, Simulation, StopReason};
use run_format::{SavedRun, file};
use scene::{ChartPanel, Panel, Window};
use synod_registry_model::{ENTRY, SCENARIOS};
use view_model::Frame;

use crate::deployment::saved_run;

pub(crate) struct TestSimulation(pub(crate) Simulation);

impl TestSimulation {
    /// A run with these settings, after 10 s.
    pub(crate) fn new(settings: &str) -> Self {
        Self::at(&saved_run(settings, 1), 10_000_000)
    }

    /// A scenario at its end.
    pub(crate) fn scenario(slug: &str) -> Self {
        let toml = SCENARIOS.iter().find(|it| it.slug == slug).expect(slug).toml;
        let run = file::read(toml).expect("the file is valid");
        Self::at(&run, run.until_us)
    }

    pub(crate) fn at(run: &SavedRun, us: u64) -> Self {
        let mut simulation = Self(Simulation::open(ENTRY.system, run).expect("the run is valid"));
        simulation.seek(us);
        simulation
    }

    pub(crate) fn seek(&mut self, us: u64) -> &mut Self {
        while self.0.seek(Seek::To(us), u32::MAX).stop == StopReason::Violation {}
        self
    }

    /// Applies an action, and waits `ms` milliseconds.
    pub(crate) fn act(&mut self, action: &str, ms: u64) -> &mut Self {
        assert_eq!(self.0.intervene(action), Ok(()), "{action}");
        self.seek(self.0.position().at_us + ms * 1_000)
    }

    pub(crate) fn frame(&mut self) -> Frame {
        self.0.frame(Window::default())
    }

    /// A node's line in the text rendering of the scene.
    pub(crate) fn line(&mut self, name: &str) -> String {
        let text = render::text::paint(&self.frame().scene);
        text.lines().find(|line| line.starts_with(&format!("{name},"))).expect(name).to_owned()
    }

    /// The output of the last command in the console of a node.
    pub(crate) fn output(&mut self, name: &str) -> Option<String> {
        let console = self.frame().scene.panels.into_iter().find_map(|panel| {
            let Panel::Console(console) = panel else { return None };
            (console.prompt == format!("{name}>")).then_some(console)
        });
        console?.exchanges.pop()?.1
    }

    pub(crate) fn chart(&mut self) -> ChartPanel {
        let Panel::Chart(chart) = self.frame().scene.panels.remove(0) else {
            panic!("the chart comes first");
        };
        chart
    }

    /// The value of a system-specific metric.
    pub(crate) fn metric(&mut self, name: &str) -> Option<u64> {
        let counters = self.frame().metrics.counters;
        counters.into_iter().find(|(counter, _)| counter.name == name).map(|(_, value)| value)
    }
}
