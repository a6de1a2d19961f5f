//! Composes the bar of the playground, which takes the place of Back and Continue.

use system_api::Act;
use yew::{Html, html};

use super::App;
use crate::features::playground::row::{Row, cluster_button, mode_switch, tally};
use crate::features::playground::{experiment, overlay, sizes};
use crate::pane::diagram::view::switch;
use crate::ui::intent::{FaultAction, ToolAction};
use crate::ui::widgets::button;

impl App {
    pub(super) fn playground_bar(&self) -> Html {
        let (workspace, intent) = (&self.workspace, &self.callbacks.intent);
        let Some(playground) = workspace.playground() else { return Html::default() };
        let (pane, autopilot) = (workspace.pane(), &workspace.playgrounds.autopilot);
        // An audience needs the height for the cluster.
        let is_folded = workspace.view.is_lecture;
        let row = html! {
            <Row
                {playground}
                given_noun={pane.run.system.system.spec().given_state.map(|given| given.noun)}
                sizes={sizes::of(pane, autopilot.wanted_members)}
                settings={pane.data.settings.clone()}
                network={Some(pane.run.simulation.faults().network())}
                has_chaos={autopilot.has_chaos()}
                {is_folded}
                intent={intent.clone()}
            />
        };
        let end_of_timeline =
            html! { <>if is_folded { { row.clone() } }{ self.way_to_header() }</> };
        let own_buttons = playground.buttons.iter().map(|own| cluster_button(own, pane, intent));
        html! {
            <footer class="playground-bar">
                <div class="playground-state">
                    if autopilot.has_chaos() {
                        <p id="chaos-tally">
                            { tally(autopilot.fault_count(), &pane.data.panel_frame) }
                        </p>
                    } else if let Some(bug) = pane.data.frame.bug {
                        { experiment::harm(bug, intent) }
                    } else if pane.run.simulation.setup().config().given_state().is_some() {
                        // The experiments begin from empty disks.
                        <p />
                    } else {
                        { workspace.playgrounds.experiment(playground, pane).view(intent) }
                    }
                    <div class="playground-actions">
                        { self.playground_actions() }
                        { for own_buttons }
                        { self.lesson_link() }
                    </div>
                    // They come last, so that they keep their places whatever is selected.
                    { self.rules_button() }
                    { switch(workspace.arrangement(), intent) }
                </div>
                { self.time_row(Some(self.strip()), mode_switch(pane, intent), end_of_timeline) }
                if !is_folded { { row } }
            </footer>
        }
    }

    /// What can be done to the selection, or else to the whole run.
    fn playground_actions(&self) -> Html {
        let (workspace, intent) = (&self.workspace, &self.callbacks.intent);
        let heal_class = if workspace.pane().lit == Some(Act::HealAll) { "is-lit" } else { "" };
        let has_faults = !workspace.pane().data.panel_frame.faults.is_empty();
        html! {
            <>
                if let Some(buttons) = self.selection_buttons() {
                    { buttons }
                } else if has_faults {
                    { button(FaultAction::HealAll, heal_class, intent) }
                } else if !workspace.pane().data.panel_frame.can_undo {
                    <p class="playground-hint">
                        { "Select a node, or drag a line to cut the network." }
                    </p>
                }
                if workspace.playgrounds.is_making_talk() {
                    { button(ToolAction::AddToDeck, "", intent) }
                }
            </>
        }
    }

    /// A system's lesson has its name. An embed stays with what its host has chosen.
    fn lesson_link(&self) -> Option<Html> {
        let pane = self.workspace.pane();
        if pane.has_selection() || self.workspace.environment.is_embedded() {
            return None;
        }
        let lesson = catalog::decks::built_in(pane.run.system.name)?;
        let href = format!("#deck={}", lesson.name);
        Some(html! { <a id="to-lesson" {href}>{ "Lesson" }</a> })
    }

    pub(super) fn stage_buttons(&self) -> Html {
        overlay::view(self.workspace.pane(), &self.callbacks.intent)
    }
}
