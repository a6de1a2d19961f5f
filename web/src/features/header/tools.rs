//! The Tools menu.

use yew::{Callback, Html, Properties, function_component, html};

use super::FEWER_CONTROLS;
use crate::ports::shell;
use crate::ui::intent::{
    Action, ComparisonIntent, DialogAction, Intent, PageAction, ToolAction, ViewAction,
};
use crate::ui::menu::{checkbox_item, item, labelled_item, use_menu};
use crate::ui::widgets::{Enabled, never_empty, playground_link};

/// The buttons that follow the menu in a wide header.
const OF_HEADER: [Action; 3] = [
    Action::View(ViewAction::Details),
    Action::Page(PageAction::Present),
    Action::Dialog(DialogAction::Share),
];
/// Each job has one entry, and none repeats a tab of Details or a button of Share.
const GROUPS: [&[Action]; 3] = [
    &[
        Action::Dialog(DialogAction::Compare),
        Action::Dialog(DialogAction::ModelCheck),
        Action::Dialog(DialogAction::Bugs),
        Action::Tool(ToolAction::Editor),
        Action::Page(PageAction::OpenFile),
    ],
    &[Action::Dialog(DialogAction::DeckEditor)],
    &[
        Action::Dialog(DialogAction::Glossary),
        Action::Dialog(DialogAction::Help),
        Action::Page(PageAction::Theme),
        Action::Page(PageAction::FullScreen),
    ],
];

#[derive(Properties, PartialEq)]
pub(super) struct ToolsProps {
    /// In a comparison, whether faults are applied to both runs.
    pub(super) is_mirrored: Option<bool>,
    pub(super) intent: Callback<Intent>,
}

#[function_component]
pub(super) fn Tools(props: &ToolsProps) -> Html {
    let label = html! {
        <>
            <span class="tools-label">{ "Tools" }</span>
            <span class="narrow-only" aria-hidden="true">{ "☰" }</span>
        </>
    };
    let menu = use_menu();
    never_empty(menu.view("tools", "quiet has-arrow", label, || body(props)))
}

fn body(ToolsProps { is_mirrored, intent }: &ToolsProps) -> Html {
    let items =
        |actions: &[Action]| actions.iter().map(|action| item(*action, intent)).collect::<Html>();
    let on_mirror =
        intent.reform(|is_mirrored| Intent::Comparison(ComparisonIntent::Mirror(is_mirrored)));
    html! {
        <>
            <div class="menu-group of-header">
                { labelled_item(
                    PageAction::AllControls.into(),
                    FEWER_CONTROLS,
                    Enabled::Yes,
                    intent,
                ) }
                { items(&OF_HEADER) }
            </div>
            if let Some(is_mirrored) = is_mirrored {
                <div class="menu-group">
                    { checkbox_item(
                        "to-both",
                        "Apply faults to both runs",
                        *is_mirrored,
                        &on_mirror,
                    ) }
                </div>
            }
            { for GROUPS.map(|group| html! { <div class="menu-group">{ items(group) }</div> }) }
            { playground_link(catalog::DEFAULT_SYSTEM.name, "Playground", "menu-item", intent) }
            if shell::can_keep_offline() {
                <button
                    type="button"
                    class="menu-item"
                    id="keep-offline"
                    popovertarget="tools"
                    popovertargetaction="hide"
                    onclick={|_| shell::keep_offline()}
                >
                    { "Keep for offline use" }
                </button>
            }
        </>
    }
}
