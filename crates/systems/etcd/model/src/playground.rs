//! The free run of the playground. `web/src/workspace/playground/tests/answers.rs` checks its answers.

use system_api::Act::{Crash, Pause, Press};
use system_api::Cue::{AfterMs, Answered, Leads, Then};
use system_api::{Experiment, Job, Playground, Switch};

pub(crate) const PLAYGROUND: Playground = Playground {
    about: "etcd keeps keys on several servers, and lets clients watch them and elect a leader.",
    experiments: EXPERIMENTS,
    settings: &[("clients", "2")],
    ready_us: 3_000_000,
    slowdown: 40,
    switches: &[Switch::traffic("500ms")],
    join: Some("campaign"),
    opening: &["c2 watch x", "c1 put x 1"],
    jobs: [Job::WRITE, Job::AddCandidate],
    ..Playground::PLAIN
};

const EXPERIMENTS: &[Experiment] = &[
    Experiment {
        id: "write",
        task: "Let c1 write.",
        question: "How many servers must have the value before it is committed?",
        settings: &[],
        steps: &[(Then, Press("c1", "put"))],
        moment: AfterMs(55),
        answer: "A majority. s1 committed x = 7 as soon as 2 of 3 servers had it in their logs.",
    },
    Experiment {
        id: "watch",
        task: "Let c2 watch x, and then let c1 write it.",
        question: "How does c2 learn of the write?",
        settings: &[],
        steps: &[(Then, Press("c2", "watch")), (AfterMs(40), Press("c1", "put"))],
        moment: AfterMs(71),
        answer: "s2 has sent c2 an event with x = 7, after the commit. c2 did not have to ask again.",
    },
    Experiment {
        id: "lease-expiry",
        task: "Let c1 campaign, and then c2. Crash c1.",
        question: "How long does c2 wait?",
        settings: &[],
        steps: &[
            (Then, Press("c1", "campaign")),
            (Leads("c1"), Press("c2", "campaign")),
            (AfterMs(200), Crash("c1")),
        ],
        moment: Leads("c2"),
        answer: "c2 waited 10 s, because the key of c1 stayed until its lease expired.",
    },
    Experiment {
        id: "paused-leader",
        task: "Let c1 campaign, and then c2. Pause c1.",
        question: "Who leads once c1's lease has expired?",
        settings: &[],
        steps: &[
            (Then, Press("c1", "campaign")),
            (Leads("c1"), Press("c2", "campaign")),
            (AfterMs(200), Pause("c1")),
        ],
        moment: Leads("c2"),
        answer: "c2 does. But c1 is paused and does not know, so both believe that they lead.",
    },
    Experiment {
        id: "no-quorum",
        task: "Crash s2 and s3, and let c1 write.",
        question: "Does the write succeed?",
        settings: &[],
        steps: &[(Then, Crash("s2")), (Then, Crash("s3")), (Then, Press("c1", "put"))],
        moment: Answered("c1"),
        answer: "No. s1 alone is no majority, so it cannot commit the write, and c1 gets an error.",
    },
];
