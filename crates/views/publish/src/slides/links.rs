//! The links from a slide file to the live page.

use catalog::audience::{self, SpeakerNotes};
use catalog::decks;
use catalog::links::{Links, is_local};
use run_format::deck::Deck;
use run_format::deck::link::parameter;

// PowerPoint reports a file as damaged if it has a link of more than about 2,080 characters.
const LENGTH_MAX: usize = 2_000;

/// The link to a slide would be longer than a file may have it.
pub(super) struct TooLong;

/// Makes the links of one deck.
pub(super) struct LiveLinks {
    /// The address of the page, if others can open it.
    address: Option<String>,
    /// The name of the built-in deck that the slides are from, if any.
    name: Option<&'static str>,
}

impl LiveLinks {
    pub(super) fn new(url: &str) -> Self {
        let (address, fragment) = url.split_once('#').unwrap_or((url, ""));
        let name = parameter(fragment, "deck").and_then(decks::built_in).map(|deck| deck.name);
        Self { address: is_public(address).then(|| address.to_owned()), name }
    }

    /// The URL of a slide, to which `&stop=` can be added. `None` without a public address.
    pub(super) fn to_slide(&self, deck: &Deck, index: usize) -> Result<Option<String>, TooLong> {
        let Some(address) = &self.address else { return Ok(None) };
        let fragment = if let Some(name) = self.name {
            format!("deck={name}&slide={}", deck.ids()[index])
        } else {
            // The title of the deck would take room that the slide may need.
            let alone = Deck { title: String::new(), ..deck.excerpt(index) };
            Links::default()
                .to_deck(&audience::copy(&alone, SpeakerNotes::Omitted))
                .ok_or(TooLong)?
        };
        let url = format!("{address}#{fragment}");
        if url.len() <= LENGTH_MAX { Ok(Some(url)) } else { Err(TooLong) }
    }
}

/// Whether an address may open the page on another machine, and has no password in it.
fn is_public(address: &str) -> bool {
    let authority = address.split('/').nth(2).unwrap_or_default();
    !is_local(address) && !authority.contains('@')
}

#[cfg(test)]
mod tests {
    #[test]
    fn only_other_machines_are_public() {
        for (address, expected) in [
            ("https://example.org/synod/", true),
            ("http://10.0.0.7:8080/synod.html", true),
            ("https://localhost.example.org/", true),
            ("https://127.example.org/", true),
            ("http://localhost:8080/", false),
            ("http://synod.localhost/", false),
            ("http://127.0.0.1:8080/", false),
            ("http://[::1]:8080/", false),
            ("https://me:secret@example.org/", false),
            ("file:///talks/synod.html", false),
            ("about:srcdoc", false),
        ] {
            assert_eq!(super::is_public(address), expected, "{address}");
        }
    }
}
