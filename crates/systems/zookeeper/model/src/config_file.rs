//! Recognises `zoo.cfg`, and ZooKeeper's environment variables in other files.

use std::collections::BTreeSet;

use system_api::config_file::{ConfigFile, Recognised, count};

pub(crate) fn recognise(file: &ConfigFile<'_>) -> Option<Recognised> {
    let containers = file.containers(&["zookeeper", "cp-zookeeper"]);
    // `server.1=zoo1:2888:3888`, with `:observer` after it for an observer.
    let pairs = file.lines().flat_map(|line| line.windows(2));
    let servers = pairs.filter_map(|pair| {
        let id: u64 = pair[0].strip_prefix("server.")?.parse().ok()?;
        Some((id, pair[1].contains(":observer")))
    });
    let servers: BTreeSet<(u64, bool)> = servers.collect();
    let has_known_keys = file.has_any(&["tickTime", "initLimit", "syncLimit", "maxClientCnxns"])
        || file.has_any(&["clientPort"]) && file.has_any(&["dataDir"]) && !file.is_compose();
    if containers == 0 && servers.is_empty() && !has_known_keys {
        return None;
    }
    let observers = servers.iter().filter(|(_, is_observer)| *is_observer).count();
    // Without a list of servers, ZooKeeper runs standalone.
    let voters = count(servers.len() - observers).or(count(containers.max(1)));
    Some(Recognised {
        description: "a configuration file of ZooKeeper",
        settings: vec![
            ("servers", voters),
            ("observers", count(observers)),
            ("tick", file.number("tickTime", "ms")),
            ("init-limit", file.number("initLimit", "")),
            ("sync-limit", file.number("syncLimit", "")),
            ("snapshot-count", file.number("snapCount", "")),
            ("ttl-nodes", file.switch("extendedTypesEnabled")),
            ("container-check", file.number("container.checkIntervalMs", "ms")),
        ],
        defaults: defaults(file),
    })
}

/// The defaults of the server, or those that its image writes into `zoo.cfg`.
fn defaults(file: &ConfigFile<'_>) -> Vec<(&'static str, &'static str)> {
    let tick = if file.containers(&["zookeeper"]) == 0 { "3000ms" } else { "2000ms" };
    let mut defaults = vec![
        ("tick", tick),
        ("snapshot-count", "100000"),
        ("ttl-nodes", "off"),
        ("container-check", "60s"),
    ];
    // The server has no default limits, and the model has those of the sample configuration.
    if file.after("image").flatten().copied().any(is_official_image) {
        defaults.extend([("init-limit", "5"), ("sync-limit", "2")]);
    }
    defaults
}

fn is_official_image(image: &str) -> bool {
    let name = image.trim_start_matches("docker.io/").trim_start_matches("library/");
    name.split([':', '@']).next() == Some("zookeeper")
}
