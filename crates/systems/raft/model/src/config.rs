//! The configuration of a cluster and its clients.

use std::rc::Rc;

use kv_server::ReadMode;
use protocol::{Micros, NodeId, Span};
use run_format::Setting;
use run_format::duration::show_us;
use system_api::{Config, NodeGroup, Roster, SettingError, Settings};
use verify::NamedSystem;

use crate::bugs::core_bug;
use crate::given;
use crate::settings::{SERVERS_MAX, SETTINGS};
use crate::system::RaftKv;

/// Configuration of a cluster and its clients.
#[derive(Clone, Debug)]
pub struct ClusterConfig {
    /// Number of servers, 1 to 9 in a saved run, including those that are not members yet.
    pub servers: u8,
    /// Number of clients.
    pub clients: u8,
    /// Settings of the nodes.
    pub store: kv_server::Config,
}

/// Reads the settings of a saved run, in which `check-quorum` sets two of them.
pub(crate) fn read_settings(saved: &[Setting]) -> Result<Settings, SettingError> {
    // `check-quorum` is an alias for both settings, and either of them overrides it.
    let (aliases, others): (Vec<_>, Vec<_>) =
        saved.iter().cloned().partition(|setting| setting.key == "check-quorum");
    let expanded = aliases.into_iter().flat_map(|Setting { value, .. }| {
        let with_key = |key: &str| Setting { key: key.to_owned(), value: value.clone() };
        ["ignore-candidates", "step-down"].map(with_key)
    });
    let mut all: Vec<Setting> = expanded.collect();
    // An error must name the setting that the user wrote.
    Settings::read(SETTINGS, &all)
        .map_err(|error| SettingError::new("check-quorum", error.reason))?;
    all.extend(others);
    Settings::read(SETTINGS, &all)
}

impl ClusterConfig {
    /// A cluster with default settings. Benchmarks may use more nodes than a saved run allows.
    pub fn new(servers: u8, clients: u8) -> Self {
        assert!(servers > 0, "a cluster has a server");
        let mut settings = Settings::read(SETTINGS, &[]).expect("the default settings are valid");
        Self::build(&mut settings, (servers, 0, clients))
    }

    /// Reads the settings of a saved run.
    pub fn read(saved: &[Setting]) -> Result<Self, SettingError> {
        Self::from_settings(&mut read_settings(saved)?)
    }

    /// The configuration in a run of this system.
    pub fn of(config: &Config) -> &Self {
        config.nodes()
    }

    /// A run with this configuration. Its form shows the default settings.
    pub fn to_run(&self) -> Config {
        Config::new(RaftKv::SYSTEM, self.roster(), self.clone())
    }

    pub(crate) fn roster(&self) -> Roster {
        Roster::new(vec![NodeGroup::servers(self.servers), NodeGroup::clients(self.clients)])
    }

    /// Builds the configuration, and rejects conflicting settings.
    pub(crate) fn from_settings(settings: &mut Settings) -> Result<Self, SettingError> {
        let byte = |number: u64| u8::try_from(number).expect("node numbers fit in a byte");
        given::GIVEN.set_size(settings, byte(SERVERS_MAX))?;
        given::read(settings)?;
        let [servers, spare, clients] =
            ["servers", "spare", "clients"].map(|key| settings.number(key));
        if servers + spare > SERVERS_MAX {
            let reason = format!("at most {SERVERS_MAX} servers in total");
            return Err(SettingError::new("spare", reason));
        }
        let (election, heartbeat) = timers(settings);
        if election.min <= heartbeat {
            let [election, heartbeat] = [election.min.0, heartbeat.0].map(show_us);
            let reason = format!(
                "{election} is not longer than the heartbeat interval, {heartbeat}. Enter a longer \
                 timeout, or no leader can last (Raft §5.6)"
            );
            return Err(SettingError::new("election-timeout", reason));
        }
        let reads = settings.text("reads");
        if matches!(reads, "read-index" | "lease") && !settings.is_on("noop") {
            let reason = "ReadIndex and leases need “noop” to be on (Raft thesis §6.4)";
            return Err(SettingError::new("reads", reason));
        }
        if reads == "lease" && !settings.is_on("ignore-candidates") {
            let reason = "leases need “ignore-candidates” to be on (Raft thesis §6.4.1)";
            return Err(SettingError::new("reads", reason));
        }
        Ok(Self::build(settings, (byte(servers), byte(spare), byte(clients))))
    }

