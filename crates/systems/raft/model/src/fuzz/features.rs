//! The optional features in fuzz runs: membership changes, snapshots and reads without the log.

use run_format::{SavedRun, Setting};
use sim::delay::Delay;
use verify::Rng;

use crate::config::ClusterConfig;

/// Enables each optional feature in about half of the runs.
pub(crate) fn draw_optional(rng: &mut Rng, run: &mut SavedRun) {
    let settings = &mut run.config;
    let mut set = |key: &str, value: &str| {
        settings.retain(|setting| setting.key != key);
        settings.push(Setting { key: key.to_owned(), value: value.to_owned() });
    };
    if rng.permille(600) {
        set("spare", rng.choose(["1", "1", "2"]));
        // With 4 voters, a majority after an addition and one after a removal can be disjoint.
        if rng.permille(300) {
            set("servers", "4");
        }
        set("membership", rng.choose(["thesis", "thesis", "etcd"]));
    }
    if rng.permille(500) {
        set("snapshot-count", &rng.log_uniform(1, 5).to_string());
    } else if rng.permille(400) {
        // Many writes, compaction right after commitment, and delays longer than a leader waits
        // before it resends.
        let us = rng.between(30_000, 90_000);
        run.network.delay = Delay::Uniform { min_us: us, max_us: us + us / 4 };
        for (key, value) in [
            ("servers", "3"),
            ("timers", rng.choose(["paper", "etcd"])),
            ("snapshot-count", rng.choose(["1", "2", "3"])),
            ("batch", rng.choose(["2", "4", "8"])),
            ("clients", "3"),
            ("think", rng.choose(["1ms", "2ms", "4ms"])),
            ("timeout", "20ms"),
        ] {
            set(key, value);
        }
    }
    let modes = ["log", "log", "log", "read-index", "read-index", "lease", "lease", "local"];
    let reads = rng.choose(modes);
    set("reads", reads);
    if matches!(reads, "read-index" | "lease") {
        set("noop", "on");
    }
    if reads == "lease" {
        set("check-quorum", "on");
        // One clock runs a tenth too fast and another a tenth too slow.
        set("clock-drift", "223");
        // With long timeouts, clocks drift apart by more than elections and writes take.
        if rng.permille(700) {
            set("timers", "etcd");
        }
    }
    // With more possible faults, the settings that stabilise a cluster are drawn more often.
    for key in ["pre-vote", "check-quorum"] {
        if rng.permille(400) {
            set(key, "on");
        }
    }
}

/// Whether a run uses any optional feature.
pub(crate) fn uses_optional(config: &ClusterConfig) -> bool {
    let (raft, workload) = (&config.store.raft, &config.store.workload);
    config.has_spare_servers()
        || raft.snapshot_count.is_some()
        || workload.reads != kv_server::ReadMode::Log
}
