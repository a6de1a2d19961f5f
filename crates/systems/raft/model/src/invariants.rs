//! The invariants of the store, which its clients rely on. Those of Raft are in `raft-view`.

mod acknowledged;
mod exactly_once;
mod reads;

use std::rc::Rc;

use raft_view::{Changes, LOG, OUTPUT, touched_server};
use sim::{Event, World};
use system_api::{Cluster, Node};
use verify::{ChangeSet, Monitor};

use crate::acked_writes::AckedWrites;
use crate::config::ClusterConfig;
use crate::system::RaftKv;

/// One monitor for each invariant, in the order of the page.
pub(crate) fn all(config: &ClusterConfig) -> Vec<Box<dyn Monitor<Cluster>>> {
    let mut all = raft_view::monitors::<RaftKv>();
    all.push(Box::new(acknowledged::AcknowledgedWrites::default()));
    // Without sessions, requests may be applied twice.
    if config.store.workload.sessions {
        all.push(Box::new(exactly_once::ExactlyOnce::default()));
    }
    // Log reads are ordinary entries, and local reads may be stale.
    if matches!(config.store.workload.reads, kv_server::How::ReadIndex | kv_server::How::Lease) {
        all.push(Box::new(reads::FreshReads::default()));
    }
    all
}

/// The guarantees that the settings give up, and that no monitor therefore checks.
pub(crate) fn unchecked(config: &ClusterConfig, observed: Option<&Observed>) -> Vec<&'static str> {
    let workload = &config.store.workload;
    let stale = "Fresh reads, because local reads may be stale (Raft thesis §6.4)";
    let twice = "Exactly once, because without sessions a duplicated request may be applied twice \
        (Raft thesis §6.3)";
    let may_repeat = !workload.sessions && observed.is_some_and(|it| it.has_duplicates);
    (workload.reads == kv_server::How::Local)
        .then_some(stale)
        .into_iter()
        .chain(may_repeat.then_some(twice))
        .collect()
}

/// What is remembered of past steps beside the monitors.
#[derive(Clone, Debug, Default)]
pub(crate) struct Observed {
    changes: Changes<RaftKv>,
    /// Whether the network has duplicated a message.
    has_duplicates: bool,
    pub(crate) acked_writes: Rc<AckedWrites>,
}

impl Observed {
    /// Records a step, and returns the parts of the state that it changed.
    pub(crate) fn step(&mut self, world: &World<Cluster>, events: &[Event<Node>]) -> ChangeSet {
        let changed = self.changes.of_step(world, events);
        // A server answers a write when it applies it or, with an injected bug, appends it.
        if changed.meets(OUTPUT.and(LOG)) {
            let server = touched_server::<RaftKv>(world, events).map(|(_, raft)| raft);
            AckedWrites::observe(&mut self.acked_writes, server, events);
        }
        self.has_duplicates |=
            events.iter().any(|it| matches!(it, Event::Sent(id) if 0 < id.copy()));
        changed
    }
}
