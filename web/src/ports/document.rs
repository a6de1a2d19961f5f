//! Small requests to the document: focus, theme, title, full screen, scrolling, dialogs.

use js_sys::Array;
use scene::within;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{
    Element, HtmlDialogElement, HtmlElement, HtmlSelectElement, HtmlTextAreaElement, SvgElement,
};
use yew::{Callback, KeyboardEvent};

use super::listener::Listener;
use super::media::Theme;
use super::{bounds, page, promise, window};
use crate::intent::Turn;
use crate::look::whole;

/// Moves the keyboard focus to the element of this id, if it is there.
pub(crate) fn focus(id: &str) {
    if let Some(element) = page().get_element_by_id(id) {
        give_focus(&element);
    }
}

/// Takes the focus off a drop-down list, which uses keys while it has it. Returns whether one had
/// it.
pub(crate) fn leave_choice() -> bool {
    let active = page().active_element().and_then(|it| it.dyn_into::<HtmlSelectElement>().ok());
    active.is_some_and(|choice| choice.blur().is_ok())
}

fn give_focus(element: &Element) {
    let focused = match element.dyn_ref::<HtmlElement>() {
        Some(element) => element.focus(),
        None => element.unchecked_ref::<SvgElement>().focus(),
    };
    focused.expect("an element can be asked for focus");
}

/// Sets the theme for every style sheet.
pub(crate) fn set_theme(theme: Theme) {
    if let Some(root) = page().document_element() {
        root.set_attribute("data-theme", theme.name()).expect("the attribute's name is valid");
    }
}

/// Sets the title of the page.
pub(crate) fn set_title(title: &str) {
    page().set_title(title);
}

/// Does the page fill the screen?
pub(crate) fn is_full_screen() -> bool {
    page().fullscreen_element().is_some()
}

/// Opens the browser's print dialog. A sandboxed frame ignores it.
pub(crate) fn print() {
    drop(super::window().print());
}

/// Calls `printing` with true before the browser lays the page out for paper, and with false after.
pub(crate) fn on_print(printing: &Callback<bool>) -> [Listener; 2] {
    [("beforeprint", true), ("afterprint", false)].map(|(kind, begins)| {
        let printing = printing.clone();
        Listener::on(&super::window(), kind, move |_| printing.emit(begins))
    })
}

/// Goes to full screen or back, and calls `done` with whether the browser allowed it.
pub(crate) fn toggle_full_screen(done: &Callback<bool>) {
    let (target, method): (JsValue, _) = match page().fullscreen_element() {
        Some(_) => (page().into(), "exitFullscreen"),
        None => (page().document_element().into(), "requestFullscreen"),
    };
    promise::call(&target, method, &Array::new(), done);
}

/// A list scrolled this far from its end, in CSS pixels, is being read: it is not moved.
const READING: i32 = 400;

/// Scrolls a list to its end, unless the user has scrolled away, and returns its position.
/// `left_at` is the position after the last call: a list that is still there was not moved by the
/// user.
pub(crate) fn follow_end(list_id: &str, left_at: Option<i32>) -> Option<i32> {
    let list = page().get_element_by_id(list_id)?;
    let top = list.scroll_top();
    let away = list.scroll_height() - list.client_height() - top;
    if away < READING || left_at.is_none_or(|left| left == top) {
        list.set_scroll_top(list.scroll_height());
        return Some(list.scroll_top());
    }
    left_at
}

/// The element that the page fills.
pub(crate) fn root() -> Option<Element> {
    page().get_element_by_id("app")
}

/// Presses a button or opens a field's own dialog, as a person would.
pub(crate) fn click(id: &str) {
    if let Some(element) = page().get_element_by_id(id).and_then(|found| found.dyn_into().ok()) {
        HtmlElement::click(&element);
    }
}

/// Selects a line of a text field, counted from 1, and scrolls to it.
pub(crate) fn select_line(id: &str, line: usize) {
    let Some(element) = page().get_element_by_id(id) else { return };
    let Some(text) = element.dyn_ref::<HtmlTextAreaElement>() else { return };
    let length = |line: &str| u32::try_from(line.encode_utf16().count()).unwrap_or(u32::MAX);
    let (value, mut start, mut end) = (text.value(), 0, 0);
    for piece in value.split('\n').take(line) {
        start = end;
        end += length(piece) + 1;
    }
    focus(id);
    text.set_selection_range(start, end.max(1) - 1).expect("a text can be selected");
    // The text field is as high as its lines; the element around it scrolls.
    let (lines, before) = (value.split('\n').count(), line.saturating_sub(4));
    let share = |part: usize| i32::try_from(part).unwrap_or(i32::MAX);
    if let Some(around) = element.parent_element() {
        around.set_scroll_top(text.client_height() / share(lines).max(1) * share(before));
    }
}

