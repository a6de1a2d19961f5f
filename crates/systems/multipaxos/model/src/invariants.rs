//! The invariants of Multi-Paxos, checked after every step.
//!
//! An acceptance counts once its acceptor has sent it, which happens after it is on disk.

mod clients;

use clients::Clients;
use kv_store::{ClientOutput, ReadMode};
use multipaxos::{Config, Message, Note, Output, Proposal, Slot, State, Value};
use paxos::Ballot;
use paxos_model::quorums::{INTERSECTION, disjoint};
use protocol::{Log, NodeId, NodeSet, SortedMap};
use rpds::RedBlackTreeMap;
use sim::{Event, Reference, Sentence, World, executing_node, sentence};
use system_api::{Cluster, Events, ExcessDrift, Finding, Invariant, invariant};

use crate::notes::short;
use crate::system::{core_config, disk, server};

/// All invariants, in display order.
pub(crate) fn all() -> Vec<Invariant> {
    vec![
        invariant(
            "Agreement",
            "At most one value is chosen for each slot",
            "Paxos Made Simple §2.1, §3",
        )
        .assuming(INTERSECTION)
        .stateful(History::default(), check(Rule::Agreement)),
        invariant("Validity", "A chosen request was sent by a client", "Paxos Made Simple §2.1")
            .stateful(History::default(), check(Rule::Validity)),
        invariant(
            "One value per ballot",
            "At most one value is accepted for each slot and ballot",
            "Paxos Made Simple §2.2, §2.5",
        )
        .stateful(History::default(), check(Rule::OneValuePerBallot)),
        invariant(
            "Safe proposals",
            "An accepted value matches any value that a lower ballot could choose",
            "Paxos Made Simple §2.2, P2c",
        )
        .stateful(History::default(), check(Rule::SafeProposals)),
        invariant(
            "Kept promises",
            "An acceptor never accepts a ballot below its promise",
            "Paxos Made Simple §2.2, P1a",
        )
        .stateful(History::default(), check(Rule::KeptPromises)),
        invariant(
            "Execution in order",
            "Servers execute chosen commands in slot order, and each request only once",
            "Paxos Made Simple §3; Paxos Made Moderately Complex, Figure 1",
        )
        .assuming(INTERSECTION)
        .stateful(History::default(), check(Rule::ExecutionOrder)),
        invariant(
            "Linearizability",
            "Each operation appears to take effect atomically between its request and its reply",
            "Herlihy and Wing 1990",
        )
        .assuming("Quorums intersect, reads are not local, and clock drift stays within its bound")
        .stateful(History::default(), check(Rule::Linearizability)),
    ]
}

/// Adds each step to the history, and reports the violation of one rule.
fn check(rule: Rule) -> impl Fn(&mut History, &World<Cluster>, &Events) -> Option<Finding> + Copy {
    move |history, world, events| {
        history.observe(world, events);
        let evidence = history.violations.get(rule)?.clone();
        let cause = match rule {
            Rule::Agreement | Rule::ExecutionOrder => history.disjoint.clone(),
            Rule::Linearizability => {
                history.stale_read.clone().or_else(|| history.disjoint.clone())
            }
            Rule::Validity | Rule::OneValuePerBallot | Rule::SafeProposals | Rule::KeptPromises => {
                None
            }
        };
        Some(Finding::new(evidence).because(cause))
    }
}

