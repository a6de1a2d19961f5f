//! The gallery: the lessons, all other scenarios, and a search over both.

use scene::Order;
use yew::{
    AttrValue, Callback, Html, InputEvent, MouseEvent, Properties, function_component, html,
    use_effect_with, use_memo,
};

use super::frame::BODY_ID;
use super::thumbnail::{Card, Thumbnail};
use crate::base::ByAddress;
use crate::ports::{document, events};
use crate::ui::intent::{Action, DeckIntent, Intent};
use crate::ui::widgets::{button, open_link_on_submit};

/// The id of the field for a link.
const LINK_FIELD: &str = "dialog-link";

/// Consecutive scenarios under one heading.
struct Section<'a> {
    /// The index of its first card in the gallery.
    start: usize,
    cards: &'a [Card],
}

impl Section<'_> {
    fn first(&self) -> &catalog::Card {
        &self.cards[0].scenario
    }

    fn indices(&self) -> impl Iterator<Item = usize> {
        self.start..self.start + self.cards.len()
    }
}

#[derive(Properties, PartialEq)]
pub(crate) struct GalleryProps {
    pub(crate) cards: ByAddress<Vec<Card>>,
    /// The tiles of the exercises that match the query, if any do.
    pub(crate) exercises: Option<Html>,
    /// The title of the current system, whose scenarios come first.
    pub(crate) system: &'static str,
    pub(crate) query: String,
    pub(crate) notice: Option<AttrValue>,
    pub(crate) intent: Callback<Intent>,
}

#[function_component]
pub(crate) fn Gallery(props: &GalleryProps) -> Html {
    let oninput =
        props.intent.reform(|event: InputEvent| Intent::SetQuery(events::input_value(&event)));
    use_effect_with(props.query.clone(), |_| document::scroll_to_top(&[BODY_ID]));
    let query = props.query.trim();
    let matches = (!query.is_empty())
        .then(|| catalog::search(props.cards.iter().map(|card| &card.scenario), query));
    html! {
        <div class="gallery">
            <div class="gallery-search">
                <input class="field" type="search" id="gallery-filter" aria-label="Search scenarios" autocomplete="off"
                    placeholder="Search: split brain, Byzantine, fencing…" value={props.query.clone()} {oninput} />
                <span class="hint" role="status">{ count_label(matches.as_ref().map_or(props.cards.len(), Vec::len)) }</span>
            </div>
            if let Some(notice) = &props.notice { <p class="dialog-notice" role="alert">{ notice.clone() }</p> }
            { match matches {
                None => props.overview(),
                Some(matches) if matches.is_empty() && props.exercises.is_none() => html! {
                    <p class="gallery-empty">{ format!("No scenario matches “{query}”. Try fewer words, or a term such as partition or quorum.") }</p>
                },
                Some(matches) => html! { <>{ props.grid(matches.into_iter(), Overline::System) }{ props.exercises() }</> },
            } }
        </div>
    }
}

/// The small line above the title of a card.
#[derive(Clone, Copy)]
enum Overline {
    None,
    /// The position in its lesson.
    Step,
    /// The system, where cards of several systems are mixed.
    System,
}

impl GalleryProps {
    /// The lesson of the current system, the other lessons, and all other sections collapsed.
    fn overview(&self) -> Html {
        let mut sections = self.sections();
        sections.order_by_key(|section| {
            section.first().system != self.system || section.first().second_run.is_some()
        });
        let Some((current, others)) = sections.split_first() else { return Html::default() };
        html! {
            <>
                <h3 class="gallery-heading">{ "Lessons" }</h3>
                <Lessons intent={self.intent.clone()} />
                <h3 class="gallery-heading">{ current.first().heading() }</h3>
                { self.grid(current.indices(), Overline::Step) }
                { self.exercises() }
                <h3 class="gallery-heading">{ "More scenarios" }</h3>
                <div>{ for others.iter().map(|section| self.collapsed(section)) }</div>
                <h3 class="gallery-heading">{ "Your own scenarios and decks" }</h3>
                { import_controls(&self.intent) }
            </>
        }
    }

    fn exercises(&self) -> Html {
        html! {
            if let Some(tiles) = &self.exercises {
                <h3 class="gallery-heading">{ "Exercises: write your own node" }</h3>
                { tiles.clone() }
            }
        }
    }

