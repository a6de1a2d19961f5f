//! The letters and colours that identify requests on the page.

use pbft::{Digest, Proposal, RequestId, SeqNo};
use scene::Tone;

/// `A` to `Z`, then `AA`, `AB` and so on, so that no two requests share a name.
pub(crate) fn letter(id: RequestId) -> String {
    let last = char::from(b'A' + u8::try_from(id.0 % 26).expect("the remainder is below 26"));
    match (id.0 / 26).checked_sub(1) {
        Some(prefix) => format!("{}{last}", letter(RequestId(prefix))),
        None => last.to_string(),
    }
}

/// The colour of a request.
pub(crate) fn tone(id: RequestId) -> Tone {
    Tone::Value(id.0.into())
}

/// The name of the request with this digest.
pub(crate) fn request_name(digest: Digest) -> String {
    match digest.request() {
        Some(id) => letter(id),
        None if digest == Digest::NULL => "null".to_owned(),
        None => "bad digest".to_owned(),
    }
}

/// The colour of the request with this digest.
pub(crate) fn digest_tone(digest: Digest) -> Tone {
    match digest.request() {
        Some(id) => tone(id),
        None if digest == Digest::NULL => Tone::Plain,
        None => Tone::Bad,
    }
}

/// A request with its sequence number: `B #2`. Number 1 is omitted.
pub(crate) fn request_label(digest: Digest, number: SeqNo) -> String {
    let name = request_name(digest);
    if number == SeqNo(1) { name } else { format!("{name} #{}", number.0) }
}

/// The requests of these proposals: `B, A`.
pub(crate) fn request_names(proposals: impl IntoIterator<Item = Proposal>) -> String {
    proposals.into_iter().map(|it| request_name(it.digest)).collect::<Vec<_>>().join(", ")
}

/// Formats proposals as `A at #1, B at #2`, or `none`.
pub(crate) fn format_proposals(proposals: impl Iterator<Item = Proposal>) -> String {
    let names: Vec<String> =
        proposals.map(|it| format!("{} at #{}", request_name(it.digest), it.number.0)).collect();
    if names.is_empty() { "none".to_owned() } else { names.join(", ") }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn request_names_continue_after_z() {
        let letters = [0, 1, 25, 26, 27, 701, 702].map(|id| letter(RequestId(id)));
        assert_eq!(letters, ["A", "B", "Z", "AA", "AB", "ZZ", "AAA"]);
    }
}
