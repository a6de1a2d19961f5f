//! The navigation of all controls: Back and Continue, and the buttons beside the caption.

use view_model::Repair;
use yew::{AttrValue, Callback, Html, Properties, function_component, html};

use super::{Context, Navigation, Progress, repair_button};
use crate::ui::intent::{
    Action, ComparisonAction, FaultAction, Intent, PlaybackAction, RunAction, ViewAction,
    action_info,
};
use crate::ui::widgets::{button, icon_button, on_action};

#[derive(Properties, PartialEq)]
pub(crate) struct GuideProps {
    pub(crate) navigation: Navigation,
    /// Whether the same run without the user's changes is beside it.
    pub(crate) shows_baseline: bool,
    /// The name of the selection, while the inspector is closed.
    pub(crate) selected: Option<AttrValue>,
    /// What follows its buttons.
    pub(crate) children: Html,
    pub(crate) intent: Callback<Intent>,
}

#[function_component]
pub(crate) fn Guide(props: &GuideProps) -> Html {
    let GuideProps { navigation, intent, .. } = props;
    if navigation.what_if.is_some() {
        return html! {
            <div class="guide what-if">
                { what_if_buttons(props) }
                { props.children.clone() }
            </div>
        };
    }
    let has_stops = navigation.progress != Progress::NoStops;
    let is_card = navigation.context == Context::Card;
    let can_undo = navigation.frame.can_undo && navigation.side_actions.is_empty();
    let side_button = |action: &Action| {
        button(
            *action,
            if *action == RunAction::NextSlide.into() { "wide-only" } else { "" },
            intent,
        )
    };
    html! {
        <div class="guide">
            if let Some(name) = &props.selected {
                <button
                    type="button"
                    id="do-inspect"
                    class="button wide-only"
                    title={action_info(ViewAction::Inspect).title()}
                    onclick={on_action(ViewAction::Inspect, intent)}
                >
                    { format!("Inspect {name}") }
                </button>
            }
            { for navigation.side_actions.iter().map(side_button) }
            if can_undo && !has_stops && !is_card { { button(FaultAction::Undo, "", intent) } }
            { props.children.clone() }
        </div>
    }
}

/// The buttons that compare, repair and return while the script is suspended.
fn what_if_buttons(GuideProps { navigation, shows_baseline, intent, .. }: &GuideProps) -> Html {
    let (compare, back) = (ComparisonAction::CompareWithBaseline, RunAction::BackToScript);
    html! {
        <>
            <button
                type="button"
                id="do-baseline"
                class="button"
                aria-pressed={shows_baseline.to_string()}
                title={action_info(compare).title()}
                onclick={on_action(compare, intent)}
            >
                { "Compare" }
                { key(compare.into()) }
            </button>
            if let Some(Repair { command, sentence }) = navigation.repair.clone() {
                { repair_button("Repair".to_owned(), sentence.to_string(), command, intent) }
            }
            if navigation.context == Context::Free {
                { button(FaultAction::Undo, "wide-only", intent) }
            } else if navigation.side_actions.contains(&back.into()) {
                <button
                    type="button"
                    id="do-back-to-plan"
                    class="button"
                    aria-label="Back to the script"
                    title={action_info(back).title()}
                    onclick={on_action(back, intent)}
                >
                    { "Back" }
                    { key(back.into()) }
                </button>
            }
        </>
    }
}

/// Back, the number of the stop, and the main button. A run without stops has none of them.
pub(crate) fn stop_buttons(navigation: &Navigation, intent: &Callback<Intent>) -> Html {
    if navigation.progress == Progress::NoStops && navigation.what_if.is_none() {
        let Some(main) = navigation.main else { return Html::default() };
        let is_card = navigation.context == Context::Card;
        return html! {
            <div class="pause-points">
                if is_card { { previous_button("Previous slide", intent) } }
                { navigation.main_button(main, intent) }
            </div>
        };
    }
    let name = if navigation.what_if.is_some() { "Consequences" } else { "Stops" };
    let number = match navigation.progress {
        Progress::At { reached, count } => format!("{reached}/{count}"),
        Progress::NoStops => "0/0".to_owned(),
        Progress::Unknown => "…".to_owned(),
    };
    html! {
        <div class="pause-points" role="group" aria-label={name}>
            { previous_button(action_info(PlaybackAction::PreviousStop).label, intent) }
            <span class="pause-number"><span class="unseen">{ "Stop " }</span>{ number }</span>
            if let Some(main) = navigation.main {
                { navigation.main_button(main, intent) }
            }
        </div>
    }
}

fn previous_button(label: &'static str, intent: &Callback<Intent>) -> Html {
    icon_button(PlaybackAction::PreviousStop, label, "quiet sign", html! { "‹" }, intent)
}

fn key(action: Action) -> Html {
    html! {
        <kbd translate="no" class="wide-only" aria-hidden="true">
            { action_info(action).keys[0].label() }
        </kbd>
    }
}
