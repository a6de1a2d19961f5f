//! Data that changes while the page is open, and the script that fetches it.

use std::fmt;

use hyper::HeaderMap;

/// The address of the script.
pub(crate) const SCRIPT_PATH: &str = "feed.js";
/// The address of the data.
pub(crate) const DATA_PATH: &str = "feed.json";

/// A script that is added to the page, and the JSON that it can fetch from `/feed.json`.
pub struct Feed {
    /// A JavaScript module.
    pub script: &'static str,
    /// Returns the current JSON.
    pub read: Box<dyn Fn() -> String + Send + Sync>,
}

impl fmt::Debug for Feed {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Feed").finish_non_exhaustive()
    }
}

/// Adds the script to a page. The policy of the single file allows no server, so it is extended.
pub(crate) fn with_script(page: &[u8]) -> Vec<u8> {
    let script = format!("<script type=\"module\" src=\"/{SCRIPT_PATH}\"></script>\n</head>");
    String::from_utf8_lossy(page)
        .replacen("script-src data:", "script-src 'self' data:", 1)
        .replacen("connect-src data:", "connect-src 'self' data:", 1)
        .replacen("</head>", &script, 1)
        .into_bytes()
}

/// Whether a request comes from the served page, or from no page at all. The data is private, and
/// any site can make a browser send requests here, even under a name of its own.
pub(crate) fn is_same_origin(headers: &HeaderMap) -> bool {
    // A header that is not ASCII must not pass for a missing one.
    let header = |name| headers.get(name).map(|value| value.to_str().unwrap_or_default());
    let host = header("host").unwrap_or_default();
    // The port may be a forwarded one.
    let name =
        host.trim_end_matches(|c: char| c.is_ascii_digit()).strip_suffix(':').unwrap_or(host);
    ["127.0.0.1", "localhost", "[::1]"].iter().any(|local| local.eq_ignore_ascii_case(name))
        && header("origin").is_none_or(|origin| origin.strip_prefix("http://") == Some(host))
        && header("sec-fetch-site").is_none_or(|site| matches!(site, "same-origin" | "none"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn accepts_only_own_origin() {
        for (headers, is_accepted) in [
            ("Host: 127.0.0.1:8080", true),
            (
                "host: localhost:9000\nOrigin: http://localhost:9000\nSec-Fetch-Site: same-origin",
                true,
            ),
            ("Host: 127.0.0.1", true),
            ("", false),
            ("Host: example.org:8080\nSec-Fetch-Site: same-origin", false),
            ("Host: localhost.example.org", false),
            ("Host: localhost:8080\nOrigin: http://localhost:8081", false),
            ("Host: localhost:8080\nOrigin: http://zoë.example", false),
            ("Host: localhost:8080\nSec-Fetch-Site: same-site", false),
        ] {
            let pairs = headers.lines().map(|line| line.split_once(": ").unwrap());
            let parsed = pairs
                .map(|(name, value)| (name.parse().unwrap(), value.as_bytes().try_into().unwrap()));
            assert_eq!(is_same_origin(&parsed.collect::<HeaderMap>()), is_accepted, "{headers}");
        }
    }

    #[test]
    fn single_file_may_fetch_feed() {
        let page = with_script(b"script-src data: 'a'; connect-src data:; img-src data:</head>");
        let expected = "script-src 'self' data: 'a'; connect-src 'self' data:; img-src data:\
                        <script type=\"module\" src=\"/feed.js\"></script>\n</head>";
        assert_eq!(String::from_utf8_lossy(&page), expected);
    }
}
