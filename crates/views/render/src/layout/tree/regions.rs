//! A partition of a tree's servers: a tinted region for the servers of each side, and a wall between
//! them. Clients keep their places, and those without a quorum have the tint of their side.

use scene::geometry::{Point, Rect, to_f64};
use scene::{Actor, ActorId, Order, Prominence, QuorumVerdict, Scene, Side, Tone};

use super::frame::{ActorPosition, Frame, TEXT_LINE, polygon, zigzag};
use super::{LineKind, MarkKind, TreeLine, TreeMark, TreeText};
use crate::layout::{Anchor, partition};
use crate::measure::{self, Face};

/// The distance between two regions, in which their wall stands.
const GAP: f64 = 14.0;
const CORNER: f64 = 10.0;
/// The radii of a server in a region, the preferred one first.
const RADII: [f64; 5] = [19.0, 17.0, 15.0, 13.0, 11.0];
/// A region of this height has room for the count of its voters.
const TALL: f64 = 100.0;

/// The region of the servers on one side.
pub(super) struct ServerRegion {
    /// The index in [`scene::Partition::sides`].
    side: usize,
    pub(super) area: Rect,
}

/// Moves the servers into a region for each side, if a partition divides them and they fit.
pub(super) fn divide(scene: &Scene, frame: &mut Frame) {
    // Servers and sides keep their order from left to right, so that few have to pass another.
    let x_of = |id: &ActorId| frame.server(*id).map_or(0.0, |server| server.centre.x);
    let middle =
        |servers: &[ActorId]| servers.iter().map(x_of).sum::<f64>() / to_f64(servers.len());
    let servers_of = |side: &Side| -> Vec<ActorId> {
        let mut servers = side.actors.clone();
        servers.retain(|id| frame.server(*id).is_some());
        servers.order_by(|a, b| x_of(a).total_cmp(&x_of(b)));
        servers
    };
    let sides = scene.partition.sides.iter().map(servers_of).enumerate();
    let mut sides: Vec<_> = sides.filter(|(_, servers)| !servers.is_empty()).collect();
    if sides.len() < 2 {
        return;
    }
    sides.order_by(|(_, a), (_, b)| middle(a).total_cmp(&middle(b)));
    // The regions leave the heading above them, and one line of status below.
    let group = frame.group.inflated(6.0);
    let top = frame.group.y + TEXT_LINE + 3.0;
    let height = frame.group.bottom() - TEXT_LINE - 3.0 - top;
    // Even a single server needs the width of its heading.
    let weight = |servers: &[ActorId]| to_f64(servers.len()) + 4.0;
    let total: f64 = sides.iter().map(|(_, servers)| weight(servers)).sum();
    let room = group.width - GAP * to_f64(sides.len() - 1);
    let is_named = |server: &ActorPosition| scene.actor(server.id).is_some_and(Actor::is_named);
    let name_height = if frame.servers.iter().any(is_named) { TEXT_LINE } else { 0.0 };
    let mut x = group.x;
    let mut regions = Vec::new();
    let mut positions = Vec::new();
    for (side, servers) in &sides {
        let area = Rect::new(x, top, room * weight(servers) / total, height);
        // The regions matter more than the names, which do without their line if they have to.
        let Some(fitted) = fit(servers, area, name_height).or_else(|| fit(servers, area, 0.0))
        else {
            return;
        };
        positions.extend(fitted);
        regions.push(ServerRegion { side: *side, area });
        x = area.right() + GAP;
    }
    for server in &mut frame.servers {
        *server = positions.iter().copied().find(|it| it.id == server.id).unwrap_or(*server);
    }
    frame.regions = regions;
}

/// The largest servers that fit below the heading of a region, and above the line for their names.
fn fit(servers: &[ActorId], region: Rect, name_height: f64) -> Option<Vec<ActorPosition>> {
    let heading = TEXT_LINE * to_f64(heading_lines(region)) + 2.0;
    let height = region.height - heading - name_height;
    let area = Rect { y: region.y + heading, height, ..region };
    let count = servers.len();
    let offsets = if count <= 3 { polygon(count) } else { zigzag(count) };
    RADII.into_iter().find_map(|radius| {
        let distance_min = (3.0 * radius - 5.0).min(2.0 * radius + 12.0);
        let reach = |length: f64| (length / 2.0 - radius - 4.0).min(2.0 * radius);
        let half = Point::new(reach(area.width), reach(area.height));
        let position = |(id, offset): (&ActorId, &Point)| {
            let centre = area.centre().offset(offset.x * half.x, offset.y * half.y);
            ActorPosition { id: *id, centre, radius, label: Rect::square(centre, 0.0) }
        };
        let all: Vec<ActorPosition> = servers.iter().zip(&offsets).map(position).collect();
        let is_clear = |a: &ActorPosition| {
            all.iter().all(|b| a.id == b.id || distance_min <= a.centre.distance(b.centre))
        };
        (0.0 <= half.x.min(half.y) && all.iter().all(is_clear)).then_some(all)
    })
}

