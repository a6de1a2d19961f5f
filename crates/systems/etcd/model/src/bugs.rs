//! The injected bugs: four in members, two in the client, and four in the recipes.

use view_model::Bug;

use crate::invariants::{
    LEASE_DURATION, LEASE_RENEWAL, LINEARIZABILITY, LOCK_OWNERSHIP, MUTUAL_EXCLUSION,
    NO_LOST_WAKEUP, NO_ORPHANED_LOCK, SINGLE_WAKEUP, WATCH_GUARANTEES,
};

pub(crate) const BUGS: &[Bug] = &[
    Bug {
        name: "deposed-revokes",
        label: "Let a deposed leader revoke leases",
        behaviour: "A deposed leader forwards the revocations of the leases that it saw expire.",
        harm: "Clients lose leases that they have been renewing with the new leader.",
        source: "etcd issue 15247",
        violates: &[LEASE_DURATION],
        needs: &[],
        found_by_model_check: false,
    },
    Bug {
        name: "local-read",
        label: "Read without the read index",
        behaviour: "A member serves linearizable reads from its own store, without asking the leader.",
        harm: "A read at a lagging member misses an acknowledged write.",
        source: "Raft thesis §6.4",
        violates: &[LINEARIZABILITY, LOCK_OWNERSHIP],
        needs: &[],
        found_by_model_check: true,
    },
    Bug {
        name: "failed-txn-revision",
        label: "Add a revision for a failed transaction",
        behaviour: "A transaction whose comparison fails adds a revision, though it changes no key.",
        harm: "Clients see revisions at which nothing happened.",
        source: "etcd documentation, API",
        violates: &[LINEARIZABILITY],
        needs: &[],
        found_by_model_check: false,
    },
    Bug {
        name: "compacted-delete",
        label: "Drop the tombstone in a compaction",
        behaviour: "Compaction drops a delete at the compacted revision.",
        harm: "A watch from that revision receives neither the delete nor an error.",
        source: "etcd issue 18089",
        violates: &[WATCH_GUARANTEES],
        needs: &[],
        found_by_model_check: false,
    },
    Bug {
        name: "keep-alive-once",
        label: "Renew a lease only once",
        behaviour: "A client renews its lease once, and then assumes that it stays alive.",
        harm: "The client's lock, leadership or registration ends after one TTL, unnoticed.",
        source: "etcd documentation, API",
        violates: &[LEASE_RENEWAL],
        needs: &[],
        found_by_model_check: false,
    },
    Bug {
        name: "resume-from-now",
        label: "Resume a watch from now",
        behaviour: "After a disconnection, a client resumes its watch at the member's current revision.",
        harm: "The client misses the events during its disconnection, or receives events twice.",
        source: "etcd documentation, API guarantees",
        violates: &[WATCH_GUARANTEES],
        needs: &[],
        found_by_model_check: false,
    },
    Bug {
        name: "no-recheck",
        label: "Skip the check after the wait",
        behaviour: "A waiter becomes the holder without checking that its own key still exists.",
        harm: "A waiter whose lease has expired holds the lock together with the next one.",
        source: "Jepsen, etcd 3.4.3",
        violates: &[LOCK_OWNERSHIP, MUTUAL_EXCLUSION],
        needs: &[],
        found_by_model_check: true,
    },
    Bug {
        name: "watch-from-now",
        label: "Wait with a watch from now",
        behaviour: "A waiter watches from the current revision, not from the one that it has read.",
        harm: "A waiter misses a deletion just after its read, and may wait for ever.",
        source: "etcd concurrency package",
        violates: &[NO_LOST_WAKEUP],
        needs: &[],
        found_by_model_check: true,
    },
    Bug {
        name: "herd",
        label: "Let all waiters watch the holder",
        behaviour: "Every waiter watches the holder's key, not the key directly ahead of its own.",
        harm: "Each release wakes all waiters, though only one can proceed.",
        source: "etcd concurrency package",
        violates: &[SINGLE_WAKEUP],
        needs: &[("clients", "3")],
        found_by_model_check: false,
    },
    Bug {
        name: "put-without-lease",
        label: "Write the lock key without its lease",
        behaviour: "A new holder writes its key without naming the lease, which detaches the key.",
        harm: "If the holder crashes, its key stays, and the others wait for ever.",
        source: "Vault pull request 2526",
        violates: &[NO_ORPHANED_LOCK],
        needs: &[],
        found_by_model_check: false,
    },
];

/// For each bug, patterns (a trace code and fields) for the events in which it takes effect.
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

pub(crate) fn to_core(bug: &Bug) -> etcd::Bug {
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
