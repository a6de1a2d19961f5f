//! The invariants of Basic Paxos, checked after every step.
//!
//! An acceptance counts once it is on disk or has been sent. One that existed only in the memory of a
//! server that lost power does not count.

use paxos::{Ballot, Config, Disk, Message, Note, Output, Proposal, Value};
use protocol::{NodeId, NodeSet, SortedMap, SortedSet};
use rpds::{RedBlackTreeMap, RedBlackTreeSet};
use sim::{Event, World, touched};
use system_api::{Cluster, Invariant, Memory, Node, invariant};

use crate::notes::{number, proposal};
use crate::quorums;
use crate::system::nodes;

/// All invariants, in the order of the page.
pub(crate) const ALL: &[Invariant<Past>] = &[
    invariant(agreement, "Agreement", "Only one value is chosen", "Paxos Made Simple §2.1")
        .assuming(quorums::INTERSECTION, |world, _| {
            let config = nodes(world.config());
            quorums::disjoint(&world.config().roster, config.quorums, config.acceptors)
        }),
    invariant(validity, "Validity", "Only a proposed value is chosen", "Paxos Made Simple §2.1"),
    invariant(
        true_learning,
        "Learner safety",
        "A node learns a value only if it is chosen",
        "Paxos Made Simple §2.1",
    ),
    invariant(
        one_value_per_ballot,
        "One value per ballot",
        "At most one value is accepted in each ballot",
        "Paxos Made Simple §2.2, §2.5",
    ),
    invariant(
        safe_proposals,
        "Safe proposals",
        "An accepted value matches any value that a lower ballot could choose",
        "Paxos Made Simple §2.2, P2c",
    ),
    invariant(
        kept_promises,
        "Kept promises",
        "An acceptor never accepts a ballot below its promise",
        "Paxos Made Simple §2.2, P1a",
    ),
];

/// The history that the invariants need.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Past {
    /// The values that clients have proposed.
    proposed: SortedSet<Value>,
    /// The acceptors that have accepted each proposal.
    accepted: RedBlackTreeMap<Proposal, NodeSet>,
    /// The same, in the order of the acceptors.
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

