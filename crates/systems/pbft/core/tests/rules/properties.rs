//! The safety properties, over all replicas that have never been Byzantine.

use std::collections::BTreeMap;

use protocol::{Micros, NodeId, NodeSet};
use synod_pbft::{Replica, SeqNo, Service, Timestamp};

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
    two_committed(&notes)
        .or_else(|| two_states(&notes))
        .or_else(|| invalid_execution(net, correct))
        .or_else(|| two_prepared(&notes))
        .or_else(|| long_log(net, correct))
}

fn long_log(net: &Net, correct: NodeSet) -> Option<&'static str> {
    let replicas = correct.iter().filter_map(|node| net.node(node).and_then(Node::replica));
    let is_long = |replica: &Replica<_>| net.config.window < replica.log().count() as u64;
    replicas.into_iter().any(is_long).then_some("a log is longer than the window")
}

fn two_committed(notes: &[&Note]) -> Option<&'static str> {
    let mut known = BTreeMap::new();
    let conflicts = |note: &&Note| match note {
        Note::Committed { proposal, .. } => !agrees(&mut known, proposal.number, &proposal.digest),
        _ => false,
    };
    notes.iter().any(conflicts).then_some("two requests are committed")
}

fn two_states(notes: &[&Note]) -> Option<&'static str> {
    let mut known = BTreeMap::new();
    let conflicts = |note: &&Note| match note {
        Note::TookCheckpoint { number, digest } => !agrees(&mut known, *number, digest),
        _ => false,
    };
    notes.iter().any(conflicts).then_some("two states at one checkpoint")
}

fn two_prepared(notes: &[&Note]) -> Option<&'static str> {
    let mut known = BTreeMap::new();
    let conflicts = |note: &&Note| match note {
        Note::Prepared { proposal, .. } => {
            !agrees(&mut known, (proposal.view, proposal.number), &proposal.digest)
        }
        _ => false,
    };
    notes.iter().any(conflicts).then_some("two requests are prepared in one view")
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
