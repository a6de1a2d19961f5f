//! Operations of clients, and their results.

use std::rc::Rc;

use protocol::{Canonical, Digest};
use zab::Zxid;

use crate::code::Code;
use crate::path::{Path, Sequential};
use crate::tree::{SessionId, Stat};

/// An operation of a client.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Op {
    /// Create a node.
    Create {
        /// Its path; a sequential node gets a number after it.
        path: Path,
        /// Its data.
        data: Rc<str>,
        /// How long it stays.
        mode: CreateMode,
        /// Whether it gets a number.
        sequential: Sequential,
    },
    /// Delete a node.
    Delete {
        /// The node.
        path: Path,
        /// The expected version, or none for any (−1 in the protocol).
        version: Option<i32>,
    },
    /// Change the data of a node.
    Set {
        /// The node.
        path: Path,
        /// The data.
        data: Rc<str>,
        /// The expected version, or none for any.
        version: Option<i32>,
    },
    /// In a multi: fail unless a node has this version.
    Check {
        /// The node.
        path: Path,
        /// The expected version, or none for any.
        version: Option<i32>,
    },
    /// Do all of these operations or none.
    Multi(Rc<[Self]>),
    /// Read the data of a node.
    Get {
        /// The node.
        path: Path,
        /// Whether to watch for the next change.
        watch: Watch,
    },
    /// Read whether a node exists.
    Exists {
        /// The node.
        path: Path,
        /// Whether to watch for the next change.
        watch: Watch,
    },
    /// Read the names of a node's children.
    Children {
        /// The parent.
        path: Path,
        /// Whether to watch for the next change.
        watch: Watch,
    },
    /// Wait until this server has everything that the leader had committed.
    Sync {
        /// Ignored: a sync covers the whole tree.
        path: Path,
    },
    /// Set a persistent watch (3.6).
    AddWatch {
        /// The node.
        path: Path,
        /// Whether the watch covers the nodes below it.
        reach: Reach,
    },
    /// Read which ephemeral nodes of this session have a path that begins like this (3.5).
    Ephemerals {
        /// The beginning of their paths.
        path: Path,
    },
    /// Remove this client's watches of a node (3.5).
    RemoveWatches {
        /// The node.
        path: Path,
    },
    /// Set the watches of an earlier connection again.
    SetWatches(Rc<SetWatches>),
    /// End the session.
    Close,
}

/// Whether a client watches for the next change.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Watch {
    /// It does.
    Yes,
    /// It does not.
    No,
}

/// Scope of a persistent watch.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Reach {
    /// A node and its list of children.
    Node,
    /// A node and everything below it, without events for lists of children.
    Recursive,
}

/// How long a node stays.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum CreateMode {
    /// Until it is deleted.
    Persistent,
    /// Until the session that created it ends.
    Ephemeral,
    /// Until some time after its last child is gone.
    Container,
    /// Until it has not changed for this many milliseconds, and has no children.
    Ttl(u64),
}

/// The watches that a client had when its connection broke.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct SetWatches {
    /// The client had seen all transactions up to this one.
    pub last_zxid: Zxid,
    /// Nodes whose data it watched.
    pub data: Vec<Path>,
    /// Nodes that it watched although they did not exist.
    pub exist: Vec<Path>,
    /// Nodes whose children it watched.
    pub child: Vec<Path>,
    /// Persistent watches.
    pub persistent: Vec<(Path, Reach)>,
}

/// Result of a successful operation.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Answer {
    /// A node was created, with this path and status.
    Created {
        /// Its path, with its number if it is sequential.
        path: Path,
        /// Its status.
        stat: Stat,
    },
    /// No further result: deleted, checked, watched, closed.
    Done,
    /// The status after a change, or of a node that exists.
    Stat(Stat),
    /// Data that was read.
    Data {
        /// The data.
        data: Rc<str>,
        /// The status.
        stat: Stat,
    },
    /// The names of children, in order. Clients must not rely on the order.
    Children {
        /// The names.
        names: Rc<[Rc<str>]>,
        /// The status of the parent.
        stat: Stat,
    },
    /// The paths of nodes.
    Paths(Rc<[Path]>),
    /// One result for each operation of a multi.
    Multi(Rc<[Outcome]>),
    /// A session was created, with this timeout in milliseconds.
    Session {
        /// The session.
        session: SessionId,
        /// The timeout.
        timeout_ms: u64,
    },
}

/// Result of an operation.
pub type Outcome = Result<Answer, Code>;

/// A watch event.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct WatchEvent {
    /// Kind of the change.
    pub kind: EventKind,
    /// The node.
    pub path: Path,
}

/// Kind of a change to a watched node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum EventKind {
    /// It was created.
    Created,
    /// It was deleted.
    Deleted,
    /// Its data were set.
    Changed,
    /// Its list of children changed.
    Children,
}

impl Op {
    /// True if the leader must make a transaction of it.
    pub const fn is_write(&self) -> bool {
        match self {
            Self::Create { .. }
            | Self::Delete { .. }
            | Self::Set { .. }
            | Self::Check { .. }
            | Self::Multi(_)
            | Self::Close => true,
            Self::Get { .. }
            | Self::Exists { .. }
            | Self::Children { .. }
            | Self::Sync { .. }
            | Self::AddWatch { .. }
            | Self::Ephemerals { .. }
            | Self::RemoveWatches { .. }
            | Self::SetWatches(_) => false,
        }
    }

