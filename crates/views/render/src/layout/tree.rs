//! The layout of a tree of keys or znodes as the main picture.
//!
//! A tinted area stands for the service. It holds the servers and the tree, whose root is at the
//! top. The upper rows are those above the leaves. Each client has a column outside the area, and
//! the nodes that it owns are at the top of that column. So has a session that it has left behind.
//! On a narrow stage the columns become rows.
//! A watch is a line from its client, along which its notification travels. A client's other messages travel
//! straight between it and the edge of the service, and its label names its server.
//!
//! Invariant: columns stand in the order of their nodes, and servers move only for a partition, or
//! to make room for the first node. No two cards overlap: nodes that do not fit are folded into a
//! count. No line crosses a card or a text, and no link a branch.

mod actors;
mod cards;
mod cuts;
mod frame;
mod label_writer;
mod lines;
mod moving;
mod old_sessions;
mod outline;
mod passage;
mod queue;
mod regions;
mod server_names;
#[cfg(test)]
mod tests;

use std::rc::Rc;

use frame::Frame;
use regions::Regions;
use scene::geometry::{Point, Rect};
use scene::{ActorId, Connection, Order, Packet, Prominence, Scene, Tone, TreeChange, TreeShape};

use super::cell::Axis;
use super::{Anchor, GaugeBar, Layout, Placement, Route, counter, motion};
use crate::measure::{self, Face};

/// The parts of a layout that only a tree has.
#[derive(Clone, Debug, PartialEq)]
pub struct TreeLayout {
    /// The SVG path of the tinted area.
    pub area: String,
    /// The heading and the status of the servers, the headings of regions, and the label of a watch.
    pub texts: Vec<TreeText>,
    /// The walls, the branches, the lines to owners, and the arrows.
    pub lines: Vec<TreeLine>,
    /// The cards, in the order of the tree.
    pub cards: Vec<TreeCard>,
    /// The sessions that clients have left behind. The texts of such a card stand outside it too.
    pub old_sessions: Vec<TreeCard>,
    /// The regions of a partition, and the walls around servers that are cut off.
    pub marks: Vec<TreeMark>,
    /// The corners of the tinted area.
    corners: Vec<Point>,
    axis: Axis,
    /// Whether the tree has little but its root, and leaves its room to the servers.
    is_bare: bool,
    server_area: Rect,
    /// The strip between each client and the service.
    gates: Vec<(ActorId, Rect)>,
    /// The nodes outside the service, in the order in which they stand.
    clients: Vec<ActorId>,
    /// The servers from left to right.
    servers: Vec<ActorId>,
    /// The side of each server, if they stand in the regions of a partition.
    sides: Vec<Option<usize>>,
    /// The opacity of those that are leaving or entering.
    fading: Vec<(ActorId, f64)>,
    /// The links between actors that are drawn.
    pub(super) connections: Vec<Connection>,
    /// The route of each notification, by the id of its message.
    notifications: Vec<(String, Route)>,
}

/// One line of text in a tree.
#[derive(Clone, Debug, PartialEq)]
pub struct TreeText {
    /// The text, which fits its space.
    pub text: String,
    /// The position on the baseline.
    pub at: Point,
    /// The point of the text that `at` refers to.
    pub anchor: Anchor,
    /// The font size.
    pub size: f64,
    /// The font: [`Face::Name`], [`Face::Role`] or [`Face::Note`].
    pub face: Face,
    /// The semantic colour.
    pub tone: Tone,
}

impl TreeText {
    fn new(text: String, at: Point, anchor: Anchor, face: Face, tone: Tone) -> Self {
        Self { text, at, anchor, size: face.size(), face, tone }
    }

    /// The bounding box.
    pub fn bounds(&self) -> Rect {
        let width = measure::width(&self.text, self.face) * self.size / self.face.size();
        let before = match self.anchor {
            Anchor::Start => 0.0,
            Anchor::Middle => width / 2.0,
            Anchor::End => width,
        };
        Rect::new(self.at.x - before, self.at.y - self.size * 0.85, width, self.size * 1.1)
    }
}

/// The card of a node, or a *fold*: one card for several nodes that do not fit.
#[derive(Clone, Debug, PartialEq)]
pub struct TreeCard {
    /// What the card stands for.
    pub item: TreeItem,
    /// The names from the root down to this card. Unlike the id of its node, they stay the same
    /// when the run is played again with another client.
    pub key: String,
    /// The path of the node; empty for a fold.
    pub path: String,
    /// The bounding box.
    pub bounds: Rect,
    /// The text, positioned relative to the centre of the box.
    pub texts: Vec<TreeText>,
    /// The time until the node expires, positioned like the text.
    pub gauge: Option<GaugeBar>,
    /// See [`scene::TreeNode::shape`].
    pub shape: TreeShape,
    /// See [`scene::TreeNode::change`].
    pub change: TreeChange,
    /// The semantic colour.
    pub tone: Tone,
    /// The colour of the client that owns the node.
    pub owner_tone: Option<Tone>,
    /// The place of the card in the spotlight.
    pub prominence: Prominence,
    /// The full name and description, which screen readers read too.
    pub tooltip: String,
}

