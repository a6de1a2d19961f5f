//! The code on a slide: a few lines in large type, and among them the one that did the work.

use publish::listing::{Excerpt, Line};
use run_format::deck::ShownCode;
use yew::{Callback, Html, classes, html};

use super::super::code_editor::coloured;
use crate::ui::intent::{DeckIntent, Intent};
use crate::workspace::Workspace;

pub(super) fn view(shown: &ShownCode, workspace: &Workspace, intent: &Callback<Intent>) -> Html {
    let (function, lines, marked) = match workspace.algorithm().excerpt() {
        Some(Excerpt { function, lines, marked, .. }) => (function, lines, marked),
        None => Default::default(),
    };
    let title = match &marked {
        Some((_, node)) => format!("{node} ran the marked line"),
        None => "The code of every server".to_owned(),
    };
    let line = |Line { number, text }: &Line| {
        let is_marked = marked.as_ref().is_some_and(|(marked, _)| marked == number);
        html! {
            <li class={classes!(is_marked.then_some("is-marked"))} data-line={number.to_string()}>
                { coloured(text) }
            </li>
        }
    };
    let is_running = *shown == ShownCode::Running;
    html! {
        <div class={classes!("listing", is_running.then_some("is-running"))}>
            <section class="code-editor" aria-label="Code" tabindex="0" translate="no">
                <ol class="source-lines">{ for lines.iter().map(line) }</ol>
            </section>
            <div class="listing-head">
                <code translate="no">{ function }</code>
                <h2>{ title }</h2>
                <button
                    type="button"
                    id="edit-protocol"
                    class="button small"
                    onclick={intent.reform(|_| Intent::Deck(DeckIntent::EditProtocol))}
                >
                    { "Edit this protocol" }
                </button>
            </div>
        </div>
    }
}
