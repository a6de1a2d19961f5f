//! The parts of the home page that surround the live cluster: the introduction, the cards and the footer.

use catalog::challenges;
use catalog::home::{CARDS, Card, HEADING, SUMMARY, lesson_link};
use catalog::links::Shelf;
use yew::{Callback, Html, Properties, function_component, html};

use crate::features::deck::progress;
use crate::ports::shell;
use crate::ports::storage::StorageArea;
use crate::ui::intent::{Intent, PlaybackAction, RunIntent};
use crate::ui::widgets::{never_empty, on_action, on_follow, with_icon};

/// The title of the document, which `index.html` has too.
pub(crate) const TITLE: &str = "Synod: a consensus cluster you can break";

#[derive(Properties, PartialEq)]
pub(crate) struct IntroductionProps {
    pub(crate) is_playing: bool,
    pub(crate) intent: Callback<Intent>,
}

/// Says what Synod is, and offers the first action.
#[function_component]
pub(crate) fn Introduction(IntroductionProps { is_playing, intent }: &IntroductionProps) -> Html {
    let (lesson, invitation) = match progress::latest(&StorageArea::Local) {
        Some((deck, slide)) => (format!("#deck={deck}&slide={slide}"), "Continue learning"),
        None => (lesson_link(), "Start the first lesson"),
    };
    html! {
        <>
            <div class="home-text">
                <h1><span>{ HEADING[0] }</span>{ " " }<span>{ HEADING[1] }</span></h1>
                <p>{ SUMMARY }</p>
            </div>
            <div class="home-actions">
                <button
                    type="button"
                    id="home-crash"
                    class="button large primary"
                    onclick={intent.reform(|_| Intent::Run(RunIntent::CrashLeader))}
                >
                    { with_icon("zap", "Crash the leader") }
                </button>
                <a
                    id="home-lesson"
                    class="button large"
                    href={lesson.clone()}
                    onclick={on_follow(&lesson, intent)}
                >
                    { invitation }
                </a>
            </div>
            <p class="home-hint">
                { "The cluster is live. " }
                <span class="wide-only">{ "Click" }</span>
                <span class="narrow-only">{ "Tap" }</span>
                { " a server to act on it. " }
                <button
                    type="button"
                    id="home-pause"
                    onclick={on_action(PlaybackAction::PlayPause, intent)}
                >
                    { if *is_playing { "Pause" } else { "Play" } }
                </button>
            </p>
        </>
    }
}

#[derive(Properties, PartialEq)]
pub(crate) struct CardsProps {
    pub(crate) intent: Callback<Intent>,
}

/// The other ways in, each with a picture.
#[function_component]
pub(crate) fn Cards(CardsProps { intent }: &CardsProps) -> Html {
    let wins = progress::wins(&StorageArea::Local).len();
    let card = |card: &Card| {
        let solved =
            (card.link == challenges::LINK && 0 < wins).then(|| format!(": {wins} solved"));
        // Whoever has solved some wants to see which are left.
        let link = if solved.is_some() { Shelf::Challenges.link() } else { card.link };
        html! {
            <li>
                <a class="home-card" href={link} onclick={on_follow(link, intent)}>
                    { emblem(card.picture) }
                    <b>{ card.question }</b>
                    { " " }
                    <span>{ card.subject }{ solved }</span>
                </a>
            </li>
        }
    };
    html! {
        <ul class="home-cards" aria-label="Places to start">{ for CARDS.iter().map(card) }</ul>
    }
}

/// The links to the editor of talks, and to the rest of the site.
#[function_component]
pub(crate) fn SiteFooter() -> Html {
    never_empty(shell::home_footer().unwrap_or_default())
}

/// The picture of a card.
pub(crate) fn emblem(picture: &'static str) -> Html {
    let paths = picture.lines().filter_map(|line| line.split_once(": "));
    html! {
        <div class="emblem">
            <svg viewBox="0 0 220 120" aria-hidden="true">
                { for paths.map(|(class, d)| html! { <path {class} {d} /> }) }
            </svg>
        </div>
    }
}
