//! The latest rounds of a protocol, as a table and as quorums. A round is a ballot, a view or a term.

use std::collections::BTreeSet;

use protocol::{NodeId, NodeSet, majority};
use scene::{GridCell, GridColumn, GridPanel, GridRow, QuorumPanel, QuorumPart, Tone, VoteMark};

use crate::Roster;

/// The events of the latest rounds, oldest first.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Rounds(Vec<RoundEvent>);

/// An action of one node in a round.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RoundEvent {
    /// The number of the round.
    pub round: u64,
    /// The kind of action.
    pub kind: RoundEventKind,
    /// The text of its table cell: `promised`.
    pub text: String,
    /// The value that is proposed or accepted, if the round has only one.
    pub value: Option<String>,
    /// The colour of its table cell.
    pub tone: Tone,
    pub(super) node: NodeId,
}

/// The kind of a [`RoundEvent`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RoundEventKind {
    /// The node started the round. The text is the name of the round.
    Begins,
    /// It proposed a value.
    Proposes,
    /// It agreed in the first phase.
    Prepares,
    /// It agreed in the second phase.
    Accepts,
    /// It refused a request.
    Refuses,
}

impl RoundEvent {
    /// An event in the colour of its round, or in the error colour if it is a refusal.
    pub fn new(round: u64, kind: RoundEventKind, text: String) -> Self {
        let tone = if kind == RoundEventKind::Refuses { Tone::Bad } else { Tone::Term(round) };
        Self { round, kind, text, value: None, tone, node: NodeId(0) }
    }
}

impl Rounds {
    /// The number of rounds that are kept, which fixes the height of the table.
    const MAX: usize = 4;

    /// Records an event in place of the node's earlier one of the same kind and round, and drops the
    /// lowest round if there are too many.
    pub(super) fn record(&mut self, event: RoundEvent) {
        let key = |it: &RoundEvent| (it.round, it.kind, it.node);
        self.0.retain(|it| key(it) != key(&event));
        self.0.push(event);
        let rounds = self.numbers();
        if Self::MAX < rounds.len() {
            let lowest = rounds.first().copied();
            self.0.retain(|event| Some(event.round) != lowest);
        }
    }

    /// The rounds in the table, in the order of its rows.
    pub fn numbers(&self) -> BTreeSet<u64> {
        self.0.iter().map(|event| event.round).collect()
    }

    fn events(&self, round: u64, kind: RoundEventKind) -> impl Iterator<Item = &RoundEvent> {
        self.0.iter().filter(move |event| (event.round, event.kind) == (round, kind))
    }

    fn event_of(&self, round: u64, kind: RoundEventKind, node: NodeId) -> Option<&RoundEvent> {
        self.events(round, kind).find(|event| event.node == node)
    }

    /// A table with a row for each round, a column for its value, and one for each of these nodes.
    pub fn table(&self, title: &str, roster: &Roster, nodes: NodeSet) -> GridPanel {
        let column = |node: NodeId| GridColumn {
            actor: Some(node.0),
            ..GridColumn::new(roster.display_name(node))
        };
        let duel = if self.has_dueling_proposers(nodes) { ": dueling proposers" } else { "" };
        GridPanel {
            title: format!("{title}{duel}"),
            columns: std::iter::once(GridColumn::new("Value".to_owned()))
                .chain(nodes.iter().map(column))
                .collect(),
            rows: self.numbers().into_iter().map(|round| self.row(round, roster, nodes)).collect(),
            rows_max: Self::MAX,
            has_bands: false,
            footnote: None,
        }
    }

    /// Whether the proposer changed in each of the last three rounds, and no majority of these nodes
    /// has accepted any of them (Paxos Made Simple §2.4).
    fn has_dueling_proposers(&self, nodes: NodeSet) -> bool {
        let last: Vec<u64> = self.numbers().into_iter().rev().take(3).collect();
        let proposer = |round| self.events(round, RoundEventKind::Begins).next().map(|it| it.node);
        let accepted = |round| self.events(round, RoundEventKind::Accepts).count() as u64;
        last.len() == 3
            && last.iter().all(|round| accepted(*round) < majority(nodes.count()))
            && last.windows(2).all(|pair| proposer(pair[0]) != proposer(pair[1]))
    }

    fn row(&self, round: u64, roster: &Roster, nodes: NodeSet) -> GridRow {
        let begins: Vec<&RoundEvent> = self.events(round, RoundEventKind::Begins).collect();
        let number = begins.first().map_or("", |event| &event.text);
        let proposers = roster.names(begins.iter().map(|event| event.node));
        let proposals: Vec<&RoundEvent> = self.events(round, RoundEventKind::Proposes).collect();
        let tone = proposals.first().or(begins.first()).map_or(Tone::Plain, |event| event.tone);
        let values: Vec<&str> = proposals.iter().map(|event| event.text.as_str()).collect();
        let value = GridCell {
            text: values.join(" and "),
            tone,
            brief: proposals.first().and_then(|event| event.value.clone()).unwrap_or_default(),
            author: begins.first().map(|event| event.node.0),
            ..GridCell::default()
        };
        let answers = nodes.iter().map(|node| self.cell(round, node));
        GridRow {
            name: format!("{number} by {proposers}"),
            subject: scene::Subject::Round(number.to_owned()),
            tone,
            cells: std::iter::once(value).chain(answers).collect(),
        }
    }

