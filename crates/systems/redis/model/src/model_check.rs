//! The default model checks. Time does not advance in them, so a key may expire at any step: they
//! check what holds without timing assumptions.

use system_api::{CheckPreset, ModelChecking};

use crate::system::Redis;

/// Two fenced clients each acquire, write and release. Their locks may expire, and a node may crash.
const FENCED: CheckPreset = CheckPreset {
    settings: &[("think", "off"), ("fencing", "on"), ("persistence", "always")],
    workload: &["c1 try-acquire", "c2 try-acquire"],
    timeouts: &[("work", 2), ("expiry", 2)],
    crashes: 1,
    ..CheckPreset::DEFAULT
};

impl ModelChecking for Redis {
    fn presets(&self) -> &'static [CheckPreset] {
        &[
            FENCED,
            CheckPreset { bug: "plain-del", crashes: 0, ..FENCED },
            CheckPreset { bug: "get-then-del", crashes: 0, ..FENCED },
            CheckPreset { bug: "fence-unchecked", crashes: 0, ..FENCED },
            CheckPreset {
                bug: "no-restart-delay",
                settings: &[
                    ("think", "off"),
                    ("deployment", "redlock"),
                    ("servers", "3"),
                    ("persistence", "off"),
                    ("restart-delay", "11s"),
                ],
                timeouts: &[],
                ..FENCED
            },
        ]
    }
}
