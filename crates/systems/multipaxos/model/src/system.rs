//! Multi-Paxos as a system that the engine can run.

use std::hash::Hasher;
use std::rc::Rc;

use kv_store::{ClientOutput, ClientTimer};
use multipaxos::{Disk, Node, Note, Output, Server, Timer};
use protocol::{Micros, NodeId, NodeSet};
use scene::{Panel, Standing, Window};
use sim::{Step, World};
use system_api::{
    Cluster, Config, Data, Description, Electorate, Evidence, Fields, KeyNotes, LeaderElection,
    NodeConditions, NoteData, Observed, Presentation, Protocol, ReplicatedLog, RoleAlias, Roster,
    RoundEvent, Rules, Sentences, SettingError, Settings, Spec, Status, SystemRef, Texts,
    TimerSpec, Value, Wording, fields_to_data,
};
use verify::linearizability::HistoryEvent;
use verify::{Monitor, NamedSystem};
use view_model::{Fact, FactGroup, MarkKind, MessageView, Milestone, NodeView, RequestEvent};

use crate::{
    ballots, bugs, commands, facts, fuzz, invariants, messages, milestones, node_view, notes,
    panels, settings, status, waits,
};

/// Servers that agree on a sequence of requests, and their clients.
#[derive(Debug)]
pub struct MultiPaxos;

impl NamedSystem for MultiPaxos {
    type Runtime = Cluster;
    const SYSTEM: SystemRef = &Self;
}

pub(crate) fn core_config(config: &Config) -> &multipaxos::Config {
    config.nodes::<Rc<multipaxos::Config>>()
}

/// A server, if it is running.
pub(crate) fn server(world: &World<Cluster>, node: NodeId) -> Option<&Server> {
    world.process(node).map(Value::get).and_then(Node::server)
}

/// The durable state of a server.
pub(crate) fn disk(world: &World<Cluster>, node: NodeId) -> Disk {
    world.host(node).expect("every node has a host").disk.get()
}

pub(crate) const SPEC: Spec = Spec {
    texts: Texts {
        epoch_name: "ballot",
        roles: &[
            (Standing::Leader, "Leader"),
            (Standing::Candidate, "Preparing (phase 1)"),
            (Standing::Ordinary, "Follower or learner"),
        ],
        wall_clock: "Multi-Paxos does not use the wall clock, and leases use the monotonic clock, so this has no effect (Paxos Made Moderately Complex §4.4)",
        slow_disk: "A value is chosen once a quorum has it on disk, so other slow disks do not delay it (Paxos Made Simple §2.2, §2.5)",
        ..Texts::DEFAULT
    },
    lost_disk: "A server that lost its disk must not rejoin under the same identity: it \
        may have forgotten a promise or an accepted value (Paxos Made Simple §2.5)",
    settings: settings::SETTINGS,
    message_kinds: messages::KINDS,
    role_aliases: &[RoleAlias::ANY_FOLLOWER],
    node_conditions: &[
        NodeConditions {
            prefixes: &["s"],
            examples: &[
                "leads",
                "follows",
                "prepares",
                "promised 1.1",
                "open 3",
                "accepted 3",
                "executed 3",
                "lacks 2",
                "members s1,s2,s3",
            ],
        },
        NodeConditions { prefixes: &["c"], examples: &["ended x=1", "ended get x"] },
    ],
    sentences: Sentences { files: &[include_str!("notes.txt")], bug_notes: bugs::NOTES },
    key_notes: KeyNotes(&[include_str!("key_notes.txt")]),
    rules: Rules(&[include_str!("rules.txt")]),
    playground: Some(&crate::playground::PLAYGROUND),
    whiteboard: &crate::whiteboard::WHITEBOARD,
    log: Some(&MultiPaxos),
    command_line: Some(&MultiPaxos),
    fuzzing: system_api::fuzzing_hooks(&MultiPaxos),
    model_checking: Some(&MultiPaxos),
    ..Spec::new("multipaxos", "Multi-Paxos")
};

