//! Direct DOM updates for the parts that change in every frame: timer arcs, bars, the clock and the
//! playhead. Each sets one attribute or text, bypassing the virtual DOM, which leaves it empty.

use render::cast::{Paint, timer_colour};
use scene::{Point, Rect, clamp};

use super::page;

/// Sets the remaining fraction of a timer arc, from 0 to 1.
pub(crate) fn arc(id: &str, remaining: f64) {
    let Some(element) = page().get_element_by_id(id) else { return };
    let colour = Paint::from(timer_colour(remaining)).css();
    for (name, value) in [("stroke-dasharray", arc_dashes(remaining)), ("stroke", colour)] {
        element.set_attribute(name, &value).expect("the attribute's name is valid");
    }
}

/// The `stroke-dasharray` for this fraction of a circle whose path length is 100.
pub(crate) fn arc_dashes(remaining: f64) -> String {
    format!("{} 100", render::shapes::number(clamp(remaining, 0.0, 1.0) * 100.0))
}

/// Sets the length of a bar.
pub(crate) fn width(id: &str, width: f64) {
    set(id, "width", &render::shapes::number(width));
}

/// Sets the position and the size of a rectangle.
pub(crate) fn area(id: &str, Rect { x, y, width, height }: Rect) {
    for (name, value) in [("x", x), ("y", y), ("width", width), ("height", height)] {
        set(id, name, &render::shapes::number(value));
    }
}

/// Moves an SVG element to this position.
pub(crate) fn translate(id: &str, at: Point) {
    set(id, "transform", &translation(at));
}

/// The SVG transform that moves an element to this position.
pub(crate) fn translation(at: Point) -> String {
    format!("translate({} {})", render::shapes::number(at.x), render::shapes::number(at.y))
}

/// Sets the points of a polyline. An empty string hides it.
pub(crate) fn outline(id: &str, points: &str) {
    set(id, "points", points);
}

/// Sets the commands of a path. An empty string hides it.
pub(crate) fn path(id: &str, commands: &str) {
    set(id, "d", commands);
}

/// Replaces the classes of an element.
pub(crate) fn class(id: &str, names: &str) {
    set(id, "class", names);
}

/// Sets the text content of an element.
pub(crate) fn text(id: &str, text: &str) {
    if let Some(element) = page().get_element_by_id(id) {
        element.set_text_content(Some(text));
    }
}

fn set(id: &str, name: &str, value: &str) {
    if let Some(element) = page().get_element_by_id(id) {
        element.set_attribute(name, value).expect("the attribute's name is valid");
    }
}
