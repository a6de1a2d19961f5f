//! The two lists of the whiteboard: the user's moves, and the late messages.

use playback::ListedMove;
use system_api::whiteboard::LateMessage;
use yew::{Callback, Html, classes, html};

use super::Whiteboard;
use super::author::FORM;
use super::challenge::Challenge;
use crate::pane::Pane;
use crate::ui::intent::{FaultIntent, Intent, WhiteboardIntent};
use crate::workspace::Workspace;

/// The id of the list of moves.
const MOVES: &str = "your-moves";
/// The most late messages that are listed. The others are older.
const LATE_MAX: usize = 60;

impl Whiteboard {
    pub(super) fn late_button(&self) -> Html {
        let count = self.late.len();
        html! {
            if 0 < count {
                <button
                    type="button"
                    id="show-late"
                    class="button quiet"
                    popovertarget="late-messages"
                >
                    { format!("{count} late {}", if count == 1 { "message" } else { "messages" }) }
                </button>
            }
        }
    }

    /// Where the moves have room beside the picture, the style sheet shows them there instead.
    pub(super) fn moves_button() -> Html {
        html! {
            <button type="button" id="show-moves" class="button quiet" popovertarget={MOVES}>
                { "Your moves" }
            </button>
        }
    }

    /// What stands beside the picture: the moves, and the help with a challenge.
    pub(crate) fn side(&self, workspace: &Workspace, intent: &Callback<Intent>) -> Html {
        html! {
            <div class="board-side">
                { self.move_list(workspace, intent) }
                if let Some(challenge) = Challenge::of(workspace) {
                    { self.help_box(&challenge, intent) }
                }
            </div>
        }
    }

    fn move_list(&self, workspace: &Workspace, intent: &Callback<Intent>) -> Html {
        let pane = workspace.pane();
        let solved = Challenge::of(workspace).filter(|challenge| challenge.is_solved);
        let best = solved
            .and_then(|challenge| challenge.best())
            .map(|best| format!(" (the best is {best})"));
        let step = pane.position().step;
        let current = self.moves.iter().rfind(|made| made.first_step <= step);
        let item = |made: &ListedMove| {
            let go_to = WhiteboardIntent::GoTo(made.last_step);
            let is_current = current == Some(made);
            html! {
                <li class={classes!((step < made.first_step).then_some("is-ahead"))}>
                    <button
                        type="button"
                        aria-current={is_current.then_some("step")}
                        title="Go to this move"
                        onclick={intent.reform(move |_| Intent::Whiteboard(go_to.clone()))}
                    >
                        { made.summary.to_string() }
                    </button>
                </li>
            }
        };
        html! {
            <aside id={MOVES} class="moves" popover="auto" aria-labelledby="moves-title">
                <h2 id="moves-title">{ "Your moves" }{ best }</h2>
                if self.moves.is_empty() {
                    <p>{ "Select a node, choose what it does, and tick who hears it." }</p>
                } else {
                    // Its reversed column keeps the newest move in view.
                    <div class="moves-scroller"><ol>{ for self.moves.iter().map(item) }</ol></div>
                }
                if workspace.playground().is_some() && !workspace.view.is_lecture {
                    <button
                        type="button"
                        id="make-challenge"
                        class="link-button"
                        popovertarget={FORM}
                    >
                        { "Set a goal…" }
                    </button>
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
                    if late.can_copy && pane.run.simulation.script().offers("send copy") {
                        { button("Deliver a copy", format!("send copy of {}", late.name)) }
                    }
                </li>
            }
        };
        let unlisted = self.late.len().saturating_sub(LATE_MAX);
        html! {
            <section
                id="late-messages"
                class="late-messages"
                popover="auto"
                aria-labelledby="late-title"
            >
                <h2 id="late-title">{ "Late messages" }</h2>
                <p>
                    { "Nobody has heard these yet, and they are not lost. The newest come first." }
                </p>
                <ul>{ for self.late.iter().take(LATE_MAX).map(item) }</ul>
                if 0 < unlisted { <p>{ format!("{unlisted} older ones are not listed.") }</p> }
            </section>
        }
    }
}
