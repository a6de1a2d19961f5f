//! Elections and locks. The client with the lowest sequential node acts, and every other one
//! watches the node before its own (recipes "Leader Election", "Locks", "Shared Locks").

use std::rc::Rc;

use crate::bug::Bug;
use crate::code::Code;
use crate::note::ClientNote;
use crate::op::{Answer, CreateMode, EventKind, Op, Outcome, Watch};
use crate::path::{Path, Sequential};
use crate::recipe::{Reaction, RecipeEvent, create, ensure_path, is_permanent_failure};
use crate::tree::SessionId;

/// Kind of an election or a lock.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum LockKind {
    /// An election in which each client watches the node before its own.
    Leader,
    /// An election in which all watch the lowest node, so that all wake when it is deleted.
    Herd,
    /// An exclusive lock.
    Lock,
    /// The read side of a shared lock.
    ReadLock,
    /// The write side of a shared lock.
    WriteLock,
}

/// Progress of a contender.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Stage {
    /// It has no session.
    Idle,
    /// It makes sure that the parent of its node exists.
    CreatingParent,
    /// It creates its own node.
    Creating,
    /// It lists the nodes of all contenders, without a watch.
    Listing,
    /// It sets a watch on this node.
    Watching(Path),
    /// It waits until this node is deleted.
    Waiting(Path),
    /// It checks whether its node belongs to its current session.
    Verifying,
    /// It leads, or holds the lock.
    Acting,
    /// It releases its node, once it knows whether it has one.
    Releasing,
    /// It has no node and wants none.
    Released,
}

/// A client in an election or a lock.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Contender {
    /// Kind of the election or lock.
    pub lock_kind: LockKind,
    /// The parent of the contenders' nodes.
    pub root: Path,
    /// Its own node.
    pub own: Option<Path>,
    /// Its progress.
    pub stage: Stage,
    /// Number of watch events that it received: one when the node before its own is deleted, or
    /// with [`LockKind::Herd`] one for each release of any contender.
    pub wakeups: u64,
    guid: String,
    attempts: u32,
    session: Option<SessionId>,
    /// True if the node that it finds may belong to an earlier session.
    may_be_stale: bool,
}

impl LockKind {
    /// Label in the names of its nodes.
    pub const fn label(self) -> &'static str {
        match self {
            Self::Leader | Self::Herd => "n",
            Self::Lock => "lock",
            Self::ReadLock => "read",
            Self::WriteLock => "write",
        }
    }
}

impl Contender {
    pub(crate) const fn new(lock_kind: LockKind, root: Path, guid: String) -> Self {
        let (own_path, state) = (None, Stage::Idle);
        Self {
            lock_kind,
            root,
            own: own_path,
            stage: state,
            wakeups: 0,
            guid,
            attempts: 0,
            session: None,
            may_be_stale: false,
        }
    }

    /// True if it has released its node, or is about to.
    pub const fn is_over(&self) -> bool {
        matches!(self.stage, Stage::Releasing | Stage::Released)
    }

    /// Prefix of its node's name, by which it finds a node whose creation was never confirmed.
    fn prefix(&self) -> String {
        format!("{}.{}-{}-", self.guid, self.attempts, self.lock_kind.label())
    }

    pub(crate) fn step(&mut self, event: &RecipeEvent, bug: Option<Bug>, reaction: &mut Reaction) {
        match event {
            RecipeEvent::Opened(session) => {
                self.session = Some(*session);
                self.may_be_stale = true;
                if !self.is_over() {
                    self.create_parent(reaction);
                }
            }
            RecipeEvent::Resumed(session) => {
                self.session = Some(*session);
                if self.stage != Stage::Acting {
                    self.resume(reaction);
                }
            }
            RecipeEvent::Suspended if bug == Some(Bug::ActWhileSuspended) => {}
            RecipeEvent::Suspended => {
                self.stop_acting(Code::ConnectionLoss, reaction);
            }
            RecipeEvent::Lost => {
                self.stop_acting(Code::SessionExpired, reaction);
                self.session = None;
                // A node that it was releasing is deleted with the session. Otherwise the GUID
                // stays, so that it finds and checks a node of the old session that is still there.
                self.stage = if self.is_over() { Stage::Released } else { Stage::Idle };
            }
            RecipeEvent::Completed(op, outcome) => self.on_reply(op, outcome, bug, reaction),
            RecipeEvent::Notified(watch_event) => {
                self.wakeups += 1;
                if let Stage::Watching(watched) | Stage::Waiting(watched) = &self.stage
                    && *watched == watch_event.path
                {
                    match watch_event.kind {
                        EventKind::Deleted | EventKind::Created => self.list(reaction),
                        EventKind::Changed | EventKind::Children => {
                            self.watch(watched.clone(), bug, reaction);
                        }
                    }
                }
            }
            RecipeEvent::Release if self.is_over() => {}
            RecipeEvent::Release => self.release(reaction),
        }
    }

