//! Whether the arrow keys move between stops, as in a presentation program, or between events.

use super::Paging;
use crate::ports::address::Host;
use crate::ports::keyboard::{Focus, KeyPress};
use crate::ui::intent::Arrows;

impl Paging<'_> {
    /// The paging key that an arrow stands for here, if it does.
    pub(crate) fn paging_key(&self, press: &KeyPress) -> Option<&'static str> {
        // The arrows have stepped a figure before it came alive.
        let is_chosen =
            self.environment.arrows == Arrows::Stops || self.environment.host == Some(Host::Figure);
        // The buttons of a timeline step by events, and so do its keys.
        let has_stops = !self.view.is_detailed() && (self.deck.is_some() || self.stops.exist());
        if !is_chosen || !has_stops || press.shift || press.control || press.alt {
            return None;
        }
        // Up and down select a node in the picture, and outside a presentation they scroll.
        let is_presented = self.environment.has_audience(self.view);
        match (press.key.as_str(), press.focus) {
            ("ArrowRight", Focus::Page | Focus::Button | Focus::Stage) => Some("PageDown"),
            ("ArrowLeft", Focus::Page | Focus::Button | Focus::Stage) => Some("PageUp"),
            ("ArrowDown", Focus::Page | Focus::Button) if is_presented => Some("PageDown"),
            ("ArrowUp", Focus::Page | Focus::Button) if is_presented => Some("PageUp"),
            _ => None,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::test_support::workspace;

    #[test]
    fn arrows_page_without_a_timeline() {
        let key = "ArrowRight".to_owned();
        let press = KeyPress {
            character: None,
            key,
            shift: false,
            control: false,
            alt: false,
            repeat: false,
            focus: Focus::Button,
        };
        let mut page = workspace("#deck=raft&slide=tied-vote&stop=1");
        for (has_details, arrows, expected) in [
            (true, Arrows::Stops, None),
            (false, Arrows::Events, None),
            (false, Arrows::Stops, Some("PageDown")),
        ] {
            page.view.drawer.is_open = has_details;
            page.environment.arrows = arrows;
            assert_eq!(page.paging().paging_key(&press), expected);
        }
        assert_eq!(page.paging().paging_key(&KeyPress { shift: true, ..press.clone() }), None);
        assert_eq!(page.paging().paging_key(&KeyPress { focus: Focus::Field, ..press }), None);
    }
}
