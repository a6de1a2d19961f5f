//! The gallery: the lessons, the scenarios and the exercises, and one search over all of them,
//! the playgrounds and the glossary.

mod challenges;
mod exercises;
mod index;
mod lessons;
mod results;
mod scenarios;
mod search;
mod slide_search;

use std::cell::OnceCell;
use std::ops::Range;
use std::rc::Rc;

use yew::{
    AttrValue, Callback, Html, InputEvent, KeyboardEvent, Properties, SubmitEvent,
    function_component, html, use_effect_with, use_memo,
};

use self::index::{Index, Results};
pub(super) use self::lessons::Lesson;
use self::scenarios::Scenarios;
pub(super) use self::slide_search::SlideSearch;
use super::frame::BODY_ID;
use super::thumbnail::Card;
use crate::base::ByAddress;
use crate::ports::{document, events, focus, media};
use crate::ui::intent::{Action, DialogAction, DialogIntent, Intent, action_info};
use crate::ui::widgets::{forward, on_action};
use crate::workspace::ExerciseSummary;

/// The id of the search field.
const SEARCH_FIELD: &str = "gallery-filter";
/// What the up and down arrows visit: the field, and one control of each result.
const ARROW_STOPS: &str = ".gallery :is(#gallery-filter, .lesson-slides, .gallery-card, \
    .exercise-tile, .suggestions button, summary):not(details:not([open]) > :not(summary) *)";

/// A page of the gallery.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Shelf {
    Lessons,
    Scenarios,
    Exercises,
}

impl Shelf {
    const ALL: [Self; 3] = [Self::Lessons, Self::Scenarios, Self::Exercises];

    /// The action that opens it.
    const fn action(self) -> Action {
        match self {
            Self::Lessons => Action::Dialog(DialogAction::Lessons),
            Self::Scenarios => Action::Dialog(DialogAction::Gallery),
            Self::Exercises => Action::Dialog(DialogAction::Exercises),
        }
    }
}

#[derive(Clone, Properties, PartialEq)]
pub(super) struct GalleryProps {
    pub(super) shelf: Shelf,
    /// While it has any text, its results replace the shelf.
    pub(super) query: String,
    pub(super) lessons: ByAddress<Vec<Lesson>>,
    pub(super) cards: ByAddress<Vec<Card>>,
    pub(super) exercises: Vec<ExerciseSummary>,
    /// The title of the current system, whose scenarios are shown first.
    pub(super) system: &'static str,
    pub(super) notice: Option<AttrValue>,
    pub(super) intent: Callback<Intent>,
}

impl GalleryProps {
    /// `None` for a blank query. The index reads every slide, so only a search builds it.
    fn search<'a>(&self, index: &'a OnceCell<Index>, query: &str) -> Option<Results<'a>> {
        let query = query.trim();
        if query.is_empty() {
            return None;
        }
        let build = || Index::new(&self.lessons, &self.cards, &self.exercises);
        Some(index.get_or_init(build).search(query))
    }
}

#[function_component]
pub(super) fn Gallery(props: &GalleryProps) -> Html {
    let GalleryProps { shelf, lessons, cards, exercises, system, intent, .. } = props;
    let oninput = intent.reform(|event: InputEvent| {
        Intent::Dialog(DialogIntent::SetQuery(events::input_value(&event)))
    });
    use_effect_with((*shelf, props.query.clone()), |_| document::scroll_to_top(&[BODY_ID]));
    let index = use_memo(exercises.clone(), |_| OnceCell::new());
    let results = props.search(&index, &props.query);
    let onsubmit = open_best_on_submit(props, Rc::clone(&index));
    let current = results.is_none().then_some(*shelf);
    let body = match (&results, shelf) {
        (Some(results), _) => results::view(results, props),
        (None, Shelf::Lessons) => lessons::course(lessons, intent),
        (None, Shelf::Scenarios) => html! {
            <Scenarios cards={cards.clone()} system={*system} intent={intent.clone()} />
        },
        (None, Shelf::Exercises) => exercises::shelf(exercises, intent),
    };
    let onkeydown = |event: KeyboardEvent| {
        // An input method uses the arrows to choose among its candidates.
        if !events::is_for_input_method(&event) && focus::is_within(ARROW_STOPS) {
            document::focus_by_arrow_key(&event, ARROW_STOPS);
        }
    };
    // On a phone, the keyboard would cover the list.
    let autofocus = !media::is_narrow();
    html! {
        <div class="gallery" {onkeydown}>
            <form class="gallery-search" role="search" {onsubmit}>
                <div class="shelves" role="group" aria-label="Show">
                    { for Shelf::ALL.into_iter().map(|it| shelf_button(it, current, intent)) }
                </div>
                <input
                    class="field"
                    type="search"
                    id={SEARCH_FIELD}
                    autocomplete="off"
                    {autofocus}
                    aria-label="Search lessons, scenarios, exercises and the glossary"
                    placeholder="Search a topic, or ask a question"
                    value={props.query.clone()}
                    {oninput}
                />
                <span class="unseen" role="status">
                    { results.as_ref().map(results::count_label) }
                </span>
            </form>
            if let Some(notice) = &props.notice {
                <p class="dialog-notice" role="alert">{ notice.clone() }</p>
            }
            <div
                class="gallery-body"
            >
                { body }
            </div>
        </div>
    }
}

/// The indices of the items under each heading.
fn sections<T, H: PartialEq>(items: &[T], heading: impl Fn(&T) -> H) -> Vec<Range<usize>> {
    let mut end = 0;
    let indices = |section: &[T]| {
        let start = end;
        end += section.len();
        start..end
    };
    items.chunk_by(|one, next| heading(one) == heading(next)).map(indices).collect()
}

fn open_best_on_submit(props: &GalleryProps, index: Rc<OnceCell<Index>>) -> Callback<SubmitEvent> {
    let gallery = props.clone();
    forward(&props.intent, move |event: SubmitEvent| {
        event.prevent_default();
        // After fast typing, the results on screen are still those of an earlier query.
        let results = gallery.search(&index, &events::value_of(SEARCH_FIELD))?;
        results::open_best(&results, &gallery)
    })
}

fn shelf_button(shelf: Shelf, current: Option<Shelf>, intent: &Callback<Intent>) -> Html {
    let info = action_info(shelf.action());
    html! {
        <button
            type="button"
            class="shelf"
            id={format!("shelf-{}", info.id)}
            aria-pressed={(current == Some(shelf)).to_string()}
            onclick={on_action(info.action, intent)}
        >
            { info.label }
        </button>
    }
}
