//! Element bounds in window coordinates, which pointer events use too.
//!
//! The lecture view and the projector theme enlarge the page with CSS `zoom`, and a playground its
//! picture. Older versions of Safari leave that factor out of `getBoundingClientRect`; other browsers
//! include it.

use scene::Rect;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};

use super::window;

/// The bounding box of an element, in window pixels.
pub(super) fn in_window(element: &Element) -> Rect {
    let scale = enclosing_zoomed(element).map_or(1.0, |zoomed| {
        let reported = zoomed.get_bounding_client_rect().width();
        missing_scale(zoom(&zoomed), f64::from(zoomed.offset_width()), reported)
    });
    let bounds = element.get_bounding_client_rect();
    let [x, y, width, height] =
        [bounds.left(), bounds.top(), bounds.width(), bounds.height()].map(|it| it * scale);
    Rect { x, y, width, height }
}

/// The number of window pixels in one CSS pixel of this element.
pub(super) fn zoom(element: &Element) -> f64 {
    let outer = |inner: &HtmlElement| enclosing_zoomed(&inner.parent_element()?);
    std::iter::successors(enclosing_zoomed(element), outer).map(|zoomed| zoom_of(&zoomed)).product()
}

/// The nearest of the elements to which the style sheet may give a zoom.
fn enclosing_zoomed(element: &Element) -> Option<HtmlElement> {
    element.closest(".page, .stage-room, .key-table, .table-alone").ok()??.dyn_into().ok()
}

fn zoom_of(element: &HtmlElement) -> f64 {
    let style = window().get_computed_style(element).ok().flatten();
    let zoom = style.and_then(|style| style.get_property_value("zoom").ok());
    // Rust's own parser of numbers has a large table, which nothing else in the main module needs.
    let zoom = js_sys::parse_float(&zoom.unwrap_or_default());
    if zoom.is_nan() { 1.0 } else { zoom }
}

/// The zoom factor that the browser omitted, given a layout width and the reported one.
fn missing_scale(zoom: f64, layout: f64, reported: f64) -> f64 {
    if (reported - layout).abs() < (reported - layout * zoom).abs() { zoom } else { 1.0 }
}
