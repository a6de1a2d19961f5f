//! Snapshots and log compaction (Raft §7; thesis §5.1).
//!
//! The caller provides the state. Raft adds the last entry and the configuration. As in etcd, some
//! entries before the snapshot stay in the log, so that a follower that is a little behind needs no
//! snapshot.
//!
//! As in etcd, a snapshot is sent as one message, not in chunks.

use std::rc::Rc;

use protocol::{Canonical, Digest, Effects, Log, NodeId, Now};

use crate::bug::Bug;
use crate::configuration::Configuration;
use crate::log;
use crate::membership::Membership;
use crate::message::{Append, AppendResult, InstallSnapshot, Message};
use crate::note::Note;
use crate::numbers::{Index, Position};
use crate::server::{Entry, Output, Payload, Raft, Record, Role};
use crate::state::State;

/// The state after all entries up to `last`.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Snapshot<O: Clone + Eq> {
    /// The last included entry: `lastIncludedIndex` and `lastIncludedTerm`.
    pub last: Position,
    /// The configuration as of that entry.
    pub configuration: Configuration,
    /// The state machine, in the caller's encoding.
    pub state: State,
    /// The log up to `last`, all of it compacted, so no server can read its entries.
    pub(crate) compacted: Log<Entry<O>>,
}

impl<O: Payload> Raft<O> {
    /// The latest snapshot, if any. The log starts at or before its last entry.
    pub const fn snapshot(&self) -> Option<&Rc<Snapshot<O>>> {
        self.snapshot.as_ref()
    }

    /// Whether a snapshot is due, given the last applied index.
    pub fn needs_snapshot(&self, applied: Index) -> bool {
        let last = self.snapshot.as_ref().map_or(Index(0), |snapshot| snapshot.last.index);
        self.config.snapshot_count.is_some_and(|count| last.0 + count <= applied.0)
    }

    /// Saves the state machine as of `applied`, and compacts the log. Half of `snapshot_count`
    /// entries before the snapshot are retained.
    pub fn save_snapshot(&mut self, applied: Index, state: State, out: &mut impl Effects<Self>) {
        assert!(applied <= self.commit, "only committed entries are applied");
        let last = log::position(&self.log, applied).expect("the last applied entry is in the log");
        let mut compacted = self.log.clone();
        compacted.truncate(applied.0);
        compacted.compact(applied.0);
        let configuration = self.membership.as_of(applied);
        let snapshot = Rc::new(Snapshot { last, configuration, state, compacted });
        let kept = self.config.snapshot_count.unwrap_or(0) / 2;
        let start = Index(applied.0.saturating_sub(kept).max(self.log.start()));
        out.note(Note::SavedSnapshot { last, start });
        self.compact(start);
        self.snapshot = Some(Rc::clone(&snapshot));
        out.persist(Record::Snapshot { snapshot, start });
    }

    fn compact(&mut self, start: Index) {
        self.log.compact(start.0);
        self.membership.compact(start);
    }

    /// Sends the snapshot to a follower whose next entry is compacted (Raft §7).
    pub(crate) fn send_snapshot(&mut self, to: NodeId, out: &mut impl Effects<Self>) {
        let Role::Leader { progress, .. } = &mut self.role else { return };
        let Some(follower) = progress.get_mut(to) else { return };
        let snapshot = self.snapshot.as_ref().expect("a compacted log begins with a snapshot");
        follower.on_snapshot_sent(snapshot.last.index);
        out.note(Note::SentSnapshot { to, last: snapshot.last });
        let message = InstallSnapshot { term: self.term, snapshot: Rc::clone(snapshot) };
        // The snapshot covers only committed entries, so it need not wait for the local disk.
        out.send_immediately(to, Message::Snapshot(message));
    }

    /// Handles `InstallSnapshot` (figure 13): refuses an old term, keeps a log that has the last
    /// entry of the snapshot, and otherwise replaces the log. The commit index never decreases.
    pub(crate) fn on_install_snapshot(
        &mut self,
        now: Now,
        leader: NodeId,
        install: &InstallSnapshot<O>,
        out: &mut impl Effects<Self>,
    ) {
        let last = install.snapshot.last;
        if install.term < self.term || self.is_leader() {
            self.reject_leader(leader, last.index, out);
            return;
        }
        self.on_leader_contact(now, leader, out);
        if last.index <= self.commit {
            out.note(Note::AlreadyStored { leader, matched: self.commit });
            self.reply(leader, AppendResult::Matched(self.commit), out);
            return;
        }
        let has_last = log::position(&self.log, last.index) == Some(last);
        if has_last && !self.has_bug(Bug::SuffixDropped) {
            out.note(Note::KeptLog { leader, last });
            self.advance_commit(last.index, out);
        } else {
            self.install(leader, &install.snapshot, out);
        }
        self.reply(leader, AppendResult::Matched(last.index), out);
    }

    fn install(
        &mut self,
        leader: NodeId,
        snapshot: &Rc<Snapshot<O>>,
        out: &mut impl Effects<Self>,
    ) {
        let last = snapshot.last;
        let dropped = self.log.len().saturating_sub(self.commit.0);
        out.note(Note::InstalledSnapshot { leader, last, dropped });
        // Entries that are still being written may differ from those in the snapshot
        // (thesis §10.2.1).
        let kept = self.commit;
        self.durable = self.durable.min(kept);
        self.unsynced.iter_mut().for_each(|(_, index)| *index = (*index).min(kept));
        self.log = snapshot.compacted.clone();
        let base = (last.index, snapshot.configuration);
        self.membership = Membership::from_log(self.config.activation, base, &self.log);
        out.note(Note::ConfigurationActivated {
            joint: snapshot.configuration.is_joint(),
            voters: snapshot.configuration.voters(),
            learners: snapshot.configuration.learners(),
        });
        self.commit = last.index;
        self.snapshot = Some(Rc::clone(snapshot));
        let write = out.persist(Record::Installed { snapshot: Rc::clone(snapshot) });
        self.unsynced.push((write, last.index));
        out.output(Output::Restored { snapshot: Rc::clone(snapshot) });
    }

    /// Strips locally compacted entries from a message. They are committed, so they match the
    /// leader's. Returns `None` if there are none.
    pub(crate) fn without_compacted(&self, append: &Append<O>) -> Option<Append<O>> {
        let start = Index(self.log.start());
        if start <= append.previous.index {
            return None;
        }
        let previous =
            log::position(&self.log, start).expect("the last compacted term is retained");
        let skip = usize::try_from(start.0 - append.previous.index.0).unwrap_or(usize::MAX);
        let entries = append.entries.iter().skip(skip).collect();
        Some(Append { term: append.term, previous, entries, commit: append.commit })
    }
}

impl<O: Clone + Eq> Canonical for Snapshot<O> {
    fn canonical(&self, digest: &mut Digest) {
        self.last.canonical(digest);
        self.configuration.canonical(digest);
        self.state.canonical(digest);
    }
}
