//! The panels: the log of each server, the quorum, the ballots, and the key-value stores.

use kv_store::ShortString;
use multipaxos::{Disk, Replica, Role, Server, Slot, Value};
use paxos::Ballot;
use protocol::{NodeId, NodeSet, SortedSet};
use scene::{
    LogCell, LogPanel, LogRow, Panel, QuorumPanel, QuorumPart, TablePanel, VoteMark, Window,
};
use sim::World;
use system_api::{Cluster, Rounds};

use crate::ballots;
use crate::notes::{servers, short};
use crate::system::{core_config, disk, server};

pub(crate) fn all(world: &World<Cluster>, rounds: &Rounds, window: Window) -> Vec<Panel> {
    let servers = core_config(world.config()).servers;
    vec![
        Panel::Log(slots(world, servers, window)),
        Panel::Quorum(quorum(world)),
        Panel::Grid(ballots::table(world.config(), rounds)),
        Panel::Table(contents(world, servers)),
    ]
}

/// The slots of all servers. A value is solid if its server knows that it is chosen.
fn slots(world: &World<Cluster>, servers: NodeSet, window: Window) -> LogPanel {
    let last = |node: NodeId| SlotState::new(world, node).last().0;
    let last = servers.iter().map(last).max().unwrap_or(0);
    let first = LogPanel::first_column(window.log_first, last);
    let row = |node: NodeId| row(world, node, Slot(first));
    let (title, rows) = ("Slots".to_owned(), servers.iter().map(row).collect());
    LogPanel { title, first, last, wide: true, headers: Vec::new(), rows, earlier: None }
}

/// A server's knowledge of each slot. For a crashed server, that is its disk.
struct SlotState<'a> {
    replica: Option<&'a Replica>,
    acceptor: multipaxos::Acceptor,
}

impl<'a> SlotState<'a> {
    fn new(world: &'a World<Cluster>, node: NodeId) -> Self {
        let server = server(world, node);
        let acceptor =
            server.map_or_else(|| disk(world, node).acceptor, |it| it.acceptor().clone());
        Self { replica: server.map(Server::replica), acceptor }
    }

    fn last(&self) -> Slot {
        let accepted = self.acceptor.accepted().last();
        let chosen = self.replica.and_then(|it| it.chosen().last());
        let executed = self.replica.map_or(self.acceptor.compacted(), Replica::executed);
        executed.max(accepted.unwrap_or_default()).max(chosen.unwrap_or_default())
    }

    /// The value for a slot, its ballot if the server knows that, and whether it knows the value as
    /// chosen.
    fn value(&self, slot: Slot) -> Option<(&Value, Option<Ballot>, bool)> {
        let accepted = self.acceptor.accepted().get(slot);
        let ballot = |value: &Value| accepted.filter(|it| it.value == *value).map(|it| it.ballot);
        let chosen = self.replica.and_then(|it| it.chosen().get(slot));
        chosen
            .map(|value| (value, ballot(value), true))
            .or_else(|| accepted.map(|it| (&it.value, Some(it.ballot), false)))
    }
}

/// See [`ReplicatedLog::discarded`](system_api::ReplicatedLog::discarded). A value that is accepted
/// again in a higher ballot is not discarded.
pub(crate) fn discarded(world: &World<Cluster>, node: NodeId) -> Vec<LogCell> {
    let stored = world.host(node).and_then(|host| host.disk.content::<Disk>());
    let Some((server, stored)) = server(world, node).zip(stored) else { return Vec::new() };
    let (before, after) = (stored.acceptor.accepted(), server.acceptor().accepted());
    let window = before.last().unwrap_or_default().0.saturating_sub(LogPanel::COLUMNS_MAX);
    let open = before.after(Slot(window).max(server.replica().executed()));
    let replaced =
        open.filter(|(slot, old)| after.get(*slot).is_some_and(|it| it.value != old.value));
    replaced.map(|(slot, old)| undecided_cell(slot, &old.value, Some(old.ballot))).collect()
}

/// The cell of a value that is not known to be chosen.
fn undecided_cell(slot: Slot, value: &Value, ballot: Option<Ballot>) -> LogCell {
    LogCell {
        index: slot.0,
        term: ballot.map_or(0, Ballot::rank),
        term_name: ballot.map_or("?".to_owned(), |it| it.to_string()),
        name: slot.0.to_string(),
        text: if let Value::Members(it) = value { servers(*it) } else { short(value) },
        committed: false,
        is_skipped: false,
    }
}

