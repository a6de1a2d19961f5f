//! The description of a system, from which [`Cluster`] makes the rest.

use std::fmt::Debug;

use protocol::{Micros, NodeId, NodeSet, majority};
use run_format::Setting;
use sim::{Event, Link, Step, World};
use verify::linear::{Heard, Operation};
use verify::{ActionError, ChangeSet, Monitor};

use super::adapter::Adapter;
use super::{
    Cluster, Config, Fields, Fuzzing, Memo, Message, ModelChecking, Node, Note, Presentation,
    RoleWord, Seen, Sentences, SettingSpec, Settings, Test,
};
use crate::metrics::{Counter, RequestEvent};
use crate::status::Status;
use crate::system_view::Texts;

/// One of the described systems.
pub type SystemRef = &'static dyn Description;

/// The constants of a system.
#[derive(Clone, Copy, Debug)]
pub struct Spec {
    /// Its name in saved runs: `raft`.
    pub name: &'static str,
    /// Its title on the page: `Raft`.
    pub title: &'static str,
    /// Its legend, help texts, assumptions and counters.
    pub texts: Texts,
    /// Why a server whose disk is lost must not return, as a sentence with its source.
    pub lost_disk: &'static str,
    /// All settings.
    pub settings: &'static [SettingSpec],
    /// The kinds of messages, as a person types them.
    pub kinds: &'static [&'static str],
    /// Its own role words. They take precedence over those that follow from [`Status`].
    pub role_words: &'static [RoleWord],
    /// An example of each fact of [`Description::script_facts`], key and value: `accepted x`. A
    /// condition must have the first word and the word count of an example.
    pub script_facts: &'static [&'static str],
    /// The sentences of its notes.
    pub sentences: Sentences,
}

/// A system. Its type also implements [`Protocol`](super::Protocol) and [`Presentation`].
///
/// Nodes, messages, outputs and notes arrive type-erased; [`Value::get`](super::Value::get) returns
/// the system's own type. A system that implements an optional part returns `Some(self)` for it.
pub trait Description: Adapter + Presentation + Debug {
    /// Its constants.
    fn spec(&self) -> &'static Spec;
    /// Reads the settings of a saved run.
    fn read_settings(&self, saved: &[Setting]) -> Result<Settings, String> {
        Settings::read(self.spec().settings, saved)
    }
    /// One monitor for each invariant, in the order of the page: see [`monitors`](super::monitors).
    fn monitors(&self, config: &Config) -> Vec<Box<dyn Monitor<Cluster>>>;
    /// The parts of the state that a step changed, so that other monitors can be skipped. By default
    /// a step with events changes everything. `own` is [`Seen::own`].
    fn changes(&self, _custom: &mut Memo, _: &World<Cluster>, events: &[Event<Node>]) -> ChangeSet {
        if events.is_empty() { ChangeSet::NONE } else { ChangeSet::ALL }
    }
    /// Says which of [`Texts::assumptions`] the run has broken, in a sentence with its source.
    fn broken_assumption(&self, world: &World<Cluster>) -> Option<String> {
        let spec = self.spec();
        let is_assumed = spec.texts.assumptions.contains(&Texts::STABLE_STORAGE);
        let (returned, _) = world.hosts().find(|(_, host)| is_assumed && host.returned)?;
        let (name, title, reason) = (world.name(returned), spec.title, spec.lost_disk);
        Some(format!(
            "{name} rejoined with an empty disk, which {title} does not tolerate. {reason}."
        ))
    }
    /// See [`Subject::harmless`](verify::Subject::harmless).
    fn harmless(&self, _: &Config, _command: &Message) -> Option<Box<Message>> {
        None
    }
    /// See [`SystemView::unchecked`](crate::SystemView::unchecked).
    fn unchecked(&self, _: &Config, _: &Seen) -> Vec<&'static str> {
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
    fn kind(&self, message: &Message) -> &'static str;
    /// Whether this node sends messages of this kind.
    fn sends(&self, config: &Config, node: NodeId, kind: &str) -> bool;
    /// See [`SystemView::talks`](crate::SystemView::talks).
    fn talks(&self, config: &Config, low: NodeId, high: NodeId) -> bool {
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
    fn condition(&self, _: &Config, _text: &str) -> Option<Result<Test, String>> {
        None
    }

    /// See [`Subject::ignores`](verify::Subject::ignores). The button for such a step is disabled.
    fn ignores(&self, _: &World<Cluster>, _: &Step<Node>) -> Option<String> {
        None
    }

    /// See [`SystemView::request`](crate::SystemView::request).
    fn request(&self, output: &Message) -> Option<(u64, RequestEvent)>;
    /// Whether this output begins a request that changes nothing.
    fn begins_read(&self, output: &Message) -> bool {
        matches!(self.history_event(output), Some(Heard::Began(_, Operation::Read)))
    }
    /// See [`SystemView::attempt`](crate::SystemView::attempt). By default each request is one.
    fn attempt(&self, _: &World<Cluster>, event: &Event<Node>) -> Option<(u64, RequestEvent)> {
        let Event::Output { output, .. } = event else { return None };
        self.request(output)
    }
    /// See [`SystemView::has_queued_write`](crate::SystemView::has_queued_write).
    fn has_queued_write(&self, _client: &Node) -> bool {
        false
    }
    /// The history event in an output of a key-value client.
    fn history_event(&self, _output: &Message) -> Option<Heard> {
        None
    }
    /// See [`SystemView::counters`](crate::SystemView::counters).
    fn counters(&self, _: &Config) -> &'static [Counter] {
        self.spec().texts.counters
    }
    /// Whether fuzz runs with these settings must have linearizable histories.
    fn guarantees_linearizability(&self, _: &Config) -> bool {
        false
    }
    /// What the names of its metrics begin with.
    fn metrics_prefix(&self) -> &'static str {
        self.spec().name
    }
    /// See [`SystemView::count`](crate::SystemView::count).
    fn count(&self, _: &World<Cluster>, _: &Seen, _: &[Event<Node>], _totals: &mut [u64]) {}

    /// Its leader election, if it has one with these settings.
    fn leader(&self, _: &Config) -> Option<&dyn LeaderElection> {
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
    /// See [`SystemView::accepts_writes`](crate::SystemView::accepts_writes).
    fn accepts_writes(&self, _: &World<Cluster>, _leader: NodeId) -> bool {
        true
    }
    /// See [`SystemView::blocks_on_fsync`](crate::SystemView::blocks_on_fsync).
    fn blocks_on_fsync(&self) -> bool {
        false
    }
    /// See [`SystemView::has_embedded_leader`](crate::SystemView::has_embedded_leader).
    fn is_embedded(&self) -> bool {
        false
    }
    /// See [`SystemView::followers_commit`](crate::SystemView::followers_commit).
    fn followers_commit(&self) -> bool {
        false
    }
}

