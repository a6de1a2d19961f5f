//! Gallery thumbnails: each scenario at its most telling moment, drawn as the page draws a run.

use scene::layout::{Layout, arrange};
use scene::shapes::number;
use scene::{Packet, PacketKind, Scene};
use yew::{Callback, Html, Properties, classes, function_component, html};

use super::Card;
use crate::look::{ByAddress, tone_class};
use crate::panels;
use crate::stage::{Picture, Slot, cluster, zoom};

/// The size at which it is laid out. The card shows it smaller.
const ROOM: (f64, f64) = (552.0, 282.0);

/// See [`Still`].
#[derive(Properties, PartialEq)]
pub(super) struct StillProps {
    /// The cards of the gallery.
    pub(super) cards: ByAddress<Vec<Card>>,
    /// The index of the card.
    pub(super) place: usize,
}

/// The thumbnail of a gallery card.
#[function_component]
pub(super) fn Still(props: &StillProps) -> Html {
    let catalog::Still { frame, tree } = catalog::still(&props.cards[props.place].it, ROOM);
    let (width, height) =
        tree.as_ref().map_or(ROOM, |tree| (tree.drawing.width, tree.drawing.height));
    let body = match &tree {
        Some(tree) => panels::tree_still(&tree.drawing, frame.scene.at_us),
        None => stage(&ByAddress::new(frame)),
    };
    let class = tree.map(|_| "tree-drawing");
    html! {
        <svg {class} width="100%" height="100%" aria-hidden="true"
            viewBox={format!("0 0 {} {}", number(width), number(height))}>{ body }</svg>
    }
}

fn stage(frame: &ByAddress<lab::Frame>) -> Html {
    let layout = ByAddress::new(arrange(&frame.scene, ROOM.0, ROOM.1));
    let props = Picture {
        slot: Slot::First,
        frame: frame.clone(),
        layout: layout.clone(),
        offers: ByAddress::default(),
        corners: false,
        selection: None,
        still: true,
    };
    let Scene { packets, at_us, .. } = &frame.scene;
    html! {
        <g transform={zoom(&layout)}>
            { cluster(&props, &Callback::noop()) }
            { for packets.iter().map(|packet| message(packet, &layout, *at_us)) }
        </g>
    }
}

/// Draws a message as the legend does: requests filled with their letter, answers hollow with their
/// verdict.
fn message(packet: &Packet, layout: &Layout, at_us: u64) -> Html {
    let Some(pose) = layout.packet(packet, at_us) else { return Html::default() };
    let radius = layout.packet_radius;
    let (class, sign) = match packet.kind {
        PacketKind::Request => ("body", packet.letter),
        PacketKind::Granted => ("hollow", '+'),
        PacketKind::Refused => ("hollow", '−'),
    };
    let (x, y) = (number(pose.point.x), number(pose.point.y));
    html! {
        <g class={classes!("legend-sign", tone_class(packet.tone))}>
            <circle {class} cx={x.clone()} cy={y} r={number(radius)} />
            <text {x} y={number(pose.point.y + radius * 0.4)}>{ sign }</text>
        </g>
    }
}
