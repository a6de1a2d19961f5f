//! Reads the values of page events, so that only ports name the browser's types.

use scene::within;
use wasm_bindgen::JsCast;
use web_sys::{
    DataTransfer, Element, HtmlDialogElement, HtmlInputElement, HtmlSelectElement,
    HtmlTextAreaElement,
};
use yew::{Event, InputEvent, KeyboardEvent, MouseEvent, PointerEvent, SubmitEvent, TargetCast};

use super::bounds;

/// The text of a field after typing into it.
pub(crate) fn typed(event: &InputEvent) -> String {
    text_of(event.target_dyn_into::<Element>())
}

/// Pastes what `convert` makes of the clipboard's text, and returns the new text of the field.
/// If it gives nothing, the browser pastes as usual.
pub(crate) fn paste(event: &Event, convert: fn(&str) -> Option<String>) -> Option<String> {
    let clipboard = js_sys::Reflect::get(event, &"clipboardData".into()).ok()?;
    let text = convert(&clipboard.dyn_ref::<DataTransfer>()?.get_data("text/plain").ok()?)?;
    let field = event.target_dyn_into::<HtmlInputElement>()?;
    let (start, end) = (field.selection_start().ok()??, field.selection_end().ok()??);
    let caret = start + u32::try_from(text.encode_utf16().count()).ok()?;
    field.set_range_text_with_start_and_end(&text, start, end).ok()?;
    field.set_selection_range(caret, caret).ok()?;
    event.prevent_default();
    Some(field.value())
}

/// The value of a field or a list after a choice.
pub(crate) fn chosen(event: &Event) -> String {
    text_of(event.target_dyn_into::<Element>())
}

/// The value of the field of this id.
pub(crate) fn value_of(id: &str) -> String {
    text_of(super::page().get_element_by_id(id))
}

/// Is a box ticked after a click on it?
pub(crate) fn ticked(event: &Event) -> bool {
    event.target_dyn_into::<HtmlInputElement>().is_some_and(|field| field.checked())
}

fn text_of(element: Option<Element>) -> String {
    let Some(element) = element else { return String::new() };
    if let Some(field) = element.dyn_ref::<HtmlInputElement>() {
        return field.value();
    }
    if let Some(list) = element.dyn_ref::<HtmlSelectElement>() {
        return list.value();
    }
    element.dyn_ref::<HtmlTextAreaElement>().map(HtmlTextAreaElement::value).unwrap_or_default()
}

/// The nearest element around the event's target that matches. Not `currentTarget`: Yew listens at
/// the root.
fn around(event: &MouseEvent, selector: &str) -> Option<Element> {
    event.target_dyn_into::<Element>()?.closest(selector).ok()?
}

/// The position of a click in the drawing of the cluster, in the drawing's own pixels. The
/// projector theme enlarges the page, so they are not the screen's.
pub(crate) fn place(event: &MouseEvent) -> Option<(f64, f64)> {
    Some(place_in(event, &around(event, ".cluster")?))
}

/// The same within the element that was hit.
pub(crate) fn place_in_target(event: &MouseEvent) -> Option<(f64, f64)> {
    Some(place_in(event, &event.target_dyn_into()?))
}

fn place_in(event: &MouseEvent, element: &Element) -> (f64, f64) {
    let (bounds, zoom, (x, y)) = (bounds::of(element), bounds::zoom(element), seen(event));
    ((x - bounds.x) / zoom, (y - bounds.y) / zoom)
}

/// The position of a click in the window.
pub(crate) fn seen(event: &MouseEvent) -> (f64, f64) {
    (event.client_x().into(), event.client_y().into())
}

/// The horizontal position of a click within its target, from 0 to 1.
pub(crate) fn across_target(event: &MouseEvent) -> Option<f64> {
    across(event, &event.target_dyn_into()?)
}

fn across(event: &MouseEvent, element: &Element) -> Option<f64> {
    let bounds = bounds::of(element);
    let share = (f64::from(event.client_x()) - bounds.x) / bounds.width;
    (1.0 <= bounds.width).then(|| within(share, 0.0, 1.0))
}

/// Was the key pressed in a drop-down list, which uses the arrow keys itself?
pub(crate) fn is_in_list(event: &KeyboardEvent) -> bool {
    event.target_dyn_into::<HtmlSelectElement>().is_some()
}

/// Is the pointer a finger?
pub(crate) fn is_touch(event: &PointerEvent) -> bool {
    event.pointer_type() == "touch"
}

/// Did the click hit the area around a dialog? Its target is then the dialog itself.
pub(crate) fn is_beside_dialog(event: &MouseEvent) -> bool {
    event.target_dyn_into::<HtmlDialogElement>().is_some()
}

/// The values of the ticked boxes of the submitted form.
pub(crate) fn ticked_values(event: &SubmitEvent) -> Vec<String> {
    let form = event.target_dyn_into::<Element>();
    let Some(boxes) = form.and_then(|form| form.query_selector_all("input:checked").ok()) else {
        return Vec::new();
    };
    let values = (0..boxes.length()).filter_map(|place| boxes.get(place)?.dyn_into().ok());
    values.map(|ticked: HtmlInputElement| ticked.value()).collect()
}

/// Captures the pointer for the drawing of the cluster until it is released.
pub(crate) fn grab(event: &PointerEvent) {
    if let Some(element) = around(event, ".cluster") {
        // This fails if the pointer is gone already, which does no harm.
        drop(element.set_pointer_capture(event.pointer_id()));
    }
}

/// The position of a pressed pointer on the timeline, from 0 to 1. The timeline captures the
/// pointer until it is released.
pub(crate) fn along(event: &PointerEvent) -> Option<f64> {
    if event.buttons() & 1 == 0 {
        return None;
    }
    let element = around(event, ".track")?;
    if !element.has_pointer_capture(event.pointer_id()) {
        element.set_pointer_capture(event.pointer_id()).ok()?;
    }
    across(event, &element)
}
