//! The position of an element in the window, which is also the space of pointer events.
//!
//! The lecture view and the projector theme enlarge the page with CSS `zoom`. Older versions of
//! Safari leave that factor out of `getBoundingClientRect`; other browsers include it.

use scene::Rect;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};

use super::window;

/// The box of an element, in pixels of the window.
pub(super) fn of(element: &Element) -> Rect {
    let scale = page_around(element).map_or(1.0, |page| {
        let reported = page.get_bounding_client_rect().width();
        missing_scale(zoom_of(&page), f64::from(page.offset_width()), reported)
    });
    let bounds = element.get_bounding_client_rect();
    let [x, y, width, height] =
        [bounds.left(), bounds.top(), bounds.width(), bounds.height()].map(|it| it * scale);
    Rect { x, y, width, height }
}

/// Pixels of the window for each CSS pixel of this element.
pub(super) fn zoom(element: &Element) -> f64 {
    page_around(element).map_or(1.0, |page| zoom_of(&page))
}

fn page_around(element: &Element) -> Option<HtmlElement> {
    element.closest(".page").ok()??.dyn_into().ok()
}

fn zoom_of(page: &HtmlElement) -> f64 {
    let style = window().get_computed_style(page).ok().flatten();
    let zoom = style.and_then(|style| style.get_property_value("zoom").ok());
    zoom.and_then(|zoom| zoom.parse().ok()).unwrap_or(1.0)
}

/// The factor that the browser has left out, given the page's layout width and its reported width.
fn missing_scale(zoom: f64, layout: f64, reported: f64) -> f64 {
    if (reported - layout).abs() < (reported - layout * zoom).abs() { zoom } else { 1.0 }
}
