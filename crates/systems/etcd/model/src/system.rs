//! Implements the system traits for etcd.

use std::hash::Hasher;

use etcd::{AppTimer, ClientTimer, Disk, MemberTimer, Message, Node, Timer};
use protocol::{Micros, NodeId, NodeSet};
use raft_view::HasRaft;
use scene::{Panel, Window};
use sim::{Link, Step, World};
use system_api::{
    AnyState, Cluster, Config, Data, Description, Epoch, Events, Evidence, Fields, KeyNotes,
    LeaderElection, NoteData, Observed, Predicate, Presentation, Protocol, ReplicatedLog, Role,
    Roster, Rules, Sentences, SettingError, Settings, Spec, Status, SystemRef, Texts, TimerSpec,
};
use verify::linearizability::HistoryEvent;
use verify::{Monitor, NamedSystem};
use view_model::{
    Fact, FactGroup, LaneTerms, MarkKind, MenuGroup, MessageView, NodeView, RequestEvent,
};

use crate::nodes::{self, Nodes};
use crate::observations::Observations;
use crate::{
    actions, bugs, commands, conditions, facts, history, invariants, messages, metrics, milestones,
    node_view, notes, settings, tree, waits,
};

/// An etcd cluster, its clients, and the storage node that their lock protects.
#[derive(Clone, Debug, Default, Hash)]
pub struct Etcd;

impl NamedSystem for Etcd {
    type Runtime = Cluster;
    const SYSTEM: SystemRef = &Self;
}

pub(crate) const SPEC: Spec = Spec {
    texts: Texts {
        epoch_name: "term",
        roles: Texts::LEADER_ROLES,
        wall_clock: "This has no effect: Raft's ticks and the countdowns of leases use the monotonic \
            clock (etcd lessor)",
        slow_disk: "A commit needs only the disks of a majority, but a member sends no heartbeats \
            while an fsync takes longer than a tick (etcd documentation, Tuning)",
        counters: metrics::COUNTERS,
        lane_terms: LaneTerms { has_candidates: true, ..LaneTerms::DEFAULT },
        ..Texts::DEFAULT
    },
    lost_disk: raft_view::LOST_DISK,
    settings: settings::SETTINGS,
    message_kinds: messages::KINDS,
    role_aliases: conditions::ROLE_ALIASES,
    node_conditions: conditions::NODE_CONDITIONS,
    sentences: Sentences {
        files: &[include_str!("notes.txt"), raft_view::SENTENCES],
        bug_notes: bugs::NOTES,
    },
    key_notes: KeyNotes(&[include_str!("key_notes.txt"), raft_view::KEY_NOTES]),
    rules: Rules(&[include_str!("rules.txt"), raft_view::RULES]),
    playground: Some(&crate::playground::PLAYGROUND),
    whiteboard: &crate::whiteboard::WHITEBOARD,
    log: Some(&Etcd),
    command_line: Some(&Etcd),
    fuzzing: system_api::fuzzing_hooks(&Etcd),
    model_checking: Some(&Etcd),
    ..Spec::new("etcd", "etcd")
};

const fn raft_timer(timer: raft::Timer) -> Timer {
    Timer::Member(MemberTimer::Raft(timer))
}

impl Protocol for Etcd {
    type Node = Node;
    type Config = etcd::Config;

