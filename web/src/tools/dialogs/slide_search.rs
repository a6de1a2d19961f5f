//! The search for a slide to add to the user's talk: a scenario, or a slide of a lesson.

use std::cell::OnceCell;

use catalog::decks::{self, BuiltIn, COURSE};
use run_format::deck::{Content, Deck};
use yew::{Callback, Html, InputEvent, Properties, function_component, html, use_memo, use_state};

use super::search::{self, Document};
use crate::base::ByAddress;
use crate::ports::events;
use crate::tools::dialogs::slide_grid::thumbnail;
use crate::tools::dialogs::thumbnail::{Card, Thumbnail};
use crate::ui::intent::{Intent, ToolIntent};

/// Each result plays a run for its thumbnail.
const RESULTS_MAX: usize = 30;

#[derive(Properties, PartialEq)]
pub(crate) struct SlideSearchProps {
    pub(crate) cards: ByAddress<Vec<Card>>,
    pub(crate) intent: Callback<Intent>,
}

/// All that can become a slide.
struct Library {
    cards: ByAddress<Vec<Card>>,
    lessons: Vec<Deck>,
    items: Vec<Item>,
    /// One for each item.
    documents: Vec<Document>,
}

enum Item {
    Scenario(usize),
    Slide { lesson: usize, index: usize, picture: OnceCell<Html> },
}

impl Library {
    fn read(cards: &ByAddress<Vec<Card>>) -> Self {
        let (mut items, mut documents) = (Vec::new(), Vec::new());
        for (index, (card, scenario)) in cards.iter().zip(catalog::scenarios()).enumerate() {
            let catalog::Card { system, section, title, about, run, .. } = &card.scenario;
            let summary = format!("{about} {system} {} scenario", scenario.slug);
            let details = format!("{section} {}", run.questions.join(" "));
            documents.push(Document::new(title, &summary, &details));
            items.push(Item::Scenario(index));
        }
        let lessons: Vec<Deck> = COURSE.iter().map(BuiltIn::outline).collect();
        for (lesson, deck) in lessons.iter().enumerate() {
            for (index, slide) in deck.slides.iter().enumerate() {
                let (title, subtitle) = decks::heading(slide);
                let summary = format!("{subtitle} {} lesson", deck.title);
                let details: Vec<&str> = match &slide.content {
                    Content::Card(card) => card.points.iter().map(String::as_str).collect(),
                    Content::Run(runs) => runs.0.script.iter().map(|it| &*it.question).collect(),
                    Content::Scenario(named) => vec![&named.name],
                };
                documents.push(Document::new(&title, &summary, &details.join(" ")));
                items.push(Item::Slide { lesson, index, picture: OnceCell::new() });
            }
        }
        Self { cards: cards.clone(), lessons, items, documents }
    }

    /// What to say about the results of a query, and the best of them.
    fn search(&self, query: &str, intent: &Callback<Intent>) -> (String, Vec<Html>) {
        let mut found = search::rank(&self.documents, query);
        let status = match found.len() {
            0 if let Some(similar) = search::similar_query(&self.documents, query) => {
                found = search::rank(&self.documents, &similar);
                format!("Nothing matches “{query}”. These match “{similar}”.")
            }
            0 => format!("Nothing matches “{query}”."),
            1..=RESULTS_MAX => "Choose a result to add it.".to_owned(),
            count => format!("These are the best {RESULTS_MAX} of {count}. Choose one to add it."),
        };
        found.truncate(RESULTS_MAX);
        (status, found.into_iter().map(|item| self.result(item, intent)).collect())
    }

    fn result(&self, item: usize, intent: &Callback<Intent>) -> Html {
        let (picture, source, title, add) = match &self.items[item] {
            &Item::Scenario(index) => {
                let catalog::Card { system, title, .. } = &self.cards[index].scenario;
                let picture = html! { <Thumbnail cards={self.cards.clone()} {index} /> };
                let source = format!("Scenario · {system}");
                (picture, source, title.clone(), ToolIntent::AddScenario(index))
            }
            Item::Slide { lesson, index, picture } => {
                let deck = &self.lessons[*lesson];
                let picture = picture.get_or_init(|| thumbnail(deck, *index)).clone();
                let add = ToolIntent::AddLessonSlide(&COURSE[*lesson], *index);
                (picture, deck.title.clone(), decks::title(&deck.slides[*index]), add)
            }
        };
        let onclick = intent.reform(move |_| Intent::Tool(add.clone()));
        html! {
            <li key={item}>
                <button type="button" class="gallery-card" {onclick}>
                    { picture }
                    <span class="card-text">
                        <span class="card-eyebrow">{ source }</span>
                        <b>{ title }</b>
                    </span>
                </button>
            </li>
        }
    }
}

#[function_component]
pub(crate) fn SlideSearch(SlideSearchProps { cards, intent }: &SlideSearchProps) -> Html {
    let typed = use_state(String::new);
    // It reads every lesson, so only a search builds it.
    let library = use_memo((), |()| OnceCell::new());
    let (status, results) = match typed.trim() {
        "" => (String::new(), Vec::new()),
        query => library.get_or_init(|| Library::read(cards)).search(query, intent),
    };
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
            <p class="gallery-lead" role="status">{ status }</p>
            <ul class="cards">{ for results }</ul>
        </>
    }
}
