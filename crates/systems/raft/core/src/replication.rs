//! Replication and commitment (Raft §5.3, §5.4.2).

use protocol::{Effects, NodeId, NodeSet, Now};

use crate::bug::Bug;
use crate::log;
use crate::message::{Append, AppendReply, AppendResult, Message};
use crate::note::{AppendRefusal, IgnoreReason, Note};
use crate::numbers::{Index, Position};
use crate::progress::{Flow, Progress};
use crate::server::{Entry, Payload, Raft, Role, Timer};

impl<O: Payload> Raft<O> {
    /// Appends an entry to the leader's log. A leader never changes earlier entries (figure 3,
    /// Leader Append-Only).
    pub(crate) fn append_as_leader(
        &mut self,
        op: Option<O>,
        out: &mut impl Effects<Self>,
    ) -> Position {
        let kept = Index(self.log.len());
        let at = Position { term: self.term, index: kept.next() };
        out.note(Note::Appended { at, noop: op.is_none() });
        self.log.push(Entry { op, ..Entry::noop(self.term) });
        self.save_entries(kept, out);
        at
    }

    /// Sends a heartbeat to every server, with the entries that it may lack, and sets the timer for
    /// the next one (§5.2).
    pub(crate) fn heartbeat(&mut self, out: &mut impl Effects<Self>) {
        assert!(self.is_leader(), "only a leader has a heartbeat timer");
        out.note(Note::Heartbeat { term: self.term });
        self.set_timer(Timer::Heartbeat, self.config.heartbeat, out);
        for peer in self.peers() {
            match self.config.inflight {
                None => self.send_append(peer, self.config.batch, out),
                // If no entries may be sent now, the heartbeat is empty. Its reply reveals any lost
                // messages.
                Some(inflight) => {
                    if !self.send_window(peer, inflight, out) {
                        self.send_append(peer, 0, out);
                    }
                }
            }
        }
    }

    /// Sends the commit index to pipelined followers immediately, as etcd does. Otherwise they
    /// learn it with the next entry or heartbeat.
    pub fn announce_commit(&mut self, out: &mut impl Effects<Self>) {
        for peer in self.peers() {
            let Role::Leader { progress, .. } = &self.role else { return };
            if progress.get(peer).is_some_and(|it| matches!(it.flow(), Flow::Replicate { .. })) {
                self.send_append(peer, 0, out);
            }
        }
    }

    /// Sends new entries to every follower that flow control allows.
    pub(crate) fn send_to_ready(&mut self, out: &mut impl Effects<Self>) {
        for peer in self.peers() {
            match self.config.inflight {
                None => {
                    let is_waiting = matches!(&self.role, Role::Leader { progress, .. }
                        if progress.get(peer).is_none_or(|follower| follower.waiting));
                    if !is_waiting {
                        self.send_append(peer, self.config.batch, out);
                    }
                }
                Some(inflight) => {
                    self.send_window(peer, inflight, out);
                }
            }
        }
    }

    /// Sends missing entries to a follower until `inflight` messages are in flight. Returns true if
    /// it sent any.
    fn send_window(&mut self, to: NodeId, inflight: u64, out: &mut impl Effects<Self>) -> bool {
        let mut sent = false;
        loop {
            let Role::Leader { progress, .. } = &self.role else { return sent };
            let Some(follower) = progress.get(to) else { return sent };
            if follower.next().0 > self.log.len() || !follower.is_ready(inflight) {
                return sent;
            }
            self.send_append(to, self.config.batch, out);
            sent = true;
        }
    }

    /// Sends up to `max_entries` entries, starting at the follower's next index.
    fn send_append(&mut self, to: NodeId, max_entries: u64, out: &mut impl Effects<Self>) {
        let Role::Leader { progress, .. } = &mut self.role else { return };
        let Some(follower) = progress.get_mut(to) else { return };
        let next = follower.next();
        // `next` is at most one past the log. So if the entry before it is missing, it is
        // compacted.
        let Some(previous) = log::position(&self.log, next.previous()) else {
            self.send_snapshot(to, out);
            return;
        };
        let entries = self.log.slice(next.0, (next.0 + max_entries).saturating_sub(1));
        if !entries.is_empty() {
            let count = entries.len();
            follower.on_sent(Index(previous.index.0 + count));
            out.note(Note::Sent { to, after: previous.index, entries: count });
        }
        let append = Append { term: self.term, previous, entries, commit: self.commit };
        // This need not wait for the leader's own write: the leader counts its entry only when that
        // is durable (thesis §10.2.1).
        out.send_immediately(to, Message::Append(append));
    }