    const TIMERS: &'static [TimerSpec<Timer>] = &[
        TimerSpec::countdown("election", raft_timer(raft::Timer::Election)),
        TimerSpec::hidden("heartbeat", raft_timer(raft::Timer::Heartbeat)),
        TimerSpec::hidden("quorum", raft_timer(raft::Timer::Quorum)),
        TimerSpec::countdown("transfer", raft_timer(raft::Timer::Transfer)),
        TimerSpec::hidden("first-tick", Timer::Member(MemberTimer::FirstTick)),
        TimerSpec::hidden("lease", Timer::Member(MemberTimer::Lease)),
        TimerSpec::hidden("checkpoint", Timer::Member(MemberTimer::Checkpoint)),
        TimerSpec::hidden("request", Timer::Member(MemberTimer::Request)),
        TimerSpec::countdown("no-leader", Timer::Member(MemberTimer::NoLeader)),
        TimerSpec::hidden("progress", Timer::Member(MemberTimer::Progress)),
        TimerSpec::hidden("connect", Timer::Client(ClientTimer::Connect)),
        TimerSpec::countdown("call", Timer::Client(ClientTimer::Call)),
        TimerSpec::hidden("keep-alive", Timer::Client(ClientTimer::KeepAlive)),
        TimerSpec::hidden("session", Timer::Client(ClientTimer::Session)),
        TimerSpec::hidden("think", Timer::Client(ClientTimer::Think)),
        TimerSpec::hidden("recipe", Timer::App(AppTimer::Start)),
        TimerSpec::countdown("work", Timer::App(AppTimer::Work)),
        TimerSpec::hidden("write", Timer::App(AppTimer::Write)),
        TimerSpec::hidden("report", Timer::App(AppTimer::Report)),
    ];

    fn build(settings: &mut Settings) -> Result<(Roster, Self::Config), SettingError> {
        let config = settings::read(settings)?;
        let minimum = config.member.minimum_ttl();
        if config.app.ttl < minimum {
            settings.grant("session-ttl", minimum.to_string(), settings::TTL_RULE);
        }
        Ok((settings::roster(&config), config))
    }

    fn boot(config: &Self::Config, node: NodeId, disk: &Disk, incarnation: u32) -> Node {
        Node::boot(config, node, disk, incarnation)
    }

    fn fingerprint(node: &Node, mut hasher: &mut dyn Hasher) {
        node.hash_state(&mut hasher);
    }
}

impl Description for Etcd {
    fn spec(&self) -> &'static Spec {
        &SPEC
    }

    fn invariants(&self, _: &Config) -> Vec<Box<dyn Monitor<Cluster>>> {
        invariants::all()
    }

    fn broken_assumption(&self, world: &World<Cluster>) -> Option<String> {
        raft_view::broken_assumption::<Self>(world)
    }

    fn status(&self, world: &World<Cluster>, node: NodeId) -> Status {
        if world.config().roster.is_client(node) {
            Status::new(Role::Client)
        } else if world.etcd().storage_id() == Some(node) {
            Status::new(if world.node(node).is_some() { Role::Other } else { Role::Down })
        } else {
            raft_view::status::<Self>(world, node)
        }
    }

    fn quorums(&self, world: &World<Cluster>) -> Vec<(NodeSet, u64)> {
        raft_view::quorums::<Self>(world)
    }

    fn message_kind(&self, message: &system_api::Message) -> &'static str {
        messages::kind(message.get())
    }

    fn sends(&self, config: &Config, node: NodeId, kind: &str) -> bool {
        messages::sends(nodes::core_config(config), node, kind)
    }

    fn has_link(&self, config: &Config, low: NodeId, high: NodeId) -> bool {
        !config.roster.is_client(low) && nodes::core_config(config).storage_id() != Some(high)
    }

    fn link(&self, _: &Config, _: NodeId, _: NodeId) -> Link {
        Link::Stream
    }

    fn peer_timeout(&self, config: &Config) -> Option<Micros> {
        Some(nodes::core_config(config).member.election_timeout())
    }

    fn lanes(
        &self,
        world: &World<Cluster>,
        observed: &Observed,
        events: &Events,
        state: &mut AnyState,
    ) -> Vec<system_api::Reading> {
        crate::lanes::read(world, observed, events, state.get_mut())
    }

    fn condition_values(&self, world: &World<Cluster>, node: NodeId) -> Fields {
        conditions::condition_values(world, node)
    }

    fn condition(&self, config: &Config, text: &str) -> Option<Result<Predicate, String>> {
        conditions::parse(config, text)
    }

    fn ignore_reason(
        &self,
        world: &World<Cluster>,
        step: &Step<system_api::Node>,
    ) -> Option<String> {
        raft_view::ignores_timeout::<Self>(world, step)
    }

    fn attempt_event(
        &self,
        _: &World<Cluster>,
        event: &sim::Event<system_api::Node>,
    ) -> Option<(u64, RequestEvent)> {
        let sim::Event::Output { output, .. } = event else { return None };
        metrics::attempt_event(output.get())
    }

    fn request_event(&self, output: &system_api::Message) -> Option<(u64, RequestEvent)> {
        metrics::request_event(output.get())
    }

    fn update_counters(
        &self,
        _: &World<Cluster>,
        _: &Observed,
        events: &Events,
        totals: &mut [u64],
    ) {
        metrics::count(events, totals);
    }

    fn leader_election(&self, _: &Config) -> Option<&dyn LeaderElection> {
        Some(self)
    }

    fn begins_read(&self, output: &system_api::Message) -> bool {
        metrics::begins_read(output.get())
    }

    fn history_event(&self, output: &system_api::Message) -> Option<HistoryEvent> {
        history::history_event(output.get())
    }

    fn unrecorded_write(&self, output: &system_api::Message) -> Option<system_api::KeyFilter> {
        history::unrecorded_write(output.get())
    }
}

