//! The built-in decks as a course: in groups, in their suggested order, with the reader's progress.

use std::ops::Range;

use catalog::decks::{self, COURSE};
use run_format::deck::Deck;
use yew::{Callback, Html, classes, html};

use super::challenges::Challenges;
use super::sections;
use crate::features::deck::progress::Progress;
use crate::ports::shell;
use crate::ports::storage::Store;
use crate::ui::intent::{DeckIntent, Intent};

/// A deck of the course.
pub(crate) struct Lesson {
    pub(super) name: &'static str,
    group: &'static str,
    pub(super) deck: Deck,
    progress: Progress,
}

impl Lesson {
    /// The lessons of the course, in order.
    pub(crate) fn all(store: &impl Store) -> Vec<Self> {
        let load = |built_in: &decks::BuiltIn| {
            let deck = built_in.outline();
            let progress = Progress::read(store, built_in.name, &deck.ids());
            Self { name: built_in.name, group: built_in.group, deck, progress }
        };
        COURSE.iter().map(load).collect()
    }

    /// Opens its slides, at the one where the reader has left it.
    pub(super) const fn open(&self) -> Intent {
        Intent::Deck(match self.progress {
            Progress::Started { slide, .. } => DeckIntent::Resume(self.name, slide),
            Progress::NotStarted | Progress::Finished => DeckIntent::Open(self.name),
        })
    }
}

pub(super) fn course(lessons: &[Lesson], intent: &Callback<Intent>) -> Html {
    let finished = lessons.iter().filter(|it| it.progress == Progress::Finished).count();
    // A reader may have begun in the middle, as the home page suggests.
    let started = lessons.iter().position(|it| matches!(it.progress, Progress::Started { .. }));
    let next = started.or_else(|| lessons.iter().position(|it| it.progress != Progress::Finished));
    let summary = match finished {
        0 => "Live runs with questions. Take them in order, or pick a topic.".to_owned(),
        _ => format!("You have finished {finished} of {} lessons.", lessons.len()),
    };
    let group = |indices: Range<usize>| {
        html! {
            <>
                <h3 class="gallery-heading">{ lessons[indices.start].group }</h3>
                { list(lessons, indices.clone(), next, intent) }
                if indices.start == 0 { <Challenges intent={intent.clone()} /> }
            </>
        }
    };
    html! {
        <>
            <p class="gallery-lead">{ summary }</p>
            { for sections(lessons, |lesson| lesson.group).into_iter().map(group) }
        </>
    }
}

/// The lessons with these indices. `next` is the one to recommend.
fn list(
    lessons: &[Lesson],
    indices: impl Iterator<Item = usize>,
    next: Option<usize>,
    intent: &Callback<Intent>,
) -> Html {
    let item = |index: usize| {
        let lesson = &lessons[index];
        let class = classes!(
            "deck-tile",
            (next == Some(index)).then_some("is-next"),
            (lesson.progress == Progress::Finished).then_some("is-finished")
        );
        html! {
            <li key={lesson.name} {class}>
                <span class="lesson-number">{ index + 1 }</span>
                <span class="card-text">
                    <b>{ lesson.deck.title.clone() }</b>
                    <span class="card-about">{ lesson.deck.about.clone() }</span>
                </span>
                <span class="lesson-status">{ status(lesson, intent) }</span>
                <span class="lesson-buttons">{ buttons(lesson, intent) }</span>
            </li>
        }
    };
    html! { <ol class="course">{ for indices.map(item) }</ol> }
}

fn status(Lesson { name, deck, progress, .. }: &Lesson, intent: &Callback<Intent>) -> Html {
    let name = *name;
    let slides = deck.slides.len();
    match *progress {
        Progress::NotStarted => Html::default(),
        Progress::Started { seen, slide } => html! {
            <>
                <b>{ format!("Continue at slide {} of {slides}", slide + 1) }</b>
                <progress
                    max={slides.to_string()}
                    value={seen.to_string()}
                    aria-label={format!("{seen} of {slides} slides seen")}
                />
                <button
                    type="button"
                    class="link-button"
                    id={format!("restart-{name}")}
                    aria-label={format!("From the start: {}", deck.title)}
                    onclick={intent.reform(move |_| Intent::Deck(DeckIntent::Open(name)))}
                >
                    { "From the start" }
                </button>
            </>
        },
        Progress::Finished => html! { <b>{ "✓ Finished" }</b> },
    }
}

/// The two forms of a lesson. A single file has no articles beside it.
fn buttons(lesson: &Lesson, intent: &Callback<Intent>) -> Html {
    let Lesson { name, deck, .. } = lesson;
    let open = lesson.open();
    html! {
        <>
            if shell::has_site() {
                <a
                    class="button"
                    id={format!("read-{name}")}
                    href={format!("learn/{name}/")}
                    aria-label={format!("Read: {}", deck.title)}
                >
                    { "Read" }
                </a>
            }
            <button
                type="button"
                class="button lesson-slides"
                id={format!("deck-{name}")}
                aria-label={format!("Slides: {}", deck.title)}
                onclick={intent.reform(move |_| open.clone())}
            >
                { "Slides" }
            </button>
        </>
    }
}
