//! Recognises `sentinel.conf` and `redis.conf`, and their options in other files.

use system_api::config_file::{ConfigFile, Recognised, count};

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
const REPLICATION_NAMES: &[&str] = &["replicaof", "slaveof"];

pub(crate) fn recognise(file: &ConfigFile<'_>) -> Option<Recognised> {
    let containers = file.containers(IMAGES);
    // `sentinel monitor NAME HOST PORT QUORUM`.
    let monitor = file.after("sentinel").find(|rest| rest.first() == Some(&"monitor"));
    let is_sentinel = monitor.is_some() || file.has_any(&["down-after-milliseconds"]);
    let min_replicas = number_or_alias(file, "min-replicas-to-write", "min-slaves-to-write", "");
    let is_replicated = is_sentinel
        || file.has_any(REPLICATION_NAMES)
        || min_replicas.as_ref().is_some_and(|it| it != "0");
    if containers == 0 && !is_replicated && !file.has_any(SERVER_NAMES) {
        return None;
    }
    let sentinels = sentinel_containers(file);
    let quorum = monitor.and_then(|rest| rest.get(4)?.parse::<usize>().ok());
    let quorum = quorum.or_else(|| file.value("sentinel-quorum")?.parse().ok());
    // The default quorum needs two Sentinels.
    let quorum = quorum.or((sentinels == 1).then_some(1));
    let max_lag = number_or_alias(file, "min-replicas-max-lag", "min-slaves-max-lag", "s");
    let description = if is_sentinel {
        "a configuration file of Redis Sentinel"
    } else {
        "a configuration file of Redis"
    };
    let mut settings = vec![("persistence", persistence(file))];
    if is_replicated || 0 < sentinels {
        // A quorum above the default number of Sentinels needs more of them.
        let needed = quorum.filter(|quorum| 3 < *quorum).unwrap_or(0);
        settings.extend([
            ("deployment", Some("sentinel".to_owned())),
            ("servers", count(containers.saturating_sub(sentinels))),
            ("sentinels", count(sentinels.max(needed))),
            ("quorum", quorum.and_then(count)),
            ("down-after", milliseconds(file, "down-after-milliseconds")),
            ("failover-timeout", milliseconds(file, "failover-timeout")),
            ("min-replicas-to-write", min_replicas),
            ("min-replicas-max-lag", max_lag),
        ]);
    }
    let defaults =
        vec![("persistence", "off"), ("down-after", "30s"), ("failover-timeout", "3min")];
    Some(Recognised { description, settings, defaults })
}

/// A number under its current name or its deprecated one.
fn number_or_alias(file: &ConfigFile<'_>, name: &str, former: &str, unit: &str) -> Option<String> {
    file.number(name, unit).or_else(|| file.number(former, unit))
}

/// A Sentinel option in milliseconds. In `sentinel.conf` the master's name precedes the value.
fn milliseconds(file: &ConfigFile<'_>, name: &str) -> Option<String> {
    let number: u64 = file.after(name).next()?.iter().take(2).find_map(|it| it.parse().ok())?;
    Some(format!("{number}ms"))
}

fn persistence(file: &ConfigFile<'_>) -> Option<String> {
    match &*file.switch("appendonly")? {
        "on" => Some(file.value("appendfsync").unwrap_or("everysec").to_owned()),
        _ => Some("off".to_owned()),
    }
}

fn sentinel_containers(file: &ConfigFile<'_>) -> usize {
    let starts_sentinel = |line: &&[&str]| {
        // A long command continues on a line of its own, with the name of the configuration file.
        (matches!(line.first(), Some(&("command" | "entrypoint")))
            || line.iter().any(|word| word.contains(".conf")))
            && line.iter().any(|word| matches!(*word, "redis-sentinel" | "--sentinel"))
    };
    file.containers(&["redis-sentinel"]).max(file.lines().filter(starts_sentinel).count())
}
