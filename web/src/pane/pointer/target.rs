//! Finds what a press is aimed at. People miss by a few pixels, and react late to what moves.

use render::layout::{Layout, Placement, Route};
use render::{shapes, spotlight};
use scene::{ActorId, Point};
use view_model::Selection;

use crate::pane::Pane;

/// How far a press may miss a node or a card, in pixels.
const MARGIN: f64 = 12.0;
/// The same for the centre of a message and for a link, in layout units.
const MESSAGE_REACH: f64 = 16.0;
const LINK_REACH: f64 = 8.0;

/// Something in the picture that a press selects.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Target {
    Node(ActorId),
    /// A znode or a key.
    TreeNode(u64),
    /// A message, and the simulated time at which the user saw it there.
    Message {
        id: String,
        seen_us: u64,
    },
    Link(ActorId, ActorId),
}

impl Target {
    /// What is at a point of the layout. A direct hit comes before a near miss.
    pub(super) fn at(point: Point, pane: &Pane, now_ms: f64) -> Option<Self> {
        let layout = &pane.data.layout;
        let message = |reach| {
            let index = pane.surface.traffic.packet_at(point, reach)?;
            let id = pane.data.frame.scene.packets.get(index)?.id.clone();
            Some(Self::Message { id, seen_us: pane.position().at_us })
        };
        let recent_message = || {
            let (id, seen_us) =
                pane.surface.recent_messages.nearest(point, MESSAGE_REACH, now_ms)?;
            Some(Self::Message { id: id.to_owned(), seen_us })
        };
        object_within(0.0, point, layout)
            .or_else(|| message(shapes::DOT_RADIUS))
            .or_else(|| object_within(MARGIN / layout.zoom, point, layout))
            .or_else(|| message(MESSAGE_REACH))
            .or_else(recent_message)
            .or_else(|| link_at(point, pane))
    }

    /// `None` for a node of the tree, which has no faults.
    pub(crate) fn into_selection(self) -> Option<Selection> {
        match self {
            Self::Node(id) => Some(Selection::Actor(id)),
            Self::TreeNode(_) => None,
            Self::Message { id, .. } => Some(Selection::Packet(id)),
            Self::Link(one, other) => Some(Selection::Link(one, other)),
        }
    }

    /// The SVG path that marks it while the mouse is over it.
    pub(super) fn outline(&self, pane: &Pane) -> Option<String> {
        let layout = &pane.data.layout;
        let (area, corner) = match self {
            Self::Node(id) => spotlight::node_halo(layout, layout.placement(*id)?),
            Self::TreeNode(id) => {
                let card =
                    layout.tree.as_ref()?.all_cards().find(|card| card.item.node() == *id)?;
                (card.bounds.inflated(3.0), 12.0)
            }
            Self::Message { id, .. } => {
                let index =
                    pane.data.frame.scene.packets.iter().position(|packet| packet.id == *id)?;
                let area = spotlight::message_halo(&pane.surface.traffic, index)?;
                (area, area.height / 2.0)
            }
            Self::Link(..) => {
                let (_, route) = links(pane).into_iter().find(|(link, _)| link == self)?;
                return Some(format!("M{}", route.outline()));
            }
        };
        Some(shapes::box_path(area, corner))
    }
}

/// The nearest node or card, if it is no farther away than this.
fn object_within(reach: f64, point: Point, layout: &Layout) -> Option<Target> {
    let of_node = |node: &Placement| (node.distance(point), Target::Node(node.id));
    let mut objects: Vec<_> = layout.placements.iter().map(of_node).collect();
    if let Some(tree) = &layout.tree {
        for card in tree.all_cards() {
            objects.push((card.bounds.distance(point), Target::TreeNode(card.item.node())));
        }
    }
    nearest(objects, reach)
}

fn link_at(point: Point, pane: &Pane) -> Option<Target> {
    let links = links(pane).into_iter().map(|(link, route)| (route.distance(point), link));
    nearest(links.collect(), LINK_REACH)
}

/// The links that are drawn. In a tree, the line to an owner stands for its link.
pub(super) fn links(pane: &Pane) -> Vec<(Target, Route)> {
    let layout = &pane.data.layout;
    let between = |one: ActorId, other: ActorId| Target::Link(one.min(other), one.max(other));
    let mut links = Vec::new();
    for link in layout.connections(&pane.data.frame.scene) {
        if let Some(route) = layout.route(link.from, link.to) {
            links.push((between(link.from, link.to), route.into_owned()));
        }
    }
    for line in layout.tree.iter().flat_map(|tree| &tree.lines) {
        if let Some((server, client)) = line.link {
            links.push((between(server, client), line.route.clone()));
        }
    }
    links
}

fn nearest(candidates: Vec<(f64, Target)>, reach: f64) -> Option<Target> {
    let (distance, target) =
        candidates.into_iter().min_by(|one, other| one.0.total_cmp(&other.0))?;
    (distance <= reach).then_some(target)
}