/// The part of a system with a replicated log.
pub trait ReplicatedLog {
    /// How many entries this node knows to be committed. None if it keeps no log.
    fn committed(&self, node: &Node) -> Option<u64>;
    /// See [`SystemView::has_uncommitted`](crate::SystemView::has_uncommitted).
    fn has_uncommitted(&self, node: &Node) -> bool;
}

/// The part of a system whose nodes accept commands.
pub trait CommandLine {
    /// See [`SystemView::commands`](crate::SystemView::commands).
    fn examples(&self) -> &'static [(&'static str, &'static str)];
    /// See [`SystemView::commands_of`](crate::SystemView::commands_of).
    fn examples_of(
        &self,
        config: &Config,
        node: NodeId,
    ) -> &'static [(&'static str, &'static str)] {
        if config.roster.is_client(node) { self.examples() } else { &[] }
    }
    /// The commands that have a button on each node that accepts them: text, label and help.
    fn buttons(&self) -> &'static [(&'static str, &'static str, &'static str)] {
        &[]
    }
    /// Whether the text after the node reaches [`Self::parse`] exactly as typed. Otherwise a role
    /// word after `to` is replaced by a name.
    fn is_verbatim(&self) -> bool {
        false
    }
    /// How pasted commands look, if [`Self::is_verbatim`].
    fn syntax(&self) -> &'static super::Syntax {
        &super::Syntax::PLAIN
    }
    /// Parses the text after the name of the node. [`Config::command`] wraps the result.
    fn parse(&self, config: &Config, node: NodeId, text: &str)
    -> Result<Box<Message>, ActionError>;
    /// The text of a command; [`Self::parse`] reads it back.
    fn print(&self, config: &Config, command: &Message) -> String;
    /// Parses an action that does not begin with the name of a node, such as `transfer s2`: the node
    /// that gets it, and the command. None if it is no such action.
    fn action(
        &self,
        _: &World<Cluster>,
        _text: &str,
    ) -> Option<Result<(NodeId, Box<Message>), ActionError>> {
        None
    }
    /// A command to a node as an action of a script.
    fn words(&self, config: &Config, node: NodeId, command: &Message) -> String {
        format!("{} {}", config.roster.name(node), self.print(config, command))
    }
    /// See [`SystemView::command_effect`](crate::SystemView::command_effect).
    fn effect(&self, _command: &Message) -> Option<String> {
        None
    }
    /// Why the node cannot run this command in its current state. A script waits until it can.
    fn refusal(&self, _: &World<Cluster>, _: NodeId, _command: &Message) -> Option<String> {
        None
    }
    /// Rejects text that only older saved runs may contain.
    fn check_typed(&self, _text: &str) -> Result<(), String> {
        Ok(())
    }
}
