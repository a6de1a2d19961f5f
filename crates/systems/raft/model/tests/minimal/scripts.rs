//! Hand-written minimal counterexamples for bugs that the default model check does not find.

use super::model_checked::{ELECT_S1, ELECT_S2, Steps};

/// A cluster with an injected bug, and the steps that make it violate an invariant.
pub(crate) struct Script {
    pub(crate) bug: &'static str,
    pub(crate) invariant: &'static str,
    /// Settings besides the bug.
    pub(crate) settings: &'static [(&'static str, &'static str)],
    pub(crate) steps: Steps,
}

pub(crate) const SCRIPTS: &[Script] = &[
    Script {
        bug: "old-term-commit",
        invariant: "Leader Completeness",
        settings: &[("servers", "3"), ("clients", "0"), ("batch", "1")],
        steps: &[
            // Figure 8, with no-ops as entries: s1 leads term 1 and sends its entry to no follower.
            ELECT_S1,
            // s2 leads term 2 by the vote of s3, and sends its own entry to no follower.
            ELECT_S2,
            // s1 learns of term 2, and leads term 3 by the vote of s3.
            &[
                "deliver s2>s1#2",
                "timeout s1 election",
                "sync s1",
                "sync s1",
                "deliver s1>s3#3",
                "sync s3",
                "deliver s3>s1#1",
            ],
            // s3 lacks the entry of term 1. It gets that entry alone, and the copy is counted.
            &[
                "deliver s1>s3#4",
                "deliver s3>s1#2",
                "deliver s1>s3#5",
                "sync s3",
                "deliver s3>s1#3",
            ],
            // s2 has an entry of a later term, so s3 votes for it. But s2 lacks the committed one.
            &[
                "deliver s1>s2#4",
                "timeout s2 election",
                "sync s2",
                "sync s2",
                "deliver s2>s3#3",
                "sync s3",
                "deliver s3>s2#2",
            ],
        ],
    },
    Script {
        bug: "longer-log-only",
        invariant: "Leader Completeness",
        settings: &[("servers", "3"), ("clients", "0")],
        steps: &[
            // s1 leads term 1 and sends its entry to no follower.
            ELECT_S1,
            // s2 leads term 2 by the vote of s3, and commits its own entry with it.
            ELECT_S2,
            &["sync s2", "deliver s2>s3#2", "sync s3", "deliver s3>s2#2"],
            // s1 learns of term 2; its log is as long as that of s3, which votes for it.
            &[
                "deliver s2>s1#2",
                "timeout s1 election",
                "sync s1",
                "sync s1",
                "deliver s1>s3#3",
                "sync s3",
                "deliver s3>s1#1",
            ],
        ],
    },
    Script {
        bug: "votes-counted-twice",
        invariant: "Leader Completeness",
        settings: &[("clients", "0")],
        steps: &[
            // s1 leads term 1 by the vote of s2, which arrives twice.
            &[
                "timeout s1 election",
                "sync s1",
                "deliver s1>s2#1",
                "sync s2",
                "duplicate s2>s1#1",
                "deliver s2>s1#1",
                "deliver s2>s1#1.1",
            ],
            // It commits its entry with s3 and s4.
            &[
                "sync s1",
                "deliver s1>s3#2",
                "sync s3",
                "deliver s3>s1#1",
                "deliver s1>s4#2",
                "sync s4",
                "deliver s4>s1#1",
            ],
            // s2 lacks that entry, and leads term 2 by the vote of s5, counted twice.
            &[
                "timeout s2 election",
                "sync s2",
                "deliver s2>s5#1",
                "sync s5",
                "duplicate s5>s2#1",
                "deliver s5>s2#1",
                "deliver s5>s2#1.1",
            ],
        ],
    },
    Script {
        bug: "repeat-applied",
        invariant: "Exactly once",
        settings: &[
            ("servers", "1"),
            ("clients", "1"),
            ("think", "off"),
            ("noop", "off"),
            ("sessions", "on"),
        ],
        steps: &[
            &["timeout s1 election", "sync s1"],
            // c1 opens a session, and then sends its request.
            &["c1 put x 1 to s1", "deliver c1>s1#1", "sync s1", "deliver s1>c1#1"],
            // The request arrives twice, and is in the log twice.
            &["duplicate c1>s1#2", "deliver c1>s1#2", "deliver c1>s1#2.1", "sync s1", "sync s1"],
        ],
    },
    Script {
        bug: "change-without-own-commit",
        invariant: "Leader Completeness",
        settings: &[("servers", "2"), ("spare", "1"), ("clients", "0"), ("noop", "off")],
        steps: &[
            // s1 leads two servers in term 1 and adds s3. Only s3 receives the entry; s1 loses the
            // entry.
            ELECT_S1,
            &[
                "member add s3 to s1",
                "deliver s1>s3#1",
                "sync s3",
                "deliver s3>s1#1",
                "power off s1",
                "restart s1",
                "deliver s1>s3#2",
            ],
            // s1 leads term 2 and removes s2. Now it is a majority alone, and commits that.
            &[
                "timeout s1 election",
                "sync s1",
                "deliver s1>s2#4",
                "sync s2",
                "deliver s2>s1#2",
                "member remove s2 to s1",
                "sync s1",
            ],
            // s2 and s3 are a majority of three, and s3 leads term 3 without that entry.
            &[
                "timeout s3 election",
                "timeout s3 election",
                "sync s3",
                "sync s3",
                "deliver s3>s2#2",
                "sync s2",
                "deliver s2>s3#1",
            ],
        ],
    },
    Script {
        bug: "union-majority",
        invariant: "Durable before committed",
        settings: &[("servers", "1"), ("spare", "2"), ("clients", "0")],
        steps: &[
            // s1 is the only member, and commits its no-op first, since a change waits for that.
            &["timeout s1 election", "sync s1", "sync s1"],
            // s2 and s3 replace s1, and both of them are needed.
            &["member joint s2,s3 to s1"],
            // s2 lacks the no-op, refuses, and gets both entries: s1 and s2 are two of all three.
            &[
                "deliver s1>s2#1",
                "sync s1",
                "sync s2",
                "deliver s2>s1#1",
                "deliver s1>s2#2",
                "sync s2",
                "deliver s2>s1#2",
            ],
        ],
    },
    Script {
        bug: "read-without-own-commit",
        invariant: "Fresh reads",
        settings: &[("servers", "1"), ("clients", "1"), ("think", "off"), ("reads", "read-index")],
        steps: &[
            &["timeout s1 election", "sync s1"],
            // c1's write is acknowledged.
            &["c1 put x 1 to s1", "deliver c1>s1#1", "sync s1", "sync s1", "deliver s1>c1#1"],
            // s1 restarts, and knows no committed entry before its no-op is committed.
            &[
                "crash s1",
                "restart s1",
                "timeout s1 election",
                "sync s1",
                "c1 get x to s1",
                "deliver c1>s1#2",
            ],
        ],
    },
    Script {
        bug: "suffix-dropped",
        invariant: "Durable before committed",
        settings: &[
            ("servers", "3"),
            ("clients", "0"),
            ("membership", "etcd"),
            ("snapshot-count", "1"),
        ],
        steps: &[
            // s1 leads, and sends both others its no-op and a change of members together.
            ELECT_S1,
            &["member remove s1 to s1", "timeout s1 heartbeat"],
            // s1 commits the no-op with s3, and then has a snapshot of it.
            &["deliver s1>s3#3", "sync s3", "deliver s3>s1#1", "sync s1"],
            // s2 gets the snapshot, since it has not replied. Its acknowledgement of both entries
            // is delayed.
            &[
                "timeout s1 heartbeat",
                "deliver s1>s2#3",
                "deliver s1>s2#4",
                "sync s2",
                "crash s2",
                "deliver s2>s1#2",
            ],
        ],
    },
    Script {
        bug: "sessions-not-saved",
        invariant: "State Machine Safety",
        settings: &[
            ("servers", "1"),
            ("clients", "1"),
            ("think", "off"),
            ("sessions", "on"),
            ("snapshot-count", "1"),
        ],
        steps: &[
            &["timeout s1 election", "sync s1"],
            // c1 opens a session, and s1 saves a snapshot after that.
            &[
                "c1 put x 1 to s1",
                "deliver c1>s1#1",
                "sync s1",
                "sync s1",
                "deliver s1>c1#1",
                "deliver c1>s1#2",
                "sync s1",
                "sync s1",
            ],
            // The request is applied, but the snapshot after it is lost. After the restart it is
            // applied again, to the state of the first snapshot.
            &["power off s1", "restart s1", "timeout s1 election", "sync s1", "sync s1"],
        ],
    },
];
