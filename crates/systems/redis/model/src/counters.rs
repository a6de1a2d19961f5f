//! The metrics of a lock. The common request metrics count acquire calls.

use fenced_storage::Outcome;
use redis::{ClientNote, EndReason, Note, Output, ServerNote, Timer};
use sim::{Event, World};
use system_api::{Cluster, Node};
use view_model::{Counter, RequestEvent};

use crate::invariants::{MUTUAL_EXCLUSION, NO_STALE_WRITE};
use crate::lock_history::LockHistory;
use crate::nodes::Nodes;
use crate::system::Redis;

pub(crate) const COUNTERS: &[Counter] = &[
    Counter::total(
        "lock_attempts",
        "Lock attempts",
        "Attempts to acquire the lock, including retries",
    ),
    Counter::total("lock_acquisitions", "Lock acquisitions", "Attempts that succeeded"),
    Counter::total(
        "lock_overlaps",
        "Overlapping holders",
        "Acquisitions while another client acted as the holder",
    ),
    Counter::total(
        "stale_writes",
        "Stale writes",
        "Writes accepted after the write of a later holder",
    ),
    Counter::total(
        "fenced_writes",
        "Fenced writes",
        "Writes that the storage rejected for their token",
    ),
    Counter::total(
        "discarded_writes",
        "Discarded writes",
        "Redis writes lost in full resynchronisations, summed over servers",
    ),
    Counter::total(
        "timed_out_writes",
        "Timed-out writes",
        "Writes that the storage did not answer in time",
    ),
];

pub(crate) fn count(locks: Option<&LockHistory>, events: &[Event<Node>], totals: &mut [u64]) {
    let [attempts, acquisitions, overlaps, stale_writes, fenced, lost, timed_out] = totals else {
        unreachable!("there is one total for each counter");
    };
    let violations = |invariant| u64::from(locks.and_then(|it| it.finding(invariant)).is_some());
    for (_, note) in system_api::notes(events) {
        match note {
            Note::Client(ClientNote::Attempting(..)) => *attempts += 1,
            Note::Client(ClientNote::Acquired { .. }) => {
                *acquisitions += 1;
                *overlaps += violations(MUTUAL_EXCLUSION);
            }
            Note::Storage(_, Outcome::Accepted) => *stale_writes += violations(NO_STALE_WRITE),
            Note::Storage(_, Outcome::Rejected { .. }) => *fenced += 1,
            Note::Server(ServerNote::Resynced { discarded, .. }) => *lost += discarded,
            Note::Client(ClientNote::Ended(EndReason::WriteTimedOut)) => *timed_out += 1,
            Note::Server(_) | Note::Sentinel(_) | Note::Client(_) => {}
        }
    }
}

/// Maps an event to the progress of an attempt to acquire the lock. A busy lock counts as a
/// successful reply while a running client holds it, so contention is not a stall, but an orphaned
/// key is.
pub(crate) fn attempt(world: &World<Cluster>, event: &Event<Node>) -> Option<RequestEvent> {
    if let Event::Output { output, .. } = event {
        return match output.get() {
            Output::Requested(_) => None,
            Output::Acquired(_) => Some(RequestEvent::Succeeded),
            Output::Failed(_) => Some(RequestEvent::Rejected),
        };
    }
    let Event::Note { note, .. } = event else { return None };
    if let Note::Client(ClientNote::Attempting(..)) = note.get() {
        return Some(RequestEvent::Invoked);
    }
    let is_busy = matches!(note.get(), Note::Client(ClientNote::Ended(EndReason::Busy)));
    (is_busy && is_in_use(world)).then_some(RequestEvent::Succeeded)
}

/// Whether a running client holds the lock, or has released it so recently that a reply may still
/// report it as busy.
fn is_in_use(world: &World<Cluster>) -> bool {
    let has_just_released = |id| {
        let mut timers = world.host_of(id).timers.iter();
        let idle_since =
            timers.find(|it| it.timer.get::<Redis>() == Timer::Think).map(|it| it.set_at);
        world.client(id).is_some_and(|client| client.end_reason() == Some(EndReason::Released))
            && idle_since.is_some_and(|since| world.now().0 < since.0 + world.redis().timeout.0)
    };
    world.holders().any(|id| !world.host_of(id).paused)
        || world.redis().client_ids().iter().any(has_just_released)
}
