//! Keeps the keyboard focus on the page when the focused element is removed or hidden.

use web_sys::Element;

use super::{document, page};

/// Remembers the focused element across a render.
#[derive(Default)]
pub(crate) struct FocusKeeper {
    focused: Option<Element>,
    requested: Option<&'static str>,
}

impl FocusKeeper {
    /// Call before a render.
    pub(crate) fn remember(&mut self) {
        self.focused = active().or(self.focused.take());
    }

    /// Focuses the element with this id after the next render, which may create it.
    pub(crate) fn request(&mut self, id: &'static str) {
        self.requested = Some(id);
    }

    /// Call after a render. If the focused element was removed, focuses its replacement with the
    /// same id, or else the first of `fallbacks` that is focusable.
    pub(crate) fn restore(&mut self, fallbacks: &[&str]) {
        let removed = self.focused.take().filter(|element| !element.is_connected());
        let target_id = match self.requested.take() {
            Some(id) => id.to_owned(),
            None => match removed.filter(|_| active().is_none()) {
                Some(element) => element.id(),
                None => return,
            },
        };
        for id in std::iter::once(target_id.as_str()).chain(fallbacks.iter().copied()) {
            document::focus(id);
            if active().is_some_and(|element| element.id() == id) {
                return;
            }
        }
    }
}

/// Whether the focus is inside an element that matches this selector.
pub(crate) fn is_within(selector: &str) -> bool {
    active().is_some_and(|element| matches!(element.closest(selector), Ok(Some(_))))
}

/// The focused element; `None` if the focus is on the body.
fn active() -> Option<Element> {
    page().active_element().filter(|element| element.tag_name() != "BODY")
}