    fn create_parent(&mut self, reaction: &mut Reaction) {
        self.stage = Stage::CreatingParent;
        reaction.requests.extend(ensure_path(&self.root));
    }

    fn create(&mut self, reaction: &mut Reaction) {
        self.stage = Stage::Creating;
        self.may_be_stale = false;
        let path = self.root.child(&self.prefix());
        reaction.requests.push(create(&path, CreateMode::Ephemeral, Sequential::Yes));
    }

    fn list(&mut self, reaction: &mut Reaction) {
        self.stage = Stage::Listing;
        reaction.requests.push(Op::Children { path: self.root.clone(), watch: Watch::No });
    }

    /// Continues in the same session after a reconnection, by looking at the current nodes. They
    /// include its own, if that was created without a confirmation.
    fn resume(&mut self, reaction: &mut Reaction) {
        match self.stage {
            Stage::Idle | Stage::CreatingParent => self.create_parent(reaction),
            Stage::Released => {}
            Stage::Releasing if self.own.is_some() => self.release(reaction),
            Stage::Releasing => self.find_own_znode(reaction),
            Stage::Creating
            | Stage::Listing
            | Stage::Watching(_)
            | Stage::Waiting(_)
            | Stage::Verifying
            | Stage::Acting => {
                self.stage = Stage::Listing;
                self.find_own_znode(reaction);
            }
        }
    }

    /// Lists all nodes. If it does not know its own, it first waits until that node exists or can
    /// no longer be created.
    fn find_own_znode(&self, reaction: &mut Reaction) {
        if self.own.is_none() {
            let guid = Rc::from(self.prefix());
            reaction.notes.push(ClientNote::SearchedByGuid { guid });
            // The creation may still be on its way to the leader. Through the same server it
            // arrives before this `sync`. Through another one it is too late, because the session
            // has moved.
            reaction.requests.push(Op::Sync { path: self.root.clone() });
        }
        reaction.requests.push(Op::Children { path: self.root.clone(), watch: Watch::No });
    }

    fn stop_acting(&mut self, reason: Code, reaction: &mut Reaction) {
        if self.stage == Stage::Acting {
            reaction.notes.push(ClientNote::StoppedActing { reason });
            reaction.is_acting = Some(false);
            self.stage = Stage::Listing;
        }
    }

    fn on_reply(&mut self, op: &Op, outcome: &Outcome, bug: Option<Bug>, reaction: &mut Reaction) {
        if matches!(outcome, Err(Code::ConnectionLoss | Code::SessionExpired | Code::SessionMoved))
        {
            // `Cause::Suspended` or `Cause::Lost` reports this.
            return;
        }
        match (&self.stage, op, outcome) {
            // The parent can never exist, because of its name or of a node above it.
            (Stage::CreatingParent, Op::Create { .. }, _) if is_permanent_failure(outcome) => {
                self.stage = Stage::Released;
            }
            // A node above the parent.
            (Stage::CreatingParent, Op::Create { path, .. }, _) if *path != self.root => {}
            (Stage::CreatingParent, Op::Create { .. }, _) if self.attempts == 0 => {
                self.attempts = 1;
                self.create(reaction);
            }
            // In a new session: looks for a node of an earlier one.
            (Stage::CreatingParent, Op::Create { .. }, _) => self.list(reaction),
            (Stage::Creating, Op::Create { .. }, Ok(Answer::Created { path, .. })) => {
                self.own = Some(path.clone());
                self.list(reaction);
            }
            // No node can be created below the parent.
            (Stage::Creating, Op::Create { .. }, Err(code)) if *code != Code::NoNode => {
                self.stage = Stage::Released;
            }
            (Stage::Listing, Op::Children { .. }, Ok(Answer::Children { names, .. })) => {
                self.act_or_watch(names, bug, reaction);
            }
            (Stage::Watching(watched), Op::Get { .. } | Op::Exists { .. }, result) => {
                let is_deleted = result.is_err() && bug != Some(Bug::ListThenWatch);
                if is_deleted {
                    self.list(reaction);
                } else {
                    self.stage = Stage::Waiting(watched.clone());
                }
            }
            (Stage::Verifying, Op::Exists { .. }, result) => {
                self.on_owner_checked(result, reaction)
            }
            (Stage::Releasing, op, outcome) => self.continue_release(op, outcome, reaction),
            // The parent is gone, or another error occurred: begins again.
            (Stage::Creating | Stage::Listing, _, Err(_)) => self.create_parent(reaction),
            _ => {}
        }
    }

