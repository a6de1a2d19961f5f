//! The bugs that can be injected into PBFT. Their names and the note codes are stored in runs and
//! traces, and cannot change.

use pbft::Bug as CoreBug;
use view_model::Bug;

/// The defaults of an injected bug.
const DEFAULT: Bug = Bug {
    name: "",
    label: "",
    behaviour: "",
    harm: "",
    source: "",
    violates: &[],
    needs: &[],
    found_by_model_check: true,
};

view_model::bugs! {
    type Variant = CoreBug;

    (CoreBug::TooFewReplicas, ["prepared", "committed"]) => Bug {
        name: "too-few-replicas",
        label: "Use quorums sized for crashes",
        behaviour: "Quorums are simple majorities, as if Byzantine faults were crashes: two of three replicas, three of five.",
        harm: "Two quorums may share only a replica that equivocates, so two requests get the same sequence number.",
        source: "Castro and Liskov §3",
        violates: &[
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
    (CoreBug::PrimaryPrepares, ["prepared"]) => Bug {
        name: "primary-prepares",
        label: "Count the primary’s PREPARE",
        behaviour: "The primary’s PREPARE counts as one of the 2f, so a prepared certificate is one replica short.",
        harm: "An equivocating primary gets two requests prepared at the same sequence number.",
        source: "Castro and Liskov §4.2",
        violates: &["Unique certificate", "Agreement"],
        ..DEFAULT
    },
    (CoreBug::SecondProposal, ["accepted"]) => Bug {
        name: "second-proposal",
        label: "Accept a second PRE-PREPARE",
        behaviour: "A backup accepts a second request for the same view and sequence number.",
        harm: "The backup votes for both, so two requests can commit at the same sequence number.",
        source: "Castro and Liskov §4.2",
        violates: &["No equivocation", "Unique certificate", "Agreement", "Execution agreement"],
        ..DEFAULT
    },
    (CoreBug::LowestView, ["began-view"]) => Bug {
        name: "lowest-view",
        label: "Keep the lowest view’s request",
        behaviour: "A new view keeps the request that was prepared in the lowest view instead of the highest.",
        harm: "The request from the highest view may already be executed, so two requests get the same sequence number.",
        source: "Castro and Liskov §4.4",
        violates: &["Agreement", "Execution agreement"],
        // Needs three views: too many steps for the model checker.
        found_by_model_check: false,
        ..DEFAULT
    },
    (CoreBug::OutOfOrder, ["executed"]) => Bug {
        name: "out-of-order",
        label: "Execute out of order",
        behaviour: "A replica executes a request as soon as it is committed, even if lower sequence numbers are missing.",
        harm: "Replicas execute in different orders, and their states diverge.",
        source: "Castro and Liskov §4.2",
        violates: &[
            "Checkpoint agreement",
            "Execution agreement",
            "Result agreement",
            "Reply correctness",
            "Real-time order",
        ],
        // Needs two requests that are executed: too many steps for the model checker.
        found_by_model_check: false,
        ..DEFAULT
    },
    (CoreBug::FirstReply, ["accepted-answer"]) => Bug {
        name: "first-reply",
        label: "Accept the first reply",
        behaviour: "A client accepts the first reply instead of waiting for f + 1 matching ones.",
        harm: "One Byzantine replica can make a client accept a wrong result.",
        source: "Castro and Liskov §4.1",
        violates: &["Reply correctness"],
        ..DEFAULT
    },
    (CoreBug::NoWatermarks, ["counted-prepare", "counted-commit"]) => Bug {
        name: "no-watermarks",
        label: "Ignore the watermarks",
        behaviour: "A replica accepts any sequence number, however high.",
        harm: "A Byzantine replica can fill the logs with sequence numbers that are never executed.",
        source: "Castro and Liskov §4.2",
        violates: &["Bounded logs"],
        ..DEFAULT
    },
    (CoreBug::TooManyFaults, ["began-to-lie"]) => Bug {
        name: "too-many-liars",
        label: "Make f + 1 replicas Byzantine",
        behaviour: "The first f + 1 replicas collude: the primary equivocates, and all of them vote for both requests.",
        harm: "Two quorums may share only Byzantine replicas, so two requests get the same sequence number.",
        source: "Castro and Liskov §3",
        violates: &["Agreement", "Unique certificate"],
        // Every replica votes for two requests: too many messages for the model checker.
        found_by_model_check: false,
        ..DEFAULT
    },
    (CoreBug::NoCommitPhase, ["committed-early"]) => Bug {
        name: "no-commit-phase",
        label: "Skip the commit phase",
        behaviour: "A replica executes a request as soon as it is prepared, without waiting for 2f + 1 COMMITs.",
        harm: "A view change can miss a request that few replicas prepared, and give its sequence number to another.",
        source: "Castro and Liskov §4.2",
        violates: &[
            "Agreement",
            "Execution agreement",
            "Exactly once",
            "Checkpoint agreement",
            "Result agreement",
            "Reply correctness",
        ],
        // Needs a view change: too many steps for the model checker.
        found_by_model_check: false,
        ..DEFAULT
    },
}
