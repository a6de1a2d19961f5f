//! Connects Redis locks to the engine by implementing the system interface.

use std::rc::Rc;

use protocol::{Micros, NodeId, NodeSet, majority};
use redis::{Deployment, Disk, Node, Note, Output, ServerNote, Timer};
use scene::{Panel, Standing, Window};
use sim::{Event, Link, World};
use system_api::{
    AnyState, Cluster, Config, Data, Description, Electorate, Events, Fields, KeyNotes,
    LeaderElection, NoteData, Observed, Presentation, Protocol, Roster, Rules, Sentences,
    SettingError, Settings, Spec, Status, SystemRef, Texts, TimerSpec,
};
use verify::{Monitor, NamedSystem};
use view_model::{FactGroup, LaneTerms, MarkKind, MessageView, Milestone, NodeView, RequestEvent};

use crate::lock_history::LockHistory;
use crate::nodes::{self, Nodes};
use crate::{
    bugs, commands, counters, facts, invariants, messages, milestones, node_view, notes, settings,
    status, waits,
};

/// Clients that take a lock in Redis before they write to a storage node.
#[derive(Debug)]
pub struct Redis;

impl NamedSystem for Redis {
    type Runtime = Cluster;
    const SYSTEM: SystemRef = &Self;
}

pub(crate) const SPEC: Spec = Spec {
    texts: Texts {
        epoch_name: "epoch",
        lane_terms: LaneTerms { leader: "master", request: "attempt", ..LaneTerms::DEFAULT },
        roles: &[
            (Standing::Ordinary, "Redis server or Sentinel"),
            (Standing::Leader, "Master under Sentinel"),
            (Standing::Candidate, "Sentinel asking for votes"),
        ],
        depends_on_wall_clock: true,
        wall_clock: "Redis expires keys by its wall clock, so a forward jump can free the lock early. \
            Other nodes use only monotonic time here (Redis documentation, EXPIRE)",
        own_messages: None,
        slow_disk: "Redis replies without waiting for the disk, unless persistence is set to “always” \
            (Redis persistence)",
        assumptions: &[],
        counters: counters::COUNTERS,
    },
    lost_disk: "A node that returns without its disk has forgotten its locks, votes or fencing \
        tokens (Distributed Locks with Redis)",
    settings: settings::SETTINGS,
    message_kinds: messages::KINDS,
    role_aliases: status::ROLE_ALIASES,
    node_conditions: status::NODE_CONDITIONS,
    sentences: Sentences { files: &[include_str!("notes.txt")], bug_notes: bugs::NOTES },
    key_notes: KeyNotes(&[include_str!("key_notes.txt")]),
    rules: Rules(&[include_str!("rules.txt")]),
    playground: Some(&crate::playground::PLAYGROUND),
    whiteboard: &crate::whiteboard::WHITEBOARD,
    command_line: Some(&Redis),
    fuzzing: system_api::fuzzing_hooks(&Redis),
    model_checking: Some(&Redis),
    ..Spec::new("redis", "Redis locks")
};

impl Protocol for Redis {
    type Node = Node;
    type Config = Rc<redis::Config>;

    const TIMERS: &'static [TimerSpec<Timer>] = &[
        TimerSpec::hidden("expiry", Timer::Expiry),
        TimerSpec::hidden("fsync", Timer::Fsync),
        TimerSpec::hidden("wait", Timer::Wait),
        TimerSpec::hidden("restart-delay", Timer::RestartDelay),
        TimerSpec::hidden("ping", Timer::Ping),
        TimerSpec::countdown("down", Timer::Down),
        TimerSpec::countdown("failover", Timer::Failover),
        TimerSpec::hidden("think", Timer::Think),
        TimerSpec::countdown("retry", Timer::Retry),
        TimerSpec::hidden("acquire", Timer::Acquire),
        TimerSpec::hidden("reply", Timer::Reply),
        TimerSpec::countdown("work", Timer::Work),
        TimerSpec::hidden("write", Timer::Write),
        TimerSpec::hidden("validity", Timer::Validity),
        TimerSpec::hidden("watchdog", Timer::Watchdog),
    ];

    fn build(settings: &mut Settings) -> Result<(Roster, Self::Config), SettingError> {
        let config = settings::read(settings)?;
        Ok((settings::roster(&config), Rc::new(config)))
    }

    fn boot(config: &Self::Config, node: NodeId, disk: &Disk, incarnation: u32) -> Node {
        Node::boot(config, node, disk, incarnation)
    }
}

