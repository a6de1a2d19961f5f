//! Membership changes: one server at a time (thesis §4.1), through a joint configuration (Raft §6),
//! and with learners (thesis §4.2.1). They take effect when appended, as in the paper, or when
//! applied, as in etcd.
//!
//! An entry holds the whole configuration; etcd's entries hold only the change. A change that must
//! wait is refused; etcd appends an empty entry instead.
//!
//! With [`Activation::OnApply`], a server saves which configurations it has applied. Otherwise a
//! restarted server, which forgets its commit index as in the paper, would return to an old
//! configuration.
//!
//! Left out: the thesis's catch-up rounds. As in etcd, a learner can be promoted once it has 90% of
//! the log.

use std::rc::Rc;

use protocol::{Effects, NodeId, SortedMap};

use crate::bug::Bug;
use crate::configuration::{Change, ChangeError, Configuration, QuorumRule};
use crate::membership::Activation;
use crate::message::RequestVote;
use crate::note::{Note, VoteRefusal};
use crate::numbers::{Index, Position};
use crate::progress::{Flow, Progress};
use crate::server::{Entry, Payload, Raft, Record, Role, Timer};

/// Why a change was refused. Nothing was appended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ChangeRefusal {
    /// This server is not the leader.
    NotLeader,
    /// A leadership transfer is in progress (thesis §3.10).
    Transferring,
    /// The previous change is not committed yet (thesis §4.1).
    Pending,
    /// The leader has not committed an entry in its term, so it may not know of an earlier leader's
    /// change (erratum to thesis §4.1).
    NoCommitInTerm,
    /// The learner has not caught up yet (etcd).
    LearnerBehind,
    /// The change is invalid in this configuration.
    Invalid(ChangeError),
}

impl<O: Payload> Raft<O> {
    /// Appends a change of membership as leader, and returns its position.
    pub fn change(
        &mut self,
        change: Change,
        out: &mut impl Effects<Self>,
    ) -> Result<Position, ChangeRefusal> {
        let next = self.validate_change(change);
        let next =
            next.inspect_err(|reason| out.note(Note::RefusedChange { change, reason: *reason }))?;
        let at = self.append_configuration(next, out);
        self.send_to_ready(out);
        Ok(at)
    }

    fn validate_change(&self, change: Change) -> Result<Configuration, ChangeRefusal> {
        let Role::Leader { progress, .. } = &self.role else {
            return Err(ChangeRefusal::NotLeader);
        };
        if self.is_transferring() {
            return Err(ChangeRefusal::Transferring);
        }
        let (index, latest) = self.membership.latest();
        if self.commit < index {
            return Err(ChangeRefusal::Pending);
        }
        let needs_commit = match self.config.activation {
            Activation::OnAppend => !self.has_bug(Bug::ChangeBeforeFirstCommit),
            Activation::OnApply => false,
        };
        if needs_commit && !self.has_committed_in_term() {
            return Err(ChangeRefusal::NoCommitInTerm);
        }
        let next = latest.apply(change).map_err(ChangeRefusal::Invalid)?;
        if let Change::Promote(learner) = change {
            let matched = progress.get(learner).map_or(0, |follower| follower.matched().0);
            if 10 * matched < 9 * self.log.len() {
                return Err(ChangeRefusal::LearnerBehind);
            }
        }
        Ok(next)
    }

    fn append_configuration(
        &mut self,
        configuration: Configuration,
        out: &mut impl Effects<Self>,
    ) -> Position {
        let kept = Index(self.log.len());
        let at = Position { term: self.term, index: kept.next() };
        out.note(Note::AppendedConfiguration { at, joint: configuration.is_joint() });
        let configuration = Some(Rc::new(configuration));
        self.log.push(Entry { configuration, ..Entry::noop(self.term) });
        self.on_log_change(kept, out);
        self.save_entries(kept, out);
        at
    }

    /// Updates the configurations after the log has changed after `kept`.
    pub(crate) fn on_log_change(&mut self, kept: Index, out: &mut impl Effects<Self>) {
        self.membership.truncate(kept);
        for index in kept.0 + 1..=self.log.len() {
            let found = self.log.with(index, |entry| entry.configuration.clone()).flatten();
            if let Some(configuration) = found {
                self.membership.append(Index(index), *configuration);
            }
        }
        self.update_configuration(out);
    }

    /// Updates the active configuration. A leader then sends to exactly its members.
    fn update_configuration(&mut self, out: &mut impl Effects<Self>) {
        if !self.membership.update_active(self.commit) {
            return;
        }
        if self.config.activation == Activation::OnApply {
            // A server with a later change on disk must never return to a configuration before this
            // one: only majorities of neighbouring configurations must share a server (etcd saves
            // its commit index together with its entries).
            out.persist(Record::Configured(self.commit));
        }
        let configuration = *self.configuration();
        out.note(Note::ConfigurationActivated {
            joint: configuration.is_joint(),
            voters: configuration.voters(),
            learners: configuration.learners(),
        });
        // A non-voter cannot become leader, so a transfer to it is aborted (etcd's
        // `TestLeaderTransferRemoveNode`).
        if self.transfer_target().is_some_and(|to| !configuration.is_voter(to)) {
            out.cancel_timer(Timer::Transfer);
            self.abort_transfer(out);
        }
        let flow = self.initial_flow();
        let (id, removed_now) = (self.id, self.removed_at());
        let Role::Leader { progress, removed_at, .. } = &mut self.role else { return };
        *removed_at = removed_now;
        progress.retain(|node, _| configuration.members().contains(node));
        for node in configuration.members().iter().filter(|node| *node != id) {
            if !progress.contains(node) {
                let last = Index(self.log.len());
                progress.insert(node, Progress::new(last, flow.clone()));
            }
        }
    }

