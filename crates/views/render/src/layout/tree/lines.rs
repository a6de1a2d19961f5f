//! The lines of a tree: branches, the lines to owners, watch arrows, and the links between actors.
//!
//! The lines between the leaves and the clients are computed for a layout in columns, and
//! transposed for rows.

use scene::geometry::{Point, Rect, to_f64};
use scene::{
    ActorId, Connection, LinkState, Order, Prominence, Scene, Subject, Tone, TreeChange, TreePanel,
};

use super::cuts::is_cut_off;
use super::frame::{ActorPosition, Frame};
use super::outline::{Item, Row};
use super::passage::Passage;
use super::{LineKind, TreeCard, TreeLine, TreeText};
use crate::layout::cell::Axis;
use crate::layout::route::{Routes, curve, rounded};
use crate::layout::{Anchor, Route};
use crate::measure::Face;

/// The distance between the end of an arrow and its card or client.
const CLEARANCE: f64 = 5.0;
/// Clients that are closer than this have no room for an arrow between them.
const SIDE_PITCH_MIN: f64 = 120.0;

/// A tree whose cards are placed.
pub(super) struct Wiring<'a> {
    pub(super) scene: &'a Scene,
    pub(super) panel: &'a TreePanel,
    pub(super) frame: &'a Frame,
    pub(super) outline: &'a [Item],
    /// One for each item of the outline.
    pub(super) cards: &'a [TreeCard],
}

/// The watches of one client on one node, which share an arrow.
struct Arrow<'a> {
    position: &'a ActorPosition,
    card: usize,
    kind: LineKind,
    /// The ids of the notifications in flight.
    packets: Vec<&'a String>,
}

