//! Draws a tree of keys or znodes behind the servers and clients, and makes its cards buttons.

use render::cast::tree as cast;
use render::layout::tree::{LineKind, TreeCard, TreeItem, TreeLayout, TreeLine};
use scene::{Subject, TreeChange};
use view_model::Selection;
use yew::{Callback, Html, Properties, classes, function_component, html};

use super::label::gauge;
use super::pieces::{element, pieces};
use super::{Picture, gauge_ids};
use crate::ports::gauges::translation;
use crate::ui::intent::{Intent, ViewIntent};
use crate::ui::slot::Slot;
use crate::ui::spotlight::prominence_class;
use crate::ui::widgets::on_enter;

/// The id of the selected card.
pub(crate) const fn selected_card_id(slot: Slot) -> &'static str {
    match slot {
        Slot::First => "selected-card",
        Slot::Second => "selected-card-beside",
    }
}

/// The ids of the bar and the text of a card's gauge.
pub(crate) fn card_gauge_ids(slot: Slot, card: &TreeCard) -> [String; 2] {
    gauge_ids(slot, format_args!("tree-{}", card.key))
}

pub(super) fn tree(tree: &TreeLayout, picture: &Picture, intent: &Callback<Intent>) -> Html {
    let selected = picture.tree_node.map(TreeItem::Node);
    // The tree is a single tab stop: the selected card, or the root.
    let mut items = tree.cards.iter().map(|card| card.item);
    let tab_stop = items.clone().find(|item| Some(*item) == selected).or_else(|| items.next());
    let is_selected = |line: &TreeLine| {
        line.link.is_some_and(|(a, b)| picture.selection == Some(Selection::Link(a, b)))
    };
    let card = |card: &TreeCard| {
        html! {
            <Card
                key={card.key.clone()}
                card={card.clone()}
                slot={picture.slot}
                intent={intent.clone()}
                is_selected={Some(card.item) == selected}
                is_tab_stop={Some(card.item) == tab_stop}
                thumbnail_us={picture.is_thumbnail.then_some(picture.frame.scene.at_us)}
            />
        }
    };
    html! {
        <g class="tree">
            <g aria-hidden="true">
                <path class="tree-area" d={tree.area.clone()} fill={cast::AREA.css()} />
                <g>{ for tree.marks.iter().map(|mark| element(&cast::mark(mark))) }</g>
                <g>
                    { for tree.lines.iter().map(|line| html! {
                        <Line
                            key={line.key.clone()}
                            line={line.clone()}
                            is_selected={is_selected(line)}
                        />
                    }) }
                </g>
                <g class="tree-texts">
                    { for tree.texts.iter().map(|text| element(&cast::text(text))) }
                </g>
            </g>
            <g>{ for tree.all_cards().map(card) }</g>
        </g>
    }
}

#[derive(Properties, PartialEq)]
struct LineProps {
    line: TreeLine,
    is_selected: bool,
}

/// A separate component, so that the points of an unchanged line are not formatted again.
#[function_component]
fn Line(LineProps { line, is_selected }: &LineProps) -> Html {
    let kind = match line.kind {
        LineKind::Branch => "tree-branch",
        LineKind::BrokenBranch => "tree-branch is-broken",
        LineKind::Owner => "tree-owner",
        LineKind::BrokenOwner => "tree-owner is-broken",
        LineKind::Watch => "tree-watch",
        LineKind::FiredWatch => "tree-watch has-fired",
        LineKind::Wall => "tree-divide",
    };
    let chosen = is_selected.then_some("is-chosen");
    html! {
        <g class={classes!("tree-line", kind, prominence_class(line.prominence), chosen)}>
            { pieces(&cast::line(line)) }
        </g>
    }
}

#[derive(Properties, PartialEq)]
struct CardProps {
    card: TreeCard,
    slot: Slot,
    is_selected: bool,
    is_tab_stop: bool,
    /// The time of a thumbnail. `None` on a live stage, where each frame updates the gauge.
    thumbnail_us: Option<u64>,
    intent: Callback<Intent>,
}

#[function_component]
fn Card(props: &CardProps) -> Html {
    let card = &props.card;
    let node = card.item.node();
    let kind = match card.item {
        TreeItem::Node(_) => "tree-node",
        TreeItem::Fold { .. } => "tree-fold",
        TreeItem::OldSession { .. } => "tree-session",
    };
    let change = (card.change == TreeChange::Deleted).then_some("is-gone");
    let states = [prominence_class(card.prominence), props.is_selected.then_some("is-chosen")];
    let class = classes!(kind, change, states[0], states[1]);
    let transform = translation(card.bounds.centre());
    let body = html! {
        <g class="tree-body">
            { pieces(&cast::card(card)) }
            if let Some(bar) = &card.gauge {
                { gauge(bar, card_gauge_ids(props.slot, card), props.thumbnail_us) }
            }
        </g>
    };
    if props.thumbnail_us.is_some() {
        return html! { <g {class} {transform}>{ body }</g> };
    }
    // Only a screen reader's click arrives here. `Pointer` handles those of the pointer.
    let onclick = props.intent.reform(move |_| Intent::View(ViewIntent::SelectTreeNode(node)));
    let title = html! { <title>{ card.tooltip.clone() }</title> };
    // The arrow keys visit the nodes that any other card leads to, so it needs no focus.
    if !matches!(card.item, TreeItem::Node(_)) {
        return html! { <g {class} {transform}>{ title }{ body }</g> };
    }
    html! {
        <g
            id={props.is_selected.then_some(selected_card_id(props.slot))}
            {class}
            {transform}
            {onclick}
            role="button"
            data-subject={Subject::Key(card.path.clone()).to_string()}
            onkeydown={on_enter(Intent::View(ViewIntent::SelectTreeNode(node)), &props.intent)}
            tabindex={if props.is_tab_stop { "0" } else { "-1" }}
            aria-pressed={props.is_selected.to_string()}
        >
            { title }
            { body }
        </g>
    }
}
