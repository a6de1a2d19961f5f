//! The panels: the table of the latest ballots, and the quorums of the highest one.

use paxos::{Note, Proposal, Value, ValueSource};
use protocol::NodeSet;
use scene::{GridCell, GridRow, Panel, Subject, Tone};
use system_api::{Config, Observed, RoundEvent, RoundEventKind};

use crate::given::Acceptances;
use crate::invariants::History;
use crate::node_view::tone;
use crate::system::core_config;

/// The entry of a note in the ballot table, if it has one.
#[expect(clippy::wildcard_enum_match_arm, reason = "few notes appear in the table")]
pub(crate) fn round_event(note: &Note) -> Option<RoundEvent> {
    use RoundEventKind::{Accepts, Begins, Prepares, Proposes, Refuses};
    let (ballot, kind, text, tone) = match *note {
        Note::Prepared { ballot, .. } => (ballot, Begins, ballot.to_string(), Tone::Plain),
        Note::Proposed { proposal: Proposal { ballot, value }, source, .. } => {
            let text = match source {
                ValueSource::Own => value.to_string(),
                ValueSource::Reported { ballot: earlier, .. } => format!("{value}, from {earlier}"),
            };
            (ballot, Proposes, text, tone(value))
        }
        Note::Promised { ballot, accepted: None } => {
            (ballot, Prepares, "promised".to_owned(), Tone::Plain)
        }
        Note::Promised { ballot, accepted: Some(Proposal { value, .. }) } => {
            (ballot, Prepares, format!("promised, reports {value}"), tone(value))
        }
        Note::Accepted { proposal: Proposal { ballot, value } } => {
            (ballot, Accepts, format!("accepted {value}"), tone(value))
        }
        Note::RefusedPrepare { ballot, .. } => {
            (ballot, Refuses, "refused Prepare".to_owned(), Tone::Bad)
        }
        Note::RefusedAccept { proposal, .. } => {
            (proposal.ballot, Refuses, "refused Accept".to_owned(), Tone::Bad)
        }
        _ => return None,
    };
    let mut event = RoundEvent::new(ballot.rank(), kind, text);
    event.tone = tone;
    if let Note::Proposed { proposal, .. } | Note::Accepted { proposal } = note {
        event.value = Some(proposal.value.to_string());
    }
    Some(event)
}

/// The ballot table and the quorums. “Chosen” has the same meaning here as in the invariants.
pub(crate) fn panels(config: &Config, Observed { rounds, custom, .. }: &Observed) -> Vec<Panel> {
    let paxos::Config { acceptors, quorums: sizes, .. } = *core_config(config);
    let history = custom.get::<History>();
    let chosen = || history.into_iter().flat_map(|history| history.chosen(core_config(config)));
    let mut table = rounds.table("Ballots", &config.roster, acceptors);
    for (round, row) in rounds.numbers().into_iter().zip(&mut table.rows) {
        if let Some(cell) = chosen_cell(chosen().filter(|it| it.ballot.rank() == round)) {
            row.cells[0] = GridCell { author: row.cells[0].author, ..cell };
        }
    }
    if let Some(History { given, .. }) = history
        && !given.is_empty()
    {
        table.rows.insert(0, given_row(given, acceptors));
        table.rows_max += 1;
    }
    // The ballot that chose a value may have left the table.
    if let Some(cell) = chosen_cell(chosen()) {
        table.title = format!("Ballots: {}", cell.text);
    }
    let summary = "The proposer of the highest ballot needs a quorum of promises to propose a value. \
                 The value is chosen when a quorum accepts it.";
    let phases =
        [("Promises", sizes.promises(acceptors)), ("Acceptances", sizes.acceptances(acceptors))];
    let quorums = rounds.quorums(summary, phases, acceptors);
    vec![Panel::Grid(table), Panel::Quorum(quorums)]
}

/// The acceptances that the run began with. They share a row, so that no new ballot displaces them.
fn given_row(given: &Acceptances, acceptors: NodeSet) -> GridRow {
    let cell = |acceptor| match given.get(acceptor) {
        Some(&Proposal { ballot, value }) => GridCell {
            text: format!("{value} in {ballot}"),
            tone: tone(value),
            is_solid: true,
            brief: value.to_string(),
            ..GridCell::default()
        },
        None => GridCell::default(),
    };
    GridRow {
        name: "Given".to_owned(),
        subject: Subject::Round("given".to_owned()),
        tone: Tone::Plain,
        cells: std::iter::once(GridCell::default()).chain(acceptors.iter().map(cell)).collect(),
    }
}

/// A cell that names the values of these chosen proposals, if there are any.
fn chosen_cell(chosen: impl Iterator<Item = Proposal>) -> Option<GridCell> {
    let mut values: Vec<Value> = chosen.map(|proposal| proposal.value).collect();
    values.sort_unstable();
    values.dedup();
    let (text, tone) = match values[..] {
        [] => return None,
        [value] => (format!("{value} is chosen"), tone(value)),
        _ => {
            let names: Vec<&str> = values.iter().map(Value::as_str).collect();
            (format!("{} are chosen", names.join(" and ")), Tone::Bad)
        }
    };
    let brief = values.iter().map(Value::as_str).collect::<Vec<_>>().join(" ");
    Some(GridCell { text, tone, is_solid: true, brief, ..GridCell::default() })
}
