//! The injected bugs. Those about restarts, clocks, fencing and `WAIT` defeat a configured
//! safeguard. Without that safeguard, the same failure is an expected violation.

use view_model::Flaw;

use crate::invariants::{MUTUAL_EXCLUSION, NO_ORPHANED_LOCK, NO_STALE_WRITE, OWNERSHIP};

pub(crate) const BUGS: &[Flaw] = &[
    Flaw {
        name: "plain-del",
        label: "Release with DEL",
        instead: "A client deletes the lock without comparing its token.",
        cost: "A client whose lock has expired deletes the next holder's lock.",
        source: "Distributed Locks with Redis",
        breaks: &[OWNERSHIP],
        needs: &[],
        searched: true,
    },
    Flaw {
        name: "get-then-del",
        label: "Release with GET, then DEL",
        instead: "A client compares the token with GET, and deletes in a second command.",
        cost: "The lock can expire and change hands between the two commands.",
        source: "Distributed Locks with Redis",
        breaks: &[OWNERSHIP],
        needs: &[],
        searched: true,
    },
    Flaw {
        name: "full-validity",
        label: "Ignore the time spent acquiring",
        instead: "A client counts the whole TTL from the last reply, without elapsed time or drift.",
        cost: "After a slow reply, it relies on keys that have already expired.",
        source: "Distributed Locks with Redis, steps 3 and 4",
        breaks: &[MUTUAL_EXCLUSION],
        needs: &[],
        searched: false,
    },
    Flaw {
        name: "no-restart-delay",
        label: "Skip the restart delay",
        instead: "A server without persistence accepts commands immediately after a restart.",
        cost: "It grants a lock that it has forgotten to a second client.",
        source: "Distributed Locks with Redis, crash recovery",
        breaks: &[MUTUAL_EXCLUSION],
        needs: &[("persistence", "off"), ("ttl", "10s"), ("restart-delay", "11s")],
        searched: true,
    },
    Flaw {
        name: "wall-clock-expiry",
        label: "Let a clock jump expire the lock",
        instead: "Keys expire by the wall clock, although monotonic expiry is configured.",
        cost: "A clock jump frees the lock while its holder still relies on it.",
        source: "antirez, Is Redlock safe?",
        breaks: &[MUTUAL_EXCLUSION],
        needs: &[("expiry-clock", "monotonic")],
        searched: false,
    },
    Flaw {
        name: "fence-unchecked",
        label: "Storage ignores fencing tokens",
        instead: "The storage accepts a write without comparing its fencing token.",
        cost: "A holder that was paused overwrites the next holder's data.",
        source: "Kleppmann, How to do distributed locking",
        breaks: &[NO_STALE_WRITE],
        needs: &[("deployment", "single"), ("servers", "auto"), ("fencing", "on")],
        searched: true,
    },
    Flaw {
        name: "wait-ignored",
        label: "Ignore the result of WAIT",
        instead: "A client takes the lock even if WAIT reports too few replicas.",
        cost: "A failover promotes a replica without the lock, which grants it again.",
        source: "Redis documentation, WAIT",
        breaks: &[MUTUAL_EXCLUSION],
        needs: &[("deployment", "sentinel"), ("servers", "auto"), ("wait-replicas", "1")],
        searched: false,
    },
    Flaw {
        name: "orphan-watchdog",
        label: "Watchdog outlives its worker",
        instead: "An interrupted worker neither releases the lock nor stops its watchdog.",
        cost: "The watchdog renews a lock that nobody uses, and blocks all other clients.",
        source: "Redisson issue 2714",
        breaks: &[NO_ORPHANED_LOCK],
        needs: &[("watchdog", "on")],
        searched: false,
    },
    Flaw {
        name: "expiry-ignored",
        label: "Keep working after the lock expires",
        instead: "A worker never checks its validity time, and continues until its work is done.",
        cost: "Work that outlasts the TTL overlaps with that of the next holder.",
        source: "Distributed Locks with Redis, safety arguments",
        breaks: &[MUTUAL_EXCLUSION],
        needs: &[("watchdog", "off"), ("ttl", "5s"), ("work", "8s")],
        searched: false,
    },
];

/// For each bug, the notes that show its effect.
pub(crate) const NOTES: &[(&str, &[&str])] = &[
    ("plain-del", &["deleted"]),
    ("get-then-del", &["deleted"]),
    ("full-validity", &["acquired", "extended"]),
    ("no-restart-delay", &["restarted"]),
    ("wall-clock-expiry", &["expired"]),
    ("fence-unchecked", &["write-accepted"]),
    ("wait-ignored", &["waited"]),
    ("orphan-watchdog", &["ended why=interrupted"]),
    ("expiry-ignored", &["expired"]),
];

pub(crate) fn kind(bug: &Flaw) -> redis::Bug {
    match bug.name {
        "plain-del" => redis::Bug::PlainDel,
        "get-then-del" => redis::Bug::GetThenDel,
        "full-validity" => redis::Bug::FullValidity,
        "no-restart-delay" => redis::Bug::NoRestartDelay,
        "wall-clock-expiry" => redis::Bug::WallClockExpiry,
        "fence-unchecked" => redis::Bug::FenceUnchecked,
        "wait-ignored" => redis::Bug::WaitIgnored,
        "orphan-watchdog" => redis::Bug::OrphanWatchdog,
        "expiry-ignored" => redis::Bug::ExpiryIgnored,
        other => unreachable!("{other} is not in the table"),
    }
}
