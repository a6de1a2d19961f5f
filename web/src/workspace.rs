//! What a link describes: the runs, the deck that they belong to, and the view of them.
//!
//! This file has the operations that involve both the runs and the view. The submodules open and
//! save whole workspaces.

mod code;
pub(crate) mod consent;
mod history_entry;
mod links;
mod open;
mod slides;
mod start;
#[cfg(test)]
mod tests;
mod what_if;

use catalog::links::Links;
use run_format::Arrangement;
use view_model::Selection;

pub(crate) use self::history_entry::{HistoryEntry, ParsedEntry, RUN_IN_STORAGE};
pub(crate) use self::start::{Destination, Launch};
use crate::base::Direction;
use crate::features::caption::announcer::Announcer;
use crate::features::deck::OpenDeck;
use crate::features::view_state::ViewState;
use crate::pane::Pane;
use crate::pane::stage::actor_id;
use crate::session::Session;
use crate::tools::workbench::Workbench;
use crate::ui::effect::{Derived, Effect, Effects};
use crate::ui::intent::Tab;

/// What the workspace needs to know about the browser. Tests substitute their own values.
pub(crate) struct Environment {
    /// The address of the page, without a query or a fragment.
    pub(crate) base_url: String,
    /// Whether the page is in a frame of another page.
    pub(crate) is_embedded: bool,
    /// Whether the page currently has the layout for phones.
    pub(crate) is_narrow: fn() -> bool,
    /// Returns `None` until the code of the workbench has loaded.
    pub(crate) create_workbench: fn() -> Option<Box<dyn Workbench>>,
}

/// Everything on the page except the dialogs.
pub(crate) struct Workspace {
    pub(crate) session: Session,
    pub(crate) deck: Option<OpenDeck>,
    /// `None` until it is first needed.
    pub(crate) workbench: Option<Box<dyn Workbench>>,
    pub(crate) view: ViewState,
    pub(crate) announcer: Announcer,
    pub(crate) environment: Environment,
    /// What the page showed before other runs replaced it, until the history of the tab has taken it.
    pub(crate) replaced: Option<HistoryEntry>,
    links: Links,
}

impl Workspace {
    /// The active pane.
    pub(crate) const fn pane(&self) -> &Pane {
        &self.session.runs.active
    }

    /// The title of the run, or in a deck that of the slide.
    pub(crate) fn title(&self) -> &str {
        self.deck.as_ref().map_or(self.pane().run.title(), OpenDeck::title)
    }

    pub(crate) fn arrangement(&self) -> Arrangement {
        self.view.arrangement(self.pane())
    }

    pub(crate) fn arrange(&mut self, arrangement: Arrangement) {
        self.view.choose_arrangement(arrangement, &self.session.runs.active);
        self.refresh_panels();
    }

    pub(crate) fn cycle_arrangement(&mut self) {
        self.arrange(match self.arrangement() {
            Arrangement::Cluster => Arrangement::Sequence,
            Arrangement::Sequence => Arrangement::Both,
            Arrangement::Both => Arrangement::Cluster,
        });
    }

    pub(crate) fn select(&mut self, selection: Option<Selection>, fx: &mut Effects) {
        if let Some(selection) = &selection {
            self.view.show_inspector(fx);
            // The picture shows the state of a node, but not that of a link or a message.
            // Beside the editor, a message first shows the line that sent it.
            let is_shown = matches!(selection, Selection::Actor(_))
                || matches!(selection, Selection::Packet(_)) && self.program().is_some();
            self.view.drawer.is_open |= !self.view.is_lecture && !is_shown;
        }
        self.session.runs.active.select(selection);
        fx.invalidate(Derived::Panels);
    }

    /// Selects the next or previous node, and focuses it.
    pub(crate) fn select_adjacent(&mut self, direction: Direction, fx: &mut Effects) {
        if let Some(id) = self.pane().adjacent_actor(direction) {
            self.select(Some(Selection::Actor(id)), fx);
            fx.push(Effect::Focus(actor_id(self.pane().slot, id)));
        }
    }

    pub(crate) fn select_tree_node(&mut self, node: u64, fx: &mut Effects) {
        if self.pane().tree_node != Some(node) {
            self.reveal_selection(fx);
            self.select(None, fx);
            self.session.runs.active.tree_node = Some(node);
        }
    }

    /// Selects the next or previous node of the tree, even a folded one, and focuses it.
    pub(crate) fn select_adjacent_tree_node(&mut self, direction: Direction, fx: &mut Effects) {
        if let Some(node) = self.pane().adjacent_tree_node(direction) {
            self.select_tree_node(node, fx);
            fx.push(Effect::FocusAfterRender(crate::pane::stage::selected_card_id(
                self.pane().slot,
            )));
        }
    }

    /// Selects the subject of a context menu, and leaves the drawer unchanged.
    pub(crate) fn select_for_menu(&mut self, selection: Option<Selection>, fx: &mut Effects) {
        let drawer = self.view.drawer;
        self.select(selection, fx);
        self.view.drawer = drawer;
        self.session.runs.active.refresh_fault_menu();
    }

