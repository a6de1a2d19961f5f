//! All settings, in the order of the form. Keys and values are stored in saved runs.

use system_api::{GivenState, SettingSpec, SettingValues};

use crate::bugs::BUGS;
use crate::given::TERM_MAX;

/// The maximum number of servers in a saved run.
pub(crate) const SERVERS_MAX: u64 = 9;
/// Value of a timer that follows the setting `timers`.
const PRESET: &str = "preset";
const ON: (&str, &str) = ("on", "On");
const OFF: (&str, &str) = ("off", "Off");

pub(crate) const SETTINGS: &[SettingSpec] = &[
    SettingSpec::new(
        "servers",
        "Servers",
        SettingValues::Number(1, SERVERS_MAX),
        "5",
        "An even number tolerates no more crashes than the odd number below it",
    ),
    SettingSpec::new(
        "spare",
        "Spare servers",
        SettingValues::Number(0, SERVERS_MAX - 1),
        "0",
        "Servers that run but are not members until you add them (Raft §6)",
    ),
    SettingSpec::new(
        "clients",
        "Clients",
        SettingValues::Number(0, 4),
        "2",
        "Each client has one request in flight at a time",
    ),
    SettingSpec::new(
        "timers",
        "Timing preset",
        SettingValues::Choice(&[
            ("paper", "Election 150–300 ms as in the paper, heartbeat 50 ms"),
            ("etcd", "etcd: election 1–2 s, heartbeat 100 ms"),
            ("raftscope", "RaftScope: election 100–200 ms, heartbeat 50 ms"),
        ]),
        "paper",
        "The election timeout and the heartbeat interval",
    ),
    SettingSpec::new(
        "election-timeout",
        "Election timeout",
        SettingValues::DurationOr(PRESET, 1_000, 50_000_000),
        PRESET,
        "The minimum; each timeout is random, up to twice this value. Enter “preset” to use the timing preset",
    ).behind_timers(&["election", "quorum"]),
    SettingSpec::new(
        "heartbeat-interval",
        "Heartbeat interval",
        SettingValues::DurationOr(PRESET, 1_000, 10_000_000),
        PRESET,
        "The time between heartbeats. Enter “preset” to use the timing preset. etcd requires an election timeout of at least five intervals",
    ),
    SettingSpec::new(
        "noop",
        "No-op on election",
        SettingValues::Choice(&[ON, OFF]),
        "on",
        "A new leader appends an empty entry. Without it, entries of earlier terms stay uncommitted until the next client request (Raft §5.4.2, §8)",
    ),
    SettingSpec::new(
        "batch",
        "Batch size",
        SettingValues::Number(1, 64),
        "8",
        "The maximum number of entries in one AppendEntries",
    ),
    SettingSpec::new(
        "backtrack",
        "Log backtracking",
        SettingValues::Choice(&[("term", "A term at a time"), ("entry", "One entry at a time")]),
        "term",
        "How far a leader lowers nextIndex after a rejection: past all that the follower's reply rules out, or by one as in Figure 2 (Raft §5.3)",
    ),
    SettingSpec::new(
        "pre-vote",
        "PreVote",
        SettingValues::Choice(&[OFF, ON]),
        "off",
        "A server checks that it could win before it increases its term, so that a rejoining server does not disrupt the leader (Raft thesis §9.6)",
    ),
    SettingSpec::new(
        "ignore-candidates",
        "Leader stickiness",
        SettingValues::Choice(&[OFF, ON]),
        "off",
        "Servers with a current leader ignore RequestVote, so that a removed or partitioned server cannot depose it (Raft §6; Raft thesis §4.2.3)",
    ),
    SettingSpec::new(
        "step-down",
        "Step down without a quorum",
        SettingValues::Choice(&[OFF, ON]),
        "off",
        "A leader steps down if no majority has replied for an election timeout (Raft thesis §6.2). CheckQuorum in etcd combines this with leader stickiness",
    ),
    SettingSpec::new(
        "max-inflight",
        "Max in-flight messages",
        SettingValues::NumberOrOff(1, 64),
        "off",
        "The pipelining limit for AppendEntries per follower, from 1 to 64, as in etcd. Enter “off” to send one at a time. The paper sets no limit (Raft §5.3; Raft thesis §10.2.2)",
    ),
    SettingSpec::new(
        "membership",
        "Membership changes",
        SettingValues::Choice(&[
            ("thesis", "Effective when appended (Raft §6; Raft thesis §4.1)"),
            ("etcd", "Effective when applied (etcd)"),
        ]),
        "thesis",
        "When a server starts to use a new configuration. With etcd's rule, a removed leader here stays leader until one more entry is committed, so that the others learn of its removal",
    ),
    SettingSpec::new(
        "snapshot-count",
        "Snapshot count",
        // etcd's default is the limit.
        SettingValues::NumberOrOff(1, 10_000),
        "off",
        "The number of applied entries between snapshots, as in etcd. Log compaction keeps half that many entries (Raft §7). Enter “off” to disable snapshots",
    ),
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
        "reads",
        "Read mode",
        SettingValues::Choice(&[
            ("log", "Through the log"),
            ("read-index", "ReadIndex"),
            ("lease", "Leader lease"),
            ("local", "Local (may be stale)"),
        ]),
        "log",
        "A read is a log entry, waits for a quorum to confirm the leader (ReadIndex), relies on a lease (needs leader stickiness), or is served by any server (Raft thesis §6.4)",
    ),
    SettingSpec::new(
        "clock-drift",
        "Clock drift bound",
        SettingValues::Number(0, 1_000),
        "100",
        "How much faster one clock may run than another, in parts per thousand. Leases rely on this bound (Raft thesis §6.4.1)",
    ).only_with("reads", &["lease"]),
    SettingSpec::new(
        "sessions",
        "Client sessions",
        SettingValues::Choice(&[OFF, ON, ("implicit", "On, without registering (Raft §8)")]),
        "off",
        "With a session, a client retries after a timeout and the servers discard duplicates (Raft thesis §6.3). Without one, it gives up on the write",
    ),
    SettingSpec::new(
        "logs",
        "Given logs",
        GivenState::VALUES,
        "off",
        "The logs that the servers start with, as the term of each entry: “1 1 2, 1 1, -”. They set the number of servers",
    ),
    SettingSpec::new(
        "term",
        "Given term",
        SettingValues::NumberOrOff(1, TERM_MAX),
        "off",
        "The term that servers with given logs start in. If off, it is the highest in the logs",
    ).unless_off("logs"),
    SettingSpec::new(
        run_format::BUG_KEY,
        "Injected bug",
        SettingValues::Bug(BUGS),
        "none",
        "Disables one rule of Raft to show why it is needed",
    ),
];