fn row(world: &World<Cluster>, node: NodeId, first: Slot) -> LogRow {
    let state = SlotState::new(world, node);
    let slots = || (0..LogPanel::COLUMNS_MAX).map(|offset| first.after(offset));
    let cell = |slot: Slot| {
        let (value, ballot, committed) = state.value(slot)?;
        let ballot = ballot.or_else(|| ballot_of(world, slot, value));
        Some(LogCell { committed, ..undecided_cell(slot, value, ballot) })
    };
    // An acceptor keeps its value when it learns that another one was chosen.
    let superseded = |slot: Slot| {
        let (accepted, (shown, ..)) = (state.acceptor.accepted().get(slot)?, state.value(slot)?);
        (accepted.value != *shown)
            .then(|| undecided_cell(slot, &accepted.value, Some(accepted.ballot)))
    };
    let executed = state.replica.map_or(Slot(0), Replica::executed).0;
    let last = state.last();
    LogRow {
        actor: node.0,
        cells: slots().filter_map(cell).collect(),
        discarded: slots().filter_map(superseded).collect(),
        compacted: state.acceptor.compacted().0,
        length: last.0,
        commit: executed,
        applied: executed,
        applied_name: executed.to_string(),
        durable: last.0,
        progress: None,
    }
}

/// The highest ballot in which an acceptor has accepted this value for a slot.
fn ballot_of(world: &World<Cluster>, slot: Slot, value: &Value) -> Option<Ballot> {
    let accepted = |node| {
        let proposal = server(world, node)?.acceptor().accepted().get(slot)?;
        (proposal.value == *value).then_some(proposal.ballot)
    };
    core_config(world.config()).servers.iter().filter_map(accepted).max()
}

/// The candidate or leader with the highest ballot.
pub(crate) fn highest_proposer(world: &World<Cluster>) -> Option<(NodeId, &Server)> {
    let all = core_config(world.config()).servers.iter();
    let running = all.filter_map(|node| Some((node, server(world, node)?)));
    running.filter(|(_, it)| it.role().ballot().is_some()).max_by_key(|(_, it)| it.role().ballot())
}

/// The promises for the highest ballot, and the acceptances of its last slot.
fn quorum(world: &World<Cluster>) -> QuorumPanel {
    let config = core_config(world.config());
    let summary = "A quorum of promises makes a server the leader for all slots. A value is chosen \
                 for a slot when a quorum accepts it in one ballot.";
    let proposer = highest_proposer(world).map(|(_, it)| it);
    let (members, promised) = match proposer.map(|it| (it.members(), it.role())) {
        None => (config.members, NodeSet::default()),
        Some((members, Role::Following { .. })) => (members, NodeSet::default()),
        Some((members, Role::Preparing(promises))) => (members, promises.acceptors()),
        Some((members, Role::Leading(leading))) => (members, leading.promises.acceptors()),
    };
    let mut parts =
        vec![part("Promises".to_owned(), members, promised, config.quorums.promises(members))];
    if let Some(Role::Leading(leading)) = proposer.map(Server::role)
        && 1 < leading.next.0
    {
        let (slot, ballot) = (Slot(leading.next.0 - 1), leading.promises.ballot());
        let has = |node: &NodeId| {
            let accepted = server(world, *node).and_then(|it| it.acceptor().accepted().get(slot));
            accepted.is_some_and(|it| it.ballot == ballot)
        };
        let accepted = config.servers.iter().filter(has).collect();
        let name = format!("Acceptances of slot {}", slot.0);
        parts.push(part(name, members, accepted, config.quorums.acceptances(members)));
    }
    let others: Vec<u8> = config.servers.without(members).iter().map(|node| node.0).collect();
    let others = if others.is_empty() { vec![] } else { vec![("Non-members".to_owned(), others)] };
    QuorumPanel { title: "Quorum".to_owned(), summary: summary.to_owned(), parts, others }
}

fn part(name: String, members: NodeSet, granted: NodeSet, need: u64) -> QuorumPart {
    let mark = |node| if granted.contains(node) { VoteMark::Granted } else { VoteMark::Pending };
    QuorumPart {
        name,
        need,
        have: members.intersection(granted).count(),
        members: members.iter().map(|node| (node.0, mark(node))).collect(),
    }
}

fn contents(world: &World<Cluster>, servers: NodeSet) -> TablePanel {
    let machine = |node| server(world, node).map(|it| it.replica().state().machine());
    let all = servers.iter().filter_map(machine).flat_map(kv_store::Machine::contents);
    let keys: SortedSet<ShortString> = all.map(|(key, _)| (key, ())).collect();
    let row = |node: NodeId| {
        let value = |(key, ()): (ShortString, &())| {
            machine(node).and_then(|it| it.read(key)).map_or(String::new(), |it| it.to_string())
        };
        (node.0, keys.iter().map(value).collect())
    };
    TablePanel {
        title: "Key-value store".to_owned(),
        columns: keys.iter().map(|(key, ())| key.to_string()).collect(),
        rows: servers.iter().map(row).collect(),
    }
}
