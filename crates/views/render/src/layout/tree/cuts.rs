//! The cuts of a tree: a wall before each client that reaches no server, and whom a line that the user
//! draws would cut off.

use scene::geometry::{Point, Rect};
use scene::{ActorId, Prominence, Scene};

use super::frame::{ActorPosition, Frame};
use super::{LineKind, TreeLayout, TreeLine};
use crate::layout::{Layout, Route, partition};

/// The length of a client's wall, if its column is wide enough.
const WALL_LENGTH: f64 = 124.0;

/// Whether a node outside the service is cut off from all of its servers.
pub(super) fn is_cut_off(scene: &Scene, frame: &Frame, client: ActorId) -> bool {
    frame.servers.iter().all(|server| scene.is_cut(client, server.id))
}

/// The walls of the clients.
pub(super) fn walls(scene: &Scene, frame: &Frame) -> Vec<TreeLine> {
    let half = WALL_LENGTH.min(frame.pitch - 12.0) / 2.0;
    let wall = |client: &ActorPosition| {
        let middle = frame.axis.point(wall_centre(frame, client));
        let [start, end] = [-half, half].map(|along| frame.axis.point(middle.offset(along, 0.0)));
        TreeLine {
            key: format!("cut-{}", client.id),
            kind: LineKind::Wall,
            route: partition::zigzag(start, end),
            prominence: Prominence::Normal,
            tone: scene::Tone::Plain,
            link: None,
        }
    };
    frame.clients.iter().filter(|client| is_cut_off(scene, frame, client.id)).map(wall).collect()
}

/// Halfway between a client and the tinted area, which reaches beyond the leaves.
fn wall_centre(frame: &Frame, client: &ActorPosition) -> Point {
    let centre = frame.axis.rect(frame.gate(client)).centre();
    frame.axis.point(centre.offset(0.0, 4.0))
}

impl TreeLayout {
    /// The nodes that a stroke cuts off. `is_before` tells on which side of it a point is.
    ///
    /// The servers stand in a corner only for lack of room, so a line between two clients says
    /// nothing about them, nor one between two servers about the clients.
    pub fn cut_off_by(
        &self,
        layout: &Layout,
        stroke: &[Point],
        is_before: impl Fn(Point) -> bool,
    ) -> Vec<ActorId> {
        let smaller_group = |ids: &[ActorId]| {
            let is_before =
                |id: &ActorId| layout.placement(*id).is_some_and(|node| is_before(node.centre));
            let (before, after): (Vec<ActorId>, Vec<ActorId>) =
                ids.iter().copied().partition(is_before);
            if before.len() <= after.len() { before } else { after }
        };
        let stroke = Route::new(stroke.to_vec());
        let servers = smaller_group(&self.servers);
        if stroke.crosses(&self.server_area) && !servers.is_empty() {
            return servers;
        }
        let is_crossed = |(_, gate): &&(ActorId, Rect)| stroke.crosses(gate);
        let crossed: Vec<ActorId> =
            self.gates.iter().filter(is_crossed).map(|(id, _)| *id).collect();
        if crossed.is_empty() { smaller_group(&self.clients) } else { crossed }
    }
}