    /// Switches the drawer to a new selection. On a phone, that also opens it.
    fn reveal_selection(&mut self, fx: &mut Effects) {
        self.view.show_inspector(fx);
        self.view.drawer.is_open |= !self.view.is_lecture && (self.environment.is_narrow)();
    }

    /// Opens the form that partitions the network, which the Faults tab has without a selection.
    pub(crate) fn open_partition_form(&mut self, fx: &mut Effects) {
        self.select(None, fx);
        self.view.open_tab(Tab::Faults, fx);
        fx.push(Effect::FocusAfterRender(crate::features::drawer::PARTITION_FIELD));
    }

    pub(crate) fn toggle_lecture(&mut self, fx: &mut Effects) {
        (self.view.is_lecture, self.view.is_remote_controlled) = (!self.view.is_lecture, false);
        if self.view.is_lecture {
            // The lecture view has no inspector.
            self.select(None, fx);
        }
    }

    /// Enters the lecture view for the start button of a presentation remote.
    pub(crate) fn start_remote_control(&mut self, fx: &mut Effects) {
        if !self.view.is_lecture {
            self.toggle_lecture(fx);
        }
        self.view.is_remote_controlled = true;
    }

    /// Closes the first of these: the selection, the explanation, the lecture view, the drawer.
    pub(crate) fn escape(&mut self, fx: &mut Effects) {
        if self.pane().selection.is_some() || self.pane().tree_node.is_some() {
            self.select(None, fx);
        } else if self.view.explanation.content.is_some() {
            self.view.explanation.toggle(&mut self.session, fx);
        } else if self.view.is_lecture && !self.view.is_remote_controlled && self.deck.is_none() {
            self.toggle_lecture(fx);
        } else if self.view.shows_drawer() {
            self.view.toggle_drawer(fx);
        }
    }

    /// Whether the user has changed a run that follows a script.
    pub(crate) fn is_off_script(&self) -> bool {
        if self.deck.is_some() {
            return self.session.first_change.is_some();
        }
        let pane = self.pane();
        pane.data.frame.what_if.is_some()
            || pane.data.panel_frame.can_undo
                && pane.has_pause_points()
                && pane.run.saved.interventions.is_empty()
    }

    pub(crate) fn return_to_script(&mut self, fx: &mut Effects) {
        if self.is_off_script() {
            self.session.return_to_script(fx);
        }
    }

    /// Recomputes the stale data that the components show.
    pub(crate) fn refresh(&mut self, fx: &mut Effects) {
        self.refresh_answer();
        self.session.refresh_main_pictures(fx);
        let is_paused = fx.take_stale(Derived::PauseSummary) || !self.session.player.is_playing();
        if fx.take_stale(Derived::Panels) || self.has_stale_spotlight() {
            self.refresh_panels();
            // The spotlight can choose the server whose tree is shown.
            self.session.refresh_main_pictures(fx);
            // The announcement of a pause includes the events that led to it.
            if is_paused || self.view.shows(Tab::Events) {
                self.session.runs.active.refresh_event_log();
            }
            let now_ms = (self.session.player.clock)();
            self.session.panels_refreshed_ms = now_ms;
            if is_paused || self.announcer.is_due(now_ms) {
                let mut text = self.caption().announcement();
                if let Some(choices) = self.choices() {
                    text = format!("{text} {}", choices.announcement());
                }
                if is_paused {
                    let Pane { pause_summary, data, .. } = &mut self.session.runs.active;
                    pause_summary.record_pause(&data.frame, &data.event_log);
                    text = format!("{text} {}", pause_summary.text);
                }
                if self.announcer.announce(&text, now_ms) {
                    fx.invalidate(Derived::AltText);
                }
            }
        }
        if fx.take_stale(Derived::AltText) {
            self.session.runs.iter_mut().for_each(|pane| pane.data.refresh_alt_text());
        }
        self.refresh_workbench();
    }

    fn refresh_panels(&mut self) {
        self.view.explanation.refresh(&mut self.session);
        self.refresh_spotlights();
        let is_withheld =
            self.session.runs.iter_mut().any(|it| it.run.simulation.script().withholds_diagnosis());
        for pane in self.session.runs.iter_mut() {
            pane.refresh_table();
            pane.diagnosis = pane.run.simulation.inspector().diagnosis().filter(|_| !is_withheld);
        }
        self.session.runs.active.refresh_panels();
        self.refresh_diagrams();
        if self.view.shows(Tab::Metrics) {
            self.session.runs.analyse_comparison();
        }
        if self.view.shows(Tab::Faults) {
            self.session.runs.active.refresh_fault_menu();
        }
    }

    fn refresh_diagrams(&mut self) {
        if self.arrangement() != Arrangement::Cluster {
            for pane in self.session.runs.iter_mut() {
                pane.sync_diagram();
                pane.diagram.refresh_options();
            }
        }
    }
}