fn heading_lines(region: Rect) -> usize {
    if region.height < TALL { 1 } else { 2 }
}

/// What is drawn of a partition.
#[derive(Default)]
pub(super) struct Regions {
    pub(super) marks: Vec<TreeMark>,
    pub(super) headings: Vec<TreeText>,
    pub(super) walls: Vec<TreeLine>,
}

impl Regions {
    /// Empty unless [`divide`] has moved the servers.
    pub(super) fn new(scene: &Scene, frame: &Frame) -> Self {
        let mut regions = Self::default();
        if !frame.regions.is_empty() {
            regions.add_servers(scene, frame);
            regions.add_clients(scene, frame);
        }
        regions
    }

    fn add_servers(&mut self, scene: &Scene, frame: &Frame) {
        for (index, ServerRegion { side, area }) in frame.regions.iter().enumerate() {
            let side = &scene.partition.sides[*side];
            self.add_region(side, *area);
            self.headings.extend(heading(side, *area));
            if 0 < index {
                let x = area.x - GAP / 2.0;
                self.add_wall(Point::new(x, area.y), Point::new(x, area.bottom()));
            }
        }
    }

    /// Nothing changes for the clients of a quorum, so only the others are tinted.
    fn add_clients(&mut self, scene: &Scene, frame: &Frame) {
        let axis = frame.axis;
        let width = frame.pitch - 4.0;
        let cell = |client: &ActorPosition| {
            let content = axis.rect(client.card().inflated(8.0).union(&client.label));
            Rect { x: axis.point(client.centre).x - width / 2.0, width, ..content }
        };
        let side_of = |client: &ActorPosition| scene.partition.side_of(client.id);
        for run in frame.clients.chunk_by(|a, b| side_of(a) == side_of(b)) {
            if let Some(side) = side_of(&run[0]).filter(|_| lacks_quorum(scene, run[0].id)) {
                let area = cell(&run[0]).union(&cell(&run[run.len() - 1]));
                self.add_region(&scene.partition.sides[side], axis.rect(area));
            }
        }
    }

    fn add_region(&mut self, side: &Side, area: Rect) {
        let kind = MarkKind::Region(tone(side));
        self.marks.push(TreeMark { kind, actor: None, area, corner: CORNER });
    }

    fn add_wall(&mut self, start: Point, end: Point) {
        let route = partition::zigzag(start, end);
        let key = format!("wall-{}", self.walls.len());
        self.walls.push(TreeLine {
            key,
            kind: LineKind::Wall,
            route,
            prominence: Prominence::Normal,
            tone: Tone::Plain,
            link: None,
        });
    }
}

/// Whether a node is on a side whose servers are too few.
pub(super) fn lacks_quorum(scene: &Scene, id: ActorId) -> bool {
    let side = scene.partition.side_of(id).map(|side| &scene.partition.sides[side]);
    let quorum = side.and_then(|side| side.quorum.as_ref());
    quorum.is_some_and(|quorum| quorum.verdict != QuorumVerdict::Quorum)
}

fn tone(side: &Side) -> Tone {
    match side.quorum.as_ref().map(|quorum| quorum.verdict) {
        Some(QuorumVerdict::Quorum) => Tone::Good,
        Some(QuorumVerdict::OnlyPhase(_) | QuorumVerdict::NoQuorum) => Tone::Warning,
        None => Tone::Plain,
    }
}

/// The count of the voters above the verdict, as far as they fit.
fn heading(side: &Side, area: Rect) -> Vec<TreeText> {
    let Some(quorum) = &side.quorum else { return Vec::new() };
    let (have, all) = quorum.voters;
    let mut lines = vec![format!("{have} of {all}"), quorum.describe_verdict()];
    lines.retain(|line| measure::width(line, Face::Note) + 4.0 <= area.width);
    let omitted = lines.len().saturating_sub(heading_lines(area));
    let text = |(index, line): (usize, String)| {
        let at = Point::new(area.centre().x, area.y + to_f64(index + 1) * TEXT_LINE - 1.0);
        TreeText::new(line, at, Anchor::Middle, Face::Note, tone(side))
    };
    lines.into_iter().skip(omitted).enumerate().map(text).collect()
}
