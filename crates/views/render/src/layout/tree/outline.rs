//! Chooses the nodes of a tree that get a card, and the row of each.
//!
//! If not all fit, the important ones come first: the selection, the subjects of the spotlight,
//! and nodes that are owned, watched or just changed. The others are folded into a count, and a
//! branch skips the levels that are left out.

use scene::{Order, Prominence, Scene, Subject, TreeChange, TreePanel};

use crate::tree::{in_order, parent};

/// The maximum number of nodes that are tried for a card, which bounds the work for a huge tree.
const CANDIDATES_MAX: usize = 96;

/// How many cards fit.
#[derive(Clone, Copy)]
pub(super) struct Capacity {
    /// The number of rows above the leaves.
    pub(super) upper_rows: usize,
    /// The number of cards in each of them.
    pub(super) upper_row: usize,
    /// The number of cards in the row of the leaves.
    pub(super) leaves: usize,
}

/// A card to place. Parents come before their children.
pub(super) struct Item {
    /// The index of the node in the panel; for a fold, that of the node to show next.
    pub(super) node: usize,
    /// The number of nodes that a fold stands for, and 0 for a node.
    pub(super) folded: usize,
    /// The index of the nearest ancestor's item.
    pub(super) parent: Option<usize>,
    /// Whether levels between it and that ancestor are left out.
    pub(super) skips_levels: bool,
    pub(super) row: Row,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Row {
    /// The row of the nodes at this depth.
    Upper(usize),
    /// The row next to the clients.
    Leaves,
}

/// The items that fit.
pub(super) fn fit(
    scene: &Scene,
    panel: &TreePanel,
    capacity: Capacity,
    selected: Option<u64>,
) -> Vec<Item> {
    let selected = panel.nodes.iter().position(|node| Some(node.id) == selected);
    let order = in_order(panel);
    let items = |shown: &[bool]| items(panel, &order, shown, capacity, selected);
    let all = items(&vec![true; panel.nodes.len()]);
    if fits(&all, capacity) {
        return all;
    }
    let mut shown = vec![false; panel.nodes.len()];
    let mut attempts = 0..CANDIDATES_MAX;
    let mut try_to_show = |node: usize, shown: &mut [bool]| {
        if !shown[node] && attempts.next().is_some() {
            shown[node] = true;
            shown[node] = fits(&items(shown), capacity);
        }
    };
    let important = important(scene, panel, selected);
    let parents = important.iter().filter_map(|node| parent(panel, *node));
    for node in important.iter().copied().chain(parents) {
        try_to_show(node, &mut shown);
    }
    let mut by_depth = order.clone();
    by_depth.order_by_key(|(_, depth)| *depth);
    for (node, _) in by_depth {
        if parent(panel, node).is_none_or(|parent| shown[parent]) {
            try_to_show(node, &mut shown);
        }
    }
    items(&shown)
}

/// The nodes that should not be folded, the most important first.
fn important(scene: &Scene, panel: &TreePanel, selected: Option<usize>) -> Vec<usize> {
    let all = || panel.nodes.iter().enumerate();
    let subjects = all().filter(|(_, node)| {
        scene.spotlight.prominence(&Subject::Key(node.path.clone())) == Prominence::Highlighted
    });
    let holders = all().filter(|(_, node)| node.highlighted && node.owner.is_some());
    let changed = all().filter(|(_, node)| node.change != TreeChange::None);
    let owned = all().filter(|(_, node)| node.owner.is_some());
    let watched = panel.watches.iter().map(|watch| watch.node as usize);
    let first = all().take(1).chain(subjects).chain(holders).map(|(index, _)| index);
    let owned = owned.map(|(index, _)| index);
    let changed = changed.rev().take(4).map(|(index, _)| index);
    let mut nodes: Vec<usize> = first.chain(watched).chain(owned).chain(changed).collect();
    nodes.splice(nodes.len().min(1)..nodes.len().min(1), selected);
    nodes.retain(|node| *node < panel.nodes.len());
    nodes
}

fn fits(items: &[Item], capacity: Capacity) -> bool {
    let count = |row| items.iter().filter(|item| item.row == row).count();
    let is_too_deep =
        |item: &Item| matches!(item.row, Row::Upper(depth) if capacity.upper_rows <= depth);
    !items.iter().any(is_too_deep)
        && count(Row::Leaves) <= capacity.leaves
        && (0..capacity.upper_rows).all(|depth| count(Row::Upper(depth)) <= capacity.upper_row)
}

/// The items for these nodes, with a fold for the other descendants of each.
fn items(
    panel: &TreePanel,
    order: &[(usize, u32)],
    shown: &[bool],
    capacity: Capacity,
    selected: Option<usize>,
) -> Vec<Item> {
    let mut leads_to_card = shown.to_vec();
    for node in (0..shown.len()).rev() {
        if let Some(parent) = parent(panel, node) {
            leads_to_card[parent] |= leads_to_card[node];
        }
    }
    // The item of each node or of its nearest ancestor, and the depth below each item.
    let mut anchors: Vec<Option<usize>> = vec![None; shown.len()];
    let (mut items, mut depths): (Vec<Item>, Vec<usize>) = (Vec::new(), Vec::new());
    for &(node, _) in order {
        let above = parent(panel, node);
        let anchor = above.and_then(|above| anchors[above]);
        let depth = anchor.map_or(0, |anchor| depths[anchor] + 1);
        anchors[node] = if shown[node] { Some(items.len()) } else { anchor };
        let is_folded = !leads_to_card[node] && depth <= capacity.upper_rows;
        let is_fold_of_anchor = |item: &&mut Item| 0 < item.folded && item.parent == anchor;
        let fold = if is_folded { items.iter_mut().find(is_fold_of_anchor) } else { None };
        if let Some(fold) = fold {
            fold.folded += 1;
            if selected.is_some_and(|selected| fold.node < selected && selected < node) {
                fold.node = node;
            }
        } else if shown[node] || is_folded {
            let skips_levels = shown[node] && above.is_some_and(|above| !shown[above]);
            let (folded, row) = (usize::from(is_folded), Row::Upper(depth));
            items.push(Item { node, folded, parent: anchor, skips_levels, row });
            depths.push(depth);
        }
    }
    lower_leaves(panel, &mut items, &depths);
    items
}

/// Moves the items without children to the row next to the clients. If owned nodes take all its
/// places, the others stay at their depth, unless they are the deepest.
fn lower_leaves(panel: &TreePanel, items: &mut [Item], depths: &[usize]) {
    let deepest = depths.iter().copied().max().unwrap_or(0);
    let is_owned = |item: &Item| panel.nodes[item.node].owner.is_some();
    let owned = items.iter().filter(|item| item.folded == 0 && is_owned(item)).count();
    let is_full = panel.watchers.len().max(3) <= owned;
    let mut has_children = vec![false; items.len()];
    items.iter().filter_map(|item| item.parent).for_each(|parent| has_children[parent] = true);
    for (index, item) in items.iter_mut().enumerate().filter(|(index, _)| !has_children[*index]) {
        if is_owned(item) || (0 < depths[index] && (!is_full || depths[index] == deepest)) {
            item.row = Row::Leaves;
        }
    }
}
