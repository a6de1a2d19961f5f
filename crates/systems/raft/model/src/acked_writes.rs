//! The writes that were acknowledged to clients, and whether the servers still have them.

use std::rc::Rc;

use kv_server::{Answer, Note, Operation, Output, Request, Serial, ServerNote};
use protocol::{NodeId, NodeSet, SortedMap};
use raft::{Index, Position, Raft, log};
use raft_view::{HasRaft, leader, log_of, quorums};
use scene::TablePanel;
use sim::{Event, World};
use system_api::{Cluster, Node, outputs};
use view_model::{Fact, FactGroup};

use crate::config::ClusterConfig;
use crate::system::RaftKv;

/// The number of writes that are remembered per client.
const WRITES_MAX: usize = 3;

/// The latest acknowledged writes of each client.
#[derive(Clone, Debug, Default)]
pub(crate) struct AckedWrites {
    /// The last acknowledgement to each client that is still in flight.
    sent: SortedMap<NodeId, Write>,
    /// The acknowledgements that each client has received, latest first.
    received: SortedMap<NodeId, Vec<Write>>,
}

/// A write, and its position in the log of the server that acknowledged it.
#[derive(Clone, Debug)]
struct Write {
    request: Request,
    at: Position,
}

impl AckedWrites {
    /// Records the events of a step of `server`, or of a client if there is none.
    pub(crate) fn observe(
        this: &mut Rc<Self>,
        server: Option<&Raft<Request>>,
        events: &[Event<Node>],
    ) {
        if let Some(log) = server.map(Raft::log) {
            let Some((request, index)) = acknowledged_write(events, log.len()) else { return };
            if matches!(request.operation, Operation::Register) {
                return;
            }
            let term = log.with(index, |entry| entry.term).unwrap_or_default();
            let at = Position { index: Index(index), term };
            Rc::make_mut(this).sent.insert(request.client, Write { request, at });
        } else if let Some((client, serial)) = received_reply(events)
            && this.sent.get(client).is_some_and(|write| write.request.serial == serial)
        {
            Rc::make_mut(this).on_received(client);
        }
    }

    fn on_received(&mut self, client: NodeId) {
        let Some(write) = self.sent.remove(client) else { return };
        let mut writes = self.received.remove(client).unwrap_or_default();
        writes.truncate(WRITES_MAX - 1);
        writes.insert(0, write);
        self.received.insert(client, writes);
    }

    /// A row for each write of each client, the latest first.
    pub(crate) fn panel(&self, world: &World<Cluster>) -> Option<TablePanel> {
        let row = |client: NodeId, write: &Write| {
            (client.0, vec![write.request.operation.to_string(), status(world, write)])
        };
        let rows: Vec<_> = (self.received.iter())
            .flat_map(|(client, writes)| writes.iter().map(move |write| row(client, write)))
            .collect();
        let columns = ["Write", "Status"].map(str::to_owned).to_vec();
        let title = "Acknowledged writes".to_owned();
        (!rows.is_empty()).then_some(TablePanel { title, columns, rows })
    }

    /// The acknowledged writes of one client.
    pub(crate) fn facts(&self, world: &World<Cluster>, client: NodeId) -> Option<FactGroup> {
        let fact = |write: &Write| Fact {
            label: write.request.operation.to_string(),
            value: status(world, write),
            changed: false,
        };
        let facts = self.received.get(client)?.iter().map(fact).collect();
        Some(FactGroup { title: "Acknowledged writes, latest first".to_owned(), facts })
    }
}

/// The servers that have a write now.
fn status(world: &World<Cluster>, write: &Write) -> String {
    let has = |node: NodeId| {
        let (log, at) = (log_of::<RaftKv>(world, node), write.at);
        // Compacted entries were committed.
        at.index.0 <= log.start() || log::position(&log, at.index) == Some(at)
    };
    let servers = ClusterConfig::of(world.config()).servers;
    let holders: NodeSet = (0..servers).map(NodeId).filter(|node| has(*node)).collect();
    // A spare server is not expected to have it.
    let voters = quorums::<RaftKv>(world).into_iter().map(|(voters, _)| voters);
    let servers = voters.fold(holders, NodeSet::union).count();
    let count = holders.count();
    match leader::<RaftKv>(world) {
        _ if count == 0 => "lost: no server has it".to_owned(),
        Some((node, _)) if !has(node) => {
            format!("lost: leader {} lacks it", world.display_name(node))
        }
        _ => format!("on {count} of {servers} servers"),
    }
}

/// The write that a server acknowledges in this step, and its index in the log, whose length is
/// `len`.
pub(crate) fn acknowledged_write(events: &[Event<Node>], len: u64) -> Option<(Request, u64)> {
    let request = events.iter().rev().find_map(|event| {
        let Event::Note { note, .. } = event else { return None };
        let Note::Server(ServerNote::Answered { request, answer }) = note.get() else {
            return None;
        };
        (!request.operation.is_read_only() && *answer != Answer::NoSession).then_some(request)
    })?;
    let applied = outputs(events).find_map(|(_, output)| {
        let (index, entry) = RaftKv::applied(output)?;
        (entry.op.as_ref() == Some(request)).then_some(index.0)
    });
    // A server that replies before it applies has just appended the request.
    Some((Rc::clone(request), applied.unwrap_or(len)))
}

/// The client that receives a reply in this step, and to which request.
pub(crate) fn received_reply(events: &[Event<Node>]) -> Option<(NodeId, Serial)> {
    outputs(events).find_map(|(node, output)| {
        if let Output::Answered { serial, .. } = output { Some((node, *serial)) } else { None }
    })
}
