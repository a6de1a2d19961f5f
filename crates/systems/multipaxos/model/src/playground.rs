//! The free run of the playground. `web/src/workspace/playground/tests/answers.rs` checks its answers.

use system_api::Act::{Crash, Cut, Press, Restart};
use system_api::Cue::{AfterMs, Answered, Leads, Then};
use system_api::{Button, Experiment, Job, Playground, Switch};

pub(crate) const PLAYGROUND: Playground = Playground {
    about: "Multi-Paxos chooses a value for each slot of a log, and its leader runs phase 1 only once.",
    experiments: EXPERIMENTS,
    // With a session, a client tries another server until its write has an answer.
    // The default timeout of a second would take twenty to watch.
    settings: &[("clients", "2"), ("think", "off"), ("sessions", "implicit"), ("timeout", "300ms")],
    // That finds the leader, so the user's first write goes straight there.
    first_command: Some("put x {number}"),
    ready_us: 3_000_000,
    switches: &[Switch::traffic("200ms")],
    key_facts: &[
        "Promised ballot",
        "Accepted, not executed",
        "Executed up to slot",
        "Chosen, not executed",
    ],
    leader_button: Some(Button::new("put {key} {value} to {node}", "Write", "")),
    jobs: [Job::WRITE, Job::TIME_OUT],
    ..Playground::PLAIN
};

const EXPERIMENTS: &[Experiment] = &[
    Experiment {
        id: "write",
        task: "Let c1 write twice.",
        question: "Does the leader repeat phase 1?",
        settings: &[],
        steps: &[(Then, Press("c1", "put")), (Answered("c1"), Press("c1", "put"))],
        moment: Answered("c1"),
        answer: "No. s1 ran phase 1 once, to become the leader. x = 7 and x = 8 needed only phase 2.",
    },
    Experiment {
        id: "leader-crash",
        task: "Let c1 write. Crash the leader, and let c1 write again.",
        question: "Is the first write lost?",
        settings: &[],
        steps: &[
            (Then, Press("c1", "put")),
            (Answered("c1"), Crash("s1")),
            (Then, Press("c1", "put")),
        ],
        moment: Answered("c1"),
        answer: "No. The new leader s2 has kept x = 7 in slot 3, and has put x = 8 in slot 4.",
    },
    Experiment {
        id: "catch-up",
        task: "Crash the follower s3, and let c1 write. Restart s3.",
        question: "How does s3 get the value?",
        settings: &[],
        steps: &[(Then, Crash("s3")), (Then, Press("c1", "put")), (Answered("c1"), Restart("s3"))],
        moment: AfterMs(66),
        answer: "From the leader. s1 has sent s3 the chosen x = 7 of slot 3, with no new vote.",
    },
    Experiment {
        id: "minority",
        task: "Cut off the leader with c1, and let c1 write.",
        question: "Does the write succeed?",
        settings: &[],
        steps: &[(Then, Cut(&["s1", "c1"])), (Then, Press("c1", "put"))],
        moment: Leads("s2"),
        answer: "No. Only s1 has accepted x = 7, which is no majority. The other two have elected s2.",
    },
];
