//! Whether dragging across the picture cuts the network, or only points at something.

use super::Workspace;
use crate::pane::pointer::Drag;
use crate::ports::address::Host;

impl Workspace {
    /// Whether an audience watches: in the lecture view, or on somebody's slides.
    pub(crate) fn is_presented(&self) -> bool {
        self.view.is_lecture || self.environment.host == Some(Host::Slides)
    }

    /// What dragging does without Shift.
    pub(crate) fn drag(&self) -> Drag {
        if !self.is_presented() {
            Drag::Cuts
        } else if self.session.is_free() {
            self.playground_drag
        } else {
            Drag::Points
        }
    }

    pub(super) fn swap_drag(&mut self) {
        self.playground_drag = self.playground_drag.other();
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
            page.swap_drag();
            assert_eq!(page.drag() != expected, page.session.is_free(), "{link}");
        }
    }
}
