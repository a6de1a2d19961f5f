//! The gallery: the scenarios of every system, and other ways to open a run: a file, a link, the editor.

use yew::{AttrValue, Callback, Html, InputEvent, Properties, function_component, html};

use super::thumbnail::Still;
use crate::intent::{Action, Intent};
use crate::look::{ByAddress, button, opens_field};
use crate::ports::events;

/// The field for a link.
const LINK_FIELD: &str = "dialog-link";

/// A scenario of a system.
#[derive(PartialEq, Eq)]
pub(crate) struct Card {
    /// The title of the system.
    pub(crate) system: &'static str,
    /// The scenario.
    pub(crate) it: catalog::Card,
}

impl Card {
    /// The heading above it and others on the same subject.
    fn heading(&self) -> String {
        let Self { system, it } = self;
        if it.section.contains(system) {
            it.section.to_owned()
        } else {
            format!("{system}: {}", it.section)
        }
    }

    /// Whether each of these words stands somewhere on the card.
    fn fits(&self, words: &str) -> bool {
        let catalog::Card { title, about, source, expect, .. } = &self.it;
        let text =
            [self.system, self.it.section, title, about, source, expect].join(" ").to_lowercase();
        words.to_lowercase().split_whitespace().all(|word| text.contains(word))
    }
}

/// See [`Gallery`].
#[derive(Properties, PartialEq)]
pub(crate) struct GalleryProps {
    /// The scenarios.
    pub(crate) cards: ByAddress<Vec<Card>>,
    /// How many of them have a thumbnail already.
    pub(crate) pictures: usize,
    /// The text that filters them.
    pub(crate) filter: String,
    /// The last notice, such as an error.
    pub(crate) notice: Option<AttrValue>,
    /// Called with what the user asks for.
    pub(crate) intent: Callback<Intent>,
}

/// The dialog.
#[function_component]
pub(crate) fn Gallery(props: &GalleryProps) -> Html {
    let intent = &props.intent;
    let to = intent.clone();
    let oninput = move |event: InputEvent| to.emit(Intent::Filter(events::typed(&event)));
    let found = props.cards.iter().filter(|card| card.fits(&props.filter)).count();
    html! {
        <>
            <label class="form-field wide gallery-filter">
                <span class="unseen">{ "Find a scenario" }</span>
                <input class="field" type="search" id="gallery-filter" value={props.filter.clone()} {oninput} autocomplete="off"
                    placeholder="Find a scenario: a system, an idea, a paper" />
                <span class="hint" role="status">{ match found { 1 => "1 scenario".to_owned(), found => format!("{found} scenarios") } }</span>
            </label>
            { for props.cards.chunk_by(|one, next| one.system == next.system && one.it.section == next.it.section).map(|cards| {
                let before = props.cards.element_offset(&cards[0]).unwrap_or_default();
                if !cards.iter().any(|card| card.fits(&props.filter)) {
                    return Html::default();
                }
                html! {
                    <>
                        <h3 class="panel-title">{ cards[0].heading() }</h3>
                        <ul class="cards">
                            { for (before..).zip(cards).filter(|(_, card)| card.fits(&props.filter)).map(|(place, card)| props.shown(place, &card.it)) }
                        </ul>
                    </>
                }
            }) }
            <h3 class="panel-title">{ "A run of your own" }</h3>
            <div class="button-row">
                { button(Action::Editor, "", intent) }
                { button(Action::OpenFile, "", intent) }
                { button(Action::SaveFile, "", intent) }
            </div>
            <form class="link-form" onsubmit={opens_field(LINK_FIELD, intent)}>
                <label class="form-field wide">{ "Or paste a link" }
                    <input class="field" type="text" id={LINK_FIELD} autocomplete="off" spellcheck="false" />
                </label>
                <button type="submit" class="button">{ "Open" }</button>
            </form>
            if let Some(words) = &props.notice { <p class="dialog-notice" role="alert">{ words.clone() }</p> }
        </>
    }
}

impl GalleryProps {
    fn shown(&self, place: usize, card: &catalog::Card) -> Html {
        let (cards, intent) = (self.cards.clone(), self.intent.clone());
        let onclick = move |_| intent.emit(Intent::Scenario(place));
        let mut facts = match card.questions {
            0 => String::new(),
            1 => "1 question to discuss · ".to_owned(),
            count => format!("{count} questions to discuss · "),
        };
        facts += &card.source;
        let breaks = card.expect.strip_prefix("breaks ");
        let why =
            if card.flaw.is_empty() { "Expected violation: " } else { "A bug is injected here: " };
        html! {
            <li>
                <button type="button" class="gallery-card" {onclick}>
                    <span class="still">
                        if place < self.pictures { { html! { <Still {cards} {place} /> } } }
                    </span>
                    <b>{ card.title.clone() }</b>
                    <span class="card-about">{ card.about.clone() }</span>
                    if let Some(invariant) = breaks {
                        <span class="card-breaks">{ why }{ invariant.to_owned() }{ " fails" }</span>
                    }
                    <span class="card-facts">{ facts }</span>
                </button>
            </li>
        }
    }
}