    /// The node that it is about.
    pub const fn path(&self) -> Option<&Path> {
        match self {
            Self::Create { path, .. }
            | Self::Delete { path, .. }
            | Self::Set { path, .. }
            | Self::Check { path, .. }
            | Self::Get { path, .. }
            | Self::Exists { path, .. }
            | Self::Children { path, .. }
            | Self::Sync { path }
            | Self::Ephemerals { path }
            | Self::RemoveWatches { path }
            | Self::AddWatch { path, .. } => Some(path),
            Self::Multi(_) | Self::SetWatches(_) | Self::Close => None,
        }
    }
}

impl EventKind {
    /// Its name.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Created => "CREATED",
            Self::Deleted => "DELETED",
            Self::Changed => "CHANGED",
            Self::Children => "CHILD",
        }
    }

    const fn number(self) -> u64 {
        match self {
            Self::Created => 1,
            Self::Deleted => 2,
            Self::Changed => 3,
            Self::Children => 4,
        }
    }
}

fn encode_version(version: Option<i32>) -> u64 {
    // −1 in the protocol is any version.
    version.map_or(0, |version| u64::from(version.unsigned_abs()) + 1)
}

impl Canonical for CreateMode {
    fn canonical(&self, digest: &mut Digest) {
        match self {
            Self::Persistent => digest.word(0),
            Self::Ephemeral => digest.word(1),
            Self::Container => digest.word(2),
            Self::Ttl(ms) => {
                digest.word(3);
                digest.word(*ms);
            }
        }
    }
}

impl Canonical for Op {
    fn canonical(&self, digest: &mut Digest) {
        let watched = |watch: &Watch| u64::from(*watch == Watch::Yes);
        match self {
            Self::Create { path, data, mode, sequential } => {
                digest.word(1);
                path.canonical(digest);
                digest.text(data);
                mode.canonical(digest);
                digest.word(u64::from(*sequential == Sequential::Yes));
            }
            Self::Delete { path, version } => {
                digest.word(2);
                path.canonical(digest);
                digest.word(encode_version(*version));
            }
            Self::Set { path, data, version } => {
                digest.word(3);
                path.canonical(digest);
                digest.text(data);
                digest.word(encode_version(*version));
            }
            Self::Check { path, version } => {
                digest.word(4);
                path.canonical(digest);
                digest.word(encode_version(*version));
            }
            Self::Multi(ops) => {
                digest.word(5);
                digest.word(ops.len() as u64);
                ops.iter().for_each(|op| op.canonical(digest));
            }
            Self::Get { path, watch } => {
                digest.word(6);
                path.canonical(digest);
                digest.word(watched(watch));
            }
            Self::Exists { path, watch } => {
                digest.word(7);
                path.canonical(digest);
                digest.word(watched(watch));
            }
            Self::Children { path, watch } => {
                digest.word(8);
                path.canonical(digest);
                digest.word(watched(watch));
            }
            Self::Sync { path } => {
                digest.word(9);
                path.canonical(digest);
            }
            Self::AddWatch { path, reach: mode } => {
                digest.word(10);
                path.canonical(digest);
                digest.word(u64::from(*mode == Reach::Recursive));
            }
            Self::SetWatches(request) => {
                digest.word(11);
                request.canonical(digest);
            }
            Self::Close => digest.word(12),
            Self::Ephemerals { path } => {
                digest.word(13);
                path.canonical(digest);
            }
            Self::RemoveWatches { path } => {
                digest.word(14);
                path.canonical(digest);
            }
        }
    }
}

impl Canonical for SetWatches {
    fn canonical(&self, digest: &mut Digest) {
        self.last_zxid.canonical(digest);
        for paths in [&self.data, &self.exist, &self.child] {
            digest.word(paths.len() as u64);
            paths.iter().for_each(|path| path.canonical(digest));
        }
        for (path, mode) in &self.persistent {
            path.canonical(digest);
            digest.word(u64::from(*mode == Reach::Recursive));
        }
    }
}

impl Canonical for WatchEvent {
    fn canonical(&self, digest: &mut Digest) {
        digest.word(self.kind.number());
        self.path.canonical(digest);
    }
}

/// Adds an outcome to a digest. `Outcome` is a foreign type, so it cannot implement [`Canonical`].
pub(crate) fn digest_outcome(outcome: &Outcome, digest: &mut Digest) {
    match outcome {
        Err(code) => {
            digest.word(0);
            code.canonical(digest);
        }
        Ok(response) => response.canonical(digest),
    }
}

impl Canonical for Answer {
    fn canonical(&self, digest: &mut Digest) {
        match self {
            Self::Created { path, stat } => {
                digest.word(1);
                path.canonical(digest);
                stat.canonical(digest);
            }
            Self::Done => digest.word(2),
            Self::Stat(stat) => {
                digest.word(3);
                stat.canonical(digest);
            }
            Self::Data { data, stat } => {
                digest.word(4);
                digest.text(data);
                stat.canonical(digest);
            }
            Self::Children { names, stat } => {
                digest.word(5);
                digest.word(names.len() as u64);
                names.iter().for_each(|name| digest.text(name));
                stat.canonical(digest);
            }
            Self::Multi(outcomes) => {
                digest.word(6);
                digest.word(outcomes.len() as u64);
                outcomes.iter().for_each(|outcome| digest_outcome(outcome, digest));
            }
            Self::Paths(paths) => {
                digest.word(8);
                digest.word(paths.len() as u64);
                paths.iter().for_each(|path| path.canonical(digest));
            }
            Self::Session { session, timeout_ms } => {
                digest.word(7);
                session.canonical(digest);
                digest.word(*timeout_ms);
            }
        }
    }
}