impl Memory for Past {
    fn take_in(&mut self, world: &World<Cluster>, events: &[Event<Node>]) {
        let Some(node) = touched(events) else { return };
        let on_disk = world.host(node).and_then(|host| host.disk.get::<Disk>().acceptor.accepted());
        let sent = events.iter().filter_map(|event| accepted(world, event));
        for (acceptor, proposal) in on_disk.map(|proposal| (node, proposal)).into_iter().chain(sent)
        {
            self.accept(acceptor, proposal, nodes(world.config()));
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

impl Past {
    /// Records an acceptance. Only the proposals that it can affect are checked again.
    fn accept(&mut self, acceptor: NodeId, proposal: Proposal, config: &Config) {
        let mut who = self.accepted.get(&proposal).copied().unwrap_or_default();
        if !who.insert(acceptor) {
            return;
        }
        self.accepted.insert_mut(proposal, who);
        self.by_acceptor.insert_mut((acceptor, proposal));
        if config.acceptances_needed() <= who.count() {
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
        self.accepted.iter().filter(move |(_, who)| need <= who.count()).map(|(it, _)| *it)
    }

    /// Whether this acceptor has accepted a proposal that is chosen.
    pub(crate) fn has_chosen(&self, acceptor: NodeId, config: &Config) -> bool {
        self.accepted
            .values()
            .any(|who| config.acceptances_needed() <= who.count() && who.contains(acceptor))
    }

    /// The lowest chosen proposal whose value passes this test.
    fn lowest_chosen(&self, test: impl Fn(Value) -> bool) -> Option<Proposal> {
        self.chosen.values().copied().filter(|it| test(it.value)).min()
    }

    /// P2c: there is a quorum that either has accepted nothing below this ballot, or whose highest
    /// acceptance below it has this value.
    fn is_safe(&self, proposal: Proposal, config: &Config) -> bool {
        let before = |acceptor: NodeId| {
            let lower = self.by_acceptor.range(..(acceptor, proposal)).rev();
            let mut own = lower.take_while(|(who, _)| *who == acceptor).map(|(_, it)| *it);
            own.find(|it| it.ballot < proposal.ballot)
        };
        let last: Vec<Option<Proposal>> = config.acceptors.iter().map(before).collect();
        let has_quorum = |top: Option<Proposal>| {
            config.promises_needed() <= last.iter().filter(|own| **own <= top).count() as u64
        };
        has_quorum(None)
            || last
                .iter()
                .flatten()
                .any(|top| top.value == proposal.value && has_quorum(Some(*top)))
    }
}

fn agreement(_: &World<Cluster>, past: &Past) -> Option<String> {
    let first = past.lowest_chosen(|_| true)?;
    let other = past.lowest_chosen(|value| value != first.value)?;
    Some(format!("Two values are chosen: {} and {}", proposal(first), proposal(other)))
}

fn validity(_: &World<Cluster>, past: &Past) -> Option<String> {
    let other = past.lowest_chosen(|value| !past.proposed.contains(value))?;
    Some(format!("{} is chosen, but no client proposed it", proposal(other)))
}

fn true_learning(world: &World<Cluster>, past: &Past) -> Option<String> {
    let (value, node) = past.learned.iter().find(|(value, _)| !past.chosen.contains(*value))?;
    Some(format!("{} learned “{value}”, which is not chosen", world.name(*node)))
}

fn one_value_per_ballot(_: &World<Cluster>, past: &Past) -> Option<String> {
    let (one, other) = past.collision?;
    Some(format!(
        "Both “{}” and “{}” were accepted in ballot {}",
        one.value, other.value, one.ballot
    ))
}

fn safe_proposals(_: &World<Cluster>, past: &Past) -> Option<String> {
    let unsafe_one = past.lowest_unsafe?;
    Some(format!(
        "{} was accepted, although a lower ballot may have chosen another value",
        proposal(unsafe_one)
    ))
}

fn kept_promises(world: &World<Cluster>, past: &Past) -> Option<String> {
    let (acceptor, accepted, promised) = past.below_promise?;
    let (name, promised) = (world.name(acceptor), number(promised));
    Some(format!("{name} accepted {} after promising ballot {promised}", proposal(accepted)))
}

#[cfg(test)]
mod tests {
    use run_format::SavedRun;
    use sim::Setup;
    use verify::Subject;

    use super::*;
    use crate::Paxos;

    #[test]
    fn a_late_acceptance_makes_a_higher_proposal_unsafe() {
        let config = Config::paper([0, 1, 2].map(NodeId));
        let [low, high] = [(1, "x"), (2, "y")].map(|(round, value)| Proposal {
            ballot: Ballot { round, proposer: NodeId(0) },
            value: value.parse().unwrap(),
        });
        let mut past = Past::default();
        past.accept(NodeId(0), high, &config);
        past.accept(NodeId(1), low, &config);
        assert_eq!(past.lowest_unsafe, None);
        past.accept(NodeId(2), low, &config);
        assert_eq!(past.lowest_unsafe, Some(high));
    }

    /// The other invariants fire in the scenarios with injected bugs. No bug invents a value.
    #[test]
    fn a_chosen_value_that_nobody_proposed_is_seen() {
        let run = SavedRun::new("paxos");
        let setup = Setup { network: run.network, fsync: run.fsync, seed: run.seed };
        let world = World::new(Cluster::read(&Paxos, &run).unwrap(), setup);
        let mut past = Past::default();
        let ballot = Ballot { round: 1, proposer: NodeId(0) };
        let proposal = Proposal { ballot, value: "x".parse().unwrap() };
        past.accept(NodeId(0), proposal, nodes(world.config()));
        assert_eq!(validity(&world, &past), None, "one of three is too few");
        past.accept(NodeId(1), proposal, nodes(world.config()));
        assert!(validity(&world, &past).is_some());
        past.proposed.insert(proposal.value, ());
        assert_eq!(validity(&world, &past), None);
    }
}