impl TreeCard {
    /// The radius of the corners.
    pub const CORNER: f64 = 9.0;
    /// The distance between the two lines of a double outline.
    pub const INNER: f64 = 3.0;

    /// Whether it stands for one node of the tree.
    pub const fn is_node(&self) -> bool {
        matches!(self.item, TreeItem::Node(_))
    }

    /// The box, relative to its centre.
    pub fn outline(&self) -> Rect {
        Rect::around(
            Point::default(),
            Point::new(self.bounds.width / 2.0, self.bounds.height / 2.0),
        )
    }
}

/// What a card stands for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TreeItem {
    /// The node with this id.
    Node(u64),
    /// Nodes that do not fit.
    Fold {
        /// The id of their parent, if they have one.
        parent: Option<u64>,
        /// The id of the one to show next.
        next: u64,
    },
    /// A session that a client has left behind.
    OldSession {
        /// The id of its node.
        node: u64,
    },
}

impl TreeItem {
    /// The id of the node that a press on its card selects.
    pub const fn node(self) -> u64 {
        match self {
            Self::Node(node) | Self::Fold { next: node, .. } | Self::OldSession { node } => node,
        }
    }
}

/// A line of a tree.
#[derive(Clone, Debug, PartialEq)]
pub struct TreeLine {
    /// A name that stays the same while the line is shown.
    pub key: String,
    /// The meaning.
    pub kind: LineKind,
    /// The path.
    pub route: Route,
    /// The place of the line in the spotlight.
    pub prominence: Prominence,
    /// The colour of the client that owns or watches.
    pub tone: Tone,
    /// For the line to an owner, the server and the client whose link it stands for.
    pub link: Option<(ActorId, ActorId)>,
}

impl TreeLine {
    /// The box of the eye or the bell of a watch, which is next to the node.
    pub fn sign(&self) -> Option<Rect> {
        let distance = match self.kind {
            LineKind::Watch => self.route.length() - 4.0,
            LineKind::FiredWatch => 4.0,
            LineKind::Branch
            | LineKind::BrokenBranch
            | LineKind::Owner
            | LineKind::BrokenOwner
            | LineKind::Wall => return None,
        };
        Some(Rect::square(self.route.point_at(distance), 9.0))
    }

    /// The corners of the arrowhead at the end of a watch that has fired.
    pub fn arrowhead(&self) -> Option<[Point; 3]> {
        if self.kind != LineKind::FiredWatch {
            return None;
        }
        let length = 12.0;
        let end = self.route.point_at(self.route.length());
        let ahead = self.route.point_at(self.route.length() - length / 2.0).direction_to(end);
        let tip = end.advanced(ahead, 3.0);
        let corner =
            |side: f64| tip.advanced(ahead, -length).advanced(ahead.perpendicular(), side * length);
        Some([tip, corner(0.48), corner(-0.48)])
    }
}

/// The meaning of a line of a tree.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LineKind {
    /// From a parent to its child.
    Branch,
    /// A branch to a deleted or folded node, or one that skips levels.
    BrokenBranch,
    /// From a node to its owner.
    Owner,
    /// To an owner that the service no longer hears from.
    BrokenOwner,
    /// From a client to the node that it watches.
    Watch,
    /// From a node to the client that it notifies.
    FiredWatch,
    /// Between the sides of a partition, or before a client that reaches no server.
    Wall,
}

/// A shape behind a server or a client. Its label or the status of the servers says the same.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct TreeMark {
    /// The meaning.
    pub kind: MarkKind,
    /// The node that it marks, or `None` for a region.
    pub actor: Option<ActorId>,
    /// The bounding box.
    pub area: Rect,
    /// The radius of the corners.
    pub corner: f64,
}

/// The meaning of a mark.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MarkKind {
    /// A dashed wall around a server whose links are all cut.
    CutOff,
    /// The servers on one side of a partition, or clients on a side without a quorum.
    Region(Tone),
}

impl TreeLayout {
    /// The cards of the nodes, then those of the old sessions.
    pub fn all_cards(&self) -> impl Iterator<Item = &TreeCard> {
        self.cards.iter().chain(&self.old_sessions)
    }

