//! Implements the system traits for the service registry.

use std::rc::Rc;

use etcd::{ClientTimer, MemberTimer};
use protocol::{Micros, NodeId, NodeSet, majority};
use raft_view::HasRaft;
use registry::{
    Backend, Behaviour, CallerNote, Discovery, Disk, Health, Instance, Node, Note, Output,
    ServerNote, Timer,
};
use scene::{Outcomes, Panel, Standing, Window};
use sim::{Link, World};
use system_api::{
    AnyState, Cluster, Config, Data, Description, Events, Fields, KeyNotes, LeaderElection,
    NoteData, Observed, Presentation, Protocol, ReplicatedLog, Roster, Rules, Sentences,
    SettingError, Settings, Spec, Status, SystemRef, Texts, TimerSpec,
};
use verify::{Monitor, NamedSystem};
use view_model::{
    ConsoleOutput, Counter, FactGroup, LaneTerms, MarkKind, MessageView, Milestone, NodeView,
    RequestEvent,
};

use crate::ground_truth::request_fault;
use crate::history::History;
use crate::nodes::{self, Nodes};
use crate::{
    bugs, facts, invariants, messages, metrics, milestones, node_view, notes, settings, status,
    waits,
};

/// Instances that register, a registry that tracks them, and callers that look them up.
#[derive(Clone, Debug, Default, Hash)]
pub struct Registry;

impl NamedSystem for Registry {
    type Runtime = Cluster;
    const SYSTEM: SystemRef = &Self;
}

pub(crate) const SPEC: Spec = Spec {
    texts: Texts {
        epoch_name: "term",
        lane_terms: LaneTerms { request: "call", ..LaneTerms::DEFAULT },
        roles: &[
            (Standing::Ordinary, "Registry node or instance"),
            (Standing::Leader, "Leading registry node"),
        ],
        depends_on_wall_clock: false,
        wall_clock: "Leases and caches use monotonic time here, so the wall clock has no effect \
            unless that bug is injected (Eureka's Lease reads the wall clock)",
        own_messages: None,
        slow_disk: "Requests to instances do not wait for the registry's disks (etcd documentation, tuning)",
        assumptions: &["No etcd member rejoins with an empty disk"],
        counters: metrics::COUNTERS,
    },
    lost_disk: "An etcd member that returns without its disk has forgotten its votes and entries \
        (Raft thesis §3.8)",
    settings: settings::SETTINGS,
    message_kinds: messages::KINDS,
    role_aliases: status::ROLE_ALIASES,
    node_conditions: status::NODE_CONDITIONS,
    sentences: Sentences {
        files: &[include_str!("notes.txt"), raft_view::SENTENCES],
        bug_notes: bugs::NOTES,
    },
    key_notes: KeyNotes(&[include_str!("key_notes.txt"), raft_view::KEY_NOTES]),
    rules: Rules(&[include_str!("rules.txt"), raft_view::RULES]),
    playground: Some(&crate::playground::PLAYGROUND),
    whiteboard: &crate::whiteboard::WHITEBOARD,
    log: Some(&Registry),
    command_line: Some(&Registry),
    fuzzing: system_api::fuzzing_hooks(&Registry),
    model_checking: Some(&Registry),
    ..Spec::new("registry", "Service registry")
};

const fn raft_timer(timer: raft::Timer) -> Timer {
    Timer::Member(MemberTimer::Raft(timer))
}

impl Protocol for Registry {
    type Node = Node;
    type Config = Rc<registry::Config>;

