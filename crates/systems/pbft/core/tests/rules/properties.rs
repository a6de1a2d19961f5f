//! The safety properties, over all replicas that have never been Byzantine.

use std::collections::BTreeMap;

use protocol::{Micros, NodeId, NodeSet};
use synod_pbft::{Digest, Replica, SeqNo, Service, Timestamp, View};

use crate::net::{Net, Node, Note, Output};
use crate::register::{Operation, Register};

type RequestId = (NodeId, Timestamp);

/// Records the first value of a key, and returns whether `value` equals it.
fn agrees<K: Ord, V: Clone + PartialEq>(known: &mut BTreeMap<K, V>, key: K, value: &V) -> bool {
    known.entry(key).or_insert_with(|| value.clone()) == value
}

/// The most severe violated property, if any.
pub(crate) fn violation(net: &Net) -> Option<&'static str> {
    let became_byzantine =
        net.notes.iter().filter(|(.., note)| matches!(note, Note::BecameByzantine { .. }));
    let byzantine: NodeSet = became_byzantine.map(|(_, node, _)| *node).collect();
    let correct = net.config.replicas().without(byzantine);
    let notes = net.notes.iter().filter(|(_, node, _)| correct.contains(*node));
    let notes: Vec<&Note> = notes.map(|(.., note)| note).collect();
    has_conflict(&notes, committed)
        .then_some("two requests are committed")
        .or_else(|| has_conflict(&notes, checkpoint).then_some("two states at one checkpoint"))
        .or_else(|| invalid_execution(net, correct))
        .or_else(|| {
            has_conflict(&notes, prepared).then_some("two requests are prepared in one view")
        })
        .or_else(|| long_log(net, correct))
}

fn long_log(net: &Net, correct: NodeSet) -> Option<&'static str> {
    let replicas = correct.iter().filter_map(|node| net.node(node).and_then(Node::replica));
    let is_long = |replica: &Replica<_>| net.config.window < replica.log().count() as u64;
    replicas.into_iter().any(is_long).then_some("a log is longer than the window")
}

/// Whether `entry` maps two notes to the same key, but to different digests.
fn has_conflict<K: Ord>(notes: &[&Note], entry: fn(&Note) -> Option<(K, Digest)>) -> bool {
    let mut known = BTreeMap::new();
    let mut entries = notes.iter().filter_map(|note| entry(note));
    entries.any(|(key, digest)| !agrees(&mut known, key, &digest))
}

fn committed(note: &Note) -> Option<(SeqNo, Digest)> {
    let Note::Committed { proposal, .. } = note else { return None };
    Some((proposal.number, proposal.digest))
}

fn checkpoint(note: &Note) -> Option<(SeqNo, Digest)> {
    let Note::TookCheckpoint { number, digest } = note else { return None };
    Some((*number, *digest))
}

fn prepared(note: &Note) -> Option<((View, SeqNo), Digest)> {
    let Note::Prepared { proposal, .. } = note else { return None };
    Some(((proposal.view, proposal.number), proposal.digest))
}

/// Looks for a request that is executed twice, and for a result that does not follow from the
/// order.
fn invalid_execution(net: &Net, correct: NodeSet) -> Option<&'static str> {
    let mut order: BTreeMap<SeqNo, Option<RequestId>> = BTreeMap::new();
    let mut numbers: BTreeMap<RequestId, SeqNo> = BTreeMap::new();
    let mut operations: BTreeMap<RequestId, Operation> = BTreeMap::new();
    for (_, node, output) in &net.outputs {
        match output {
            Output::Executed { number, request, is_first } if correct.contains(*node) => {
                let executed = request.filter(|_| *is_first);
                if !agrees(&mut order, *number, &executed) {
                    return Some("two requests are executed under one number");
                }
                if executed.is_some_and(|request| !agrees(&mut numbers, request, number)) {
                    return Some("a request is executed twice");
                }
            }
            Output::Invoked(timestamp, operation) => {
                operations.insert((*node, *timestamp), *operation);
            }
            Output::Executed { .. } | Output::Completed(..) => {}
        }
    }
    let mut register = Register::default();
    let mut results: BTreeMap<RequestId, u64> = BTreeMap::new();
    for request in order.values().flatten() {
        let result = register.apply(request.0, &operations[request], Micros(0));
        results.insert(*request, result);
    }
    let is_wrong = |(_, node, output): &(Micros, NodeId, Output)| match output {
        Output::Completed(timestamp, result) => results.get(&(*node, *timestamp)) != Some(result),
        Output::Executed { .. } | Output::Invoked(..) => false,
    };
    if net.outputs.iter().any(is_wrong) {
        return Some("a client accepts a wrong result");
    }
    violates_real_time(net, &numbers)
        .then_some("a request is ordered before one that completed earlier")
}

/// Checks linearizability, given that results follow from the order: a request that is sent after
/// another has completed must have a higher sequence number.
fn violates_real_time(net: &Net, numbers: &BTreeMap<RequestId, SeqNo>) -> bool {
    let mut completed = SeqNo(0);
    net.outputs.iter().any(|(_, node, output)| match output {
        Output::Completed(timestamp, _) => {
            completed = completed.max(numbers[&(*node, *timestamp)]);
            false
        }
        Output::Invoked(timestamp, _) => {
            numbers.get(&(*node, *timestamp)).is_some_and(|number| *number < completed)
        }
        Output::Executed { .. } => false,
    })
}
