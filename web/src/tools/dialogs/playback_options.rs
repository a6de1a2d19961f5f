//! The dialog "Play until": chooses the event at which playback stops.

use playback::TargetEvent;
use yew::{Callback, Html, Properties, function_component, html};

use crate::ui::intent::{Intent, PlaybackIntent};
use crate::ui::widgets::never_empty;

const TARGETS: [(TargetEvent, &str); 4] = [
    (TargetEvent::Leader, "A leader is elected"),
    (TargetEvent::Commit, "An operation is committed"),
    (TargetEvent::Response, "A client gets a response"),
    (TargetEvent::Violation, "An invariant is violated"),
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
    let target = |&(target, label): &(TargetEvent, &'static str)| {
        let onclick =
            props.intent.reform(move |_| Intent::Playback(PlaybackIntent::PlayUntil(target)));
        html! { <button type="button" class="button" {onclick}>{ label }</button> }
    };
    never_empty(html! {
        <>
            if props.is_manual {
                <p>{ "The clock is stopped, so nothing happens by itself. Y starts it." }</p>
            } else {
                <p class="button-row">
                    { for TARGETS.iter().filter(|(target, _)| {
                        props.has_leader || *target != TargetEvent::Leader
                    }).map(target) }
                </p>
                <p class="hint">
                    { "The run also stops at an invariant violation, after 10 minutes of simulated time, or when you press Esc." }
                </p>
            }
        </>
    })
}
