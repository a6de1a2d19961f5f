//! The key tree panel: one member's keys grouped by prefix, and the clients that own or watch them.
//!
//! etcd's key space is flat. The tree groups keys by the prefix up to their last `/`, and by
//! watched prefixes. Siblings are sorted by create revision, which is the order of a lock queue.

mod candidacy;
mod cards;
mod clients;
mod outline;

use cards::CardBuilder;
use etcd::Member;
use outline::Outline;
use protocol::NodeId;
use scene::{TreePanel, TreeShape, TreeStyle};
use sim::World;
use system_api::Cluster;

use crate::node_view;
use crate::nodes::Nodes;
use crate::observations::Observations;

const STYLE: TreeStyle = TreeStyle {
    service: "etcd cluster",
    is_list: true,
    with_logs: true,
    shapes: &[(TreeShape::Dashed, "has a lease"), (TreeShape::Dotted, "not a key")],
    sequential: "",
    highlighted: "the holder's key",
    gauge: "TTL left on the leader",
    notification: "event",
    server_noun: "member",
    session_noun: "lease",
};

/// The tree of the selected member if it is running, else of the member with the highest revision.
pub(crate) fn panel(
    world: &World<Cluster>,
    observed: &Observations,
    selected: Option<u8>,
) -> TreePanel {
    let rank = |(id, member): &(NodeId, &Member)| {
        let (revision, raft) = (member.store().revision(), member.raft());
        (Some(id.0) == selected, revision, raft.term(), raft.is_leader(), u8::MAX - id.0)
    };
    let empty = TreePanel {
        style: &STYLE,
        title: "Keys".to_owned(),
        summary: "No member is running.".to_owned(),
        server: 0,
        servers: world.members().map(|(id, _)| id.0).collect(),
        nodes: Vec::new(),
        watchers: clients::cards(world, observed, &Outline(Vec::new())),
        watches: Vec::new(),
        notification_count: observed.events_sent,
    };
    let Some((id, shown)) = world.members().max_by_key(rank) else { return empty };
    let arrows = clients::arrows(world);
    let cards = CardBuilder::new(world, observed, shown);
    let mut deletions = clients::wakeups(world, observed);
    deletions.extend(clients::departures(observed, shown.store()));
    let outline = Outline::new(shown.store(), cards.other_stores(), &arrows, &deletions);
    let mut nodes: Vec<_> = outline.0.iter().map(|row| cards.card(row)).collect();
    // The latest keys are those of the cluster. Only a chosen copy needs a name.
    nodes[0].note = match selected == Some(id.0) {
        true => format!("on {}, rev {}", world.display_name(id), shown.store().revision()),
        false => format!("rev {}", shown.store().revision()),
    };
    TreePanel {
        title: format!("Keys on {}", world.display_name(id)),
        summary: summary(world, shown),
        server: id.0,
        nodes,
        watchers: clients::cards(world, observed, &outline),
        watches: arrows.iter().filter_map(|arrow| arrow.to_tree_watch(&outline)).collect(),
        ..empty
    }
}

fn summary(world: &World<Cluster>, shown: &Member) -> String {
    let store = shown.store();
    let compacted = match store.compacted() {
        0 => String::new(),
        revision => format!(", compacted at {revision}"),
    };
    let revision = format!("Revision {}{compacted}.", store.revision());
    [vec![revision], node_view::holder_summaries(world)].concat().join(" ")
}
