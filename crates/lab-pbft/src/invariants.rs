//! The invariants of PBFT, checked after every step, over all replicas that have never lied.
//!
//! A replica that has lied once stays out, because what it told before stays told.

use lab::kit::{Cluster, Invariant, invariant};
use pbft::Flaw;
use sim::World;

use crate::past::{Past, Rule};
use crate::system::nodes;

/// All invariants, in the order of the page.
pub(crate) const ALL: &[Invariant<Past>] = &[
    rule(
        || Past::of(Rule::Agreement),
        "Agreement",
        "No two requests are committed under one number",
        "OSDI 1999, 4.2, 4.4",
    ),
    rule(
        || Past::of(Rule::Order),
        "Same order",
        "All execute the same request under one number",
        "OSDI 1999, 4.2",
    ),
    rule(
        || Past::of(Rule::Once),
        "Exactly once",
        "No request is executed under two numbers",
        "OSDI 1999, 4.1",
    ),
    rule(
        || Past::of(Rule::Requests),
        "Only requests",
        "Only what a client has asked for is executed",
        "OSDI 1999, 4.2",
    ),
    rule(
        || Past::of(Rule::Result),
        "One result",
        "A request has the same answer at all replicas",
        "OSDI 1999, 3, 4.2",
    ),
    rule(
        || Past::of(Rule::Answers),
        "True answers",
        "A client believes only what a replica that does not lie answers",
        "OSDI 1999, 4.1",
    ),
    rule(
        || Past::of(Rule::RealTime),
        "Real-time order",
        "A request that is sent after an answer is executed later",
        "OSDI 1999, 3",
    ),
    rule(
        || Past::of(Rule::States),
        "Equal states",
        "All have the same state at a checkpoint",
        "OSDI 1999, 4.3",
    ),
    rule(
        || Past::of(Rule::Certificates),
        "One certificate",
        "No two requests are prepared under one number in one view",
        "OSDI 1999, 4.2",
    ),
    rule(
        || Past::of(Rule::Votes),
        "One vote",
        "No replica votes for two requests under one number in one view",
        "OSDI 1999, 4.2",
    ),
    rule(
        || Past::of(Rule::Logs),
        "Bounded logs",
        "No log has more numbers than fit between the watermarks",
        "OSDI 1999, 4.2, 4.3",
    ),
];

/// An invariant that the past shows alone.
const fn rule(
    begin: fn() -> Past,
    name: &'static str,
    words: &'static str,
    source: &'static str,
) -> Invariant<Past> {
    invariant(|_, past: &Past| past.violation.clone(), name, words, source)
        .with(begin)
        .assuming("At most f of 3f + 1 replicas are Byzantine", too_many_faults)
}

/// Says so if more replicas have been Byzantine than the cluster claims to tolerate. An injected bug
/// that causes this is no excuse: the fuzzer and the model checker must find it.
fn too_many_faults(world: &World<Cluster>, past: &Past) -> Option<String> {
    let config = nodes(world.config());
    let (replicas, f) = (config.replicas, config.faults_max());
    (f < past.byzantine.count() && !config.breaks(Flaw::TooManyFaults)).then(|| {
        let names = world.config().roster.names(past.byzantine.iter());
        format!("More than f replicas are Byzantine: {names}. With {replicas} replicas, f is {f} (Castro and Liskov §3).")
    })
}
