//! The default model checks. Time stands still in them, so a lease may expire at any step.

use lab::kit::{ModelChecking, Search};
use lab::search::Disks;

use crate::system::Etcd;

/// Two members elect a leader, while one client writes and another reads.
const REPLICATED: Search = Search {
    settings: &[("servers", "2"), ("clients", "2"), ("pre-vote", "off")],
    workload: &["c1 put a 1", "c2 get a"],
    timeouts: &[("election", 1)],
    disks: Disks::Any,
    ..Search::PLAIN
};

impl ModelChecking for Etcd {
    fn searches(&self) -> &'static [Search] {
        &[REPLICATED, Search { flaw: "local-read", ..REPLICATED }]
    }
}
