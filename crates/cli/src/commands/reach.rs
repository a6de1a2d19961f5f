//! `synod reach`: says whether a given state can occur, or the goal of a task can be reached.

use std::ffi::OsString;
use std::io::Write;

use serde_json::json;
use system_api::Verdict;

use super::{fates, solve};
use crate::base::Failure;
use crate::input::source;
use crate::output;

/// Say whether given logs or acceptors can occur, or solve a task
///
/// Prints the verdict, and then the reason, or a history with the link to its scenario. For logs that
/// can occur, it also says whether each entry is safe, at risk or lost. The search knows the
/// algorithms as their papers have them: Raft with fixed members and without no-ops, and Paxos with
/// the quorum sizes of the run.
///
/// For a run with a task on the whiteboard, it prints moves that reach the goal, and a link. For a
/// script of moves in Raft, it judges the logs that they leave.
///
/// The exit status is 0 if the state can occur or the goal can be reached, 1 if it cannot, and 2 if that is unknown.
#[derive(clap::Args)]
pub(crate) struct Options {
    /// A file or a link with the setting `logs` or `accepted`, or with a task
    run: OsString,
    #[command(flatten)]
    search: solve::Options,
}

/// Prints the verdict, and returns the exit status.
pub(crate) fn reach(options: &Options, out: &mut dyn Write) -> Result<u8, Failure> {
    let saved = source::open_given_state(&options.run)?;
    if saved.script.iter().any(run_format::Action::is_task) && saved.may_use_whiteboard() {
        return solve::solve(&saved, &options.search, out);
    }
    let saved =
        catalog::playground::given::after_moves(&saved).map_err(Failure::Input)?.unwrap_or(saved);
    let system = catalog::require_system(&saved.system).map_err(Failure::Input)?.system;
    let verdict = Verdict::of(system, &saved).map_err(|error| Failure::Input(error.to_string()))?;
    let (Some(verdict), Some(given)) = (verdict, system.spec().given_state) else {
        let message = "This run has no given state. Set `logs` for Raft, or `accepted` for Paxos";
        return Err(Failure::Input(message.to_owned()));
    };
    let (name, status, scenario) = match &verdict {
        Verdict::Possible { scenario, .. } => ("possible", 0, Some(scenario)),
        Verdict::Impossible(_) => ("impossible", 1, None),
        Verdict::Unknown(_) => ("unknown", 2, None),
    };
    let actions = scenario.iter().flat_map(|scenario| &scenario.script);
    // The first stop shows the empty cluster, and the last one the given state.
    let mut history: Vec<&str> = actions
        .filter(|action| action.scripted_stop)
        .skip(1)
        .map(|action| &*action.caption)
        .collect();
    history.pop();
    // Without a history, the link shows the state itself, unless that breaks a rule.
    let linked = scenario.map_or(&saved, |scenario| scenario);
    let link = source::link(linked).filter(|_| catalog::open(linked).is_ok());
    let entries = fates::entries(system, &saved, &verdict);
    if options.search.json {
        let report = json!({ "verdict": name, "reason": verdict.detail(), "history": history, "entries": fates::to_json(&entries), "link": link });
        output::json(&report, out)?;
        return Ok(status);
    }
    output::write_printable(out, |out| {
        writeln!(out, "{}\n{}", verdict.headline(given), verdict.detail())?;
        if !history.is_empty() {
            writeln!(out, "\nHistory")?;
        }
        for (number, caption) in (1..).zip(&history) {
            writeln!(out, "  {number}. {caption}")?;
        }
        fates::write(&entries, out)?;
        link.iter().try_for_each(|link| writeln!(out, "\nLink  {link}"))
    })?;
    Ok(status)
}
