//! Draws messages in a static picture. On a live stage they move, so they are painted on a canvas.

use render::layout::{Counter, Layout, Marker, Pill, Traffic};
use render::shapes::{number, points};
use scene::{Packet, PacketKind, Scene};
use yew::{Classes, Html, classes, html};

use super::tile::rounded;
use crate::ui::widgets::tone_class;

/// A dot for each message, and a labelled pill for each broadcast.
pub(crate) fn messages(scene: &Scene, layout: &Layout) -> Html {
    let traffic = Traffic::from_scene(scene, layout);
    let class = |marker: &Marker| class(&scene.packets[marker.packet]);
    html! {
        <>
            { for traffic.markers().iter().map(|marker| dot(marker, class(marker))) }
            { for traffic.pills().iter().map(|it| pill(it, class(&it.marker))) }
        </>
    }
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

fn class(packet: &Packet) -> Classes {
    let kind = match packet.kind {
        PacketKind::Request => "is-request",
        PacketKind::Granted => "is-reply",
        PacketKind::Refused => "is-refusal",
    };
    classes!("packet", kind, tone_class(packet.tone), packet.tag.is_empty().then_some("is-faint"))
}

fn dot(marker: &Marker, class: Classes) -> Html {
    let at = marker.pose.point;
    html! {
        <g {class}><circle cx={number(at.x)} cy={number(at.y)} r={number(marker.radius)} /></g>
    }
}

fn pill(pill: &Pill, class: Classes) -> Html {
    let at = pill.baseline();
    html! {
        <g {class}>
            { rounded(Classes::new(), pill.area, pill.area.height, None) }
            <text x={number(at.x)} y={number(at.y)} font-size={number(pill.size())}>
                { pill.text.clone() }
            </text>
            <polygon points={points(&pill.arrow())} />
        </g>
    }
}
