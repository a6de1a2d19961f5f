//! The panels beside the stage: the logs side by side, the quorum, and the state machines.

use protocol::{NodeId, SortedSet};
use raft::{Entry, Index, Role};
use scene::{Cell, LogPanel, LogRow, Panel, Progress, TablePanel};
use sim::World;

use crate::depict::entry_text;
use crate::monitors::ObservedState;
use crate::quorum;
use crate::system::{Cluster, leader, log_of, server, servers};

/// All panels. `first` is the first column of the logs; none for the newest columns.
pub(crate) fn all(world: &World<Cluster>, seen: &ObservedState, first: Option<u64>) -> Vec<Panel> {
    let mut panels = vec![
        Panel::Log(logs(world, first)),
        Panel::Quorum(quorum::panel(world)),
        Panel::Table(contents(world)),
    ];
    panels.extend(seen.acked_writes().panel(world).map(Panel::Table));
    panels
}

fn logs(world: &World<Cluster>, first: Option<u64>) -> LogPanel {
    let numbers = || (0..world.config().servers).map(NodeId);
    let last = numbers().map(|node| log_of(world, node).len()).max().unwrap_or(0);
    let first = LogPanel::first(first, last);
    let rows = numbers().map(|node| row(world, node, first)).collect();
    LogPanel { title: "Logs".to_owned(), first, last, wide: false, heads: Vec::new(), rows }
}

fn row(world: &World<Cluster>, node: NodeId, first: u64) -> LogRow {
    let log = log_of(world, node);
    let server = server(world, node);
    let commit = server.map_or(Index(0), |server| server.raft().commit());
    let here = first.max(log.start() + 1);
    let cells = (here..).zip(log.range(here, first + LogPanel::COLUMNS_MAX - 1));
    let cell = |(index, entry): (u64, Entry<kv::Request>)| Cell {
        index,
        term: entry.term.0,
        term_name: entry.term.0.to_string(),
        name: index.to_string(),
        text: entry_text(&entry),
        committed: index <= commit.0,
    };
    let applied = server.map_or(0, |server| server.applied().0);
    LogRow {
        actor: node.0,
        cells: cells.map(cell).collect(),
        compacted: log.start(),
        length: log.len(),
        commit: commit.0,
        applied,
        applied_name: applied.to_string(),
        durable: server.map_or(log.len(), |server| server.raft().durable().0),
        progress: progress(world, node),
    }
}

fn progress(world: &World<Cluster>, node: NodeId) -> Option<Progress> {
    // For a lost disk, the leader's progress is outdated.
    world.host(node).filter(|host| host.lost.is_none())?;
    let (_, leader) = leader(world)?;
    let Role::Leader { progress, .. } = leader.raft().role() else { return None };
    let follower = progress.get(node)?;
    Some(Progress { matched: follower.matched().0, next: Some(follower.next().0) })
}

fn contents(world: &World<Cluster>) -> TablePanel {
    let all = servers(world).flat_map(|(_, server)| server.machine().contents());
    let keys: SortedSet<kv::Word> = all.map(|(key, _)| (key, ())).collect();
    let row = |node: NodeId| {
        let machine = server(world, node).map(kv::Server::machine);
        let value = |(key, ()): (kv::Word, &())| {
            let found = machine.and_then(|machine| machine.contents().find(|(at, _)| *at == key));
            found.map_or(String::new(), |(_, value)| value.to_string())
        };
        (node.0, keys.iter().map(value).collect())
    };
    TablePanel {
        title: "State machines".to_owned(),
        columns: keys.iter().map(|(key, ())| key.to_string()).collect(),
        rows: (0..world.config().servers).map(NodeId).map(row).collect(),
    }
}
