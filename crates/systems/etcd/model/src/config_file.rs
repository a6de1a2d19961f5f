//! Recognises `etcd.conf.yml`, and etcd's flags and environment variables in other files.

use std::collections::BTreeSet;

use system_api::config_file::{ConfigFile, Recognised, count};

const NAMES: &[&str] = &[
    "initial-cluster",
    "listen-client-urls",
    "listen-peer-urls",
    "advertise-client-urls",
    "quota-backend-bytes",
];

pub(crate) fn recognise(file: &ConfigFile<'_>) -> Option<Recognised> {
    let containers = file.containers(&["etcd"]);
    let heartbeat = file.number("heartbeat-interval", "ms");
    let election = file.number("election-timeout", "ms");
    let has_timers = heartbeat.is_some() && election.is_some();
    if containers == 0 && !has_timers && !file.has_any(NAMES) {
        return None;
    }
    // In the mode `periodic`, which is the default, the retention is a number of hours.
    let keeps_revisions = file.value("auto-compaction-mode") == Some("revision");
    let retention = file.number("auto-compaction-retention", "").filter(|_| keeps_revisions);
    // A member that is told of no others forms a cluster of its own.
    let has_peers = file.has_any(&["initial-cluster", "discovery", "discovery-srv"]);
    Some(Recognised {
        description: "a configuration file of etcd",
        settings: vec![
            ("servers", count(initial_members(file)).or(count(containers))),
            ("heartbeat-interval", heartbeat),
            ("election-timeout", election),
            ("pre-vote", file.switch("pre-vote")),
            ("snapshot-count", file.number("snapshot-count", "")),
            ("auto-compaction-retention", retention),
        ],
        defaults: if has_peers { Vec::new() } else { vec![("servers", "1")] },
    })
}

/// The number of names in `initial-cluster`, a list of `name=url`.
fn initial_members(file: &ConfigFile<'_>) -> usize {
    let pairs = file.after("initial-cluster").flat_map(|rest| {
        rest.chunks(2).take_while(
            |pair| matches!(pair, [name, url] if !name.starts_with("--") && url.contains("://")),
        )
    });
    pairs.map(|pair| pair[0]).collect::<BTreeSet<_>>().len()
}