impl Description for Redis {
    fn spec(&self) -> &'static Spec {
        &SPEC
    }

    fn invariants(&self, config: &Config) -> Vec<Box<dyn Monitor<Cluster>>> {
        invariants::all(nodes::core_config(config))
    }

    fn status(&self, world: &World<Cluster>, node: NodeId) -> Status {
        status::node_status(world, node)
    }

    fn quorums(&self, world: &World<Cluster>) -> Vec<(NodeSet, u64)> {
        let config = world.redis();
        let servers = config.server_ids();
        if config.deployment == Deployment::Sentinel {
            let replicas = config.min_replicas.max(config.wait_replicas);
            vec![(servers, 1 + u64::from(replicas)), (config.sentinel_ids(), config.votes_needed())]
        } else {
            vec![(servers, majority(servers.count()))]
        }
    }

    fn message_kind(&self, message: &system_api::Message) -> &'static str {
        messages::kind(message.get())
    }

    fn sends(&self, config: &Config, node: NodeId, kind: &str) -> bool {
        messages::senders(nodes::core_config(config), kind).contains(node)
    }

    fn has_link(&self, config: &Config, low: NodeId, high: NodeId) -> bool {
        let config = nodes::core_config(config);
        if config.client_ids().contains(high) {
            !config.client_ids().contains(low)
        } else {
            config.deployment == Deployment::Sentinel && high != config.storage_id()
        }
    }

    fn link(&self, _: &Config, _: NodeId, _: NodeId) -> Link {
        Link::Stream
    }

    fn peer_timeout(&self, config: &Config) -> Option<Micros> {
        self.leader_election(config).map(|_| nodes::core_config(config).down_after)
    }

    fn lanes(
        &self,
        world: &World<Cluster>,
        _: &Observed,
        events: &[Event<system_api::Node>],
        state: &mut AnyState,
    ) -> Vec<system_api::Reading> {
        crate::lanes::read(world, events, state.get_mut())
    }

    fn condition_values(&self, world: &World<Cluster>, node: NodeId) -> Fields {
        status::condition_values(world, node)
    }

    fn request_event(&self, output: &system_api::Message) -> Option<(u64, RequestEvent)> {
        Some(match *output.get() {
            Output::Requested(call) => (call, RequestEvent::Invoked),
            Output::Acquired(call) => (call, RequestEvent::Succeeded),
            Output::Failed(call) => (call, RequestEvent::Rejected),
        })
    }

    fn attempt_event(
        &self,
        world: &World<Cluster>,
        event: &Event<system_api::Node>,
    ) -> Option<(u64, RequestEvent)> {
        // A client makes one attempt at a time.
        Some((0, counters::attempt(world, event)?))
    }

    fn update_counters(
        &self,
        _: &World<Cluster>,
        observed: &Observed,
        events: &Events,
        totals: &mut [u64],
    ) {
        counters::count(observed.custom.get(), events, totals);
    }

    fn leader_election(&self, config: &Config) -> Option<&dyn LeaderElection> {
        (nodes::core_config(config).deployment == Deployment::Sentinel).then_some(self)
    }
}

impl LeaderElection for Redis {
    fn elects_leader(&self, note: &system_api::Note) -> bool {
        matches!(note.get(), Note::Server(ServerNote::RoleChanged(None)))
    }

    fn accepts_writes(&self, world: &World<Cluster>, master: NodeId) -> bool {
        status::accepts_writes(world, master)
    }
}

impl Presentation for Redis {
    fn message_view(&self, message: &system_api::Message) -> MessageView {
        messages::view(message.get())
    }

    fn message_data(&self, _: NodeId, message: &system_api::Message) -> Data {
        messages::data(message.get())
    }

    fn note(&self, world: &World<Cluster>, _: NodeId, note: &system_api::Note) -> NoteData {
        let milestone = milestones::of(world, note.get());
        NoteData { milestone, ..notes::data(world.config(), note.get()) }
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
        note: &system_api::Note,
    ) -> Data {
        crate::rules::values(before, node, note.get())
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
        let locks = state.get_mut::<LockHistory>();
        locks.observe(world, events);
        if locks.discarded.values().any(|count| 0 < *count) {
            locks.first_loss.get_or_insert(world.steps());
        }
    }

    fn first_lost_write(&self, observed: &Observed) -> Option<u64> {
        observed.custom.get::<LockHistory>()?.first_loss
    }

    fn node_view(&self, world: &World<Cluster>, observed: &Observed, node: NodeId) -> NodeView {
        node_view::node_view(world, observed.custom.get().unwrap_or(&LockHistory::default()), node)
    }

    fn facts(
        &self,
        world: &World<Cluster>,
        _: &Observed,
        node: NodeId,
    ) -> (String, Vec<FactGroup>) {
        facts::node_facts(world, node)
    }

    fn console_output(
        &self,
        world: &World<Cluster>,
        _: &Observed,
        events: &Events,
    ) -> Vec<view_model::ConsoleOutput> {
        crate::console_output::collect(world, events)
    }

    fn panels(&self, world: &World<Cluster>, _: &Observed, _: Window) -> Vec<Panel> {
        let consoles = world.redis().client_ids().iter().map(|id| commands::console(world, id));
        consoles.map(Panel::Console).chain([Panel::Table(facts::keys(world))]).collect()
    }

    fn wait(&self, world: &World<Cluster>, node: NodeId) -> Option<system_api::Wait> {
        waits::node_wait(world, node)
    }

    fn impairment(&self, world: &World<Cluster>) -> Option<sim::Sentence> {
        crate::lanes::impairment(world)
    }

    fn diagnosis(&self, world: &World<Cluster>) -> Option<String> {
        waits::diagnosis(world)
    }

    fn electorate(&self, world: &World<Cluster>, _: NodeSet) -> Option<Electorate> {
        let config = world.redis();
        let (servers, sentinels) = (config.server_ids(), config.sentinel_ids());
        match config.deployment {
            Deployment::Single => None,
            Deployment::Sentinel => {
                Some(Electorate::new("Sentinels", (sentinels, config.votes_needed())))
            }
            Deployment::Redlock => {
                Some(Electorate::new("masters", (servers, majority(servers.count()))))
            }
        }
    }

    fn copies(
        &self,
        world: &World<Cluster>,
        _: &Observed,
    ) -> Option<(view_model::Copies, sim::Sentence)> {
        crate::copies::copies(world)
    }

    fn default_target(&self, world: &World<Cluster>) -> NodeId {
        status::master(world).unwrap_or(redis::Config::FIRST_MASTER)
    }
}
