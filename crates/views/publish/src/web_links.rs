//! The web addresses in an author's text, which become links. A deck has no markup for them.

/// A longer address is shown as its host.
const LABEL_MAX: usize = 32;

/// A piece of a text.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Piece<'a> {
    /// Text without an address.
    Text(&'a str),
    /// An address that begins with `https://` or `http://`.
    Address(&'a str),
}

/// A text in pieces, which together are all of it.
pub fn split(text: &str) -> Vec<Piece<'_>> {
    let mut pieces = Vec::new();
    let mut end = 0;
    for (start, _) in text.match_indices("http") {
        let is_in_word = text[..start].ends_with(|before: char| before.is_ascii_alphanumeric());
        if start < end || is_in_word {
            continue;
        }
        let Some(address) = leading_address(&text[start..]) else { continue };
        if end < start {
            pieces.push(Piece::Text(&text[end..start]));
        }
        pieces.push(Piece::Address(address));
        end = start + address.len();
    }
    if end < text.len() {
        pieces.push(Piece::Text(&text[end..]));
    }
    pieces
}

/// The short form of an address. It always has the whole host, so a reader sees where it leads.
pub fn label(address: &str) -> String {
    let rest = without_scheme(address).unwrap_or(address);
    let rest = rest.strip_prefix("www.").unwrap_or(rest).trim_end_matches('/');
    // The reports of a talk are often all on GitHub, where the host tells nothing.
    if let ["github.com", _, repository, "issues" | "pull", number] =
        rest.split('/').collect::<Vec<_>>()[..]
        && number.parse::<u32>().is_ok()
        && repository.len() <= LABEL_MAX
    {
        return format!("github.com/…/{repository}#{number}");
    }
    match rest.find(['/', '?', '#']) {
        Some(host_end) if LABEL_MAX < rest.len() => format!("{}/…", &rest[..host_end]),
        _ => rest.to_owned(),
    }
}

/// A text with each address in its short form.
pub fn shorten(text: &str) -> String {
    let shown = |piece| match piece {
        Piece::Text(text) => text.to_owned(),
        Piece::Address(address) => label(address),
    };
    split(text).into_iter().map(shown).collect()
}

fn without_scheme(text: &str) -> Option<&str> {
    text.strip_prefix("https://").or_else(|| text.strip_prefix("http://"))
}

/// The address with which a text begins.
fn leading_address(text: &str) -> Option<&str> {
    let rest = without_scheme(text)?;
    let is_in_host =
        |character: char| character.is_ascii_alphanumeric() || ".-:".contains(character);
    let path = rest.trim_start_matches(is_in_host);
    // In `https://a.org@b.org`, what looks like the host is a user's name.
    if !rest.starts_with(|first: char| first.is_ascii_alphanumeric()) || path.starts_with('@') {
        return None;
    }
    let is_in_path = |character: char| {
        character.is_alphanumeric() || character.is_ascii_graphic() && !"<>\"".contains(character)
    };
    let after =
        if path.starts_with(['/', '?', '#']) { path.trim_start_matches(is_in_path) } else { path };
    Some(without_punctuation(&text[..text.len() - after.len()]))
}

/// Removes the punctuation of the sentence from the end of an address. A bracket stays if the
/// address has opened it, as Wikipedia's do.
fn without_punctuation(mut address: &str) -> &str {
    loop {
        address = address.trim_end_matches(['.', ',', ':', ';', '!', '?', '\'']);
        let closes_sentence = |(open, close): (char, char)| {
            address.ends_with(close)
                && address.matches(open).count() < address.matches(close).count()
        };
        if !closes_sentence(('(', ')')) && !closes_sentence(('[', ']')) {
            return address;
        }
        address = &address[..address.len() - 1];
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn address_ends_before_punctuation() {
        let cases: [(&str, &[&str]); 9] = [
            ("See https://a.org/x.pdf.", &["https://a.org/x.pdf"]),
            (
                "(http://a.org:80/?x=1&y=2), https://b.org!",
                &["http://a.org:80/?x=1&y=2", "https://b.org"],
            ),
            ("(https://a.org/Raft_(algorithm)).", &["https://a.org/Raft_(algorithm)"]),
            ("https://a.org/2014/https://b.org/", &["https://a.org/2014/https://b.org/"]),
            (
                "见https://a.org了解，或https://b.org/共识。",
                &["https://a.org", "https://b.org/共识"],
            ),
            ("https://a.org/\"><script>", &["https://a.org/"]),
            ("javascript:alert(1) ftp://a.org xhttps://a.org", &[]),
            ("https:// and https://.", &[]),
            ("https://a.org@b.org", &[]),
        ];
        for (text, expected) in cases {
            let mut whole = String::new();
            let mut addresses = Vec::new();
            for piece in split(text) {
                let (Piece::Text(part) | Piece::Address(part)) = piece;
                whole += part;
                if piece == Piece::Address(part) {
                    addresses.push(part);
                }
            }
            assert_eq!(addresses, expected);
            assert_eq!(whole, text);
        }
    }

    #[test]
    fn long_address_is_shown_as_its_host() {
        assert_eq!(shorten("At https://raft.github.io/raft.pdf."), "At raft.github.io/raft.pdf.");
        assert_eq!(
            shorten("https://www.usenix.org/conference/atc14/technical-sessions"),
            "usenix.org/…"
        );
        assert_eq!(shorten("https://github.com/etcd-io/etcd/pull/9924"), "github.com/…/etcd#9924");
    }
}