    const TIMERS: &'static [TimerSpec<Timer>] = &[
        TimerSpec::hidden("renewal-window", Timer::RenewalWindow),
        TimerSpec::hidden("eviction", Timer::Eviction),
        TimerSpec::hidden("response-cache", Timer::ResponseCache),
        TimerSpec::hidden("check", Timer::Check),
        TimerSpec::hidden("check-timeout", Timer::CheckTimeout),
        TimerSpec::hidden("watch-wait", Timer::WatchTimeout),
        TimerSpec::hidden("read-guard", Timer::ReadGuard),
        TimerSpec::countdown("startup", Timer::Startup),
        TimerSpec::hidden("renew", Timer::Heartbeat),
        TimerSpec::hidden("respond", Timer::Respond),
        TimerSpec::countdown("drain", Timer::Drain),
        TimerSpec::hidden("registry-timeout", Timer::RegistryTimeout),
        TimerSpec::countdown("poll", Timer::Poll),
        TimerSpec::hidden("lookup-timeout", Timer::LookupTimeout),
        TimerSpec::hidden("balancer-cache", Timer::BalancerCache),
        TimerSpec::hidden("request", Timer::Request),
        TimerSpec::hidden("request-timeout", Timer::RequestTimeout),
        TimerSpec::hidden("ejection", Timer::Ejection),
        TimerSpec::hidden("election", raft_timer(raft::Timer::Election)),
        TimerSpec::hidden("raft-heartbeat", raft_timer(raft::Timer::Heartbeat)),
        TimerSpec::hidden("quorum", raft_timer(raft::Timer::Quorum)),
        TimerSpec::hidden("first-tick", Timer::Member(MemberTimer::FirstTick)),
        TimerSpec::hidden("lease", Timer::Member(MemberTimer::Lease)),
        TimerSpec::hidden("member-timeout", Timer::Member(MemberTimer::Request)),
        TimerSpec::hidden("no-leader", Timer::Member(MemberTimer::NoLeader)),
        TimerSpec::hidden("progress", Timer::Member(MemberTimer::Progress)),
        TimerSpec::hidden("transfer", raft_timer(raft::Timer::Transfer)),
        TimerSpec::hidden("checkpoint", Timer::Member(MemberTimer::Checkpoint)),
        TimerSpec::hidden("connect", Timer::Client(ClientTimer::Connect)),
        TimerSpec::hidden("call", Timer::Client(ClientTimer::Call)),
        TimerSpec::hidden("keep-alive", Timer::Client(ClientTimer::KeepAlive)),
        TimerSpec::hidden("session", Timer::Client(ClientTimer::Session)),
    ];

    fn build(settings: &mut Settings) -> Result<(Roster, Self::Config), SettingError> {
        let config = settings::read(settings)?;
        // With the other backends, only `doubled-lease` changes it, and that is asked for.
        if config.backend == registry::Backend::Consistent && config.lease() != config.ttl {
            let granted = run_format::duration::show_us(config.lease().0);
            settings.grant(
                "ttl",
                granted,
                "a lease lasts at least one and a half election timeouts",
            );
        }
        Ok((settings::roster(&config), Rc::new(config)))
    }

    fn boot(config: &Self::Config, node: NodeId, disk: &Disk, incarnation: u32) -> Node {
        Node::boot(config, node, disk, incarnation)
    }
}

