//! The rules of PBFT that can be switched off.

use lab::Flaw;
use pbft::Flaw as Kind;

/// What all flaws have in common.
const FLAW: Flaw = Flaw {
    name: "",
    label: "",
    instead: "",
    cost: "",
    source: "",
    breaks: &[],
    needs: &[],
    searched: true,
};

/// All flaws, in the order of the menu.
pub(crate) const FLAWS: &[Flaw] = &[
    Flaw {
        name: "too-few-replicas",
        label: "Bear more liars than f",
        instead: "The cluster takes itself to bear as many liars as others bear crashes: one of three replicas, two of five.",
        cost: "Two quorums may share only liars, who tell each another story: two requests get one number.",
        source: "OSDI 1999, 3",
        breaks: &[
            "One certificate",
            "Agreement",
            "Same order",
            "Exactly once",
            "Equal states",
            "One result",
            "True answers",
        ],
        needs: &[("replicas", "3")],
        ..FLAW
    },
    Flaw {
        name: "primary-prepares",
        label: "Count the prepare of the primary",
        instead: "The prepare message of the primary counts as one of the 2f, so a quorum is one replica too small.",
        cost: "A primary that tells two stories gets both of them prepared.",
        source: "OSDI 1999, 4.2",
        breaks: &["One certificate", "Agreement"],
        ..FLAW
    },
    Flaw {
        name: "second-proposal",
        label: "Accept a second request",
        instead: "A backup accepts another request for a number that has one already in the same view.",
        cost: "It votes for both: two requests can get one number.",
        source: "OSDI 1999, 4.2",
        breaks: &["One vote", "One certificate", "Agreement", "Same order"],
        ..FLAW
    },
    Flaw {
        name: "lowest-view",
        label: "Take over the oldest request",
        instead: "A new view takes the request that prepared in the lowest view instead of the highest.",
        cost: "The newest one may be executed already: two requests get one number.",
        source: "OSDI 1999, 4.4",
        breaks: &["Agreement", "Same order"],
        // It takes three views: too many steps for a search.
        searched: false,
        ..FLAW
    },
    Flaw {
        name: "out-of-order",
        label: "Execute at once",
        instead: "A replica executes a request as soon as it is committed, though lower numbers are missing.",
        cost: "Replicas execute in different orders, and their states differ.",
        source: "OSDI 1999, 4.2",
        breaks: &["Equal states", "Same order", "One result", "True answers", "Real-time order"],
        // It takes two requests that are executed: too many steps for a search.
        searched: false,
        ..FLAW
    },
    Flaw {
        name: "first-reply",
        label: "Believe the first reply",
        instead: "A client believes the first reply instead of waiting for f + 1 equal ones.",
        cost: "One liar is enough to give it a wrong answer.",
        source: "OSDI 1999, 4.1",
        breaks: &["True answers"],
        ..FLAW
    },
    Flaw {
        name: "no-watermarks",
        label: "Accept any number",
        instead: "A replica accepts any sequence number, however high.",
        cost: "A liar fills the logs with numbers that are never executed.",
        source: "OSDI 1999, 4.2",
        breaks: &["Bounded logs"],
        ..FLAW
    },
    Flaw {
        name: "too-many-liars",
        label: "Let f + 1 replicas lie",
        instead: "The first f + 1 replicas tell the same two stories, and vote for both.",
        cost: "Two quorums may share only liars: two requests get one number.",
        source: "OSDI 1999, 3",
        breaks: &["Agreement", "One certificate"],
        // Everybody votes for two requests: too many messages for a search.
        searched: false,
        ..FLAW
    },
];

/// The notes that show each flaw at work.
pub(crate) const SHOW: &[(&str, &[&str])] = &[
    ("too-few-replicas", &["prepared", "committed"]),
    ("primary-prepares", &["prepared"]),
    ("second-proposal", &["accepted"]),
    ("lowest-view", &["began-view"]),
    ("out-of-order", &["executed"]),
    ("first-reply", &["accepted-answer"]),
    ("no-watermarks", &["counted-prepare", "counted-commit"]),
    ("too-many-liars", &["began-to-lie"]),
];

/// The rule that a flaw switches off.
pub(crate) fn kind(flaw: &Flaw) -> Kind {
    match flaw.name {
        "too-few-replicas" => Kind::TooFewReplicas,
        "primary-prepares" => Kind::PrimaryPrepares,
        "second-proposal" => Kind::SecondProposal,
        "lowest-view" => Kind::LowestView,
        "out-of-order" => Kind::OutOfOrder,
        "first-reply" => Kind::FirstReply,
        "too-many-liars" => Kind::TooManyFaults,
        _ => Kind::NoWatermarks,
    }
}
