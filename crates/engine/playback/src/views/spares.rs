//! Takes the servers out of a scene that are not part of the cluster.

use protocol::{NodeId, NodeSet};
use scene::{ActorId, Panel, Scene};

/// Moves these servers to [`Scene::spares`], and removes their links, messages and rows.
pub(super) fn remove(scene: &mut Scene, spares: NodeSet) {
    if spares.is_empty() {
        return;
    }
    let is_shown = |id: ActorId| !spares.contains(NodeId(id));
    (scene.actors, scene.spares) =
        std::mem::take(&mut scene.actors).into_iter().partition(|actor| is_shown(actor.id));
    scene.channels.retain(|(one, other)| is_shown(*one) && is_shown(*other));
    scene.links.retain(|link| is_shown(link.from) && is_shown(link.to));
    scene.packets.retain(|packet| is_shown(packet.from) && is_shown(packet.to));
    scene.backlogs.retain(|backlog| is_shown(backlog.from) && is_shown(backlog.to));
    for panel in &mut scene.panels {
        if let Panel::Log(logs) = panel {
            logs.edit_rows(&|rows| rows.retain(|row| is_shown(row.actor)));
        } else if let Panel::Table(table) = panel {
            table.rows.retain(|(id, _)| is_shown(*id));
        } else if let Panel::Quorum(quorum) = panel {
            for (_, nodes) in &mut quorum.others {
                nodes.retain(|id| is_shown(*id));
            }
            quorum.others.retain(|(_, nodes)| !nodes.is_empty());
        }
    }
}
