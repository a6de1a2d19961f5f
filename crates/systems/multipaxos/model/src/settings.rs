//! The settings, and the cluster that they configure. Keys and values are stored in saved runs.

use std::rc::Rc;

use kv_store::{ReadMode, Workload};
use multipaxos::{Config, LeaseConfig};
use paxos_model::quorums;
use protocol::{Micros, NodeId, NodeSet, Span};
use system_api::{NodeGroup, Roster, SettingError, SettingSpec, SettingValues, Settings};

use crate::bugs::{BUGS, core_bug};

/// All settings, in the order of the form.
pub(crate) const SETTINGS: &[SettingSpec] = &[
    SettingSpec::new(
        "servers",
        "Servers",
        SettingValues::Number(1, 7),
        "3",
        "By default a majority of them is a quorum (Paxos Made Simple §2.2)",
    ),
    SettingSpec::new(
        "spare",
        "Spare servers",
        SettingValues::Number(0, 2),
        "0",
        "Non-voting servers that execute chosen commands and can be added as members (Paxos Made Simple §3)",
    ),
    SettingSpec::new(
        "clients",
        "Clients",
        SettingValues::Number(0, 4),
        "2",
        "Each client sends one request at a time",
    ),
    SettingSpec::new(
        "window",
        "Window (α)",
        SettingValues::Number(1, 100),
        "5",
        "How many slots a leader may propose beyond its last executed slot (Paxos Made Simple §3)",
    ),
    SettingSpec::new(
        "checkpoint",
        "Checkpoints",
        SettingValues::Choice(&[
            ("off", "None"),
            ("1", "After every slot"),
            ("5", "Every 5 slots"),
            ("20", "Every 20 slots"),
            ("100", "Every 100 slots"),
        ]),
        "off",
        "How often a server saves a snapshot of its state and compacts its log (Paxos Made Moderately Complex §4.2)",
    ),
    SettingSpec::new(
        "election-timeout",
        "Election timeout",
        SettingValues::Duration(10_000, 50_000_000),
        "150ms",
        "Without a leader, a server starts a ballot after a random delay of one to two times this duration",
    ).behind_timers(&["election"]),
    SettingSpec::new(
        "heartbeat-interval",
        "Heartbeat interval",
        SettingValues::Duration(1_000, 10_000_000),
        "50ms",
        "How often the leader sends heartbeats. Keep it well below the election timeout",
    ),
    SettingSpec::new(
        "reads",
        "Read mode",
        SettingValues::Choice(&[
            ("log", "Through the log"),
            ("lease", "Leader lease"),
            ("local", "Local (may be stale)"),
        ]),
        "log",
        "A read takes a slot like a write, is served by the leader under a lease, or is served by any server (Paxos Made Moderately Complex §4.4)",
    ),
    SettingSpec::new(
        "clock-drift",
        "Clock drift bound",
        SettingValues::Number(0, 1_000),
        "100",
        "The maximum clock drift that leases assume, in parts per thousand",
    )
    .only_with("reads", &["lease"]),
    SettingSpec::new(
        "think",
        "Think time",
        SettingValues::DurationOr("off", 1_000, 60_000_000),
        "200ms",
        "A client pauses for one to two times this duration between requests. If off, clients act only on your commands",
    ),
    SettingSpec::new(
        "timeout",
        "Client timeout",
        SettingValues::Duration(1_000, 600_000_000),
        "1s",
        "How long a client waits for a reply",
    ).behind_timers(&["answer"]),
    SettingSpec::new(
        "sessions",
        "Client sessions",
        SettingValues::Choice(&[("off", "Off"), ("on", "On"), ("implicit", "On, without registering")]),
        "off",
        "With a session, a client retries a write that timed out. Without one, the outcome stays unknown (Raft thesis §6.3)",
    ),
    quorums::PHASE_1,
    quorums::PHASE_2,
    SettingSpec::new(
        run_format::BUG_KEY,
        "Injected bug",
        SettingValues::Bug(BUGS),
        "none",
        "Disables one rule of Multi-Paxos to show why it is needed",
    ),
];

/// The nodes of a run and their configuration.
pub(crate) fn build(settings: &Settings) -> Result<(Roster, Rc<Config>), SettingError> {
    let number =
        |key| u8::try_from(settings.number(key)).expect("the setting's limit fits in a byte");
    let duration = |key| settings.duration_us(key).map(Micros);
    let (members, servers) = (number("servers"), number("servers") + number("spare"));
    let first = |count| (0..count).map(NodeId).collect::<NodeSet>();
    let roster =
        Roster::new(vec![NodeGroup::servers(servers), NodeGroup::clients(number("clients"))]);
    let span = |min: Micros| Span { min, max: Micros(2 * min.0) };
    let election = duration("election-timeout").expect("the timeout cannot be off");
    let reads = match settings.text("reads") {
        "lease" => ReadMode::Lease,
        "local" => ReadMode::Local,
        _ => ReadMode::Log,
    };
    let workload = Workload {
        servers: first(servers).iter().collect(),
        think: duration("think").map(span),
        timeout: duration("timeout").expect("the timeout cannot be off"),
        backoff: Micros::from_millis(20),
        attempts: 12,
        reads,
        sessions: settings.text("sessions") != "off",
        registers: settings.text("sessions") != "implicit",
    };
    // A lease ends before any server that has granted it starts a ballot.
    let lease = LeaseConfig { length: election, drift_permille: settings.number("clock-drift") };
    let config = Config {
        servers: first(servers),
        members: first(members),
        quorums: quorums::read(settings)?,
        window: settings.number("window"),
        checkpoint_every: settings.text("checkpoint").parse().ok(),
        election: span(election),
        heartbeat: duration("heartbeat-interval").expect("the interval cannot be off"),
        lease: (reads == ReadMode::Lease).then_some(lease),
        workload: Rc::new(workload),
        bug: settings.bug().map(core_bug),
    };
    Ok((roster, Rc::new(config)))
}
