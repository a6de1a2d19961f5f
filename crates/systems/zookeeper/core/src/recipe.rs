//! Recipes for coordination between clients: elections, locks, queues, barriers, groups (from the
//! ZooKeeper documentation, as in Curator and Kazoo).

use std::rc::Rc;

use protocol::{Canonical, Digest};

use crate::bug::Bug;
use crate::client_watches::Watcher;
use crate::code::Code;
use crate::lock::{Contender, LockKind, Stage};
use crate::note::ClientNote;
use crate::op::{CreateMode, Op, Outcome, WatchEvent};
use crate::participant::{Participant, ParticipantKind, Participation};
use crate::path::{Path, Sequential};
use crate::tree::SessionId;

/// The recipe that a client is to run, and its node.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum RecipeSpec {
    /// An election or a lock.
    Contend {
        /// Kind of the election or lock.
        lock_kind: LockKind,
        /// The parent of the contenders' nodes.
        root: Path,
    },
    /// A queue, a barrier or a group.
    Participate {
        /// Purpose of the client.
        kind: ParticipantKind,
        /// The node of the queue, barrier or group.
        root: Path,
    },
}

/// A recipe that a client runs.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Recipe {
    /// Its own watcher name, so that it ignores answers and watch events of the recipe before it.
    pub name: Watcher,
    /// Its state.
    pub state: RecipeState,
    /// The rule that is switched off, if one is.
    pub bug: Option<Bug>,
}

/// State of a recipe.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum RecipeState {
    /// An election or a lock.
    Contender(Contender),
    /// A queue, a barrier or a group.
    Participant(Participant),
}

/// An event that a recipe reacts to.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum RecipeEvent {
    /// The client has this new session.
    Opened(SessionId),
    /// The client is served again, in the session that it had.
    Resumed(SessionId),
    /// The result of a request.
    Completed(Rc<Op>, Outcome),
    /// A watch event.
    Notified(WatchEvent),
    /// The client has no server.
    Suspended,
    /// The session has ended.
    Lost,
    /// A person wants the recipe to release what it holds.
    Release,
}

/// Reaction of a recipe to one cause.
#[derive(Debug, Default)]
pub struct Reaction {
    /// Its requests, in order.
    pub requests: Vec<Op>,
    /// What it did and why.
    pub notes: Vec<ClientNote>,
    /// Whether it acts from now on, if that changes.
    pub is_acting: Option<bool>,
}

impl Recipe {
    /// The watcher name of a client's first recipe. Later ones add their number.
    const NAME: &str = "recipe";

    /// Whether this is the watcher name of a recipe, running or not.
    pub fn is_recipe_watcher(watcher: &str) -> bool {
        watcher.starts_with(Self::NAME)
    }

    /// The `nth` recipe of a client, counted from 1, in its first state. The GUID must be unique.
    pub fn new(spec: RecipeSpec, number: u32, guid: String, bug: Option<Bug>) -> Self {
        let name = if number == 1 {
            Rc::from(Self::NAME)
        } else {
            format!("{} {number}", Self::NAME).into()
        };
        let state = match spec {
            RecipeSpec::Contend { lock_kind, root } => {
                RecipeState::Contender(Contender::new(lock_kind, root, guid))
            }
            RecipeSpec::Participate { kind, root } => {
                RecipeState::Participant(Participant::new(kind, root))
            }
        };
        Self { name, state, bug }
    }

    /// True if this is the recipe that runs, and it is not finished.
    pub fn runs(&self, spec: &RecipeSpec) -> bool {
        match (&self.state, spec) {
            (RecipeState::Contender(contender), RecipeSpec::Contend { lock_kind, root }) => {
                (contender.lock_kind, &contender.root) == (*lock_kind, root) && !contender.is_over()
            }
            (RecipeState::Participant(participant), RecipeSpec::Participate { kind, root }) => {
                (&participant.kind, &participant.root) == (kind, root) && !participant.is_over()
            }
            (RecipeState::Contender(_), RecipeSpec::Participate { .. })
            | (RecipeState::Participant(_), RecipeSpec::Contend { .. }) => false,
        }
    }

    /// True if it has finished or released what it held, or is about to.
    pub fn is_over(&self) -> bool {
        match &self.state {
            RecipeState::Contender(contender) => contender.is_over(),
            RecipeState::Participant(participant) => participant.is_over(),
        }
    }

    /// True if it is releasing what it holds.
    pub fn is_releasing(&self) -> bool {
        match &self.state {
            RecipeState::Contender(contender) => contender.stage == Stage::Releasing,
            RecipeState::Participant(participant) => {
                participant.participation == Participation::Leaving
            }
        }
    }

    /// Reacts to one cause.
    pub fn step(&mut self, event: &RecipeEvent, reaction: &mut Reaction) {
        match &mut self.state {
            RecipeState::Contender(contender) => contender.step(event, self.bug, reaction),
            RecipeState::Participant(participant) => participant.step(event, reaction),
        }
    }

    /// The election or lock, if it is one.
    pub const fn contender(&self) -> Option<&Contender> {
        match &self.state {
            RecipeState::Contender(contender) => Some(contender),
            RecipeState::Participant(_) => None,
        }
    }
}

/// Creates a node and all nodes above it, where they are missing (Curator's
/// `creatingParentsIfNeeded`, Kazoo's `ensure_path`). The last answer is that of the node itself.
pub(crate) fn ensure_path(path: &Path) -> impl Iterator<Item = Op> {
    let mut paths: Vec<Path> = path.up().skip(1).filter(|path| !path.is_reserved()).collect();
    paths.reverse();
    paths.push(path.clone());
    paths.into_iter().map(|path| create(&path, CreateMode::Persistent, Sequential::No))
}

/// True if this answer to a creation shows that another try is useless.
pub(crate) const fn is_permanent_failure(outcome: &Outcome) -> bool {
    !matches!(outcome, Ok(_) | Err(Code::NodeExists | Code::NoNode))
}

/// Creates an empty node.
pub(crate) fn create(path: &Path, mode: CreateMode, sequential: Sequential) -> Op {
    Op::Create { path: path.clone(), data: Rc::from(""), mode, sequential }
}

impl Canonical for RecipeSpec {
    fn canonical(&self, digest: &mut Digest) {
        match self {
            Self::Contend { lock_kind, root } => {
                digest.word(1);
                digest.text(lock_kind.label());
                digest.word(u64::from(*lock_kind == LockKind::Herd));
                root.canonical(digest);
            }
            Self::Participate { kind, root } => {
                digest.word(2);
                kind.canonical(digest);
                root.canonical(digest);
            }
        }
    }
}
