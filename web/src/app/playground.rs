//! Composes the bar of the playground, which takes the place of Back and Continue.

use yew::{Html, html};

use super::App;
use crate::features::playground::setup::{self, SetUp, mode_switch};
use crate::features::playground::{experiment, overlay, sizes};
use crate::features::timeline::speed_item;
use crate::ui::intent::{FaultAction, Intent, PlaybackAction, PlaygroundIntent, ToolAction};
use crate::ui::menu::item;
use crate::ui::widgets::{button, labelled_icon_button};

impl App {
    pub(super) fn playground_bar(&self) -> Html {
        let (workspace, intent) = (&self.workspace, &self.callbacks.intent);
        let Some(playground) = workspace.playground() else { return Html::default() };
        let pane = workspace.pane();
        // A phone has two rows, so More takes what else stands beside the dock.
        let is_narrow = (workspace.view.is_narrow)();
        let last = if is_narrow { Html::default() } else { experiment::opener("button quiet") };
        let undo = labelled_icon_button(FaultAction::Undo, "undo-2", "quiet", intent);
        let end_of_timeline =
            html! { <>if is_narrow { { undo.clone() } }{ self.way_to_header() }</> };
        html! {
            <footer class="playground-bar">
                { self.task_line() }
                if workspace.playgrounds.is_making_talk() {
                    <div class="experiment">{ button(ToolAction::AddToDeck, "small", intent) }</div>
                }
                <div class="dock-row">
                    if !is_narrow { { mode_switch(pane, intent) } }
                    { self.dock(last, self.more_of_playground()) }
                    if !is_narrow {
                        <div class="dock-end">{ undo }{ setup::opener("button quiet") }</div>
                    }
                </div>
                { self.set_up() }
                { experiment::list(playground, pane, intent) }
                { self.time_row(Some(self.strip()), end_of_timeline) }
            </footer>
        }
    }

    /// What the user has set out to do, if anything.
    fn task_line(&self) -> Html {
        let (workspace, intent) = (&self.workspace, &self.callbacks.intent);
        let (pane, playgrounds) = (workspace.pane(), &workspace.playgrounds);
        if playgrounds.autopilot.has_chaos() {
            experiment::chaos(playgrounds.autopilot.fault_count(), &pane.data.panel_frame, intent)
        } else if let Some(bug) = pane.data.frame.bug {
            experiment::harm(bug, intent)
        } else if let Some(chosen) = playgrounds.experiment(pane) {
            chosen.line(pane, intent)
        } else {
            Html::default()
        }
    }

    fn more_of_playground(&self) -> Html {
        let (workspace, intent) = (&self.workspace, &self.callbacks.intent);
        let has_chaos = workspace.playgrounds.autopilot.has_chaos();
        let toggle_chaos = intent.reform(|_| Intent::Playground(PlaygroundIntent::ToggleChaos));
        // A system's lesson has its name. An embed stays with what its host has chosen.
        let lesson = catalog::decks::built_in(workspace.pane().run.system.name)
            .filter(|_| !workspace.environment.is_embedded());
        html! {
            <>
                <div class="menu-group">
                    <button
                        type="button"
                        id="chaos"
                        class="menu-item"
                        title="Injects and repairs random faults"
                        onclick={toggle_chaos}
                    >
                        { if has_chaos { "Stop the chaos" } else { "Chaos" } }
                    </button>
                    if let Some(lesson) = lesson {
                        <a id="to-lesson" class="menu-item" href={lesson.link()}>
                            { "The lesson on this" }
                        </a>
                    }
                </div>
                if (workspace.view.is_narrow)() {
                    <div class="menu-group is-first">
                        { mode_switch(workspace.pane(), intent) }
                        { experiment::opener("menu-item") }
                        { setup::opener("menu-item") }
                    </div>
                    <div class="menu-group">
                        { speed_item(workspace.session.player.speed_index, intent) }
                        { item(PlaybackAction::StepBack, intent) }
                        { item(PlaybackAction::StepForward, intent) }
                    </div>
                }
            </>
        }
    }

    pub(super) fn set_up(&self) -> Html {
        let (workspace, pane) = (&self.workspace, self.workspace.pane());
        let Some(playground) = workspace.playground() else { return Html::default() };
        html! {
            <SetUp
                {playground}
                given_noun={pane.run.system.system.spec().given_state.map(|given| given.noun)}
                sizes={sizes::of(pane, workspace.playgrounds.autopilot.wanted_members)}
                settings={pane.data.settings.clone()}
                network={(!workspace.takes_moves()).then(|| pane.run.simulation.faults().network())}
                intent={self.callbacks.intent.clone()}
            />
        }
    }

    pub(super) fn shown_cut(&self) -> Html {
        overlay::view(self.workspace.pane())
    }
}
