//! The views and inspector texts of servers, clients and messages.

use kv_server::{Client, Node, Note, Phase, Request, ServerNote};
use protocol::NodeId;
use raft_view::HasRaft;
use scene::{Panel, Window};
use sim::World;
use system_api::{Cluster, Config, Data, Epoch, Evidence, NoteData, Observed, Presentation};
use view_model::{Fact, FactGroup, MarkKind, MenuGroup, MessageView, NodeView};

use crate::invariants::RaftObservations;
use crate::system::{RaftKv, process};
use crate::{facts, message_view, messages, node_view, notes, panels};

impl Presentation for RaftKv {
    fn message_view(&self, message: &system_api::Message) -> MessageView {
        message_view::message_view(message.get())
    }

    fn message_data(&self, from: NodeId, message: &system_api::Message) -> Data {
        messages::fields(from, message.get())
    }

    fn message_facts(
        &self,
        config: &Config,
        from: NodeId,
        message: &system_api::Message,
    ) -> Vec<Fact> {
        facts::message_facts(config, from, message.get())
    }

    fn note(&self, world: &World<Cluster>, node: NodeId, note: &system_api::Note) -> NoteData {
        let milestone = raft_view::milestone::<Self>(world, node, note);
        NoteData { milestone, ..notes::note_data(world.config(), note.get()) }
    }

    fn key_note_values(
        &self,
        world: &World<Cluster>,
        observed: &Observed,
        node: NodeId,
        note: &system_api::Note,
    ) -> Data {
        // An earlier leader may have committed what this one cannot.
        if let Note::Raft(raft::Note::NotCommitted { at, .. }) = note.get() {
            return system_api::data! { is_committed: at.index.0 <= observed.committed };
        }
        if let Note::Server(ServerNote::Filtered { request, index, .. }) = note.get() {
            return system_api::data! { survivor: earlier_entry(world, node, request, index.0, 1) };
        }
        if let Note::Server(ServerNote::Accepted { request, index }) = note.get() {
            let is_new_again = is_retried_write(world, request)
                && earlier_entry(world, node, request, index.0, 0).is_none();
            return system_api::data! { is_new_again: is_new_again };
        }
        let Some(note) = Self::raft_note(note.get()) else { return Data::new() };
        raft_view::key_note_values::<Self>(world, node, note)
    }

    fn rule_values(
        &self,
        before: &World<Cluster>,
        at: protocol::Micros,
        node: NodeId,
        note: &system_api::Note,
    ) -> Data {
        let Some(note) = Self::raft_note(note.get()) else { return Data::new() };
        raft_view::rule_values::<Self>(before, at, node, note)
    }

    fn evidence(
        &self,
        world: &World<Cluster>,
        node: NodeId,
        note: &system_api::Note,
    ) -> Option<Evidence> {
        raft_view::evidence::<Self>(world, node, note)
    }

    fn mark(&self, note: &system_api::Note) -> Option<MarkKind> {
        notes::mark(note.get())
    }

    fn node_view(&self, world: &World<Cluster>, _: &Observed, node: NodeId) -> NodeView {
        if world.config().roster.is_client(node) {
            node_view::client(world, process(world, node).and_then(Node::client))
        } else {
            raft_view::node_view::<Self>(world, node)
        }
    }

    fn facts(
        &self,
        world: &World<Cluster>,
        observed: &Observed,
        node: NodeId,
    ) -> (String, Vec<FactGroup>) {
        let (subtitle, mut groups) = facts::node_facts(world, node);
        let observations = observed.custom.get::<RaftObservations>();
        groups.extend(observations.and_then(|it| it.acked_writes.facts(world, node)));
        (subtitle, groups)
    }

    fn panels(&self, world: &World<Cluster>, observed: &Observed, window: Window) -> Vec<Panel> {
        let observations = observed.custom.get::<RaftObservations>();
        let mut logs = raft_view::log_panel::<Self>(world, window);
        for row in &mut logs.rows {
            let server = NodeId(row.actor);
            for cell in &mut row.cells {
                cell.is_skipped = cell.committed
                    && observations.is_some_and(|seen| seen.has_skipped(server, cell.index));
            }
        }
        let mut panels = vec![
            Panel::Log(logs),
            Panel::Quorum(raft_view::quorum_panel::<Self>(world)),
            Panel::Table(panels::contents(world)),
        ];
        let writes = observations.and_then(|seen| seen.acked_writes.panel(world));
        panels.extend(writes.map(Panel::Table));
        panels
    }

    fn wait(&self, world: &World<Cluster>, node: NodeId) -> Option<system_api::Wait> {
        let Some(client) = process(world, node)?.client() else {
            return raft_view::wait::<Self>(world, node);
        };
        let kv_server::Phase::Pending { server, .. } = client.phase() else { return None };
        let (request, reply) = (("request", &["request", "read"][..]), ("reply", &["reply"][..]));
        Some(system_api::Wait::reply(world, node, *server, system_api::Exchange { request, reply }))
    }

    fn copies(
        &self,
        world: &World<Cluster>,
        _: &Observed,
    ) -> Option<(view_model::Copies, sim::Sentence)> {
        crate::copies::copies(world)
    }

    fn epoch(&self, world: &World<Cluster>) -> Option<Epoch> {
        raft_view::epoch::<Self>(world)
    }

    fn default_target(&self, world: &World<Cluster>) -> NodeId {
        raft_view::leader::<Self>(world).map_or(NodeId(0), |(node, _)| node)
    }

    fn node_actions(&self, world: &World<Cluster>, node: NodeId) -> Vec<MenuGroup> {
        if world.config().roster.is_client(node) {
            return Vec::new();
        }
        vec![timers(world, node), raft_view::admin_actions::<Self>(world, node)]
    }
}

/// The menu entry that expires the election timer of a server.
fn timers(world: &World<Cluster>, node: NodeId) -> MenuGroup {
    let command = format!("timeout {} election", world.name(node));
    let label = format!("Time out {} now", world.display_name(node));
    let help = "Expires its election timeout immediately";
    let mut action = system_api::menu_action(world, "timeout", command, label, help);
    if raft_view::server::<RaftKv>(world, node).is_some_and(raft::Raft::is_leader) {
        action.disabled = Some("A leader has no election timer (Raft §5.2)".to_owned());
    }
    MenuGroup { title: "Timers".to_owned(), actions: vec![action] }
}

/// Whether the client of a write does not know what has become of an earlier try.
fn is_retried_write(world: &World<Cluster>, request: &Request) -> bool {
    let phase = process(world, request.client).and_then(Node::client).map(Client::phase);
    matches!(phase, Some(Phase::Pending { in_doubt: true, request: own, .. }) if own == request)
        && !request.operation.is_read_only()
}

/// The index of the entry that a retry at this index repeats, if that is at least this many terms
/// older.
fn earlier_entry(
    world: &World<Cluster>,
    node: NodeId,
    request: &Request,
    index: u64,
    terms: u64,
) -> Option<u64> {
    /// A retry follows soon, and a restarted server must not search its whole log for each.
    const DISTANCE_MAX: u64 = 32;
    let log = raft_view::server::<RaftKv>(world, node)?.log();
    let term = log.with(index, |entry| entry.term)?;
    (index.saturating_sub(DISTANCE_MAX).max(log.start()) + 1..index).find(|earlier| {
        log.with(*earlier, |entry| {
            entry.term.0 + terms <= term.0 && entry.op.as_deref() == Some(request)
        }) == Some(true)
    })
}
