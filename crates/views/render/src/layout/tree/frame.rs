//! The parts of a tree's layout that do not depend on its cards: the tinted area, the areas for the
//! cards, and the positions of servers and clients.

use std::f64::consts::{FRAC_PI_2, TAU};

use scene::geometry::{Point, Rect, clamp, to_f64, unit_vector};
use scene::{Actor, ActorId, Scene, Shape, TreeNode, TreePanel};

use super::label_writer::NAME_GAP;
use super::outline::Capacity;
use super::queue::{self, Occupant};
use super::regions::ServerRegion;
use crate::layout::cell::Axis;
use crate::layout::{Anchor, name};
use crate::shapes::client_box;

const MARGIN: f64 = 8.0;
/// The padding inside the tinted area.
const PADDING: f64 = 12.0;
/// The height of a card above the leaves, and the minimum distance between two rows of them.
pub(super) const UPPER_CARD: f64 = 28.0;
const ROW_PITCH_MIN: f64 = 44.0;
/// The height of the label below a client: its role, a bar and a line. Few clients get another line.
const LABEL_HEIGHT: f64 = 50.0;
const TALL_LABEL_HEIGHT: f64 = 65.0;
/// The height of the heading of the servers, and of each line of their status.
pub(super) const TEXT_LINE: f64 = 16.0;
/// The width of a client's column: the minimum and the maximum.
const COLUMN_MIN: f64 = 100.0;
const COLUMN_MAX: f64 = 260.0;
/// A wide stage, such as a thumbnail, keeps its columns down to this zoom.
const WIDE_ZOOM_MIN: f64 = 0.8;
/// The minimum height of a client's row.
const ROW_MIN: f64 = 40.0;
/// The height above the rows of clients.
const HEADER_HEIGHT: f64 = 132.0;
/// From this width on, the servers take the room of a tree that has only its root.
const BARE_WIDTH_MIN: f64 = 700.0;

/// The place of a server or a client.
#[derive(Clone, Copy)]
pub(super) struct ActorPosition {
    pub(super) id: ActorId,
    pub(super) centre: Point,
    pub(super) radius: f64,
    /// The area of the label, which is empty for a server.
    pub(super) label: Rect,
}

impl ActorPosition {
    /// The box around the body of a client.
    pub(super) fn card(&self) -> Rect {
        client_box(self.centre, self.radius)
    }
}

pub(super) struct Frame {
    pub(super) zoom: f64,
    /// Whether each client has a column or a row.
    pub(super) axis: Axis,
    /// The corners of the tinted area, clockwise.
    pub(super) corners: Vec<Point>,
    /// The area of the servers, with their heading and status.
    pub(super) group: Rect,
    pub(super) servers: Vec<ActorPosition>,
    /// Whether they are enlarged, because the tree has little but its root.
    pub(super) is_bare: bool,
    /// The regions of the servers, if a partition divides them.
    pub(super) regions: Vec<ServerRegion>,
    /// The clients in the order of the queue, and any other node outside the service.
    pub(super) clients: Vec<ActorPosition>,
    /// The old sessions, each with the index of its node. They stand among the clients.
    pub(super) old_sessions: Vec<(usize, ActorPosition)>,
    /// The distance between two columns.
    pub(super) pitch: f64,
    /// The area of the cards above the leaves, and the middle of its rows.
    pub(super) upper: Rect,
    pub(super) middle: f64,
    /// The row or column of the leaves.
    pub(super) leaves: Rect,
    /// The height of a leaf, if there is space.
    pub(super) leaf_height: f64,
}

/// The nodes to place, and the size of the stage in layout units.
struct Request {
    servers: Vec<ActorId>,
    /// The client of each column.
    clients: Vec<ActorId>,
    /// Whether the tree has little but its root.
    is_bare: bool,
    size: Point,
    zoom: f64,
    leaf_height: f64,
    label_height: f64,
    /// The part of that height which is for display names.
    name_height: f64,
    has_named_server: bool,
}

