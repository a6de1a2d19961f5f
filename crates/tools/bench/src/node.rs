//! The functions that the Wasm module exports to Node and browsers.

use wasm_bindgen::prelude::wasm_bindgen;

use crate::{FullStack, Hour, WhyBenchmark};

/// Plays job A for this many seconds and returns the digest.
#[wasm_bindgen]
pub fn play_job_a(seed: u32, seconds: u32) -> String {
    let mut run = FullStack::new(u64::from(seed));
    run.play(u64::from(seconds) * 1_000_000);
    run.digest()
}

/// Plays job A in the simulator alone and returns the digest.
#[wasm_bindgen]
pub fn play_bare(seed: u32, seconds: u32) -> String {
    let mut bare = crate::SimulatorOnly::new(5, u64::from(seed));
    bare.play(protocol::Micros::from_millis(u64::from(seconds) * 1_000));
    bare.digest()
}

/// Model-checks Paxos with three clients and returns the number of states.
#[wasm_bindgen(js_name = search_paxos)]
pub fn model_check_paxos() -> u64 {
    crate::model_check::check_on_synod(crate::model_check::PAXOS).states
}

/// A long run for seeks.
#[wasm_bindgen]
pub struct LongRun(Hour);

#[wasm_bindgen]
impl LongRun {
    /// A run of this many seconds.
    #[wasm_bindgen(constructor)]
    pub fn new(seed: u32, seconds: u32) -> Self {
        let mut hour = Hour::new(u64::from(seed));
        hour.play(u64::from(seconds));
        Self(hour)
    }

    /// Seeks to the target with this index; see [`Hour::seek_target_us`].
    pub fn seek(&mut self, index: u32) {
        self.0.seek(self.0.seek_target_us(u64::from(index)));
    }

    /// Seeks to the previous step.
    pub fn back(&mut self) {
        self.0.step_back();
    }
}

/// "Why?" in a built-in scenario.
#[wasm_bindgen]
pub struct Why(WhyBenchmark);

#[wasm_bindgen]
impl Why {
    /// See [`WhyBenchmark::new`].
    pub fn open(index: usize) -> Option<Self> {
        WhyBenchmark::new(index).map(Self)
    }

    /// See [`WhyBenchmark::answer`].
    pub fn answer(&mut self) {
        self.0.answer();
    }

    /// See [`WhyBenchmark::test_causes`].
    pub fn test_causes(&mut self) -> bool {
        self.0.test_causes()
    }
}

/// All runs as `name=digest`, separated by spaces.
#[wasm_bindgen]
pub fn digests() -> String {
    let lines = crate::digests().into_iter().map(|(name, digest)| format!("{name}={digest}"));
    lines.collect::<Vec<_>>().join(" ")
}

/// The size of this module's memory, in kibibytes.
#[wasm_bindgen]
pub fn memory_kib() -> u32 {
    let pages = core::arch::wasm32::memory_size(0);
    u32::try_from(pages * 64).expect("a module has four gibibytes at most")
}
