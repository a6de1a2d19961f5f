//! The bugs that can be injected into Multi-Paxos.

use multipaxos::Bug as CoreBug;
use view_model::Bug;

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

    (CoreBug::PrepareNotPromised, ["promised", "promised-reporting"]) => Bug {
        name: "prepare-not-promised",
        label: "Promises are not recorded",
        behaviour: "An acceptor sends Promise but still accepts lower ballots afterwards.",
        harm: "The old and the new leader can get different values chosen for the same slot.",
        source: "Paxos Made Simple §2.2",
        violates: &["Kept promises", "Safe proposals", "Agreement"],
        ..DEFAULT
    },
    (CoreBug::ReportsIgnored, ["leads"]) => Bug {
        name: "reports-ignored",
        label: "Ignore reported values",
        behaviour: "A new leader proposes new values for all slots, whatever the acceptors report.",
        harm: "A value that is already chosen is overwritten.",
        source: "Paxos Made Simple §3; §2.2, P2c",
        violates: &["Safe proposals", "Agreement"],
        ..DEFAULT
    },
    (CoreBug::LowestReport, ["proposed-reported"]) => Bug {
        name: "lowest-report",
        label: "Adopt the lowest ballot's value",
        behaviour: "A new leader adopts the reported value with the lowest ballot for each slot.",
        harm: "A stale value that was never chosen can overwrite the chosen one.",
        source: "Paxos Made Simple §2.2, P2c; Paxos Made Moderately Complex §2",
        violates: &["Safe proposals", "Agreement"],
        ..DEFAULT
    },
    (CoreBug::AcceptorForgets, ["promised", "promised-reporting", "accepted"]) => Bug {
        name: "acceptor-forgets",
        label: "Acceptor state is not persisted",
        behaviour: "An acceptor keeps its promised ballot and accepted proposals in memory only.",
        harm: "After a restart it no longer reports a chosen value, so a second one can be chosen.",
        source: "Paxos Made Simple §2.5",
        violates: &["Kept promises", "Safe proposals", "Agreement"],
        ..DEFAULT
    },
    (CoreBug::BallotsCollide, ["prepared", "prepared-late", "prepared-ordered"]) => Bug {
        name: "ballots-collide",
        label: "Ballot numbers are not unique",
        behaviour: "All servers use the same ballot numbers.",
        harm: "Two leaders propose different values for one slot in one ballot.",
        source: "Paxos Made Simple §2.5",
        violates: &["One value per ballot", "Agreement"],
        ..DEFAULT
    },
    (CoreBug::CheckpointIgnored, ["leads"]) => Bug {
        name: "checkpoint-ignored",
        label: "Treat compacted slots as free",
        behaviour: "A new leader treats the slots that an acceptor has compacted as free.",
        harm: "The leader proposes new values for slots that are already chosen and executed.",
        source: "Paxos Made Moderately Complex §4.2",
        violates: &["Safe proposals", "Agreement"],
        needs: &[("checkpoint", "5")],
        ..DEFAULT
    },
    (CoreBug::DuplicatesExecuted, ["executed"]) => Bug {
        name: "repeats-executed",
        label: "Execute duplicate requests",
        behaviour: "A server executes a request once for each slot that holds it.",
        harm: "A duplicated request changes the store twice.",
        source: "Paxos Made Moderately Complex, Figure 1",
        violates: &["Execution in order", "Linearizability"],
        ..DEFAULT
    },
    (CoreBug::LeaseIgnored, ["promised", "promised-reporting"]) => Bug {
        name: "lease-broken",
        label: "Promise during a lease",
        behaviour: "An acceptor promises a higher ballot before the lease that it granted has expired.",
        harm: "The old leader serves stale reads while the new one accepts writes.",
        source: "Paxos Made Moderately Complex §4.4",
        violates: &["Linearizability"],
        needs: &[("reads", "lease")],
        ..DEFAULT
    },
    (CoreBug::ImmediateReconfiguration, ["executed-members", "proposed-change"]) => Bug {
        name: "members-at-once",
        label: "Change membership immediately",
        behaviour: "A membership change takes effect in the next slot instead of α slots later.",
        harm: "Disjoint quorums of the old and new members can choose different values for a slot.",
        source: "Paxos Made Simple §3",
        violates: &["Agreement", "Safe proposals"],
        needs: &[("spare", "2")],
        ..DEFAULT
    },
}