impl Frame {
    pub(super) fn new(scene: &Scene, panel: &TreePanel, stage: Point) -> Self {
        let is_inside = |actor: &&Actor| actor.shape == Shape::Server;
        let servers: Vec<ActorId> = scene.actors.iter().filter(is_inside).map(|it| it.id).collect();
        let outside: Vec<&Actor> = scene.actors.iter().filter(|it| !is_inside(it)).collect();
        let occupants = queue::arrange(panel, &outside);
        let count = to_f64(occupants.len());
        let zoom_within = |least: Point, preferred: Point| {
            let ratio = |size: Point| (stage.x / size.x).min(stage.y / size.y);
            ratio(least).min(ratio(preferred).max(1.0))
        };
        let width = (count * COLUMN_MIN + 2.0 * (MARGIN + PADDING)).max(460.0);
        // Few clients leave room for a larger picture.
        let preferred = if count <= 3.0 {
            Point::new(760.0, 385.0)
        } else {
            Point::new(width.max(900.0), 420.0)
        };
        let narrowest = width.max(stage.x.min(preferred.x)) - 2.0 * (MARGIN + PADDING);
        let name_height = name_height(&outside, (narrowest / count.max(1.0)).min(COLUMN_MAX) - 4.0);
        let columns =
            zoom_within(Point::new(width, 330.0 + name_height), preferred.offset(0.0, name_height));
        let height = HEADER_HEIGHT + count.max(2.0) * ROW_MIN + 2.0 * MARGIN;
        let rows = zoom_within(Point::new(350.0, height), Point::new(400.0, height * 1.3));
        let is_wide = stage.y * 1.2 < stage.x && WIDE_ZOOM_MIN <= columns;
        let has_columns = is_wide || (rows.min(1.0) <= columns && stage.y < stage.x * 1.2);
        let zoom = if has_columns { columns } else { rows };
        let has_bars_on_cards = !panel.style.gauge.is_empty();
        let has_tall_labels = count <= 3.0 && !has_bars_on_cards;
        let label_height = if has_tall_labels { TALL_LABEL_HEIGHT } else { LABEL_HEIGHT };
        // A key without an owner needs no place above a client, so a few leave the servers their room.
        let is_plain = |node: &TreeNode| {
            node.owner.is_none()
                && node.old_session.is_none()
                && node.parent.is_none_or(|parent| parent == 0)
        };
        let has_few_keys =
            has_bars_on_cards && panel.nodes.len() <= 4 && panel.nodes.iter().all(is_plain);
        let request = Request {
            servers,
            clients: occupants.iter().map(|occupant| occupant.actor).collect(),
            is_bare: panel.nodes.len() <= 1 || has_few_keys,
            size: Point::new(stage.x / zoom, stage.y / zoom),
            zoom,
            leaf_height: if has_bars_on_cards { 60.0 } else { 46.0 },
            label_height: label_height + name_height,
            name_height,
            has_named_server: scene.actors.iter().filter(is_inside).any(Actor::is_named),
        };
        let mut frame = if has_columns { request.columns() } else { request.rows() };
        frame.occupy(scene, &occupants);
        frame
    }

    /// Divides the columns among the clients and the old sessions.
    fn occupy(&mut self, scene: &Scene, occupants: &[Occupant]) {
        for (position, occupant) in std::mem::take(&mut self.clients).into_iter().zip(occupants) {
            // A client that a lesson has yet to introduce keeps its place.
            if scene.actor(position.id).is_none_or(|actor| actor.is_hidden) {
                continue;
            }
            match occupant.old_node {
                Some(node) => self.old_sessions.push((node, position)),
                None => self.clients.push(position),
            }
        }
    }

    /// The clients, then the old sessions.
    pub(super) fn occupants(&self) -> impl Iterator<Item = &ActorPosition> {
        self.clients.iter().chain(self.old_sessions.iter().map(|(_, position)| position))
    }

    /// The column of the client or the old session that owns a node.
    pub(super) fn owner(&self, panel: &TreePanel, node: &TreeNode) -> Option<&ActorPosition> {
        let Some(session) = node.old_session else {
            return self.client(panel.watchers.get(node.owner? as usize)?.actor);
        };
        let is_its_session = |(other, _): &&(usize, ActorPosition)| {
            panel.nodes[*other].old_session.is_some_and(|old| old.id == session.id)
        };
        self.old_sessions.iter().find(is_its_session).map(|(_, position)| position)
    }

    /// The strip between a client and the service, which its lines have to pass.
    pub(super) fn gate(&self, client: &ActorPosition) -> Rect {
        let card = self.axis.rect(client.card());
        let top = self.axis.rect(self.leaves).bottom();
        self.axis.rect(Rect { y: top, height: card.y - top, ..card })
    }

    /// How many cards fit.
    pub(super) fn capacity(&self) -> Capacity {
        let count = |length: f64, each: f64| {
            (1..64).take_while(|count| to_f64(*count) * each <= length).count().max(1)
        };
        let leaves = match self.axis {
            Axis::Columns => count(self.leaves.width, 96.0),
            Axis::Rows => count(self.leaves.height, ROW_MIN),
        };
        Capacity {
            upper_rows: count(self.upper.height, ROW_PITCH_MIN).max(2),
            // Each has room for a name as long as `election/`, and for the gap after it.
            upper_row: count(self.upper.width + 8.0, 83.0).max(2),
            leaves: leaves.max(self.occupants().count() + 1),
        }
    }

