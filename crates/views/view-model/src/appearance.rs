//! The typed side of the contract: how a system describes itself so that it can be drawn.

use protocol::{Micros, NodeId};
use scene::{
    ActorId, Entry, Gauge, PacketKind, Panel, Scene, Shape, StateLine, Tally, Tone, Usage,
    VoteMark, Window,
};
use sim::{Choice, Event, MessageOf, NoteOf, OutputOf, TimerOf, World};
use verify::Subject;

use crate::contract::{
    ConsoleOutput, Fact, FactGroup, MarkKind, MenuGroup, Narration, SettingForm, TreeLook, TreeView,
};
use crate::kit::{Roster, Wait};
use crate::metrics::{Counter, RequestEvent};
use crate::status::{Epoch, Status};
use crate::system_entry::Flaw;

/// A system that can be shown.
pub trait SystemView: Subject {
    /// The texts that no run changes.
    fn texts(config: &Self::Config) -> &'static Texts;
    /// The injected bug, if any.
    fn flaw(config: &Self::Config) -> Option<&'static Flaw>;
    /// The settings as a form.
    fn form(config: &Self::Config) -> Vec<SettingForm>;
    /// A message for each setting of the run that its deployment does not use.
    fn unused_settings(config: &Self::Config) -> Vec<String>;
    /// The reason, if an action can never take effect in this run.
    fn action_warning(world: &World<Self>, action: &str) -> Option<(crate::WarningKind, String)>;
    /// The reason, if a condition names a node that the run does not have.
    fn unknown_in_condition(config: &Self::Config, condition: &str) -> Option<String>;
    /// What the consoles printed in the latest step, which had these events.
    fn console_output(
        world: &World<Self>,
        seen: &Self::ObservedState,
        events: &[Event<Self::Node>],
    ) -> Vec<ConsoleOutput>;
    /// The nodes in their groups.
    fn roster(config: &Self::Config) -> &Roster;
    /// Whether two nodes exchange messages, so that their link is drawn. `low` has the lower id.
    fn talks(config: &Self::Config, low: NodeId, high: NodeId) -> bool;
    /// The status of a node, running or not.
    fn status(world: &World<Self>, node: NodeId) -> Status;
    /// The command line of a client: an example of each command, and what it does. Empty if clients
    /// have the form of the key-value store instead.
    fn commands(_: &Self::Config) -> &'static [(&'static str, &'static str)] {
        &[]
    }
    /// The same for one node. Empty if it has no command line.
    fn commands_of(config: &Self::Config, node: NodeId) -> &'static [(&'static str, &'static str)] {
        if Self::roster(config).is_client(node) { Self::commands(config) } else { &[] }
    }
    /// The command for a choice that is not a fault, as a person types it.
    fn words(world: &World<Self>, choice: &Choice<Self::Node>) -> String;
    /// What a command does, as a sentence without its subject, if quoting it would not say that.
    fn command_effect(
        _: &Self::Config,
        _: &<Self::Node as protocol::Process>::Command,
    ) -> Option<String> {
        None
    }
    /// The commands in typed or pasted text, in order. The error is a message for a person.
    fn read_text(world: &World<Self>, text: &str) -> Result<Vec<String>, String>;
    /// Refuses words that only older runs may have. The error is a message for a person.
    fn check_typed(_: &Self::Config, _: &str) -> Result<(), String> {
        Ok(())
    }

    /// How a node looks, running or not. `seen` holds past facts that `world` no longer shows.
    fn node_view(world: &World<Self>, seen: &Self::ObservedState, node: NodeId) -> NodeView;
    /// How a message looks.
    fn message_view(message: &MessageOf<Self>) -> MessageView;
    /// The name of a timer.
    fn timer(timer: TimerOf<Self>) -> &'static str;
    /// Whether a timer is drawn as a dial: only if its expiry changes what a node does.
    fn is_dial(timer: TimerOf<Self>) -> bool;
    /// The panels beside the stage. For `seen` see [`Self::node_view`].
    fn panels(world: &World<Self>, seen: &Self::ObservedState, window: Window) -> Vec<Panel>;
    /// The tree of names with its layout. A system that has one calls
    /// [`tree::place`](crate::tree::place), so a program without such a system does not contain the
    /// layout code. The scene is a closure, so it is built only if needed.
    fn tree(_: impl FnOnce() -> Scene, _: &TreeLook) -> Option<TreeView> {
        None
    }

    /// The mark of a note on the timeline, if any.
    fn mark(note: &NoteOf<Self>) -> Option<MarkKind>;
    /// Whether this note made a node the leader. A system without leaders keeps the default.
    fn elects_leader(_: &Self::Config, _: &NoteOf<Self>) -> bool {
        false
    }
    /// Whether its servers have a leader, or a primary.
    fn has_leader(_: &Self::Config) -> bool {
        true
    }
    /// How many entries of its log a node knows to be committed. None if it is down or has no log.
    fn committed(_: &World<Self>, _: NodeId) -> Option<u64> {
        None
    }
    /// Whether a node, as the leader, has proposed entries that are not committed.
    fn has_uncommitted(world: &World<Self>, node: NodeId) -> bool;
    /// Whether a server in the role of leader accepts the writes of clients, and they can find it.
    fn accepts_writes(world: &World<Self>, node: NodeId) -> bool;
    /// Whether a server takes no part in the protocol while it waits for a slow fsync.
    fn blocks_on_fsync(config: &Self::Config) -> bool;
    /// Whether the leader is that of a cluster which only some deployments of the system contain.
    fn has_embedded_leader(config: &Self::Config) -> bool;
    /// Whether followers commit among themselves, so that the leader need not hear them.
    fn followers_commit(config: &Self::Config) -> bool;
    /// How long a server waits for its leader at least, before it wants another one.
    fn election_timeout(config: &Self::Config) -> Option<Micros>;
    /// What the names of its metrics begin with.
    fn metrics_prefix(config: &Self::Config) -> &'static str;
    /// What a client reports of a request, and the number that it gave to it.
    fn request(output: &OutputOf<Self>) -> Option<(u64, RequestEvent)>;
    /// The beginning or the end of a client's attempt to be served, and its number. Write stalls are
    /// measured from these.
    fn attempt(world: &World<Self>, event: &Event<Self::Node>) -> Option<(u64, RequestEvent)>;
    /// Whether this output begins a request that changes nothing.
    fn begins_read(output: &OutputOf<Self>) -> bool;
    /// Whether a client holds a write that it has not reported yet, for lack of a connection.
    fn has_queued_write(world: &World<Self>, client: NodeId) -> bool;
    /// Those of [`Texts::counters`] that exist with these settings.
    fn counters(config: &Self::Config) -> &'static [Counter] {
        Self::texts(config).counters
    }
    /// Updates the totals of [`Self::counters`], in their order, after a step with these events.
    fn count(
        _: &World<Self>,
        _: &Self::ObservedState,
        _: &[Event<Self::Node>],
        _totals: &mut [u64],
    ) {
    }
    /// The guarantees that no invariant of this run checks and that its clients may have lost, each
    /// with the reason.
    fn unchecked(_: &World<Self>, _: &Self::ObservedState) -> Vec<&'static str> {
        Vec::new()
    }
    /// A note in a sentence.
    fn say(world: &World<Self>, node: NodeId, note: &NoteOf<Self>) -> NoteText;
    /// The narration when only the current state is known.
    fn narrate(world: &World<Self>) -> Narration;
    /// What a node is waiting for.
    fn wait(world: &World<Self>, node: NodeId) -> Option<Wait>;
    /// See [`Simulation::diagnosis`](crate::Simulation::diagnosis).
    fn diagnosis(world: &World<Self>) -> Option<String>;
    /// The current term, epoch or view.
    fn epoch(world: &World<Self>) -> Option<Epoch>;
    /// The node that actions apply to when nothing is selected.
    fn focus(world: &World<Self>) -> NodeId;

    /// Everything about a node: a subtitle, and facts in groups.
    fn facts(
        world: &World<Self>,
        seen: &Self::ObservedState,
        node: NodeId,
    ) -> (String, Vec<FactGroup>);
    /// Whether this node sends messages of this kind with these settings.
    fn sends(config: &Self::Config, node: NodeId, kind: &str) -> bool;
    /// Everything in a message, field by field, by the names of the paper.
    fn message_facts(world: &World<Self>, from: NodeId, message: &MessageOf<Self>) -> Vec<Fact>;
    /// Actions on a node that only this system has, in groups.
    fn offers(world: &World<Self>, node: NodeId) -> Vec<MenuGroup>;
}

