//! The thumbnails of a deck's slides. Drawing one plays a run, so each is kept while its slide is
//! moved or reworded.

use catalog::decks::{self, Runs};
use run_format::Solution;
use run_format::deck::{Content, Deck, Slide};
use yew::{Html, html};

use crate::base::ByAddress;
use crate::features::deck::card::picture;
use crate::tools::dialogs::thumbnail::{Card, Thumbnail};
use crate::ui::author_text::isolated;

/// Each thumbnail, with the slides from which it was drawn.
#[derive(Default)]
pub(super) struct Pictures(Vec<(Vec<Slide>, Html)>);

impl Pictures {
    pub(super) fn update(&mut self, deck: &Deck) {
        let entry = |index: usize| {
            let slides = std::iter::once(index).chain(deck.picture_source(index));
            let sources: Vec<_> = slides.map(|index| without_words(&deck.slides[index])).collect();
            let known = self.0.iter().find(|(other, _)| *other == sources);
            (sources, known.map_or_else(|| thumbnail(deck, index), |(_, html)| html.clone()))
        };
        self.0 = (0..deck.slides.len()).map(entry).collect();
    }

    pub(super) fn of(&self, index: usize) -> Html {
        self.0[index].1.clone()
    }
}

/// The picture of a slide, or else its title.
pub(crate) fn thumbnail(deck: &Deck, index: usize) -> Html {
    let slide = &deck.slides[index];
    // A stored talk may have a run that no longer opens.
    let opens = Runs::of(slide).ok().flatten().is_some_and(|runs| runs.open().is_ok());
    if opens && let Some(card) = catalog::slide_card(slide) {
        html! { <Thumbnail cards={ByAddress::new(vec![Card::new(card)])} index=0 /> }
    } else if let Some(picture) = picture::thumbnail(deck, index) {
        html! { <span class="thumbnail" aria-hidden="true">{ picture }</span> }
    } else {
        let title = isolated(&decks::title(slide));
        html! { <span class="thumbnail is-card" aria-hidden="true">{ title }</span> }
    }
}

/// A slide without the texts that its thumbnail does not show.
fn without_words(slide: &Slide) -> Slide {
    let mut bare =
        Slide { start_us: slide.start_us, table: slide.table, ..slide.content.clone().into() };
    match &mut bare.content {
        Content::Card(card) => {
            card.subtitle.clear();
            card.points.clear();
            if card.picture.is_some() {
                card.title.clear();
            }
        }
        Content::Scenario(named) => (named.title, named.subtitle) = Default::default(),
        Content::Run(runs) => {
            (runs.0.title, runs.0.about) = Default::default();
            for action in &mut runs.0.script {
                (action.caption, action.question) = Default::default();
                action.solution = Solution::default();
            }
        }
    }
    bare
}
