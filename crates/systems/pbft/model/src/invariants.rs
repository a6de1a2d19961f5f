//! The invariants of PBFT, checked after every step, over all replicas that have never been Byzantine.
//!
//! A replica stays excluded after it becomes honest again, because its earlier messages remain valid.

use pbft::Flaw;
use sim::World;
use system_api::{Cluster, Invariant, invariant};

use crate::past::{Past, Rule};
use crate::system::nodes;

/// All invariants, in the order of the page.
pub(crate) const ALL: &[Invariant<Past>] = &[
    rule(
        || Past::of(Rule::Agreement),
        "Agreement",
        "Correct replicas never commit different requests at the same sequence number",
        "Castro and Liskov §4.2, §4.4",
    ),
    rule(
        || Past::of(Rule::Order),
        "Execution agreement",
        "Correct replicas execute the same request at each sequence number",
        "Castro and Liskov §4.2",
    ),
    rule(
        || Past::of(Rule::Once),
        "Exactly once",
        "No request is executed at two sequence numbers",
        "Castro and Liskov §4.1",
    ),
    rule(
        || Past::of(Rule::Requests),
        "Request validity",
        "Only operations that a client requested are executed",
        "Castro and Liskov §4.2",
    ),
    rule(
        || Past::of(Rule::Result),
        "Result agreement",
        "A request has the same result at all correct replicas",
        "Castro and Liskov §3, §4.2",
    ),
    rule(
        || Past::of(Rule::Answers),
        "Reply correctness",
        "A client accepts only a result that a correct replica computed",
        "Castro and Liskov §4.1",
    ),
    rule(
        || Past::of(Rule::RealTime),
        "Real-time order",
        "A request sent after another has completed is executed after it",
        "Castro and Liskov §3",
    ),
    rule(
        || Past::of(Rule::States),
        "Checkpoint agreement",
        "Correct replicas have the same state at each checkpoint",
        "Castro and Liskov §4.3",
    ),
    rule(
        || Past::of(Rule::Certificates),
        "Unique certificate",
        "At most one request is prepared per view and sequence number",
        "Castro and Liskov §4.2",
    ),
    local_rule(
        || Past::of(Rule::Votes),
        "No equivocation",
        "A correct replica sends PREPARE for at most one request per view and sequence number",
        "Castro and Liskov §4.2",
    ),
    local_rule(
        || Past::of(Rule::Logs),
        "Bounded logs",
        "A log holds no more sequence numbers than fit between the watermarks",
        "Castro and Liskov §4.2, §4.3",
    ),
];

/// An invariant that each correct replica keeps by itself, however many others are Byzantine.
const fn local_rule(
    begin: fn() -> Past,
    name: &'static str,
    words: &'static str,
    source: &'static str,
) -> Invariant<Past> {
    invariant(|_, past: &Past| past.violation.clone(), name, words, source).with(begin)
}

/// An invariant that rests on quorums.
const fn rule(
    begin: fn() -> Past,
    name: &'static str,
    words: &'static str,
    source: &'static str,
) -> Invariant<Past> {
    local_rule(begin, name, words, source)
        .assuming("At most f of 3f + 1 replicas are Byzantine", too_many_faults)
}

/// Reports if more replicas have sent false messages than the cluster claims to tolerate. An injected bug
/// that causes this is no excuse: the fuzzer and the model checker must find it.
fn too_many_faults(world: &World<Cluster>, past: &Past) -> Option<String> {
    let config = nodes(world.config());
    let (replicas, f) = (config.replicas, config.faults_max());
    (f < past.liars.count() && !config.breaks(Flaw::TooManyFaults)).then(|| {
        let names = world.config().roster.names(past.liars.iter());
        format!("More than f replicas are Byzantine: {names}. With {replicas} replicas, f is {f} (Castro and Liskov §3).")
    })
}
