//! The More menu of the timeline: undo, seeking and restarts.

use view_model::Branch;
use yew::{Callback, Html, html};

use super::{TimeRowProps, speed_item};
use crate::ui::intent::{
    Action, DialogAction, FaultAction, Intent, PageAction, PlaybackAction, PlaybackIntent,
    RunAction, ViewAction, action_info,
};
use crate::ui::menu::{checkbox_item, item, labelled_item};
use crate::ui::widgets::{Enabled, seconds};

/// The body of the menu.
pub(super) fn more(row: &TimeRowProps) -> Html {
    let TimeRowProps { frame, playback, intent, .. } = row;
    let item_if = |action, enabled: bool| {
        labelled_item(action, action_info(action).label, Enabled::from(enabled), intent)
    };
    let seeks = [
        Action::Playback(PlaybackAction::PreviousKeyEvent),
        Action::Playback(PlaybackAction::NextKeyEvent),
        Action::Dialog(DialogAction::PlayUntil),
        Action::Run(RunAction::Whiteboard),
    ];
    let pauses = intent.reform(|_| Intent::of(PageAction::WaitAtStops));
    html! {
        <>
            <div class="menu-group">
                { item(ViewAction::Faults, intent) }
                { item_if(Action::Fault(FaultAction::Undo), frame.can_undo) }
                { item_if(Action::Fault(FaultAction::Redo), frame.can_redo) }
            </div>
            { branches(&row.timeline.branches, intent) }
            <div class="menu-group">
                { speed_item(playback.speed, intent) }
                { for seeks.map(|action| item(action, intent)) }
                if frame.script.iter().any(|action| action.scripted_stop) {
                    { checkbox_item(
                        "pause-points",
                        action_info(PageAction::WaitAtStops).label,
                        playback.pauses,
                        &pauses,
                    ) }
                }
            </div>
            <div class="menu-group">
                { item(RunAction::Restart, intent) }
                if playback.can_return { { item(RunAction::PreviousRun, intent) } }
            </div>
        </>
    }
}

/// Other branches of the run. A pointer can also use the curves below the timeline.
fn branches(branches: &[Branch], intent: &Callback<Intent>) -> Html {
    let branch = |branch: &Branch| {
        let number = branch.number;
        let onclick = intent.reform(move |_| Intent::Playback(PlaybackIntent::Branch(number)));
        html! {
            <button
                type="button"
                class="menu-item"
                title="Switch to this branch; the current one is kept"
                {onclick}
            >
                { format!("Branch at {}: {}", seconds(branch.from_us), branch.label) }
            </button>
        }
    };
    html! {
        if !branches.is_empty() {
            <div class="menu-group branches">{ for branches.iter().map(branch) }</div>
        }
    }
}
