//! The injected bugs. Those about restarts, clocks, fencing and `WAIT` defeat a configured
//! safeguard. Without that safeguard, the same failure is an expected violation.

use view_model::Bug;

use crate::invariants::{MUTUAL_EXCLUSION, NO_ORPHANED_LOCK, NO_STALE_WRITE, OWNERSHIP};

view_model::bugs! {
    type Variant = redis::Bug;

    (redis::Bug::PlainDel, ["deleted"]) => Bug {
        name: "plain-del",
        label: "Release with DEL",
        behaviour: "A client deletes the lock without comparing its token.",
        harm: "A client whose lock has expired deletes the next holder's lock.",
        source: "Distributed Locks with Redis",
        violates: &[OWNERSHIP],
        needs: &[],
        found_by_model_check: true,
    },
    (redis::Bug::GetThenDel, ["deleted"]) => Bug {
        name: "get-then-del",
        label: "Release with GET, then DEL",
        behaviour: "A client compares the token with GET, and deletes in a second command.",
        harm: "The lock can expire and change hands between the two commands.",
        source: "Distributed Locks with Redis",
        violates: &[OWNERSHIP],
        needs: &[],
        found_by_model_check: true,
    },
    (redis::Bug::FullValidity, ["acquired", "extended"]) => Bug {
        name: "full-validity",
        label: "Ignore the time spent acquiring",
        behaviour: "A client counts the whole TTL from the last reply, without elapsed time or drift.",
        harm: "After a slow reply, it relies on keys that have already expired.",
        source: "Distributed Locks with Redis, steps 3 and 4",
        violates: &[MUTUAL_EXCLUSION],
        needs: &[],
        found_by_model_check: false,
    },
    (redis::Bug::NoRestartDelay, ["restarted"]) => Bug {
        name: "no-restart-delay",
        label: "Skip the restart delay",
        behaviour: "A server without persistence accepts commands immediately after a restart.",
        harm: "A restarted server grants a lock that it has forgotten to a second client.",
        source: "Distributed Locks with Redis, crash recovery",
        violates: &[MUTUAL_EXCLUSION],
        needs: &[("persistence", "off"), ("ttl", "10s"), ("restart-delay", "11s")],
        found_by_model_check: true,
    },
    (redis::Bug::WallClockExpiry, ["expired"]) => Bug {
        name: "wall-clock-expiry",
        label: "Let a clock jump expire the lock",
        behaviour: "Keys expire by the wall clock, although monotonic expiry is configured.",
        harm: "A clock jump frees the lock while its holder still relies on it.",
        source: "antirez, Is Redlock safe?",
        violates: &[MUTUAL_EXCLUSION],
        needs: &[("expiry-clock", "monotonic")],
        found_by_model_check: false,
    },
    (redis::Bug::FenceUnchecked, ["write-accepted"]) => Bug {
        name: "fence-unchecked",
        label: "Storage ignores fencing tokens",
        behaviour: "The storage accepts a write without comparing its fencing token.",
        harm: "A holder that was paused overwrites the next holder's data.",
        source: "Kleppmann, How to do distributed locking",
        violates: &[NO_STALE_WRITE],
        needs: &[("deployment", "single"), ("servers", "auto"), ("fencing", "on")],
        found_by_model_check: true,
    },
    (redis::Bug::WaitIgnored, ["waited"]) => Bug {
        name: "wait-ignored",
        label: "Ignore the result of WAIT",
        behaviour: "A client takes the lock even if WAIT reports too few replicas.",
        harm: "A failover promotes a replica without the lock, which grants it again.",
        source: "Redis documentation, WAIT",
        violates: &[MUTUAL_EXCLUSION],
        needs: &[("deployment", "sentinel"), ("servers", "auto"), ("wait-replicas", "1")],
        found_by_model_check: false,
    },
    (redis::Bug::OrphanWatchdog, ["ended why=interrupted"]) => Bug {
        name: "orphan-watchdog",
        label: "Watchdog outlives its worker",
        behaviour: "An interrupted worker neither releases the lock nor stops its watchdog.",
        harm: "The watchdog renews a lock that nobody uses, and blocks all other clients.",
        source: "Redisson issue 2714",
        violates: &[NO_ORPHANED_LOCK],
        needs: &[("watchdog", "on")],
        found_by_model_check: false,
    },
    (redis::Bug::ExpiryIgnored, ["expired"]) => Bug {
        name: "expiry-ignored",
        label: "Keep working after the lock expires",
        behaviour: "A worker never checks its validity time, and continues until its work is done.",
        harm: "Work that outlasts the TTL overlaps with that of the next holder.",
        source: "Distributed Locks with Redis, safety arguments",
        violates: &[MUTUAL_EXCLUSION],
        needs: &[("watchdog", "off"), ("ttl", "5s"), ("work", "8s")],
        found_by_model_check: false,
    },
}
