//! Reads and edits a text area. Offsets are in bytes of UTF-8.

use std::ops::Range;

use gloo_events::EventListenerOptions;
use js_sys::{Function, Object, Reflect};
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Element, Event, HtmlElement, HtmlTextAreaElement, InputEvent};
use yew::{Callback, NodeRef};

use super::listener::Listener;
use super::page;
use super::size::SizeObserver;

#[derive(Clone, Copy)]
pub(crate) enum HistoryCommand {
    Undo,
    Redo,
}

/// A rendered text area.
#[derive(Clone, PartialEq)]
pub(crate) struct TextArea(pub(crate) NodeRef);

impl TextArea {
    fn element(&self) -> HtmlTextAreaElement {
        self.0.cast().expect("the text area has been rendered")
    }

    pub(crate) fn text(&self) -> String {
        self.element().value()
    }

    pub(crate) fn has_focus(&self) -> bool {
        page().active_element().is_some_and(|it| it == **self.element())
    }

    pub(crate) fn selection(&self) -> Range<usize> {
        let (element, text) = (self.element(), self.text());
        let offset = |units: Result<Option<u32>, _>| byte_offset(&text, units.ok().flatten());
        offset(element.selection_start())..offset(element.selection_end())
    }

    /// Replaces the whole text, without an input event.
    pub(crate) fn set_text(&self, text: &str) {
        self.element().set_value(text);
    }

    /// Replaces a range as if the user had typed the text, and then selects a range.
    pub(crate) fn replace(&self, range: Range<usize>, text: &str, selection: Range<usize>) {
        let element = self.element();
        if self.text()[range.clone()] != *text {
            self.select(range);
            // Only this deprecated command scrolls to the edit as typing does. It needs the focus.
            let command = if text.is_empty() { "delete" } else { "insertText" };
            if !(self.has_focus() && edit(command, text)) {
                element.set_range_text(text).expect("a text area has a selection");
                drop(Event::new("input").and_then(|event| element.dispatch_event(&event)));
            }
        }
        self.select(selection);
    }

    /// Has the browser offer both Undo and Redo in its menus, although the caller keeps the history.
    ///
    /// A browser asks for them only while its own history has such a step. So this makes edits that
    /// cancel out, and undoes the last. The area must have the focus.
    pub(crate) fn offer_undo_and_redo(&self) {
        let Some(scroller) = self.scroller() else { return };
        let (text, selection) = (self.text(), self.selection());
        let (left, top) = (scroller.scroll_left(), scroller.scroll_top());
        let first = EventListenerOptions::run_in_capture_phase();
        let _unheard = Listener::new_with_options(&page(), "input", first, Event::stop_propagation);
        let caret = selection.end..selection.end;
        self.select(caret.clone());
        if edit("insertText", " ") && edit("delete", "") {
            // The browser would otherwise undo all three as one.
            self.select(0..0);
            self.select(caret);
            if edit("insertText", " ") {
                edit("undo", "");
            }
        }
        if self.text() != text {
            self.set_text(&text);
        }
        self.select(selection);
        scroller.set_scroll_left(left);
        scroller.set_scroll_top(top);
    }

    /// Calls `asked` in place of the browser's own Undo or Redo.
    pub(crate) fn on_history_command(&self, asked: Callback<HistoryCommand>) -> Listener {
        let options = EventListenerOptions::enable_prevent_default();
        Listener::new_with_options(&self.element(), "beforeinput", options, move |event| {
            let command = match &*event.unchecked_ref::<InputEvent>().input_type() {
                "historyUndo" => HistoryCommand::Undo,
                "historyRedo" => HistoryCommand::Redo,
                _ => return,
            };
            event.prevent_default();
            asked.emit(command);
        })
    }

    /// Calls `resized` now, and whenever the visible part of the area changes its size.
    pub(crate) fn on_resize(&self, resized: &Callback<()>) -> Option<SizeObserver> {
        Some(SizeObserver::new(&self.scroller()?, resized.reform(drop)))
    }

    fn scroller(&self) -> Option<Element> {
        self.element().parent_element()?.parent_element()
    }

    /// Takes the focus, and selects a range.
    pub(crate) fn focus_on(&self, range: Range<usize>) {
        self.select(range);
        focus_in_place(&self.element());
    }

    /// Scrolls the area's container so that the match of a selector is visible. The page stays put.
    pub(crate) fn reveal_sibling(&self, selector: &str) {
        let Some(scroller) = self.scroller() else { return };
        let Ok(Some(target)) = scroller.query_selector(selector) else { return };
        let target: &HtmlElement = target.unchecked_ref();
        let (top, height) = (target.offset_top(), scroller.client_height());
        let room = 0..height - target.offset_height();
        if !room.contains(&(top - scroller.scroll_top())) {
            scroller.set_scroll_top(top - height / 2);
        }
        let (left, width) = (target.offset_left(), scroller.client_width());
        let room = 0..width - target.offset_width();
        // A whole line has no room to spare, and is shown from where the user has scrolled to.
        if !room.is_empty() && !room.contains(&(left - scroller.scroll_left())) {
            scroller.set_scroll_left(left - width / 2);
        }
    }

    pub(crate) fn select(&self, range: Range<usize>) {
        let text = self.text();
        let units = |offset: usize| {
            let count = text.get(..offset).unwrap_or(&text).encode_utf16().count();
            u32::try_from(count).unwrap_or(u32::MAX)
        };
        let selected = self.element().set_selection_range(units(range.start), units(range.end));
        selected.expect("a text area has a selection");
    }
}

/// Calls `changed` when the caret or the selection has moved, in any field.
pub(crate) fn on_selection_change(changed: Callback<()>) -> Listener {
    Listener::new(&page(), "selectionchange", move |_| changed.emit(()))
}

/// The offset in bytes that corresponds to one in UTF-16 code units.
fn byte_offset(text: &str, units: Option<u32>) -> usize {
    let mut left = units.unwrap_or(0) as usize;
    let is_at =
        |(_, it): &(usize, char)| left.checked_sub(it.len_utf16()).map(|it| left = it).is_none();
    text.char_indices().find(is_at).map_or(text.len(), |(at, _)| at)
}

/// Focuses a field or a text area without scrolling, and returns whether it has taken the focus.
pub(crate) fn focus_by_id(id: &str) -> bool {
    let Some(element) = page().get_element_by_id(id) else { return false };
    focus_in_place(element.unchecked_ref());
    page().active_element() == Some(element)
}

/// Focuses an element without scrolling.
fn focus_in_place(element: &HtmlElement) {
    let options = Object::new();
    drop(Reflect::set(&options, &"preventScroll".into(), &true.into()));
    call(element, "focus", &[options.into()]);
}

/// Gives the focused field an editing command, and returns whether the browser has carried it out.
fn edit(command: &str, text: &str) -> bool {
    call(&page(), "execCommand", &[command.into(), false.into(), text.into()]).is_truthy()
}

/// Calls a method, and returns `undefined` if it is missing or throws.
fn call(object: &JsValue, method: &str, arguments: &[JsValue]) -> JsValue {
    let method = Reflect::get(object, &method.into()).and_then(JsCast::dyn_into::<Function>);
    method.and_then(|it| it.apply(object, &arguments.iter().collect())).unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn converts_utf16_offsets() {
        let offsets = [0, 1, 3, 4, 9].map(|units| byte_offset("é\u{1d11e}a", Some(units)));
        assert_eq!(offsets, [0, 2, 6, 7, 7]);
    }
}
