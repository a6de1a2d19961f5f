//! The free run of the playground. `web/src/workspace/playground/tests/answers.rs` checks its answers.

use system_api::Act::{Crash, Press};
use system_api::Cue::{AfterMs, Answered, Leads, Then};
use system_api::{Experiment, Job, Playground, Switch};

pub(crate) const PLAYGROUND: Playground = Playground {
    about: "PBFT puts requests in one order, even if some replicas lie.",
    experiments: EXPERIMENTS,
    settings: &[("think", "off")],
    sizes: &[("replicas", "replica"), ("clients", "client")],
    switches: &[Switch::traffic("100ms")],
    opens_with_figure: true,
    opening: &["c1 put x 1"],
    jobs: [Job::WRITE, Job::Press { verb: "byzantine wrong-reply", label: "Make {node} lie" }],
    ..Playground::PLAIN
};

const EXPERIMENTS: &[Experiment] = &[
    Experiment {
        id: "write",
        task: "Let c1 write, and follow the three phases.",
        question: "How many matching replies does c1 need?",
        settings: &[],
        steps: &[(Then, Press("c1", "put"))],
        moment: Answered("c1"),
        answer: "c1 needs two, which is f + 1. At most one of four lies, so one of the two is honest.",
    },
    Experiment {
        id: "lying-backup",
        task: "Make one backup lie, and let c1 write.",
        question: "Is c1 fooled?",
        settings: &[],
        steps: &[(Then, Press("s2", "byzantine wrong-reply")), (Then, Press("c1", "put"))],
        moment: Answered("c1"),
        answer: "No. s2 is alone with its wrong reply, and c1 has waited for two replies that match.",
    },
    Experiment {
        id: "view-change",
        task: "Crash the primary, and let c1 write.",
        question: "Who takes over?",
        settings: &[],
        steps: &[(Then, Crash("s1")), (Then, Press("c1", "put"))],
        moment: Leads("s2"),
        answer: "s2, the primary of view 1. The backups timed out on the request, and changed the view.",
    },
    Experiment {
        id: "lying-primary",
        task: "Make the primary lie, and let c1 write.",
        question: "Do the backups follow a lying primary?",
        settings: &[],
        steps: &[(Then, Press("s1", "byzantine wrong-digest")), (Then, Press("c1", "put"))],
        moment: AfterMs(35),
        answer: "No. s2, s3 and s4 ignore the proposal from s1, because its digest matches no request.",
    },
    Experiment {
        id: "two-liars",
        task: "Make two backups lie, and crash the third. Let c1 write.",
        question: "Is c1 fooled?",
        settings: &[],
        steps: &[
            (Then, Press("s2", "byzantine wrong-reply")),
            (Then, Press("s3", "byzantine wrong-reply")),
            (Then, Crash("s4")),
            (Then, Press("c1", "put")),
        ],
        moment: Answered("c1"),
        answer: "Yes. c1 accepts the same wrong reply from s2 and s3. Four replicas tolerate one liar.",
    },
];
