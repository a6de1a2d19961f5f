//! The invariants of PBFT, over all replicas that have never been Byzantine.
//!
//! A replica stays excluded after it turns correct again, because its earlier messages stay valid.

use pbft::Bug;
use sim::World;
use system_api::{Cluster, Finding, Invariant, invariant};

use crate::history::{History, Property};
use crate::system::core_config;

/// All invariants, in display order.
pub(crate) fn all() -> Vec<Invariant> {
    vec![
        quorum_based(
            Property::Agreement,
            "Agreement",
            "Correct replicas never commit different requests at the same sequence number",
            "Castro and Liskov §4.2, §4.4",
        ),
        quorum_based(
            Property::Order,
            "Execution agreement",
            "Correct replicas execute the same request at each sequence number",
            "Castro and Liskov §4.2",
        ),
        quorum_based(
            Property::ExactlyOnce,
            "Exactly once",
            "No request is executed at two sequence numbers",
            "Castro and Liskov §4.1",
        ),
        quorum_based(
            Property::Requests,
            "Request validity",
            "Only operations that a client requested are executed",
            "Castro and Liskov §4.2",
        ),
        quorum_based(
            Property::Result,
            "Result agreement",
            "A request has the same result at all correct replicas",
            "Castro and Liskov §3, §4.2",
        ),
        quorum_based(
            Property::Replies,
            "Reply correctness",
            "A client accepts only a result that a correct replica computed",
            "Castro and Liskov §4.1",
        ),
        quorum_based(
            Property::RealTime,
            "Real-time order",
            "A request sent after another has completed is executed after it",
            "Castro and Liskov §3",
        ),
        quorum_based(
            Property::States,
            "Checkpoint agreement",
            "Correct replicas have the same state at each checkpoint",
            "Castro and Liskov §4.3",
        ),
        quorum_based(
            Property::Certificates,
            "Unique certificate",
            "At most one request is prepared per view and sequence number",
            "Castro and Liskov §4.2",
        ),
        local(
            Property::Votes,
            "No equivocation",
            "A correct replica sends PREPARE for at most one request per view and sequence number",
            "Castro and Liskov §4.2",
        ),
        local(
            Property::Logs,
            "Bounded logs",
            "A log holds no more sequence numbers than fit between the watermarks",
            "Castro and Liskov §4.2, §4.3",
        ),
    ]
}

/// An invariant that each correct replica keeps by itself, however many others are Byzantine.
fn local(
    property: Property,
    name: &'static str,
    statement: &'static str,
    source: &'static str,
) -> Invariant {
    invariant(name, statement, source).stateful(History::new(property), |history, world, events| {
        history.observe(world, events);
        history.violation.clone()
    })
}

/// An invariant that depends on the intersection of quorums.
fn quorum_based(
    property: Property,
    name: &'static str,
    statement: &'static str,
    source: &'static str,
) -> Invariant {
    invariant(name, statement, source)
        .assuming("At most f of 3f + 1 replicas are Byzantine")
        .stateful(History::new(property), |history, world, events| {
            history.observe(world, events);
            Some(Finding::new(history.violation.clone()?).because(too_many_faults(world, history)))
        })
}

/// Reports if more replicas have sent false messages than the cluster claims to tolerate. If an
/// injected bug causes this, the violation stays unexpected, so that the fuzzer and the model
/// checker find it.
fn too_many_faults(world: &World<Cluster>, history: &History) -> Option<String> {
    let config = core_config(world.config());
    let (replicas, f) = (config.replicas, config.faults_max());
    (f < history.sent_false_messages.count() && !config.has_bug(Bug::TooManyFaults)).then(|| {
        let names = world.config().roster.names(history.sent_false_messages.iter());
        format!("More than f replicas are Byzantine: {names}. With {replicas} replicas, f is {f} (Castro and Liskov §3).")
    })
}
