//! The invariants of Basic Paxos, checked after every step.
//!
//! An acceptance counts once it is on disk or has been sent. One that existed only in the memory of a
//! server that lost power does not count.

use paxos::{Ballot, Config, Disk, Message, Note, Output, Proposal, Value};
use protocol::{NodeId, NodeSet, SortedMap, SortedSet};
use rpds::{RedBlackTreeMap, RedBlackTreeSet};
use sim::{Event, Reference, Sentence, World, executing_node, sentence};
use system_api::{Cluster, Events, Finding, Invariant, Node, invariant};

use crate::given::Acceptances;
use crate::quorums;
use crate::system::core_config;

/// All invariants, in display order.
pub(crate) fn all() -> Vec<Invariant> {
    let safety = "Paxos Made Simple §2.1";
    vec![
        invariant("Agreement", "Only one value is chosen", safety)
            .assuming(quorums::INTERSECTION)
            .stateful(History::default(), after_step(agreement)),
        invariant("Validity", "Only a proposed value is chosen", safety)
            .stateful(History::default(), after_step(validity)),
        invariant("Learner safety", "A node learns a value only if it is chosen", safety)
            .stateful(History::default(), after_step(learner_safety)),
        invariant(
            "One value per ballot",
            "At most one value is accepted in each ballot",
            "Paxos Made Simple §2.2, §2.5",
        )
        .stateful(History::default(), after_step(one_value_per_ballot)),
        invariant(
            "Safe proposals",
            "An accepted value matches any value that a lower ballot could choose",
            "Paxos Made Simple §2.2, P2c",
        )
        .stateful(History::default(), after_step(safe_proposals)),
        invariant(
            "Kept promises",
            "An acceptor never accepts a ballot below its promise",
            "Paxos Made Simple §2.2, P1a",
        )
        .stateful(History::default(), after_step(kept_promises)),
    ]
}

/// Adds each step to the history, and then checks the history.
fn after_step<R>(
    check: fn(&World<Cluster>, &History) -> R,
) -> impl Fn(&mut History, &World<Cluster>, &Events) -> R + Copy {
    move |history, world, events| {
        history.observe(world, events);
        check(world, history)
    }
}

/// A proposal as `“x” in ballot 2.1`.
fn describe(world: &World<Cluster>, Proposal { ballot, value }: Proposal) -> Sentence {
    sentence!(world, "“{value}” in ballot {}", Reference::epoch(ballot))
}

/// The history that the invariants need.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct History {
    /// The acceptances that the run began with. What led to them is unknown.
    pub(crate) given: Acceptances,
    /// The values that clients have proposed, and the given ones.
    proposed: SortedSet<Value>,
    /// The acceptors that have accepted each proposal.
    accepted: RedBlackTreeMap<Proposal, NodeSet>,
    /// The same acceptances, sorted by acceptor.
    by_acceptor: RedBlackTreeSet<(NodeId, Proposal)>,
    /// The lowest proposal in which each value was chosen.
    chosen: SortedMap<Value, Proposal>,
    /// The lowest two accepted proposals that share a ballot.
    collision: Option<(Proposal, Proposal)>,
    /// The lowest accepted proposal that violates P2c.
    lowest_unsafe: Option<Proposal>,
    /// The highest ballot that each acceptor has promised.
    promised: SortedMap<NodeId, Ballot>,
    /// The first acceptance below a promise.
    below_promise: Option<(NodeId, Proposal, Ballot)>,
    /// The learned values, each with the first node that learned it.
    learned: SortedMap<Value, NodeId>,
}

/// The acceptance that an event reveals to another node, or to another role of the same server.
fn accepted(world: &World<Cluster>, event: &Event<Node>) -> Option<(NodeId, Proposal)> {
    if let Event::Sent(id) = event
        && let Message::Accepted(proposal) = world.packet(*id)?.message.get()
    {
        return Some((id.from(), *proposal));
    }
    if let Event::Note { note, .. } = event
        && let Note::CountedAccepted { acceptor, proposal, .. } = note.get()
    {
        return Some((*acceptor, *proposal));
    }
    None
}

/// The promise that an event reveals, like [`accepted`].
fn promised(world: &World<Cluster>, event: &Event<Node>) -> Option<(NodeId, Ballot)> {
    if let Event::Sent(id) = event
        && let Message::Promise { ballot, .. } = world.packet(*id)?.message.get()
    {
        return Some((id.from(), *ballot));
    }
    if let Event::Note { note, .. } = event
        && let Note::CountedPromise { acceptor, ballot, .. } = note.get()
    {
        return Some((*acceptor, *ballot));
    }
    None
}

