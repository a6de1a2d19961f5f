//! Prepares a tree for the page: every card with its tooltip, and one path for each kind of line.

use scene::geometry::{Point, Rect};
use scene::{Scene, Tone, TreeChange, TreeNode, TreePanel, TreeShape, TreeWatcher};

use super::{Card, Tree, arrange, legend, tag};
use crate::drawing::{
    Folding, TreeCard, TreeDrawing, TreeItem, TreeLine, TreeNotification, TreeOutline,
};
use crate::shapes::number;

/// Lays out the panel in the available space, given in CSS pixels.
pub fn draw(scene: &Scene, panel: &TreePanel, space: Point, folding: Folding) -> TreeDrawing {
    let tree = arrange(scene, panel, space, folding);
    let nodes = panel.nodes.iter().zip(&tree.nodes);
    let nodes = nodes.filter_map(|(node, card)| Some(node_card(node, card.as_ref()?, tree.ring)));
    let folds = tree.folds.iter().map(|fold| fold_card(panel.nodes[fold.parent].id, &fold.card));
    let watchers = panel.watchers.iter().zip(&tree.watchers);
    let watchers = watchers.map(|(watcher, card)| watcher_card(scene, watcher, card));
    let cards = nodes.chain(folds).chain(watchers).collect();
    let notifications = notifications(panel, &tree).collect();
    TreeDrawing {
        style: panel.style,
        title: panel.title.clone(),
        summary: panel.summary.clone(),
        notification_count: panel.notification_count,
        servers: panel.servers.clone(),
        width: tree.width,
        height: tree.height,
        lines: lines(panel, &tree),
        cards,
        notifications,
        legend: legend(panel).join("  ·  "),
    }
}

/// The watch notifications in flight.
pub(crate) fn notifications(
    panel: &TreePanel,
    tree: &Tree,
) -> impl Iterator<Item = TreeNotification> {
    let arrows = panel.watches.iter().zip(&tree.arrows);
    arrows.filter(|(_, arrow)| !arrow.path.is_empty()).filter_map(|(watch, arrow)| {
        let (sent_us, due_us) = watch.notification?;
        Some(TreeNotification { waypoints: arrow.waypoints, sent_us, due_us })
    })
}

/// The details of a tree node, for the inspector.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NodeFacts {
    /// The path.
    pub path: String,
    /// The description.
    pub description: String,
    /// The metadata, as pairs of name and value.
    pub facts: Vec<(String, String)>,
}

/// The details of the node with this id, or `None` if it no longer exists.
pub fn inspect(scene: &Scene, panel: &TreePanel, id: u64) -> Option<NodeFacts> {
    let index = panel.nodes.iter().position(|node| node.id == id)?;
    let node = &panel.nodes[index];
    let mut facts = node.facts.clone();
    let watches = panel.watches.iter().filter(|watch| watch.node as usize == index);
    facts.extend(watches.map(|watch| {
        let client = panel.watchers.get(watch.watcher as usize);
        let client = client.map_or("", |watcher| scene.actor_name(watcher.actor));
        let state = if watch.notification.is_some() { "fired" } else { "pending" };
        ("watched by".to_owned(), format!("{client}, {}, {state}", watch.kind))
    }));
    if !node.differs.is_empty() {
        facts.push((format!("other {}s", panel.style.server_noun), node.differs.clone()));
    }
    Some(NodeFacts { path: node.path.clone(), description: node.description.clone(), facts })
}

/// A card with its text and a plain outline.
fn plain_card(item: TreeItem, card: &Card) -> TreeCard {
    TreeCard {
        item,
        bounds: card.bounds,
        outlines: vec![(TreeOutline::Card, outline(&local_bounds(card), 0.0, Corners::Round))],
        shape: TreeShape::Solid,
        change: TreeChange::None,
        differs: false,
        tone: Tone::Plain,
        lines: card.lines.clone(),
        gauge: card.gauge.clone(),
        tooltip: String::new(),
        is_tab_stop: false,
    }
}

fn node_card(node: &TreeNode, card: &Card, ring: f64) -> TreeCard {
    TreeCard {
        outlines: outlines(node, &local_bounds(card), ring),
        shape: node.shape,
        change: node.change,
        differs: !node.differs.is_empty(),
        tone: node.tone,
        tooltip: tooltip(node),
        is_tab_stop: node.parent.is_none(),
        ..plain_card(TreeItem::Node(node.id), card)
    }
}

/// The bounds of a card, relative to its own top left corner.
fn local_bounds(card: &Card) -> Rect {
    Rect { x: 0.0, y: 0.0, ..card.bounds }
}

