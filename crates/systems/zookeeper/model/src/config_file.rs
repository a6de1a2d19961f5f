//! Recognises `zoo.cfg`, and ZooKeeper's environment variables in other files.

use std::collections::BTreeMap;

use system_api::config_file::{ConfigFile, Entry, Found, Recognised};

const IMAGES: &[&str] = &["zookeeper", "cp-zookeeper"];
/// The variables that list the members: of the official and Bitnami's images, and of Confluent's.
const LISTS: [&str; 2] = ["zoo-servers", "zookeeper-servers"];

/// The servers that a file lists.
struct Members<'a> {
    /// The address of each, with `:observer` in it for an observer.
    addresses: Vec<&'a str>,
    entries: Vec<Entry<'a>>,
}

pub(crate) fn recognise(file: &ConfigFile<'_>) -> Option<Recognised> {
    let Members { addresses, entries } = members(file);
    let has_known_keys = file.has_any(&["tickTime", "initLimit", "syncLimit", "maxClientCnxns"])
        || file.has_any(&["clientPort"]) && file.has_any(&["dataDir"]) && !file.is_compose();
    if !file.has_image(IMAGES) && addresses.is_empty() && !has_known_keys {
        return None;
    }
    let observers = addresses.iter().filter(|address| address.contains(":observer")).count();
    let voters = Found::count(addresses.len() - observers, entries.clone());
    Some(Recognised {
        images: IMAGES,
        client_prefix: None,
        description: "a configuration file of ZooKeeper",
        settings: vec![
            ("servers", voters.or_else(|| file.containers(IMAGES, |_| true))),
            ("observers", Found::count(observers, entries)),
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

/// The members by their numbers, as in `server.1=zoo1:2888:3888`, or else in a list without numbers.
fn members<'a>(file: &'a ConfigFile<'_>) -> Members<'a> {
    let mut entries: Vec<Entry<'a>> = LISTS.iter().flat_map(|name| file.named(name)).collect();
    // Each server has its own list, in which it may call itself 0.0.0.0. So they are not merged.
    let lists = entries.iter().map(|list| {
        let items = list.list().iter().flat_map(|word| word.split(';'));
        items.filter(|item| is_address(item)).collect::<Vec<_>>()
    });
    let longest = lists.max_by_key(Vec::len).unwrap_or_default();

    let mut numbered = BTreeMap::new();
    for entry in file.entries() {
        if let Some(Ok(id)) = entry.name.strip_prefix("server.").map(str::parse::<u64>) {
            // The brackets of an IPv6 address split it into two words.
            let role = entry.rest.iter().take(2).find(|word| word.contains(":observer"));
            numbered.insert(id, *role.unwrap_or(&entry.rest[0]));
            entries.push(entry);
        }
    }
    let addresses = if numbered.is_empty() { longest } else { numbered.into_values().collect() };
    Members { addresses, entries }
}

/// Whether a text begins like `zoo1:2888:3888`.
fn is_address(text: &str) -> bool {
    text.split(':').skip(1).take(2).filter(|port| port.parse::<u16>().is_ok()).count() == 2
}

/// The defaults of the server, or those that its image writes into `zoo.cfg`.
fn defaults(file: &ConfigFile<'_>) -> Vec<(&'static str, &'static str)> {
    let tick = if file.has_image(&["zookeeper"]) { "2000ms" } else { "3000ms" };
    let mut defaults = vec![
        ("tick", tick),
        ("snapshot-count", "100000"),
        ("ttl-nodes", "off"),
        ("container-check", "60s"),
    ];
    // Without a list of servers, ZooKeeper runs standalone. A list that was not read proves nothing.
    let may_have_peers =
        file.has_image(IMAGES) || file.has_any(&LISTS) || file.has_any(&["dynamicConfigFile"]);
    if !may_have_peers {
        defaults.push(("servers", "1"));
    }
    // The server has no default limits, and the model has those of the sample configuration.
    if file.named("image").any(|image| is_official_image(image.rest[0])) {
        defaults.extend([("init-limit", "5"), ("sync-limit", "2")]);
    }
    defaults
}

fn is_official_image(image: &str) -> bool {
    let name = image.trim_start_matches("docker.io/").trim_start_matches("library/");
    name.split([':', '@']).next() == Some("zookeeper")
}
