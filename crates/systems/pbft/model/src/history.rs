//! The history that the invariants need: the first value that a correct replica had for each key,
//! with which those of the other replicas are compared.

use std::collections::BTreeMap;

use pbft::{Behaviour, Digest, Prepare, Proposal, SeqNo, Signed, Timestamp};
use protocol::{NodeId, NodeSet};
use rpds::RedBlackTreeMap;
use sim::{Event, Reference, Sentence, World, executing_node, sentence};
use system_api::{Cluster, Config, Node};

use crate::labels::{letter, request_name};
use crate::service::{OpResult, Operation, result_text};
use crate::system::{Message, Note, Output, core_config, replica};

/// The invariant that a history is kept for.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum Property {
    #[default]
    Logs,
    Agreement,
    Order,
    ExactlyOnce,
    Requests,
    Result,
    Replies,
    RealTime,
    States,
    Certificates,
    Votes,
}

/// A key on which all correct replicas must agree: the property, the client or replica if the key
/// is per node, a sequence number or a timestamp, and a view.
type HistoryKey = (Property, NodeId, u64, u64);

/// A replica's value for a key.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
enum Observation {
    Digest(Digest),
    Number(SeqNo),
    Request(Option<(NodeId, Timestamp)>),
    Result(OpResult),
}

/// The history of a run, as far as one invariant needs it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct History {
    property: Property,
    /// The replicas that are or were Byzantine.
    byzantine: NodeSet,
    /// Those of them that may have sent false messages. The others have only withheld or delayed
    /// messages, as the network may.
    pub(crate) sent_false_messages: NodeSet,
    /// The first value of each key, and the replica that had it.
    first: RedBlackTreeMap<HistoryKey, (Observation, NodeId)>,
    /// The last request of each client, and the highest sequence number completed before it.
    requests: BTreeMap<NodeId, (Timestamp, Operation, SeqNo)>,
    /// The highest sequence number whose request has completed.
    completed: SeqNo,
    /// The first violation of the property.
    pub(crate) violation: Option<Sentence>,
}

impl History {
    /// Older keys are discarded, which bounds the memory of a long run. The limit applies per
    /// client, because each has its own timestamps (Castro and Liskov §4.1).
    const RETAINED: u64 = 200;

    pub(crate) fn new(property: Property) -> Self {
        Self { property, ..Self::default() }
    }

    /// Records the events of a step.
    pub(crate) fn observe(&mut self, world: &World<Cluster>, events: &[Event<Node>]) {
        let config = world.config();
        for event in events {
            if let Event::Note { node, note } = event {
                self.on_note(config, *node, note.get());
            } else if let Event::Output { node, output } = event {
                self.on_output(config, *node, output.get());
            } else if let Event::Sent(id) = event
                && self.property == Property::Votes
                && let Some(Message::Prepare(vote)) = world.packet(*id).map(|it| it.message.get())
                && vote.signer() == id.from()
            {
                self.on_prepare(config, vote);
            }
        }
        if self.property == Property::Logs
            && let Some(node) =
                executing_node(events).filter(|node| !self.byzantine.contains(*node))
            && let Some(message) = overfull_log(world, node)
        {
            self.violate(Property::Logs, message);
        }
    }

    /// Whether this history needs the keys of `property`.
    fn tracks(&self, property: Property) -> bool {
        let needed = if self.property == Property::Replies {
            Property::Result
        } else if self.property == Property::RealTime {
            Property::ExactlyOnce
        } else {
            self.property
        };
        needed == property
    }

    fn violate(&mut self, property: Property, message: Sentence) {
        if self.property == property {
            self.violation.get_or_insert(message);
        }
    }

