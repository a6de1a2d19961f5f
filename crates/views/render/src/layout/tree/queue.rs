//! The order of the columns. Each belongs to a client or to an old session, and those that own a node
//! stand in the order of their nodes, which in an election or a lock is the order of the queue.

use scene::{Actor, ActorId, Group, Order, TreeChange, TreeNode, TreePanel};

/// Whom a column belongs to.
#[derive(Clone, Copy)]
pub(super) struct Occupant {
    /// A node outside the service.
    pub(super) actor: ActorId,
    /// For an old session of that client, the index of the session's node.
    pub(super) old_node: Option<usize>,
}

#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum Position {
    BeforeQueue,
    /// With the index of the node.
    InQueue(usize),
    AfterQueue,
    NoClient,
}

/// The columns for the nodes outside the service, which come in the order of their names.
///
/// The queue has no gaps, so that each watch reaches a neighbour. A client without a place in it
/// stays on its side of the head: a leader that has left does not move, and neither does a client
/// that has yet to join. One whose old session has taken its place waits at the end.
pub(super) fn arrange(panel: &TreePanel, actors: &[&Actor]) -> Vec<Occupant> {
    let old = old_sessions(panel);
    let candidates = actors.iter().filter_map(|actor| Some((place(panel, actor.id)?, actor.id)));
    let head = candidates.min().map(|(_, id)| id);
    let position = |actor: &Actor| match place(panel, actor.id) {
        Some(node) => Position::InQueue(node),
        None if actor.group != Group::Client => Position::NoClient,
        None if old.iter().any(|(_, client)| *client == actor.id) => Position::AfterQueue,
        None if head.is_some_and(|head| actor.id < head) => Position::BeforeQueue,
        None => Position::AfterQueue,
    };
    let mut columns = Vec::new();
    for actor in actors {
        columns.push((position(actor), Occupant { actor: actor.id, old_node: None }));
    }
    for &(node, actor) in &old {
        columns.push((Position::InQueue(node), Occupant { actor, old_node: Some(node) }));
    }
    columns.order_by(|(a, _), (b, _)| a.cmp(b));
    columns.into_iter().map(|(_, occupant)| occupant).collect()
}

/// The index of the node that gives a client its place.
fn place(panel: &TreePanel, client: ActorId) -> Option<usize> {
    let (owner, _) = (0..).zip(&panel.watchers).find(|(_, watcher)| watcher.actor == client)?;
    latest(panel, |node| node.owner == Some(owner) && node.old_session.is_none())
}

/// For each old session, the index of the node that gives it its place, and its client.
fn old_sessions(panel: &TreePanel) -> Vec<(usize, ActorId)> {
    let place = |(index, node): (usize, &TreeNode)| {
        let session = node.old_session?;
        let client = panel.watchers.get(node.owner? as usize)?.actor;
        let is_of_session =
            |other: &TreeNode| other.old_session.is_some_and(|old| old.id == session.id);
        (latest(panel, is_of_session) == Some(index)).then_some((index, client))
    };
    panel.nodes.iter().enumerate().filter_map(place).collect()
}

/// Of several nodes, the index of the latest in a queue.
fn latest(panel: &TreePanel, is_owned: impl Fn(&TreeNode) -> bool) -> Option<usize> {
    let owned = panel.nodes.iter().enumerate().filter(|(_, node)| is_owned(node));
    // A candidate may own other sequential nodes, which must not move it out of the election.
    let latest = owned.max_by_key(|(_, node)| {
        (node.sequential, node.change != TreeChange::Deleted, is_in_queue(panel, node))
    });
    latest.map(|(index, _)| index)
}

/// The parent of a queue is highlighted.
fn is_in_queue(panel: &TreePanel, node: &TreeNode) -> bool {
    node.parent.is_some_and(|parent| panel.nodes[parent as usize].highlighted)
}

/// Whether a node has to leave its owner's column to another, which is in a queue.
pub(super) fn yields_column(panel: &TreePanel, node: &TreeNode) -> bool {
    let mut of_owner = panel.nodes.iter().filter(|other| other.owner == node.owner);
    !is_in_queue(panel, node) && of_owner.any(|other| is_in_queue(panel, other))
}
