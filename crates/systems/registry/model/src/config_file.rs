//! Recognises the configuration of Eureka's servers and clients, as properties or as YAML.

use system_api::config_file::{ConfigFile, Recognised};

pub(crate) fn recognise(file: &ConfigFile<'_>) -> Option<Recognised> {
    let is_eureka_key = |line: &[&str]| {
        let key = line.first().map(|key| key.to_lowercase());
        key.is_some_and(|key| key.split(['.', '_']).next() == Some("eureka"))
    };
    if file.containers(&["eureka", "eureka-server"]) == 0 && !file.lines().any(is_eureka_key) {
        return None;
    }
    let threshold = file.value("renewal-percent-threshold").and_then(|it| it.parse::<f64>().ok());
    let cache = match file.switch("use-read-only-response-cache") {
        Some(switch) if switch == "off" => Some(switch),
        _ => file.number("response-cache-update-interval-ms", "ms"),
    };
    Some(Recognised {
        description: "a configuration file of Eureka",
        settings: vec![
            ("backend", Some("available".to_owned())),
            ("heartbeat", file.number("lease-renewal-interval-in-seconds", "s")),
            ("ttl", file.number("lease-expiration-duration-in-seconds", "s")),
            ("eviction-interval", file.number("eviction-interval-timer-in-ms", "ms")),
            ("doubled-lease", Some("on".to_owned())),
            ("self-preservation", file.switch("enable-self-preservation")),
            ("renewal-percent", threshold.map(|share| format!("{:.0}", share * 100.0))),
            ("expected-heartbeat", file.number("expected-client-renewal-interval-seconds", "s")),
            ("response-cache", cache),
            ("poll-interval", file.number("registry-fetch-interval-seconds", "s")),
        ],
        defaults: vec![
            ("heartbeat", "30s"),
            ("ttl", "90s"),
            ("eviction-interval", "60s"),
            ("expected-heartbeat", "30s"),
        ],
    })
}
