//! `synod`: the command-line interface to the simulator.
//!
//! It runs scenarios, converts between files and links, draws and explains runs, writes traces, fuzzes,
//! model-checks, grades submissions, checks histories, and replays recordings of real servers. Exit status: 0 on
//! success, 1 if an invariant was violated, 2 if the arguments or the input are invalid, there is no
//! verdict, or the command exceeds a limit on memory or real time.
//!
//! Each module below is a layer, and uses only those under it. Within a layer, no two modules use
//! each other. `crates/tools/xtask/tests/tidy/module_layers.rs` checks both.
//!
//! | layer | job |
//! | --- | --- |
//! | [`commands`] | one module for each subcommand, under its name |
//! | [`reports`] | the results of runs and decks, as text, JSON and metrics |
//! | [`input`] | reads runs, decks, code, exercises and histories |
//! | [`limits`] | limits memory, real time and threads, and supervises a user's code |
//! | [`output`] | writes files, warnings and progress |
//! | [`base`] | the error type and a few constants |

mod base;
mod commands;
mod input;
mod limits;
mod output;
mod reports;

use std::io::{self, Write};
use std::process::ExitCode;
use std::thread;

use crate::base::Failure;
use crate::commands::Command;
use crate::limits::{engine, supervisor, threads, watchdog};

fn main() -> ExitCode {
    let (command, limits) = commands::read();
    if let Some(limits) = limits {
        if limits.may_run_code
            && let Some(result) = supervisor::delegate()
        {
            return exit_code(result);
        }
        let reports =
            matches!(command, Command::Run(_) | Command::History(_) | Command::ModelCheck(_));
        let reserve_mb = if reports { watchdog::RESERVE_MB } else { 0 };
        watchdog::start(limits.memory, reserve_mb, limits.time);
        if limits.may_run_code {
            threads::reserve_stack(limits.memory.megabytes());
        }
    }
    catalog::user_node::install_engine(engine::execute);
    let result = thread::scope(|scope| {
        let spawn = |bytes| {
            thread::Builder::new()
                .stack_size(bytes)
                .spawn_scoped(scope, || commands::execute(&command))
        };
        threads::start_threads(spawn).join()
    });
    exit_code(result.unwrap_or_else(|panic| std::panic::resume_unwind(panic)))
}

fn exit_code(result: Result<u8, Failure>) -> ExitCode {
    let status = match result {
        Ok(status) => status,
        Err(failure) => report_failure(&failure),
    };
    ExitCode::from(supervisor::exit_status(status))
}

fn report_failure(failure: &Failure) -> u8 {
    let message = match failure {
        Failure::Input(reason) => format!("{}\n", output::printable(reason)),
        Failure::Output(error) if error.kind() == io::ErrorKind::BrokenPipe => return 0,
        Failure::Output(error) => format!("Cannot write the output: {error}\n"),
    };
    // If standard error is closed too, only the exit status reports the failure.
    drop(io::stderr().lock().write_all(format!("synod: {message}").as_bytes()));
    2
}
