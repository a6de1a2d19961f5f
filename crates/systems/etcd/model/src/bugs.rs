//! The injected bugs: four in members, two in the client, and four in the recipes.

use view_model::Flaw;

use crate::invariants::{
    LEASE_DURATION, LEASE_RENEWAL, LINEARIZABILITY, LOCK_OWNERSHIP, MUTUAL_EXCLUSION,
    NO_LOST_WAKEUP, NO_ORPHANED_LOCK, SINGLE_WAKEUP, WATCH_GUARANTEES,
};

pub(crate) const BUGS: &[Flaw] = &[
    Flaw {
        name: "deposed-revokes",
        label: "Let a deposed leader revoke leases",
        instead: "A deposed leader forwards the revocations of the leases that it saw expire.",
        cost: "Clients lose leases that they have been renewing with the new leader.",
        source: "etcd issue 15247",
        breaks: &[LEASE_DURATION],
        needs: &[],
        searched: false,
    },
    Flaw {
        name: "local-read",
        label: "Read without the read index",
        instead: "A member serves linearizable reads from its own store, without asking the leader.",
        cost: "A read at a lagging member misses an acknowledged write.",
        source: "Raft thesis §6.4",
        breaks: &[LINEARIZABILITY, LOCK_OWNERSHIP],
        needs: &[],
        searched: true,
    },
    Flaw {
        name: "failed-txn-revision",
        label: "Add a revision for a failed transaction",
        instead: "A transaction whose comparison fails adds a revision, though it changes no key.",
        cost: "Clients see revisions at which nothing happened.",
        source: "etcd documentation, API",
        breaks: &[LINEARIZABILITY],
        needs: &[],
        searched: false,
    },
    Flaw {
        name: "compacted-delete",
        label: "Drop the tombstone in a compaction",
        instead: "Compaction drops a delete at the compacted revision.",
        cost: "A watch from that revision receives neither the delete nor an error.",
        source: "etcd issue 18089",
        breaks: &[WATCH_GUARANTEES],
        needs: &[],
        searched: false,
    },
    Flaw {
        name: "keep-alive-once",
        label: "Renew a lease only once",
        instead: "A client renews its lease once, and then assumes that it stays alive.",
        cost: "Its lock, leadership or registration ends after one TTL, unnoticed.",
        source: "etcd documentation, API",
        breaks: &[LEASE_RENEWAL],
        needs: &[],
        searched: false,
    },
    Flaw {
        name: "resume-from-now",
        label: "Resume a watch from now",
        instead: "After a disconnection, a client resumes its watch at the member's current revision.",
        cost: "It misses the events in between, or receives events twice.",
        source: "etcd documentation, API guarantees",
        breaks: &[WATCH_GUARANTEES],
        needs: &[],
        searched: false,
    },
    Flaw {
        name: "no-recheck",
        label: "Skip the check after the wait",
        instead: "A waiter becomes the holder without checking that its own key still exists.",
        cost: "A waiter whose lease has expired holds the lock together with the next one.",
        source: "Jepsen, etcd 3.4.3",
        breaks: &[LOCK_OWNERSHIP, MUTUAL_EXCLUSION],
        needs: &[],
        searched: true,
    },
    Flaw {
        name: "watch-from-now",
        label: "Wait with a watch from now",
        instead: "A waiter watches from the current revision, not from the one that it has read.",
        cost: "It misses a deletion in between, and may wait for ever.",
        source: "etcd concurrency package",
        breaks: &[NO_LOST_WAKEUP],
        needs: &[],
        searched: true,
    },
    Flaw {
        name: "herd",
        label: "Let all waiters watch the holder",
        instead: "Every waiter watches the holder's key, not the key directly ahead of its own.",
        cost: "Each release wakes all waiters, though only one can proceed.",
        source: "etcd concurrency package",
        breaks: &[SINGLE_WAKEUP],
        needs: &[("clients", "3")],
        searched: false,
    },
    Flaw {
        name: "put-without-lease",
        label: "Write the lock key without its lease",
        instead: "A new holder writes its key without naming the lease, which detaches the key.",
        cost: "If the holder crashes, its key stays, and the others wait for ever.",
        source: "Vault pull request 2526",
        breaks: &[NO_ORPHANED_LOCK],
        needs: &[],
        searched: false,
    },
];

/// For each bug, the patterns of the notes in which it takes effect.
pub(crate) const NOTES: &[(&str, &[&str])] = &[
    ("deposed-revokes", &["forwarded_proposal origin={self}"]),
    ("local-read", &["replied read=linearizable"]),
    ("failed-txn-revision", &["applied succeeded=false"]),
    ("compacted-delete", &["applied compacted"]),
    ("keep-alive-once", &["session_opened"]),
    ("resume-from-now", &["watch_requested resumed=true"]),
    ("no-recheck", &["acquired"]),
    ("watch-from-now", &["waiting"]),
    ("herd", &["waiting"]),
    ("put-without-lease", &["proclaimed"]),
];

pub(crate) fn to_core(bug: &Flaw) -> etcd::Bug {
    match bug.name {
        "deposed-revokes" => etcd::Bug::DeposedLeaderRevokes,
        "local-read" => etcd::Bug::LocalRead,
        "failed-txn-revision" => etcd::Bug::FailedTxnAddsRevision,
        "compacted-delete" => etcd::Bug::TombstoneCompacted,
        "keep-alive-once" => etcd::Bug::KeepAliveOnce,
        "resume-from-now" => etcd::Bug::ResumeFromNow,
        "no-recheck" => etcd::Bug::NoRecheck,
        "watch-from-now" => etcd::Bug::WatchFromNow,
        "herd" => etcd::Bug::Herd,
        "put-without-lease" => etcd::Bug::PutWithoutLease,
        other => unreachable!("unknown bug {other}"),
    }
}
