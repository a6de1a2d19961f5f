//! Collects what the consoles print, up to the tip of a run.

use sim::Event;
use system_api::{Cluster, Node};
use verify::Run;
use view_model::{ConsoleOutput, Transcript};

/// The first outputs of a run. One more than a transcript holds shows that it is truncated.
#[derive(Default)]
pub(super) struct ConsoleLog(Vec<Entry>);

struct Entry {
    step: u64,
    at_us: u64,
    output: ConsoleOutput,
}

impl ConsoleLog {
    /// Records the output of the step that the run has just made.
    pub(super) fn record(&mut self, run: &Run<Cluster>, events: &[Event<Node>]) {
        if self.0.len() <= Transcript::OUTPUTS_MAX {
            let world = run.world();
            let outputs = world.config().system.console_output(world, run.observed(), events);
            let (step, at_us) = (world.steps(), world.now().0);
            self.0.extend(outputs.into_iter().map(|output| Entry { step, at_us, output }));
        }
    }

    /// Drops the output of all later steps.
    pub(super) fn truncate(&mut self, steps: u64) {
        self.0.retain(|entry| entry.step <= steps);
    }

    /// The output of this many steps.
    pub(super) fn until(&self, steps: u64) -> Transcript {
        let mut entries = self.0.iter().take_while(|entry| entry.step <= steps);
        let kept = entries.by_ref().take(Transcript::OUTPUTS_MAX);
        let outputs = kept.map(|entry| (entry.at_us, entry.output.clone())).collect();
        Transcript { outputs, is_truncated: entries.next().is_some() }
    }
}
