//! The default model checks. The clock does not advance in them, so no lease expires: they test the
//! ordering of registrations, deregistrations and replies, and leave eviction to the fuzzer.

use registry::Backend;
use system_api::{CheckPreset, ModelChecking};

use crate::nodes;
use crate::system::Registry;

/// One instance registers, sends a heartbeat and deregisters, while a caller polls and retries.
const LIFECYCLE: CheckPreset = CheckPreset {
    settings: &[("instances", "1"), ("callers", "1"), ("request-interval", "off")],
    workload: &["i1 heartbeat", "i1 deregister"],
    timeouts: &[("poll", 1), ("registry-timeout", 1)],
    duplicates: 1,
    ..CheckPreset::DEFAULT
};

impl ModelChecking for Registry {
    fn presets(&self) -> &'static [CheckPreset] {
        &[
            LIFECYCLE,
            CheckPreset { bug: "heartbeat-resurrects", ..LIFECYCLE },
            CheckPreset { bug: "late-reply", ..LIFECYCLE },
        ]
    }

    /// An etcd lease is a timer. It could expire at any step, and evict a live instance.
    fn needs_clock(&self, config: &system_api::Config) -> Option<&'static str> {
        (nodes::core_config(config).backend == Backend::Consistent).then_some(
            "Setting “backend”: etcd's leases run by the clock, which a model check does not advance",
        )
    }
}
