//! The end of a check: the time of each step, the slowest tests, and the totals.

use std::cmp::Reverse;
use std::fmt::{self, Display};
use std::time::{Duration, Instant};

const SLOWEST_COUNT: usize = 20;

/// The name of a step or a test, and the real time that it took.
type Timed = (String, Duration);

/// What a check has done so far. It learns of the tests by reading their output.
#[derive(Default)]
pub(super) struct Report {
    pub(super) steps: Vec<Timed>,
    pub(super) failed: u32,
    pub(super) passed: u32,
    tests: Vec<Timed>,
    /// The binary of Rust tests that is running.
    binary: Option<TestBinary>,
}

struct TestBinary {
    start: Instant,
    /// The name of each test that has ended, and when it did, in that order.
    ends: Vec<(String, Instant)>,
}

impl TestBinary {
    /// Stable Rust does not print the time of a test. But it starts the tests in the order of their
    /// names, one on each thread and then one whenever another ends, which gives their starts.
    fn times(self, threads: usize) -> Vec<Timed> {
        let later_starts = self.ends.iter().map(|(_, end)| *end);
        let starts = std::iter::repeat_n(self.start, threads).chain(later_starts);
        let mut by_name = self.ends.clone();
        by_name.sort();
        by_name.into_iter().zip(starts).map(|((name, end), start)| (name, end - start)).collect()
    }
}

impl Report {
    /// Reads a line that `cargo test` has printed just now. Its binaries use this many threads.
    pub(super) fn read_cargo(&mut self, line: &str, now: Instant, threads: usize) {
        if line.starts_with("running ") {
            self.binary = Some(TestBinary { start: now, ends: Vec::new() });
        } else if let Some(totals) = line.strip_prefix("test result: ") {
            // `ok. 12 passed; 0 failed; …`
            let counted = |word: &str| totals.split("; ").find_map(|part| part.strip_suffix(word));
            self.passed += counted(" passed").map_or(0, last_number);
            self.failed += counted(" failed").map_or(0, last_number);
            if let Some(binary) = self.binary.take() {
                self.tests.extend(binary.times(threads));
            }
        } else if let Some(result) = line.strip_prefix("test ")
            && let Some((name, _)) = result.split_once(" ... ")
            && let Some(binary) = &mut self.binary
        {
            binary.ends.push((name.to_owned(), now));
        }
    }

    /// Reads a line of Node's reporter, which is a symbol and then `pass 12`, `fail 0`, or the name
    /// of a test with its time.
    pub(super) fn read_node(&mut self, line: &str) {
        let Some((symbol, text)) = line.split_once(' ') else { return };
        match (symbol, text.split_once(' ')) {
            ("ℹ", Some(("pass", count))) => self.passed += last_number(count),
            ("ℹ", Some(("fail" | "cancelled", count))) => self.failed += last_number(count),
            ("✔" | "✖", _) => {
                // The reporter repeats the failed tests at its end.
                let test = timed_by_node(text).filter(|test| !self.tests.contains(test));
                self.tests.extend(test);
            }
            _ => {}
        }
    }
}

/// Parses `the page loads (1234.5ms)`.
fn timed_by_node(text: &str) -> Option<Timed> {
    let (name, ms) = text.strip_suffix("ms)")?.rsplit_once(" (")?;
    let time = Duration::try_from_secs_f64(ms.parse::<f64>().ok()? / 1000.0).ok()?;
    Some((format!("e2e: {name}"), time))
}

fn last_number(text: &str) -> u32 {
    text.rsplit(' ').next().and_then(|word| word.parse().ok()).unwrap_or(0)
}

impl Display for Report {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut slowest = self.tests.clone();
        slowest.sort_by_key(|(_, time)| Reverse(*time));
        slowest.truncate(SLOWEST_COUNT);
        for (heading, rows) in [("Steps", &self.steps), ("Slowest tests", &slowest)] {
            if !rows.is_empty() {
                writeln!(f, "\n{heading}:")?;
            }
            for (name, time) in rows {
                writeln!(f, "  {:>7.1} s  {name}", time.as_secs_f32())?;
            }
        }
        write!(f, "\n{} passed, {} failed", self.passed, self.failed)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn seconds(report: &Report) -> Vec<(&str, u64)> {
        report.tests.iter().map(|(name, time)| (name.as_str(), time.as_secs())).collect()
    }

    #[test]
    fn rust_test_starts_when_a_thread_is_free() {
        let mut report = Report::default();
        let start = Instant::now();
        for (second, line) in [
            (0, "running 4 tests"),
            (2, "test b ... ok"),
            (5, "test c ... FAILED"),
            (6, "test a has been running for over 60 seconds"),
            (9, "test a ... ok"),
            (9, "test d ... ok"),
            (9, "test result: FAILED. 3 passed; 1 failed; 0 ignored; 0 measured"),
        ] {
            report.read_cargo(line, start + Duration::from_secs(second), 2);
        }
        assert_eq!(seconds(&report), [("a", 9), ("b", 2), ("c", 3), ("d", 4)]);
        assert_eq!((report.passed, report.failed), (3, 1));
    }

    #[test]
    fn reads_times_and_totals_of_node() {
        let mut report = Report::default();
        for line in [
            "✔ a link (short) opens (2500.7ms)",
            "✖ it fails (1000ms)",
            "# a line of a test that says pass 5 times",
            "ℹ pass 5",
            "ℹ fail 1",
            "ℹ duration_ms 120",
            "✖ failing tests:",
            "✖ it fails (1000ms)",
        ] {
            report.read_node(line);
        }
        assert_eq!(seconds(&report), [("e2e: a link (short) opens", 2), ("e2e: it fails", 1)]);
        assert_eq!((report.passed, report.failed), (5, 1));
    }

    #[test]
    fn lists_twenty_slowest_tests_first() {
        let tests = (1..=30).map(|second| (format!("t{second}"), Duration::from_secs(second)));
        let text = Report { tests: tests.collect(), ..Report::default() }.to_string();
        let names: Vec<&str> = text.lines().filter_map(|line| line.split(" s  ").nth(1)).collect();
        assert_eq!((names.len(), names[0], names[19]), (20, "t30", "t11"));
    }
}