    /// The cell of a node: its acceptance, or else its refusal, or else its promise.
    fn cell(&self, round: u64, node: NodeId) -> GridCell {
        let kinds = [RoundEventKind::Accepts, RoundEventKind::Refuses, RoundEventKind::Prepares];
        let event = kinds.into_iter().find_map(|kind| self.event_of(round, kind, node));
        GridCell {
            text: event.map_or_default(|it| it.text.clone()),
            tone: event.map_or(Tone::Plain, |it| it.tone),
            is_solid: event.is_some_and(|it| it.kind == RoundEventKind::Accepts),
            brief: event.map_or_default(|it| it.value.clone().unwrap_or_else(|| "✓".to_owned())),
            ..GridCell::default()
        }
    }

    /// The progress of both phases of the highest round among these nodes. A phase has a name and
    /// a quorum size.
    pub fn quorums(&self, about: &str, phases: [(&str, u64); 2], nodes: NodeSet) -> QuorumPanel {
        let round = self.numbers().last().copied().unwrap_or_default();
        let part = |((name, need), agrees): ((&str, u64), RoundEventKind)| {
            let has_event = |node, kind| self.event_of(round, kind, node).is_some();
            let mark =
                |node| match (has_event(node, agrees), has_event(node, RoundEventKind::Refuses)) {
                    (true, _) => VoteMark::Granted,
                    (false, true) => VoteMark::Refused,
                    (false, false) => VoteMark::Pending,
                };
            let members: Vec<_> = nodes.iter().map(|node| (node.0, mark(node))).collect();
            let have = members.iter().filter(|(_, mark)| *mark == VoteMark::Granted).count() as u64;
            QuorumPart { name: name.to_owned(), need, have, members }
        };
        let (title, summary) = ("Quorum".to_owned(), about.to_owned());
        let phases = phases.into_iter().zip([RoundEventKind::Prepares, RoundEventKind::Accepts]);
        QuorumPanel { title, summary, parts: phases.map(part).collect(), others: Vec::new() }
    }
}

#[cfg(test)]
mod tests {
    use super::RoundEventKind::{Accepts, Begins, Prepares, Proposes, Refuses};
    use super::*;
    use crate::NodeGroup;

    fn record(rounds: &mut Rounds, round: u64, node: u8, kind: RoundEventKind, text: &str) {
        let event = RoundEvent::new(round, kind, text.to_owned());
        rounds.record(RoundEvent { node: NodeId(node), ..event });
    }

    fn servers() -> NodeSet {
        [0, 1, 2].map(NodeId).into_iter().collect()
    }

    fn table(rounds: &Rounds) -> GridPanel {
        rounds.table("Rounds", &Roster::new(vec![NodeGroup::servers(3)]), servers())
    }

    #[test]
    fn table_keeps_highest_rounds() {
        let mut rounds = Rounds::default();
        for round in [3, 1, 2, 7, 5, 1, 6] {
            record(&mut rounds, round, 0, Begins, "a round");
        }
        for (node, kind, text) in [
            (0, Proposes, "x"),
            (1, Prepares, "promised"),
            (1, Accepts, "accepted"),
            (2, Prepares, "promised"),
            (2, Refuses, "refused"),
        ] {
            record(&mut rounds, 7, node, kind, text);
        }
        let table = table(&rounds);
        let columns: Vec<_> =
            table.columns.iter().map(|column| (column.name.as_str(), column.actor)).collect();
        assert_eq!(columns, [("Value", None), ("s1", Some(0)), ("s2", Some(1)), ("s3", Some(2))]);
        assert_eq!(table.rows.len(), 4, "rounds 1 and 2 are the lowest of six");
        let last = table.rows.last().expect("there are four");
        let texts: Vec<&str> = last.cells.iter().map(|cell| cell.text.as_str()).collect();
        assert_eq!(last.name, "a round by s1");
        assert_eq!(texts, ["x", "", "accepted", "refused"]);
        assert_eq!(table.title, "Rounds", "one node started them all");
        let quorums = rounds.quorums("", [("Promise", 2), ("Accepted", 2)], servers());
        let marks = [(0, VoteMark::Pending), (1, VoteMark::Granted), (2, VoteMark::Refused)];
        assert_eq!(quorums.parts[1].members, marks);
    }

    #[test]
    fn detects_dueling_proposers() {
        let mut rounds = Rounds::default();
        for (round, node) in [(1, 0), (2, 1), (3, 0)] {
            record(&mut rounds, round, node, Begins, "a round");
        }
        for slot in ["slot 1", "slot 2"] {
            record(&mut rounds, 3, 0, Accepts, slot);
        }
        assert_eq!(table(&rounds).title, "Rounds: dueling proposers");
        assert_eq!(table(&rounds).rows[2].cells[1].text, "slot 2");
        record(&mut rounds, 3, 1, Accepts, "slot 2");
        assert_eq!(table(&rounds).title, "Rounds");
    }
}
