//! The output and the traces of `synod run`, for a dozen runs of each system.
//!
//! `recorded/runs` has the output of each run in full. Traces are long, so it has a checksum for
//! each 500 lines of them. The name of the build in a trace is left out.

use std::fmt::Write;

use super::{compare, links, scenario};
use crate::common::synod;

/// Number of trace lines for each checksum.
const BLOCK: usize = 500;

/// Golden links and built-in scenarios whose output is compared word by word.
const RAFT: (&[&str], &[&str]) = (
    &[
        "members",
        "compacted",
        "careful",
        "stranded",
        "kinds",
        "hardware",
        "message-by-message",
        "network-by-hand",
        "flaw-old-term-commit",
        "flaw-votes-counted-twice",
    ],
    &["leader-crash", "joint-consensus", "stale-lease"],
);

/// See [`RAFT`].
const ZOOKEEPER: (&[&str], &[&str]) = (
    &[
        "herd",
        "queue",
        "nodes",
        "watches",
        "snapshots",
        "weather",
        "machines",
        "by-hand",
        "untimed",
        "flaw-counter-only",
        "flaw-list-then-watch",
    ],
    &["two-leaders", "lost-create-reply", "snap"],
);

#[test]
fn runs_of_raft_print_and_trace_the_same() {
    print_and_trace_the_same("raft", RAFT);
}

#[test]
fn runs_of_zookeeper_print_and_trace_the_same() {
    print_and_trace_the_same("zookeeper", ZOOKEEPER);
}

fn print_and_trace_the_same(system: &str, (linked, built_in): (&[&str], &[&str])) {
    for name in linked {
        let link = links::golden(system).find(|golden| golden.name == *name).unwrap().link;
        print_and_trace(name, link, "");
    }
    for name in built_in {
        print_and_trace(name, "-", &scenario(name));
    }
}

/// Compares one run with its records. To see why a checksum differs, diff the output of
/// `synod run RUN --trace -` from both builds.
fn print_and_trace(name: &str, run: &str, input: &str) {
    // With the trace on standard output, the summary is on standard error.
    let said = synod(&["run", run, "--trace", "-"], input);
    compare(&format!("runs/{name}.txt"), &said.err);
    compare(&format!("runs/{name}.trace"), &checksums(&said.out));
}

/// A line for each block of a trace: the numbers of its first and last line, and its checksum.
fn checksums(trace: &str) -> String {
    let version = synod(&["--version"], "").out;
    let build = version.trim_end().strip_prefix("synod ").unwrap();
    let trace = trace.replacen(&format!("\"build\":\"{build}\""), "\"build\":\"\"", 1);
    let lines: Vec<&str> = trace.lines().collect();
    let mut sums = String::new();
    for (number, block) in lines.chunks(BLOCK).enumerate() {
        let (first, last) = (number * BLOCK + 1, number * BLOCK + block.len());
        let sum = crc32fast::hash(block.join("\n").as_bytes());
        writeln!(sums, "lines {first} to {last}: {sum:08x}").unwrap();
    }
    sums
}
