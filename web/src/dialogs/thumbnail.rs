//! Gallery thumbnails: each scenario at a characteristic moment, drawn as the page draws a run.

use scene::layout::arrange;
use scene::shapes::number;
use yew::{
    Callback, Html, Properties, function_component, html, use_effect_with, use_force_update,
    use_mut_ref, use_node_ref,
};

use super::Card;
use crate::look::ByAddress;
use crate::panels;
use crate::ports::later::Later;
use crate::ports::visibility::VisibilityWatch;
use crate::stage::{Picture, Slot, cluster, messages, zoom};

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

fn stage(frame: &ByAddress<view_model::Frame>) -> Html {
    let layout = ByAddress::new(arrange(&frame.scene, ROOM.0, ROOM.1));
    let props = Picture {
        slot: Slot::First,
        frame: frame.clone(),
        layout: layout.clone(),
        selection: None,
        still: true,
    };
    html! {
        <g transform={zoom(&layout)}>
            { cluster(&props, &Callback::noop()) }
            { messages(&frame.scene, &layout) }
        </g>
    }
}
