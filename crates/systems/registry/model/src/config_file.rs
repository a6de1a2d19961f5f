//! Recognises the configuration of Eureka's servers and clients, as properties or as YAML.

use system_api::config_file::{ConfigFile, Found, Recognised};

const IMAGES: &[&str] = &["eureka", "eureka-server"];

pub(crate) fn recognise(file: &ConfigFile<'_>) -> Option<Recognised> {
    let is_eureka_key = |key: &str| {
        key.split(['.', '_']).next().is_some_and(|it| it.eq_ignore_ascii_case("eureka"))
    };
    if !file.has_image(IMAGES) && !file.first_words().any(is_eureka_key) {
        return None;
    }
    let percent = |share: &str| Some(format!("{:.0}", share.parse::<f64>().ok()? * 100.0));
    let threshold =
        file.value("renewal-percent-threshold").and_then(|share| share.convert(percent));
    let cache = match file.switch("use-read-only-response-cache") {
        Some(switch) if switch.value == "off" => Some(switch),
        _ => file.number("response-cache-update-interval-ms", "ms"),
    };
    Some(Recognised {
        images: IMAGES,
        client_prefix: Some("eureka"),
        description: "a configuration file of Eureka",
        settings: vec![
            ("backend", Some(Found::implied("available", "as Eureka is"))),
            ("servers", file.containers(IMAGES, |_| true)),
            ("heartbeat", file.number("lease-renewal-interval-in-seconds", "s")),
            ("ttl", file.number("lease-expiration-duration-in-seconds", "s")),
            ("eviction-interval", file.number("eviction-interval-timer-in-ms", "ms")),
            ("doubled-lease", Some(Found::implied("on", "as in Eureka"))),
            ("self-preservation", file.switch("enable-self-preservation")),
            ("renewal-percent", threshold),
            ("expected-heartbeat", file.number("expected-client-renewal-interval-seconds", "s")),
            ("response-cache", cache),
            ("poll-interval", file.number("registry-fetch-interval-seconds", "s")),
            ("balancer-cache", file.number("server-list-refresh-interval", "ms")),
        ],
        defaults: vec![
            ("heartbeat", "30s"),
            ("ttl", "90s"),
            ("eviction-interval", "60s"),
            ("expected-heartbeat", "30s"),
        ],
    })
}
