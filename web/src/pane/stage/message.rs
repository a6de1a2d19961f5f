//! Draws messages in a static picture. On a live stage they move, so they are painted on a canvas.

use render::cast::{self, Trails};
use render::layout::{Counter, Layout, Traffic};
use render::shapes::number;
use scene::Scene;
use yew::{Classes, Html, html};

use super::pieces::element;
use super::tile::rounded;

/// A dot for each message, and a labelled pill for each broadcast.
pub(crate) fn messages(scene: &Scene, layout: &Layout) -> Html {
    let traffic = Traffic::from_scene(scene, layout);
    let dots = traffic.markers().iter().flat_map(|it| cast::dot(scene, layout, it, Trails::Short));
    let pills = traffic.pills().iter().flat_map(|pill| cast::pill(scene, layout, pill));
    html! { <g class="packet">{ for dots.chain(pills).map(|piece| element(&piece)) }</g> }
}

/// The count of the messages to a node that are not drawn. It is static even on a live stage.
pub(super) fn counter(counter: &Counter) -> Html {
    let at = counter.baseline();
    html! {
        <g class="backlog" aria-hidden="true">
            { rounded(Classes::new(), counter.area, Counter::CORNER, None) }
            <text x={number(at.x)} y={number(at.y)}>{ counter.text.clone() }</text>
        </g>
    }
}
