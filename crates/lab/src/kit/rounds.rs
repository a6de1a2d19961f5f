//! The last rounds of a protocol, as a table and as quorums. A round is whatever a system counts: a
//! ballot, a view, a term.

use std::collections::BTreeSet;

use protocol::{NodeId, NodeSet, majority};
use scene::{GridCell, GridPanel, GridRow, QuorumPanel, QuorumPart, Tone, VoteMark};

use super::Roster;

/// What the nodes did in the last rounds, in the order in which it happened.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Rounds(Vec<RoundEvent>);

/// What a node did in a round.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RoundEvent {
    /// The round, which also gives its colour.
    pub round: u64,
    /// Its meaning.
    pub kind: RoundEventKind,
    /// It in a few words: `promised`.
    pub text: String,
    pub(super) replaces: bool,
    pub(super) node: NodeId,
}

/// The meaning of a deed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RoundEventKind {
    /// The node began the round. The text is the name of the round.
    Begins,
    /// It proposed this.
    Proposes,
    /// It agreed in the first phase.
    Prepares,
    /// It agreed in the second phase.
    Accepts,
    /// It refused.
    Refuses,
}

impl RoundEvent {
    /// A deed in this round.
    pub const fn new(round: u64, kind: RoundEventKind, text: String) -> Self {
        Self { round, kind, text, replaces: false, node: NodeId(0) }
    }

    /// The same, if only the last deed of this kind is shown.
    #[must_use]
    pub fn last_of_its_kind(self) -> Self {
        Self { replaces: true, ..self }
    }
}

impl Rounds {
    /// How many rounds are kept: more rows do not fit below the stage.
    const MAX: usize = 4;

    /// Keeps a deed, and drops the lowest round if there are too many.
    pub(super) fn keep(&mut self, round_event: RoundEvent) {
        if self.0.contains(&round_event) {
            return;
        }
        if round_event.replaces {
            let place = |it: &RoundEvent| (it.round, it.kind, it.node);
            self.0.retain(|it| place(it) != place(&round_event));
        }
        self.0.push(round_event);
        let rounds = self.numbers();
        if Self::MAX < rounds.len() {
            let lowest = rounds.first().copied();
            self.0.retain(|round_event| Some(round_event.round) != lowest);
        }
    }

    /// The rounds that the table has, in the order of its rows.
    pub fn numbers(&self) -> BTreeSet<u64> {
        self.0.iter().map(|round_event| round_event.round).collect()
    }

    fn of(&self, round: u64) -> impl Iterator<Item = &RoundEvent> {
        self.0.iter().filter(move |round_event| round_event.round == round)
    }

    /// The table: a row a round, a column for each of these nodes.
    pub fn table(&self, title: &str, roster: &Roster, nodes: NodeSet) -> GridPanel {
        let names = nodes.iter().map(|node| roster.name(node));
        let duel = if self.is_duel(nodes) { ": a duel" } else { "" };
        GridPanel {
            title: format!("{title}{duel}"),
            columns: std::iter::once("value".to_owned()).chain(names).collect(),
            rows: self.numbers().into_iter().map(|round| self.row(round, roster, nodes)).collect(),
            rows_max: Self::MAX,
            has_bands: false,
            remark: None,
        }
    }

    /// Whether different nodes began the last three rounds, and each was too late for the one before
    /// to be accepted by enough of these nodes (Paxos Made Simple 2.4).
    fn is_duel(&self, nodes: NodeSet) -> bool {
        let last: Vec<u64> = self.numbers().into_iter().rev().take(3).collect();
        let beginner = |round: u64| {
            self.of(round)
                .find(|round_event| round_event.kind == RoundEventKind::Begins)
                .map(|round_event| round_event.node)
        };
        let accepted = |round: u64| {
            let who =
                self.of(round).filter(|round_event| round_event.kind == RoundEventKind::Accepts);
            who.map(|round_event| round_event.node).collect::<NodeSet>().count()
        };
        last.len() == 3
            && last.iter().all(|round| accepted(*round) < majority(nodes.count()))
            && last.windows(2).all(|pair| beginner(pair[0]) != beginner(pair[1]))
    }

