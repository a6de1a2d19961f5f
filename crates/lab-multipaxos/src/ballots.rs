//! The table of the last ballots: who began each, and what the acceptors did in it.

use lab::kit::{Config, RoundEvent, RoundEventKind, Rounds};
use multipaxos::{Note, Proposal};
use paxos::Ballot;
use scene::GridPanel;

use crate::system::nodes;

/// What a note tells of a ballot. Of the slots that a server has accepted in it, the last one is
/// shown.
#[expect(clippy::wildcard_enum_match_arm, reason = "few notes are about a ballot as a whole")]
pub(crate) fn round_event(note: &Note) -> Option<RoundEvent> {
    let round_event =
        |ballot: Ballot, kind, text| Some(RoundEvent::new(ballot.place(), kind, text));
    match note {
        Note::Prepared { ballot, .. } => {
            round_event(*ballot, RoundEventKind::Begins, ballot.to_string())
        }
        Note::Promised { ballot, accepted, .. } => {
            let text = match accepted.len() {
                0 => "promised".to_owned(),
                1 => "promised, has 1 slot".to_owned(),
                more => format!("promised, has {more} slots"),
            };
            round_event(*ballot, RoundEventKind::Prepares, text)
        }
        Note::Accepted { proposal: Proposal { ballot, slot, .. } } => {
            let round_event =
                round_event(*ballot, RoundEventKind::Accepts, format!("accepted slot {}", slot.0));
            round_event.map(RoundEvent::last_of_its_kind)
        }
        Note::RefusedPrepare { ballot, promised }
        | Note::RefusedAccept { proposal: Proposal { ballot, .. }, promised } => {
            round_event(*ballot, RoundEventKind::Refuses, format!("refused for {promised}"))
        }
        _ => None,
    }
}

/// The table. A leader proposes many values in a ballot, and the slots show them, so they have no
/// column here.
pub(crate) fn table(config: &Config, rounds: &Rounds) -> GridPanel {
    let mut panel = rounds.table("Ballots", &config.roster, nodes(config).servers);
    panel.columns.remove(0);
    for row in &mut panel.rows {
        row.cells.remove(0);
    }
    panel
}
