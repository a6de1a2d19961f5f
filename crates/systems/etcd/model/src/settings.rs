//! The settings, in the order of the settings form, and the configuration built from them.
//! The keys are stored in files and links, so they cannot change.

use std::rc::Rc;

use etcd::{AppConfig, ClientConfig, Config, LockAlgorithm, MemberConfig, Mix, Recipe, Workload};
use fenced_storage::Fencing;
use protocol::Micros;
use system_api::{NodeGroup, Roster, SettingError, SettingSpec, SettingValues, Settings, Zone};

use crate::bugs;

/// Why a short TTL is raised.
pub(crate) const TTL_RULE: &str = "a lease lasts at least one and a half election timeouts";

const MEMBERS_MAX: u64 = 9;
const SECOND: u64 = 1_000_000;
const MINUTE: u64 = 60 * SECOND;
const SWITCH: SettingValues = SettingValues::Choice(&[("on", "On"), ("off", "Off")]);

pub(crate) const SETTINGS: &[SettingSpec] = &[
    SettingSpec::new(
        "servers",
        "Members",
        SettingValues::Number(1, MEMBERS_MAX),
        "3",
        "An even number tolerates no more crashes than the odd number below it",
    ),
    SettingSpec::new(
        "spare",
        "Spare servers",
        SettingValues::Number(0, MEMBERS_MAX - 1),
        "0",
        "Servers that run but are not members until you add them with “member add”",
    ),
    SettingSpec::new(
        "clients",
        "Clients",
        SettingValues::Number(0, 6),
        "3",
        "Each has an etcdctl console and can run the recipes. c1 connects to s1 first, c2 to s2, and so on",
    ),
    SettingSpec::new(
        "heartbeat-interval",
        "Heartbeat interval",
        SettingValues::Duration(1_000, 10 * SECOND),
        "100ms",
        "The length of a tick, and the time between heartbeats (etcd documentation, Tuning)",
    ),
    SettingSpec::new(
        "election-timeout",
        "Election timeout",
        SettingValues::Duration(5_000, 50 * SECOND),
        "1s",
        "At least five heartbeat intervals. Each timeout is a random number of ticks, from this value to just under twice it",
    ).behind_timers(&["election", "quorum"]),
    SettingSpec::new(
        "pre-vote",
        "PreVote",
        SWITCH,
        "on",
        "A member checks that it could win before it increases its term. The default is on from etcd 3.5, and off in 3.4",
    ),
    SettingSpec::new(
        "snapshot-count",
        "Snapshot count",
        SettingValues::Number(1, 100_000),
        "100000",
        "The number of applied entries between snapshots. The log then keeps half that many entries, where etcd keeps 5000",
    ),
    SettingSpec::new(
        "auto-compaction-retention",
        "Auto-compaction retention",
        SettingValues::NumberOrOff(1, 100_000),
        "off",
        "The number of revisions to keep. The leader compacts the history when it is twice as long",
    ),
    SettingSpec::new(
        "lease-checkpoint-interval",
        "Lease checkpoint interval",
        SettingValues::DurationOr("off", SECOND, 60 * MINUTE),
        "off",
        "How often the leader writes the remaining TTL of each lease to the log. etcd uses 5 min if checkpoints are enabled",
    ),
    SettingSpec::new(
        "watch-progress-notify-interval",
        "Progress notification interval",
        SettingValues::Duration(100_000, 60 * MINUTE),
        "10min",
        "How often a member reports its revision to watches that ask for it",
    ),
    SettingSpec::new(
        "health-interval",
        "Health interval",
        SettingValues::Duration(1_000, MINUTE),
        "5s",
        "How long a voter must have been connected to count in the check before a membership change. etcd always uses 5 s",
    ),
    SettingSpec::new(
        "timeout",
        "Client timeout",
        SettingValues::Duration(1_000, 10 * MINUTE),
        "5s",
        "How long a request may take with all its attempts, like --command-timeout of etcdctl",
    ),
    SettingSpec::new(
        "failover-after",
        "Endpoint timeout",
        SettingValues::Duration(10_000, 10 * MINUTE),
        "1s",
        "How long a client waits for a connection, a read or a keep-alive before it tries the next member",
    ).behind_timers(&["connect"]),
    SettingSpec::new(
        "think",
        "Think time",
        SettingValues::DurationOr("off", 1_000, MINUTE),
        "off",
        "The mean time between the requests of the workload. If off, there is no workload",
    ),
    SettingSpec::new(
        "workload",
        "Workload",
        SettingValues::Choice(&[
            ("kv", "Puts, gets, deletes and transactions"),
            ("writes", "Puts"),
            ("mixed", "Also ranges, leases, compactions and a watch"),
        ]),
        "kv",
        "The requests that clients send by themselves, if they have a think time",
    )
    .unless_off("think"),
    SettingSpec::new(
        "recipe",
        "Recipe",
        SettingValues::Choice(&[
            ("none", "None"),
            ("lock", "All clients contend for a lock"),
            ("election", "All clients campaign in an election"),
            ("discovery", "c1 discovers the other clients"),
        ]),
        "none",
        "The recipe that clients start by themselves. Commands can start any recipe",
    ),
    SettingSpec::new(
        "recipe-delay",
        "Recipe delay",
        SettingValues::Duration(1_000, MINUTE),
        "1s",
        "A client waits for one to two times this duration before it starts the recipe, or starts it again",
    ),
    SettingSpec::new(
        "contention",
        "Locks and elections",
        SettingValues::Choice(&[
            ("queue", "A queue of keys, as in etcd's client"),
            ("single-key", "One key for all"),
        ]),
        "queue",
        "In a queue each client waits for the key before its own. With one key, all try again when it is deleted",
    ),
    SettingSpec::new(
        "session-ttl",
        "Session TTL in seconds",
        SettingValues::Number(1, 3_600),
        "10",
        "The TTL of the lease of a recipe. etcd raises it to at least one and a half election timeouts",
    ).behind_timers(&["lease", "session"]).overridable(),
    SettingSpec::new(
        "work",
        "Work time",
        SettingValues::DurationOr("off", 1_000, 10 * MINUTE),
        "off",
        "How long a holder works before it writes to the storage node and releases. If off, it waits for your commands",
    ),
    SettingSpec::new(
        "report-interval",
        "Health report interval",
        SettingValues::DurationOr("off", 10_000, 10 * MINUTE),
        "off",
        "How often a holder rewrites its key. It steps down if that write fails",
    ),
    SettingSpec::new(
        "storage",
        "Storage node",
        SettingValues::Choice(&[
            ("none", "None"),
            ("unfenced", "Accepts every write"),
            ("fenced", "Rejects stale fencing tokens"),
        ]),
        "none",
        "The resource that a lock protects. The fencing token is the create revision of the holder's key",
    ),
    SettingSpec::new(
        "list-consistency",
        "Discovery reads",
        SettingValues::Choice(&[
            ("linearizable", "Linearizable"),
            ("serializable", "Serializable"),
        ]),
        "linearizable",
        "How discovery lists the keys before it watches them. A serializable read may be stale",
    ),
    SettingSpec::new(
        "require-leader",
        "Watches require a leader",
        SWITCH,
        "on",
        "A member cancels the watches of the recipes after three election timeouts without a leader",
    ),
    SettingSpec::new(
        run_format::BUG_KEY,
        "Injected bug",
        SettingValues::Bug(bugs::BUGS),
        "none",
        "Disables one safeguard of a member, a client or a recipe to show why it is needed",
    ),
];