    fn build(settings: &mut Settings, (members, spare, clients): (u8, u8, u8)) -> Self {
        let servers = members + spare;
        let (election, heartbeat) = timers(settings);
        settings.resolve("election-timeout", show_us(election.min.0));
        settings.resolve("heartbeat-interval", show_us(heartbeat.0));
        let reads = match settings.text("reads") {
            "read-index" => ReadMode::ReadIndex,
            "lease" => ReadMode::Lease,
            "local" => ReadMode::Local,
            _ => ReadMode::Log,
        };
        let bug = settings.bug().map(core_bug);
        let raft = raft::Config {
            election,
            heartbeat,
            noop: settings.is_on("noop"),
            batch: settings.number("batch"),
            skips_terms: settings.text("backtrack") == "term",
            pre_vote: settings.is_on("pre-vote"),
            ignore_candidates: settings.is_on("ignore-candidates"),
            step_down: settings.is_on("step-down"),
            inflight: settings.optional_number("max-inflight"),
            snapshot_count: settings.optional_number("snapshot-count"),
            activation: match settings.text("membership") {
                "etcd" => raft::Activation::OnApply,
                _ => raft::Activation::OnAppend,
            },
            lease_drift_permille: (reads == ReadMode::Lease)
                .then(|| settings.number("clock-drift")),
            bug: bug.flatten(),
            ..raft::Config::paper((0..members).map(NodeId).collect::<Vec<_>>())
        };
        let workload = kv_server::Workload {
            servers: (0..servers).map(NodeId).collect(),
            think: settings.duration_us("think").map(up_to_double),
            timeout: Micros(settings.duration_us("timeout").expect("the timeout cannot be off")),
            backoff: Micros::from_millis(20),
            attempts: 12,
            sessions: settings.text("sessions") != "off",
            registers: settings.text("sessions") != "implicit",
            reads,
        };
        let store = kv_server::Config {
            // The only bug that is in the store instead of Raft.
            duplicates: if bug == Some(None) {
                kv_server::Duplicates::Applied
            } else {
                kv_server::Duplicates::Filtered
            },
            raft: Rc::new(raft),
            spare,
            workload: Rc::new(workload),
            clients,
        };
        Self { servers, clients, store }
    }

    /// Whether servers can be added. Only then is the membership shown.
    pub const fn has_spare_servers(&self) -> bool {
        self.store.spare > 0
    }

    /// The same cluster with other Raft settings.
    #[must_use]
    pub fn with_raft(mut self, change: impl FnOnce(&mut raft::Config)) -> Self {
        change(Rc::make_mut(&mut self.store.raft));
        self
    }

    /// The same servers, but the last `spare` of them are not members at first.
    #[cfg(test)]
    pub(crate) fn with_spare(mut self, spare: u8) -> Self {
        assert!(spare < self.servers, "a cluster has a member");
        self.store.spare = spare;
        let members = (0..self.servers - spare).map(NodeId).collect();
        self.with_raft(|raft| raft.members = members)
    }

    /// The same cluster with another workload.
    #[must_use]
    pub fn with_workload(mut self, change: impl FnOnce(&mut kv_server::Workload)) -> Self {
        change(Rc::make_mut(&mut self.store.workload));
        self
    }
}

/// A span from this time to twice that.
const fn up_to_double(min_us: u64) -> Span {
    Span { min: Micros(min_us), max: Micros(2 * min_us) }
}

