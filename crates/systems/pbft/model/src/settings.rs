//! The settings, and the configuration built from them. The keys are stored in saved runs.

use std::rc::Rc;

use pbft::Config;
use protocol::{Micros, Span};
use system_api::{NodeGroup, Roster, SettingSpec, SettingValues, Settings};

use crate::bugs::{BUGS, core_bug};

/// All settings, in the order of the form.
pub(crate) const SETTINGS: &[SettingSpec] = &[
    SettingSpec::new(
        "replicas",
        "Replicas",
        SettingValues::Number(3, 13),
        "4",
        "3f + 1 replicas tolerate f Byzantine faults: 4 tolerate one, 7 two, 10 three and 13 four (Castro and Liskov §3)",
    ),
    SettingSpec::new(
        "clients",
        "Clients",
        SettingValues::Number(1, 4),
        "1",
        "Each client has at most one outstanding request",
    ),
    SettingSpec::new(
        "checkpoint",
        "Checkpoint interval",
        SettingValues::Number(1, 20),
        "10",
        "The number of requests between two checkpoints (Castro and Liskov §4.3)",
    ),
    SettingSpec::new(
        "window",
        "Watermark window",
        SettingValues::Number(1, 5),
        "2",
        "The distance between the low and the high watermark, in checkpoint intervals (Castro and Liskov §4.3)",
    ),
    SettingSpec::new(
        "view-change-timeout",
        "View-change timeout",
        SettingValues::Duration(10_000, 60_000_000),
        "500ms",
        "How long a replica waits for a request to execute before it starts a view change. It doubles with each view that executes nothing (Castro and Liskov §4.4, §4.5.2)",
    ).behind_timers(&["view"]),
    SettingSpec::new(
        "status",
        "Retransmission interval",
        SettingValues::Duration(1_000, 60_000_000),
        "150ms",
        "How long a stalled replica waits before it asks the others to resend missing messages",
    ),
    SettingSpec::new(
        "think",
        "Think time",
        SettingValues::DurationOr("off", 1_000, 60_000_000),
        "100ms",
        "A client pauses for one to two times this duration between requests. If off, clients act only on your commands",
    ),
    SettingSpec::new(
        "timeout",
        "Client timeout",
        SettingValues::Duration(1_000, 600_000_000),
        "600ms",
        "How long a client waits for a result before it broadcasts its request to all replicas (Castro and Liskov §4.1)",
    ).behind_timers(&["answer"]),
    SettingSpec::new(
        run_format::BUG_KEY,
        "Injected bug",
        SettingValues::Bug(BUGS),
        "none",
        "Disables one rule of PBFT to show why it is needed",
    ),
];

/// The nodes of a run, and their configuration.
pub(crate) fn build(settings: &Settings) -> (Roster, Rc<Config>) {
    let to_u8 = |key| u8::try_from(settings.number(key)).expect("the setting fits in a byte");
    let us = |key| settings.duration_us(key).map(Micros);
    let config = Config {
        replicas: to_u8("replicas"),
        clients: to_u8("clients"),
        checkpoint_interval: settings.number("checkpoint"),
        window: settings.number("checkpoint") * settings.number("window"),
        request_timeout: us("view-change-timeout").expect("the setting cannot be off"),
        client_timeout: us("timeout").expect("the setting cannot be off"),
        status_interval: us("status").expect("the setting cannot be off"),
        think_time: us("think").map(|min| Span { min, max: Micros(2 * min.0) }),
        bug: settings.bug().map(core_bug),
    };
    let roster =
        Roster::new(vec![NodeGroup::servers(config.replicas), NodeGroup::clients(config.clients)]);
    (roster, Rc::new(config))
}
