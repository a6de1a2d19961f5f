//! Handles the pointer on the stage and in a sequence diagram, and opens their context menus.

use view_model::Selection;

use super::{App, Msg};
use crate::features::faults::partition::PartitionEdit;
use crate::pane::pointer::Gesture;
use crate::pane::stage::{PointerInput, actor_id};
use crate::ports::document;
use crate::tools::dialogs::Dialog;
use crate::ui::effect::Effects;
use crate::ui::intent::DiagramIntent;
use crate::ui::slot::Slot;
use crate::workspace::Workspace;

impl App {
    pub(super) fn handle_diagram(&mut self, intent: DiagramIntent, fx: &mut Effects) {
        let Workspace { session, view, .. } = &mut self.workspace;
        let request = session.runs.active.diagram.handle(intent);
        if let Some(node) = request.node {
            view.select(Some(Selection::Actor(node)), &mut session.runs.active, fx);
        }
        if let Some(target) = request.seek {
            session.pause(fx);
            session.seek(target, fx);
        }
        let Some(subject) = request.menu else { return };
        let position = if let DiagramIntent::MenuAt(_, position) = intent {
            position
        } else {
            document::centre_of(&self.workspace.pane().slot.id("sequence")).unwrap_or_default()
        };
        self.open_menu(Some(subject), position, fx);
    }

    /// Returns whether the virtual DOM must be rendered.
    pub(super) fn dispatch_pointer(
        &mut self,
        slot: Slot,
        event: &PointerInput,
        fx: &mut Effects,
    ) -> bool {
        let drag = self.workspace.drag();
        let session = &mut self.workspace.session;
        let has_switched = event.starts_gesture() && session.activate(slot, fx);
        let Some(gesture) = self.pointer.update(event, drag, &session.runs.active, fx) else {
            return has_switched;
        };
        // Unlike the inputs that it is made of, a gesture may have to wait for a download.
        let link = &self.browser.link;
        if let Some(msg) = self.loading.admit(Msg::Gesture(gesture), &self.workspace, link) {
            self.receive(msg, fx);
        }
        true
    }

    pub(super) fn route_gesture(&mut self, gesture: Gesture, fx: &mut Effects) {
        self.workspace.act_on_home_cluster(fx);
        let Workspace { session, view, .. } = &mut self.workspace;
        match gesture {
            Gesture::Select(selection) => {
                view.select(selection, &mut session.runs.active, fx);
            }
            Gesture::Partition(names) => PartitionEdit::Split(names).apply(session, fx),
            Gesture::Cut(nodes) => PartitionEdit::Cut(nodes).apply(session, fx),
            Gesture::Move(id, side) => PartitionEdit::Move(id, side).apply(session, fx),
            Gesture::Menu(..) if self.dialogs.open.is_some() => {}
            Gesture::Menu(selection, position) => self.open_menu(selection, position, fx),
        }
    }

    /// Opens the context menu for the Menu key.
    pub(super) fn open_menu_at_selection(&mut self, fx: &mut Effects) {
        let pane = self.workspace.pane();
        let node =
            pane.selected_actor().and_then(|id| document::centre_of(&actor_id(pane.slot, id)));
        let position = node.or_else(|| document::centre_of("stage")).unwrap_or_default();
        self.open_menu(pane.selection.clone(), position, fx);
    }

    fn open_menu(&mut self, selection: Option<Selection>, position: (f64, f64), fx: &mut Effects) {
        let Workspace { session, view, .. } = &mut self.workspace;
        view.select_for_menu(selection, &mut session.runs.active, fx);
        self.dialogs.open = Some(Dialog::Menu { position });
    }
}
