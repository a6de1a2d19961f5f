//! The bugs that can be injected into PBFT.

use pbft::Flaw as CoreBug;
use view_model::Flaw;

/// The defaults of an injected bug.
const DEFAULT: Flaw = Flaw {
    name: "",
    label: "",
    instead: "",
    cost: "",
    source: "",
    breaks: &[],
    needs: &[],
    searched: true,
};

/// All injected bugs, in the order of the menu.
pub(crate) const BUGS: &[Flaw] = &[
    Flaw {
        name: "too-few-replicas",
        label: "Use quorums sized for crashes",
        instead: "Quorums are simple majorities, as if Byzantine faults were crashes: two of three replicas, three of five.",
        cost: "Two quorums may share only a replica that equivocates, so two requests get the same sequence number.",
        source: "Castro and Liskov §3",
        breaks: &[
            "Unique certificate",
            "Agreement",
            "Execution agreement",
            "Exactly once",
            "Checkpoint agreement",
            "Result agreement",
            "Reply correctness",
        ],
        needs: &[("replicas", "3")],
        ..DEFAULT
    },
    Flaw {
        name: "primary-prepares",
        label: "Count the primary’s PREPARE",
        instead: "The primary’s PREPARE counts as one of the 2f, so a prepared certificate is one replica short.",
        cost: "An equivocating primary gets two requests prepared at the same sequence number.",
        source: "Castro and Liskov §4.2",
        breaks: &["Unique certificate", "Agreement"],
        ..DEFAULT
    },
    Flaw {
        name: "second-proposal",
        label: "Accept a second PRE-PREPARE",
        instead: "A backup accepts a second request for the same view and sequence number.",
        cost: "The backup votes for both, so two requests can commit at the same sequence number.",
        source: "Castro and Liskov §4.2",
        breaks: &["No equivocation", "Unique certificate", "Agreement", "Execution agreement"],
        ..DEFAULT
    },
    Flaw {
        name: "lowest-view",
        label: "Keep the lowest view’s request",
        instead: "A new view keeps the request that was prepared in the lowest view instead of the highest.",
        cost: "The request from the highest view may already be executed, so two requests get the same sequence number.",
        source: "Castro and Liskov §4.4",
        breaks: &["Agreement", "Execution agreement"],
        // Needs three views: too many steps for the model checker.
        searched: false,
        ..DEFAULT
    },
    Flaw {
        name: "out-of-order",
        label: "Execute out of order",
        instead: "A replica executes a request as soon as it is committed, even if lower sequence numbers are missing.",
        cost: "Replicas execute in different orders, and their states diverge.",
        source: "Castro and Liskov §4.2",
        breaks: &[
            "Checkpoint agreement",
            "Execution agreement",
            "Result agreement",
            "Reply correctness",
            "Real-time order",
        ],
        // Needs two requests that are executed: too many steps for the model checker.
        searched: false,
        ..DEFAULT
    },
    Flaw {
        name: "first-reply",
        label: "Accept the first reply",
        instead: "A client accepts the first reply instead of waiting for f + 1 matching ones.",
        cost: "One Byzantine replica can make a client accept a wrong result.",
        source: "Castro and Liskov §4.1",
        breaks: &["Reply correctness"],
        ..DEFAULT
    },
    Flaw {
        name: "no-watermarks",
        label: "Ignore the watermarks",
        instead: "A replica accepts any sequence number, however high.",
        cost: "A Byzantine replica can fill the logs with sequence numbers that are never executed.",
        source: "Castro and Liskov §4.2",
        breaks: &["Bounded logs"],
        ..DEFAULT
    },
    Flaw {
        name: "too-many-liars",
        label: "Make f + 1 replicas Byzantine",
        instead: "The first f + 1 replicas collude: the primary equivocates, and all of them vote for both requests.",
        cost: "Two quorums may share only Byzantine replicas, so two requests get the same sequence number.",
        source: "Castro and Liskov §3",
        breaks: &["Agreement", "Unique certificate"],
        // Every replica votes for two requests: too many messages for the model checker.
        searched: false,
        ..DEFAULT
    },
    Flaw {
        name: "no-commit-phase",
        label: "Skip the commit phase",
        instead: "A replica executes a request as soon as it is prepared, without waiting for 2f + 1 COMMITs.",
        cost: "A view change can miss a request that few replicas prepared, and give its sequence number to another.",
        source: "Castro and Liskov §4.2",
        breaks: &[
            "Agreement",
            "Execution agreement",
            "Exactly once",
            "Checkpoint agreement",
            "Result agreement",
            "Reply correctness",
        ],
        // Needs a view change: too many steps for the model checker.
        searched: false,
        ..DEFAULT
    },
];

/// For each bug, the codes of the notes that reveal it.
pub(crate) const REVEALING_NOTES: &[(&str, &[&str])] = &[
    ("too-few-replicas", &["prepared", "committed"]),
    ("primary-prepares", &["prepared"]),
    ("second-proposal", &["accepted"]),
    ("lowest-view", &["began-view"]),
    ("out-of-order", &["executed"]),
    ("first-reply", &["accepted-answer"]),
    ("no-watermarks", &["counted-prepare", "counted-commit"]),
    ("too-many-liars", &["began-to-lie"]),
    ("no-commit-phase", &["committed-early"]),
];

/// The core's variant for an injected bug.
pub(crate) fn core_bug(bug: &Flaw) -> CoreBug {
    match bug.name {
        "too-few-replicas" => CoreBug::TooFewReplicas,
        "primary-prepares" => CoreBug::PrimaryPrepares,
        "second-proposal" => CoreBug::SecondProposal,
        "lowest-view" => CoreBug::LowestView,
        "out-of-order" => CoreBug::OutOfOrder,
        "first-reply" => CoreBug::FirstReply,
        "too-many-liars" => CoreBug::TooManyFaults,
        "no-commit-phase" => CoreBug::NoCommitPhase,
        _ => CoreBug::NoWatermarks,
    }
}
