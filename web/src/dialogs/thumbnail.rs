//! Gallery thumbnails: each scenario at a characteristic moment, drawn as the page draws a run.

use scene::layout::{Layout, arrange};
use scene::shapes::number;
use scene::{Packet, PacketKind, Scene};
use yew::{
    Callback, Html, Properties, classes, function_component, html, use_effect_with,
    use_force_update, use_mut_ref, use_node_ref,
};

use super::Card;
use crate::look::{ByAddress, tone_class};
use crate::panels;
use crate::ports::later::Later;
use crate::ports::visibility::VisibilityWatch;
use crate::stage::{Picture, Slot, cluster, zoom};

/// The size at which it is laid out. The card shows it smaller.
const ROOM: (f64, f64) = (552.0, 282.0);

/// See [`Thumbnail`].
#[derive(Properties, PartialEq)]
pub(super) struct ThumbnailProps {
    /// The cards of the gallery.
    pub(super) cards: ByAddress<Vec<Card>>,
    /// The index of the card.
    pub(super) index: usize,
}

/// The thumbnail of a card. Drawing it means running the scenario, so that waits until the card is
/// on screen, and the card keeps the result.
#[function_component]
pub(super) fn Thumbnail(props: &ThumbnailProps) -> Html {
    let (node, redraw, pending) = (use_node_ref(), use_force_update(), use_mut_ref(|| None));
    let (cards, watched) = (props.cards.clone(), node.clone());
    use_effect_with(props.index, move |&index| {
        let is_missing = cards[index].thumbnail.get().is_none();
        let fill = Callback::from(move |()| {
            cards[index].thumbnail.get_or_init(|| draw(&cards[index].it));
            redraw.force_update();
        });
        // Each thumbnail gets its own task, so that the page handles input between two of them.
        let shown =
            Callback::from(move |()| *pending.borrow_mut() = Some(Later::after(0, fill.clone())));
        let element = watched.cast().filter(|_| is_missing);
        let watch = element.map(|element| VisibilityWatch::new(&element, shown));
        move || drop(watch)
    });
    html! { <span class="thumbnail" ref={node}>{ props.cards[props.index].thumbnail.get().cloned() }</span> }
}

fn draw(card: &catalog::Card) -> Html {
    let catalog::Thumbnail { frame, tree } = catalog::thumbnail(card, ROOM);
    let (width, height) =
        tree.as_ref().map_or(ROOM, |tree| (tree.drawing.width, tree.drawing.height));
    let body = match &tree {
        Some(tree) => panels::tree_thumbnail(&tree.drawing, frame.scene.at_us),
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
