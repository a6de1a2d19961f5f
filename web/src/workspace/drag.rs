//! Whether dragging across the picture cuts the network, or only points at something.

use super::Workspace;
use crate::pane::pointer::Drag;

impl Workspace {
    /// What dragging does without Shift.
    pub(crate) fn drag(&self) -> Drag {
        if !self.environment.has_audience(&self.view) {
            Drag::Cuts
        } else if self.session.is_free() {
            self.playgrounds.drag
        } else {
            Drag::Points
        }
    }

    /// Whether a drag from a node is a move: on the whiteboard, unless **Pointer** is on.
    pub(crate) fn draws_moves(&self) -> bool {
        let is_pointer_on = self.session.is_free() && self.drag() == Drag::Points;
        self.takes_moves() && !is_pointer_on
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::test_support::workspace;

    #[test]
    fn only_a_presented_story_begins_with_pointing() {
        for (link, expected) in [
            ("#deck=raft&lecture=on", Drag::Points),
            ("#deck=raft", Drag::Cuts),
            ("#play=raft&lecture=on", Drag::Cuts),
        ] {
            let mut page = workspace(link);
            assert_eq!(page.drag(), expected, "{link}");
            page.playgrounds.drag = page.playgrounds.drag.other();
            assert_eq!(page.drag() != expected, page.session.is_free(), "{link}");
        }
    }
}