    /// Acts if its node is first; otherwise watches the node before it.
    fn act_or_watch(&mut self, names: &[Rc<str>], bug: Option<Bug>, reaction: &mut Reaction) {
        match (self.own_name(names), &self.own) {
            (Some(name), None) => {
                let path = self.root.child(name);
                reaction.notes.push(ClientNote::FoundByGuid { path: path.clone() });
                self.own = Some(path);
            }
            (None, _) => {
                // Its node was never created, ended with its session, or was deleted by somebody.
                self.own = None;
                self.attempts += 1;
                self.create(reaction);
                return;
            }
            (Some(_), Some(_)) => {}
        }
        let Some(own_path) = self.own.clone() else { return };
        match predecessor(self.lock_kind, own_path.name(), names) {
            // A node of an old session can go at any time, and the client would then be last.
            Some(_) if self.may_be_stale && bug != Some(Bug::IgnoreOwner) => {
                self.check_owner(own_path, reaction);
            }
            Some(name) => {
                let predecessor = self.root.child(&name);
                let lock_kind = self.lock_kind;
                reaction.notes.push(ClientNote::WatchesPredecessor {
                    own_path,
                    predecessor: predecessor.clone(),
                    lock_kind,
                });
                self.watch(predecessor, bug, reaction);
            }
            None if bug == Some(Bug::IgnoreOwner) => self.act(own_path, reaction),
            None => self.check_owner(own_path, reaction),
        }
    }

    /// Checks whether its node belongs to its current session.
    fn check_owner(&mut self, own_path: Path, reaction: &mut Reaction) {
        self.stage = Stage::Verifying;
        reaction.requests.push(Op::Exists { path: own_path, watch: Watch::No });
    }

    /// Sets a watch by reading the data, as Curator and Kazoo do. `exists` would leave an unwanted
    /// watch behind if the node is already gone.
    fn watch(&mut self, watched: Path, bug: Option<Bug>, reaction: &mut Reaction) {
        let (path, watch) = (watched.clone(), Watch::Yes);
        reaction.requests.push(match bug {
            Some(Bug::ListThenWatch) => Op::Exists { path, watch },
            Some(_) | None => Op::Get { path, watch },
        });
        self.stage = Stage::Watching(watched);
    }

    /// Accepts its node only if its current session owns it. A node of the previous session may
    /// still be there, and will go (CURATOR-696).
    fn on_owner_checked(&mut self, result: &Outcome, reaction: &mut Reaction) {
        let Some(own_path) = self.own.clone() else { return };
        match result {
            Ok(Answer::Stat(stat)) if stat.owner == self.session => self.act(own_path, reaction),
            Ok(_) => {
                reaction.notes.push(ClientNote::WrongOwner { path: own_path });
                self.own = None;
                self.attempts += 1;
                self.create(reaction);
            }
            Err(_) => self.list(reaction),
        }
    }

    fn act(&mut self, path: Path, reaction: &mut Reaction) {
        let Some(session) = self.session else { return };
        reaction.notes.push(ClientNote::StartedActing { path, session });
        reaction.is_acting = Some(true);
        self.stage = Stage::Acting;
    }