    /// A label is centred below its client, or begins beside it.
    pub(super) const fn label_anchor(&self) -> Anchor {
        match self.axis {
            Axis::Columns => Anchor::Middle,
            Axis::Rows => Anchor::Start,
        }
    }

    pub(super) fn client(&self, id: ActorId) -> Option<&ActorPosition> {
        self.clients.iter().find(|position| position.id == id)
    }

    pub(super) fn server(&self, id: ActorId) -> Option<&ActorPosition> {
        self.servers.iter().find(|position| position.id == id)
    }
}

/// The height of the longest display name in a column of this width.
fn name_height(clients: &[&Actor], width: f64) -> f64 {
    let lines = clients.iter().map(|client| name::lines(&client.display_name, width, 2).0.len());
    match lines.max() {
        None | Some(0) => 0.0,
        Some(lines) => to_f64(lines) * name::LINE_MIN + NAME_GAP,
    }
}

impl Request {
    /// The tree above a row of clients.
    fn columns(&self) -> Frame {
        let (size, count) = (self.size, to_f64(self.clients.len()));
        let (left, right) = (MARGIN + PADDING, size.x - MARGIN - PADDING);
        // The tree is as high as it would be on a stage without the names.
        let height = size.y - self.name_height;
        let radius = if height < 380.0 { 25.0 } else { 29.0 };
        let label_top = size.y - self.label_height - 2.0;
        let client_y = label_top - 7.0 - radius * 0.74;
        let bottom = match self.clients.is_empty() {
            true => size.y - MARGIN,
            false => client_y - radius * 0.74 - clamp(height * 0.6 - 174.0, 30.0, 90.0),
        };
        let leaves_top = bottom - PADDING - self.leaf_height;
        let pitch = ((right - left) / count.max(1.0)).min(COLUMN_MAX);
        let middle = f64::midpoint(left, right);
        let position = |(index, id): (usize, &ActorId)| {
            let x = middle + (to_f64(index) - (count - 1.0) / 2.0) * pitch;
            let label = Rect::new(x - pitch / 2.0 + 2.0, label_top, pitch - 4.0, self.label_height);
            ActorPosition { id: *id, centre: Point::new(x, client_y), radius, label }
        };
        let (top, end) = (MARGIN / 2.0, size.x - MARGIN);
        let corners = [(MARGIN, top), (end, top), (end, bottom), (MARGIN, bottom)];
        // A wide stage has room for the servers to move apart in a partition.
        let needed = to_f64(self.servers.len()) * 21.0 + 16.0;
        let mut width = clamp(needed.max(size.x * 0.23), 168.0, 210.0);
        if self.has_named_server {
            width = clamp(size.x * 0.36, width, 320.0);
        }
        // If the servers can spare it, the branches get more room to pass below them.
        let room = leaves_top - top - 26.0;
        let is_bare = self.is_bare && BARE_WIDTH_MIN <= size.x;
        let group = if is_bare {
            Rect::new(left, top + 6.0, size.x * 0.36, bottom - top - PADDING - 6.0)
        } else {
            Rect::new(left, top + 6.0, width, clamp(room - 12.0, 130.0, 170.0).min(room))
        };
        let (upper_left, upper_top) = (group.right() + PADDING, top + 10.0);
        let leaves_left = if is_bare { upper_left } else { left };
        Frame {
            zoom: self.zoom,
            axis: Axis::Columns,
            corners: corners.map(|(x, y)| Point::new(x, y)).to_vec(),
            group,
            servers: self.server_positions(group, if is_bare { 1.5 } else { 1.0 }),
            is_bare,
            regions: Vec::new(),
            clients: self.clients.iter().enumerate().map(position).collect(),
            old_sessions: Vec::new(),
            pitch,
            upper: Rect::new(upper_left, upper_top, right - upper_left, leaves_top - upper_top),
            middle,
            leaves: Rect::new(leaves_left, leaves_top, right - leaves_left, self.leaf_height),
            leaf_height: self.leaf_height,
        }
    }