    /// Handles `AppendEntries` (figure 2): rejects a stale term or a log mismatch, stores new
    /// entries, advances the commit index, and replies once everything is durable.
    pub(crate) fn on_append(
        &mut self,
        now: Now,
        leader: NodeId,
        append: &Append<O>,
        out: &mut impl Effects<Self>,
    ) {
        // A deposed leader must not reach a majority: the new one was elected without these entries,
        // and would overwrite them after they were committed (§5.1).
        let is_stale = append.term < self.term && !self.has_bug(Bug::OldTermAppend);
        if is_stale || self.is_leader() {
            self.reject_leader(leader, append.previous.index, out);
            return;
        }
        self.on_leader_contact(now, leader, out);
        let trimmed = self.without_compacted(append);
        let append = trimmed.as_ref().unwrap_or(append);
        let previous = append.previous;
        let local = log::position(&self.log, previous.index);
        // A leader writes each index once in its term. So if the previous entry matches, by induction
        // the whole log before it does, and no entry lands on top of a different history (§5.3).
        if local == Some(previous) || (local.is_some() && self.has_bug(Bug::PreviousUnchecked)) {
            self.store(leader, append, out);
        } else {
            let local_term = local.map(|position| position.term);
            let reason = AppendRefusal::NoMatch { previous, local_term };
            out.note(Note::RefusedAppend { leader, term: self.term, reason });
            let hint = log::last_at_most(&self.log, previous.index, previous.term);
            self.reply(leader, AppendResult::Refused { probed: previous.index, hint }, out);
        }
    }

    /// Rejects entries or a snapshot, because the sender's term is stale or this server leads.
    pub(crate) fn reject_leader(
        &self,
        leader: NodeId,
        probed: Index,
        out: &mut impl Effects<Self>,
    ) {
        let reason =
            if self.is_leader() { AppendRefusal::ReceiverIsLeader } else { AppendRefusal::OldTerm };
        out.note(Note::RefusedAppend { leader, term: self.term, reason });
        self.reply(leader, AppendResult::Refused { probed, hint: log::last(&self.log) }, out);
    }

    /// Follows the leader of the current term, and resets the election timer.
    pub(crate) fn on_leader_contact(
        &mut self,
        now: Now,
        leader: NodeId,
        out: &mut impl Effects<Self>,
    ) {
        self.step_down(leader, out);
        self.leader = Some(leader);
        self.last_leader_contact = now.monotonic;
        self.needed_for_election = false;
        self.reset_election_timer(out);
    }

    fn store(&mut self, leader: NodeId, append: &Append<O>, out: &mut impl Effects<Self>) {
        let matched = Index(append.previous.index.0 + append.entries.len());
        let stored = if self.has_bug(Bug::TruncateAlways) {
            log::replace(&mut self.log, append.previous.index, &append.entries)
        } else {
            log::store(&mut self.log, append.previous.index, &append.entries)
        };
        if stored.added > 0 || stored.dropped_from.is_some() {
            // Only an injected bug, a server that returned without its disk, or a forced cluster
            // can make it drop a committed entry. The invariants detect that.
            let log::Stored { dropped_from, kept, added } = stored;
            out.note(Note::Stored { leader, kept, added, dropped_from });
            self.on_log_change(kept, out);
            self.save_entries(kept, out);
        } else if !append.entries.is_empty() {
            out.note(Note::AlreadyStored { leader, matched });
        }
        // Only entries up to the end of this message are known to match the leader's (figure 2,
        // step 5).
        let verified =
            if self.has_bug(Bug::CommitPastMatch) { Index(self.log.len()) } else { matched };
        let commit = append.commit.min(verified);
        if commit > self.commit {
            out.note(Note::LearnedCommit { index: commit });
            self.advance_commit(commit, out);
        }
        let (result, to_heartbeat) = (AppendResult::Matched(matched), append.entries.is_empty());
        self.send_reply(leader, AppendReply { term: self.term, result, to_heartbeat }, out);
    }

    pub(crate) fn reply(&self, leader: NodeId, result: AppendResult, out: &mut impl Effects<Self>) {
        self.send_reply(leader, AppendReply { term: self.term, result, to_heartbeat: false }, out);
    }

    fn send_reply(&self, leader: NodeId, reply: AppendReply, out: &mut impl Effects<Self>) {
        let reply = Message::AppendReply(reply);
        if self.has_bug(Bug::AckBeforeDisk) {
            out.send_immediately(leader, reply);
        } else {
            // The leader may commit on this reply, so a crash must not take the entries back (figure 2).
            out.send(leader, reply);
        }
    }

