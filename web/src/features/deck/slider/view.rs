//! The slider of a slide: a row below the picture, with the outcome of the chosen value.

use catalog::decks::slider::{SliderEnding, SliderRuns};
use run_format::deck::Slide;
use yew::{Callback, Html, InputEvent, KeyboardEvent, html};

use crate::ports::events;
use crate::ui::intent::{DeckIntent, Intent};
use crate::ui::widgets::forward;

/// The slider at the value with this index.
pub(crate) fn row(
    runs: &SliderRuns,
    index: usize,
    outcome: Option<&SliderEnding>,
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
    let (scripted, value) = (runs.scripted, runs.values[index].label.clone());
    let sentence = |text: &String| html! { <><span>{ text.clone() }</span>{ " " }</> };
    let text = match outcome {
        Some(outcome) => outcome.sentences.iter().map(sentence).collect(),
        None => html! { "Move the slider to replay the run." },
    };
    html! {
        <div class="slider-row">
            <label for="slide-slider">{ runs.label.clone() }</label>
            <span class="slider-track">
                <span class="slider-ticks" aria-hidden="true">
                    { for (0..runs.values.len()).map(|it| html! {
                        <i class={(it == scripted).then_some("is-scripted")} />
                    }) }
                </span>
                <input
                    type="range"
                    id="slide-slider"
                    min="0"
                    max={(runs.values.len() - 1).to_string()}
                    value={index.to_string()}
                    aria-valuetext={value.clone()}
                    {oninput}
                    {onkeydown}
                />
            </span>
            <b class="slider-value" aria-hidden="true">{ value }</b>
            <p class="slider-outcome" aria-live="polite">{ text }</p>
            <button
                type="button"
                id="reset-slider"
                class="button small"
                disabled={index == scripted}
                title={format!(
                    "Return to {}, with the captions of the slide (Shift+F9)",
                    runs.values[scripted].label,
                )}
                onclick={intent.reform(move |_| move_to(scripted))}
            >
                { "Reset" }
            </button>
        </div>
    }
}

/// The slider of a slide for paper: the outcome of each value.
pub(crate) fn printed(slide: &Slide) -> Html {
    let Ok(Some(runs)) = SliderRuns::of(slide) else { return Html::default() };
    let item = |(index, outcome): (usize, SliderEnding)| {
        html! { <li><b>{ runs.title(index) }{ ". " }</b>{ outcome.text() }</li> }
    };
    html! {
        <ul class="printed-slider">{ for runs.outcomes().into_iter().enumerate().map(item) }</ul>
    }
}
