//! The logs of all servers, side by side.

use protocol::NodeId;
use raft::{Entry, Index, Raft, Role};
use scene::{FollowerProgress, LogCell, LogPanel, LogRow, Window};
use sim::World;
use system_api::Cluster;

use crate::has_raft::{HasRaft, disk, leader, log_of, server};
use crate::node_view::entry_cell;

/// The log panel.
pub fn log_panel<T: HasRaft>(world: &World<Cluster>, window: Window) -> LogPanel {
    let nodes = || T::servers(world.config()).iter();
    let last = nodes().map(|node| log_of::<T>(world, node).len()).max().unwrap_or(0);
    let first = LogPanel::first_column(window.log_first, last);
    let selected = window.selected.and_then(|id| server::<T>(world, NodeId(id)));
    let newest = || leader::<T>(world).map(|(_, raft)| raft);
    let leader = selected.filter(|raft| raft.is_leader()).or_else(newest);
    let rows = nodes().map(|node| row::<T>(world, node, first, leader)).collect();
    LogPanel {
        title: "Logs".to_owned(),
        first,
        last,
        wide: false,
        headers: Vec::new(),
        rows,
        earlier: None,
    }
}

/// See [`ReplicatedLog::discarded`](system_api::ReplicatedLog::discarded).
pub fn discarded<T: HasRaft>(world: &World<Cluster>, node: NodeId) -> Vec<LogCell> {
    let Some(raft) = server::<T>(world, node) else { return Vec::new() };
    let stored = &disk::<T>(world, node).log;
    let start = stored.common_prefix_len(raft.log()).max(stored.start()) + 1;
    let entries = (start..).zip(stored.range(start, start + LogPanel::COLUMNS_MAX - 1));
    entries.map(|(index, entry)| cell::<T>(world, index, &entry, Index(0))).collect()
}

fn cell<T: HasRaft>(
    world: &World<Cluster>,
    index: u64,
    entry: &Entry<T::Op>,
    commit: Index,
) -> LogCell {
    let text = match entry.op.as_ref().and_then(T::op_author) {
        Some(client) => format!("{}: {}", world.display_name(client), entry_cell::<T>(entry)),
        None => entry_cell::<T>(entry),
    };
    let (term, committed) = (entry.term.0, index <= commit.0);
    LogCell {
        index,
        term,
        term_name: term.to_string(),
        name: index.to_string(),
        text,
        committed,
        is_skipped: false,
    }
}

fn row<T: HasRaft>(
    world: &World<Cluster>,
    node: NodeId,
    first: u64,
    leader: Option<&Raft<T::Op>>,
) -> LogRow {
    let log = log_of::<T>(world, node);
    let server = server::<T>(world, node);
    let commit = server.map_or(Index(0), Raft::commit);
    let start = first.max(log.start() + 1);
    let cells = (start..).zip(log.range(start, first + LogPanel::COLUMNS_MAX - 1));
    // A server applies an entry in the step in which it learns of its commitment.
    let applied = commit.0;
    LogRow {
        actor: node.0,
        cells: cells.map(|(index, entry)| cell::<T>(world, index, &entry, commit)).collect(),
        compacted: log.start(),
        length: log.len(),
        commit: commit.0,
        applied,
        applied_name: applied.to_string(),
        durable: server.map_or(log.len(), |raft| raft.durable().0),
        progress: leader.and_then(|leader| progress::<T>(world, node, leader)),
        discarded: Vec::new(),
    }
}

fn progress<T: HasRaft>(
    world: &World<Cluster>,
    node: NodeId,
    leader: &Raft<T::Op>,
) -> Option<FollowerProgress> {
    // For a lost disk, the leader's progress is outdated.
    world.host(node).filter(|host| host.lost_disk.is_none())?;
    let Role::Leader { progress, .. } = leader.role() else { return None };
    let follower = progress.get(node)?;
    Some(FollowerProgress { matched: follower.matched().0, next: Some(follower.next().0) })
}
