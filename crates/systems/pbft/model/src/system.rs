//! Connects the PBFT core to the engine, by implementing the system interface.
//! The names of timers and script conditions are stored in saved runs, and cannot change.

use std::hash::Hasher;
use std::rc::Rc;

use pbft::Timer;
use protocol::{Micros, NodeId, NodeSet};
use scene::{Panel, Standing, Window};
use sim::{Step, World};
use system_api::{
    AnyState, Cluster, Config, Data, Description, Electorate, Events, Fields, KeyNotes,
    LeaderElection, NodeConditions, NoteData, Observed, Presentation, Protocol, ReplicatedLog,
    RoleAlias, Roster, Rules, Sentences, SettingError, Settings, Spec, Status, SystemRef, Texts,
    TimerSpec, fields_to_data,
};
use verify::linearizability::HistoryEvent;
use verify::{Monitor, NamedSystem};
use view_model::{FactGroup, LaneTerms, MarkKind, MessageView, Milestone, NodeView, RequestEvent};

use crate::acceptances::RecentAcceptances;
use crate::service::Store;
use crate::{
    bugs, commands, facts, fuzz, invariants, messages, milestones, node_view, note_context, notes,
    panels, settings, status, trace, waits,
};

/// The replicas of a key-value store, some of which may be Byzantine, and its clients.
#[derive(Debug)]
pub struct Pbft;

pub(crate) type Node = pbft::Node<Store>;
pub(crate) type Command = pbft::Command<Store>;
pub(crate) type Message = pbft::Message<Store>;
pub(crate) type Note = pbft::Note<Store>;
pub(crate) type Output = pbft::Output<Store>;
pub(crate) type Replica = pbft::Replica<Store>;

impl NamedSystem for Pbft {
    type Runtime = Cluster;
    const SYSTEM: SystemRef = &Self;
}

/// The configuration of the nodes of a run.
pub(crate) fn core_config(config: &Config) -> &pbft::Config {
    config.nodes::<Rc<pbft::Config>>()
}

/// The running replicas.
pub(crate) fn replicas(world: &World<Cluster>) -> impl Iterator<Item = (NodeId, &Replica)> {
    let all = core_config(world.config()).replicas().iter();
    all.filter_map(|node| Some((node, replica(world, node)?)))
}

/// This replica, if it is running.
pub(crate) fn replica(world: &World<Cluster>, node: NodeId) -> Option<&Replica> {
    world.process(node)?.get::<Node>().replica()
}

/// The adversary that controls this replica, if it is running and Byzantine.
pub(crate) fn adversary(world: &World<Cluster>, node: NodeId) -> Option<&pbft::Adversary<Store>> {
    world.process(node)?.get::<Node>().adversary().filter(|it| it.behaviour().is_some())
}

/// The replicas that are Byzantine now.
pub(crate) fn byzantine(world: &World<Cluster>) -> impl Iterator<Item = NodeId> {
    core_config(world.config()).replicas().iter().filter(|node| adversary(world, *node).is_some())
}

pub(crate) const SPEC: Spec = Spec {
    texts: Texts {
        epoch_name: "view",
        lane_terms: LaneTerms { leader: "primary", ..LaneTerms::DEFAULT },
        roles: &[
            (Standing::Leader, "Primary"),
            (Standing::Ordinary, "Backup"),
            (Standing::Candidate, "Changing view"),
        ],
        wall_clock: "No effect: this store never reads the wall clock (Castro and Liskov §4.6)",
        slow_disk: "A request commits once 2f + 1 replicas have written it to disk (Castro and Liskov §4.2)",
        ..Texts::DEFAULT
    },
    lost_disk: "A replica that lost its disk must not rejoin under the same identity: it may \
        contradict its earlier messages, which is a Byzantine fault (Castro and Liskov §4.2)",
    settings: settings::SETTINGS,
    message_kinds: messages::KINDS,
    role_aliases: &[RoleAlias::ANY_FOLLOWER],
    node_conditions: &[
        NodeConditions {
            prefixes: &["s"],
            examples: &[
                "view 1",
                "wants view 1",
                "accepted 3",
                "prepared 3",
                "committed 3",
                "executed 3",
                "stable 10",
            ],
        },
        NodeConditions { prefixes: &["c"], examples: &["answered 7", "done 2"] },
    ],
    sentences: Sentences { files: &[include_str!("notes.txt")], bug_notes: bugs::NOTES },
    key_notes: KeyNotes(&[include_str!("key_notes.txt")]),
    rules: Rules(&[include_str!("rules.txt")]),
    playground: Some(&crate::playground::PLAYGROUND),
    whiteboard: &crate::whiteboard::WHITEBOARD,
    log: Some(&Pbft),
    command_line: Some(&Pbft),
    fuzzing: system_api::fuzzing_hooks(&Pbft),
    model_checking: Some(&Pbft),
    ..Spec::new("pbft", "PBFT")
};

impl Protocol for Pbft {
    type Node = Node;
    type Config = Rc<pbft::Config>;

    const TIMERS: &'static [TimerSpec<Timer>] = &[
        TimerSpec::countdown("view", Timer::View),
        TimerSpec::countdown("status", Timer::Status),
        TimerSpec::countdown("lie", Timer::Byzantine),
        TimerSpec::countdown("think", Timer::Think),
        TimerSpec::countdown("answer", Timer::Request),
        TimerSpec::countdown("copy-view", Timer::TwinView),
        TimerSpec::countdown("copy-status", Timer::TwinStatus),
    ];

    fn build(settings: &mut Settings) -> Result<(Roster, Rc<pbft::Config>), SettingError> {
        Ok(settings::build(settings))
    }

    fn boot(config: &Rc<pbft::Config>, node: NodeId, disk: &pbft::Disk<Store>, _: u32) -> Node {
        Node::boot(config.clone(), node, disk)
    }

    fn fingerprint(node: &Node, mut hasher: &mut dyn Hasher) {
        node.hash_state(&mut hasher);
    }
}