impl Protocol for MultiPaxos {
    type Node = Node;
    type Config = Rc<multipaxos::Config>;

    const TIMERS: &'static [TimerSpec<Timer>] = &[
        TimerSpec::countdown("election", Timer::Election),
        TimerSpec::countdown("heartbeat", Timer::Heartbeat),
        TimerSpec::countdown("think", Timer::Client(ClientTimer::Think)),
        TimerSpec::countdown("answer", Timer::Client(ClientTimer::Timeout)),
        TimerSpec::countdown("retry", Timer::Client(ClientTimer::Backoff)),
    ];

    fn build(settings: &mut Settings) -> Result<(Roster, Rc<multipaxos::Config>), SettingError> {
        settings::build(settings)
    }

    fn boot(config: &Rc<multipaxos::Config>, node: NodeId, disk: &Disk, incarnation: u32) -> Node {
        Node::boot(config, node, disk, incarnation)
    }

    fn fingerprint(node: &Node, mut hasher: &mut dyn Hasher) {
        node.hash_state(&mut hasher);
    }
}

impl Description for MultiPaxos {
    fn spec(&self) -> &'static Spec {
        &SPEC
    }

    fn invariants(&self, _: &Config) -> Vec<Box<dyn Monitor<Cluster>>> {
        invariants::all()
    }

    fn status(&self, world: &World<Cluster>, node: NodeId) -> Status {
        status::status(world, node)
    }

    fn quorums(&self, world: &World<Cluster>) -> Vec<(NodeSet, u64)> {
        fuzz::quorums(world)
    }

    fn message_kind(&self, message: &system_api::Message) -> &'static str {
        messages::kind(message.get())
    }

    fn sends(&self, config: &Config, node: NodeId, kind: &str) -> bool {
        matches!(kind, "request" | "read") == config.roster.is_client(node)
    }

    fn peer_timeout(&self, config: &Config) -> Option<Micros> {
        Some(core_config(config).election.min)
    }

    fn condition_values(&self, world: &World<Cluster>, node: NodeId) -> Fields {
        status::condition_values(world, node)
    }

    fn ignore_reason(
        &self,
        world: &World<Cluster>,
        step: &Step<system_api::Node>,
    ) -> Option<String> {
        commands::ignore_reason(world, step)
    }

    fn request_event(&self, output: &system_api::Message) -> Option<(u64, RequestEvent)> {
        let Output::Client(output) = output.get() else { return None };
        let (serial, event) = match output {
            ClientOutput::Invoked(request) => (request.serial, RequestEvent::Invoked),
            ClientOutput::Answered { serial, .. } => (*serial, RequestEvent::Succeeded),
            ClientOutput::Failed { serial } => (*serial, RequestEvent::Rejected),
            ClientOutput::Unknown { serial } => (*serial, RequestEvent::Indeterminate),
        };
        Some((serial.0.into(), event))
    }

    fn history_event(&self, output: &system_api::Message) -> Option<HistoryEvent> {
        if let Output::Client(output) = output.get() { kv_history::event(output) } else { None }
    }

    fn leader_election(&self, _: &Config) -> Option<&dyn LeaderElection> {
        Some(self)
    }
}

impl LeaderElection for MultiPaxos {
    fn elects_leader(&self, note: &system_api::Note) -> bool {
        matches!(note.get(), Note::BecameLeader { .. })
    }

    /// A leader that has promised a higher ballot abandons its own at its next proposal.
    fn accepts_writes(&self, world: &World<Cluster>, leader: NodeId) -> bool {
        server(world, leader).is_some_and(|it| it.acceptor().promised() <= it.role().ballot())
    }
}

impl ReplicatedLog for MultiPaxos {
    fn discarded(&self, world: &World<Cluster>, node: NodeId) -> Vec<scene::LogCell> {
        panels::discarded(world, node)
    }

    fn committed(&self, node: &system_api::Node) -> Option<u64> {
        node.get::<Node>().server().map(|server| server.replica().executed().0)
    }

