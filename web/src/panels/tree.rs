//! The tree of names beside the servers. Outlines show how long a node stays, rings mark the
//! nodes that matter, arrows show who watches which node. The legend explains each.
//!
//! Left out: layout and texts, which `scene::tree` decides.

use lab::{Frame, Selection, TreeView};
use scene::layout::Line;
use scene::measure::Face;
use scene::shapes::number;
use scene::{
    ActorId, Folding, Point, TreeChange, TreeDrawing, TreeHandle, TreeLine, TreeOutline, TreeShape,
    TreeSign, TreeThing,
};
use yew::{Callback, Classes, Html, Properties, classes, function_component, html};

use crate::intent::Intent;
use crate::look::{ByAddress, tone_class};
use crate::ports::gauges::moved;
use crate::stage::{Slot, gauge, gauge_ids};

/// The height of the heading and the legend, in CSS pixels.
const AROUND: f64 = 96.0;
/// The drawing is enlarged in a room that exceeds this size both ways.
const NATURAL: (f64, f64) = (500.0, 430.0);
const ZOOM_MAX: f64 = 1.4;

/// See [`Tree`].
#[derive(Properties, Clone, PartialEq)]
pub(crate) struct TreeProps {
    /// The run that it belongs to.
    pub(crate) slot: Slot,
    /// The frame, which holds the names of servers and clients.
    pub(crate) frame: ByAddress<Frame>,
    /// The tree.
    pub(crate) view: ByAddress<TreeView>,
    /// Which node is selected.
    pub(crate) node: Option<u64>,
    /// Which server or client is selected.
    pub(crate) actor: Option<ActorId>,
    /// The server whose tree the user chose; none for the newest tree.
    pub(crate) of: Option<ActorId>,
    /// Are long lists of siblings folded?
    pub(crate) folding: Folding,
    /// Called with what the user asks for.
    pub(crate) intent: Callback<Intent>,
}

/// The size at which the tree is laid out in a panel of this size. The style sheet scales it to the
/// width of the panel.
pub(crate) fn room_within((width, height): (f64, f64)) -> (f64, f64) {
    let height = height - AROUND;
    let zoom = scene::within((width / NATURAL.0).min(height / NATURAL.1), 1.0, ZOOM_MAX);
    (width / zoom, height / zoom)
}

/// The tree of the run.
#[function_component]
pub(crate) fn Tree(props: &TreeProps) -> Html {
    let tree = &props.view.drawing;
    let view_box = format!("0 0 {} {}", number(tree.width), number(tree.height));
    html! {
        <section class="tree" aria-label={props.slot.label(&tree.title)}>
            <div class="tree-head">
                <h2 class="tree-title">{ tree.title.clone() }</h2>
                { props.holders(tree) }
                <p class="tree-about">
                    <b>{ tree.about.clone() }</b>
                    if 0 < tree.told {
                        <span class="tree-notifications" title="Sent to clients so far">{ format!("watch {}s: {}", tree.style.news, tree.told) }</span>
                    }
                </p>
            </div>
            <div class="tree-room">
                <svg class="tree-drawing" viewBox={view_box} role="group"
                    aria-label="Tree nodes and their watchers; use the up and down arrow keys to move">
                    { drawing(tree, |it| props.handle(it)) }
                    { for (0..).zip(&tree.signs).map(|(place, it)| sign(it, props.frame.scene.at_us, Some(props.slot.id(sign_id(place))))) }
                </svg>
            </div>
            <p class="tree-legend"><span>{ tree.legend.clone() }</span>{ props.folded_again() }</p>
        </section>
    }
}

impl TreeProps {
    /// Buttons that choose whose tree is shown.
    fn holders(&self, tree: &TreeDrawing) -> Html {
        let name = |id: ActorId| {
            let actor = self.frame.scene.actors.iter().find(|actor| actor.id == id);
            actor.map(|actor| actor.name.clone()).unwrap_or_default()
        };
        let choice = |of: Option<ActorId>, label: String, which: &str| {
            let title = format!("Show the tree of {which} {}", tree.style.holder);
            let intent = self.intent.clone();
            let onclick = move |_| intent.emit(Intent::TreeOf(of));
            html! {
                <button type="button" class="button small" {title} {onclick}
                    aria-pressed={if self.of == of { "true" } else { "false" }}>{ label }</button>
            }
        };
        html! {
            <div class="tree-holders" role="group" aria-label="Server whose tree is shown">
                { choice(None, "Newest".to_owned(), "the most up-to-date") }
                { for tree.holders.iter().map(|id| choice(Some(*id), name(*id), "this")) }
            </div>
        }
    }

    /// A card, which is a button.
    fn handle(&self, it: &TreeHandle) -> Html {
        let Target { key, class, chosen, intent } = self.target(it);
        let fold = matches!(it.what, TreeThing::Fold(_));
        let stop = chosen || (it.first && (fold || self.node.is_none()));
        let on_focus = !fold;
        let sender = self.intent.clone();
        let ask = Callback::from(move |()| sender.emit(intent.clone()));
        let focused = ask.clone();
        let onfocus = move |_| {
            if on_focus {
                focused.emit(());
            }
        };
        html! {
            <g {key} {class} role="button" {onfocus} onclick={move |_| ask.emit(())}
                transform={place(it)}
                tabindex={if stop { "0" } else { "-1" }} aria-pressed={if chosen { "true" } else { "false" }}>
                <title>{ it.hint.clone() }</title>
                { card(it, self.slot, None) }
            </g>
        }
    }