/// A modal dialog, which blocks everything behind it.
pub(crate) struct OpenDialog {
    _closed: Listener,
}

impl OpenDialog {
    /// Opens it, and calls `closed` when its button or Escape has closed it.
    pub(crate) fn new(element: &Element, closed: Callback<()>) -> Option<Self> {
        let dialog = element.dyn_ref::<HtmlDialogElement>()?;
        if !dialog.open() {
            dialog.show_modal().expect("a dialog in the page can be shown");
        }
        Some(Self { _closed: Listener::on(dialog, "close", move |_| closed.emit(())) })
    }
}

/// Puts the open dialog at a position in the window, as far as it fits there.
pub(crate) fn place_dialog((x, y): (f64, f64)) {
    let Ok(Some(element)) = page().query_selector("dialog[open]") else { return };
    let Some(dialog) = element.dyn_ref::<HtmlElement>() else { return };
    let (bounds, zoom) = (bounds::of(&element), bounds::zoom(&element));
    let put = |name: &str, at: f64, room: Result<JsValue, JsValue>, size: f64| {
        let room = room.ok().and_then(|room| room.as_f64()).unwrap_or(0.0);
        let at = within(at + 4.0, 8.0, (room - size - 8.0).max(8.0)) / zoom;
        dialog.style().set_property(name, &format!("{}px", scene::shapes::number(at)))
    };
    let placed = put("left", x, window().inner_width(), bounds.width)
        .and_then(|()| put("top", y, window().inner_height(), bounds.height));
    placed.expect("a length is a place");
}

/// The centre of the element of this id, in the window.
pub(crate) fn middle_of(id: &str) -> Option<(f64, f64)> {
    let centre = bounds::of(&page().get_element_by_id(id)?).centre();
    Some((centre.x, centre.y))
}

/// The buttons of the open dialog.
pub(crate) const MENU_BUTTONS: &str = "dialog[open] .dialog-body button:not(:disabled)";

/// Moves the focus among these buttons with the up and down arrow keys.
pub(crate) fn walk(event: &KeyboardEvent, buttons: &str) {
    let turn = match event.key().as_str() {
        "ArrowDown" => Turn::On,
        "ArrowUp" => Turn::Back,
        _ => return,
    };
    event.prevent_default();
    focus_next(buttons, turn);
}

/// Scrolls the element `around_id` until the element `id` in it is seen, unless it is already.
pub(crate) fn bring_into(around_id: &str, id: &str) {
    let [around, element] = [around_id, id].map(|id| page().get_element_by_id(id));
    let (Some(around), Some(element)) = (around, element) else { return };
    let (room, wanted) = (bounds::of(&around), bounds::of(&element));
    if wanted.y < room.y || room.bottom() < wanted.bottom() {
        let way = f64::from(around.scroll_top()) + (wanted.y - room.y) / bounds::zoom(&around);
        around.set_scroll_top(i32::try_from(whole(way)).unwrap_or(i32::MAX));
    }
}

/// Scrolls these elements back to their top.
pub(crate) fn scroll_up(ids: &[&str]) {
    for element in ids.iter().filter_map(|id| page().get_element_by_id(id)) {
        element.set_scroll_top(0);
    }
}

/// Moves the focus to the next of these buttons that is visible, or to the one before.
pub(crate) fn focus_next(buttons: &str, turn: Turn) {
    let Ok(found) = page().query_selector_all(buttons) else { return };
    let mut buttons: Vec<Element> = (0..found.length())
        .filter_map(|place| found.get(place)?.dyn_into::<Element>().ok())
        .filter(|button| 0.0 < button.get_bounding_client_rect().width())
        .collect();
    if turn == Turn::Back {
        buttons.reverse();
    }
    let here = page().active_element();
    let at = buttons.iter().position(|button| Some(button) == here.as_ref());
    if let Some(next) = buttons.iter().cycle().nth(at.map_or(0, |at| at + 1)) {
        give_focus(next);
    }
}

/// Closes the open menu; the focus goes back to its button. Returns whether one was open.
pub(crate) fn close_popover() -> bool {
    let open = page().query_selector(":popover-open").ok().flatten();
    open.is_some_and(|popover| popover.unchecked_ref::<HtmlElement>().hide_popover().is_ok())
}

/// Closes the open dialog; the focus goes back to where it was.
pub(crate) fn close_dialog() {
    if let Ok(Some(element)) = page().query_selector("dialog[open]")
        && let Some(dialog) = element.dyn_ref::<HtmlDialogElement>()
    {
        dialog.close();
    }
}
