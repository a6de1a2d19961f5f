//! The More menu of the player: further faults, restarts, and seeking.

use view_model::Branch;
use yew::{Callback, Html, html};

use super::fault_buttons::VERBS;
use super::{FooterProps, speeds};
use crate::intent::{Action, Intent, row_of};
use crate::look::{Usable, seconds};
use crate::menu::{item, labelled_item, switch};

/// The body of the menu.
pub(super) fn more(footer: &FooterProps) -> Html {
    let FooterProps { frame, offers: actions, playback, intent, .. } = footer;
    let item_if = |action, enabled: bool| {
        labelled_item(action, row_of(action).label, Usable::from(enabled), intent)
    };
    let faults = VERBS.iter().filter_map(|(verb, action)| {
        let entry = actions.iter().find(|entry| entry.verb == *verb)?;
        Some(labelled_item(*action, &entry.label, Usable::Yes, intent))
    });
    let seeks = [
        Action::First,
        Action::PreviousMeaningful,
        Action::NextMeaningful,
        Action::Last,
        Action::Until,
        Action::Network,
    ];
    let pauses = intent.reform(|_| Intent::Do(Action::PausePoints));
    html! {
        <>
            <div role="group" aria-label="Faults">
                <div class="menu-group">{ for faults }{ item(Action::Faults, intent) }</div>
                <div class="menu-group">
                    { item_if(Action::HealAll, !frame.faults.is_empty()) }
                    { item_if(Action::Undo, frame.can_undo) }
                    { item_if(Action::Redo, frame.can_redo) }
                </div>
                { branches(&footer.timeline.branches, intent) }
            </div>
            <div role="group" aria-label="Playback">
                <div class="menu-group">
                    <div class="menu-item narrow-only"><span aria-hidden="true">{ "Speed" }</span>{ speeds(footer) }</div>
                    { for seeks.map(|action| item(action, intent)) }
                    if frame.plan.iter().any(|it| it.pause_point) {
                        { switch("pause-points", row_of(Action::PausePoints).label, playback.pauses, &pauses) }
                    }
                </div>
                <div class="menu-group">
                    { item(Action::Reset, intent) }
                    { item(Action::NewSeed, intent) }
                    if playback.can_return { { item(Action::EarlierRun, intent) } }
                </div>
            </div>
        </>
    }
}

/// Other branches of the run. A pointer can also use the curves below the timeline.
fn branches(branches: &[Branch], intent: &Callback<Intent>) -> Html {
    let branch = |branch: &Branch| {
        let number = branch.number;
        let onclick = intent.reform(move |_| Intent::Branch(number));
        html! {
            <button type="button" class="menu-item" title="Switch to this branch; the current one is kept" {onclick}>
                { format!("Branch at {}: {}", seconds(branch.from_us), branch.label) }
            </button>
        }
    };
    html! {
        if !branches.is_empty() { <div class="menu-group branches">{ for branches.iter().map(branch) }</div> }
    }
}
