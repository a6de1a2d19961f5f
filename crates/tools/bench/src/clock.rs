//! Measures CPU time, wall-clock time and memory.
#![expect(clippy::disallowed_types, reason = "benchmarks measure wall-clock time")]

use std::fs;
use std::time::Instant;

/// The CPU time of the main thread during some work, in seconds.
pub(crate) fn thread_cpu_seconds(work: impl FnOnce()) -> f64 {
    cpu_seconds(|| Some(number_in("/proc/self/schedstat", 0)? / 1e9), work)
}

/// The CPU time of all threads during some work, in seconds, with a resolution of 0.01 s.
pub(crate) fn process_cpu_seconds(work: impl FnOnce()) -> f64 {
    const TICKS_PER_SECOND: f64 = 100.0;
    let ticks = |field| number_in("/proc/self/stat", field);
    // These fields are the time in user mode and in kernel mode.
    cpu_seconds(|| Some((ticks(13)? + ticks(14)?) / TICKS_PER_SECOND), work)
}

/// Falls back to wall-clock time if the operating system has no such clock.
fn cpu_seconds(clock: impl Fn() -> Option<f64>, work: impl FnOnce()) -> f64 {
    let (wall_start, cpu_start) = (Instant::now(), clock());
    work();
    cpu_start
        .zip(clock())
        .map_or_else(|| wall_start.elapsed().as_secs_f64(), |(start, end)| end - start)
}

/// The wall-clock time in milliseconds of work that is too short to measure in CPU time.
pub(crate) fn wall_milliseconds(work: impl FnOnce()) -> f64 {
    let start = Instant::now();
    work();
    start.elapsed().as_secs_f64() * 1e3
}

/// The resident memory of this process in megabytes, if the operating system reports it.
pub(crate) fn resident_megabytes() -> Option<f64> {
    const PAGE: f64 = 4_096.0;
    Some(number_in("/proc/self/statm", 1)? * PAGE / 1e6)
}

/// The peak memory of this process in bytes, if the operating system reports it.
pub(crate) fn peak_bytes() -> Option<u64> {
    let status = fs::read_to_string("/proc/self/status").ok()?;
    let line = status.lines().find_map(|line| line.strip_prefix("VmHWM:"))?;
    Some(1_024 * line.split_whitespace().next()?.parse::<u64>().ok()?)
}

fn number_in(path: &str, index: usize) -> Option<f64> {
    let text = fs::read_to_string(path).ok()?;
    text.split_whitespace().nth(index)?.parse().ok()
}
