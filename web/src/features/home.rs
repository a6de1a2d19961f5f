//! The parts of the home page that surround the live cluster: the introduction, the cards and the footer.

use catalog::home::{CARDS, Card, HEADING, Preview, SUMMARY, lesson_link};
use catalog::{DEFAULT_SYSTEM, challenges};
use yew::{Callback, Html, Properties, function_component, html};

use crate::features::deck::progress;
use crate::ports::media::Theme;
use crate::ports::shell;
use crate::ports::storage::StorageArea;
use crate::ui::intent::{Intent, PlaybackAction, RunIntent};
use crate::ui::widgets::{never_empty, on_action, on_follow, playground_link};

/// The title of the document, which `index.html` has too.
pub(crate) const TITLE: &str = "Synod: a consensus cluster you can break";

/// The words that are highlighted in the code of a card.
const KEYWORDS: [&str; 3] = ["function", "const", "if"];

#[derive(Properties, PartialEq)]
pub(crate) struct IntroductionProps {
    pub(crate) is_playing: bool,
    pub(crate) intent: Callback<Intent>,
}

/// Says what Synod is, and offers the first action.
#[function_component]
pub(crate) fn Introduction(IntroductionProps { is_playing, intent }: &IntroductionProps) -> Html {
    let lesson = lesson_link();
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
                    { "Crash the leader" }
                </button>
                <a
                    id="home-lesson"
                    class="button large"
                    href={lesson.clone()}
                    onclick={on_follow(&lesson, intent)}
                >
                    { "Start the first lesson" }
                </a>
                { playground_link(DEFAULT_SYSTEM.name, "Playground", "button large", intent) }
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
    pub(crate) theme: Theme,
    pub(crate) intent: Callback<Intent>,
}

/// The other ways in, each with a picture.
#[function_component]
pub(crate) fn Cards(CardsProps { theme, intent }: &CardsProps) -> Html {
    let wins = progress::wins(&StorageArea::Local).len();
    let card = |card: &Card| {
        let solved =
            (card.link == challenges::LINK && 0 < wins).then(|| format!(": {wins} solved"));
        html! {
            <li>
                <a class="home-card" href={card.link} onclick={on_follow(card.link, intent)}>
                    { preview(&card.preview, *theme) }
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

fn preview(preview: &Preview, theme: Theme) -> Html {
    match *preview {
        Preview::Drawing { light, dark, .. } => {
            let svg = if theme == Theme::Dark { dark } else { light };
            // It is lazy so that the style sheet can postpone it until the cluster moves.
            html! {
                <div class="home-preview"><img loading="lazy" src={data_url(svg)} alt="" /></div>
            }
        }
        Preview::Code(code) => html! {
            <pre translate="no" class="home-preview" aria-hidden="true">
                { for code.split_inclusive(' ').map(highlight) }
            </pre>
        },
    }
}

fn highlight(word: &'static str) -> Html {
    if KEYWORDS.contains(&word.trim()) {
        html! { <span class="code-keyword">{ word }</span> }
    } else {
        word.into()
    }
}

/// An SVG document as the source of an image. The browser escapes all other characters itself.
fn data_url(svg: &str) -> String {
    format!("data:image/svg+xml,{}", svg.replace('%', "%25").replace('#', "%23"))
}
