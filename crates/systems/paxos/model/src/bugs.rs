//! The bugs that can be injected into Paxos.

use paxos::Bug as CoreBug;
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
        harm: "A lower ballot can choose a value that the higher one never saw, so two values are chosen.",
        source: "Paxos Made Simple §2.2",
        violates: &["Kept promises", "Safe proposals", "Agreement"],
        ..DEFAULT
    },
    (CoreBug::ReportsIgnored, ["proposed"]) => Bug {
        name: "reports-ignored",
        label: "Ignore reported values",
        behaviour: "A proposer proposes its own value, whatever the acceptors report.",
        harm: "A value that is already chosen is overwritten.",
        source: "Paxos Made Simple §2.2, P2c",
        violates: &["Safe proposals", "Agreement"],
        ..DEFAULT
    },
    (CoreBug::LowestReport, ["proposed-reported", "proposed-instead"]) => Bug {
        name: "lowest-report",
        label: "Adopt the lowest ballot's value",
        behaviour: "A proposer adopts the reported value with the lowest ballot instead of the highest.",
        harm: "A stale value that was never chosen can overwrite the chosen one.",
        source: "Paxos Made Simple §2.2, P2c",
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
    (CoreBug::BallotsCollide, ["prepared", "promised", "promised-reporting"]) => Bug {
        name: "ballots-collide",
        label: "Ballot numbers are not unique",
        behaviour: "All proposers use the same ballot numbers, and an acceptor promises the same ballot twice.",
        harm: "Two proposers propose different values in one ballot, and both can be chosen.",
        source: "Paxos Made Simple §2.5",
        violates: &["One value per ballot", "Agreement"],
        ..DEFAULT
    },
    (CoreBug::BallotsMixed, ["found-chosen"]) => Bug {
        name: "ballots-mixed",
        label: "Count acceptances across ballots",
        behaviour: "A learner adds up the acceptances of a value from different ballots.",
        harm: "A learner learns a value that is not chosen, while another one can still be chosen.",
        source: "Paxos Made Simple §2.2",
        violates: &["Learner safety"],
        ..DEFAULT
    },
    (CoreBug::AcceptWithoutPromise, ["accepted"]) => Bug {
        name: "accept-without-promise",
        label: "Accepting does not raise the promise",
        behaviour: "An acceptor that accepts a ballot above its promise keeps the lower promise.",
        harm: "A delayed Accept of a lower ballot overwrites the chosen value, and a later ballot chooses another.",
        source: "Paxos Made Simple §2.2, P2c",
        violates: &["Safe proposals", "Agreement"],
        ..DEFAULT
    },
    (CoreBug::BallotReused, ["prepared", "prepared-again", "prepared-late"]) => Bug {
        name: "ballot-reused",
        label: "Reuse a ballot after a restart",
        behaviour: "A proposer keeps its round in memory only, and uses the same ballot again after a restart.",
        harm: "Duplicates of old promises count for the new attempt, which can overwrite the chosen value.",
        source: "Paxos Made Simple §2.5",
        violates: &["One value per ballot", "Safe proposals", "Agreement"],
        ..DEFAULT
    },
}