    /// The route of a message, if it is a notification that travels along an arrow.
    pub(super) fn notification(&self, packet: &Packet) -> Option<&Route> {
        self.notifications.iter().find(|(id, _)| *id == packet.id).map(|(_, route)| route)
    }

    /// The halo of a node and the radius of its corners. It is tight, because no timer is around
    /// the node and its label is near. Its mark and its selection have the same outline, so that
    /// they never show as several.
    pub(crate) fn halo(&self, placement: &Placement) -> (Rect, f64) {
        match self.clients.contains(&placement.id) {
            true => actors::client_halo(placement.centre, placement.radius),
            false => actors::server_halo(placement.centre, placement.radius),
        }
    }

    /// The areas that no label of a message may cover.
    pub(super) fn obstacles(&self) -> impl Iterator<Item = Rect> {
        let heads = self.lines.iter().filter_map(TreeLine::arrowhead);
        let heads =
            heads.map(|[tip, left, right]| Rect::square(tip.lerp(left.lerp(right, 0.5), 0.5), 4.0));
        let texts = self.texts.iter().map(TreeText::bounds);
        let old = self.old_sessions.iter().map(|card| {
            let texts = card.texts.iter().map(|text| text.bounds().moved(card.bounds.centre()));
            texts.fold(card.bounds, |all, text| all.union(&text))
        });
        self.cards.iter().map(|card| card.bounds).chain(old).chain(texts).chain(heads)
    }
}

impl Layout {
    /// The opacity of an actor, if it is leaving or entering its place in a tree.
    pub fn opacity(&self, actor: ActorId) -> Option<f64> {
        let fading = &self.tree.as_ref()?.fading;
        fading.iter().find(|(id, _)| *id == actor).map(|(_, opacity)| *opacity)
    }
}

/// Lays out a scene as its tree, or as a cluster if it has none.
pub fn arrange(scene: &Scene, width: f64, height: f64) -> Layout {
    arrange_with_selection(scene, width, height, None)
}

/// Like [`arrange`], and does not fold the node with the id `selected`.
pub fn arrange_with_selection(
    scene: &Scene,
    width: f64,
    height: f64,
    selected: Option<u64>,
) -> Layout {
    let Some(panel) = crate::tree::panel(scene) else {
        return super::arrange(scene, width, height);
    };
    let usable = |side: f64| if side.is_finite() { side.max(1.0) } else { 1.0 };
    let size = Point::new(usable(width), usable(height));
    let mut frame = Frame::new(scene, panel, size);
    regions::divide(scene, &mut frame);
    let outline = outline::fit(scene, panel, frame.capacity(), selected);
    let cards = cards::lay_out(scene, panel, &frame, &outline);
    let wiring = lines::Wiring { scene, panel, frame: &frame, outline: &outline, cards: &cards };
    let (arrows, notifications) = wiring.arrows();
    let connections = wiring.connections(&notifications);
    let routes = Rc::new(wiring.routes(&connections));
    let regions = Regions::new(scene, &frame);
    let lines =
        [regions.walls, wiring.branches(), wiring.owners(), cuts::walls(scene, &frame), arrows]
            .concat();
    let mut texts = [actors::group_texts(scene, panel, &frame), regions.headings].concat();
    texts.extend(wiring.watch_label(&lines, &routes));
    let placements = actors::placements(scene, panel, &frame, &texts);
    let divided = frame.servers.iter().filter(|_| !frame.regions.is_empty());
    let mut servers = frame.servers.clone();
    servers.order_by(|a, b| a.centre.x.total_cmp(&b.centre.x));
    let tree = TreeLayout {
        area: crate::shapes::polygon_path(&frame.corners),
        corners: frame.corners.clone(),
        texts,
        lines,
        cards,
        old_sessions: old_sessions::lay_out(scene, panel, &frame),
        is_bare: frame.is_bare,
        server_area: frame.group,
        gates: frame.clients.iter().map(|client| (client.id, frame.gate(client))).collect(),
        marks: [regions.marks, actors::marks(scene, panel, &frame)].concat(),
        axis: frame.axis,
        clients: frame.clients.iter().map(|position| position.id).collect(),
        servers: servers.iter().map(|position| position.id).collect(),
        fading: Vec::new(),
        sides: divided.map(|position| scene.partition.side_of(position.id)).collect(),
        connections,
        notifications,
    };
    let mut layout = Layout {
        width: size.x,
        height: size.y,
        zoom: frame.zoom,
        placements,
        tree: Some(tree),
        routes,
        queues: motion::queues(&scene.packets),
        ..Layout::default()
    };
    layout.counters = counter::lay_out(scene, &layout);
    layout
}