impl History {
    /// Records the events of a step.
    pub(crate) fn observe(&mut self, world: &World<Cluster>, events: &Events) {
        let Some(node) = executing_node(events) else { return };
        let on_disk = world.host(node).and_then(|host| host.disk.get::<Disk>().acceptor.accepted());
        if let Some(proposal) = on_disk
            && events.contains(&Event::Started(node))
            && world.host(node).is_some_and(|host| host.boots == 1)
        {
            self.given.insert(node, proposal);
            self.proposed.insert(proposal.value, ());
        }
        let sent = events.iter().filter_map(|event| accepted(world, event));
        for (acceptor, proposal) in on_disk.map(|proposal| (node, proposal)).into_iter().chain(sent)
        {
            self.accept(acceptor, proposal, core_config(world.config()));
        }
        for (acceptor, ballot) in events.iter().filter_map(|event| promised(world, event)) {
            let highest = self.promised.get(acceptor).map_or(ballot, |before| ballot.max(*before));
            self.promised.insert(acceptor, highest);
        }
        for event in events {
            let Event::Output { node, output } = event else { continue };
            match output.get() {
                Output::Invoked(value) => {
                    self.proposed.insert(*value, ());
                }
                Output::Learned(value) | Output::Answered(value) => {
                    if !self.learned.contains(*value) {
                        self.learned.insert(*value, *node);
                    }
                }
            }
        }
    }

    /// Records an acceptance. Only the proposals that it can affect are checked again.
    fn accept(&mut self, acceptor: NodeId, proposal: Proposal, config: &Config) {
        let mut acceptors = self.accepted.get(&proposal).copied().unwrap_or_default();
        if !acceptors.insert(acceptor) {
            return;
        }
        self.accepted.insert_mut(proposal, acceptors);
        self.by_acceptor.insert_mut((acceptor, proposal));
        if config.acceptances_needed() <= acceptors.count() {
            let lowest = self.chosen.get(proposal.value).map_or(proposal, |it| proposal.min(*it));
            self.chosen.insert(proposal.value, lowest);
        }
        let below = self.accepted.range(..proposal).next_back().map(|(it, _)| (*it, proposal));
        let above = self.accepted.range(proposal..).nth(1).map(|(it, _)| (proposal, *it));
        let pairs = [self.collision, below, above].into_iter().flatten();
        self.collision = pairs.filter(|(one, other)| one.ballot == other.ballot).min();
        if let Some(promised) = self.promised.get(acceptor).filter(|it| proposal.ballot < **it) {
            self.below_promise.get_or_insert((acceptor, proposal, *promised));
        }
        // P2c depends on lower ballots only, so proposals below this one need no new check.
        if self.lowest_unsafe.is_none_or(|lowest| proposal <= lowest) {
            let mut affected = self.accepted.range(proposal..).map(|(it, _)| *it);
            self.lowest_unsafe = affected.find(|it| !self.is_safe(*it, config));
        }
    }

    /// The proposals that a quorum has accepted.
    pub(crate) fn chosen(&self, config: &Config) -> impl Iterator<Item = Proposal> {
        let need = config.acceptances_needed();
        self.accepted.iter().filter(move |(_, set)| need <= set.count()).map(|(it, _)| *it)
    }

    /// The values that are chosen, each once.
    pub(crate) fn chosen_values(&self) -> impl Iterator<Item = Value> {
        self.chosen.keys()
    }

    /// The lowest proposal in which each of them is chosen.
    pub(crate) fn choices(&self) -> impl Iterator<Item = &Proposal> {
        self.chosen.values()
    }

    /// Whether a client has proposed a value.
    pub(crate) const fn has_proposal(&self) -> bool {
        !self.proposed.is_empty()
    }

    /// Whether this acceptor has accepted a proposal of the only chosen value.
    pub(crate) fn has_chosen(&self, acceptor: NodeId, config: &Config) -> bool {
        self.rival_quorums().is_empty()
            && self.accepted.values().any(|acceptors| {
                config.acceptances_needed() <= acceptors.count() && acceptors.contains(acceptor)
            })
    }

    /// If several values are chosen, each with the acceptors that chose it first.
    pub(crate) fn rival_quorums(&self) -> Vec<(Value, NodeSet)> {
        if self.choices().nth(1).is_none() {
            return Vec::new();
        }
        self.choices()
            .filter_map(|choice| Some((choice.value, *self.accepted.get(choice)?)))
            .collect()
    }

    /// The lowest chosen proposal whose value passes this test.
    fn lowest_chosen(&self, test: impl Fn(Value) -> bool) -> Option<Proposal> {
        self.chosen.values().copied().filter(|it| test(it.value)).min()
    }

