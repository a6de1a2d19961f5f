//! The slider of a slide: a row below the picture, with the outcome of the chosen value.

use catalog::decks::slider::{Outcome, Scale};
use run_format::deck::Slide;
use yew::{Callback, Html, InputEvent, KeyboardEvent, html};

use crate::intent::{DeckIntent, Intent};
use crate::ports::events;
use crate::widgets::forward;

/// The slider at the value with this index.
pub(crate) fn row(
    scale: &Scale,
    index: usize,
    outcome: Option<&Outcome>,
    intent: &Callback<Intent>,
) -> Html {
    let move_to = |index| Intent::Deck(DeckIntent::MoveSlider(index));
    let oninput = forward(intent, move |event: InputEvent| {
        events::input_value(&event).parse().ok().map(move_to)
    });
    // The page takes the first press of a remote's key, and ignores its repeats.
    let onkeydown = |event: KeyboardEvent| {
        if event.repeat() && matches!(event.key().as_str(), "PageDown" | "PageUp") {
            event.prevent_default();
        }
    };
    let (scripted, value) = (scale.scripted, scale.values[index].label.clone());
    let text = outcome.map_or("Move the slider to replay the run.", |it| &it.text);
    html! {
        <div class="slider-row">
            <label for="slide-slider">{ scale.label.clone() }</label>
            <span class="slider-track">
                <span class="slider-ticks" aria-hidden="true">
                    { for (0..scale.values.len()).map(|it| html! { <i class={(it == scripted).then_some("is-scripted")} /> }) }
                </span>
                <input type="range" id="slide-slider" min="0" max={(scale.values.len() - 1).to_string()} value={index.to_string()}
                    aria-valuetext={value.clone()} {oninput} {onkeydown} />
            </span>
            <b class="slider-value" aria-hidden="true">{ value }</b>
            <p class="slider-outcome" aria-live="polite">{ text.to_owned() }</p>
            <button type="button" id="reset-slider" class="button small" disabled={index == scripted}
                title={format!("Return to {}, with the captions of the slide (J)", scale.values[scripted].label)}
                onclick={intent.reform(move |_| move_to(scripted))}>{ "Reset" }</button>
        </div>
    }
}

/// The slider of a slide for paper: the outcome of each value.
pub(crate) fn printed(slide: &Slide) -> Html {
    let Ok(Some(scale)) = Scale::of(slide) else { return Html::default() };
    let item = |(index, outcome): (usize, Outcome)| {
        html! { <li><b>{ scale.title(index) }{ ". " }</b>{ outcome.text }</li> }
    };
    html! { <ul class="printed-slider">{ for scale.outcomes().into_iter().enumerate().map(item) }</ul> }
}