    /// The thing that a card stands for, and whether it is selected.
    fn target(&self, it: &TreeHandle) -> Target {
        let (kind, key, chosen, intent) = match it.what {
            TreeThing::Node(id) => {
                ("tree-node", id.to_string(), self.node == Some(id), Intent::TreeNode(id))
            }
            TreeThing::Watcher(id) => {
                let intent = Intent::Select(Some(Selection::Actor(id)));
                ("tree-watcher", format!("w{id}"), self.actor == Some(id), intent)
            }
            TreeThing::Fold(id) => {
                ("tree-fold", format!("f{id}"), false, Intent::Folding(Folding::Never))
            }
        };
        let chosen_class = if chosen { "handle is-chosen" } else { "handle" };
        Target { key, class: classes!(chosen_class, kind, look(it)), chosen, intent }
    }

    fn folded_again(&self) -> Html {
        let intent = self.intent.clone();
        let onclick = move |_| intent.emit(Intent::Folding(Folding::Long));
        html! {
            if self.folding == Folding::Never {
                <button type="button" class="button small" {onclick}>{ "Collapse long lists" }</button>
            }
        }
    }
}

/// The selection state of a card, and the intent that activating it sends.
struct Target {
    key: String,
    class: Classes,
    chosen: bool,
    /// Sent on a click, and also on focus unless the card is a fold.
    intent: Intent,
}

/// The tree at this time as a thumbnail, without controls.
pub(crate) fn thumbnail(tree: &TreeDrawing, at_us: u64) -> Html {
    let cards = drawing(tree, |it| {
        let kind =
            if matches!(it.what, TreeThing::Watcher(_)) { "tree-watcher" } else { "tree-node" };
        html! { <g class={classes!(kind, look(it))} transform={place(it)}>{ card(it, Slot::First, Some(at_us)) }</g> }
    });
    html! { <>{ cards }{ for tree.signs.iter().map(|it| sign(it, at_us, None)) }</> }
}

/// The lines, then the cards.
fn drawing(tree: &TreeDrawing, handle: impl Fn(&TreeHandle) -> Html) -> Html {
    html! {
        <>
            <g aria-hidden="true">{ for tree.lines.iter().map(line) }</g>
            { for tree.handles.iter().map(handle) }
        </>
    }
}

/// The transform that puts a card in its place.
fn place(it: &TreeHandle) -> String {
    moved(Point::new(it.at.x, it.at.y))
}

/// The classes of a card, on the stage and in thumbnails.
fn look(it: &TreeHandle) -> Classes {
    let differs = it.differs.then_some("is-different");
    classes!(tone_class(it.tone), shape_class(it.shape), change_class(it.change), differs)
}

/// The ids of the bar and of the reading of a card's gauge.
pub(crate) fn card_gauge_ids(slot: Slot, it: &TreeHandle) -> [String; 2] {
    let id = match it.what {
        TreeThing::Node(id) | TreeThing::Fold(id) => id,
        TreeThing::Watcher(id) => id.into(),
    };
    gauge_ids(slot, format_args!("tree-{id}"))
}

fn card(it: &TreeHandle, slot: Slot, still_us: Option<u64>) -> Html {
    html! {
        <>
            { for it.outlines.iter().map(outline) }
            { for it.lines.iter().map(text) }
            if let Some(bar) = &it.gauge { { gauge(bar, card_gauge_ids(slot, it), still_us) } }
        </>
    }
}

fn outline((kind, d): &(TreeOutline, String)) -> Html {
    let class = match kind {
        TreeOutline::Ring => "tree-ring",
        TreeOutline::Card => "tree-card",
        TreeOutline::Inner => "tree-inner",
    };
    html! { <path {class} d={d.clone()} /> }
}

fn text(line: &Line) -> Html {
    let class = match line.face {
        Face::Name => "tree-name",
        Face::Role | Face::Caption => "tree-role",
        Face::Text => "tree-badge",
        Face::Small | Face::Headline | Face::Note => "tree-words",
        Face::Tag => "tree-tag",
    };
    html! { <text {class} x={number(line.at.x)} y={number(line.at.y)}>{ line.text.clone() }</text> }
}

fn line((kind, d): &(TreeLine, String)) -> Html {
    let class = match kind {
        TreeLine::Owner => "tree-owner",
        TreeLine::Branch => "tree-branch",
        TreeLine::RingedBranch => "tree-branch is-ringed",
        TreeLine::Watch => "tree-watch",
        TreeLine::Tip => "tree-tip",
        TreeLine::FiredWatch => "tree-watch has-fired",
        TreeLine::FiredTip => "tree-tip has-fired",
    };
    html! { <path {class} d={d.clone()} /> }
}

/// The id of a sign, which each frame moves on.
pub(crate) fn sign_id(place: usize) -> String {
    format!("sign-{place}")
}

/// The sign of a fired watch, which travels to the client that watches.
fn sign(sign: &TreeSign, at_us: u64, id: Option<String>) -> Html {
    html! {
        <g class="tree-sign" aria-hidden="true" {id} transform={moved(sign.at(at_us))}>
            <circle r="9" /><text y="4.5">{ "!" }</text>
        </g>
    }
}

fn shape_class(shape: TreeShape) -> &'static str {
    match shape {
        TreeShape::Solid | TreeShape::Double => "is-solid",
        TreeShape::Dashed => "is-dashed",
        TreeShape::Dotted => "is-dotted",
    }
}

fn change_class(change: TreeChange) -> &'static str {
    match change {
        TreeChange::None => "",
        TreeChange::New => "is-new",
        TreeChange::Changed => "is-changed",
        TreeChange::Gone => "is-gone",
    }
}