    /// P2c: there is a quorum that either has accepted nothing below this ballot, or whose highest
    /// acceptance below it has this value.
    fn is_safe(&self, proposal: Proposal, config: &Config) -> bool {
        // The acceptances that made a given proposal safe may have been overwritten.
        if self.given.values().any(|given| *given == proposal) {
            return true;
        }
        let before = |acceptor: NodeId| {
            let lower = self.by_acceptor.range(..(acceptor, proposal)).rev();
            let mut accepted = lower.take_while(|(node, _)| *node == acceptor).map(|(_, it)| *it);
            accepted.find(|it| it.ballot < proposal.ballot)
        };
        let last: Vec<Option<Proposal>> = config.acceptors.iter().map(before).collect();
        let has_quorum = |top: Option<Proposal>| {
            config.promises_needed() <= last.iter().filter(|it| **it <= top).count() as u64
        };
        let mut same_value = last.iter().flatten().filter(|top| top.value == proposal.value);
        has_quorum(None) || same_value.any(|top| has_quorum(Some(*top)))
    }
}

fn agreement(world: &World<Cluster>, history: &History) -> Option<Finding> {
    let first = history.lowest_chosen(|_| true)?;
    let other = history.lowest_chosen(|value| value != first.value)?;
    let [first, other] = [first, other].map(|proposal| describe(world, proposal));
    let config = core_config(world.config());
    let cause = quorums::disjoint(&world.config().roster, config.quorums, config.acceptors);
    let evidence = sentence!(world, "Two values are chosen: {} and {}", first, other);
    Some(Finding::new(evidence).because(cause))
}

fn validity(world: &World<Cluster>, history: &History) -> Option<Sentence> {
    let other = history.lowest_chosen(|value| !history.proposed.contains(value))?;
    Some(sentence!(world, "{} is chosen, but no client proposed it", describe(world, other)))
}

fn learner_safety(world: &World<Cluster>, history: &History) -> Option<Sentence> {
    let (value, node) =
        history.learned.iter().find(|(value, _)| !history.chosen.contains(*value))?;
    Some(sentence!(world, "{} learned “{value}”, which is not chosen", node))
}

fn one_value_per_ballot(world: &World<Cluster>, history: &History) -> Option<Sentence> {
    let (one, other) = history.collision?;
    let (ballot, one, other) = (Reference::epoch(one.ballot), one.value, other.value);
    Some(sentence!(world, "Both “{one}” and “{other}” were accepted in ballot {}", ballot))
}

fn safe_proposals(world: &World<Cluster>, history: &History) -> Option<Sentence> {
    let proposal = describe(world, history.lowest_unsafe?);
    let risk = "a lower ballot may have chosen another value";
    Some(sentence!(world, "{} was accepted, although {risk}", proposal))
}

fn kept_promises(world: &World<Cluster>, history: &History) -> Option<Sentence> {
    let (acceptor, accepted, promised) = history.below_promise?;
    let (accepted, promised) = (describe(world, accepted), Reference::epoch(promised));
    Some(sentence!(world, "{} accepted {} after promising ballot {}", acceptor, accepted, promised))
}

#[cfg(test)]
mod tests {
    use run_format::SavedRun;
    use verify::SystemUnderTest;

    use super::*;
    use crate::Paxos;

    #[test]
    fn late_acceptance_makes_proposal_unsafe() {
        let config = Config::paper([0, 1, 2].map(NodeId));
        let [low, high] = [(1, "x"), (2, "y")].map(|(round, value)| Proposal {
            ballot: Ballot { round, proposer: NodeId(0) },
            value: value.parse().unwrap(),
        });
        let mut history = History::default();
        history.accept(NodeId(0), high, &config);
        history.accept(NodeId(1), low, &config);
        assert_eq!(history.lowest_unsafe, None);
        history.accept(NodeId(2), low, &config);
        assert_eq!(history.lowest_unsafe, Some(high));
    }

    /// The other invariants fire in the scenarios with injected bugs. No bug invents a value.
    #[test]
    fn detects_unproposed_chosen_value() {
        let run = SavedRun::new("paxos");
        let world = World::new(Cluster::read(&Paxos, &run).unwrap(), run.setup());
        let mut history = History::default();
        let ballot = Ballot { round: 1, proposer: NodeId(0) };
        let proposal = Proposal { ballot, value: "x".parse().unwrap() };
        history.accept(NodeId(0), proposal, core_config(world.config()));
        assert_eq!(validity(&world, &history), None, "one of three is no quorum");
        history.accept(NodeId(1), proposal, core_config(world.config()));
        assert!(validity(&world, &history).is_some());
        history.proposed.insert(proposal.value, ());
        assert_eq!(validity(&world, &history), None);
    }
}
