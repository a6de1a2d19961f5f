//! The search for a slide to add to the user's talk: a scenario, or a slide of a lesson.

use std::cell::{LazyCell, OnceCell};

use catalog::decks::{self, COURSE};
use run_format::deck::{Content, Deck};
use yew::{Callback, Html, InputEvent, Properties, function_component, html, use_memo, use_state};

use super::index::{Index, Kind};
use super::search::{self, Document};
use crate::base::ByAddress;
use crate::ports::events;
use crate::tools::dialogs::slide_grid::thumbnail;
use crate::tools::dialogs::thumbnail::{Card, Thumbnail};
use crate::ui::intent::{Intent, ToolIntent};

/// How many results of a kind are shown before "more".
const BEST_MAX: usize = 6;
/// The most slides of lessons that are offered. Each of them opens its run for its thumbnail.
const SLIDES_MAX: usize = 24;

#[derive(Properties, PartialEq)]
pub(crate) struct SlideSearchProps {
    pub(crate) cards: ByAddress<Vec<Card>>,
    pub(crate) intent: Callback<Intent>,
}

/// The slides of all lessons.
struct Course {
    decks: Vec<Deck>,
    slides: Vec<LessonSlide>,
    /// One for each slide.
    documents: Vec<Document>,
}

struct LessonSlide {
    lesson: usize,
    index: usize,
    thumbnail: OnceCell<Html>,
}

impl Course {
    fn read() -> Self {
        let decks: Vec<Deck> = COURSE.iter().map(decks::BuiltIn::outline).collect();
        let (mut slides, mut documents) = (Vec::new(), Vec::new());
        for (lesson, deck) in decks.iter().enumerate() {
            for (index, slide) in deck.slides.iter().enumerate() {
                let (title, subtitle) = decks::heading(slide);
                let summary = format!("{subtitle} {}", deck.title);
                let details: Vec<&str> = match &slide.content {
                    Content::Card(card) => card.points.iter().map(String::as_str).collect(),
                    Content::Run(runs) => runs.0.script.iter().map(|it| &*it.question).collect(),
                    Content::Scenario(named) => vec![&named.name],
                };
                documents.push(Document::new(&title, &summary, &details.join(" ")));
                slides.push(LessonSlide { lesson, index, thumbnail: OnceCell::new() });
            }
        }
        Self { decks, slides, documents }
    }

    fn results(&self, query: &str, intent: &Callback<Intent>) -> Vec<Html> {
        let of_slide = |found: usize| {
            let LessonSlide { lesson, index, thumbnail: cached } = &self.slides[found];
            let deck = &self.decks[*lesson];
            let picture = cached.get_or_init(|| thumbnail(deck, *index)).clone();
            let add = ToolIntent::AddLessonSlide(&COURSE[*lesson], *index);
            result(picture, &deck.title, &decks::title(&deck.slides[*index]), add, intent)
        };
        search::rank(&self.documents, query).into_iter().take(SLIDES_MAX).map(of_slide).collect()
    }
}

#[function_component]
pub(crate) fn SlideSearch(SlideSearchProps { cards, intent }: &SlideSearchProps) -> Html {
    let typed = use_state(String::new);
    // Both read many files, so only a search builds them.
    let index = use_memo((), |()| OnceCell::new());
    let course = use_memo((), |()| LazyCell::new(Course::read));
    let (mut scenarios, mut slides) = (Vec::new(), Vec::new());
    let mut status = String::new();
    let query = typed.trim();
    if !query.is_empty() {
        let results = index.get_or_init(|| Index::new(&[], cards, &[])).search(query);
        slides = course.results(query, intent);
        let mut groups = results.groups;
        // A guess at what was meant is no help beside slides that match.
        if let Some(similar) = results.similar_query {
            if slides.is_empty() {
                slides = course.results(&similar, intent);
                status = format!("Nothing matches “{query}”. These match “{similar}”.");
            } else {
                groups.clear();
            }
        }
        groups.retain(|group| group.kind == Kind::Scenario);
        for index in groups.into_iter().flat_map(|group| group.indices) {
            let picture = html! { <Thumbnail cards={cards.clone()} {index} /> };
            let catalog::Card { system, title, .. } = &cards[index].scenario;
            scenarios.push(result(picture, system, title, ToolIntent::AddScenario(index), intent));
        }
        if scenarios.is_empty() && slides.is_empty() {
            status = format!("Nothing matches “{query}”.");
        }
    }
    let value = (*typed).clone();
    let oninput = move |event: InputEvent| typed.set(events::input_value(&event));
    html! {
        <>
            <label class="form-field wide">
                { "A scenario, or a slide of a lesson" }
                <input
                    class="field"
                    type="search"
                    id="slide-search"
                    autocomplete="off"
                    placeholder="Search: split brain, locks, Byzantine…"
                    {value}
                    {oninput}
                />
            </label>
            <p class="hint" role="status">{ status }</p>
            { section("Scenarios", scenarios) }
            { section("Slides of lessons", slides) }
        </>
    }
}

fn section(heading: &'static str, mut results: Vec<Html>) -> Html {
    let others = results.split_off(results.len().min(BEST_MAX));
    html! {
        if !results.is_empty() {
            <section aria-label={heading}>
                <h4 class="gallery-heading">{ heading }</h4>
                <ul class="cards">{ for results }</ul>
                if !others.is_empty() {
                    <details class="gallery-section">
                        <summary>{ format!("{} more", others.len()) }</summary>
                        <ul class="cards">{ for others }</ul>
                    </details>
                }
            </section>
        }
    }
}

fn result(
    picture: Html,
    source: &str,
    title: &str,
    add: ToolIntent,
    to: &Callback<Intent>,
) -> Html {
    let onclick = to.reform(move |_| Intent::Tool(add.clone()));
    html! {
        <li>
            <button type="button" class="gallery-card" title="Add it to your talk" {onclick}>
                { picture }
                <span class="card-text">
                    <span class="card-eyebrow">{ source }</span>
                    <b>{ title }</b>
                </span>
            </button>
        </li>
    }
}
