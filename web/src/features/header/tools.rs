//! The Tools menu.

use yew::{Callback, Html, Properties, function_component, html};

use crate::ports::shell;
use crate::ui::intent::{
    Action, ComparisonIntent, DialogAction, Intent, PageAction, RunAction, ToolAction, ViewAction,
};
use crate::ui::menu::{checkbox_item, item, use_menu};
use crate::ui::widgets::{never_empty, playground_link, with_icon};

/// The buttons for which a narrow header has no room.
const OF_HEADER: [Action; 3] = [
    Action::View(ViewAction::Rules),
    Action::View(ViewAction::Details),
    Action::Page(PageAction::Present),
];
/// Each job has one entry, and none repeats a tab of Details or a button of Share.
const GROUPS: [&[Action]; 2] = [
    &[
        Action::Dialog(DialogAction::Bugs),
        Action::Dialog(DialogAction::Compare),
        Action::Dialog(DialogAction::DeckEditor),
        Action::Page(PageAction::OpenFile),
    ],
    &[
        Action::Dialog(DialogAction::Glossary),
        Action::Dialog(DialogAction::Help),
        Action::View(ViewAction::Arrange),
        Action::Page(PageAction::Theme),
        Action::Page(PageAction::FullScreen),
    ],
];
/// What a class does not need.
const ADVANCED: [Action; 3] = [
    Action::Dialog(DialogAction::ModelCheck),
    Action::Run(RunAction::NewSeed),
    Action::Tool(ToolAction::Editor),
];

#[derive(Properties, PartialEq)]
pub(super) struct ToolsProps {
    /// Whether the player is on screen.
    pub(super) has_run: bool,
    /// In a comparison, whether faults are applied to both runs.
    pub(super) is_mirrored: Option<bool>,
    pub(super) intent: Callback<Intent>,
}

#[function_component]
pub(super) fn Tools(props: &ToolsProps) -> Html {
    let menu = use_menu();
    never_empty(menu.view("tools", "quiet is-bare", with_icon("ellipsis", "Tools"), || body(props)))
}

fn body(ToolsProps { has_run, is_mirrored, intent }: &ToolsProps) -> Html {
    let items =
        |actions: &[Action]| actions.iter().map(|action| item(*action, intent)).collect::<Html>();
    let on_mirror =
        intent.reform(|is_mirrored| Intent::Comparison(ComparisonIntent::Mirror(is_mirrored)));
    html! {
        <>
            if *has_run { <div class="menu-group narrow-only">{ items(&OF_HEADER) }</div> }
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
            <details class="menu-group">
                <summary id="advanced" class="menu-item has-arrow">{ "Advanced" }</summary>
                { items(&ADVANCED) }
            </details>
        </>
    }
}
