//! The default model checks. The clock does not advance in them, so a lease may expire at any step.

use system_api::{ModelChecking, Search};
use verify::search::Disks;

use crate::system::Etcd;

/// Two members elect a leader, while one client writes and another reads.
const REPLICATION: Search = Search {
    settings: &[("servers", "2"), ("clients", "2"), ("pre-vote", "off")],
    workload: &["c1 put a 1", "c2 get a"],
    timeouts: &[("election", 1)],
    ..Search::PLAIN
};

/// Two clients acquire a lock in turn, on a single member.
const LOCKING: Search = Search {
    settings: &[("servers", "1"), ("clients", "2"), ("work", "1s")],
    workload: &["c1 acquire", "c2 acquire"],
    timeouts: &[("election", 1), ("work", 1), ("lease", 1)],
    disks: Disks::Fast,
    ..Search::PLAIN
};

impl ModelChecking for Etcd {
    fn searches(&self) -> &'static [Search] {
        &[
            REPLICATION,
            Search { flaw: "local-read", ..REPLICATION },
            Search { flaw: "no-recheck", ..LOCKING },
            Search { flaw: "watch-from-now", timeouts: &[("election", 1), ("work", 1)], ..LOCKING },
        ]
    }
}
