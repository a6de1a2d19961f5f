//! The traits through which the engine checks and measures a system.

use std::fmt::Debug;

use protocol::{Micros, NodeId, NodeSet, majority};
use run_format::Setting;
use sim::{Event, Link, Step, World};
use verify::linearizability::{HistoryEvent, Operation};
use verify::{ChangeSet, Monitor};
use view_model::{Counter, RequestEvent};

use super::adapter::Adapter;
use crate::{
    AnyState, Cluster, CommandLine, Config, Fields, Fuzzing, Message, ModelChecking, Node, Note,
    Observed, Predicate, Presentation, Settings, Spec, Status, Texts,
};

/// A system, with its type erased.
pub type SystemRef = &'static dyn Description;

/// A system. Its type also implements [`Protocol`](super::Protocol) and [`Presentation`].
///
/// Nodes, messages, outputs and notes arrive type-erased; [`Value::get`](super::Value::get) returns
/// the system's own type. A system that implements an optional part returns `Some(self)` for it.
pub trait Description: Adapter + Presentation + Debug + Sync {
    /// Its constants.
    fn spec(&self) -> &'static Spec;
    /// Reads the settings of a saved run.
    fn read_settings(&self, saved: &[Setting]) -> Result<Settings, String> {
        Settings::read(self.spec().settings, saved)
    }
    /// One monitor for each invariant, in the order of the page: see [`invariant`](super::invariant).
    fn monitors(&self, config: &Config) -> Vec<Box<dyn Monitor<Cluster>>>;
    /// The parts of the state that a step changed, so that other monitors can be skipped. By default
    /// a step with events changes everything. The first argument is [`Observed::own`].
    fn changes(
        &self,
        _custom: &mut AnyState,
        _: &World<Cluster>,
        events: &[Event<Node>],
    ) -> ChangeSet {
        if events.is_empty() { ChangeSet::NONE } else { ChangeSet::ALL }
    }
    /// Which of [`Texts::assumptions`] the run has broken, in a sentence with its source.
    fn broken_assumption(&self, world: &World<Cluster>) -> Option<String> {
        let spec = self.spec();
        let is_assumed = spec.texts.assumptions.contains(&Texts::STABLE_STORAGE);
        let (returned, _) = world.hosts().find(|(_, host)| is_assumed && host.rejoined)?;
        let (name, title, reason) = (world.name(returned), spec.title, spec.lost_disk);
        Some(format!(
            "{name} rejoined with an empty disk, which {title} does not tolerate. {reason}."
        ))
    }
    /// See [`Subject::harmless_command`](verify::Subject::harmless_command).
    fn harmless_command(&self, _: &Config, _command: &Message) -> Option<Box<Message>> {
        None
    }
    /// The guarantees that no invariant of this run checks and that its clients may have lost, each
    /// with the reason.
    fn unchecked_guarantees(&self, _: &Config, _: &Observed) -> Vec<&'static str> {
        Vec::new()
    }
    /// The status of a node, running or not.
    fn status(&self, world: &World<Cluster>, node: NodeId) -> Status;
    /// Every set of nodes whose quorum may be needed for progress, with the size of that quorum.
    /// The fuzzer heals these quorums; `minority` and `halves` divide these nodes.
    fn quorums(&self, world: &World<Cluster>) -> Vec<(NodeSet, u64)> {
        let voters = self.members(world.config());
        vec![(voters, majority(voters.count()))]
    }
    /// The servers that `majority`, `bridge` and `ring` are made of.
    fn members(&self, config: &Config) -> NodeSet {
        config.roster.voters().collect()
    }

    /// The kind of a message: one of [`Spec::kinds`].
    fn message_kind(&self, message: &Message) -> &'static str;
    /// Whether this node sends messages of this kind.
    fn sends(&self, _: &Config, _: NodeId, _kind: &str) -> bool {
        true
    }
    /// Whether two nodes exchange messages, so that their link is drawn. `low` has the lower id.
    fn has_link(&self, config: &Config, low: NodeId, high: NodeId) -> bool {
        !(config.roster.is_client(low) && config.roster.is_client(high))
    }
    /// How messages travel between two nodes.
    fn link(&self, _: &Config, _: NodeId, _: NodeId) -> Link {
        Link::Datagram
    }
    /// The shortest time after which a server gives up on a silent peer. A round trip above half of
    /// it raises an alert.
    fn peer_timeout(&self, _: &Config) -> Option<Micros> {
        None
    }

    /// The facts about a node that a script can wait for, as key and value. `("accepted", "x")`
    /// satisfies `s1 accepted x`, and `("leads", "")` satisfies `s1 leads`. Saved scripts contain
    /// them, so they never change, whatever the inspector shows.
    fn script_facts(&self, _: &World<Cluster>, _: NodeId) -> Fields {
        Fields::new()
    }
    /// Parses any other condition of a script. None if it may be a fact about a node.
    fn condition(&self, _: &Config, _text: &str) -> Option<Result<Predicate, String>> {
        None
    }

    /// See [`Subject::ignore_reason`](verify::Subject::ignore_reason). The button for such a step is disabled.
    fn ignore_reason(&self, _: &World<Cluster>, _: &Step<Node>) -> Option<String> {
        None
    }

    /// What a client reports about a request, and the number that it gave to the request.
    fn request_event(&self, _output: &Message) -> Option<(u64, RequestEvent)> {
        None
    }
    /// Whether this output begins a request that changes nothing.
    fn begins_read(&self, output: &Message) -> bool {
        matches!(self.history_event(output), Some(HistoryEvent::Invoke(_, Operation::Read)))
    }
    /// The start or the end of a client's attempt to be served, and its number. Write stalls are
    /// measured from these. By default each request is one attempt.
    fn attempt_event(
        &self,
        _: &World<Cluster>,
        event: &Event<Node>,
    ) -> Option<(u64, RequestEvent)> {
        let Event::Output { output, .. } = event else { return None };
        self.request_event(output)
    }
    /// Whether a client holds a write that it has not reported yet, for lack of a connection.
    fn has_queued_write(&self, _client: &Node) -> bool {
        false
    }
    /// The history event in an output of a key-value client.
    fn history_event(&self, _output: &Message) -> Option<HistoryEvent> {
        None
    }
    /// Those of [`Texts::counters`] that exist with these settings.
    fn counters(&self, _: &Config) -> &'static [Counter] {
        self.spec().texts.counters
    }
    /// Whether fuzz runs with these settings must have linearizable histories.
    fn guarantees_linearizability(&self, _: &Config) -> bool {
        false
    }
    /// The prefix of the names of its metrics.
    fn metrics_prefix(&self) -> &'static str {
        self.spec().name
    }
    /// Updates the totals of [`Self::counters`], in their order, after a step with these events.
    fn update_counters(
        &self,
        _: &World<Cluster>,
        _: &Observed,
        _: &[Event<Node>],
        _totals: &mut [u64],
    ) {
    }

    /// Its leader election, if it has one with these settings.
    fn leader_election(&self, _: &Config) -> Option<&dyn LeaderElection> {
        None
    }
    /// Its replicated log.
    fn log(&self) -> Option<&dyn ReplicatedLog> {
        None
    }
    /// The commands that its nodes accept.
    fn command_line(&self) -> Option<&dyn CommandLine> {
        None
    }
    /// Its fuzz runs.
    fn fuzzing(&self) -> Option<&dyn Fuzzing> {
        None
    }
    /// Its model checks.
    fn model_checking(&self) -> Option<&dyn ModelChecking> {
        None
    }
}

/// The part of a system with one leader at a time. It enables the metrics of leadership.
pub trait LeaderElection {
    /// Whether this note made a node the leader.
    fn elects_leader(&self, note: &Note) -> bool;
    /// Whether the first leader may lead without an election.
    fn may_start_with_leader(&self) -> bool {
        true
    }
    /// Whether a server in the role of leader accepts writes, and clients can find it.
    fn accepts_writes(&self, _: &World<Cluster>, _leader: NodeId) -> bool {
        true
    }
    /// Whether a server takes no part in the protocol while it waits for a slow fsync.
    fn blocks_on_fsync(&self) -> bool {
        false
    }
    /// Whether the election is that of a cluster which only some deployments of the system contain.
    fn is_embedded(&self) -> bool {
        false
    }
    /// Whether followers commit among themselves, so that the leader needs no reply from them.
    fn followers_commit(&self) -> bool {
        false
    }
}

/// The part of a system with a replicated log.
pub trait ReplicatedLog {
    /// How many entries this node knows to be committed. None if it keeps no log.
    fn committed(&self, node: &Node) -> Option<u64>;
    /// Whether a node, as the leader, has proposed entries that are not committed.
    fn has_uncommitted(&self, node: &Node) -> bool;
}
