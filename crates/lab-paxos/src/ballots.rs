//! The panels: the table of the last ballots, and the quorums of the highest one.

use lab::kit::{Cluster, Config, Memory, Node, RoundEvent, RoundEventKind, Seen, notes};
use paxos::{Flaw, Note, Proposal, ValueSource};
use scene::Panel;
use sim::{Event, World};

use crate::invariants::Past;
use crate::system::nodes;

/// What the pictures need, and no server knows.
#[derive(Clone, Default)]
pub(crate) struct Observed {
    /// The same as the invariants have, so that “chosen” has one meaning.
    pub(crate) past: Past,
    /// The last proposal, and where its value came from.
    proposed: Option<(Proposal, ValueSource)>,
}

impl Observed {
    pub(crate) fn take_in(&mut self, world: &World<Cluster>, events: &[Event<Node>]) {
        self.past.take_in(world, events);
        for (_, note) in notes(events) {
            if let Note::Proposed { proposal, source, .. } = note {
                self.proposed = Some((*proposal, *source));
            }
        }
    }

    /// Why the last proposal has its value.
    fn reason(&self, config: &Config) -> Option<String> {
        let (Proposal { ballot, value }, source) = self.proposed?;
        let ValueSource::Reported { acceptor, ballot: earlier, .. } = source else {
            return Some(format!("Ballot {ballot} takes “{value}”, the proposer's own value."));
        };
        let takes = if nodes(config).breaks(Flaw::LowestReport) { "takes" } else { "must take" };
        let name = config.roster.name(acceptor);
        Some(format!("Ballot {ballot} {takes} “{value}”: {name} accepted it in ballot {earlier}."))
    }
}

/// What a note tells of a ballot, if the panels show it.
#[expect(clippy::wildcard_enum_match_arm, reason = "few notes are about a ballot as a whole")]
pub(crate) fn round_event(note: &Note) -> Option<RoundEvent> {
    let (ballot, kind, text) = match *note {
        Note::Prepared { ballot, .. } => (ballot, RoundEventKind::Begins, ballot.to_string()),
        Note::Proposed { proposal: it, .. } => {
            (it.ballot, RoundEventKind::Proposes, format!("“{}”", it.value))
        }
        Note::Promised { ballot, accepted: None } => {
            (ballot, RoundEventKind::Prepares, "promised".to_owned())
        }
        Note::Promised { ballot, accepted: Some(it) } => {
            (ballot, RoundEventKind::Prepares, format!("reported “{}” of {}", it.value, it.ballot))
        }
        Note::Accepted { proposal: it } => {
            (it.ballot, RoundEventKind::Accepts, format!("accepted “{}”", it.value))
        }
        Note::RefusedPrepare { ballot, promised }
        | Note::RefusedAccept { proposal: Proposal { ballot, .. }, promised } => {
            (ballot, RoundEventKind::Refuses, format!("refused for {promised}"))
        }
        _ => return None,
    };
    Some(RoundEvent::new(ballot.place(), kind, text))
}

/// The panels beside the stage.
pub(crate) fn panels(config: &Config, Seen { rounds, own }: &Seen) -> Vec<Panel> {
    let (acceptors, need) = (nodes(config).acceptors, nodes(config).quorum());
    let about = "In the highest ballot, enough promises let its proposer propose a value, and enough \
                 acceptances choose it.";
    let phases = ["Promises", "Acceptances"];
    let observed = own.get::<Observed>();
    let mut table = rounds.table("Ballots", &config.roster, acceptors);
    table.remark = Some(observed.and_then(|it| it.reason(config)).unwrap_or_default());
    for (round, row) in rounds.numbers().into_iter().zip(&mut table.rows) {
        let chosen = observed.into_iter().flat_map(|it| it.past.chosen(nodes(config)));
        let here = chosen.filter(|it| it.ballot.place() == round);
        for value in here.map(|it| format!("“{}”", it.value)) {
            let cell = &mut row.cells[0];
            (cell.text, cell.is_solid) =
                (cell.text.replace(&value, &format!("{value} chosen")), true);
        }
    }
    vec![Panel::Grid(table), Panel::Quorum(rounds.quorums(about, phases, acceptors, need))]
}
