//! The free run of the playground. `web/src/workspace/playground/tests/answers.rs` checks its answers.

use system_api::Act::{Crash, Isolate, Press};
use system_api::Cue::{AfterMs, Then};
use system_api::{Experiment, Job, Playground};

pub(crate) const PLAYGROUND: Playground = Playground {
    about: "Instances register themselves, and callers ask the registry which of them to call.",
    experiments: EXPERIMENTS,
    ready_us: 3_000_000,
    slowdown: 8,
    sizes: &[("instances", "instance"), ("callers", "caller")],
    deployment: Some("backend"),
    jobs: [
        Job::Press { verb: "deregister", label: "Deregister {node}" },
        Job::Press { verb: "fail", label: "Let {node} fail" },
    ],
    ..Playground::PLAIN
};

const EXPERIMENTS: &[Experiment] = &[
    Experiment {
        id: "deregister",
        task: "Deregister the instance i1.",
        question: "How soon do the callers drop i1?",
        settings: &[],
        steps: &[(Then, Press("i1", "deregister"))],
        moment: AfterMs(18_639),
        answer: "With their next list: c1 after 14 s, c2 after 19 s. i1 drains, so no call has failed.",
    },
    Experiment {
        id: "instance-crash",
        task: "Crash the instance i1.",
        question: "For how long do the callers keep trying i1?",
        settings: &[],
        steps: &[(Then, Crash("i1"))],
        moment: AfterMs(48_645),
        answer: "For up to 49 s. r1 noticed after 32 s, and c1 and c2 only with their next list.",
    },
    Experiment {
        id: "failing-instance",
        task: "Let an instance fail its calls.",
        question: "Does the registry notice?",
        settings: &[],
        steps: &[(Then, Press("i1", "fail"))],
        moment: AfterMs(3_232),
        answer: "No. The heartbeats of i1 still arrive, so r1 keeps listing it while its calls fail.",
    },
    Experiment {
        id: "isolated-registry",
        task: "Isolate the registry, so that it expires every instance.",
        question: "Do calls still succeed?",
        settings: &[],
        steps: &[(Then, Isolate("r1"))],
        moment: AfterMs(32_200),
        answer: "Yes. r1 has no healthy instance left, but c1 and c2 go on with their cached lists.",
    },
];