    fn has_uncommitted(&self, node: &system_api::Node) -> bool {
        let role = node.get::<Node>().server().map(Server::role);
        matches!(role, Some(multipaxos::Role::Leading(leading)) if !leading.in_flight.is_empty())
    }

    fn applies_request(
        &self,
        _: &Observed,
        output: &system_api::Message,
        request: (NodeId, u64),
    ) -> Option<bool> {
        let Output::Executed { value: multipaxos::Value::Request(op), .. } = output.get() else {
            return Some(false);
        };
        Some((op.client, op.serial.0.into()) == request)
    }
}

impl Presentation for MultiPaxos {
    fn message_view(&self, message: &system_api::Message) -> MessageView {
        messages::text(message.get()).view
    }

    fn message_data(&self, _: NodeId, message: &system_api::Message) -> Data {
        fields_to_data(messages::text(message.get()).fields)
    }

    fn message_facts(
        &self,
        config: &Config,
        from: NodeId,
        message: &system_api::Message,
    ) -> Vec<Fact> {
        let reworded = messages::detailed_fields(message.get());
        system_api::message_facts(config, self.message_data(from, message), reworded)
    }

    fn note(&self, world: &World<Cluster>, node: NodeId, note: &system_api::Note) -> NoteData {
        let (roster, note) = (&world.config().roster, note.get());
        let (code, fields) = notes::fields(roster, note);
        let context = notes::sentence_fields(roster, note);
        NoteData { code, fields, context, milestone: milestones::of(node, note), deceived: None }
    }

    fn key_note_values(
        &self,
        world: &World<Cluster>,
        _: &Observed,
        node: NodeId,
        note: &system_api::Note,
    ) -> Data {
        notes::key_note_values(world, node, note.get())
    }

    fn rule_values(
        &self,
        before: &World<Cluster>,
        _: Micros,
        node: NodeId,
        _: &system_api::Note,
    ) -> Data {
        crate::rules::values(before, node)
    }

    fn evidence(
        &self,
        world: &World<Cluster>,
        node: NodeId,
        note: &system_api::Note,
    ) -> Option<Evidence> {
        node_view::evidence(world, node, note.get())
    }

    fn lasting_state(
        &self,
        world: &World<Cluster>,
        node: NodeId,
        _: &NodeView,
    ) -> Option<Milestone> {
        milestones::lasting(world, node)
    }

    fn mark(&self, note: &system_api::Note) -> Option<MarkKind> {
        notes::mark(note.get())
    }

    fn round_event(&self, note: &system_api::Note) -> Option<RoundEvent> {
        ballots::round_event(note.get())
    }

    fn node_view(&self, world: &World<Cluster>, _: &Observed, node: NodeId) -> NodeView {
        node_view::node_view(world, node)
    }

    fn facts(
        &self,
        world: &World<Cluster>,
        _: &Observed,
        node: NodeId,
    ) -> (String, Vec<FactGroup>) {
        facts::node_facts(world, node, Wording::Inspector)
    }

    fn panels(&self, world: &World<Cluster>, observed: &Observed, window: Window) -> Vec<Panel> {
        panels::all(world, &observed.rounds, window)
    }

    fn wait(&self, world: &World<Cluster>, node: NodeId) -> Option<system_api::Wait> {
        waits::wait(world, node)
    }

    fn electorate(&self, world: &World<Cluster>, side: NodeSet) -> Option<Electorate> {
        let voters = Electorate::of_election(world, side)?.voters;
        let quorums = core_config(world.config()).quorums;
        let sizes = [quorums.promises(voters), quorums.acceptances(voters)];
        Some(Electorate { noun: "members", voters, sizes, old_voters: NodeSet::default() })
    }

    fn copies(
        &self,
        world: &World<Cluster>,
        _: &Observed,
    ) -> Option<(view_model::Copies, sim::Sentence)> {
        crate::copies::copies(world)
    }
}
