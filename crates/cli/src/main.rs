//! `synod`: the command-line interface to the simulator.
//!
//! It runs scenarios, converts between files and links, draws and explains runs, writes traces, fuzzes,
//! model-checks, checks histories, and replays recordings of real servers. Exit status: 0 on
//! success, 1 if an invariant was violated, 2 if the arguments or the input are invalid, or the
//! command exceeds its memory limit.

use std::io::{self, Write};
use std::process::ExitCode;

use crate::args::Command;
use crate::source::Input;

mod args;
mod batch;
mod bugs;
mod check_history;
mod deck;
mod draw;
mod edn;
mod experiment;
mod fuzz;
mod jepsen_text;
mod memory;
mod metrics;
mod model_check;
mod output;
mod play;
mod progress;
mod replay;
mod report;
mod report_json;
mod serve;
mod source;
mod values;
mod why;

/// The version string. Release builds set `SYNOD_BUILD`.
const BUILD: &str = match option_env!("SYNOD_BUILD") {
    Some(build) => build,
    None => concat!(env!("CARGO_PKG_VERSION"), " (development build)"),
};

/// Why a command failed.
enum Failure {
    /// The arguments are invalid, or the run cannot be read, opened or written.
    Input(String),
    /// The output cannot be written. A closed pipe is not an error.
    Output(io::Error),
}

fn main() -> ExitCode {
    let (command, memory_limit) = args::read();
    if let Some(limit) = memory_limit {
        let reports =
            matches!(command, Command::Run(_) | Command::History(_) | Command::ModelCheck(_));
        limit.enforce(if reports { memory::RESERVE_MB } else { 0 });
    }
    match execute(command) {
        Ok(status) => ExitCode::from(status),
        Err(failure) => report_failure(&failure),
    }
}

fn execute(command: Command) -> Result<u8, Failure> {
    let mut out = io::stdout().lock();
    match command {
        Command::Run(options) => return play::run(&options, &mut out),
        Command::History(options) => return play::run(&options.into(), &mut out),
        Command::Completions { shell } => {
            let mut script = Vec::new();
            clap_complete::generate(shell, &mut args::definition(), "synod", &mut script);
            out.write_all(&script)?;
        }
        Command::Link { run, base } => {
            let link = source::open_any(&run)?.link()?;
            let base = base.as_deref().unwrap_or_default();
            let base = base.split_once('#').map_or(base, |(base, _)| base);
            writeln!(out, "{base}{link}")?;
        }
        Command::Show { run } => {
            let text = match source::open_any(&run)? {
                Input::Runs(runs) => run_format::pair::write_optional(&runs.0, runs.1.as_ref()),
                Input::Deck(deck) => run_format::deck::write(&deck),
            };
            write!(out, "{text}")?;
        }
        Command::Draw(options) => draw::draw(&options)?,
        Command::Why(options) => return why::why(&options, &mut out),
        Command::ModelCheck(options) => return model_check::check(&options, &mut out),
        Command::Shrink { run } => model_check::shrink(&run, &mut out)?,
        Command::Fuzz(options) => return fuzz::fuzz(&options, &mut out).map(u8::from),
        Command::CheckHistory(options) => return check_history::check_history(&options, &mut out),
        Command::Replay(options) => return replay::replay(&options, &mut out),
        Command::Experiment(options) => experiment::experiment(&options, &mut out)?,
        Command::Serve(options) => serve::serve(&options, &mut out)?,
        Command::Scenarios { name: None } => report::list_scenarios(&mut out)?,
        Command::Scenarios { name: Some(name) } => {
            out.write_all(source::scenario(&name)?.as_bytes())?;
        }
    }
    Ok(0)
}

fn report_failure(failure: &Failure) -> ExitCode {
    let message = match failure {
        Failure::Input(reason) => format!("{}\n", output::printable(reason)),
        Failure::Output(error) if error.kind() == io::ErrorKind::BrokenPipe => {
            return ExitCode::SUCCESS;
        }
        Failure::Output(error) => format!("Cannot write the output: {error}\n"),
    };
    // If standard error is closed too, only the exit status reports the failure.
    drop(io::stderr().lock().write_all(format!("synod: {message}").as_bytes()));
    ExitCode::from(2)
}

impl From<io::Error> for Failure {
    fn from(error: io::Error) -> Self {
        Self::Output(error)
    }
}