/// The outlines of a node, the outermost first: a ring at this distance from its box, the box, and
/// the inner line of a double outline.
pub(crate) fn outlines(node: &TreeNode, bounds: &Rect, ring: f64) -> Vec<(TreeOutline, String)> {
    let all = [
        (node.highlighted, TreeOutline::Ring, ring),
        (true, TreeOutline::Card, 0.0),
        (node.shape == TreeShape::Double, TreeOutline::Inner, INNER),
    ];
    let corners = if node.sequential { Corners::Cut } else { Corners::Round };
    let shown = all.into_iter().filter(|(shown, ..)| *shown);
    shown.map(|(_, kind, by)| (kind, outline(bounds, by, corners))).collect()
}

/// The offset of the inner line of a double outline.
const INNER: f64 = -3.0;
/// The radius of the corners of a box.
const ROUND: f64 = 8.0;
/// The size of a cut corner, if the card is high enough.
const CUT: f64 = 13.0;

/// The left corners of a card.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Corners {
    /// Round, like the right ones.
    Round,
    /// Cut off diagonally, which marks a sequential node.
    Cut,
}

/// The SVG path of an outline at this distance outside a box.
pub(crate) fn outline(bounds: &Rect, by: f64, corners: Corners) -> String {
    let Rect { x, y, width, height } = bounds.inflated(by);
    let round = ROUND + by;
    let corner = |side: &str, size: f64, across: f64, down: f64| {
        format!("{side}{} {}", number(across * size), number(down * size))
    };
    let arc = format!("a{0} {0} 0 0 1 ", number(round));
    let (left, size) = match corners {
        Corners::Round => (&*arc, round),
        Corners::Cut => ("l", CUT.min(height / 2.0 - 1.0)),
    };
    [
        format!("M{} {}H{}", number(x + size), number(y), number(x + width - round)),
        corner(&arc, round, 1.0, 1.0),
        format!("V{}", number(y + height - round)),
        corner(&arc, round, -1.0, 1.0),
        format!("H{}", number(x + size)),
        corner(left, size, -1.0, -1.0),
        format!("V{}", number(y + size)),
        corner(left, size, 1.0, -1.0),
        "z".to_owned(),
    ]
    .concat()
}

fn watcher_card(scene: &Scene, watcher: &TreeWatcher, card: &Card) -> TreeCard {
    let name = scene.actor_name(watcher.actor);
    let title = format!("{name} {}", watcher.state);
    let tooltip = format!("{}, {}", title.trim_end(), watcher.description);
    TreeCard { tone: watcher.tone, tooltip, ..plain_card(TreeItem::Watcher(watcher.actor), card) }
}

fn fold_card(parent: u64, card: &Card) -> TreeCard {
    let tooltip = "Show all children".to_owned();
    TreeCard { tooltip, is_tab_stop: true, ..plain_card(TreeItem::Fold(parent), card) }
}

fn lines(panel: &TreePanel, tree: &Tree) -> Vec<(TreeLine, String)> {
    use TreeLine::{
        Arrowhead, Branch, FiredArrowhead, FiredWatch, HighlightedBranch, Owner, Watch,
    };
    let kinds = [Owner, Branch, HighlightedBranch, Watch, Arrowhead, FiredWatch, FiredArrowhead];
    let mut all = kinds.map(|kind| (kind, String::new()));
    let mut add = |kind: TreeLine, path: &str| {
        let line = all.iter_mut().find(|(listed, _)| *listed == kind);
        line.expect("all kinds are listed").1.push_str(path);
    };
    tree.owners.iter().for_each(|(_, path)| add(Owner, path));
    tree.folds.iter().for_each(|fold| add(Branch, &fold.branch));
    for (node, path) in &tree.branches {
        add(if panel.nodes[*node].highlighted { HighlightedBranch } else { Branch }, path);
    }
    for (watch, arrow) in panel.watches.iter().zip(&tree.arrows) {
        let has_fired = watch.notification.is_some();
        let (line, arrowhead) =
            if has_fired { (FiredWatch, FiredArrowhead) } else { (Watch, Arrowhead) };
        add(line, &arrow.path);
        add(arrowhead, &arrow.arrowhead());
    }
    all.into_iter().filter(|(_, path)| !path.is_empty()).collect()
}

/// The text of a node for screen readers.
fn accessible_name(node: &TreeNode) -> String {
    let mut description =
        vec![node.path.as_str(), &node.badge, &node.description, tag(node.change), &node.differs];
    description.extend(node.highlighted.then_some("highlighted"));
    description.retain(|part| !part.is_empty());
    description.join(", ")
}

fn tooltip(node: &TreeNode) -> String {
    let facts = node.facts.iter().map(|(label, value)| format!("\n{label} {value}"));
    format!("{}{}", accessible_name(node), facts.collect::<String>())
}
