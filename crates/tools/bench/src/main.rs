//! `synod-bench`: prints the engine's rows of the benchmark, native and in WebAssembly.
//!
//! `--quick` takes under a minute once built; without it there are more rounds and longer runs.
//! `--rows` omits the table header, for `cargo xtask bench`. Compared implementations are measured
//! alternately, and the median and the worst of their ratios are printed. The row of a missed limit
//! ends in `MISSED`, on which `cargo xtask bench` fails.
//!
//! `--digests` measures nothing: it builds the Wasm module and writes the digests of all runs
//! beside it, for `e2e/tests/hosts.test.mjs`. `--memory-of-synod` and `--memory-of-stateright`
//! print the memory per state of a large model check. The program runs itself with them.
#![expect(clippy::print_stdout, reason = "the table is this program's output")]

mod bug_searches;
mod checkers;
mod clock;
mod histories;
mod long_run;
mod raft_rs;
mod rows;
mod statistics;
mod wasm_host;

use std::process::ExitCode;

use checkers::Checker;

/// How much to measure.
#[derive(Clone, Copy, Debug)]
struct Scale {
    /// The number of rounds, each of which measures every implementation.
    rounds: usize,
    /// Simulated seconds for each implementation in a round.
    seconds: u64,
    /// The number of seeks in the long run.
    seeks: u64,
}

const QUICK: Scale = Scale { rounds: 5, seconds: 900, seeks: 200 };
const FULL: Scale = Scale { rounds: 11, seconds: 2_700, seeks: 1_000 };

const OPTIONS: [&str; 6] =
    ["--quick", "--rows", "--digests", "--bugs", "--memory-of-synod", "--memory-of-stateright"];

fn main() -> ExitCode {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    let has_flag = |flag: &str| arguments.iter().any(|argument| argument == flag);
    if let Some(unknown) = arguments.iter().find(|argument| !OPTIONS.contains(&argument.as_str())) {
        println!("Unknown option {unknown} (choose from {})", OPTIONS.join(", "));
        return ExitCode::FAILURE;
    }
    if has_flag("--digests") {
        return exit_code(wasm_host::write_site());
    }
    if has_flag("--bugs") {
        return exit_code(rows::bug_searches());
    }
    let checkers = [Checker::Synod, Checker::Stateright];
    if let Some(checker) = checkers.into_iter().find(|checker| has_flag(checker.option())) {
        println!("{}", checker.bytes_per_state().map_or("unknown".to_owned(), |it| it.to_string()));
        return ExitCode::SUCCESS;
    }
    if !has_flag("--rows") {
        println!("| what | limit | measured |\n| --- | --- | --- |");
    }
    exit_code(rows::print_all(if has_flag("--quick") { QUICK } else { FULL }))
}

fn exit_code(outcome: Result<(), String>) -> ExitCode {
    match outcome {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            println!("{error}");
            ExitCode::FAILURE
        }
    }
}
