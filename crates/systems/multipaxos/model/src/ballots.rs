//! The table of the latest ballots: the leader of each, and the replies of the acceptors.

use multipaxos::{Note, Proposal};
use scene::GridPanel;
use system_api::{Config, RoundEvent, RoundEventKind, Rounds};

use crate::system::core_config;

/// The entry of a note in the ballot table, if it has one. A cell shows the last accepted slot.
#[expect(clippy::wildcard_enum_match_arm, reason = "few notes appear in the table")]
pub(crate) fn round_event(note: &Note) -> Option<RoundEvent> {
    use RoundEventKind::{Accepts, Begins, Prepares, Refuses};
    let (ballot, kind, text) = match note {
        Note::Prepared { ballot, .. } => (ballot, Begins, ballot.to_string()),
        Note::Promised { ballot, accepted, .. } => {
            let text = match accepted.len() {
                0 => "promised".to_owned(),
                1 => "promised, 1 slot".to_owned(),
                more => format!("promised, {more} slots"),
            };
            (ballot, Prepares, text)
        }
        Note::Accepted { proposal: Proposal { ballot, slot, .. } } => {
            (ballot, Accepts, format!("accepted slot {}", slot.0))
        }
        Note::RefusedPrepare { ballot, .. } => (ballot, Refuses, "refused Prepare".to_owned()),
        Note::RefusedAccept { proposal, .. } => {
            (&proposal.ballot, Refuses, "refused Accept".to_owned())
        }
        _ => return None,
    };
    Some(RoundEvent::new(ballot.rank(), kind, text))
}

/// The table has no value column: a ballot covers many slots, and the log shows their values.
pub(crate) fn table(config: &Config, rounds: &Rounds) -> GridPanel {
    let mut panel = rounds.table("Ballots", &config.roster, core_config(config).servers);
    panel.columns.remove(0);
    for row in &mut panel.rows {
        row.cells.remove(0);
    }
    panel
}