pub(crate) fn read(settings: &Settings) -> Result<Config, SettingError> {
    let member = member_config(settings)?;
    let mix = match settings.text("workload") {
        "writes" => Mix::Writes,
        "mixed" => Mix::Mixed,
        _ => Mix::KeyValue,
    };
    let client = ClientConfig {
        timeout: duration(settings, "timeout"),
        failover_after: duration(settings, "failover-after"),
        workload: settings.duration_us("think").map(|think| Workload { think: Micros(think), mix }),
        bug: member.bug,
        ..ClientConfig::new(member.ids())
    };
    let storage = match settings.text("storage") {
        "fenced" => Some(Fencing::On),
        "unfenced" => Some(Fencing::Off),
        _ => None,
    };
    Ok(Config {
        member: Rc::new(member),
        client: Rc::new(client),
        clients: count(settings, "clients"),
        storage,
        app: app_config(settings),
    })
}

fn count(settings: &Settings, key: &str) -> u8 {
    settings.number(key).try_into().expect("the setting's maximum fits in u8")
}

fn duration(settings: &Settings, key: &str) -> Micros {
    Micros(settings.duration_us(key).expect("the setting cannot be off"))
}

fn member_config(settings: &Settings) -> Result<MemberConfig, SettingError> {
    let (members, spare) = (count(settings, "servers"), count(settings, "spare"));
    if MEMBERS_MAX < u64::from(members + spare) {
        let reason =
            format!("Settings “servers” and “spare”: enter at most {MEMBERS_MAX} servers in all");
        return Err(SettingError::general(reason));
    }
    let heartbeat = duration(settings, "heartbeat-interval");
    let election = duration(settings, "election-timeout");
    if election.0 < 5 * heartbeat.0 {
        let reason = format!(
            "enter at least {}, which is five times “heartbeat-interval”, as etcd requires",
            view_model::format_duration(5 * heartbeat.0)
        );
        return Err(SettingError::new("election-timeout", reason));
    }
    let raft = raft::Config {
        pre_vote: settings.is_on("pre-vote"),
        snapshot_count: settings.optional_number("snapshot-count"),
        ..MemberConfig::raft(members, heartbeat, election)
    };
    Ok(MemberConfig {
        spare,
        checkpoint_interval: settings.duration_us("lease-checkpoint-interval").map(Micros),
        retention: settings.optional_number("auto-compaction-retention"),
        progress_interval: duration(settings, "watch-progress-notify-interval"),
        health_interval: duration(settings, "health-interval"),
        bug: settings.bug().map(bugs::core_bug),
        ..MemberConfig::new(raft)
    })
}

fn app_config(settings: &Settings) -> AppConfig {
    let is_queue = settings.text("contention") == "queue";
    AppConfig {
        recipe: match settings.text("recipe") {
            "lock" => Some(Recipe::Lock),
            "election" => Some(Recipe::Election),
            "discovery" => Some(Recipe::Discovery),
            _ => None,
        },
        start_delay: duration(settings, "recipe-delay"),
        algorithm: if is_queue { LockAlgorithm::Queue } else { LockAlgorithm::SingleKey },
        ttl: settings.number("session-ttl"),
        work_time: settings.duration_us("work").map(Micros),
        report_interval: settings.duration_us("report-interval").map(Micros),
        serializable_list: settings.text("list-consistency") == "serializable",
        require_leader: settings.is_on("require-leader"),
    }
}

pub(crate) fn roster(config: &Config) -> Roster {
    let storage = NodeGroup {
        prefix: "db",
        title: "Storage",
        role: "Storage",
        zone: Zone::Cards,
        is_voter: false,
        ..NodeGroup::servers(config.storage.is_some().into())
    };
    let members =
        NodeGroup { title: "Members", role: "Member", ..NodeGroup::servers(config.member.count()) };
    Roster::new(vec![members, storage, NodeGroup::clients(config.clients)])
}
