//! Hand-written minimal counterexamples for the bugs that the model checker finds.

/// The steps of a counterexample, in phases.
pub(crate) type Steps = &'static [&'static [&'static str]];

/// s1 wins term 1 with the vote of s2.
pub(crate) const ELECT_S1: &[&str] =
    &["timeout s1 election", "sync s1", "deliver s1>s2#1", "sync s2", "deliver s2>s1#1"];
/// s2 then wins term 2 with the vote of s3.
pub(crate) const ELECT_S2: &[&str] =
    &["timeout s2 election", "sync s2", "deliver s2>s3#1", "sync s3", "deliver s3>s2#1"];

/// Each bug, the invariant that it violates, and a shortest sequence of steps that does so.
pub(crate) const FAST: &[(&str, &str, Steps)] = &[
    (
        "vote-not-durable",
        "One vote per term",
        &[&[
            "timeout s1 election",
            "deliver s1>s2#1",
            "power off s2",
            "restart s2",
            "timeout s2 election",
        ]],
    ),
    (
        "commit-past-match",
        "State Machine Safety",
        &[
            // s1 leads term 1 and stores an entry that no other server gets.
            ELECT_S1,
            // s2 and s3 are in term 2, and commit another entry at its index.
            ELECT_S2,
            &["sync s2", "deliver s2>s3#2", "sync s3", "deliver s3>s2#2"],
            // A heartbeat carries the commit index, but matches nothing in the log of s1.
            &["timeout s2 heartbeat", "deliver s2>s1#4"],
        ],
    ),
    (
        "truncate-always",
        "Durable before committed",
        &[
            ELECT_S1,
            &[
                "sync s1",
                "deliver s1>s2#2",
                "timeout s1 heartbeat",
                "deliver s1>s2#3",
                "sync s2",
                "sync s2",
                "deliver s2>s1#2",
            ],
        ],
    ),
    ("half-quorum", "Durable before committed", &[&["timeout s1 election", "sync s1", "sync s1"]]),
    (
        "vote-cleared",
        "One vote per term",
        &[
            // s1 leads term 1, in which s3 is a candidate.
            &["timeout s3 election", "sync s3"],
            ELECT_S1,
            // s3 receives a heartbeat and steps down. Then s1 requests the vote that s3 gave
            // itself.
            &["deliver s1>s3#2", "deliver s1>s3#1", "sync s3"],
        ],
    ),
    (
        "pre-vote-counted",
        "Election Safety",
        &[
            // s1 and s2 ask for pre-votes, and everyone would vote for both.
            &[
                "timeout s1 election",
                "deliver s1>s2#1",
                "deliver s1>s3#1",
                "timeout s2 election",
                "deliver s2>s1#2",
                "deliver s2>s3#1",
            ],
            // Each campaigns after one pre-vote, and counts the other one as a vote.
            &[
                "deliver s1>s2#2",
                "deliver s2>s1#1",
                "deliver s3>s1#1",
                "deliver s3>s2#1",
                "sync s1",
                "sync s2",
            ],
        ],
    ),
    (
        "ack-before-disk",
        "Durable before committed",
        &[
            ELECT_S1,
            &["deliver s1>s2#2"],
            // s2 replies before its disk has the entry.
            &["deliver s2>s1#2", "sync s1"],
        ],
    ),
    (
        "answer-before-commit",
        "No lost writes",
        &[
            // s1 leads term 1, and s2 leads term 2 by the vote of s3.
            ELECT_S1,
            ELECT_S2,
            // s1 is unaware of term 2, and acknowledges a write that only it has.
            &["c1 put x 1 to s1", "deliver c1>s1#1", "deliver s1>c1#1"],
        ],
    ),
];

/// The bugs for which a model check takes more than a few seconds.
pub(crate) const SLOW: &[(&str, &str, Steps)] = &[
    (
        "old-append-reply",
        "Durable before committed",
        &[
            // s1 leads term 1; s2 stores its entry, and the reply is delayed.
            ELECT_S1,
            &["deliver s1>s2#2", "sync s2"],
            // s1 loses the entry, leads term 2, and counts the old reply for its new entry.
            &[
                "power off s1",
                "restart s1",
                "timeout s1 election",
                "sync s1",
                "deliver s1>s3#3",
                "sync s3",
                "deliver s3>s1#1",
                "sync s1",
                "deliver s2>s1#2",
            ],
        ],
    ),
    (
        "votes-counted-twice",
        "Election Safety",
        &[&[
            "timeout s1 election",
            "sync s1",
            "deliver s1>s2#1",
            "sync s2",
            "duplicate s2>s1#1",
            "deliver s2>s1#1",
            "deliver s2>s1#1.1",
            "timeout s3 election",
            "sync s3",
            "deliver s3>s4#1",
            "sync s4",
            "duplicate s4>s3#1",
            "deliver s4>s3#1",
            "deliver s4>s3#1.1",
        ]],
    ),
];