    fn sections(&self) -> Vec<Section<'_>> {
        let same_heading = |a: &Card, b: &Card| a.scenario.heading() == b.scenario.heading();
        let mut end = 0;
        let section = |cards| {
            let section = Section { start: end, cards };
            end += section.cards.len();
            section
        };
        self.cards.chunk_by(same_heading).map(section).collect()
    }

    fn collapsed(&self, section: &Section<'_>) -> Html {
        html! {
            <details class="gallery-section">
                <summary>{ section.first().heading() }{ " " }<span class="hint">{ count_label(section.cards.len()) }</span></summary>
                { self.grid(section.indices(), Overline::None) }
            </details>
        }
    }

    fn grid(&self, indices: impl Iterator<Item = usize>, overline: Overline) -> Html {
        let card = |(position, index): (usize, usize)| {
            let overline = match (overline, position) {
                (Overline::None, _) => None,
                (Overline::Step, 0) => Some("1 · Introduction".to_owned()),
                (Overline::Step, _) => Some((position + 1).to_string()),
                (Overline::System, _) => Some(self.cards[index].scenario.heading()),
            };
            self.card(index, overline)
        };
        html! { <ul class="cards">{ for indices.enumerate().map(card) }</ul> }
    }

    fn card(&self, index: usize, overline: Option<String>) -> Html {
        let card = &self.cards[index].scenario;
        let warning = match (card.bug, &card.violates) {
            (Some(bug), _) => Some(format!("Injected bug: {}", bug.label)),
            (None, Some(invariant)) => Some(format!("Violates {invariant}")),
            (None, None) => None,
        };
        html! {
            <li key={index}>
                <button type="button" class="gallery-card" onclick={self.on_open(index)}>
                    <Thumbnail cards={self.cards.clone()} {index} />
                    <span class="card-text">
                        if let Some(overline) = overline { <span class="card-eyebrow">{ overline }</span> }
                        <b>{ card.title.clone() }</b>
                        <span class="card-about" title={card.about.clone()}>{ card.about.clone() }</span>
                        if let Some(warning) = warning { <span class="card-warning">{ warning }</span> }
                    </span>
                </button>
            </li>
        }
    }

    fn on_open(&self, index: usize) -> Callback<MouseEvent> {
        self.intent.reform(move |_| Intent::Scenario(index))
    }
}

fn count_label(scenarios: usize) -> String {
    if scenarios == 1 { "1 scenario".to_owned() } else { format!("{scenarios} scenarios") }
}

/// The other ways to open a run: the editor, a file, a link.
fn import_controls(intent: &Callback<Intent>) -> Html {
    html! {
        <>
            <div class="button-row">
                { button(Action::DeckEditor, "", intent) }
                { button(Action::Editor, "", intent) }
                { button(Action::OpenFile, "", intent) }
                { button(Action::SaveFile, "", intent) }
            </div>
            <form class="link-form" onsubmit={open_link_on_submit(LINK_FIELD, intent)}>
                <label class="form-field wide">{ "Link to a run or deck" }
                    <input class="field" type="text" id={LINK_FIELD} autocomplete="off" spellcheck="false" />
                </label>
                <button type="submit" class="button">{ "Open" }</button>
            </form>
        </>
    }
}

#[derive(Properties, PartialEq)]
struct LessonsProps {
    intent: Callback<Intent>,
}

/// The built-in decks.
#[function_component]
fn Lessons(LessonsProps { intent }: &LessonsProps) -> Html {
    let decks = use_memo((), |()| {
        catalog::decks::COURSE.iter().map(|it| (it.name, it.deck())).collect::<Vec<_>>()
    });
    let tile = |&(name, ref deck): &(&'static str, run_format::deck::Deck)| {
        html! {
            <li><button type="button" class="deck-tile" id={format!("deck-{name}")} title={deck.about.clone()}
                onclick={intent.reform(move |_| Intent::Deck(DeckIntent::Open(name)))}>
                <span class="card-text"><b>{ deck.title.clone() }</b><span class="card-about">{ deck.about.clone() }</span></span>
            </button></li>
        }
    };
    html! { <ul class="deck-list">{ for decks.iter().map(tile) }</ul> }
}
