//! The box with round corners, of which gauges, notes and rings are made.

use render::shapes::number;
use scene::Rect;
use yew::{Classes, Html, html};

/// A box with round corners.
pub(crate) fn rounded(class: Classes, area: Rect, rounding: f64, id: Option<String>) -> Html {
    let [x, y, width, height, rx] =
        [area.x, area.y, area.width, area.height, rounding.min(area.height / 2.0)].map(number);
    html! { <rect {class} {id} {x} {y} {width} {height} {rx} /> }
}
