//! The views and inspector texts of servers, clients and messages.

use std::rc::Rc;

use javascript::problem::Judge;
use javascript::{Note, ServerNote};
use protocol::NodeId;
use scene::{ActorSet, Panel, Window};
use sim::World;
use system_api::{
    AnyState, Cluster, Config, Events, Message, NoteData, Observed, Presentation, diagnose_election,
};
use view_model::{
    ConsoleOutput, Fact, FactGroup, MarkKind, MenuGroup, MessageView, Milestone, NodeView,
};

use crate::nodes::server_notes;
use crate::observations::Observations;
use crate::system::UserNode;
use crate::{clients, facts, maelstrom, messages, milestones, node_view, notes, panels};

impl Presentation for UserNode {
    fn message_view(&self, message: &Message) -> MessageView {
        messages::view(message.get())
    }

    fn message_facts(&self, _: &Config, _: NodeId, message: &Message) -> Vec<Fact> {
        facts::of_message(message.get())
    }

    fn note(&self, world: &World<Cluster>, _: NodeId, note: &system_api::Note) -> NoteData {
        let config = world.config();
        let data = match note.get() {
            Note::Received { from, message } => notes::received(*from, message),
            Note::Server(note) => notes::data(config, note),
            Note::Client(note) => clients::note(config, note),
            Note::Service(note) => maelstrom::note(note),
        };
        NoteData { milestone: milestones::of(world, note.get()), ..data }
    }

    fn lasting_state(
        &self,
        world: &World<Cluster>,
        node: NodeId,
        view: &NodeView,
    ) -> Option<Milestone> {
        milestones::lasting(world, node, view)
    }

    fn mark(&self, note: &system_api::Note) -> Option<MarkKind> {
        match note.get() {
            Note::Received { .. } | Note::Service(_) => None,
            Note::Server(note) => notes::mark(note),
            Note::Client(note) => clients::mark(note),
        }
    }

    fn observe(&self, custom: &mut AnyState, world: &World<Cluster>, events: &Events) {
        custom.get_mut::<Observations>().observe(world, events);
    }

    fn node_view(&self, world: &World<Cluster>, observed: &Observed, node: NodeId) -> NodeView {
        if maelstrom::service_kind(world.config(), node).is_some() {
            return maelstrom::node_view(world, node);
        }
        match world.config().roster.is_client(node) {
            true => clients::node_view(world, node),
            false => node_view::of_server(world, observed, node),
        }
    }

    fn facts(
        &self,
        world: &World<Cluster>,
        observed: &Observed,
        node: NodeId,
    ) -> (String, Vec<FactGroup>) {
        if let Some(kind) = maelstrom::service_kind(world.config(), node) {
            return maelstrom::facts(world, node, kind);
        }
        match world.config().roster.is_client(node) {
            true => clients::facts(world, node),
            false => facts::of_server(world, observed, node),
        }
    }

    fn panels(&self, world: &World<Cluster>, _: &Observed, window: Window) -> Vec<Panel> {
        let logs = panels::logs(world, window.log_first).map(Panel::Log);
        logs.into_iter().chain(panels::states(world).map(Panel::Grid)).collect()
    }

    fn sets(&self, _: &World<Cluster>, observed: &Observed) -> Vec<ActorSet> {
        Observations::of(observed).map_or_default(|seen| seen.sets.all())
    }

    fn console_output(
        &self,
        world: &World<Cluster>,
        observed: &Observed,
        events: &Events,
    ) -> Vec<ConsoleOutput> {
        let of_servers = server_notes(events).filter_map(|(node, note)| {
            if let ServerNote::Printed(line) = note { Some((world.name(node), line)) } else { None }
        });
        let judge = Observations::of(observed).and_then(|it| it.problem.judge());
        let of_problem =
            judge.into_iter().flat_map(Judge::printed).map(|line| ("problem".to_owned(), line));
        let output = |(node, line): (String, &Rc<str>)| ConsoleOutput {
            node,
            command: String::new(),
            output: facts::console_line(line),
        };
        of_servers.chain(of_problem).map(output).collect()
    }

    /// Without a leader, nothing says that the code needs a quorum.
    fn diagnosis(&self, world: &World<Cluster>) -> Option<String> {
        world.config().election().and_then(|_| diagnose_election(world, "election timeout"))
    }

    fn node_actions(&self, world: &World<Cluster>, node: NodeId) -> Vec<MenuGroup> {
        if maelstrom::service_kind(world.config(), node).is_some() {
            return Vec::new();
        }
        if world.config().roster.is_client(node) {
            return vec![system_api::buttons(world, node)];
        }
        let command = format!("timeout {} election", world.name(node));
        let label = format!("Time out {} now", world.display_name(node));
        let help = "Expires its timer “election” immediately";
        let action = system_api::menu_action(world, "timeout", command, label, help);
        let timers = MenuGroup { title: "Timers".to_owned(), actions: vec![action] };
        world.config().election().map(|_| timers).into_iter().collect()
    }
}