    /// Compares a replica's value for a key with the first one recorded.
    fn compare(&mut self, config: &Config, key: HistoryKey, node: NodeId, observed: Observation) {
        let (property, owner, number, _) = key;
        if !self.tracks(property) {
            return;
        }
        let known = self.first.get(&key).copied();
        let (first, first_node) = known.unwrap_or((observed, node));
        if known.is_none() {
            self.first.insert_mut(key, (observed, node));
        } else if first != observed {
            let message = conflict(config, key, (first_node, first), (node, observed));
            self.violate(property, message);
        }
        let lower_bound = |number| (property, owner, number, 0);
        let old = lower_bound(0)..lower_bound(number.saturating_sub(Self::RETAINED));
        while let Some(key) = self.first.range(old.clone()).next().map(|(key, _)| *key) {
            self.first.remove_mut(&key);
        }
    }

    /// Records a PREPARE, which may be a retransmission.
    fn on_prepare(&mut self, config: &Config, vote: &Signed<Prepare>) {
        let (node, Proposal { view, number, digest }) = (vote.signer(), vote.0);
        if !self.byzantine.contains(node) {
            let key = (Property::Votes, node, number.0, view.0);
            self.compare(config, key, node, Observation::Digest(digest));
        }
    }

    #[expect(clippy::wildcard_enum_match_arm, reason = "few notes matter to an invariant")]
    fn on_note(&mut self, config: &Config, node: NodeId, note: &Note) {
        let global = |property, number: SeqNo, view| (property, NodeId(0), number.0, view);
        let (key, observed) = match note {
            Note::BecameByzantine { behaviour } => {
                self.byzantine.insert(node);
                if !matches!(behaviour, Behaviour::Silent | Behaviour::Omit(_) | Behaviour::Delay) {
                    self.sent_false_messages.insert(node);
                }
                return;
            }
            _ if self.byzantine.contains(node) => return,
            Note::Committed { proposal, .. } => (
                global(Property::Agreement, proposal.number, 0),
                Observation::Digest(proposal.digest),
            ),
            Note::Prepared { proposal, .. } => (
                global(Property::Certificates, proposal.number, proposal.view.0),
                Observation::Digest(proposal.digest),
            ),
            Note::TookCheckpoint { number, digest } => {
                (global(Property::States, *number, 0), Observation::Digest(*digest))
            }
            Note::Executed { client, timestamp, operation, result, .. } => {
                self.check_request(config, node, (*client, *timestamp), *operation);
                (request_key(Property::Result, *client, *timestamp), Observation::Result(*result))
            }
            _ => return,
        };
        self.compare(config, key, node, observed);
    }

    fn check_request(
        &mut self,
        config: &Config,
        node: NodeId,
        (client, timestamp): (NodeId, Timestamp),
        operation: Operation,
    ) {
        let last = self.requests.get(&client);
        if !last.is_some_and(|(last, requested, _)| timestamp < *last || *requested == operation) {
            let operation = operation.0;
            let message = sentence!(
                config.roster,
                "{} executed “{operation}”, which {} never requested",
                node,
                client
            );
            self.violate(Property::Requests, message);
        }
    }

    fn on_output(&mut self, config: &Config, node: NodeId, output: &Output) {
        match output {
            Output::Executed { number, request, is_first } if !self.byzantine.contains(node) => {
                let executed = request.filter(|_| *is_first);
                let key = (Property::Order, NodeId(0), number.0, 0);
                self.compare(config, key, node, Observation::Request(executed));
                if let Some((client, timestamp)) = executed {
                    let key = request_key(Property::ExactlyOnce, client, timestamp);
                    self.compare(config, key, node, Observation::Number(*number));
                    self.check_real_time(config, client, timestamp, *number);
                }
            }
            Output::Executed { .. } => {}
            Output::Invoked(timestamp, operation) => {
                self.requests.insert(node, (*timestamp, *operation, self.completed));
            }
            Output::Completed(timestamp, result) => {
                self.check_result(config, node, *timestamp, *result);
            }
        }
    }

    fn check_real_time(
        &mut self,
        config: &Config,
        client: NodeId,
        timestamp: Timestamp,
        number: SeqNo,
    ) {
        let request = self.requests.get(&client).filter(|(last, ..)| *last == timestamp);
        if let Some((.., before)) = request.filter(|(.., before)| number < *before) {
            let name = request_letter(config, client, timestamp);
            let [number, before] = [number.0, before.0].map(Reference::entry);
            let message = sentence!(
                config.roster,
                "Request {name} has sequence number {}, but was sent after number {} had completed",
                number,
                before
            );
            self.violate(Property::RealTime, message);
        }
    }