impl Description for Pbft {
    fn spec(&self) -> &'static Spec {
        &SPEC
    }

    fn invariants(&self, _: &Config) -> Vec<Box<dyn Monitor<Cluster>>> {
        invariants::all()
    }

    fn status(&self, world: &World<Cluster>, node: NodeId) -> Status {
        status::node_status(world, node)
    }

    fn quorums(&self, world: &World<Cluster>) -> Vec<(NodeSet, u64)> {
        fuzz::quorums(world)
    }

    fn message_kind(&self, message: &system_api::Message) -> &'static str {
        messages::kind(message.get())
    }

    fn sends(&self, config: &Config, node: NodeId, kind: &str) -> bool {
        (kind == "request") == config.roster.is_client(node)
    }

    fn peer_timeout(&self, config: &Config) -> Option<Micros> {
        Some(core_config(config).request_timeout)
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
        match output.get() {
            Output::Executed { .. } => None,
            Output::Invoked(timestamp, _) => Some((timestamp.0, RequestEvent::Invoked)),
            Output::Completed(timestamp, _) => Some((timestamp.0, RequestEvent::Succeeded)),
        }
    }

    fn history_event(&self, output: &system_api::Message) -> Option<HistoryEvent> {
        match output.get() {
            Output::Executed { .. } => None,
            Output::Invoked(_, operation) => kv_history::invocation(&operation.0),
            Output::Completed(_, result) => {
                Some(HistoryEvent::Complete(kv_history::completion(result.0)))
            }
        }
    }

    fn leader_election(&self, _: &Config) -> Option<&dyn LeaderElection> {
        Some(self)
    }
}

impl LeaderElection for Pbft {
    fn elects_leader(&self, note: &system_api::Note) -> bool {
        matches!(note.get(), Note::SentNewView { .. })
    }

    fn followers_commit(&self) -> bool {
        true
    }
}

impl ReplicatedLog for Pbft {
    fn committed(&self, node: &system_api::Node) -> Option<u64> {
        node.get::<Node>().replica().map(|replica| replica.state().executed.0)
    }

    fn has_uncommitted(&self, node: &system_api::Node) -> bool {
        node.get::<Node>().replica().is_some_and(|replica| replica.pending().next().is_some())
    }
}

impl Presentation for Pbft {
    fn message_view(&self, message: &system_api::Message) -> MessageView {
        messages::view(message.get())
    }

    fn message_data(&self, _: NodeId, message: &system_api::Message) -> Data {
        fields_to_data(trace::fields(message.get()))
    }

    fn note(&self, world: &World<Cluster>, _: NodeId, note: &system_api::Note) -> NoteData {
        let (config, note) = (world.config(), note.get());
        let (code, fields) = notes::fields(&config.roster, note);
        let context = note_context::context(config, note);
        let deceived =
            if let Note::Deviated { to, sent: Some(_), .. } = note { Some(*to) } else { None };
        NoteData { code, fields, context, milestone: milestones::of(note), deceived }
    }

    fn key_note_values(
        &self,
        world: &World<Cluster>,
        _: &Observed,
        node: NodeId,
        _: &system_api::Note,
    ) -> Data {
        let adversary = adversary(world, node);
        let withholds = adversary.is_some_and(pbft::Adversary::is_withholding);
        // What a Byzantine replica decides may never reach the others.
        system_api::data! { correct: adversary.is_none(), withholds: withholds }
    }

    fn rule_values(
        &self,
        before: &World<Cluster>,
        _: Micros,
        _: NodeId,
        note: &system_api::Note,
    ) -> Data {
        crate::rules::values(before.config(), note.get())
    }

    fn lasting_state(
        &self,
        world: &World<Cluster>,
        node: NodeId,
        _: &NodeView,
    ) -> Option<Milestone> {
        let replica = replica(world, node)?;
        milestones::lasting(replica)
            .or_else(|| milestones::waiting(replica, core_config(world.config())))
    }

    fn mark(&self, note: &system_api::Note) -> Option<MarkKind> {
        notes::mark(note.get())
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
        facts::node_facts(world, node)
    }

    fn observe(&self, state: &mut AnyState, _: &World<Cluster>, events: &Events) {
        RecentAcceptances::observe(state, events);
    }

    fn panels(&self, world: &World<Cluster>, observed: &Observed, _: Window) -> Vec<Panel> {
        panels::panels(world, observed.custom.get().unwrap_or(&RecentAcceptances::default()))
    }

    fn wait(&self, world: &World<Cluster>, node: NodeId) -> Option<system_api::Wait> {
        waits::node_wait(world, node)
    }

    fn diagnosis(&self, world: &World<Cluster>) -> Option<String> {
        waits::diagnosis(world)
    }

    fn impairment(&self, world: &World<Cluster>) -> Option<sim::Sentence> {
        waits::unnoticed_loss(world)
    }

    fn electorate(&self, world: &World<Cluster>, _: NodeSet) -> Option<Electorate> {
        let config = core_config(world.config());
        Some(Electorate::new("replicas", (config.replicas(), config.quorum())))
    }

    fn copies(
        &self,
        world: &World<Cluster>,
        _: &Observed,
    ) -> Option<(view_model::Copies, sim::Sentence)> {
        crate::copies::copies(world)
    }
}
