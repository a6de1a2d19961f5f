//! The tree panel beside the servers. Outlines show a node's lifetime, rings the highlighted path,
//! and arrows the watches. The legend explains each.
//!
//! `render::tree` computes the layout and the text.

use render::layout::TextLine;
use render::measure::Face;
use render::shapes::number;
use render::{Folding, TreeCard, TreeDrawing, TreeItem, TreeLine, TreeNotification, TreeOutline};
use scene::{ActorId, Point, TreeChange, TreeShape};
use view_model::{Frame, Selection};
use yew::{Callback, Classes, Html, Properties, classes, function_component, html};

use super::TreeView;
use crate::intent::Intent;
use crate::ports::gauges::translation;
use crate::stage::{Slot, gauge, gauge_ids};
use crate::widgets::{ByAddress, tone_class};

/// The height of the heading and the legend, in CSS pixels.
const CHROME_HEIGHT: f64 = 96.0;
/// The drawing is enlarged if the panel exceeds this size in both dimensions.
const NATURAL_SIZE: (f64, f64) = (500.0, 430.0);
const ZOOM_MAX: f64 = 1.4;

#[derive(Properties, Clone, PartialEq)]
pub(crate) struct TreeProps {
    /// The run that the tree belongs to.
    pub(crate) slot: Slot,
    /// The frame, which holds the names of servers and clients.
    pub(crate) frame: ByAddress<Frame>,
    pub(crate) view: ByAddress<TreeView>,
    /// The id of the selected tree node.
    pub(crate) node: Option<u64>,
    /// The selected server or client.
    pub(crate) actor: Option<ActorId>,
    /// The server whose tree the user chose, or `None` for the most up-to-date tree.
    pub(crate) server: Option<ActorId>,
    pub(crate) folding: Folding,
    pub(crate) intent: Callback<Intent>,
}

/// The size at which the tree is laid out in a panel of this size. The style sheet scales it to the
/// width of the panel.
pub(crate) fn layout_size((width, height): (f64, f64)) -> (f64, f64) {
    let height = height - CHROME_HEIGHT;
    let zoom = scene::clamp((width / NATURAL_SIZE.0).min(height / NATURAL_SIZE.1), 1.0, ZOOM_MAX);
    (width / zoom, height / zoom)
}

#[function_component]
pub(crate) fn Tree(props: &TreeProps) -> Html {
    let tree = &props.view.drawing;
    let view_box = format!("0 0 {} {}", number(tree.width), number(tree.height));
    html! {
        <section class="tree" aria-label={props.slot.label(&tree.title)}>
            <div class="tree-head">
                <h2 class="tree-title">{ tree.title.clone() }</h2>
                { props.server_buttons(tree) }
                <p class="tree-about">
                    <b>{ tree.summary.clone() }</b>
                    if 0 < tree.notification_count {
                        <span class="tree-notifications" title="Sent to clients so far">{ format!("watch {}s: {}", tree.style.notification, tree.notification_count) }</span>
                    }
                </p>
            </div>
            <div class="tree-room">
                <svg class="tree-drawing" viewBox={view_box} role="group"
                    aria-label="Tree nodes and their watchers; use the up and down arrow keys to move">
                    { drawing(tree, |it| props.card_button(it)) }
                    { for (0..).zip(&tree.notifications).map(|(index, it)| notification(it, props.frame.scene.at_us, Some(props.slot.id(notification_id(index))))) }
                </svg>
            </div>
            <p class="tree-legend"><span>{ tree.legend.clone() }</span>{ props.collapse_button() }</p>
        </section>
    }
}

impl TreeProps {
    /// Buttons that choose whose tree is shown.
    fn server_buttons(&self, tree: &TreeDrawing) -> Html {
        let name = |id| self.frame.scene.actor_name(id).to_owned();
        let choice = |server: Option<ActorId>, label: String, qualifier: &str| {
            let title = format!("Show the tree of {qualifier} {}", tree.style.server_noun);
            let onclick = self.intent.reform(move |_| Intent::ShowTree(server));
            html! {
                <button type="button" class="button small" {title} {onclick}
                    aria-pressed={if self.server == server { "true" } else { "false" }}>{ label }</button>
            }
        };
        html! {
            <div class="tree-holders" role="group" aria-label="Server whose tree is shown">
                { choice(None, "Newest".to_owned(), "the most up-to-date") }
                { for tree.servers.iter().map(|id| choice(Some(*id), name(*id), "this")) }
            </div>
        }
    }