/// The texts of a system that no run changes.
#[derive(Clone, Copy, Debug)]
pub struct Texts {
    /// Its name for an epoch: `term`.
    pub epoch_name: &'static str,
    /// The roles of servers by their outline, for the legend: [`Self::LEADER_ROLES`], or others.
    pub roles: &'static [(Shape, &'static str)],
    /// The effect of a wrong wall clock, in a sentence with its source.
    pub wall_clock: &'static str,
    /// Whether a clock jump can violate an invariant. Then it is among the main actions on a node.
    pub depends_on_wall_clock: bool,
    /// What a slow disk does not slow down: a half sentence, with its source.
    pub slow_disk: &'static str,
    /// The assumptions of all its invariants, which [`Subject::broken_assumption`] checks.
    pub assumptions: &'static [&'static str],
    /// Its own metrics: see [`SystemView::count`].
    pub counters: &'static [Counter],
}

impl Texts {
    /// The assumption of every system with durable state.
    pub const STABLE_STORAGE: &'static str = "No server rejoins after losing its disk";

    /// The roles in a system with a leader.
    pub const LEADER_ROLES: &'static [(Shape, &'static str)] =
        &[(Shape::Hexagon, "Leader"), (Shape::Circle, "Follower"), (Shape::Diamond, "Candidate")];
}

