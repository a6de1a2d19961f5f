//! How a system presents its nodes, its messages, and its notes: the decisions that nodes report.

use scene::{
    ActorId, DirectoryEntry, Gauge, PacketKind, Standing, StateLine, Tally, Thing, Tone, Usage,
    VoteMark,
};
use sim::Sentence;

/// How a node looks, beyond what follows from its role and epoch.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct NodeView {
    /// See [`scene::Actor::role`].
    pub role: String,
    /// See [`scene::Actor::role_noun`].
    pub role_noun: Option<String>,
    /// Whether it is the storage that a lock protects, and neither a server nor a client.
    pub is_storage: bool,
    /// Overrides the standing of its role, as for a client that holds a lock.
    pub standing: Option<Standing>,
    /// Overrides its epoch as [`scene::Actor::mark`].
    pub mark: Option<String>,
    /// See [`scene::Actor::value`].
    pub value: String,
    /// Overrides the colour of its epoch.
    pub tone: Option<Tone>,
    /// See [`scene::Actor::headline`].
    pub headline: String,
    /// See [`scene::Actor::thing`].
    pub thing: Option<Thing>,
    /// See [`scene::Actor::alert`].
    pub alert: String,
    /// See [`scene::Actor::gauge`].
    pub gauge: Option<Gauge>,
    /// See [`scene::Actor::caption`].
    pub caption: scene::Parts,
    /// See [`scene::Actor::votes`].
    pub votes: Vec<VoteMark>,
    /// See [`scene::Actor::in_quorum`].
    pub in_quorum: bool,
    /// See [`scene::Actor::state`].
    pub state: Vec<StateLine>,
    /// Whether the protocol itself has stopped the node until an fsync completes.
    pub is_blocked: bool,
    /// See [`scene::Actor::tally`].
    pub tally: Option<Tally>,
    /// See [`scene::Actor::entries`].
    pub entries: Vec<Option<DirectoryEntry>>,
    /// See [`scene::Actor::used_links`].
    pub used_links: Vec<(ActorId, Usage)>,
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
    pub tag: crate::Tag,
}

/// A note in a sentence.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NoteText {
    /// The event, as the rest of a sentence that begins with the name of the node.
    pub text: Sentence,
    /// The code of the note, with the conditions that chose this sentence: `refused why=old_term`.
    pub pattern: &'static str,
    /// The values of the fields in the sentence, joined for comparison.
    pub values: String,
    /// Why, with the source of the rule.
    pub rule: String,
    /// Whether it shows the effect of the injected bug, which `rule` then describes.
    pub shows_bug: bool,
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
    KeyEvent,
}
