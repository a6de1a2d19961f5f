//! Whether the arrow keys move between stops, as in a presentation program, or between events.

use super::Paging;
use crate::ports::address::Host;
use crate::ports::keyboard::{Focus, KeyPress};
use crate::ui::intent::Arrows;

impl Paging<'_> {
    /// The paging key that an arrow stands for here, if it does.
    pub(crate) fn paging_key(&self, press: &KeyPress) -> Option<&'static str> {
        // The arrows have stepped a figure before it came alive.
        let is_chosen = self.environment.arrows == Some(Arrows::Stops)
            || self.environment.host == Some(Host::Figure);
        if !is_chosen || !self.can_page_by_arrows() || press.shift || press.control || press.alt {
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

    /// Whether an arrow that steps one event should come with the offer to move between stops.
    pub(crate) fn offers_arrow_choice(&self) -> bool {
        self.environment.arrows.is_none() && self.can_page_by_arrows() && !self.is_card
    }

    fn can_page_by_arrows(&self) -> bool {
        self.view.is_simple() && (self.deck.is_some() || self.stops.exist())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::features::view_state::Level;
    use crate::test_support::workspace;

    #[test]
    fn arrows_page_only_by_choice_in_the_simple_player() {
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
        for (level, arrows, expected, is_offered) in [
            (Level::AllControls, None, None, false),
            (Level::AllControls, Some(Arrows::Stops), None, false),
            (Level::Simple, None, None, true),
            (Level::Simple, Some(Arrows::Events), None, false),
            (Level::Simple, Some(Arrows::Stops), Some("PageDown"), false),
        ] {
            page.view.level = level;
            page.environment.arrows = arrows;
            assert_eq!(
                (page.paging().paging_key(&press), page.paging().offers_arrow_choice()),
                (expected, is_offered)
            );
        }
        assert_eq!(page.paging().paging_key(&KeyPress { shift: true, ..press.clone() }), None);
        assert_eq!(page.paging().paging_key(&KeyPress { focus: Focus::Field, ..press }), None);
    }
}
