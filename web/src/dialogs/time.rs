//! The time dialog: playing until something happens, and scheduling by hand.

use lab::Goal;
use yew::{Callback, Html, Properties, function_component, html};

use crate::intent::{Action, Intent, row_of};
use crate::look::button;

const GOALS: [(Goal, &str); 4] = [
    (Goal::Leader, "A leader is elected"),
    (Goal::Commit, "Something is committed"),
    (Goal::Answer, "A client is answered"),
    (Goal::Violation, "An invariant is violated"),
];

/// See [`Time`].
#[derive(Properties, PartialEq)]
pub(crate) struct TimeProps {
    /// Is the clock of this run stopped?
    pub(crate) stopped: bool,
    /// Does this system elect leaders?
    pub(crate) has_leader: bool,
    /// Called with what the user asks for.
    pub(crate) intent: Callback<Intent>,
}

/// The time dialog.
#[function_component]
pub(crate) fn Time(props: &TimeProps) -> Html {
    let goal = |(goal, label): &(Goal, &'static str)| {
        let (goal, intent) = (*goal, props.intent.clone());
        let onclick = move |_| intent.emit(Intent::Until(goal));
        html! { <button type="button" class="button" {onclick}>{ *label }</button> }
    };
    html! {
        <>
            if props.stopped {
                <p>{ "The clock of this run stands still: nothing happens but what you pick." }</p>
            } else {
                <h3 class="panel-title">{ "Play until" }</h3>
                <p class="button-row">{ for GOALS.iter().filter(|(goal, _)| props.has_leader || *goal != Goal::Leader).map(goal) }</p>
                <p class="hint">{ "Esc stops on the way, and it stops by itself after ten simulated minutes or where a promise breaks." }</p>
            }
            <h3 class="panel-title">{ row_of(Action::Network).label }</h3>
            <p>{ row_of(Action::Network).help }{ ". Each node has an inbox: what is on its way to it, and what may happen there." }</p>
            <p class="button-row">{ button(Action::Network, "", &props.intent) }</p>
        </>
    }
}