/// The election timeout and the heartbeat interval.
fn timers(settings: &Settings) -> (Span, Micros) {
    let (election_ms, heartbeat_ms) = match settings.text("timers") {
        "etcd" => (1_000, 100),
        "raftscope" => (100, 50),
        // Raft §9.3.
        _ => (150, 50),
    };
    let setting_or = |key, default_ms: u64| settings.duration_us(key).unwrap_or(1_000 * default_ms);
    let heartbeat = setting_or("heartbeat-interval", heartbeat_ms);
    (up_to_double(setting_or("election-timeout", election_ms)), Micros(heartbeat))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn setting(key: &str, value: &str) -> Setting {
        Setting { key: key.into(), value: value.into() }
    }

    #[test]
    fn rejects_invalid_settings() {
        let config = ClusterConfig::read(&[setting("servers", "3"), setting("timers", "etcd")]);
        assert_eq!(config.unwrap().store.raft.heartbeat, Micros::from_millis(100));
        for (key, value, part) in [
            ("servers", "0", "from 1 to 9"),
            ("servers", "10", "from 1 to 9"),
            ("timers", "fast", "paper"),
            ("noop", "maybe", "on or off"),
            ("check-quorum", "maybe", "Setting “check-quorum”"),
            ("election-timeout", "soon", "preset"),
            ("election-timeout", "50ms", "not longer than the heartbeat interval, 50ms"),
            ("heartbeat-interval", "11s", "from 1 ms to 10 s"),
            ("max-inflight", "65", "from 1 to 64"),
            ("think", "1us", "from 1 ms"),
            ("colour", "red", "unknown key"),
        ] {
            let error = ClusterConfig::read(&[setting(key, value)]).unwrap_err().to_string();
            assert!(error.contains(part) && error.contains(key), "{error}");
        }
        let error =
            ClusterConfig::read(&[setting(run_format::BUG_KEY, "all")]).unwrap_err().to_string();
        assert!(error.contains("“bug”") && error.contains("old-term-commit"), "{error}");
    }

    #[test]
    fn check_quorum_alias_sets_both_settings() {
        let rules = |settings: &[(&str, &str)]| {
            let settings: Vec<Setting> =
                settings.iter().map(|(key, value)| setting(key, value)).collect();
            let raft = ClusterConfig::read(&settings).unwrap().store.raft;
            (raft.ignore_candidates, raft.step_down)
        };
        for (settings, both) in [
            (&[][..], (false, false)),
            (&[("check-quorum", "on")], (true, true)),
            (&[("ignore-candidates", "on")], (true, false)),
            (&[("step-down", "off"), ("check-quorum", "on")], (true, false)),
            (&[("check-quorum", "on"), ("ignore-candidates", "off")], (false, true)),
        ] {
            assert_eq!(rules(settings), both, "{settings:?}");
        }
    }

    #[test]
    fn explicit_timers_override_preset() {
        let both = [setting("election-timeout", "1s"), setting("heartbeat-interval", "100ms")];
        let raft = |settings: &[Setting]| ClusterConfig::read(settings).unwrap().store.raft;
        let (explicit, etcd) = (raft(&both), raft(&[setting("timers", "etcd")]));
        assert_eq!((explicit.election, explicit.heartbeat), (etcd.election, etcd.heartbeat));
        let paper = raft(&[setting("election-timeout", "preset")]);
        assert_eq!(paper.election, raft(&[]).election);
    }

    #[test]
    fn settings_form_round_trips() {
        let read = |settings: &[Setting]| read_settings(settings).unwrap().form();
        let form_fields = read(&[
            setting("think", "off"),
            setting("batch", "1"),
            setting("election-timeout", "400ms"),
            setting("pre-vote", "on"),
            setting("max-inflight", "4"),
            setting(run_format::BUG_KEY, "half-quorum"),
        ]);
        let value =
            |key: &str| form_fields.iter().find(|form| form.key == key).unwrap().value.clone();
        assert_eq!(["think", "batch", "timers"].map(value), ["off", "1", "paper"]);
        let settings: Vec<Setting> =
            form_fields.iter().map(|form| setting(&form.key, &form.value)).collect();
        assert_eq!(read(&settings), form_fields, "the form's values can be read back");
    }
}
