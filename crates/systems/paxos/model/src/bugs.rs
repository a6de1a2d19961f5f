//! The bugs that can be injected into Paxos.

use paxos::Bug as CoreBug;
use view_model::Flaw;

/// The default fields of a bug.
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

/// All bugs, in the order of the menu.
pub(crate) const BUGS: &[Flaw] = &[
    Flaw {
        name: "prepare-not-promised",
        label: "Promises are not recorded",
        instead: "An acceptor sends Promise but still accepts lower ballots afterwards.",
        cost: "A lower ballot can choose a value that the higher one never saw, so two values are chosen.",
        source: "Paxos Made Simple §2.2",
        breaks: &["Kept promises", "Safe proposals", "Agreement"],
        ..DEFAULT
    },
    Flaw {
        name: "reports-ignored",
        label: "Ignore reported values",
        instead: "A proposer proposes its own value, whatever the acceptors report.",
        cost: "It can overwrite a value that is already chosen.",
        source: "Paxos Made Simple §2.2, P2c",
        breaks: &["Safe proposals", "Agreement"],
        ..DEFAULT
    },
    Flaw {
        name: "lowest-report",
        label: "Adopt the lowest ballot's value",
        instead: "A proposer adopts the reported value with the lowest ballot instead of the highest.",
        cost: "A stale value that was never chosen can overwrite the chosen one.",
        source: "Paxos Made Simple §2.2, P2c",
        breaks: &["Safe proposals", "Agreement"],
        ..DEFAULT
    },
    Flaw {
        name: "acceptor-forgets",
        label: "Acceptor state is not persisted",
        instead: "An acceptor keeps its promised ballot and accepted proposals in memory only.",
        cost: "After a restart it no longer reports a chosen value, so a second one can be chosen.",
        source: "Paxos Made Simple §2.5",
        breaks: &["Kept promises", "Safe proposals", "Agreement"],
        ..DEFAULT
    },
    Flaw {
        name: "ballots-collide",
        label: "Ballot numbers are not unique",
        instead: "All proposers use the same ballot numbers, and an acceptor promises the same ballot twice.",
        cost: "Two proposers propose different values in one ballot, and both can be chosen.",
        source: "Paxos Made Simple §2.5",
        breaks: &["One value per ballot", "Agreement"],
        ..DEFAULT
    },
    Flaw {
        name: "ballots-mixed",
        label: "Count acceptances across ballots",
        instead: "A learner adds up the acceptances of a value from different ballots.",
        cost: "It learns a value that is not chosen, while another one can still be chosen.",
        source: "Paxos Made Simple §2.2",
        breaks: &["Learner safety"],
        ..DEFAULT
    },
    Flaw {
        name: "accept-without-promise",
        label: "Accepting does not raise the promise",
        instead: "An acceptor that accepts a ballot above its promise keeps the lower promise.",
        cost: "A delayed Accept of a lower ballot overwrites the chosen value, and a later ballot chooses another.",
        source: "Paxos Made Simple §2.2, P2c",
        breaks: &["Safe proposals", "Agreement"],
        ..DEFAULT
    },
];

/// The notes that each bug affects.
pub(crate) const AFFECTED_NOTES: &[(&str, &[&str])] = &[
    ("prepare-not-promised", &["promised", "promised-reporting"]),
    ("reports-ignored", &["proposed"]),
    ("lowest-report", &["proposed-reported", "proposed-instead"]),
    ("acceptor-forgets", &["promised", "promised-reporting", "accepted"]),
    ("ballots-collide", &["prepared", "promised", "promised-reporting"]),
    ("ballots-mixed", &["found-chosen"]),
    ("accept-without-promise", &["accepted"]),
];

/// The core's variant for a bug.
pub(crate) fn core_bug(bug: &Flaw) -> CoreBug {
    match bug.name {
        "prepare-not-promised" => CoreBug::PrepareNotPromised,
        "reports-ignored" => CoreBug::ReportsIgnored,
        "lowest-report" => CoreBug::LowestReport,
        "acceptor-forgets" => CoreBug::AcceptorForgets,
        "ballots-collide" => CoreBug::BallotsCollide,
        "accept-without-promise" => CoreBug::AcceptWithoutPromise,
        _ => CoreBug::BallotsMixed,
    }
}