    /// A card as a button. Focusing it also activates it, unless it is a collapsed list.
    fn card_button(&self, tree_card: &TreeCard) -> Html {
        let (kind, key, is_selected, intent) = match tree_card.item {
            TreeItem::Node(id) => {
                ("tree-node", id.to_string(), self.node == Some(id), Intent::SelectTreeNode(id))
            }
            TreeItem::Watcher(id) => {
                let intent = Intent::Select(Some(Selection::Actor(id)));
                ("tree-watcher", format!("w{id}"), self.actor == Some(id), intent)
            }
            TreeItem::Fold(id) => {
                ("tree-fold", format!("f{id}"), false, Intent::Folding(Folding::Never))
            }
        };
        let state_class = if is_selected { "handle is-chosen" } else { "handle" };
        let class = classes!(state_class, kind, card_classes(tree_card));
        let fold = matches!(tree_card.item, TreeItem::Fold(_));
        let is_tab_stop = is_selected || (tree_card.is_tab_stop && (fold || self.node.is_none()));
        let activate = self.intent.reform(move |()| intent.clone());
        let on_focus = if fold { Callback::noop() } else { activate.clone() };
        let onfocus = move |_| on_focus.emit(());
        html! {
            <g {key} {class} role="button" {onfocus} onclick={move |_| activate.emit(())}
                transform={card_transform(tree_card)}
                tabindex={if is_tab_stop { "0" } else { "-1" }} aria-pressed={if is_selected { "true" } else { "false" }}>
                <title>{ tree_card.tooltip.clone() }</title>
                { card(tree_card, self.slot, None) }
            </g>
        }
    }

    fn collapse_button(&self) -> Html {
        let onclick = self.intent.reform(|_| Intent::Folding(Folding::Long));
        html! {
            if self.folding == Folding::Never {
                <button type="button" class="button small" {onclick}>{ "Collapse long lists" }</button>
            }
        }
    }
}

/// The tree at this time as a thumbnail, without controls.
pub(crate) fn thumbnail(tree: &TreeDrawing, at_us: u64) -> Html {
    let cards = drawing(tree, |it| {
        let kind =
            if matches!(it.item, TreeItem::Watcher(_)) { "tree-watcher" } else { "tree-node" };
        html! { <g class={classes!(kind, card_classes(it))} transform={card_transform(it)}>{ card(it, Slot::First, Some(at_us)) }</g> }
    });
    html! { <>{ cards }{ for tree.notifications.iter().map(|it| notification(it, at_us, None)) }</> }
}

/// The lines, then the cards.
fn drawing(tree: &TreeDrawing, card_button: impl Fn(&TreeCard) -> Html) -> Html {
    html! {
        <>
            <g aria-hidden="true">{ for tree.lines.iter().map(line) }</g>
            { for tree.cards.iter().map(card_button) }
        </>
    }
}

fn card_transform(tree_card: &TreeCard) -> String {
    translation(Point::new(tree_card.bounds.x, tree_card.bounds.y))
}

/// The classes of a card, on the stage and in thumbnails.
fn card_classes(card: &TreeCard) -> Classes {
    let differs = card.differs.then_some("is-different");
    classes!(tone_class(card.tone), shape_class(card.shape), change_class(card.change), differs)
}

/// The ids of the bar and the text of a card's gauge.
pub(crate) fn card_gauge_ids(slot: Slot, tree_card: &TreeCard) -> [String; 2] {
    let id = match tree_card.item {
        TreeItem::Node(id) | TreeItem::Fold(id) => id,
        TreeItem::Watcher(id) => id.into(),
    };
    gauge_ids(slot, format_args!("tree-{id}"))
}

fn card(tree_card: &TreeCard, slot: Slot, thumbnail_us: Option<u64>) -> Html {
    html! {
        <>
            { for tree_card.outlines.iter().map(outline) }
            { for tree_card.lines.iter().map(text) }
            if let Some(bar) = &tree_card.gauge { { gauge(bar, card_gauge_ids(slot, tree_card), thumbnail_us) } }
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

fn text(line: &TextLine) -> Html {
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
        TreeLine::HighlightedBranch => "tree-branch is-ringed",
        TreeLine::Watch => "tree-watch",
        TreeLine::Arrowhead => "tree-tip",
        TreeLine::FiredWatch => "tree-watch has-fired",
        TreeLine::FiredArrowhead => "tree-tip has-fired",
    };
    html! { <path {class} d={d.clone()} /> }
}

/// The id of a notification's icon, which is moved in every frame.
pub(crate) fn notification_id(index: usize) -> String {
    format!("sign-{index}")
}

/// The icon of a watch notification, which moves to the watcher.
fn notification(notification: &TreeNotification, at_us: u64, id: Option<String>) -> Html {
    html! {
        <g class="tree-sign" aria-hidden="true" {id} transform={translation(notification.position(at_us))}>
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
        TreeChange::Deleted => "is-gone",
    }
}
