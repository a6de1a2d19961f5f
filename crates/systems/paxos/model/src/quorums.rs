//! The settings for flexible quorums, and their assumption. Multi-Paxos uses them too.

use paxos::Quorums;
use protocol::NodeSet;
use system_api::{Roster, SettingError, SettingSpec, SettingValues, Settings};

const SIZES: SettingValues = SettingValues::Choice(&[
    ("majority", "Majority"),
    ("1", "1"),
    ("2", "2"),
    ("3", "3"),
    ("4", "4"),
    ("5", "5"),
    ("6", "6"),
    ("7", "7"),
]);

/// The setting for the number of promises.
pub const PHASE_1: SettingSpec = SettingSpec::new(
    "phase1-quorum",
    "Phase 1 quorum",
    SIZES,
    "majority",
    "How many promises a ballot needs. Paxos is safe if both quorum sizes add up to more than the number of acceptors (Flexible Paxos §4.2)",
);

/// The setting for the number of acceptances.
pub const PHASE_2: SettingSpec = SettingSpec::new(
    "phase2-quorum",
    "Phase 2 quorum",
    SIZES,
    "majority",
    "How many acceptances choose a value. A smaller size needs a larger phase 1 quorum (Flexible Paxos §4.2)",
);

/// The assumption of Agreement.
pub const INTERSECTION: &str = "Every phase 1 quorum intersects every phase 2 quorum";

/// The sizes in these settings.
pub fn read(settings: &Settings) -> Result<Quorums, SettingError> {
    let acceptors = settings.number("servers");
    let size = |key| match settings.text(key).parse::<u64>() {
        Ok(size) if acceptors < size => {
            let remedy = format!("Enter “majority”, or a number from 1 to {acceptors}");
            Err(SettingError::new(key, format!("{size} exceeds the number of acceptors. {remedy}")))
        }
        size => Ok(size.ok()),
    };
    Ok(Quorums { phase_1: size("phase1-quorum")?, phase_2: size("phase2-quorum")? })
}

/// How these sizes violate [`INTERSECTION`], if they do.
pub fn disjoint(roster: &Roster, quorums: Quorums, acceptors: NodeSet) -> Option<String> {
    (!quorums.intersect(acceptors)).then(|| {
        let (first, second) = (quorums.promises(acceptors), quorums.acceptances(acceptors));
        format!(
            "Quorums of {first} and {second} among the acceptors {} can be disjoint",
            roster.names(acceptors.iter())
        )
    })
}