    fn row(&self, round: u64, roster: &Roster, nodes: NodeSet) -> GridRow {
        let is = |kinds: &'static [RoundEventKind]| {
            move |round_event: &&RoundEvent| kinds.contains(&round_event.kind)
        };
        let text = |round_events: Vec<&RoundEvent>| {
            round_events
                .iter()
                .map(|round_event| round_event.text.as_str())
                .collect::<Vec<_>>()
                .join("; ")
        };
        let begins: Vec<&RoundEvent> =
            self.of(round).filter(is(&[RoundEventKind::Begins])).collect();
        let number = begins.first().map_or("", |round_event| &round_event.text);
        let who = roster.names(begins.iter().map(|round_event| round_event.node));
        let proposed = text(self.of(round).filter(is(&[RoundEventKind::Proposes])).collect());
        let cell = |node| {
            let answers =
                [RoundEventKind::Prepares, RoundEventKind::Accepts, RoundEventKind::Refuses];
            let own = self.of(round).filter(|round_event| round_event.node == node);
            let own: Vec<&RoundEvent> =
                own.filter(|round_event| answers.contains(&round_event.kind)).collect();
            let did = |kind| own.iter().any(|round_event| round_event.kind == kind);
            let tone = if did(RoundEventKind::Refuses) { Tone::Bad } else { Tone::Term(round) };
            GridCell { is_solid: did(RoundEventKind::Accepts), tone, text: text(own) }
        };
        let first = GridCell { text: proposed, tone: Tone::Term(round), is_solid: false };
        GridRow {
            name: format!("{number} by {who}"),
            tone: Tone::Term(round),
            cells: std::iter::once(first).chain(nodes.iter().map(cell)).collect(),
        }
    }

    /// The nodes that have agreed in the highest round: `need` of these, in each of the two phases.
    pub fn quorums(
        &self,
        about: &str,
        phases: [&str; 2],
        nodes: NodeSet,
        need: u64,
    ) -> QuorumPanel {
        let round = self.numbers().last().copied().unwrap_or_default();
        let part = |(name, agrees): (&str, RoundEventKind)| {
            let did = |node, kind| {
                self.of(round)
                    .any(|round_event| (round_event.node, round_event.kind) == (node, kind))
            };
            let mark = |node| match (did(node, agrees), did(node, RoundEventKind::Refuses)) {
                (true, _) => VoteMark::Has,
                (false, true) => VoteMark::Refused,
                (false, false) => VoteMark::Asked,
            };
            let members: Vec<_> = nodes.iter().map(|node| (node.0, mark(node))).collect();
            let have = members.iter().filter(|(_, mark)| *mark == VoteMark::Has).count() as u64;
            QuorumPart { name: name.to_owned(), need, have, members }
        };
        let (title, about) = ("Who decides".to_owned(), about.to_owned());
        let phases = phases.into_iter().zip([RoundEventKind::Prepares, RoundEventKind::Accepts]);
        QuorumPanel { title, about, parts: phases.map(part).collect(), others: Vec::new() }
    }
}

#[cfg(test)]
mod tests {

    use super::*;
    use crate::kit::NodeGroup;

    #[test]
    fn a_table_has_the_highest_rounds_and_what_each_node_did() {
        let mut rounds = Rounds::default();
        let mut keep = |round, node, kind, text: &str| {
            rounds.keep(RoundEvent {
                node: NodeId(node),
                ..RoundEvent::new(round, kind, text.to_owned())
            });
        };
        for round in [3, 1, 2, 7, 5, 1, 6] {
            keep(round, 0, RoundEventKind::Begins, "a round");
        }
        for (node, kind, text) in [
            (0, RoundEventKind::Proposes, "x"),
            (1, RoundEventKind::Prepares, "promised"),
            (1, RoundEventKind::Accepts, "accepted"),
            (1, RoundEventKind::Accepts, "accepted"),
        ] {
            keep(7, node, kind, text);
        }
        let roster = Roster::new(vec![NodeGroup::servers(2)]);
        let nodes: NodeSet = [0, 1].map(NodeId).into_iter().collect();
        let table = rounds.table("Rounds", &roster, nodes);
        assert_eq!(table.columns, ["value", "s1", "s2"]);
        assert_eq!(table.rows.len(), 4, "rounds 1 and 2 are the lowest of six");
        let last = table.rows.last().expect("there are four");
        let texts: Vec<&str> = last.cells.iter().map(|cell| cell.text.as_str()).collect();
        assert_eq!(
            (last.name.as_str(), &texts[..]),
            ("a round by s1", &["x", "", "promised; accepted"][..])
        );
        assert_eq!(table.title, "Rounds", "one node began them all");
        let quorums = rounds.quorums("", ["Promises", "Acceptances"], nodes, 2);
        assert_eq!(quorums.parts[1].members, [(0, VoteMark::Asked), (1, VoteMark::Has)]);
    }

    #[test]
    fn a_duel_is_named_until_enough_nodes_accept_and_the_last_round_event_replaces_those_before() {
        let mut rounds = Rounds::default();
        let mut keep = |node, round_event: RoundEvent| {
            rounds.keep(RoundEvent { node: NodeId(node), ..round_event })
        };
        for (round, node) in [(1, 0), (2, 1), (3, 0)] {
            keep(node, RoundEvent::new(round, RoundEventKind::Begins, round.to_string()));
        }
        for slot in ["slot 1", "slot 2"] {
            keep(
                0,
                RoundEvent::new(3, RoundEventKind::Accepts, slot.to_owned()).last_of_its_kind(),
            );
        }
        let roster = Roster::new(vec![NodeGroup::servers(3)]);
        let nodes: NodeSet = [0, 1, 2].map(NodeId).into_iter().collect();
        let table = rounds.table("Rounds", &roster, nodes);
        assert_eq!(table.title, "Rounds: a duel");
        assert_eq!(table.rows[2].cells[1].text, "slot 2");
        let accepts = RoundEvent::new(3, RoundEventKind::Accepts, "slot 2".to_owned());
        rounds.keep(RoundEvent { node: NodeId(1), ..accepts });
        assert_eq!(rounds.table("Rounds", &roster, nodes).title, "Rounds");
    }
}