    pub(crate) fn on_append_reply(
        &mut self,
        from: NodeId,
        reply: AppendReply,
        out: &mut impl Effects<Self>,
    ) {
        let leader_log = &self.log;
        // A reply from an earlier term is about entries that may have been replaced since (§5.1).
        let is_stale = reply.term < self.term && !self.config.has_bug(Bug::OldAppendReply);
        let Role::Leader { progress, active, .. } = &mut self.role else {
            out.note(Note::IgnoredReply { from, reason: IgnoreReason::OldTerm });
            return;
        };
        if is_stale {
            out.note(Note::IgnoredReply { from, reason: IgnoreReason::OldTerm });
            return;
        }
        active.insert(from);
        let Some(follower) = progress.get_mut(from) else {
            out.note(Note::IgnoredReply { from, reason: IgnoreReason::NotMember });
            return;
        };
        // With one message at a time, any reply makes room for the next.
        if self.config.inflight.is_none() {
            follower.waiting = false;
        }
        let changed = match reply.result {
            // Possible only if this server has lost entries since it sent them as leader.
            AppendResult::Matched(matched) if matched.0 > leader_log.len() => {
                out.note(Note::IgnoredReply { from, reason: IgnoreReason::BeyondLog });
                false
            }
            AppendResult::Matched(matched) => Self::on_matched(from, follower, matched, out),
            AppendResult::Refused { probed, hint } => {
                let hint_index = if self.config.skips_terms {
                    log::last_at_most(leader_log, hint.index, hint.term).index
                } else {
                    probed
                };
                Self::on_refused(from, follower, probed, hint_index, out)
            }
        };
        let has_more = follower.next().0 <= leader_log.len();
        if changed {
            self.maybe_commit(out);
            self.maybe_send_timeout_now(out);
        }
        match self.config.inflight {
            None if has_more && changed => self.send_append(from, self.config.batch, out),
            None => {}
            Some(inflight) => {
                self.send_window(from, inflight, out);
            }
        }
    }

    /// Records how far a follower's log matches. Returns whether that is news.
    fn on_matched(
        from: NodeId,
        follower: &mut Progress,
        matched: Index,
        out: &mut impl Effects<Self>,
    ) -> bool {
        let has_advanced = follower.update_match(matched);
        if has_advanced {
            out.note(Note::Matched { follower: from, matched });
        }
        if follower.on_ack() {
            out.note(Note::Pipelined { follower: from });
        }
        follower.waiting = false;
        has_advanced
    }

    /// Lowers a follower's next index after a failed consistency check. Returns whether it did.
    fn on_refused(
        from: NodeId,
        follower: &mut Progress,
        probed: Index,
        hint: Index,
        out: &mut impl Effects<Self>,
    ) -> bool {
        // Late rejections of earlier probes must not each trigger another probe.
        if !follower.on_reject(probed, hint) {
            out.note(Note::IgnoredReply { from, reason: IgnoreReason::Stale });
            return false;
        }
        follower.waiting = false;
        out.note(Note::LoweredNextIndex { follower: from, probed, next: follower.next() });
        true
    }

    /// Commits the last entry that a majority has on disk, if it is of the leader's own term; the
    /// entries before it are then committed too (§5.4.2, figure 8).
    pub(crate) fn maybe_commit(&mut self, out: &mut impl Effects<Self>) {
        let Role::Leader { progress, .. } = &self.role else { return };
        let (configuration, rule) = (self.configuration(), self.quorum_rule());
        // Fast path: most replies commit nothing.
        let ahead = progress.iter().filter(|(_, follower)| self.commit < follower.matched());
        let mut ahead: NodeSet = ahead.map(|(node, _)| node).collect();
        if self.commit < self.durable {
            ahead.insert(self.id);
        }
        if !configuration.has_quorum(rule, ahead) {
            return;
        }
        let match_index = |node: NodeId| match progress.get(node) {
            Some(follower) => follower.matched().0,
            None if node == self.id => self.durable.0,
            None => 0,
        };
        let index = Index(configuration.quorum_value(rule, &match_index));
        let at = log::position(&self.log, index).expect("matched entries are in the leader's log");
        let voters = configuration.all_voters();
        let replicas = voters.iter().filter(|node| match_index(*node) >= index.0).count() as u64;
        // An older entry is not safe even on a majority: a server without it, whose log ends in a
        // later term, can still win and overwrite it. An entry of this term outranks all such logs.
        if at.term == self.term || self.has_bug(Bug::OldTermCommit) {
            out.note(Note::Committed { at, replicas, servers: voters.count() });
            self.advance_commit(index, out);
        } else {
            out.note(Note::NotCommitted { at, replicas, term: self.term });
        }
    }
}
