//! The rules of Multi-Paxos that can be switched off.

use lab::Flaw;
use multipaxos::Flaw as Kind;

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
        cost: "The earlier leader still gets values chosen for slots that the new one fills too.",
        source: "Paxos Made Simple 2.2",
        breaks: &["Kept promises", "Safe proposals", "Agreement"],
        ..FLAW
    },
    Flaw {
        name: "reports-ignored",
        label: "Ignore what acceptors report",
        instead: "A new leader proposes new values for all slots, whatever the acceptors report.",
        cost: "It replaces a value that is chosen already: two values for one slot.",
        source: "Paxos Made Simple 3; 2.2, P2c",
        breaks: &["Safe proposals", "Agreement"],
        ..FLAW
    },
    Flaw {
        name: "lowest-report",
        label: "Take the oldest report",
        instead: "A new leader takes the reported value with the lowest ballot for each slot.",
        cost: "The oldest value may be one that was never chosen, and the newest one is.",
        source: "Paxos Made Simple 2.2, P2c; Paxos Made Moderately Complex 2, pmax",
        breaks: &["Safe proposals", "Agreement"],
        ..FLAW
    },
    Flaw {
        name: "acceptor-forgets",
        label: "Keep promises in memory only",
        instead: "An acceptor keeps its promise and what it has accepted in memory, not on disk.",
        cost: "After a restart it reports nothing, though it helped to choose a value.",
        source: "Paxos Made Simple 2.5",
        breaks: &["Kept promises", "Safe proposals", "Agreement"],
        ..FLAW
    },
    Flaw {
        name: "ballots-collide",
        label: "Share ballot numbers",
        instead: "All servers use the same ballots.",
        cost: "Two leaders propose different values for one slot in one ballot.",
        source: "Paxos Made Simple 2.5",
        breaks: &["One value per ballot", "Agreement"],
        ..FLAW
    },
    Flaw {
        name: "checkpoint-ignored",
        label: "Take dropped slots for free ones",
        instead: "A new leader takes slots that an acceptor has dropped for slots without a proposal.",
        cost: "It proposes new values for slots that are chosen, executed and dropped.",
        source: "Paxos Made Moderately Complex 4.2",
        breaks: &["Safe proposals", "Agreement"],
        needs: &[("checkpoint", "5")],
        ..FLAW
    },
    Flaw {
        name: "repeats-executed",
        label: "Execute repeated requests",
        instead: "A server executes a request once for each slot that holds it.",
        cost: "A request that came twice changes the store twice.",
        source: "Paxos Made Moderately Complex, figure 1, perform",
        breaks: &["Execution in order", "Linearizability"],
        ..FLAW
    },
    Flaw {
        name: "lease-broken",
        label: "Promise during a lease",
        instead: "An acceptor promises a higher ballot though a leader still holds a lease on it.",
        cost: "The old leader reads from its own state while a new one changes the store.",
        source: "Paxos Made Moderately Complex 4.4",
        breaks: &["Linearizability"],
        needs: &[("reads", "lease")],
        ..FLAW
    },
    Flaw {
        name: "members-at-once",
        label: "Change members at once",
        instead: "New members decide from the next slot on, and not a window later.",
        cost: "The old members may choose a value for a slot, and the new ones another.",
        source: "Paxos Made Simple 3",
        breaks: &["Agreement", "Safe proposals"],
        needs: &[("spare", "2")],
        ..FLAW
    },
];

/// The notes that show each flaw at work.
pub(crate) const SHOW: &[(&str, &[&str])] = &[
    ("prepare-not-promised", &["promised", "promised-reporting"]),
    ("reports-ignored", &["leads"]),
    ("lowest-report", &["proposed-reported"]),
    ("acceptor-forgets", &["promised", "promised-reporting", "accepted"]),
    ("ballots-collide", &["prepared", "prepared-late", "prepared-ordered"]),
    ("checkpoint-ignored", &["leads"]),
    ("repeats-executed", &["executed"]),
    ("lease-broken", &["promised", "promised-reporting"]),
    ("members-at-once", &["executed-members", "proposed-change"]),
];

/// The rule that a flaw switches off.
pub(crate) fn kind(flaw: &Flaw) -> Kind {
    match flaw.name {
        "prepare-not-promised" => Kind::PrepareNotPromised,
        "reports-ignored" => Kind::ReportsIgnored,
        "lowest-report" => Kind::LowestReport,
        "acceptor-forgets" => Kind::AcceptorForgets,
        "ballots-collide" => Kind::BallotsCollide,
        "checkpoint-ignored" => Kind::CheckpointIgnored,
        "repeats-executed" => Kind::RepeatsExecuted,
        "lease-broken" => Kind::LeaseBroken,
        _ => Kind::MembersAtOnce,
    }
}
