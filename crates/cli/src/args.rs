//! The subcommands. Each defines its options in its own module.

use std::ffi::OsString;

use clap::{Arg, CommandFactory, FromArgMatches, Parser};

use crate::memory::MemoryLimit;
use crate::{BUILD, check_history, draw, experiment, fuzz, model_check, play, replay, serve, why};

const TEMPLATE: &str = "{usage-heading} {usage}\n\n{about-with-newline}\n{all-args}{after-help}";

const GENERAL: &str = "\
A run is the name of a built-in scenario, a scenario file, a link, or the part of a link from #s= on.
Use - to read it from standard input.
Exit status: 0 on success, 1 if an invariant was violated, 2 if the arguments or input are invalid.";

/// The commands that simulate nothing, and so have no memory limit.
const UNLIMITED: [&str; 5] = ["link", "show", "scenarios", "serve", "completions"];
const MAX_MEMORY: &str = "max-memory";

/// Simulate, check and draw consensus clusters
#[derive(Parser)]
#[command(name = "synod", bin_name = "synod", version = BUILD, after_help = GENERAL, args_override_self = true)]
pub(crate) enum Command {
    Run(play::Run),
    Why(why::Options),
    /// Convert a run or a deck to a link
    Link {
        /// A scenario name, a file or a link
        run: OsString,
        /// Print a full URL that begins with this one, not only the fragment from #s= on
        #[arg(long, value_name = "URL")]
        base: Option<String>,
    },
    /// Convert a link to a scenario file or a deck file
    Show {
        /// A link, a scenario name or a file
        run: OsString,
    },
    Draw(Box<draw::Options>),
    /// List the built-in scenarios, or print the file of one
    Scenarios {
        /// The scenario to print
        name: Option<String>,
    },
    #[command(alias = "sweep")]
    Fuzz(fuzz::Options),
    History(play::History),
    CheckHistory(check_history::CheckHistory),
    Replay(replay::Replay),
    #[command(alias = "search")]
    ModelCheck(Box<model_check::Options>),
    /// Minimise a run that violates an invariant
    ///
    /// Prints its steps and a link. The result violates the same invariant first, and no one, two or
    /// three of its steps can be removed. Shrinking also tries similar, shorter runs, and takes up to
    /// a minute.
    ///
    /// The result has a stopped clock, so that every step is explicit. If the violation depends on
    /// timing, shrinking instead removes interventions and tries other times and seeds. A run that
    /// makes no progress, or whose history is not linearizable, is shrunk by the fuzzer.
    Shrink {
        /// A scenario name, a file or a link
        run: OsString,
    },
    Experiment(experiment::Options),
    Serve(serve::Options),
    /// Print a completion script for a shell
    Completions {
        /// The shell
        shell: clap_complete::Shell,
    },
}

/// All commands, with their help.
pub(crate) fn definition() -> clap::Command {
    let style = |command: clap::Command| command.help_template(TEMPLATE).term_width(100);
    style(Command::command()).mut_subcommands(style).mut_subcommands(with_memory_limit)
}

fn with_memory_limit(command: clap::Command) -> clap::Command {
    if UNLIMITED.contains(&command.get_name()) {
        return command;
    }
    let help = "Stop with exit status 2 at this much memory [default: 2048]";
    let option = Arg::new(MAX_MEMORY).long(MAX_MEMORY).value_name("MB").help(help);
    command.arg(option.value_parser(str::parse::<MemoryLimit>).help_heading(None))
}

/// Reads the command and its memory limit, if it has one. Exits after the help, the version or an
/// error.
pub(crate) fn read() -> (Command, Option<MemoryLimit>) {
    let matches = definition().get_matches();
    let limited = matches.subcommand().filter(|(name, _)| !UNLIMITED.contains(name));
    let limit = limited
        .map(|(_, options)| options.get_one(MAX_MEMORY).copied().unwrap_or(MemoryLimit::DEFAULT));
    (Command::from_arg_matches(&matches).unwrap_or_else(|error| error.exit()), limit)
}
