//! The Playback dialog: playing until an event, and manual scheduling.

use playback::Goal;
use yew::{Callback, Html, Properties, function_component, html};

use crate::intent::{Action, Intent, action_info};
use crate::widgets::button;

const GOALS: [(Goal, &str); 4] = [
    (Goal::Leader, "A leader is elected"),
    (Goal::Commit, "An operation is committed"),
    (Goal::Response, "A client gets a response"),
    (Goal::Violation, "An invariant is violated"),
];

#[derive(Properties, PartialEq)]
pub(crate) struct PlaybackOptionsProps {
    /// Whether the clock is stopped, so that the user schedules each event.
    pub(crate) is_manual: bool,
    /// Whether the system elects leaders.
    pub(crate) has_leader: bool,
    pub(crate) intent: Callback<Intent>,
}

#[function_component]
pub(crate) fn PlaybackOptions(props: &PlaybackOptionsProps) -> Html {
    let goal = |&(goal, label): &(Goal, &'static str)| {
        let onclick = props.intent.reform(move |_| Intent::PlayUntil(goal));
        html! { <button type="button" class="button" {onclick}>{ label }</button> }
    };
    html! {
        <>
            if props.is_manual {
                <p>{ "The clock is stopped: you choose every event." }</p>
            } else {
                <h3 class="panel-title">{ "Play until" }</h3>
                <p class="button-row">{ for GOALS.iter().filter(|(goal, _)| props.has_leader || *goal != Goal::Leader).map(goal) }</p>
                <p class="hint">{ "The run also stops at an invariant violation, after 10 minutes of simulated time, or when you press Esc." }</p>
            }
            <h3 class="panel-title">{ action_info(Action::ManualScheduling).label }</h3>
            <p>{ action_info(Action::ManualScheduling).help }{ ". Each node's inbox lists its in-flight messages and other pending events." }</p>
            <p class="button-row">{ button(Action::ManualScheduling, "", &props.intent) }</p>
        </>
    }
}
