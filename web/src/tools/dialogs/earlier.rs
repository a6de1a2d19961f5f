//! Lists the headlines of a playground. Each leads to its moment.

use playback::Headline;
use yew::{Callback, Html, KeyboardEvent, html};

use crate::pane::Pane;
use crate::ports::document;
use crate::ui::intent::{DialogIntent, Intent};
use crate::ui::widgets::seconds;

/// It goes up to the end of the run, so that it also leads forward again after a rewind.
pub(super) fn list(pane: &Pane, intent: &Callback<Intent>) -> Html {
    let simulation = &pane.run.simulation;
    let headlines = simulation.headlines(u64::MAX, usize::MAX);
    let current = simulation.headlines(pane.position().step, 1).pop().map(|newest| newest.number);
    let line = |headline: &Headline| {
        let step = headline.step;
        let onclick = intent.reform(move |_| Intent::Dialog(DialogIntent::GoToHeadline(step)));
        let is_current = Some(headline.number) == current;
        html! {
            <li>
                <button
                    type="button"
                    class="menu-item"
                    autofocus={is_current}
                    aria-current={is_current.then_some("true")}
                    {onclick}
                >
                    <span>{ seconds(headline.at_us) }</span>
                    { headline.narration.headline.to_string() }
                </button>
            </li>
        }
    };
    let onkeydown =
        |event: KeyboardEvent| document::focus_by_arrow_key(&event, document::MENU_BUTTONS);
    html! {
        if headlines.is_empty() {
            <p class="empty">{ "Nothing has happened yet. Select a node to act on it." }</p>
        } else {
            <ol class="all-headlines" {onkeydown}>{ for headlines.into_iter().map(line) }</ol>
        }
    }
}
