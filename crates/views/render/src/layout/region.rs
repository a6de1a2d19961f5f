//! The shaded area that groups the nodes of a quorum.

use std::rc::Rc;

use scene::geometry::Rect;
use scene::{ActorId, Scene};

use super::{Layout, Placement};

/// The padding between a node and the edge of the shading.
const PADDING: f64 = 5.0;

/// A shaded area behind some nodes and the links between them.
#[derive(Clone, Debug, PartialEq)]
pub struct Region {
    /// The areas behind the nodes.
    pub areas: Vec<Rect>,
    /// The [`super::Route::outline`] of each link, to be drawn as a wide line.
    pub channels: Vec<Rc<str>>,
}

/// Shades the members of a quorum. Neighbours in a tier share one area; links join all others.
pub(super) fn quorum(scene: &Scene, layout: &Layout) -> Option<Region> {
    let is_member = |node: &Placement| scene.actor(node.id).is_some_and(|actor| actor.in_quorum);
    let mut region = Region { areas: Vec::new(), channels: Vec::new() };
    let mut previous: Option<(usize, ActorId)> = None;
    for (index, node) in layout.placements.iter().enumerate().filter(|(_, node)| is_member(node)) {
        let area = if scene.has_tiers() { node.frame } else { node.bounds() }.inflated(PADDING);
        let is_next = scene.has_tiers()
            && previous.is_some_and(|(last, id)| {
                last + 1 == index && !scene.partition.separates(id, node.id)
            });
        if let Some(shared) = region.areas.last_mut().filter(|_| is_next) {
            *shared = shared.union(&area);
        } else {
            region.areas.push(area);
            let reached = previous.filter(|(_, last)| !scene.partition.separates(*last, node.id));
            let link = reached.and_then(|(_, last)| layout.route(last, node.id));
            region.channels.extend(link.map(|route| route.outline()));
        }
        previous = Some((index, node.id));
    }
    previous.map(|_| region)
}
