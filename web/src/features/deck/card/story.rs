//! The story of a card. Its code is in the part `tools`, which a deck with a story waits for.

use publish::card::{PictureRoom, Still};
use publish::player::PRINT_THEME;
use publish::story;
use run_format::deck::{Deck, Story};
use yew::{Html, html};

use super::themes::in_both_themes;
use crate::ports::files::image_url;

/// The room below the title of a card that has no points.
const WHOLE: (f64, f64) = (1_280.0, 480.0);
/// The width that gives the sentences about the size of a handout's text.
const PRINTED_WIDTH: f64 = 1_000.0;

/// A direct call of one of these functions would move its code out of that part.
pub(super) struct Entries {
    pub(super) on_screen: fn(&Story, PictureRoom) -> Html,
    pub(super) still: fn(&Deck, usize) -> Option<Still<'_>>,
}

/// `None` until that part has loaded.
pub(super) fn entries() -> Option<&'static Entries> {
    system_api::in_part!(
        tools,
        fn story_entries() -> &'static Entries {
            &Entries { on_screen, still: |deck, index| Still::of_story(deck, index) }
        }
    )
}

/// The figure for its room on a large screen, and as a column for a phone.
fn on_screen(story: &Story, room: PictureRoom) -> Html {
    let figure = match story::figure(story) {
        Ok(figure) => figure,
        Err(error) => return html! { <p class="slide-subtitle">{ error }{ "." }</p> },
    };
    let size = if room == PictureRoom::Whole { WHOLE } else { room.size() };
    let columns = figure.columns_for(size);
    html! {
        <div class="slide-picture is-story" role="img" aria-label={figure.description()}>
            { in_both_themes(Some("is-wide"), &mut |theme| figure.paint("", columns, theme)) }
            { in_both_themes(Some("is-narrow"), &mut |theme| figure.paint("", 1, theme)) }
        </div>
    }
}

/// The figure for paper, where it takes at most one page.
pub(super) fn printed(story: &Story) -> Html {
    let Ok(figure) = story::figure(story) else { return Html::default() };
    let svg = figure.paint("", figure.columns_within(PRINTED_WIDTH), &PRINT_THEME);
    html! { <img class="printed-story" src={image_url(&svg)} alt={figure.description()} /> }
}
