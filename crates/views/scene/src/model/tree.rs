//! The data model of a tree: keys or znodes, their watchers, and the system's terms for them.

use serde::Serialize;

use super::{ActorId, Gauge, Tone};

/// One server's tree of keys or znodes, with its watchers.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct TreePanel {
    /// The presentation, which is the same in every run of a system.
    pub style: &'static TreeStyle,
    /// The heading: `Tree at z2 (leader, epoch 2)`.
    pub title: String,
    /// A one-sentence summary: `n-0000000004 of c2 leads; c3 waits for it`.
    pub summary: String,
    /// The server whose tree this is.
    pub server: ActorId,
    /// All servers that have a tree.
    pub servers: Vec<ActorId>,
    /// Parents before their children, and siblings in order. There may be several roots, or none.
    pub nodes: Vec<TreeNode>,
    /// The clients that watch or own nodes of the tree, in display order.
    pub watchers: Vec<TreeWatcher>,
    /// The watches, from watchers to nodes.
    pub watches: Vec<TreeWatch>,
    /// The number of watch notifications sent so far.
    pub notification_count: u64,
}

/// The properties of a system's tree, and the system's terms for its parts.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct TreeStyle {
    /// The heading of the servers that hold the tree: `ZooKeeper ensemble`.
    pub service: &'static str,
    /// Whether the tree is a flat list of keys, grouped by prefix.
    pub is_list: bool,
    /// Whether the tree is best read together with the logs.
    pub with_logs: bool,
    /// The meaning of each outline but the solid one: `ephemeral`.
    pub shapes: &'static [(TreeShape, &'static str)],
    /// The meaning of [`TreeNode::sequential`]: `sequential`.
    pub sequential: &'static str,
    /// The meaning of [`TreeNode::highlighted`]: `highlighted path`.
    pub highlighted: &'static str,
    /// The meaning of [`TreeNode::gauge`]: `lease TTL`. Empty if no node ever has one.
    pub gauge: &'static str,
    /// What a watch sends: `notification`.
    pub notification: &'static str,
    /// The system's name for a node that has a tree: `server`.
    pub server_noun: &'static str,
    /// What keeps a client's nodes alive: `session`, `lease`.
    #[serde(skip)]
    pub session_noun: &'static str,
}

/// A node of a tree.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct TreeNode {
    /// A stable id that is never reused, so that a node can be tracked as the tree changes.
    pub id: u64,
    /// The whole path: `/election/n-0000000004`.
    pub path: String,
    /// The last part of the path; `/` for the root.
    pub name: String,
    /// The name on the node's card: `n-4`.
    pub short_name: String,
    /// The node's data, which its card shows after the name. May be empty.
    pub value: String,
    /// The most important fact, in a word or two: `ephemeral`, `lowest`.
    pub note: String,
    /// The index of the parent in [`TreePanel::nodes`], or `None` for a root.
    pub parent: Option<u32>,
    /// The outline, which shows the node's lifetime, such as ephemeral or persistent.
    pub shape: TreeShape,
    /// Whether the name has a sequence number.
    pub sequential: bool,
    /// The description: `ephemeral · sequential · c2`, or `5 children`.
    pub description: crate::Parts,
    /// A short text at the end of the first line: `rev 7`.
    pub badge: String,
    /// The time until the node is deleted, drawn as a draining bar.
    pub gauge: Option<Gauge>,
    /// The semantic colour.
    pub tone: Tone,
    /// Whether the node is on the path to the leader or the holder of a lock.
    pub highlighted: bool,
    /// The owner, if any: an index in [`TreePanel::watchers`].
    pub owner: Option<u32>,
    /// The session that the node belongs to, if its owner no longer has that one.
    #[serde(skip)]
    pub old_session: Option<OldSession>,
    /// How the last event changed the node.
    pub change: TreeChange,
    /// How the node differs on another server: `not at z3 yet`. Empty if it does not.
    pub differs: String,
    /// The node's metadata for the inspector, as pairs of name and value.
    pub facts: Vec<(String, String)>,
}

/// A session or lease that its client has left behind, as by a restart. Its nodes stay until it ends.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct OldSession {
    /// The same for all of its nodes.
    pub id: u64,
    /// The time until it expires, unless its nodes show that, or no leader counts it down.
    pub gauge: Option<Gauge>,
}

/// The outline of a node of a tree. [`TreeStyle::shapes`] has the meanings.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
pub enum TreeShape {
    /// An ordinary node.
    #[default]
    Solid,
    /// A dashed outline.
    Dashed,
    /// A double outline.
    Double,
    /// A dotted outline.
    Dotted,
}

/// How the last event changed a tree node.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
pub enum TreeChange {
    /// Unchanged.
    #[default]
    None,
    /// Created.
    New,
    /// The data or the children changed.
    Changed,
    /// Deleted. The node is shown for one more step.
    Deleted,
}

/// A client that watches or owns nodes of a tree.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct TreeWatcher {
    /// The client.
    pub actor: ActorId,
    /// The state shown after the client's name: `leads`, `waits`, `is notified`, `expired`.
    pub state: String,
    /// A second line: `session 5.4 s · via z2`.
    pub description: crate::Parts,
    /// The semantic colour.
    pub tone: Tone,
    /// Short lines below the client's role, the most important first: `on s3`.
    pub details: Vec<String>,
    /// The time until the client's session expires.
    pub gauge: Option<Gauge>,
    /// The server that the client is connected to.
    #[serde(skip)]
    pub server: Option<ActorId>,
    /// The deleted node that the client was notified of and is still reacting to: an index in
    /// [`TreePanel::nodes`].
    pub woken_by: Option<u32>,
    /// How the client can join or leave the election or lock, if it can.
    pub command: Option<TreeCommand>,
    /// Whether it holds or waits for a lock, as opposed to the lead in an election.
    #[serde(skip)]
    pub wants_lock: bool,
}

/// A statement that changes whether a client is a candidate.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub enum TreeCommand {
    /// The client joins the queue: `c3 elect /election`.
    Join(String),
    /// The client resigns, releases its lock or stops waiting: `c1 release`.
    Resign(String),
}

/// A watch that a client has set on a node.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct TreeWatch {
    /// The index of the watcher in [`TreePanel::watchers`].
    pub watcher: u32,
    /// The index of the node in [`TreePanel::nodes`].
    pub node: u32,
    /// The kind of change that the watch waits for: `data`, `children`, `exists`.
    pub kind: String,
    /// If the watch has fired, the send and arrival times of its notification, in microseconds.
    pub notification: Option<(u64, u64)>,
    /// The [`super::Packet::id`] of that notification.
    pub packet: Option<String>,
}