impl Description for Registry {
    fn spec(&self) -> &'static Spec {
        &SPEC
    }

    fn invariants(&self, config: &Config) -> Vec<Box<dyn Monitor<Cluster>>> {
        invariants::all(nodes::core_config(config))
    }

    fn unchecked_guarantees(&self, config: &Config, _: &Observed) -> Vec<&'static str> {
        invariants::unchecked(nodes::core_config(config))
    }

    fn broken_assumption(&self, world: &World<Cluster>) -> Option<String> {
        raft_view::broken_assumption::<Self>(world)
    }

    fn quorums(&self, world: &World<Cluster>) -> Vec<(NodeSet, u64)> {
        let (backend, servers) = (world.registry().backend, world.registry().server_ids());
        vec![(servers, if backend == Backend::Available { 1 } else { majority(servers.count()) })]
    }

    fn link(&self, config: &Config, one: NodeId, other: NodeId) -> Link {
        let config = nodes::core_config(config);
        let has_member =
            config.backend == Backend::Consistent && config.server_ids().contains(one.min(other));
        if has_member { Link::Stream } else { Link::Datagram }
    }

    fn status(&self, world: &World<Cluster>, node: NodeId) -> Status {
        status::status(world, node)
    }

    fn message_kind(&self, message: &system_api::Message) -> &'static str {
        messages::kind(message.get())
    }

    fn sends(&self, config: &Config, node: NodeId, kind: &str) -> bool {
        messages::senders(nodes::core_config(config), kind).contains(node)
    }

    fn has_link(&self, config: &Config, low: NodeId, high: NodeId) -> bool {
        let config = nodes::core_config(config);
        config.server_ids().contains(low)
            || config.instance_ids().contains(low)
                && config.caller_ids().contains(high)
                && config.service_of(low) == config.service_of(high)
    }

    fn peer_timeout(&self, config: &Config) -> Option<Micros> {
        self.leader_election(config).map(|_| nodes::core_config(config).etcd.election_timeout())
    }

    fn lanes(
        &self,
        world: &World<Cluster>,
        _: &Observed,
        _: &Events,
        _: &mut AnyState,
    ) -> Vec<system_api::Reading> {
        crate::lanes::read(world)
    }

    fn condition_obstacle(&self, config: &Config, text: &str) -> Option<String> {
        let backend = nodes::core_config(config).backend;
        let words: Vec<&str> = text.split(' ').collect();
        let obstacle = match words[..] {
            ["leader", "elected"] | [_, "leads"] if backend != Backend::Consistent => {
                "only the backend “consistent” has a leader"
            }
            [_, "preserves"] if backend != Backend::Available => {
                "only the backend “available” has self-preservation"
            }
            [_, "serves", _] if backend == Backend::Consistent => {
                "the backend “consistent” has no such condition. Use “passing”"
            }
            _ => return None,
        };
        Some(obstacle.to_owned())
    }

    fn condition_values(&self, world: &World<Cluster>, node: NodeId) -> Fields {
        status::condition_values(world, node)
    }

    fn request_event(&self, output: &system_api::Message) -> Option<(u64, RequestEvent)> {
        Some(match *output.get() {
            Output::Requested(request) => (request, RequestEvent::Invoked),
            Output::Succeeded(request) => (request, RequestEvent::Succeeded),
            // An instance may have processed a request that timed out or ended with an error.
            Output::Failed(request) => (request, RequestEvent::Indeterminate),
            Output::Applied(_) => return None,
        })
    }

    fn counters(&self, config: &Config) -> &'static [Counter] {
        metrics::counters(nodes::core_config(config))
    }

    fn update_counters(
        &self,
        world: &World<Cluster>,
        observed: &Observed,
        events: &Events,
        totals: &mut [u64],
    ) {
        metrics::count(world, observed.custom.get().unwrap_or(&History::default()), events, totals);
    }

    fn leader_election(&self, config: &Config) -> Option<&dyn LeaderElection> {
        (nodes::core_config(config).backend == Backend::Consistent).then_some(self)
    }
}

impl LeaderElection for Registry {
    fn elects_leader(&self, note: &system_api::Note) -> bool {
        matches!(Self::raft_note(note.get()), Some(raft::Note::WonElection { .. }))
    }

    fn is_embedded(&self) -> bool {
        true
    }

    fn blocks_on_fsync(&self) -> bool {
        true
    }
}

impl ReplicatedLog for Registry {
    fn committed(&self, node: &system_api::Node) -> Option<u64> {
        Self::raft(node.get()).map(|raft| raft.commit().0)
    }

    fn has_uncommitted(&self, node: &system_api::Node) -> bool {
        Self::raft(node.get()).is_some_and(raft_view::has_uncommitted::<Self>)
    }
}

impl Presentation for Registry {
    fn message_view(&self, message: &system_api::Message) -> MessageView {
        messages::view(message.get())
    }

    fn message_data(&self, from: NodeId, message: &system_api::Message) -> Data {
        messages::data(from, message.get())
    }

    fn note(&self, world: &World<Cluster>, _: NodeId, note: &system_api::Note) -> NoteData {
        notes::data(world.config(), note.get())
    }