impl LeaderElection for Etcd {
    fn elects_leader(&self, note: &system_api::Note) -> bool {
        matches!(Self::raft_note(note.get()), Some(raft::Note::WonElection { .. }))
    }

    fn blocks_on_fsync(&self) -> bool {
        true
    }
}

impl ReplicatedLog for Etcd {
    fn discarded(&self, world: &World<Cluster>, node: NodeId) -> Vec<scene::LogCell> {
        raft_view::discarded::<Self>(world, node)
    }

    fn committed(&self, node: &system_api::Node) -> Option<u64> {
        Self::raft(node.get()).map(|raft| raft.commit().0)
    }

    fn has_uncommitted(&self, node: &system_api::Node) -> bool {
        Self::raft(node.get()).is_some_and(raft_view::has_uncommitted::<Self>)
    }

    fn applies_request(
        &self,
        _: &Observed,
        output: &system_api::Message,
        request: (NodeId, u64),
    ) -> Option<bool> {
        Some(metrics::applied_request(output.get()) == Some(request))
    }
}

impl Presentation for Etcd {
    fn message_view(&self, message: &system_api::Message) -> MessageView {
        messages::view(message.get())
    }

    fn message_data(&self, from: NodeId, message: &system_api::Message) -> Data {
        messages::data(from, message.get())
    }

    fn message_facts(
        &self,
        config: &Config,
        from: NodeId,
        message: &system_api::Message,
    ) -> Vec<Fact> {
        if let Message::Raft(message) = message.get() {
            return raft_view::message_facts::<Self>(config, from, message);
        }
        system_api::message_facts(config, self.message_data(from, message), Fields::new())
    }

    fn note(&self, world: &World<Cluster>, node: NodeId, note: &system_api::Note) -> NoteData {
        let milestone = raft_view::milestone::<Self>(world, node, note)
            .or_else(|| milestones::of(world, note.get()));
        NoteData { milestone, ..notes::data(world.config(), note.get()) }
    }

    fn key_note_values(
        &self,
        world: &World<Cluster>,
        observed: &Observed,
        node: NodeId,
        note: &system_api::Note,
    ) -> Data {
        notes::key_note_values(world, observed, node, note.get())
    }

    fn rule_values(
        &self,
        before: &World<Cluster>,
        at: Micros,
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

    fn observe(&self, state: &mut AnyState, world: &World<Cluster>, events: &Events) {
        Observations::observe(state, world.now(), events);
    }

    fn node_view(&self, world: &World<Cluster>, observed: &Observed, node: NodeId) -> NodeView {
        node_view::node_view(world, &Observations::get(observed), node)
    }

    fn facts(
        &self,
        world: &World<Cluster>,
        _: &Observed,
        node: NodeId,
    ) -> (String, Vec<FactGroup>) {
        facts::inspect(world, node)
    }

    fn console_output(
        &self,
        world: &World<Cluster>,
        _: &Observed,
        events: &Events,
    ) -> Vec<view_model::ConsoleOutput> {
        crate::console_output::collect(world, events)
    }

    fn panels(&self, world: &World<Cluster>, observed: &Observed, window: Window) -> Vec<Panel> {
        let consoles = world.etcd().client_ids().iter().map(|id| commands::console(world, id));
        let panels = [
            Panel::Tree(tree::panel(world, &Observations::get(observed), window.tree_of)),
            Panel::Log(raft_view::log_panel::<Self>(world, window)),
            Panel::Quorum(raft_view::quorum_panel::<Self>(world)),
        ];
        panels.into_iter().chain(consoles.map(Panel::Console)).collect()
    }

    fn node_actions(&self, world: &World<Cluster>, node: NodeId) -> Vec<MenuGroup> {
        if world.etcd().member.ids().contains(node) {
            actions::member_menu(world, node)
        } else {
            vec![system_api::buttons(world, node)]
        }
    }

    fn wait(&self, world: &World<Cluster>, node: NodeId) -> Option<system_api::Wait> {
        waits::wait(world, node)
    }

    fn impairment(&self, world: &World<Cluster>) -> Option<sim::Sentence> {
        crate::lanes::impairment(world)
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
}