    /// The root and the servers at the top, and below them the leaves beside a column of clients.
    fn rows(&self) -> Frame {
        let (size, count) = (self.size, to_f64(self.clients.len()));
        let (left, top, end, low) =
            (MARGIN / 2.0, MARGIN / 2.0, size.x - MARGIN / 2.0, size.y - 4.0);
        let edge = size.x * 0.42;
        let leaves =
            Rect::new(left + 26.0, HEADER_HEIGHT, edge - left - 34.0, low - 6.0 - HEADER_HEIGHT);
        let pitch = (leaves.height / count.max(1.0)).min(104.0);
        let radius = clamp(pitch * 0.42, 18.0, 21.0);
        let client_x = size.x * 0.545 + radius;
        let position = |(index, id): (usize, &ActorId)| {
            let y = leaves.y + (to_f64(index) + 0.5) * pitch;
            let (x, height) = (
                client_x + 1.2 * radius + 6.5,
                (pitch - 3.0).min(TALL_LABEL_HEIGHT + 11.0 + self.name_height),
            );
            let label = Rect::new(x, y - height / 2.0, size.x - x - 3.0, height);
            ActorPosition { id: *id, centre: Point::new(client_x, y), radius, label }
        };
        let header_bottom = HEADER_HEIGHT - 4.0;
        let corners = [
            (left, top),
            (end, top),
            (end, header_bottom),
            (edge, header_bottom),
            (edge, low),
            (left, low),
        ];
        let group_left = size.x * 0.5;
        let group =
            Rect::new(group_left, top + 5.0, end - 8.0 - group_left, header_bottom - top - 9.0);
        let upper =
            Rect::new(left + 8.0, top + 10.0, group_left - left - 20.0, header_bottom - top - 10.0);
        Frame {
            zoom: self.zoom,
            axis: Axis::Rows,
            corners: corners.map(|(x, y)| Point::new(x, y)).to_vec(),
            group,
            servers: self.server_positions(group, 1.0),
            is_bare: false,
            regions: Vec::new(),
            clients: self.clients.iter().enumerate().map(position).collect(),
            old_sessions: Vec::new(),
            pitch,
            upper,
            middle: leaves.centre().x,
            leaves,
            leaf_height: self.leaf_height,
        }
    }

    /// A polygon between the heading and the status, or a zigzag if that is too low for one.
    /// `scale` raises the limits on the size of the servers.
    fn server_positions(&self, group: Rect, scale: f64) -> Vec<ActorPosition> {
        let count = self.servers.len();
        // Names stand below the servers, and above them unless only one is at the top.
        let name = if self.has_named_server { TEXT_LINE } else { 0.0 };
        let above = TEXT_LINE + if count <= 3 { 0.0 } else { name };
        let below = TEXT_LINE * to_f64(status_lines(group)) + name;
        let height = group.height - above - below - 8.0;
        let area = Rect::new(group.x, group.y + above + 4.0, group.width, height);
        let is_polygon = count <= 3 || (count <= 5 && 84.0 <= area.height);
        let radius = clamp(area.height / 5.0, 13.0, scale * if count <= 3 { 19.0 } else { 14.0 });
        let inset = Point::new(radius + if count <= 3 { 14.0 } else { 3.0 }, radius + 2.0);
        let half = Point::new(area.width / 2.0 - inset.x, (area.height / 2.0 - inset.y).max(0.0));
        let half = if count <= 3 { Point::new(half.x.min(56.0 * scale), half.y) } else { half };
        let reach = if is_polygon { half.x } else { 1.5 * radius };
        let offsets = if is_polygon { polygon(count) } else { zigzag(count) };
        let position = |(id, offset): (&ActorId, Point)| {
            let centre = area.centre().offset(offset.x * half.x, offset.y * half.y.min(reach));
            ActorPosition { id: *id, centre, radius, label: Rect::square(centre, 0.0) }
        };
        self.servers.iter().zip(offsets).map(position).collect()
    }
}

/// The number of lines of status that fit below the servers.
pub(super) fn status_lines(group: Rect) -> usize {
    if group.height < 130.0 { 1 } else { 2 }
}

/// The corners of a polygon, clockwise from the lower left, stretched to reach from -1 to 1.
pub(super) fn polygon(count: usize) -> Vec<Point> {
    let corner =
        |index: usize| unit_vector(FRAC_PI_2 + (to_f64(index) + 0.5) * TAU / to_f64(count));
    let corners: Vec<Point> = (0..count).map(corner).collect();
    let stretch = |value: f64, of: fn(&Point) -> f64| {
        let min = corners.iter().map(of).fold(f64::MAX, f64::min);
        let max = corners.iter().map(of).fold(f64::MIN, f64::max);
        if max - min < 0.01 { 0.0 } else { (value - min) / (max - min) * 2.0 - 1.0 }
    };
    corners
        .iter()
        .map(|at| Point::new(stretch(at.x, |it| it.x), stretch(at.y, |it| it.y)))
        .collect()
}

/// Points from left to right, alternately at the bottom and at the top.
pub(super) fn zigzag(count: usize) -> Vec<Point> {
    let point = |index: usize| {
        let y = if index.is_multiple_of(2) { 1.0 } else { -1.0 };
        Point::new(to_f64(index) / to_f64(count - 1) * 2.0 - 1.0, y)
    };
    (0..count).map(point).collect()
}