impl Wiring<'_> {
    pub(super) fn branches(&self) -> Vec<TreeLine> {
        let passage = self.passage();
        let branch = |(item, card): (&Item, &TreeCard)| {
            let above = self.cards[item.parent?].bounds;
            let points = match (item.row, self.frame.axis) {
                (Row::Leaves, Axis::Rows) => {
                    self.branch_along_stem(item, above, card.bounds, &passage)
                }
                (Row::Leaves, Axis::Columns) => {
                    self.branch_to_leaf(item, above, card.bounds, &passage)
                }
                (Row::Upper(_), _) => self.curved_branch(item, above, card.bounds),
            };
            let is_broken =
                item.skips_levels || 0 < item.folded || card.change == TreeChange::Deleted;
            Some(TreeLine {
                key: format!("branch-{}", card.key),
                kind: if is_broken { LineKind::BrokenBranch } else { LineKind::Branch },
                route: Route::new(points),
                prominence: card.prominence,
                tone: Tone::Plain,
                link: None,
            })
        };
        self.outline.iter().zip(self.cards).filter_map(branch).collect()
    }

    fn passage(&self) -> Passage {
        let upper = self.outline.iter().zip(self.cards).filter(|(item, _)| item.row != Row::Leaves);
        Passage::new(self.frame, upper.map(|(_, card)| card.bounds).collect())
    }

    fn curved_branch(&self, item: &Item, above: Rect, below: Rect) -> Vec<Point> {
        let start = Point::new(above.centre().x, above.bottom());
        // A wide branch would rise into the corner of the servers, so it begins with a stem. Its
        // siblings share that, or it would cross them.
        let all = self.outline.iter().zip(self.cards);
        let mut siblings = all.filter(|(other, _)| other.parent == item.parent);
        let has_stem = siblings.any(|(_, sibling)| {
            Route::new(branch_curve(start, sibling.bounds, 0.0)).crosses(&self.frame.group)
        });
        branch_curve(start, below, if has_stem { self.frame.group.bottom() } else { 0.0 })
    }

    /// A branch that passed behind another card would seem to come from that one.
    fn branch_to_leaf(
        &self,
        item: &Item,
        above: Rect,
        leaf: Rect,
        passage: &Passage,
    ) -> Vec<Point> {
        let curved = self.curved_branch(item, above, leaf);
        if !passage.is_blocked(&curved, above) {
            return curved;
        }
        let mut points = passage.way_down(above, above.centre().x, 0.0, leaf.centre().x);
        points.push(Point::new(leaf.centre().x, leaf.y));
        rounded(points)
    }

    /// In rows, each parent has a stem of its own beside the leaves, the later ones farther out.
    fn branch_along_stem(
        &self,
        item: &Item,
        above: Rect,
        leaf: Rect,
        passage: &Passage,
    ) -> Vec<Point> {
        let leaves = self.outline.iter().filter(|other| other.row == Row::Leaves);
        let mut parents: Vec<_> = leaves.map(|other| other.parent).collect();
        parents.dedup();
        let rank = parents.iter().position(|parent| *parent == item.parent).unwrap_or(0);
        let stem = leaf.x - 22.0 * (to_f64(rank) + 2.0) / (to_f64(parents.len()) + 1.5);
        let mut points = passage.way_down(above, above.centre().x, 0.0, stem);
        points.extend([stem, leaf.x].map(|x| Point::new(x, leaf.centre().y)));
        rounded(points)
    }

    pub(super) fn owners(&self) -> Vec<TreeLine> {
        let axis = self.frame.axis;
        let line = |(item, card): (&Item, &TreeCard)| {
            if 0 < item.folded || card.change == TreeChange::Deleted {
                return None;
            }
            let node = &self.panel.nodes[item.node];
            let position = self.frame.owner(self.panel, node)?;
            let (above, below) = (axis.rect(card.bounds), axis.rect(position.card()));
            let start = Point::new(above.centre().x, above.bottom());
            let end = Point::new(below.centre().x, below.y);
            let y = f64::midpoint(start.y, end.y);
            let points = curve([start, Point::new(start.x, y), Point::new(end.x, y), end]);
            let is_down = self.scene.actor(position.id)?.lifecycle.is_down();
            let is_broken = node.old_session.is_some()
                || is_down
                || is_cut_off(self.scene, self.frame, position.id);
            let server = self.panel.watchers.get(node.owner? as usize)?.server;
            Some(TreeLine {
                key: format!("owner-{}", card.key),
                kind: if is_broken { LineKind::BrokenOwner } else { LineKind::Owner },
                route: Route::new(points.map(|at| axis.point(at)).collect()),
                prominence: card.prominence,
                tone: card.owner_tone.unwrap_or_default(),
                link: if is_broken { None } else { server.map(|server| (server, position.id)) },
            })
        };
        self.outline.iter().zip(self.cards).filter_map(line).collect()
    }

    /// The arrows, and the route of each notification that travels along one.
    pub(super) fn arrows(&self) -> (Vec<TreeLine>, Vec<(String, Route)>) {
        let (arrows, mut notifications) = (self.watches(), Vec::new());
        let mut line = |arrow: &Arrow<'_>| {
            let card = &self.cards[arrow.card];
            let route = self.arrow_route(arrow, &arrows);
            let has_fired = arrow.kind == LineKind::FiredWatch;
            let route = if has_fired { route.reversed() } else { route };
            notifications.extend(arrow.packets.iter().map(|id| ((*id).clone(), route.clone())));
            let client = self.scene.spotlight.prominence(&Subject::Actor(arrow.position.id));
            let prominence = match (client, card.prominence) {
                (Prominence::Highlighted, Prominence::Highlighted) => Prominence::Highlighted,
                (Prominence::Receded, Prominence::Receded) if !has_fired => Prominence::Receded,
                _ => Prominence::Normal,
            };
            let name = if has_fired { "fired" } else { "watch" };
            let key = format!("{name}-{}-{}", arrow.position.id, card.key);
            let tone = self.scene.client_tone(arrow.position.id).unwrap_or_default();
            TreeLine { key, kind: arrow.kind, route, prominence, tone, link: None }
        };
        let mut lines: Vec<TreeLine> = arrows.iter().map(&mut line).collect();
        lines.order_by_key(|line| line.kind == LineKind::FiredWatch);
        (lines, notifications)
    }

    fn watches(&self) -> Vec<Arrow<'_>> {
        let set = self.panel.watches.iter().map(|watch| {
            let has_fired = watch.notification.is_some();
            let kind = if has_fired { LineKind::FiredWatch } else { LineKind::Watch };
            (watch.watcher, watch.node, kind, watch.packet.as_ref())
        });
        let woken = (0..).zip(&self.panel.watchers).filter_map(|(index, watcher)| {
            Some((index, watcher.woken_by?, LineKind::FiredWatch, None))
        });
        let mut arrows: Vec<Arrow<'_>> = Vec::new();
        for (watcher, node, kind, packet) in set.chain(woken) {
            let card =
                self.outline.iter().position(|it| it.folded == 0 && it.node == node as usize);
            let Some((position, card)) = self.position(watcher).zip(card) else { continue };
            match arrows.iter_mut().find(|it| (it.position.id, it.card) == (position.id, card)) {
                Some(arrow) if kind == LineKind::FiredWatch => {
                    arrow.kind = kind;
                    arrow.packets.extend(packet);
                }
                Some(_) => {}
                None => {
                    arrows.push(Arrow {
                        position,
                        card,
                        kind,
                        packets: packet.into_iter().collect(),
                    });
                }
            }
        }
        arrows
    }

    /// From the client to the card. Arrows to one card fan out along its edge without crossing.
    fn arrow_route(&self, arrow: &Arrow<'_>, all: &[Arrow<'_>]) -> Route {
        let axis = self.frame.axis;
        let (bounds, client) = (self.cards[arrow.card].bounds, axis.rect(arrow.position.card()));
        let card = axis.rect(bounds);
        let offset = |position: &ActorPosition| axis.point(position.centre).x - card.centre().x;
        let side = if offset(arrow.position) < 0.0 { -1.0 } else { 1.0 };
        let start =
            Point::new(client.centre().x - side * client.width * 0.36, client.y - CLEARANCE);
        if self.outline[arrow.card].row != Row::Leaves {
            return self.route_past_leaves(start, bounds);
        }
        let rivals =
            all.iter().filter(|it| it.card == arrow.card).map(|it| offset(it.position) * side);
        let rivals: Vec<f64> = rivals.filter(|distance| 0.0 <= *distance).collect();
        let rank = rivals.iter().filter(|it| **it < offset(arrow.position) * side).count();
        let share = (to_f64(rank) + 1.0) / (to_f64(rivals.len()) + 1.0);
        let spread = if 2 < rivals.len() { share * 0.9 - 0.45 } else { 0.08 + 0.36 * share };
        let end =
            Point::new(card.centre().x + side * card.width * spread, card.bottom() + CLEARANCE);
        let is_neighbour = (0.5..1.5).contains(&(offset(arrow.position).abs() / self.frame.pitch));
        if axis == Axis::Columns && is_neighbour && SIDE_PITCH_MIN <= self.frame.pitch {
            // From its side, the arrow is longer and leaves room for the client's own messages.
            let x = client.centre().x - side * (client.width / 2.0 + CLEARANCE + 2.0);
            let start = Point::new(x, client.y + client.height * 0.45);
            let first = Point::new(start.x + (end.x - start.x) * 0.5, start.y - 4.0);
            let second = Point::new(end.x + side * 6.0, f64::midpoint(start.y, end.y));
            return Route::new(curve([start, first, second, end]).collect());
        }
        let (rise, run) = (start.y - end.y, (end.x - start.x).abs());
        let first = Point::new(start.x - side * (run * 0.3).min(rise * 0.7), start.y - rise * 0.5);
        let second = Point::new(end.x + side * run * 0.04, end.y + rise * (0.95 - 0.5 * share));
        Route::new(curve([start, first, second, end]).map(|at| axis.point(at)).collect())
    }

    /// From a client, whose position is given for columns, to a card above the leaves.
    fn route_past_leaves(&self, start: Point, card: Rect) -> Route {
        let Frame { axis, leaves, .. } = *self.frame;
        let (x, mut points) = match axis {
            Axis::Rows => {
                let (start, x) = (axis.point(start), leaves.right() + 14.0);
                (x, vec![start, Point::new(x, start.y)])
            }
            Axis::Columns => {
                let x = self.crossing(start.x, card.centre().x);
                (x, vec![start, Point::new(x, leaves.bottom() + 18.0)])
            }
        };
        // The branches have the middle of the card.
        let port_x = card.centre().x + (x - card.centre().x).signum() * card.width * 0.3;
        points.extend(self.passage().way_down(card, port_x, CLEARANCE, x).into_iter().rev());
        Route::new(rounded(points))
    }

    /// The place nearest to `x` at which a line can cross the row of leaves, preferably on the
    /// side of `goal`.
    fn crossing(&self, x: f64, goal: f64) -> f64 {
        let leaves =
            self.outline.iter().zip(self.cards).filter(|(item, _)| item.row == Row::Leaves);
        let leaves: Vec<Rect> = leaves.map(|(_, card)| card.bounds).collect();
        let Some(blocking) = leaves.iter().find(|it| (it.x - 4.0..it.right() + 4.0).contains(&x))
        else {
            return x;
        };
        let (edge, side) = if goal < x { (blocking.x, -1.0) } else { (blocking.right(), 1.0) };
        let gaps = leaves.iter().map(|it| if side < 0.0 { edge - it.right() } else { it.x - edge });
        let x = edge + side * gaps.filter(|gap| 0.0 < *gap).fold(32.0, f64::min) / 2.0;
        x.max(self.frame.leaves.x - 5.0)
    }

    /// The links among a few servers, the cut ones that no wall stands for, and those that carry a
    /// labelled message.
    pub(super) fn connections(&self, notifications: &[(String, Route)]) -> Vec<Connection> {
        let is_busy = |a: ActorId, b: ActorId| {
            let mut labelled = self.scene.packets.iter().filter(|packet| !packet.tag.is_empty());
            labelled.any(|packet| {
                [(a, b), (b, a)].contains(&(packet.from, packet.to))
                    && notifications.iter().all(|(id, _)| *id != packet.id)
            })
        };
        let is_small = self.frame.servers.len() <= 5;
        let has_wall = |id| self.scene.actor(id).is_some_and(|it| self.scene.is_isolated(it));
        let is_divided = !self.frame.regions.is_empty();
        let mut connections = self.scene.connections();
        connections.retain(|it| match [it.from, it.to].map(|id| self.frame.server(id).is_some()) {
            [true, true] if is_divided && self.scene.partition.separates(it.from, it.to) => false,
            [true, true] => {
                is_small || (it.fault.is_some() && !has_wall(it.from) && !has_wall(it.to))
            }
            _ if it.fault == Some(LinkState::Cut) => !self.has_wall_between(it.from, it.to),
            _ => is_busy(it.from, it.to) || it.fault == Some(LinkState::CutOneWay),
        });
        connections.iter().map(|it| Connection { usage: None, ..*it }).collect()
    }

    /// Whether the cut between a client and a server is part of one that is drawn already.
    fn has_wall_between(&self, a: ActorId, b: ActorId) -> bool {
        let has_own = |id| match self.frame.server(id) {
            Some(_) => self.scene.actor(id).is_some_and(|server| self.scene.is_isolated(server)),
            None => is_cut_off(self.scene, self.frame, id),
        };
        let is_divided = !self.frame.regions.is_empty();
        has_own(a) || has_own(b) || (is_divided && self.scene.partition.separates(a, b))
    }

    /// The routes of the links that are drawn or used. Those among servers are straight.
    pub(super) fn routes(&self, connections: &[Connection]) -> Routes {
        let Self { scene, panel, .. } = self;
        let drawn = connections.iter().map(|link| (link.from, link.to));
        let busy = scene.packets.iter().map(|packet| (packet.from, packet.to));
        let dropped = scene.dropped.map(|dropped| (dropped.from, dropped.to));
        let sessions =
            panel.watchers.iter().filter_map(|client| Some((client.actor, client.server?)));
        let mut routes = Routes::new();
        for (a, b) in drawn.chain(busy).chain(dropped).chain(sessions) {
            let (from, to) = if self.frame.client(a).is_some() { (a, b) } else { (b, a) };
            if let Some(client) = self.frame.client(from).filter(|_| !routes.contains_key(&(a, b)))
                && let Some(route) = self.link(client, to)
            {
                routes.insert((to, from), route.reversed());
                routes.insert((from, to), route);
            }
        }
        routes
    }

    /// From a client to the edge of the service, or over its neighbours to another client.
    fn link(&self, client: &ActorPosition, to: ActorId) -> Option<Route> {
        let Frame { axis, leaves, .. } = *self.frame;
        let body = axis.rect(client.card());
        let lane = f64::midpoint(axis.rect(leaves).bottom() + 12.0, body.y);
        if let Some(other) = self.frame.client(to).map(|other| axis.rect(other.card())) {
            let side = (other.x - body.x).signum() * body.width * 0.3;
            let (from, to) = (body.centre().x + side, other.centre().x - side);
            let points = [(from, body.y), (from + side, lane), (to - side, lane), (to, other.y)];
            return Some(Route::new(smooth(
                points.map(|(x, y)| axis.point(Point::new(x, y))).to_vec(),
            )));
        }
        self.frame.server(to)?;
        let ends = [body.y, axis.rect(leaves).bottom() + 1.0];
        Some(Route::new(ends.map(|y| axis.point(Point::new(body.centre().x, y))).to_vec()))
    }

    /// The label that explains the watch arrows, beside the last one that has space for it.
    pub(super) fn watch_label(&self, lines: &[TreeLine], links: &Routes) -> Option<TreeText> {
        let labels = |arrow: &TreeLine| {
            let at = arrow.route.point_at((arrow.route.length() / 2.0).min(56.0));
            [(4.0, -8.0), (-4.0, -8.0), (-4.0, 17.0), (4.0, 17.0)].map(|(x, y)| {
                let anchor = if x < 0.0 { Anchor::End } else { Anchor::Start };
                TreeText::new("watch".to_owned(), at.offset(x, y), anchor, Face::Note, Tone::Plain)
            })
        };
        let is_free = |label: &TreeText| {
            let area = label.bounds().inflated(1.0);
            let clients = self.frame.occupants().flat_map(|it| [it.card().inflated(8.0), it.label]);
            let mut boxes = self.cards.iter().map(|card| card.bounds).chain(clients);
            let mut routes = lines.iter().map(|line| &line.route).chain(links.values());
            boxes.all(|it| !it.overlaps(&area)) && routes.all(|it| !it.crosses(&area))
        };
        let pending =
            lines.iter().filter(|it| it.kind == LineKind::Watch && 70.0 < it.route.length());
        pending.rev().flat_map(labels).find(is_free)
    }

    fn position(&self, watcher: u32) -> Option<&ActorPosition> {
        self.frame.client(self.panel.watchers.get(watcher as usize)?.actor)
    }
}

/// A branch to the top of a card, which goes straight down to `fork_y` before it bends.
fn branch_curve(start: Point, card: Rect, fork_y: f64) -> Vec<Point> {
    let end = Point::new(card.centre().x, card.y);
    // The branch turns low, so that it passes below the servers and the rows between.
    let turn = end.y - ((end.y - start.y) * 0.5).min(24.0);
    let fork = Point::new(start.x, fork_y.min(turn).max(start.y));
    let bend = curve([fork, Point::new(start.x, turn + 6.0), Point::new(end.x, turn - 6.0), end]);
    let stem = (start.y < fork.y).then_some(start);
    stem.into_iter().chain(bend).collect()
}

/// Rounds the corners of a path, and keeps its ends (Chaikin's algorithm).
fn smooth(mut points: Vec<Point>) -> Vec<Point> {
    for _ in 0..3 {
        let cut =
            points.windows(2).flat_map(|ends| [0.25, 0.75].map(|it| ends[0].lerp(ends[1], it)));
        points = [points[0]].into_iter().chain(cut).chain(points.last().copied()).collect();
    }
    points
}
