//! Recognises `sentinel.conf` and `redis.conf`, and their options in other files.

use system_api::config_file::{ConfigFile, Found, Recognised};

const IMAGES: &[&str] = &["redis", "redis-sentinel", "redis-stack", "redis-stack-server", "valkey"];
const SERVER_NAMES: &[&str] = &[
    "appendonly",
    "appendfsync",
    "maxmemory",
    "dbfilename",
    "requirepass",
    "protected-mode",
    "daemonize",
    "tcp-backlog",
];
/// The last is that of Bitnami's image.
const REPLICATION_NAMES: &[&str] = &["replicaof", "slaveof", "redis-replication-mode"];
/// The model's default.
const DEFAULT_SENTINELS: u64 = 3;

pub(crate) fn recognise(file: &ConfigFile<'_>) -> Option<Recognised> {
    // `sentinel monitor NAME HOST PORT QUORUM`.
    let monitor = file.named("sentinel").find(|entry| entry.rest[0] == "monitor");
    let is_sentinel = monitor.is_some() || file.has_any(&["down-after-milliseconds"]);
    let min_replicas = number_or_alias(file, "min-replicas-to-write", "min-slaves-to-write", "");
    let is_replicated = is_sentinel
        || file.has_any(REPLICATION_NAMES)
        || min_replicas.as_ref().is_some_and(|replicas| replicas.value != "0");
    if !file.has_image(IMAGES) && !is_replicated && !file.has_any(SERVER_NAMES) {
        return None;
    }
    let mut sentinels = file.containers(IMAGES, runs_sentinel);
    let mut quorum = monitor
        .and_then(|entry| Found::count(entry.rest.get(4)?.parse().ok()?, [entry]))
        .or_else(|| file.number("sentinel-quorum", ""));
    match (&sentinels, &quorum) {
        (Some(only), None) if only.value == "1" => {
            quorum = Some(Found::implied("1", "there is only one Sentinel"));
        }
        (None, Some(large)) if large.value.parse().is_ok_and(|size| DEFAULT_SENTINELS < size) => {
            sentinels =
                Some(Found::implied(&large.value, "not found, so the fewest for the quorum"));
        }
        _ => {}
    }
    let max_lag = number_or_alias(file, "min-replicas-max-lag", "min-slaves-max-lag", "s");
    let description = if is_sentinel {
        "a configuration file of Redis Sentinel"
    } else {
        "a configuration file of Redis"
    };
    let mut settings = vec![("persistence", persistence(file))];
    if is_replicated || sentinels.is_some() {
        settings.extend([
            ("deployment", Some(Found::implied("sentinel", "the deployment that has replicas"))),
            ("servers", file.containers(IMAGES, |service| !runs_sentinel(service))),
            ("sentinels", sentinels),
            ("quorum", quorum),
            ("down-after", milliseconds(file, "down-after-milliseconds")),
            ("failover-timeout", milliseconds(file, "failover-timeout")),
            ("min-replicas-to-write", min_replicas),
            ("min-replicas-max-lag", max_lag),
        ]);
    }
    let defaults =
        vec![("persistence", "off"), ("down-after", "30s"), ("failover-timeout", "3min")];
    Some(Recognised { images: IMAGES, client_prefix: None, description, settings, defaults })
}

/// A number under its current name or its deprecated one.
fn number_or_alias(file: &ConfigFile<'_>, name: &str, former: &str, unit: &str) -> Option<Found> {
    file.number(name, unit).or_else(|| file.number(former, unit))
}

/// A Sentinel option in milliseconds. In `sentinel.conf` the master's name precedes the value.
fn milliseconds(file: &ConfigFile<'_>, name: &str) -> Option<Found> {
    let number = |rest: &[&str]| rest.iter().take(2).find_map(|word| word.parse::<u64>().ok());
    let first = number(file.named(name).next()?.rest)?;
    let equal = file.named(name).filter(|entry| number(entry.rest) == Some(first));
    Some(Found::new(format!("{first}ms"), equal))
}

fn persistence(file: &ConfigFile<'_>) -> Option<Found> {
    let mut found = file.switch("appendonly")?;
    if found.value == "on" {
        let policy = file.value("appendfsync").unwrap_or_else(|| Found::new("everysec", []));
        found.value = policy.value;
        found.keys.extend(policy.keys);
    }
    Some(found)
}

/// Whether the service with these lines is a Sentinel, by its image or its command.
fn runs_sentinel(service: &[&[&str]]) -> bool {
    // As a list, a command has a line for each word.
    let is_listed = service.windows(2).any(|lines| {
        matches!(
            lines,
            [["command" | "entrypoint"], ["redis-sentinel", ..]] | [_, ["--sentinel", ..]]
        )
    });
    is_listed
        || service.iter().any(|line| {
            if let ["image", image, ..] = line {
                return image.contains("redis-sentinel");
            }
            // A long command continues on a line of its own, with the name of the configuration file.
            let is_command = matches!(line[0], "command" | "entrypoint")
                || line.iter().any(|word| word.contains(".conf"));
            is_command && line.iter().any(|word| matches!(*word, "redis-sentinel" | "--sentinel"))
        })
}
