//! The metrics of a lock. The common request metrics count acquire calls.

use lab::Counter;
use lab::kit::{self, Node};
use redis::{ClientNote, Note, ServerNote};
use sim::Event;
use storage::Outcome;

use crate::invariants::{MUTUAL_EXCLUSION, NO_STALE_WRITE};
use crate::ledger::Ledger;

pub(crate) const ALL: &[Counter] = &[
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
];

pub(crate) fn count(ledger: Option<&Ledger>, events: &[Event<Node>], totals: &mut [u64]) {
    let [attempts, acquisitions, overlaps, stale, fenced, lost] = totals else {
        unreachable!("there is one total for each counter");
    };
    let violations = |invariant| u64::from(ledger.and_then(|it| it.finding(invariant)).is_some());
    for (_, note) in kit::notes(events) {
        match note {
            Note::Client(ClientNote::Attempting(..)) => *attempts += 1,
            Note::Client(ClientNote::Acquired { .. }) => {
                *acquisitions += 1;
                *overlaps += violations(MUTUAL_EXCLUSION);
            }
            Note::Storage(_, Outcome::Accepted) => *stale += violations(NO_STALE_WRITE),
            Note::Storage(_, Outcome::Rejected { .. }) => *fenced += 1,
            Note::Server(ServerNote::Resynced { discarded, .. }) => *lost += discarded,
            Note::Server(_) | Note::Sentinel(_) | Note::Client(_) => {}
        }
    }
}
