//! What follows from the given state of a run, as text and as JSON.

use std::io::{self, Write};

use serde_json::{Value, json};
use system_api::{Candidacy, Config, ForcedValue, Prediction};

/// Writes nothing if the run has no given state.
pub(super) fn write(config: &Config, out: &mut dyn Write) -> io::Result<()> {
    let Some(prediction) = Prediction::of(config) else { return Ok(()) };
    let roster = &config.roster;
    writeln!(out, "{}", prediction.summary(roster))?;
    match prediction {
        Prediction::Election(candidacies) => {
            for Candidacy { server, voters, can_win } in candidacies {
                let verdict = if can_win { "can win" } else { "cannot " };
                let voters = roster.ids(voters).join(" ");
                writeln!(out, "  {}  {verdict}  votes: {voters}", roster.name(server))?;
            }
        }
        Prediction::Proposal(values) => {
            for forced in values {
                writeln!(out, "  {}: {}", forced.label(), forced.quorum_list(roster))?;
            }
        }
    }
    writeln!(out, "\nIn this run")
}

/// Null if the run has no given state.
pub(super) fn to_json(config: &Config) -> Value {
    let Some(prediction) = Prediction::of(config) else { return Value::Null };
    let roster = &config.roster;
    let mut report = json!({ "summary": prediction.summary(roster) });
    match prediction {
        Prediction::Election(candidacies) => {
            let row = |Candidacy { server, voters, can_win }| json!({ "server": roster.name(server), "voters": roster.ids(voters), "can_win": can_win });
            report["candidates"] = candidacies.into_iter().map(row).collect();
        }
        Prediction::Proposal(values) => {
            let row = |ForcedValue { value, quorums }| {
                let quorums: Vec<_> =
                    quorums.into_iter().map(|quorum| roster.ids(quorum)).collect();
                json!({ "value": value, "quorums": quorums })
            };
            report["values"] = values.into_iter().map(row).collect();
        }
    }
    report
}
