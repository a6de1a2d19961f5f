//! The free run of the playground. `web/src/workspace/playground/tests/answers.rs` checks its answers.

use system_api::Act::{Crash, Cut, Pause, Press, Resume};
use system_api::Cue::{AfterMs, Leads, Stored, Then};
use system_api::{Experiment, Job, Playground, Switch};

const FENCING: Switch = Switch {
    label: "Fencing",
    key: "fencing",
    on: "on",
    help: "The storage rejects a write with an old token. Redlock supplies none",
    not_with: Some("redlock"),
    coupled: None,
};

pub(crate) const PLAYGROUND: Playground = Playground {
    about: "A Redis lock is a key that expires. Whoever sets it may write to the storage.",
    experiments: EXPERIMENTS,
    // A holder works for most of the TTL, which leaves time to pause it.
    // Each attempt of a waiting client takes a second to watch, so it makes few.
    settings: &[("think", "off"), ("work", "9s"), ("retry-delay", "2s")],
    ready_us: 2_000_000,
    slowdown: 4,
    waits_ms: 7_000,
    sizes: &[("clients", "client")],
    deployment: Some("deployment"),
    switches: &[FENCING, Switch::traffic("2s")],
    opening: &["c1 acquire"],
    jobs: [Job::Press { verb: "acquire", label: "Let {node} lock" }, Job::Pause],
    ..Playground::PLAIN
};

const EXPERIMENTS: &[Experiment] = &[
    Experiment {
        id: "lock",
        task: "Let c1 acquire the lock.",
        question: "Where is the lock kept?",
        settings: &[],
        steps: &[(Then, Press("c1", "acquire"))],
        moment: Leads("c1"),
        answer: "In a key on s1. The key expires after 10 s, unless c1 releases it first.",
    },
    Experiment {
        id: "holder-crash",
        task: "Let c1 acquire the lock, and crash it. Let c2 ask for it.",
        question: "How long does c2 wait?",
        settings: &[],
        steps: &[
            (Then, Press("c1", "acquire")),
            (Leads("c1"), Crash("c1")),
            (Then, Press("c2", "acquire")),
        ],
        moment: Leads("c2"),
        answer: "c2 waited 13 s: 10 s for the key of c1 to expire, and then for its own next attempt.",
    },
    Experiment {
        id: "paused-holder",
        task: "Let c1 acquire the lock, and pause it. Let c2 ask for it.",
        question: "Who holds the lock once c1's key has expired?",
        settings: &[],
        steps: &[
            (Then, Press("c1", "acquire")),
            (Leads("c1"), Pause("c1")),
            (Then, Press("c2", "acquire")),
        ],
        moment: Leads("c2"),
        answer: "c2 takes it 3 s later. The paused c1 believes all along that it still holds the lock.",
    },
    Experiment {
        id: "fencing",
        task: "Switch Fencing on, and do the same. Wait until c2 has written, and resume c1.",
        question: "Can c1 write?",
        settings: &[("fencing", "on")],
        steps: &[
            (Then, Press("c1", "acquire")),
            (Leads("c1"), Pause("c1")),
            (Then, Press("c2", "acquire")),
            (Stored("c2"), Resume("c1")),
        ],
        moment: AfterMs(15),
        answer: "No. db1 has seen token 2 from c2, so it rejects the write of c1 with token 1.",
    },
    Experiment {
        id: "failover",
        task: "Choose Sentinel. Cut off the master with c1. After the failover, let both acquire.",
        question: "Who gets the lock?",
        // Nothing moves while the Sentinels wait for s1, or while c2 waits to try the new master.
        settings: &[("deployment", "sentinel"), ("down-after", "200ms"), ("retry-delay", "100ms")],
        steps: &[
            (Then, Cut(&["s1", "c1"])),
            (Leads("s2"), Press("c2", "acquire")),
            (Then, Press("c1", "acquire")),
        ],
        moment: Leads("c2"),
        answer: "Both do. c1 has it from the old master s1, and c2 from the new master s2.",
    },
];
