//! The rules of Paxos that can be switched off.

use lab::Flaw;
use paxos::Flaw as Kind;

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
        name: "prepare-not-promised",
        label: "Answer without a promise",
        instead: "An acceptor answers a prepare request, and still accepts lower ballots afterwards.",
        cost: "A lower ballot chooses a value that the higher one has not heard of: two values.",
        source: "Paxos Made Simple 2.2",
        breaks: &["Kept promises", "Safe proposals", "Agreement"],
        ..FLAW
    },
    Flaw {
        name: "reports-ignored",
        label: "Propose the own value always",
        instead: "A proposer proposes its own value, whatever the acceptors report.",
        cost: "It replaces a value that is chosen already: two values.",
        source: "Paxos Made Simple 2.2, P2c",
        breaks: &["Safe proposals", "Agreement"],
        ..FLAW
    },
    Flaw {
        name: "lowest-report",
        label: "Take the oldest report",
        instead: "A proposer takes the reported value with the lowest ballot instead of the highest.",
        cost: "The oldest value may be one that was never chosen, and the newest one is: two values.",
        source: "Paxos Made Simple 2.2, P2c",
        breaks: &["Safe proposals", "Agreement"],
        ..FLAW
    },
    Flaw {
        name: "acceptor-forgets",
        label: "Keep promises in memory only",
        instead: "An acceptor keeps its promise and what it has accepted in memory, not on disk.",
        cost: "After a restart it reports nothing, though it helped to choose a value: two values.",
        source: "Paxos Made Simple 2.5",
        breaks: &["Kept promises", "Safe proposals", "Agreement"],
        ..FLAW
    },
    Flaw {
        name: "ballots-collide",
        label: "Share ballot numbers",
        instead: "All proposers use the same ballots, and an acceptor promises a ballot again.",
        cost: "Two proposers propose different values in one ballot, and both can be chosen.",
        source: "Paxos Made Simple 2.5",
        breaks: &["One value per ballot", "Agreement"],
        ..FLAW
    },
    Flaw {
        name: "ballots-mixed",
        label: "Count over all ballots",
        instead: "A learner counts the acceptors that have accepted a value, each in any ballot.",
        cost: "It learns a value that is not chosen, and another one can still be chosen.",
        source: "Paxos Made Simple 2.2",
        breaks: &["True learning"],
        ..FLAW
    },
];

/// The notes that show each flaw at work.
pub(crate) const SHOW: &[(&str, &[&str])] = &[
    ("prepare-not-promised", &["promised", "promised-reporting"]),
    ("reports-ignored", &["proposed"]),
    ("lowest-report", &["proposed-reported", "proposed-instead"]),
    ("acceptor-forgets", &["promised", "promised-reporting", "accepted"]),
    ("ballots-collide", &["prepared", "promised", "promised-reporting"]),
    ("ballots-mixed", &["found-chosen"]),
];

/// The rule that a flaw switches off.
pub(crate) fn kind(flaw: &Flaw) -> Kind {
    match flaw.name {
        "prepare-not-promised" => Kind::PrepareNotPromised,
        "reports-ignored" => Kind::ReportsIgnored,
        "lowest-report" => Kind::LowestReport,
        "acceptor-forgets" => Kind::AcceptorForgets,
        "ballots-collide" => Kind::BallotsCollide,
        _ => Kind::BallotsMixed,
    }
}
