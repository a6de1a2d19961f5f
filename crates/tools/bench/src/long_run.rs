//! An hour of job A, the benchmark workload: measures its time and memory, and seeks in it.

use synod_bench::Hour;

use crate::clock::{resident_megabytes, thread_cpu_seconds, wall_milliseconds};
use crate::rows::{SEED, float};
use crate::statistics::exponent;

/// The number of times that each seek is measured.
pub(crate) const PASSES: u64 = 3;

/// The hour, with its cost natively and in WebAssembly.
pub(crate) struct LongRun {
    pub(crate) hour: Hour,
    /// Simulated seconds, with the CPU seconds and the megabytes (if known) used up to then.
    samples: Vec<(f64, f64, Option<f64>)>,
    pub(crate) wasm_megabytes: f64,
}

impl LongRun {
    /// Plays the hour.
    pub(crate) fn play() -> Self {
        const SAMPLE_SECONDS: [u64; 5] = [225, 450, 900, 1_800, Hour::SECONDS];
        let before = resident_megabytes();
        let mut hour = Hour::new(SEED);
        let mut cpu_seconds = 0.0;
        let mut samples = Vec::new();
        for until in SAMPLE_SECONDS {
            cpu_seconds += thread_cpu_seconds(|| hour.play(until));
            let megabytes = resident_megabytes().zip(before).map(|(now, before)| now - before);
            samples.push((float(until), cpu_seconds, megabytes));
        }
        Self { hour, samples, wasm_megabytes: f64::NAN }
    }

    /// The times in milliseconds of seeks across the hour, and of one step back after each.
    ///
    /// Each is the best of a few passes, to remove noise.
    pub(crate) fn time_seeks(&mut self, count: u64) -> (Vec<f64>, Vec<f64>) {
        let mut best: Vec<(f64, f64)> = (1..=count).map(|index| self.time_seek(index)).collect();
        for _ in 1..PASSES {
            for (index, best) in (1..).zip(&mut best) {
                let (seek, back) = self.time_seek(index);
                *best = (best.0.min(seek), best.1.min(back));
            }
        }
        best.into_iter().unzip()
    }

    fn time_seek(&mut self, index: u64) -> (f64, f64) {
        let (target_us, hour) = (self.hour.seek_target_us(index), &mut self.hour);
        (wall_milliseconds(|| hour.seek(target_us)), wall_milliseconds(|| hour.step_back()))
    }

    /// The exponents by which time and memory grow with the length of the run.
    pub(crate) fn growth(&self) -> (f64, Option<f64>) {
        let times: Vec<(f64, f64)> =
            self.samples.iter().map(|(at, cpu_seconds, _)| (*at, *cpu_seconds)).collect();
        let memory: Option<Vec<(f64, f64)>> =
            self.samples.iter().map(|(at, _, megabytes)| Some((*at, (*megabytes)?))).collect();
        (exponent(&times), memory.map(|points| exponent(&points)))
    }

    pub(crate) fn native_megabytes(&self) -> Option<f64> {
        self.samples.last().and_then(|(_, _, megabytes)| *megabytes)
    }
}
