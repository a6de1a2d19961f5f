//! What is open, as a value from which links and entries of the tab's history are written.

use catalog::links::LinkOptions;
use playback::OpensAt;
use run_format::deck::{self, Deck};
use run_format::{SavedRun, link, pair};

use super::Workspace;
use super::links::PageLinks;
use crate::base::ByAddress;
use crate::pane::run::Run;
use crate::ports::address::AddressState;
use crate::ui::intent::SpeakerNotes;

/// Replaces the link of a run that is too long for one. The tab's storage then holds its file.
pub(crate) const RUN_IN_STORAGE: &str = "run=file";

/// The saved runs, with their view and their place in a deck.
pub(crate) struct Bookmark {
    pub(crate) runs: (SavedRun, Option<SavedRun>),
    options: LinkOptions,
    slide: Option<SlideMark>,
}

/// A place in a deck.
struct SlideMark {
    /// The deck, the slide and the stop, without the presenter's changes.
    fragment: String,
    /// The deck, if it is too long for a link.
    long_deck: Option<ByAddress<Deck>>,
    /// Whether the presenter has changed the runs of the slide.
    is_changed: bool,
}

impl Workspace {
    pub(crate) fn bookmark(&self, opens_at: OpensAt) -> Bookmark {
        let slide = self.deck.as_ref().map(|deck| SlideMark {
            fragment: deck.fragment(&self.session),
            long_deck: deck.link.is_none().then(|| deck.deck.clone()),
            is_changed: self.is_off_script(),
        });
        Bookmark {
            runs: self.session.save(opens_at),
            options: self.view.link_options(&self.session),
            slide,
        }
    }

    /// A value that is cheap to compute, and changes whenever the address should.
    pub(crate) fn address_key(&self) -> AddressState {
        let position = self.pane().position();
        let slide = self.deck.as_ref().map(|deck| {
            let value = deck.slider.as_ref().map_or(0, |slider| slider.index);
            [deck.index, self.stops().scripted_stops_passed(), value]
        });
        (position.version, position.at_us, slide, self.view.link_options(&self.session).parts())
    }
}

impl Bookmark {
    /// The fragment of a link to the runs, with their digests and the view options. An address gets
    /// copied, so it has no solution of a task.
    pub(crate) fn fragment(&self, links: &PageLinks) -> String {
        let (first, second) = &self.runs;
        format!(
            "#{}{}",
            links.encoder.to_runs(&first.without_solutions(), second.as_ref()),
            self.options.encode()
        )
    }

    /// The fragment without the digests, which take a replay.
    pub(crate) fn quick_fragment(&self) -> String {
        format!("#{}{}", self.encode_runs(), self.options.encode())
    }

    /// The fragment for the address bar. `active` is the run whose code is in the editor.
    pub(crate) fn address_fragment(&self, active: &Run, links: &PageLinks) -> String {
        if let Some(slide) = &self.slide {
            return self.slide_fragment(slide);
        }
        // A playground has no future to vouch for, and a replay after each action would stall it.
        let fragment =
            if self.options.playground { self.quick_fragment() } else { self.fragment(links) };
        if fits_in_link(&fragment) && !active.is_code_too_long_for_link() {
            fragment
        } else {
            self.storage_fragment()
        }
    }

    /// The fragment for the tab's storage, and the file of the runs if it does not describe them.
    pub(super) fn stored_runs(&self) -> (String, Option<String>) {
        let (first, second) = &self.runs;
        let file = || pair::write_optional(first, second.as_ref());
        if let Some(slide) = &self.slide {
            return (self.slide_fragment(slide), slide.is_changed.then(file));
        }
        let link = self.encode_runs();
        if fits_in_link(&link) && !link::is_too_large(first) {
            (format!("#{link}{}", self.options.encode()), None)
        } else {
            (self.storage_fragment(), Some(file()))
        }
    }

    /// The file of the deck, if it is too long for a link.
    pub(super) fn stored_deck(&self) -> Option<String> {
        self.slide.as_ref()?.long_deck.as_deref().map(deck::write)
    }

    /// The fragment of the runs in full for someone else, unless they are too long for a link.
    pub(crate) fn shared_fragment(
        &self,
        active: &Run,
        links: &PageLinks,
        notes: SpeakerNotes,
    ) -> Option<String> {
        // The recipient of a link is not the one who is giving the talk.
        let options = LinkOptions { lecture: false, ..self.options };
        let (first, second) = &self.runs;
        let for_class = (notes == SpeakerNotes::Omitted).then(|| first.without_solutions());
        let runs = links.encoder.to_runs(for_class.as_ref().unwrap_or(first), second.as_ref());
        let fits = fits_in_link(&runs) && !active.is_code_too_long_for_link();
        fits.then(|| format!("#{runs}{}", options.encode()))
    }

    fn encode_runs(&self) -> String {
        pair::encode_optional(&self.runs.0, self.runs.1.as_ref())
    }

    /// The slide decides all view options but the lecture view and the rules.
    fn slide_fragment(&self, slide: &SlideMark) -> String {
        let LinkOptions { lecture, rules, .. } = self.options;
        let options = LinkOptions { lecture, rules, ..LinkOptions::default() };
        format!("{}{}", slide.fragment, options.encode())
    }

    fn storage_fragment(&self) -> String {
        format!("#{RUN_IN_STORAGE}{}", self.options.encode())
    }
}

/// Whether the decoder accepts the length of each run in the fragment.
fn fits_in_link(fragment: &str) -> bool {
    fragment.split("&with=").all(|run| run.len() <= link::LINK_MAX)
}

#[cfg(test)]
mod tests {
    use super::*;

    const SLIDE: &str = "#deck=raft&slide=a&pause=1";

    #[test]
    fn slide_stands_for_its_runs_until_they_change() {
        let slide = SlideMark { fragment: SLIDE.to_owned(), long_deck: None, is_changed: false };
        let options = LinkOptions { lecture: true, pauses: true, ..LinkOptions::default() };
        let runs = (SavedRun::new("raft"), None);
        let mut bookmark = Bookmark { runs, options, slide: Some(slide) };
        assert_eq!(bookmark.stored_runs(), (format!("{SLIDE}&lecture=on"), None));
        bookmark.slide.as_mut().unwrap().is_changed = true;
        assert!(bookmark.stored_runs().1.is_some());
    }
}
