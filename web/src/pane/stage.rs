//! The stage: the cluster as a drawing, and its messages on a canvas above it. An actor is a drawn
//! node: a server or a client.

mod actor;
mod label;
mod link;
mod message;
mod partition;
mod pieces;
mod set;
mod tile;
mod tree;

use std::fmt::Display;

pub(crate) use message::messages;
pub(crate) use pieces::pieces;
use render::layout::Layout;
use render::shapes::number;
use scene::ActorId;
pub(crate) use tree::{card_gauge_ids, selected_card_id};
use view_model::{Frame, Selection};
use yew::{Callback, Html, NodeRef, Properties, classes, function_component, html};

use crate::base::ByAddress;
use crate::ui::intent::Intent;
use crate::ui::slot::Slot;

/// The id of an actor's drawing.
pub(crate) fn actor_id(slot: Slot, id: ActorId) -> String {
    slot.id(format_args!("actor-{id}"))
}

/// The id of an actor's timer arc.
pub(crate) fn timer_arc_id(slot: Slot, id: ActorId) -> String {
    slot.id(format_args!("dial-{id}"))
}

/// The ids of the bar and the text of a gauge.
pub(crate) fn gauge_ids(slot: Slot, id: impl Display) -> [String; 2] {
    ["gauge", "reading"].map(|part| slot.id(format_args!("{part}-{id}")))
}

/// The id of the TTL bar of an entry in an actor's list.
pub(crate) fn bar_id(slot: Slot, id: ActorId, index: usize) -> String {
    slot.id(format_args!("bar-{id}-{index}"))
}

/// The name, for [`Slot::id`], of the line that the user draws on the stage.
pub(crate) const LASSO: &str = "lasso";
/// The same for the frames around the nodes that this line would cut off.
pub(crate) const CUT_PREVIEW: &str = "cut-preview";
/// The same for the line that only points at something.
pub(crate) const TRAIL: &str = "trail";
/// The same for the line of a stroke, which the whiteboard draws.
pub(crate) const INK: &str = "ink";
/// The same for the outline of what a press would select.
pub(crate) const HOVER: &str = "hover";

/// Everything that the drawing of a cluster depends on.
#[derive(Clone, PartialEq)]
pub(crate) struct Picture {
    pub(crate) slot: Slot,
    pub(crate) frame: ByAddress<Frame>,
    pub(crate) layout: ByAddress<Layout>,
    pub(crate) selection: Option<Selection>,
    /// The id of the selected node of the tree.
    pub(crate) tree_node: Option<u64>,
    /// Whether this is a thumbnail, without animation or controls.
    pub(crate) is_thumbnail: bool,
}

#[derive(Properties, PartialEq)]
pub(crate) struct StageProps {
    pub(crate) picture: Picture,
    /// The text alternative of the drawing.
    pub(crate) description: ByAddress<String>,
    pub(crate) canvas: NodeRef,
    pub(crate) intent: Callback<Intent>,
}

#[function_component]
pub(crate) fn Stage(props: &StageProps) -> Html {
    let [label, text_label] = ["Cluster", "Cluster as text"].map(|it| props.picture.slot.label(it));
    html! {
        <section class="stage" aria-label={label}>
            // Its texts are names and measured labels.
            <div class="drawing" translate="no">
                { drawing(props, &props.picture.layout) }
                <canvas ref={props.canvas.clone()} class="packets" aria-hidden="true" />
            </div>
            <div class="unseen" role="region" aria-label={text_label} tabindex="-1">
                { for props.description.lines().map(|line| html! { <p>{ line.to_owned() }</p> }) }
            </div>
        </section>
    }
}

/// Titles, links, nodes and counters of messages, to be drawn with the layout's camera.
pub(crate) fn cluster(props: &Picture, intent: &Callback<Intent>) -> Html {
    let titles = props.layout.titles.iter().map(|title| {
        html! {
            <text class="tier-title" transform={title.transform()}>{ title.text.clone() }</text>
        }
    });
    let scene = &props.frame.scene;
    html! {
        <g
            class={classes!(
                scene.has_tiers().then_some("tiers"),
                scene.is_directory().then_some("directory"),
            )}
        >
            { partition::partition(&props.layout.partition) }
            if let Some(layout) = &props.layout.tree { { tree::tree(layout, props, intent) } }
            <g>{ for props.layout.sets.iter().map(set::outline) }</g>
            <g>{ for titles }</g>
            { link::links(props) }
            <g>{ for props.layout.link_notes.iter().map(link::note) }</g>
            <g>{ for props.layout.sets.iter().map(set::title) }</g>
            <g>{ for actor::actors(props, intent) }</g>
            <g>{ for props.layout.counters.iter().map(message::counter) }</g>
        </g>
    }
}

fn drawing(stage: &StageProps, layout: &Layout) -> Html {
    let camera = layout.camera();
    let (width, height) = (number(layout.width), number(layout.height));
    html! {
        <svg
            class="cluster"
            {width}
            {height}
            role="group"
            aria-label="Servers and clients; up and down arrows move among them"
        >
            <g transform={camera.transform()}>
                { cluster(&stage.picture, &stage.intent) }
                { crate::ui::spotlight::Layer::Stage.view(
                    stage.picture.slot,
                    &stage.picture.frame.scene,
                ) }
                <path id={stage.picture.slot.id(HOVER)} class="hover" />
                <path id={stage.picture.slot.id(CUT_PREVIEW)} class="cut-preview" />
                <polyline id={stage.picture.slot.id(LASSO)} class="lasso" />
                <polyline id={stage.picture.slot.id(TRAIL)} class="trail" />
            </g>
        </svg>
    }
}
