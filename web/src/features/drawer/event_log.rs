//! The event log: one sentence per event, with its source. A click seeks to the event.

use view_model::{EventLog, EventLogLine};
use yew::{Callback, Html, KeyboardEvent, classes, html};

use crate::ports::document;
use crate::ui::intent::{Intent, PlaybackIntent};
use crate::ui::widgets::{citation, seconds};

/// The id of the list, which scrolls to its end as it grows.
pub(crate) const EVENT_LOG_ID: &str = "story";

pub(crate) fn event_log(log: &EventLog, intent: &Callback<Intent>) -> Html {
    html! {
        <ol
            class="story"
            id={EVENT_LOG_ID}
            tabindex="0"
            aria-label="Event log: use the up and down arrow keys to move between events"
            onkeydown={|event: KeyboardEvent| document::focus_by_arrow_key(&event, LINES)}
        >
            if log.lines.is_empty() { <li class="empty">{ "No events yet. Press Play." }</li> }
            <>{ for numbered(&log.lines).map(|(nth, line)| item(nth, line, intent)) }</>
        </ol>
    }
}

/// The selector of the lines that the arrow keys move among. The whole list is a single tab stop.
const LINES: &str = "#story .story-line";

/// Pairs each line with its index among the lines of the same step.
fn numbered(lines: &[EventLogLine]) -> impl Iterator<Item = (usize, &EventLogLine)> {
    lines.chunk_by(|one, next| one.step == next.step).flat_map(|lines| lines.iter().enumerate())
}

fn item(nth: usize, line: &EventLogLine, intent: &Callback<Intent>) -> Html {
    let step = line.step;
    let onclick = intent.reform(move |_| Intent::Playback(PlaybackIntent::AfterStep(step)));
    let class = classes!(
        "story-line",
        line.is_current.then_some("is-now"),
        (!line.is_key_event).then_some("is-routine"),
    );
    html! {
        <li key={format!("{step}.{nth}")}>
            <button
                type="button"
                tabindex="-1"
                {class}
                {onclick}
                aria-current={line.is_current.then_some("step")}
                title="Jump to this event"
            >
                <time>{ seconds(line.at_us).trim_end_matches(" s").to_owned() }</time>
                <span class="story-words">
                    if !line.node.is_empty() { <b>{ line.display_name.clone() }</b>{ " " } }
                    { line.text.clone() }
                    if !line.rule.is_empty() {
                        <span class="story-rule" title={citation(&line.rule)}>
                            { line.rule.clone() }
                        </span>
                    }
                </span>
            </button>
        </li>
    }
}