    fn key_note_values(
        &self,
        world: &World<Cluster>,
        _: &Observed,
        node: NodeId,
        note: &system_api::Note,
    ) -> Data {
        if let Some(note) = Self::raft_note(note.get()) {
            return raft_view::key_note_values::<Self>(world, node, note);
        }
        if let Note::Caller(CallerNote::Succeeded { .. }) = note.get() {
            let lists_any = |server| {
                world.rows(server).iter().any(|row| row.endpoint.health == Health::Passing)
            };
            // One call that succeeds says nothing if the next goes to a dead instance.
            let mut targets =
                world.caller(node).into_iter().flat_map(|caller| caller.targets().iter());
            let all_serve = targets.all(|target| request_fault(world, node, target).is_none());
            let is_unlisted = !world.config().roster.servers().any(lists_any);
            return system_api::data! { outlives_registry: is_unlisted && all_serve };
        }
        if let Note::Server(ServerNote::Renewed(instance)) = note.get() {
            let behaviour = world.instance(*instance).map(Instance::behaviour);
            let is_failing = matches!(behaviour, Some(Behaviour::Failing | Behaviour::Hanging));
            return system_api::data! { is_failing: is_failing };
        }
        let config = world.registry();
        let poll = (config.discovery == Discovery::Poll).then_some(config.poll_interval);
        let shown = |interval: Micros| view_model::format_duration(interval.0);
        system_api::data! { cache: config.response_cache.map(shown), poll: poll.map(shown) }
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

    fn lasting_state(
        &self,
        world: &World<Cluster>,
        node: NodeId,
        view: &NodeView,
    ) -> Option<Milestone> {
        milestones::lasting(world, node, view)
    }

    fn mark(&self, note: &system_api::Note) -> Option<MarkKind> {
        notes::mark(note.get())
    }

    fn observe(&self, state: &mut AnyState, world: &World<Cluster>, events: &Events) {
        state.get_mut::<History>().observe(world, events);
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
        facts::inspect(world, node)
    }

    fn console_output(
        &self,
        _: &World<Cluster>,
        observed: &Observed,
        _: &Events,
    ) -> Vec<ConsoleOutput> {
        observed.custom.get::<History>().map_or_default(|it| it.consoles.latest.clone())
    }

    fn panels(&self, world: &World<Cluster>, observed: &Observed, _: Window) -> Vec<Panel> {
        let empty = History::default();
        let history = observed.custom.get().unwrap_or(&empty);
        let consoles =
            world.hosts().map(|(id, _)| Panel::Console(history.consoles.panel(world, id)));
        let chart = history.chart(world.now());
        let sends_requests = nodes::core_config(world.config()).request_interval.is_some();
        let mut panels = Vec::new();
        // Callers that wait for a command leave nothing to chart until a request has ended.
        if sends_requests || chart.total != Outcomes::default() {
            panels.push(Panel::Chart(chart));
        }
        panels.push(Panel::Table(facts::instances(world)));
        panels.extend(consoles);
        panels
    }

    fn wait(&self, world: &World<Cluster>, node: NodeId) -> Option<system_api::Wait> {
        waits::wait(world, node)
    }

    fn diagnosis(&self, world: &World<Cluster>) -> Option<String> {
        waits::diagnosis(world)
    }

    fn impairment(&self, world: &World<Cluster>) -> Option<sim::Sentence> {
        let is_down =
            |instance| world.node(instance).is_none() && 0 < world.host_of(instance).boots;
        let all_are_down = world.registry().instance_ids().iter().all(is_down);
        all_are_down.then(|| "no instance is left to serve a call".into())
    }

    fn copies(
        &self,
        world: &World<Cluster>,
        _: &Observed,
    ) -> Option<(view_model::Copies, sim::Sentence)> {
        crate::copies::copies(world)
    }

    /// Selects the last non-spare instance.
    fn default_target(&self, world: &World<Cluster>) -> NodeId {
        NodeId(world.registry().servers + world.registry().instances - 1)
    }
}
