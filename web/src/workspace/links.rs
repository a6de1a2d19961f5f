//! Writes the addresses of this page, and checks the digests in a link.

use catalog::audience;
use catalog::links::{Link, Links};
use run_format::deck::Deck;

use crate::ui::effect::Effects;
use crate::ui::intent::SpeakerNotes;
use crate::ui::notice::Notice;

/// The links to this page.
pub(crate) struct PageLinks {
    /// The address of the page, without a query or a fragment.
    base_url: String,
    pub(super) encoder: Links,
}

impl PageLinks {
    pub(crate) fn new(base_url: String) -> Self {
        Self { base_url, encoder: Links::default() }
    }

    /// Completes a fragment, which starts with `#`, to a URL.
    pub(crate) fn url(&self, fragment: &str) -> String {
        format!("{}{fragment}", self.base_url)
    }

    /// The URL of a deck for someone else. `None` if the deck is too long for a link.
    pub(crate) fn deck_url(&self, deck: &Deck, notes: SpeakerNotes) -> Option<String> {
        let link = self.encoder.to_deck(&audience::copy(deck, notes))?;
        Some(self.url(&format!("#{link}")))
    }

    /// Warns if this version replays a link differently from the version that created it.
    pub(crate) fn report_divergence(&self, link: &Link, fx: &mut Effects) {
        if let Some(warning) = self.encoder.divergence(link) {
            fx.show(Notice::Diverged(warning.into()));
        }
    }
}
