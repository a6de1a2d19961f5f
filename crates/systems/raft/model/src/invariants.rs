//! The invariants that clients of the key-value store rely on. Raft's own are in `raft-view`.

mod acknowledged;
mod exactly_once;
mod reads;

use std::rc::Rc;

use kv_server::ReadMode;
use protocol::{NodeId, NodeSet};
use raft_view::{Changes, LEADERSHIP, LOG, OUTPUT, touched_server};
use sim::{Event, World};
use system_api::{BOUNDED_DRIFT, Cluster, Events, Invariant, invariant};
use verify::ChangeSet;

use self::acknowledged::AcknowledgedWrites;
use self::exactly_once::ExactlyOnce;
use self::reads::FreshReads;
use crate::acked_writes::AckedWrites;
use crate::config::ClusterConfig;
use crate::system::RaftKv;

/// All invariants, in display order.
pub(crate) fn all(config: &ClusterConfig) -> Vec<Invariant> {
    let mut all = raft_view::invariants::<RaftKv>();
    all.push(
        invariant(
            "No lost writes",
            "Every later leader has every write that was acknowledged to a client",
            "Raft Figure 2, §5.4",
        )
        .with_reply_flaw("can be lost")
        .depends_on(LOG.union(LEADERSHIP).union(OUTPUT))
        .stateful(AcknowledgedWrites::default(), AcknowledgedWrites::check),
    );
    // Without sessions, requests may be applied twice.
    if config.store.workload.sessions {
        all.push(
            invariant(
                "Exactly once",
                "A client request takes effect at most once, however often it is retried",
                "Raft thesis §6.3",
            )
            .with_reply_flaw("applied twice")
            .depends_on(OUTPUT)
            .stateful(ExactlyOnce::default(), ExactlyOnce::check),
        );
    }
    // Log reads are ordinary entries, and local reads may be stale.
    if matches!(config.store.workload.reads, ReadMode::ReadIndex | ReadMode::Lease) {
        all.push(
            invariant(
                "Fresh reads",
                "A read sees every write that completed before the read began",
                "Raft thesis §6.4",
            )
            // A read that bypasses the log changes no state of the server.
            .depends_on(ChangeSet::STEP)
            .assuming(BOUNDED_DRIFT)
            .with_reply_flaw("stale")
            .stateful(FreshReads::default(), FreshReads::check),
        );
    }
    all
}

/// The guarantees that do not hold with these settings, and so are not checked.
pub(crate) fn unchecked(
    config: &ClusterConfig,
    observed: Option<&RaftObservations>,
) -> Vec<&'static str> {
    let workload = &config.store.workload;
    let stale = "Fresh reads, because local reads may be stale (Raft thesis §6.4)";
    let twice = "Exactly once, because without sessions a duplicated request may be applied twice \
        (Raft thesis §6.3)";
    let may_repeat = !workload.sessions && observed.is_some_and(|it| it.has_duplicates);
    let may_be_stale = workload.reads == ReadMode::Local;
    may_be_stale.then_some(stale).into_iter().chain(may_repeat.then_some(twice)).collect()
}

/// How many skipped entries are remembered, to be struck out in the logs.
const SKIPS_MAX: usize = 64;

/// State that is accumulated over a run, apart from that of the invariants.
#[derive(Clone, Debug, Default)]
pub(crate) struct RaftObservations {
    changes: Changes<RaftKv>,
    /// Whether the network has duplicated a message.
    has_duplicates: bool,
    pub(crate) acked_writes: Rc<AckedWrites>,
    /// The indexes of the latest skipped entries, each with the servers that have skipped it. With
    /// an injected bug, the others may have applied it.
    skipped: Rc<Vec<(u64, NodeSet)>>,
}

impl RaftObservations {
    /// Records a step, and returns the parts of the state that it changed.
    pub(crate) fn step(&mut self, world: &World<Cluster>, events: &Events) -> ChangeSet {
        let changed = self.changes.observe(world, events);
        // A server acknowledges a write when it applies it or, with an injected bug, appends it.
        if changed.intersects(OUTPUT.union(LOG)) {
            let server = touched_server::<RaftKv>(world, events).map(|(_, raft)| raft);
            AckedWrites::observe(&mut self.acked_writes, server, events);
            self.record_skips(events);
        }
        self.has_duplicates |=
            events.iter().any(|it| matches!(it, Event::Sent(id) if 0 < id.copy()));
        changed
    }

    /// Whether this server has skipped the entry at this index.
    pub(crate) fn has_skipped(&self, server: NodeId, index: u64) -> bool {
        self.skipped.iter().any(|(at, servers)| *at == index && servers.contains(server))
    }

    fn record_skips(&mut self, events: &Events) {
        for (server, note) in system_api::notes(events) {
            let kv_server::Note::Server(kv_server::ServerNote::Filtered { index, .. }) = note
            else {
                continue;
            };
            let skipped = Rc::make_mut(&mut self.skipped);
            if let Some((_, servers)) = skipped.iter_mut().find(|(at, _)| *at == index.0) {
                servers.insert(server);
            } else {
                if skipped.len() == SKIPS_MAX {
                    skipped.remove(0);
                }
                skipped.push((index.0, NodeSet::from_iter([server])));
            }
        }
    }
}
