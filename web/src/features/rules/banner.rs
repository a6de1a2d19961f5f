//! The lines that the injected bug changes, above the picture.

use view_model::CodeLine;
use yew::{Html, html};

/// Nothing, for a run without a bug.
pub(crate) fn view(lines: &[CodeLine]) -> Html {
    let is_removed = |line: &CodeLine| line.bug == Some(CodeLine::REMOVED);
    let heading = if lines.iter().all(is_removed) { "Without this rule" } else { "With this bug" };
    let item = |line: &CodeLine| {
        html! {
            <li>
                <span class="unseen">{ "Removed: " }</span>
                <s>{ line.code }</s>
                if !is_removed(line) {
                    <span class="unseen">{ " Instead:" }</span>
                    { " " }
                    <span class="changed-line">{ line.bug }</span>
                }
            </li>
        }
    };
    html! {
        if !lines.is_empty() {
            <div class="bug-banner"><b>{ heading }</b><ul>{ for lines.iter().map(item) }</ul></div>
        }
    }
}