    /// After a restart, restores the commit index up to the last applied configuration. A server
    /// with a later configuration in its log must have activated the earlier ones. Otherwise the
    /// voters of an old one could elect it without the current voters (etcd persists its commit
    /// index).
    pub(crate) fn restore_applied_configuration(&mut self, out: &mut impl Effects<Self>) {
        let applied = self.membership.committed().min(Index(self.log.len()));
        if self.config.activation == Activation::OnApply && self.commit < applied {
            out.note(Note::RestoredCommit { index: applied });
            self.advance_commit(applied, out);
        }
    }

    /// Handles newly committed entries. A leader leaves a joint configuration as soon as that is
    /// committed (§6), and steps down if it is no longer a voter (§6, thesis §4.2.2).
    pub(crate) fn on_commit(&mut self, out: &mut impl Effects<Self>) {
        self.update_configuration(out);
        let (index, latest) = self.membership.latest();
        if !self.is_leader() || self.commit < index {
            return;
        }
        if latest.is_joint() {
            self.append_configuration(latest.leave_joint(), out);
            self.send_to_ready(out);
        } else if !latest.is_voter(self.id) {
            self.leave_cluster(out);
        }
    }

    /// Steps down after being removed. With [`Activation::OnApply`], the new voters may not know yet
    /// that the change is committed, and would need a majority of the old ones. So it first appends
    /// an entry and waits until that is committed. A server with this entry knows of the commit,
    /// and no server without it can win (§5.4.1).
    fn leave_cluster(&mut self, out: &mut impl Effects<Self>) {
        let Role::Leader { removed_at, .. } = &self.role else { return };
        let last = Index(self.log.len());
        if removed_at.is_some_and(|removed_at| self.commit <= removed_at) {
            if *removed_at == Some(last) {
                self.append_as_leader(None, out);
                self.send_to_ready(out);
            }
            return;
        }
        // The others should learn the commit index before they lose their leader.
        self.heartbeat(out);
        self.end_transfer(out);
        out.note(Note::LeftCluster { term: self.term });
        self.leader = None;
        self.become_follower(out);
    }

    /// The last index of the log, if the applied configuration has removed this server as a voter.
    pub(crate) fn removed_at(&self) -> Option<Index> {
        let applied = self.config.activation == Activation::OnApply;
        (applied && !self.configuration().is_voter(self.id)).then(|| Index(self.log.len()))
    }

    /// Whether this server is a voter, or is being removed by a pending change. Until that change
    /// is committed, it may be the only server with the entry (thesis §4.2.2). With
    /// [`Activation::OnApply`] only voters campaign, because a configuration is activated only after
    /// its commit.
    pub(crate) fn may_campaign(&self) -> bool {
        let is_voter = |configuration: &Configuration| configuration.is_voter(self.id);
        is_voter(self.configuration())
            || match self.config.activation {
                Activation::OnAppend => self.membership.before_pending().is_some_and(is_voter),
                Activation::OnApply => false,
            }
    }

    /// Schedules one campaign by a non-voter, if a candidate needs its vote but lacks its entries.
    /// One of their logs then misses the change that added or removed this server, and the cluster
    /// may need the longer log. Its own vote does not count. The campaign is cancelled if a leader
    /// contacts it, or it grants a vote, within an election timeout (thesis §4.2.2).
    pub(crate) fn campaign_if_needed(
        &mut self,
        candidate: NodeId,
        request: RequestVote,
        reason: VoteRefusal,
        out: &mut impl Effects<Self>,
    ) {
        let behind = request.receiver_is_voter && matches!(reason, VoteRefusal::LogBehind { .. });
        let candidate_is_voter = self.configuration().is_voter(candidate);
        let is_passive = !self.is_leader() && !self.may_campaign() && !self.needed_for_election;
        if behind && candidate_is_voter && is_passive {
            self.needed_for_election = true;
            out.note(Note::NeededForElection { candidate });
            self.reset_election_timer(out);
        }
    }

    /// How this server counts quorums.
    pub fn quorum_rule(&self) -> QuorumRule {
        self.config.quorum_rule()
    }

    /// The number of voters and the quorum size. In a joint configuration, these are all voters
    /// combined and the majority of the larger set.
    pub fn voters_and_quorum(&self) -> (u64, u64) {
        let configuration = self.configuration();
        let (_, need) = configuration.vote_count(self.quorum_rule(), protocol::NodeSet::default());
        (configuration.all_voters().count(), need)
    }

    pub(crate) fn initial_flow(&self) -> Flow {
        if self.config.inflight.is_some() { Flow::Probe } else { Flow::StopAndWait }
    }

    /// A new leader's progress for each peer.
    pub(crate) fn initial_progress(&self) -> SortedMap<NodeId, Progress> {
        let (last, flow) = (Index(self.log.len()), self.initial_flow());
        self.peers().map(|peer| (peer, Progress::new(last, flow.clone()))).collect()
    }
}
