//! The free run of the playground. `web/src/workspace/playground/tests/answers.rs` checks its answers.

use system_api::Act::{Crash, Press, Restart};
use system_api::Cue::{AfterMs, Answered, AtOnce, Then};
use system_api::{Experiment, Job, Playground};

pub(crate) const PLAYGROUND: Playground = Playground {
    about: "Paxos chooses one value, however many are proposed.",
    experiments: EXPERIMENTS,
    settings: &[("roles", "apart"), ("think", "off")],
    sizes: &[("servers", "acceptor"), ("clients", "client")],
    examples: &["pizza", "sushi", "tacos"],
    opening: &["c1 propose pasta"],
    jobs: [Job::Press { verb: "propose", label: "Propose {text}" }, Job::Pause],
    ..Playground::PLAIN
};

const EXPERIMENTS: &[Experiment] = &[
    Experiment {
        id: "one-value",
        task: "Let c1 propose.",
        question: "When is its value chosen?",
        settings: &[],
        steps: &[(Then, Press("c1", "propose"))],
        moment: AfterMs(61),
        answer: "As soon as a majority has accepted it. For pizza, a2 and a3 are that majority.",
    },
    Experiment {
        id: "second-value",
        task: "Let c1 propose. Once its value is chosen, let c2 propose.",
        question: "Can a second value replace the first?",
        settings: &[],
        steps: &[(Then, Press("c1", "propose")), (Answered("c1"), Press("c2", "propose"))],
        moment: Answered("c2"),
        answer: "No. A chosen value never changes: c2 proposed sushi, and learns pizza.",
    },
    Experiment {
        id: "adoption",
        task: "Crash p2, and let c1 propose. Then pause, restart p2, and let c2 propose.",
        question: "What must p2 propose?",
        settings: &[],
        steps: &[
            (Then, Crash("p2")),
            (Then, Press("c1", "propose")),
            (Answered("c1"), Restart("p2")),
            (AtOnce, Press("c2", "propose")),
        ],
        moment: AfterMs(39),
        answer: "p2 must propose pizza, and not sushi, because a1 reports that it has accepted pizza.",
    },
    Experiment {
        id: "race",
        task: "Pause the run, let both clients propose, and play on.",
        question: "Which value wins?",
        settings: &[],
        steps: &[(Then, Press("c1", "propose")), (AtOnce, Press("c2", "propose"))],
        moment: Answered("c1"),
        answer: "The value sushi. Ballot 1.2 beat 1.1, and sushi was chosen before the higher 2.1 came.",
    },
    Experiment {
        id: "no-quorum",
        task: "Crash two acceptors, and let c1 propose.",
        question: "Is a value chosen?",
        settings: &[],
        steps: &[(Then, Crash("a1")), (Then, Crash("a2")), (Then, Press("c1", "propose"))],
        moment: AfterMs(288),
        answer: "No. Only a3 has promised, and p1 needs 2 of 3 acceptors. It can only try again.",
    },
];
