//! Boxes behind nodes: the frame of a node in a tier, and the shading of a quorum.

use render::layout::{Body, Placement, Region};
use render::shapes::number;
use scene::{Actor, Rect};
use yew::{Classes, Html, classes, html};

/// The classes of the frame around a node and its label. For a box-shaped node, that is its body.
pub(super) fn frame_classes(actor: &Actor, placement: &Placement) -> Classes {
    let kind = match placement.body {
        Body::Card(_) => Some("is-box"),
        Body::Node { .. } => placement.is_framed.then_some("is-framed"),
    };
    classes!("tile", kind, actor.is_leader.then_some("is-leader"))
}

/// The shading behind a group of nodes.
pub(super) fn shade(class: &'static str, region: &Region) -> Html {
    html! {
        <g {class}>
            { for region.areas.iter().map(|area| rounded(Classes::new(), *area, 14.0, None)) }
            { for region.channels.iter().map(|points| html! {
                <polyline points={points.clone()} />
            }) }
        </g>
    }
}

/// A box with round corners.
pub(crate) fn rounded(class: Classes, area: Rect, rounding: f64, id: Option<String>) -> Html {
    let [x, y, width, height, rx] =
        [area.x, area.y, area.width, area.height, rounding.min(area.height / 2.0)].map(number);
    html! { <rect {class} {id} {x} {y} {width} {height} {rx} /> }
}