    fn check_result(
        &mut self,
        config: &Config,
        client: NodeId,
        timestamp: Timestamp,
        result: OpResult,
    ) {
        let known = |property| self.first.get(&request_key(property, client, timestamp));
        let correct = known(Property::Result).map(|(correct, _)| *correct);
        if let Some((Observation::Number(number), _)) = known(Property::ExactlyOnce) {
            self.completed = self.completed.max(*number);
        }
        let result = Observation::Result(result);
        if correct != Some(result) {
            let correct = correct.map_or(
                "unknown: no correct replica has executed the request".to_owned(),
                |correct| correct.describe(config),
            );
            let result = result.describe(config);
            let message = sentence!(
                config.roster,
                "{} accepted the result {result}, but the correct result is {correct}",
                client
            );
            self.violate(Property::Replies, message);
        }
    }
}

/// Describes the violation if this replica's log is too long.
fn overfull_log(world: &World<Cluster>, node: NodeId) -> Option<Sentence> {
    let (size, window) = (replica(world, node)?.log_size(), core_config(world.config()).window);
    (window < size).then(|| {
        sentence!(
            world,
            "The log of {} holds {size} sequence numbers, but its watermarks allow {window}",
            node
        )
    })
}

const fn request_key(property: Property, client: NodeId, timestamp: Timestamp) -> HistoryKey {
    (property, client, timestamp.0, 0)
}

/// Describes the violation when two replicas have different values for one key.
fn conflict(
    config: &Config,
    (property, owner, number, view): HistoryKey,
    (a, first): (NodeId, Observation),
    (b, second): (NodeId, Observation),
) -> Sentence {
    let roster = &config.roster;
    let (first, second) = (first.describe(config), second.describe(config));
    let name = || request_letter(config, owner, Timestamp(number));
    let (entry, view) = (Reference::entry(number), Reference::epoch(view));
    let at = sentence!(roster, "sequence number {}", entry);
    match property {
        Property::Votes => {
            let slot = sentence!(roster, "{} in view {}", at, view);
            sentence!(roster, "{} sent PREPARE for both {first} and {second} at {}", b, slot)
        }
        Property::Certificates => {
            let slot = sentence!(roster, "{} in view {}", at, view);
            sentence!(roster, "{} prepared {first} and {} prepared {second} at {}", a, b, slot)
        }
        Property::Agreement => {
            sentence!(roster, "{} committed {first} and {} committed {second} at {}", a, b, at)
        }
        Property::States => {
            sentence!(roster, "{} and {} have different states at checkpoint {}", a, b, entry)
        }
        Property::Result => {
            sentence!(roster, "Request {} returned {first} at {} and {second} at {}", name(), a, b)
        }
        Property::ExactlyOnce => sentence!(
            roster,
            "Request {} was executed at sequence number {first} by {} and at {second} by {}",
            name(),
            a,
            b
        ),
        Property::Order
        | Property::Logs
        | Property::Requests
        | Property::Replies
        | Property::RealTime => {
            sentence!(roster, "{} executed {first} and {} executed {second} at {}", a, b, at)
        }
    }
}

impl Observation {
    fn describe(self, config: &Config) -> String {
        match self {
            Self::Number(number) => number.0.to_string(),
            Self::Digest(Digest::NULL) => "the null request".to_owned(),
            Self::Digest(digest) => request_name(digest),
            Self::Request(None) => "nothing".to_owned(),
            Self::Request(Some((client, timestamp))) => request_letter(config, client, timestamp),
            Self::Result(result) => format!("“{}”", result_text(result)),
        }
    }
}

fn request_letter(config: &Config, client: NodeId, timestamp: Timestamp) -> String {
    letter(core_config(config).request_id(client, timestamp))
}
