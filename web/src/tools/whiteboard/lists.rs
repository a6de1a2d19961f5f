//! The two lists of the whiteboard: the user's moves, and the late messages.

use playback::ListedMove;
use system_api::whiteboard::LateMessage;
use yew::{Callback, Html, classes, html};

use super::Whiteboard;
use crate::pane::Pane;
use crate::ui::intent::{FaultIntent, Intent, WhiteboardIntent};

/// The id of the list of moves.
const MOVES: &str = "your-moves";
/// The most late messages that are listed. The others are older.
const LATE_MAX: usize = 60;

impl Whiteboard {
    /// The buttons that open the lists. Where the moves have room beside the picture, the style sheet
    /// shows them there instead.
    pub(super) fn list_buttons(&self) -> Html {
        let count = self.late.len();
        html! {
            <>
                if 0 < count {
                    <button type="button" id="show-late" class="button quiet" popovertarget="late-messages">
                        { format!("{count} late {}", if count == 1 { "message" } else { "messages" }) }
                    </button>
                }
                <button type="button" id="show-moves" class="button quiet" popovertarget={MOVES}>
                    { "Your moves" }
                </button>
            </>
        }
    }

    pub(crate) fn move_list(&self, pane: &Pane, intent: &Callback<Intent>) -> Html {
        let step = pane.position().step;
        let current = self.moves.iter().rfind(|made| made.first_step <= step);
        let item = |made: &ListedMove| {
            let last_step = made.last_step;
            let is_current = current == Some(made);
            html! {
                <li class={classes!((step < made.first_step).then_some("is-ahead"))}>
                    <button
                        type="button"
                        aria-current={is_current.then_some("step")}
                        title="Go to this move"
                        onclick={intent.reform(move |_| Intent::Whiteboard(WhiteboardIntent::GoTo(last_step)))}
                    >
                        { made.summary.to_string() }
                    </button>
                </li>
            }
        };
        html! {
            <aside id={MOVES} class="moves" popover="auto" aria-labelledby="moves-title">
                <h2 id="moves-title">{ "Your moves" }</h2>
                if self.moves.is_empty() {
                    <p>{ "Select a node, choose what it does, and tick who hears it." }</p>
                } else {
                    // Its reversed column keeps the newest move in view.
                    <div class="moves-scroller"><ol>{ for self.moves.iter().map(item) }</ol></div>
                }
            </aside>
        }
    }

    pub(super) fn late_list(&self, pane: &Pane, intent: &Callback<Intent>) -> Html {
        let world = pane.run.simulation.whiteboard().world();
        let item = |late: &LateMessage| {
            let button = |label: &'static str, command: String| {
                let made = Intent::Fault(FaultIntent::Intervene(command));
                html! {
                    <button
                        type="button"
                        class="button small"
                        disabled={late.obstacle.is_some()}
                        title={late.obstacle.clone()}
                        onclick={intent.reform(move |_| made.clone())}
                    >
                        { label }
                    </button>
                }
            };
            let [from, to] = [late.id.from(), late.id.to()].map(|node| world.display_name(node));
            html! {
                <li data-message={late.name.clone()}>
                    <b>{ format!("{from} → {to}") }</b>
                    <span>{ late.label.clone() }</span>
                    { button("Deliver", format!("send {}", late.name)) }
                    if late.can_copy { { button("Deliver a copy", format!("send copy of {}", late.name)) } }
                </li>
            }
        };
        let unlisted = self.late.len().saturating_sub(LATE_MAX);
        html! {
            <section id="late-messages" class="late-messages" popover="auto" aria-labelledby="late-title">
                <h2 id="late-title">{ "Late messages" }</h2>
                <p>{ "Nobody has heard these yet, and they are not lost. The newest come first." }</p>
                <ul>{ for self.late.iter().take(LATE_MAX).map(item) }</ul>
                if 0 < unlisted { <p>{ format!("{unlisted} older ones are not listed.") }</p> }
            </section>
        }
    }
}