/// A proposal as `x=7 for slot 3 in ballot 1.2`.
fn describe(world: &World<Cluster>, proposal: &Proposal) -> Sentence {
    let (slot, ballot) = (Reference::entry(proposal.slot.0), Reference::epoch(proposal.ballot));
    sentence!(world, "{} for slot {} in ballot {}", short(&proposal.value), slot, ballot)
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
enum Rule {
    Agreement,
    Validity,
    OneValuePerBallot,
    SafeProposals,
    KeptPromises,
    ExecutionOrder,
    Linearizability,
}

/// The history that the invariants need.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
struct History {
    /// The evidence for the first violation of each invariant.
    violations: SortedMap<Rule, Sentence>,
    /// The learned values, up to the first gap.
    chosen: Log<Value>,
    /// The learned values after that gap.
    after_gap: SortedMap<Slot, Value>,
    /// The result of executing these slots without an injected bug.
    state: State,
    /// The acceptances that have not been sent yet.
    unsent: Vec<(NodeId, Proposal)>,
    /// The proposals for each slot that some server has not executed yet.
    proposals: RedBlackTreeMap<Slot, Proposals>,
    /// Every server has executed the slots up to here.
    executed_by_all: Slot,
    /// The highest ballot that each acceptor has promised.
    promised: SortedMap<NodeId, Ballot>,
    /// The last slot that each server has executed.
    executed: SortedMap<NodeId, Slot>,
    clients: Clients,
    excess_drift: ExcessDrift,
    /// How the quorums of some slot can be disjoint, if they can.
    disjoint: Option<String>,
    /// The broken assumption under which each client's pending read was served.
    unsafe_reads: SortedMap<NodeId, String>,
    /// The broken assumption behind the read that violated linearizability, if any.
    stale_read: Option<String>,
}

/// The accepted proposals of a slot.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
struct Proposals {
    members: NodeSet,
    promises_needed: u64,
    accepted: Vec<(Proposal, NodeSet)>,
}

impl History {
    fn observe(&mut self, world: &World<Cluster>, events: &Events) {
        self.check_drift(world, events);
        for event in events {
            match event {
                Event::Sent(id) => {
                    if let Some(packet) = world.packet(*id) {
                        self.record_sent(world, id.from(), packet.message.get());
                    }
                }
                Event::Note { node, note } => self.on_note(world, *node, note.get()),
                Event::Output { node, output } => self.on_output(world, *node, output.get()),
                Event::Started(node) if core_config(world.config()).servers.contains(*node) => {
                    self.executed.insert(*node, disk(world, *node).checkpoint.executed());
                }
                Event::Stopped(node) => self.unsent.retain(|(acceptor, _)| acceptor != node),
                Event::Started(_)
                | Event::Lost { .. }
                | Event::Wrote { .. }
                | Event::Synced { .. }
                | Event::TimerSet { .. }
                | Event::TimerCancelled { .. } => {}
            }
        }
    }

    /// Compares clocks only when a drifting node acts, so that other steps read only one host.
    fn check_drift(&mut self, world: &World<Cluster>, events: &Events) {
        if let Some(lease) = core_config(world.config()).lease
            && let Some(host) = executing_node(events).and_then(|node| world.host(node))
            && host.clocks.drift_ppm != 0
        {
            let source = "Paxos Made Moderately Complex §4.4";
            self.excess_drift.observe(world, lease.drift_permille, source);
        }
    }

    fn report(&mut self, rule: Rule, evidence: impl FnOnce() -> Sentence) {
        if !self.violations.contains(rule) {
            self.violations.insert(rule, evidence());
        }
    }

    /// Records a Promise or Accepted sent to another server.
    fn record_sent(&mut self, world: &World<Cluster>, from: NodeId, message: &Message) {
        if let Message::Promise(promise) = message {
            self.promise(from, promise.ballot);
        } else if let Message::Accepted { ballot, slot } = message {
            self.accept(world, from, *ballot, *slot);
        }
    }

    fn on_note(&mut self, world: &World<Cluster>, node: NodeId, note: &Note) {
        if let Note::Accepted { proposal } = note {
            if let Some(promised) = self.promised.get(node).copied()
                && proposal.ballot < promised
            {
                self.report(Rule::KeptPromises, || {
                    let accepted = sentence!(world, "accepted {}", describe(world, proposal));
                    let promised = Reference::epoch(promised);
                    sentence!(world, "{} {} after promising ballot {}", node, accepted, promised)
                });
            }
            self.unsent.push((node, proposal.clone()));
        } else if let Note::CountedPromise { acceptor, ballot, .. } = note {
            self.promise(*acceptor, *ballot);
        } else if let Note::CountedAccepted { acceptor, ballot, slot, .. } = note {
            self.accept(world, *acceptor, *ballot, *slot);
        } else if let Note::Read { client, mode: ReadMode::Local, .. } = note {
            let cause =
                kv_history::local_read(&world.display_name(node), &world.display_name(*client));
            self.unsafe_reads.insert(*client, cause);
        } else if let Note::Read { client, mode: ReadMode::Lease, .. } = note
            && let Some(cause) = self
                .excess_drift
                .during_lease(world.now(), core_config(world.config()).election.max)
        {
            self.unsafe_reads.insert(*client, cause);
        } else if let Note::Executed { slot, value: Value::Request(request), .. } = note
            && let Some(first) = self.clients.first_slot(request).filter(|first| first < slot)
        {
            self.report(Rule::ExecutionOrder, || {
                let op = request.operation;
                let [first, slot] = [first.0, slot.0].map(Reference::entry);
                sentence!(world, "{} executed “{op}” twice, in slots {} and {}", node, first, slot)
            });
        }
    }

    fn on_output(&mut self, world: &World<Cluster>, node: NodeId, output: &Output) {
        let config = core_config(world.config());
        match output {
            Output::Chosen { slot, value } => self.choose(world, *slot, value),
            Output::Executed { slot, value } => {
                let last = self.executed.insert(node, *slot).unwrap_or_default();
                if last.next() != *slot {
                    self.report(Rule::ExecutionOrder, || {
                        let [slot, last] = [slot.0, last.0].map(Reference::entry);
                        let executed = sentence!(world, "{} executed {}", node, short(value));
                        sentence!(world, "{} in slot {} after slot {}", executed, slot, last)
                    });
                }
                self.forget(world, config);
            }
            Output::Installed { slot } => {
                self.executed.insert(node, *slot);
            }
            Output::Client(ClientOutput::Invoked(request)) => {
                self.unsafe_reads.remove(node);
                self.clients.invoke(request);
            }
            Output::Client(ClientOutput::Answered { serial, answer }) => {
                if let Some(evidence) = self.clients.answer(node, *serial, *answer) {
                    self.report_reply(world, node, &evidence);
                }
            }
            Output::Client(ClientOutput::Failed { .. } | ClientOutput::Unknown { .. }) => {
                self.clients.give_up(node);
            }
        }
    }

    /// Reports a reply that is not linearizable. An unexpected violation replaces an expected one.
    fn report_reply(&mut self, world: &World<Cluster>, client: NodeId, evidence: &str) {
        let cause = self.unsafe_reads.get(client).cloned();
        if cause.is_none() && self.stale_read.take().is_some() {
            self.violations.remove(Rule::Linearizability);
        }
        if !self.violations.contains(Rule::Linearizability) {
            self.stale_read = cause;
        }
        self.report(Rule::Linearizability, || {
            sentence!(world, "{}'s {evidence}, which is not linearizable", client)
        });
    }

    fn promise(&mut self, acceptor: NodeId, ballot: Ballot) {
        let highest = self.promised.get(acceptor).map_or(ballot, |before| ballot.max(*before));
        self.promised.insert(acceptor, highest);
    }

    /// Counts an acceptance that has been sent.
    fn accept(&mut self, world: &World<Cluster>, acceptor: NodeId, ballot: Ballot, slot: Slot) {
        let matches = |(node, it): &(NodeId, Proposal)| {
            (*node, it.ballot, it.slot) == (acceptor, ballot, slot)
        };
        let Some(at) = self.unsent.iter().position(matches) else { return };
        let (_, proposal) = self.unsent.remove(at);
        if slot <= self.executed_by_all {
            return;
        }
        if !self.proposals.contains_key(&slot) {
            let config = core_config(world.config());
            let members = self.state.members_of(slot, config);
            let promises_needed = config.quorums.promises(members);
            let proposals = Proposals { members, promises_needed, accepted: Vec::new() };
            self.proposals.insert_mut(slot, proposals);
            if self.disjoint.is_none() {
                self.disjoint = disjoint(&world.config().roster, config.quorums, members);
            }
        }
        let proposals = self.proposals.get_mut(&slot).expect("it has just been inserted");
        proposals.add(acceptor, &proposal);
        let other = proposals.other_value().map(|it| describe(world, it));
        let unsafe_proposal = proposals.first_unsafe().map(|it| describe(world, it));
        if let Some(other) = other {
            self.report(Rule::OneValuePerBallot, || {
                sentence!(world, "Both {} and {} were accepted", describe(world, &proposal), other)
            });
        }
        if let Some(it) = unsafe_proposal {
            self.report(Rule::SafeProposals, || {
                let risk = "a lower ballot may have chosen another value";
                sentence!(world, "{} was accepted, although {risk}", it)
            });
        }
    }

    fn chosen_for(&self, slot: Slot) -> Option<Value> {
        self.chosen.get(slot.0).or_else(|| self.after_gap.get(slot).cloned())
    }

    fn choose(&mut self, world: &World<Cluster>, slot: Slot, value: &Value) {
        let config = || Config { bug: None, ..core_config(world.config()).clone() };
        if let Some(before) = self.chosen_for(slot) {
            if before != *value {
                self.clients.execute(value, &config());
                self.report(Rule::Agreement, || {
                    let (one, other, slot) =
                        (short(&before), short(value), Reference::entry(slot.0));
                    sentence!(world, "Both {one} and {other} are chosen for slot {}", slot)
                });
            }
            return;
        }
        if let Value::Request(request) = value
            && !self.clients.has_invoked(request)
        {
            self.report(Rule::Validity, || {
                let (value, slot) = (short(value), Reference::entry(slot.0));
                sentence!(world, "{value} is chosen for slot {}, but no client requested it", slot)
            });
        }
        self.after_gap.insert(slot, value.clone());
        let config = config();
        while let Some(value) = self.after_gap.remove(Slot(self.chosen.len() + 1)) {
            self.state.execute(&value, &config);
            self.clients.execute(&value, &config);
            self.chosen.push(value);
        }
    }

    /// Forgets the proposals for slots that every server has executed.
    fn forget(&mut self, world: &World<Cluster>, config: &Config) {
        let executed = |node| server(world, node).map_or(Slot(0), |it| it.replica().executed());
        let executed_by_all = config.servers.iter().map(executed).min().unwrap_or_default();
        if self.executed_by_all < executed_by_all {
            for slot in self.executed_by_all.0 + 1..=executed_by_all.0 {
                self.proposals.remove_mut(&Slot(slot));
            }
            self.executed_by_all = executed_by_all;
            self.unsent.retain(|(_, it)| executed_by_all < it.slot);
        }
    }
}

impl Proposals {
    fn add(&mut self, acceptor: NodeId, proposal: &Proposal) {
        match self.accepted.iter_mut().find(|(it, _)| it == proposal) {
            Some((_, acceptors)) => {
                acceptors.insert(acceptor);
            }
            None => self.accepted.push((proposal.clone(), [acceptor].into_iter().collect())),
        }
    }

    /// A proposal with the ballot of the last one and another value.
    fn other_value(&self) -> Option<&Proposal> {
        let (last, before) = self.accepted.split_last()?;
        before.iter().map(|(it, _)| it).find(|it| it.ballot == last.0.ballot)
    }

    fn first_unsafe(&self) -> Option<&Proposal> {
        self.accepted.iter().map(|(it, _)| it).find(|it| !self.is_safe(it))
    }

    /// P2c: there is a quorum that either has accepted nothing below this ballot, or whose highest
    /// acceptance below it has this value.
    fn is_safe(&self, proposal: &Proposal) -> bool {
        let below = || self.accepted.iter().filter(|(it, _)| it.ballot < proposal.ballot);
        let last = |node| {
            below().filter(|(_, acceptors)| acceptors.contains(node)).map(|(it, _)| it.ballot).max()
        };
        let has_quorum = |top: Option<Ballot>| {
            let agree = self.members.iter().filter(|node| last(*node) <= top).count() as u64;
            self.promises_needed <= agree
        };
        has_quorum(None)
            || below().any(|(it, _)| it.value == proposal.value && has_quorum(Some(it.ballot)))
    }
}
