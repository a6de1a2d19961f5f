//! The traits through which the engine checks and measures a system.
//!
//! A *note* is a node's report of a decision, such as "voted for s2". An *output* is what a client
//! reports to its user. A *script* is the list of timed or conditional actions of a scenario.

use std::fmt::Debug;

use protocol::{Micros, NodeId, NodeSet, majority};
use run_format::Setting;
use sim::{Event, Link, Step, World};
use verify::linearizability::{HistoryEvent, Operation};
use verify::{ChangeSet, Monitor};
use view_model::{Counter, RequestEvent};

use super::adapter::Adapter;
use crate::{
    AnyState, Cluster, Config, Fields, Message, Node, Note, Observed, Predicate, Presentation,
    Reading, SettingError, Settings, Spec, Status, Texts,
};

/// A system, with its type erased.
pub type SystemRef = &'static dyn Description;

/// Tells whether a key of a history is one of some keys.
pub type KeyFilter = Box<dyn Fn(&str) -> bool>;

/// What the engine must know to check and measure a system. The same type also implements
/// [`Protocol`](super::Protocol) and [`Presentation`]. Only four methods have no default.
///
/// Nodes, messages, outputs and notes arrive type-erased; [`Value::get`](super::Value::get) returns
/// the system's own type. The optional parts of a system are fields of its [`Spec`].
pub trait Description: Adapter + Presentation + Debug + Sync {
    /// The system's name, settings, message kinds, texts and optional parts.
    fn spec(&self) -> &'static Spec;
    /// Validates the settings of a saved run, by default against [`Spec::settings`].
    fn read_settings(&self, saved: &[Setting]) -> Result<Settings, SettingError> {
        Settings::read(self.spec().settings, saved)
    }
    /// The invariants to check after each step, in display order. See [`invariant`](super::invariant).
    fn invariants(&self, config: &Config) -> Vec<Box<dyn Monitor<Cluster>>>;
    /// The parts of the state that a step changed, so that monitors of other parts are skipped. By
    /// default a step with events changes everything. The first argument is [`Observed::custom`].
    fn changes(
        &self,
        _custom: &mut AnyState,
        _: &World<Cluster>,
        events: &[Event<Node>],
    ) -> ChangeSet {
        if events.is_empty() { ChangeSet::NONE } else { ChangeSet::ALL }
    }
    /// Which of [`Texts::assumptions`] the run has broken, in a sentence with its source. A
    /// violation is then expected. The default detects a server that rejoined with an empty disk.
    fn broken_assumption(&self, world: &World<Cluster>) -> Option<String> {
        let spec = self.spec();
        let is_assumed = spec.texts.assumptions.contains(&Texts::STABLE_STORAGE);
        let (returned, _) = world.hosts().find(|(_, host)| is_assumed && host.rejoined)?;
        let (name, title, reason) = (world.display_name(returned), spec.title, spec.lost_disk);
        Some(format!(
            "{name} rejoined with an empty disk, which {title} does not tolerate. {reason}."
        ))
    }
    /// The guarantees that no invariant of this run checks and that its clients may have lost, each
    /// with the reason.
    fn unchecked_guarantees(&self, _: &Config, _: &Observed) -> Vec<&'static str> {
        Vec::new()
    }
    /// The role, epoch and voters of a node, running or not. Shapes, metrics and aliases such as
    /// `leader` are derived from it.
    fn status(&self, world: &World<Cluster>, node: NodeId) -> Status;
    /// The values of the lanes that only this system knows, such as who holds a lock. A lane that
    /// is left out is idle. It is called after each step with a note, an output, a start or a fault,
    /// and may keep what it needs of earlier steps in `state`.
    fn lanes(
        &self,
        _: &World<Cluster>,
        _: &Observed,
        _: &[Event<Node>],
        _state: &mut AnyState,
    ) -> Vec<Reading> {
        Vec::new()
    }
    /// Every set of nodes whose quorum may be needed for progress, with the size of that quorum.
    /// The fuzzer heals these quorums, and the commands with `minority` or `halves` divide them.
    fn quorums(&self, world: &World<Cluster>) -> Vec<(NodeSet, u64)> {
        let voters = self.members(world.config());
        vec![(voters, majority(voters.count()))]
    }
    /// The same as the servers count them, which an injected bug can change. A diagnosis and the
    /// sides of a partition use these, so that they agree with what happens.
    fn effective_quorums(&self, world: &World<Cluster>) -> Vec<(NodeSet, u64)> {
        self.quorums(world)
    }
    /// The servers that the partition commands with `majority`, `bridge` or `ring` apply to.
    fn members(&self, config: &Config) -> NodeSet {
        config.roster.voters().collect()
    }

    /// The kind of a message, for metrics and drop faults: see [`Config::has_message_kind`].
    fn message_kind(&self, message: &Message) -> &'static str;
    /// Whether a node ever sends this kind of message, so that its fault menu can drop them.
    fn sends(&self, _: &Config, _: NodeId, _kind: &str) -> bool {
        true
    }
    /// Whether two nodes exchange messages, so that their link is drawn. `low` has the lower id.
    fn has_link(&self, config: &Config, low: NodeId, high: NodeId) -> bool {
        !(config.roster.is_client(low) && config.roster.is_client(high))
    }
    /// The transport between two nodes: datagrams by default, or an ordered stream such as TCP.
    fn link(&self, _: &Config, _: NodeId, _: NodeId) -> Link {
        Link::Datagram
    }
    /// The shortest time after which a server gives up on a silent peer. A round trip above half of
    /// it raises an alert.
    fn peer_timeout(&self, _: &Config) -> Option<Micros> {
        None
    }

    /// The values of a node that a script's conditions can test, each with its key.
    /// `("accepted", "x")` satisfies `s1 accepted x`, and `("leads", "")` satisfies `s1 leads`.
    /// Saved scripts contain them, so they never change, whatever the inspector shows.
    fn condition_values(&self, _: &World<Cluster>, _: NodeId) -> Fields {
        Fields::new()
    }
    /// Parses a system-specific condition that a script can wait for. None if the text is not
    /// one; it is then read as one of [`Self::condition_values`].
    fn condition(&self, _: &Config, _text: &str) -> Option<Result<Predicate, String>> {
        None
    }
    /// Why a well-formed condition never holds with these settings, as a clause that follows “but”.
    /// [`Spec::node_conditions`] already covers a condition on the wrong kind of node.
    fn condition_obstacle(&self, _: &Config, _text: &str) -> Option<String> {
        None
    }

    /// Why a node would ignore this command or forced timeout without a note, as a sentence with no
    /// full stop: `c1 holds no lock`. The button for such a step is disabled.
    fn ignore_reason(&self, _: &World<Cluster>, _: &Step<Node>) -> Option<String> {
        None
    }

    /// The request that a client's output starts or ends: its number, and what happened to it.
    /// Request counts and latencies are measured from these.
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
    /// The invocation or completion in a key-value client's output, for the linearizability check.
    fn history_event(&self, _output: &Message) -> Option<HistoryEvent> {
        None
    }
    /// If this output begins a write that has no [`Self::history_event`], which keys it may change.
    fn unrecorded_write(&self, _output: &Message) -> Option<KeyFilter> {
        None
    }
    /// Those of [`Texts::counters`] that exist with these settings.
    fn counters(&self, _: &Config) -> &'static [Counter] {
        self.spec().texts.counters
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

    /// `Some(self)` if the system elects a leader with these settings.
    fn leader_election(&self, _: &Config) -> Option<&dyn LeaderElection> {
        None
    }
}

/// The part of a system with one leader at a time. It enables the metrics of leadership.
pub trait LeaderElection {
    /// Whether a note reports that its node became the leader.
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

/// The part of a system with a replicated log. It enables the metrics of commits.
pub trait ReplicatedLog: Debug {
    /// How many entries this node knows to be committed. None if it keeps no log.
    fn committed(&self, node: &Node) -> Option<u64>;
    /// Whether a node, as the leader, has proposed entries that are not committed.
    fn has_uncommitted(&self, node: &Node) -> bool;
    /// The entries on a node's disk that its pending writes overwrite or truncate, at most
    /// [`scene::LogPanel::COLUMNS_MAX`]. Playback asks after each write, and strikes them out.
    fn discarded(&self, _: &World<Cluster>, _: NodeId) -> Vec<scene::LogCell> {
        Vec::new()
    }
    /// Whether a server's output applies the request with this client and number. None if the
    /// system cannot tell.
    fn applies_request(&self, _: &Observed, _output: &Message, _: (NodeId, u64)) -> Option<bool> {
        None
    }
}