    /// Deletes its node. If it may have one that is not confirmed yet, it waits for that answer
    /// first: a node left behind would block everyone after it for as long as its session is open.
    fn release(&mut self, reaction: &mut Reaction) {
        if self.stage == Stage::Acting {
            reaction.is_acting = Some(false);
        }
        let may_have_znode = matches!(self.stage, Stage::Creating | Stage::Listing);
        if let Some(path) = self.own.clone() {
            self.stage = Stage::Releasing;
            reaction.requests.push(Op::Delete { path, version: None });
        } else {
            self.stage = if may_have_znode { Stage::Releasing } else { Stage::Released };
        }
    }

    /// Handles an answer during the release, which shows its node or that there is none.
    fn continue_release(&mut self, op: &Op, outcome: &Outcome, reaction: &mut Reaction) {
        let found = match (op, outcome) {
            (Op::Delete { .. }, _) => {
                let path = self.own.take().unwrap_or_else(|| self.root.clone());
                reaction.notes.push(ClientNote::Released { path });
                self.stage = Stage::Released;
                return;
            }
            (Op::Create { .. }, Ok(Answer::Created { path, .. })) => Some(path.clone()),
            (Op::Children { .. }, Ok(Answer::Children { names, .. })) => {
                self.own_name(names).map(|name| self.root.child(name))
            }
            (Op::Create { .. } | Op::Children { .. }, _) => None,
            // The answer to an earlier request, or to the `sync`.
            _ => return,
        };
        if self.own.is_none() {
            self.own = found;
            self.release(reaction);
        }
    }

    /// Finds its own node by its GUID, because the creation may never have been confirmed.
    fn own_name<'a>(&self, names: &'a [Rc<str>]) -> Option<&'a Rc<str>> {
        let prefix = self.prefix();
        names.iter().find(|name| name.starts_with(&prefix))
    }
}

/// The number of a sequential node. It is negative after an overflow.
pub(crate) fn sequence_number(name: &str) -> i64 {
    let (rest, digits) = name.rsplit_once('-').unwrap_or(("", name));
    let number: i64 = digits.parse().unwrap_or(i64::MAX);
    if rest.ends_with('-') { -number } else { number }
}

/// The node that must go before this one is first: the next lower one that blocks it, whatever its
/// label, or the lowest of all with [`LockKind::Herd`].
fn predecessor(lock_kind: LockKind, own_path: &str, names: &[Rc<str>]) -> Option<Rc<str>> {
    let blocks = |name: &&Rc<str>| match lock_kind {
        LockKind::ReadLock => name.contains("-write-"),
        LockKind::Leader | LockKind::Herd | LockKind::Lock | LockKind::WriteLock => true,
    };
    let lower = names
        .iter()
        .filter(|name| sequence_number(name) < sequence_number(own_path))
        .filter(blocks);
    let chosen = match lock_kind {
        LockKind::Herd => lower.min_by_key(|name| sequence_number(name)),
        LockKind::Leader | LockKind::Lock | LockKind::ReadLock | LockKind::WriteLock => {
            lower.max_by_key(|name| sequence_number(name))
        }
    };
    chosen.cloned()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn nodes_are_ordered_by_their_numbers_and_not_by_their_names() {
        let names =
            ["z-lock-0000000001", "a-lock-0000000003", "m-read-0000000002", "b-write-0000000000"];
        let names: Vec<Rc<str>> = names.map(Rc::from).to_vec();
        let found = |lock_kind, own_path| {
            predecessor(lock_kind, own_path, &names).map(|name| name.to_string())
        };
        let some = |name: &str| Some(name.to_owned());
        assert_eq!(found(LockKind::Lock, "a-lock-0000000003"), some("m-read-0000000002"));
        assert_eq!(found(LockKind::Herd, "a-lock-0000000003"), some("b-write-0000000000"));
        assert_eq!(found(LockKind::ReadLock, "m-read-0000000002"), some("b-write-0000000000"));
        assert_eq!(found(LockKind::WriteLock, "b-write-0000000000"), None);
        assert_eq!(sequence_number("a-lock--2147483648"), -2_147_483_648);
    }
}
