//! The default model checks. The clock does not advance in them, so a lease may expire at any step.

use system_api::{CheckPreset, ModelChecking};
use verify::model_check::Disks;

use crate::system::Etcd;

/// Two members elect a leader, while one client writes and another reads.
const REPLICATION: CheckPreset = CheckPreset {
    settings: &[("servers", "2"), ("clients", "2"), ("pre-vote", "off")],
    workload: &["c1 put a 1", "c2 get a"],
    timeouts: &[("election", 1)],
    ..CheckPreset::DEFAULT
};

/// Two clients acquire a lock in turn, on a single member.
const LOCKING: CheckPreset = CheckPreset {
    settings: &[("servers", "1"), ("clients", "2"), ("work", "1s")],
    workload: &["c1 acquire", "c2 acquire"],
    timeouts: &[("election", 1), ("work", 1), ("lease", 1)],
    disks: Disks::Fast,
    ..CheckPreset::DEFAULT
};

/// [`LOCKING`] without lease expiry.
const HANDOFF: CheckPreset = CheckPreset { timeouts: &[("election", 1), ("work", 1)], ..LOCKING };

impl ModelChecking for Etcd {
    fn presets(&self) -> &'static [CheckPreset] {
        &[
            REPLICATION,
            CheckPreset { bug: "local-read", ..REPLICATION },
            CheckPreset { bug: "no-recheck", ..LOCKING },
            CheckPreset { bug: "watch-from-now", ..HANDOFF },
        ]
    }
}
