//! Job A, the benchmark workload, as the page runs it: a [`Simulation`] with history and monitors.

use playback::{OpensAt, Simulation, StopReason};
use run_format::{SavedRun, Setting};
use sim::delay::Delay;

use crate::{FIRST_REQUEST, REQUEST_EVERY};

/// A run of job A. Each request is an intervention, so a run must end before the limit of 1,000.
pub struct FullStack {
    sim: Simulation,
    request_at_us: u64,
    requests: u32,
}

/// Job A as a saved run.
pub fn benchmark_run(seed: u64) -> SavedRun {
    let mut run = SavedRun::new("raft");
    run.seed = seed;
    run.fsync = Delay::Constant { us: 0 };
    let settings = [("clients", "1"), ("timers", "raftscope"), ("batch", "1"), ("think", "off")];
    let setting = |(key, value): (&str, &str)| Setting { key: key.into(), value: value.into() };
    run.config = settings.map(setting).into();
    run
}

impl FullStack {
    /// The longest run, in simulated seconds.
    pub const SECONDS_MAX: u64 = 90;

    /// Job A at its start. The first server starts an election.
    pub fn new(seed: u64) -> Self {
        let sim = catalog::open(&benchmark_run(seed)).expect("job A is valid");
        let mut run = Self { sim, request_at_us: FIRST_REQUEST.0, requests: 0 };
        run.play_to(0);
        run.intervene("timeout s1 election");
        run
    }

    /// Plays until this time, in microseconds.
    pub fn play(&mut self, until_us: u64) {
        while self.request_at_us <= until_us {
            self.play_to(self.request_at_us);
            let value = self.requests % 1_000;
            self.intervene(&format!("c1 put x {value}"));
            self.requests += 1;
            self.request_at_us += REQUEST_EVERY.0;
        }
        self.play_to(until_us);
    }

    /// The digest of the run so far.
    pub fn digest(&self) -> String {
        self.sim.position().digest
    }

    /// The run so far, to be saved or replayed.
    pub fn saved(&mut self) -> SavedRun {
        self.sim.save(OpensAt::Playhead)
    }

    fn play_to(&mut self, until_us: u64) {
        let progress = self.sim.advance(until_us, u32::MAX);
        assert!(progress.stop != StopReason::Violation, "job A violates no invariant");
    }

    fn intervene(&mut self, command: &str) {
        self.sim.intervene(command).expect("the commands of job A are valid");
    }
}
