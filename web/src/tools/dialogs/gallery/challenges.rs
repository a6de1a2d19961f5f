//! The levels of the built-in challenges, with those that the reader has won.

use catalog::decks::{self, CHALLENGES};
use run_format::deck::Slide;
use yew::{Callback, Html, Properties, classes, function_component, html, use_memo};

use crate::features::deck::progress;
use crate::ports::storage::StorageArea;
use crate::ui::intent::{DeckIntent, Intent};

#[derive(Properties, PartialEq)]
pub(super) struct ChallengesProps {
    pub(super) intent: Callback<Intent>,
}

#[function_component]
pub(super) fn Challenges(ChallengesProps { intent }: &ChallengesProps) -> Html {
    let deck = use_memo((), |()| CHALLENGES.deck());
    let wins = progress::wins(&StorageArea::Local);
    let level = |(index, slide): (usize, &Slide)| {
        let open = DeckIntent::Resume(CHALLENGES.name, index);
        let is_won = wins.contains(&slide.id);
        let name = format!(
            "{}. {}{}",
            index + 1,
            decks::title(slide),
            if is_won { ", solved" } else { "" }
        );
        html! {
            <li>
                <button
                    type="button"
                    id={format!("level-{}", slide.id)}
                    class={classes!("button", "small", is_won.then_some("is-won"))}
                    title={name.clone()}
                    aria-label={name}
                    onclick={intent.reform(move |_| Intent::Deck(open.clone()))}
                >
                    { index + 1 }
                    if is_won { { " ✓" } }
                </button>
            </li>
        }
    };
    html! {
        <>
            <h3 class="gallery-heading">{ CHALLENGES.group }</h3>
            <p class="card-about">{ deck.about.clone() }</p>
            <ol class="levels">{ for deck.slides.iter().enumerate().map(level) }</ol>
        </>
    }
}
