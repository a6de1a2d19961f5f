//! The released runs whose digests or stops have changed, because a release had a bug.

/// A correction of behaviour, and the runs that it changes.
pub(super) struct Correction {
    /// The correct behaviour.
    pub(super) reason: &'static str,
    /// The released and the current digest of each run.
    pub(super) digests: &'static [(&'static str, &'static str)],
}

/// A built-in scenario whose script has changed. Its released file is checked as it was.
pub(super) struct Rewritten {
    pub(super) name: &'static str,
    pub(super) reason: &'static str,
    /// The digests of the current file.
    pub(super) digests: &'static [&'static str],
}

/// A slide of a released talk whose generated stops have changed.
pub(super) struct GeneratedStops {
    /// The name of the talk and the id of the slide: `two-leaders/a-cluster-of-five`.
    pub(super) slide: &'static str,
    pub(super) reason: &'static str,
    /// The time of each generated stop in this version.
    pub(super) times_us: &'static [u64],
}

/// The expected digest of a released run in this version.
pub(crate) fn current_digest(released: &str) -> &str {
    let mut corrected = CORRECTIONS.iter().flat_map(|correction| correction.digests);
    corrected.find(|(digest, _)| *digest == released).map_or(released, |(_, current)| current)
}

pub(super) const CORRECTIONS: &[Correction] = &[
    Correction {
        reason: "an input that is due at a paused node after it resumes keeps its time",
        digests: &[
            ("ccc343c84ad9f4b2", "2b63e8f62effd01a"), // run-2
            ("b0bf442a5daba4e7", "b8e04cff9a14cbbf"), // run-18
            ("3985dbd123334601", "2babcb35b8cd3331"), // run-22
        ],
    },
    Correction {
        reason: "a Raft server that has not voted in its term grants a pre-vote in it",
        digests: &[
            ("a3e9270d151d02a3", "1c8416a33acb9506"), // flaw-learner-refuses-vote
            ("1fe19c8095430428", "116ab1d037d55941"), // flaw-pre-vote-counted
        ],
    },
    Correction {
        reason: "after four timeouts a client prefers the servers that it has not tried",
        digests: &[
            ("36ecc7bc03022c70", "0b06eb494f6e80a7"), // run-24
            ("4220d112bb3730a0", "b94eb538255896f0"), // flaw-suffix-dropped
        ],
    },
    Correction {
        reason: "a Multi-Paxos server saves a checkpoint when new members take over",
        digests: &[
            ("a76803681628e931", "780fe237bd847a01"), // new-members
            ("6819c6e66821a1d0", "7f48331277764423"), // members-at-once
        ],
    },
    Correction {
        reason: "a restarted etcd member serves no client until it has joined the cluster",
        digests: &[
            ("12014a2c6e3b96a5", "f413bca1e35c3e8e"), // etcd-faults-3
            ("9f0af0651232bf5e", "93bcae4472f4ed76"), // etcd-faults-9
            ("083cba7d8af282bc", "c403172f7def61da"), // etcd-faults-11
            ("e134870744afde16", "e250d9c9d1b33af5"), // etcd-faults-13
            ("a712ea4407b97646", "0c6744f3d36169f6"), // etcd-faults-19
        ],
    },
    Correction {
        reason: "etcd adds a member only after 5 s of connection to every voter",
        digests: &[("fe1dc19819b421ea", "c9c9039790fe10df")], // replace-member
    },
    Correction {
        reason: "a Sentinel asks for votes within a tick, and postpones only its next attempt at random",
        digests: &[
            ("49b957539f62f4ad", "d84dd4990e2efde3"), // failover-loses-lock
            ("cd5dc7409054f11a", "e860f04693eae123"), // wait-for-replicas
            ("d7f234e53385e0e3", "99f84c7c863ce57f"), // fence-goes-back
            ("526ed35ae2fe0a91", "fc505f86609dfaf9"), // wait-ignored
            ("a8f75da799bfba33", "0e4eae17e35053bd"), // redis-bug-wait-ignored
            ("4137c9767481f49d", "9520ceeee7842750"), // redis-faults-13
        ],
    },
    Correction {
        reason: "a Sentinel asks for votes within a tick, and demotes a returning master after 10 s",
        digests: &[
            ("1c86e842aa2f7925", "a6bd61f855327124"), // split-brain
            ("fdef54cbdc4129e2", "f8a38e955a84d635"), // min-replicas
            ("d20dc0b6af03474d", "96f0f64d8f166027"), // restart-after-failover
        ],
    },
    Correction {
        reason: "ZooKeeper stores the data that its real client would, and refuses a set without data",
        digests: &[
            ("11343b2c288727f4", "571b2c444ecdd1f3"), // zookeeper-quoted-spaces
            ("9d9286d071e8481f", "2a7a451717a79a04"), // zookeeper-set-version
            ("df5e7c32f06fd919", "c0e4daf9eb86d18a"), // zookeeper-set-nothing
        ],
    },
];

/// The released digests of the runs in which a correction refuses an action, so that they have no
/// verdict: `replace-member` and `zookeeper-set-nothing`.
pub(super) const WITHOUT_VERDICT: &[&str] = &["fe1dc19819b421ea", "df5e7c32f06fd919"];

pub(super) const REWRITTEN: &[Rewritten] = &[
    Rewritten {
        name: "replace-member",
        reason: "it adds the member again once etcd accepts that",
        digests: &["d9a273be7543dcf0"],
    },
    Rewritten {
        name: "restart-after-failover",
        reason: "it lasts until the old master is demoted",
        digests: &["023714b0a4b3ced1"],
    },
];

const FIRST_HEARTBEAT: &str = "its stop is at the first heartbeat after the fault, not at the last";

pub(super) const GENERATED_STOPS: &[GeneratedStops] = &[
    GeneratedStops {
        slide: "fault-in-a-new-run/a-cluster-of-five",
        reason: FIRST_HEARTBEAT,
        times_us: &[500_000, 525_446, 950_000],
    },
    GeneratedStops {
        slide: "fault-in-a-comparison/three-servers-vs-five",
        reason: FIRST_HEARTBEAT,
        times_us: &[450_000, 482_729, 483_257, 900_000],
    },
];
