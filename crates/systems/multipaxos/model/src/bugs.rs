//! The bugs that can be injected into Multi-Paxos.

use multipaxos::Bug as CoreBug;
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
        cost: "The old and the new leader can get different values chosen for the same slot.",
        source: "Paxos Made Simple §2.2",
        breaks: &["Kept promises", "Safe proposals", "Agreement"],
        ..DEFAULT
    },
    Flaw {
        name: "reports-ignored",
        label: "Ignore reported values",
        instead: "A new leader proposes new values for all slots, whatever the acceptors report.",
        cost: "It can overwrite a value that is already chosen.",
        source: "Paxos Made Simple §3; §2.2, P2c",
        breaks: &["Safe proposals", "Agreement"],
        ..DEFAULT
    },
    Flaw {
        name: "lowest-report",
        label: "Adopt the lowest ballot's value",
        instead: "A new leader adopts the reported value with the lowest ballot for each slot.",
        cost: "A stale value that was never chosen can overwrite the chosen one.",
        source: "Paxos Made Simple §2.2, P2c; Paxos Made Moderately Complex §2",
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
        instead: "All servers use the same ballot numbers.",
        cost: "Two leaders propose different values for one slot in one ballot.",
        source: "Paxos Made Simple §2.5",
        breaks: &["One value per ballot", "Agreement"],
        ..DEFAULT
    },
    Flaw {
        name: "checkpoint-ignored",
        label: "Treat compacted slots as free",
        instead: "A new leader treats the slots that an acceptor has compacted as free.",
        cost: "It proposes new values for slots that are already chosen and executed.",
        source: "Paxos Made Moderately Complex §4.2",
        breaks: &["Safe proposals", "Agreement"],
        needs: &[("checkpoint", "5")],
        ..DEFAULT
    },
    Flaw {
        name: "repeats-executed",
        label: "Execute duplicate requests",
        instead: "A server executes a request once for each slot that holds it.",
        cost: "A duplicated request changes the store twice.",
        source: "Paxos Made Moderately Complex, Figure 1",
        breaks: &["Execution in order", "Linearizability"],
        ..DEFAULT
    },
    Flaw {
        name: "lease-broken",
        label: "Promise during a lease",
        instead: "An acceptor promises a higher ballot before the lease that it granted has expired.",
        cost: "The old leader serves stale reads while the new one accepts writes.",
        source: "Paxos Made Moderately Complex §4.4",
        breaks: &["Linearizability"],
        needs: &[("reads", "lease")],
        ..DEFAULT
    },
    Flaw {
        name: "members-at-once",
        label: "Change membership immediately",
        instead: "A membership change takes effect in the next slot instead of α slots later.",
        cost: "Disjoint quorums of the old and new members can choose different values for a slot.",
        source: "Paxos Made Simple §3",
        breaks: &["Agreement", "Safe proposals"],
        needs: &[("spare", "2")],
        ..DEFAULT
    },
];

/// The notes that each bug affects.
pub(crate) const AFFECTED_NOTES: &[(&str, &[&str])] = &[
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

/// The core's variant for a bug.
pub(crate) fn core_bug(bug: &Flaw) -> CoreBug {
    match bug.name {
        "prepare-not-promised" => CoreBug::PrepareNotPromised,
        "reports-ignored" => CoreBug::ReportsIgnored,
        "lowest-report" => CoreBug::LowestReport,
        "acceptor-forgets" => CoreBug::AcceptorForgets,
        "ballots-collide" => CoreBug::BallotsCollide,
        "checkpoint-ignored" => CoreBug::CheckpointIgnored,
        "repeats-executed" => CoreBug::DuplicatesExecuted,
        "lease-broken" => CoreBug::LeaseBroken,
        _ => CoreBug::MembersAtOnce,
    }
}
