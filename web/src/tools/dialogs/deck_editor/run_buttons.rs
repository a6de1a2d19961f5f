//! The buttons of the playground, for the bar below a run that is being edited.

use yew::{Callback, Html, html};

use crate::features::playground::setup::{self, names_button, sliders};
use crate::pane::tree::main_view_switch;
use crate::ui::intent::{Intent, ViewAction};
use crate::ui::widgets::button;
use crate::workspace::Workspace;

/// What changes the whole cluster, or how the slide shows it. The sizes and switches of a playground
/// would start it without the slide's script, so the settings stand in for them.
pub(crate) fn run_buttons(workspace: &Workspace, intent: &Callback<Intent>) -> Html {
    let pane = workspace.pane();
    let has_tree = render::tree::panel(&pane.data.frame.scene).is_some();
    let main_view = workspace.session.runs.main_view(pane).filter(|_| has_tree);
    let settings = html! {
        <>
            { sliders(pane.run.simulation.faults().network(), intent) }
            { for main_view.map(|view| main_view_switch(view, intent)) }
            <div class="set-up-buttons">
                { names_button(intent) }
                { button(ViewAction::Settings, "", intent) }
            </div>
        </>
    };
    html! {
        <div class="run-buttons">{ setup::opener("button quiet") }{ setup::panel(settings) }</div>
    }
}
