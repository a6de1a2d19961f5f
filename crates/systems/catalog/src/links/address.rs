//! Whether a link works for other people.

/// Whether this URL of the page opens it only on this machine.
pub fn is_local(url: &str) -> bool {
    let Some(("http" | "https", rest)) = url.split_once("://") else { return true };
    let authority = rest.split(['/', '#']).next().unwrap_or_default();
    let host = authority.split(':').next().unwrap_or_default().trim_end_matches('.');
    host.rsplit('.').next() == Some("localhost")
        || host == "0.0.0.0"
        || host.starts_with("127.") && host.ends_with(|last: char| last.is_ascii_digit())
        || authority.starts_with("[::1]")
}
