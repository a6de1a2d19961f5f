//! A long run of job A, the benchmark workload, to measure seeks and steps back.

use playback::{Seek, Simulation, StopReason};

use crate::full_stack::benchmark_run;

/// A long run, normally played for an hour.
///
/// Its client waits 26 to 52 ms after each reply, which makes about ten requests a second.
pub struct Hour {
    sim: Simulation,
    played_us: u64,
}

impl Hour {
    /// The default length, in simulated seconds.
    pub const SECONDS: u64 = 3_600;

    /// The run at its start.
    pub fn new(seed: u64) -> Self {
        let mut run = benchmark_run(seed);
        for setting in run.config.iter_mut().filter(|setting| setting.key == "think") {
            "26ms".clone_into(&mut setting.value);
        }
        Self { sim: catalog::open(&run).expect("job A is valid"), played_us: 0 }
    }

    /// Plays until this second.
    pub fn play(&mut self, until_seconds: u64) {
        self.played_us = until_seconds * 1_000_000;
        let progress = self.sim.advance(self.played_us, u32::MAX);
        assert!(progress.stop == StopReason::Reached, "job A violates no invariant and never ends");
    }

    /// Seeks to a time that was played.
    pub fn seek(&mut self, to_us: u64) {
        self.sim.seek(Seek::To(to_us), u32::MAX);
    }

    /// Seeks to the previous step.
    pub fn step_back(&mut self) {
        self.sim.seek(Seek::Back, u32::MAX);
    }

    /// The seek target with this index. The targets cover the run evenly, in a scattered order.
    pub fn seek_target_us(&self, index: u64) -> u64 {
        // Multiples of the golden ratio spread evenly (Knuth, volume 3, 6.4).
        let spread = index.wrapping_mul(0x9e37_79b9_7f4a_7c15);
        let share = (u128::from(spread) * u128::from(self.played_us)) >> 64;
        u64::try_from(share).expect("a fraction of a u64 fits")
    }

    /// The number of steps in the run.
    pub fn steps(&self) -> u64 {
        self.sim.position().tip_step
    }

    /// The digest at the current position.
    pub fn digest(&self) -> String {
        self.sim.position().digest
    }
}
