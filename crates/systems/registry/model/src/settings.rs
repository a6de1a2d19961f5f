//! Builds the configuration and the node groups from the settings.

mod table;

use std::rc::Rc;

use protocol::Micros;
use registry::{Backend, Balancing, Config, Discovery, Ejection, HealthChecks};
use system_api::{NodeGroup, Roster, SettingError, Settings, Zone};
pub(crate) use table::SETTINGS;

use crate::bugs;

/// The maximum number of instances, including spares.
pub(crate) const INSTANCES_MAX: u8 = 12;
/// The maximum length of metadata, in characters.
pub(crate) const METADATA_MAX: usize = 60;
const SERVICES_MAX: usize = 4;
const NAME_MAX: usize = 24;

/// The configuration of the nodes. An error names a setting that conflicts with the others.
pub(crate) fn read(settings: &Settings) -> Result<Config, SettingError> {
    let backend = match settings.text("backend") {
        "consistent" => Backend::Consistent,
        "available" => Backend::Available,
        _ => Backend::Single,
    };
    let (has_peers, servers) =
        (backend == Backend::Available, if backend == Backend::Single { 1 } else { 3 });
    let to_u8 = |number| u8::try_from(number).expect("the setting's maximum fits in u8");
    let optional = |key| settings.duration_us(key).map(Micros);
    let duration = |key| optional(key).unwrap_or(Micros(0));
    let servers = settings.optional_number("servers").map_or(servers, to_u8);
    let etcd =
        registry::etcd_config(servers, duration("election-timeout"), duration("poll-interval"));
    let watches = settings.text("discovery") == "watch";
    let ejection = |failures| Ejection { failures, duration: duration("ejection-time") };
    let config = Config {
        backend,
        servers,
        instances: to_u8(settings.number("instances")),
        spares: to_u8(settings.number("spares")),
        callers: to_u8(settings.number("callers")),
        services: settings.text("services").split(',').map(|name| Rc::from(name.trim())).collect(),
        metadata: Some(settings.text("metadata")).filter(|it| *it != "none").unwrap_or("").into(),
        heartbeat: duration("heartbeat"),
        startup: duration("startup"),
        register_delay: duration("register-delay"),
        drain: duration("drain"),
        slow_latency: duration("slow-latency"),
        registry_timeout: duration("registry-timeout"),
        ttl: duration("ttl"),
        eviction_interval: duration("eviction-interval"),
        deregister_after: optional("deregister-after"),
        checks: optional("check-interval").map(|interval| HealthChecks {
            interval,
            timeout: duration("check-timeout"),
            failures: settings.number("check-failures"),
            successes: settings.number("check-successes"),
        }),
        read_guard: settings.is_on("read-guard"),
        response_cache: optional("response-cache").filter(|_| has_peers),
        self_preservation: has_peers && settings.is_on("self-preservation"),
        renewal_percent: settings.number("renewal-percent"),
        expected_heartbeat: optional("expected-heartbeat").unwrap_or(duration("heartbeat")),
        doubled_lease: settings.is_on("doubled-lease"),
        stale_reads: settings.is_on("stale-reads"),
        etcd: Rc::new(etcd),
        discovery: if watches { Discovery::Watch } else { Discovery::Poll },
        poll_interval: duration("poll-interval"),
        balancer_cache: optional("balancer-cache"),
        balancing: match settings.text("balancing") {
            "random" => Balancing::Random,
            "two-choices" => Balancing::TwoChoices,
            _ => Balancing::RoundRobin,
        },
        request_interval: optional("request-interval"),
        request_timeout: duration("request-timeout"),
        retries: settings.number("retries"),
        ejection: settings.optional_number("eject-after").map(ejection),
        bug: settings.bug().map(bugs::core_bug),
    };
    let conflict = node_conflict(&config).or_else(|| backend_conflict(&config));
    conflict.map_or(Ok(config), |(key, reason)| Err(SettingError::new(key, reason)))
}

fn node_conflict(config: &Config) -> Option<(&'static str, String)> {
    let (names, instances) = (&config.services, config.instances + config.spares);
    let is_invalid = |(index, name): (usize, &Rc<str>)| {
        !(1..=NAME_MAX).contains(&name.chars().count()) || names[..index].contains(name)
    };
    Some(if INSTANCES_MAX < instances {
        ("spares", format!("enter at most {INSTANCES_MAX} instances and spares together"))
    } else if SERVICES_MAX < names.len() || names.iter().enumerate().any(is_invalid) {
        let names = format!("1 to {SERVICES_MAX} different names of 1 to {NAME_MAX} characters");
        ("services", format!("enter {names}, separated by commas"))
    } else if usize::from(instances) < names.len() {
        ("instances", "enter at least one instance or spare for each service".to_owned())
    } else if config.ttl <= config.heartbeat {
        ("ttl", "enter a TTL that is longer than the heartbeat interval".to_owned())
    } else {
        return None;
    })
}

fn backend_conflict(config: &Config) -> Option<(&'static str, String)> {
    let (key, reason) = match config.backend {
        Backend::Single if 1 < config.servers => {
            ("servers", "for more than one registry node, set backend to consistent or available")
        }
        Backend::Consistent | Backend::Available if config.checks.is_some() => {
            ("check-interval", "health checks need the backend single; enter off")
        }
        Backend::Single | Backend::Consistent if config.doubled_lease => {
            ("doubled-lease", "it needs the backend available; enter off")
        }
        Backend::Single | Backend::Available if config.stale_reads => {
            ("stale-reads", "it needs the backend consistent; enter off")
        }
        Backend::Consistent if !config.ttl.0.is_multiple_of(1_000_000) => {
            ("ttl", "etcd leases last whole seconds; enter a TTL such as 30s")
        }
        _ if config.checks.is_some_and(|checks| checks.interval <= checks.timeout) => {
            ("check-timeout", "enter a timeout that is shorter than the health check interval")
        }
        Backend::Single | Backend::Consistent | Backend::Available => return None,
    };
    Some((key, reason.to_owned()))
}

/// The node groups, in ID order. The registry is drawn between the callers and the instances.
pub(crate) fn roster(config: &Config) -> Roster {
    let tier = |column, prefix, [title, role]: [&'static str; 2], count| NodeGroup {
        prefix,
        title,
        role,
        zone: Zone::Column(column),
        is_client: false,
        ..NodeGroup::clients(count)
    };
    let has_disk = config.backend == Backend::Consistent;
    Roster::new(vec![
        NodeGroup {
            has_disk,
            is_voter: true,
            ..tier(1, "r", ["Registry", "Registry"], config.servers)
        },
        tier(2, "i", ["Instances", "Instance"], config.instances + config.spares),
        NodeGroup { is_client: true, ..tier(0, "c", ["Callers", "Caller"], config.callers) },
    ])
}