/// How a node looks, beyond what follows from its role and epoch.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct NodeView {
    /// See [`scene::Actor::role`].
    pub role: String,
    /// Overrides the shape of its role.
    pub shape: Option<Shape>,
    /// Overrides its epoch as [`scene::Actor::mark`].
    pub mark: Option<String>,
    /// Overrides the colour of its epoch.
    pub tone: Option<Tone>,
    /// See [`scene::Actor::headline`].
    pub headline: String,
    /// See [`scene::Actor::alert`].
    pub alert: String,
    /// See [`scene::Actor::gauge`].
    pub gauge: Option<Gauge>,
    /// See [`scene::Actor::caption`].
    pub caption: String,
    /// See [`scene::Actor::votes`].
    pub votes: Vec<VoteMark>,
    /// See [`scene::Actor::in_quorum`].
    pub in_quorum: bool,
    /// See [`scene::Actor::state`].
    pub state: Vec<StateLine>,
    /// See [`scene::Actor::tally`].
    pub tally: Option<Tally>,
    /// See [`scene::Actor::list`].
    pub list: Vec<Option<Entry>>,
    /// See [`scene::Actor::uses`].
    pub uses: Vec<(ActorId, Usage)>,
}

impl NodeView {
    /// A node that shows nothing but the name of its role.
    pub fn plain(role: &str) -> Self {
        Self { role: role.to_owned(), ..Self::default() }
    }
}

/// How a message looks.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MessageView {
    /// See [`scene::Packet::letter`].
    pub letter: char,
    /// See [`scene::Packet::kind`].
    pub kind: PacketKind,
    /// See [`scene::Packet::tone`].
    pub tone: Tone,
    /// See [`scene::Packet::label`].
    pub label: String,
    /// See [`scene::Packet::tag`].
    pub tag: String,
}

/// A note in a sentence.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NoteText {
    /// The event, as the rest of a sentence that begins with the name of the node.
    pub text: String,
    /// Why, with the source of the rule.
    pub rule: String,
    /// How much it matters.
    pub weight: Weight,
}

/// How much a note matters.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Weight {
    /// It is left out of the event log.
    Silent,
    /// It is listed in the event log.
    Routine,
    /// It is also narrated.
    Meaningful,
}
