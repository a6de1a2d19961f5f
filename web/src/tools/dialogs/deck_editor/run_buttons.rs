//! The buttons of the playground, for the bar below a run that is being edited.

use yew::{Callback, Html, html};

use crate::features::playground::row::{cluster_button, cluster_fold, names_button, sliders};
use crate::pane::diagram::view::switch;
use crate::pane::tree::main_view_switch;
use crate::ui::intent::{FaultAction, Intent, ViewAction};
use crate::ui::widgets::button;
use crate::workspace::Workspace;

/// What changes the whole cluster, or how the slide shows it. The sizes and switches of a playground
/// would start it without the slide's script, so the settings stand in for them.
pub(crate) fn run_buttons(workspace: &Workspace, intent: &Callback<Intent>) -> Html {
    let pane = workspace.pane();
    let playground = pane.run.system.system.spec().playground;
    let own_buttons = playground.into_iter().flat_map(|playground| playground.buttons);
    let has_tree = render::tree::panel(&pane.data.frame.scene).is_some();
    let main_view = workspace.session.runs.main_view(pane).filter(|_| has_tree);
    html! {
        <div class="run-buttons">
            if pane.data.panel_frame.faults.is_empty() {
                <p class="bar-hint">{ "Select a node, or drag a line to cut the network." }</p>
            } else {
                { button(FaultAction::HealAll, "", intent) }
            }
            { for own_buttons.map(|own| cluster_button(own, pane, intent)) }
            { cluster_fold() }
            <div id="cluster-settings" class="cluster-settings" popover="auto">
                { sliders(pane.run.simulation.faults().network(), intent) }
                { names_button(intent) }
                { button(ViewAction::Settings, "", intent) }
            </div>
            if let Some(view) = main_view { { main_view_switch(view, intent) } }
            { switch(workspace.arrangement(), intent) }
        </div>
    }
}
