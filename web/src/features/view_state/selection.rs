//! Selects in a pane, and adapts the drawer and the focus to that.

use view_model::Selection;

use super::ViewState;
use crate::base::Direction;
use crate::pane::Pane;
use crate::pane::stage::{actor_id, selected_card_id};
use crate::ui::effect::{Derived, Effect, Effects};
use crate::ui::intent::Tab;

impl ViewState {
    pub(crate) fn select(
        &mut self,
        selection: Option<Selection>,
        pane: &mut Pane,
        fx: &mut Effects,
    ) {
        if selection.is_some() {
            self.show_inspector(fx);
        }
        pane.select(selection);
        fx.invalidate(Derived::Panels);
    }

    /// Selects the next or previous node, and focuses it.
    pub(crate) fn select_adjacent(
        &mut self,
        direction: Direction,
        pane: &mut Pane,
        fx: &mut Effects,
    ) {
        if let Some(id) = pane.adjacent_actor(direction) {
            self.select(Some(Selection::Actor(id)), pane, fx);
            fx.push(Effect::Focus(actor_id(pane.slot, id)));
        }
    }

    pub(crate) fn select_tree_node(&mut self, node: u64, pane: &mut Pane, fx: &mut Effects) {
        if pane.tree_node != Some(node) {
            self.show_inspector(fx);
            self.select(None, pane, fx);
            pane.tree_node = Some(node);
        }
    }

    /// Selects the next or previous node of the tree, even a folded one, and focuses it.
    pub(crate) fn select_adjacent_tree_node(
        &mut self,
        direction: Direction,
        pane: &mut Pane,
        fx: &mut Effects,
    ) {
        if let Some(node) = pane.adjacent_tree_node(direction) {
            self.select_tree_node(node, pane, fx);
            fx.push(Effect::FocusAfterRender(selected_card_id(pane.slot)));
        }
    }

    /// Selects the subject of a context menu, and leaves the drawer unchanged.
    pub(crate) fn select_for_menu(
        &mut self,
        selection: Option<Selection>,
        pane: &mut Pane,
        fx: &mut Effects,
    ) {
        let drawer = self.drawer;
        self.select(selection, pane, fx);
        self.drawer = drawer;
        pane.refresh_fault_menu();
    }

    /// Switches the drawer to the inspector, unless the user is choosing a fault.
    fn show_inspector(&mut self, fx: &mut Effects) {
        if !self.shows(Tab::Faults) {
            self.drawer.tab = Tab::Inspect;
            fx.push(Effect::ScrollDrawerToTop);
        }
    }

    /// The faults of a selected node would hide the choices of the next stop. But whoever
    /// inspects a node wants to see it change.
    pub(crate) fn clear_selection_for_stop(&mut self, pane: &mut Pane, fx: &mut Effects) {
        if !self.shows(Tab::Inspect) {
            self.select(None, pane, fx);
        }
    }
}
