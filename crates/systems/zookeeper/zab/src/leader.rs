//! A leader until it is established: discovery and synchronisation (`Leader.lead`,
//! `LearnerHandler.run`).

use std::rc::Rc;

use protocol::{Effects, NodeId, NodeSet, SortedMap, Span, WriteId};

use crate::bug::Bug;
use crate::ids::{Connection, Epoch, Zxid};
use crate::message::{FromLeader, FromLearner, Message};
use crate::note::{Note, ShutdownReason};
use crate::server::{Established, Output, Role, Timer, Zab};
use crate::store::{self, Payload, Record, SnapImage};
use crate::sync_plan::{LeaderHistory, SyncPlan};

/// The state of a leader.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Leading {
    /// Its phase.
    pub phase: LeaderPhase,
    /// Its epoch, once proposed. Before that, an epoch above all that it has seen.
    pub epoch: Epoch,
    /// The state of each learner.
    pub learners: SortedMap<NodeId, Learner>,
    /// The voters that have reported the epoch that they accepted last (`connectingFollowers`).
    pub connected: NodeSet,
    /// The voters that have accepted its epoch (`electingFollowers`).
    pub accepted: NodeSet,
    /// The voters that have its history on disk (`newLeaderProposal`).
    pub synchronised: NodeSet,
    /// Its own writes in flight: its proposals, and the current epoch, as the beginning of that
    /// epoch.
    pub writes: Vec<(WriteId, Zxid)>,
    /// Its log is on its own disk up to this transaction.
    pub durable: Zxid,
    /// The last transaction that it proposed.
    pub proposed: Zxid,
    /// Half ticks since it was established.
    pub half_ticks: u64,
}

/// The phase of a leader.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum LeaderPhase {
    /// It waits for the accepted epochs of a quorum.
    Discovery,
    /// It has proposed an epoch and waits until a quorum has accepted it.
    Proposed,
    /// It brings learners to its history and waits until a quorum has that on disk.
    Synchronisation,
    /// It is established.
    Broadcast,
}

/// The leader's view of a learner (`LearnerHandler`).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Learner {
    /// The connection.
    pub connection: Connection,
    /// Its progress.
    pub step: LearnerStep,
    /// Everything up to here is on its disk.
    pub acked: Zxid,
    /// The half tick by which it must have sent a message (`tickOfNextAckDeadline`).
    pub deadline: u64,
}

/// The progress of a learner, as its leader knows it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum LearnerStep {
    /// It reported its accepted epoch.
    Connected,
    /// It was sent the new epoch.
    EpochSent,
    /// It accepted the new epoch, and waits until a quorum has.
    Accepted {
        /// The last transaction in its log.
        last: Zxid,
    },
    /// It is being sent the leader's history, and gets every proposal from now on.
    Syncing,
    /// It has that history on its disk.
    Synchronised,
}

impl Leading {
    pub(crate) const fn established(&self, id: NodeId) -> Option<Established> {
        match self.phase {
            LeaderPhase::Discovery | LeaderPhase::Proposed | LeaderPhase::Synchronisation => None,
            LeaderPhase::Broadcast => Some(Established { leader: id, epoch: self.epoch }),
        }
    }
}

impl Learner {
    /// Does it get proposals?
    pub(crate) const fn receives_proposals(&self) -> bool {
        matches!(self.step, LearnerStep::Syncing | LearnerStep::Synchronised)
    }
}

impl<T: Payload, S: Payload> Zab<T, S> {
    pub(crate) fn become_leader(&mut self, out: &mut impl Effects<Self>) {
        let only_self: NodeSet = [self.id].into_iter().collect();
        self.role = Role::Leading(Leading {
            phase: LeaderPhase::Discovery,
            epoch: self.accepted.next(),
            learners: SortedMap::default(),
            connected: only_self,
            accepted: only_self,
            synchronised: NodeSet::default(),
            writes: Vec::new(),
            durable: store::last_zxid(&self.log),
            proposed: Zxid(0),
            half_ticks: 0,
        });
        self.set_timeout_ticks(Timer::Init, self.config.init_limit, out);
        self.propose_epoch(out);
    }

    pub(crate) fn leading(&mut self) -> Option<&mut Leading> {
        match &mut self.role {
            Role::Leading(leading) => Some(leading),
            Role::Looking(_) | Role::Following(_) => None,
        }
    }

    /// Sends a packet at once. Only LEADERINFO must wait for the leader's own disk, and is sent
    /// elsewhere; all other packets may overtake the disk, and stay in order.
    pub(crate) fn send_to_learner(
        &self,
        to: NodeId,
        packet: FromLeader<T, S>,
        out: &mut impl Effects<Self>,
    ) {
        let Role::Leading(leading) = &self.role else { return };
        let Some(learner) = leading.learners.get(to) else { return };
        let connection = learner.connection;
        out.send_at_once(to, Message::ToLearner { connection, packet });
    }

    pub(crate) fn on_learner_packet(
        &mut self,
        from: NodeId,
        connection: Connection,
        packet: FromLearner,
        out: &mut impl Effects<Self>,
    ) {
        let Role::Leading(leading) = &mut self.role else {
            if matches!(packet, FromLearner::Info { .. }) {
                // This server does not lead, so it refuses the connection.
                let close = Message::ToLearner { connection, packet: FromLeader::Close };
                out.send_at_once(from, close);
            }
            return;
        };
        if let FromLearner::Info { accepted } = packet {
            self.on_follower_info(from, connection, accepted, out);
            return;
        }
        let limit = leading.half_ticks + 2 * u64::from(self.config.sync_limit);
        let Some(learner) = leading.learners.get_mut(from) else { return };
        if learner.connection != connection {
            return;
        }
        if learner.step == LearnerStep::Synchronised {
            learner.deadline = limit;
        }
        match packet {
            FromLearner::Info { .. } | FromLearner::Pong => {}
            FromLearner::AckEpoch { current, last } => {
                self.on_ack_epoch(from, current, last, out);
            }
            FromLearner::Ack { zxid } => self.on_ack(from, zxid, out),
            FromLearner::Close => self.drop_learner(from, out),
        }
    }

    pub(crate) fn drop_learner(&mut self, learner: NodeId, out: &mut impl Effects<Self>) {
        let Some(leading) = self.leading() else { return };
        leading.learners.remove(learner);
        out.note(Note::DroppedLearner { learner });
    }

    /// Takes the connection of a learner. Until an epoch is proposed, the leader's own is raised
    /// above the one that the learner accepted (`getEpochToPropose`).
    fn on_follower_info(
        &mut self,
        from: NodeId,
        connection: Connection,
        accepted: Epoch,
        out: &mut impl Effects<Self>,
    ) {
        let limit = u64::from(self.config.init_limit) + u64::from(self.config.sync_limit);
        let is_voter = self.config.voters.contains(from);
        let Some(leading) = self.leading() else { return };
        // A late packet from before the learner reconnected.
        if leading.learners.get(from).is_some_and(|learner| connection < learner.connection) {
            return;
        }
        let deadline = leading.half_ticks + 2 * limit;
        let state = LearnerStep::Connected;
        leading
            .learners
            .insert(from, Learner { connection, step: state, acked: Zxid(0), deadline });
        if leading.phase == LeaderPhase::Discovery {
            leading.epoch = leading.epoch.max(accepted.next());
            if is_voter {
                leading.connected.insert(from);
            }
            self.propose_epoch(out);
        } else {
            self.send_epoch(from, out);
        }
    }

    /// Once a quorum has reported its accepted epochs, proposes one above all of them. The leader
    /// has that on its own disk before it sends it.
    fn propose_epoch(&mut self, out: &mut impl Effects<Self>) {
        let Role::Leading(leading) = &mut self.role else { return };
        if !self.config.is_quorum(leading.connected) {
            return;
        }
        leading.phase = LeaderPhase::Proposed;
        let (epoch, quorum) = (leading.epoch, leading.connected);
        let waiting: Vec<NodeId> = leading.learners.iter().map(|(node, _)| node).collect();
        self.accepted = epoch;
        out.note(Note::ProposedEpoch { epoch, quorum });
        out.persist(Record::Accepted(epoch));
        self.set_timeout_ticks(Timer::Init, self.config.init_limit, out);
        for learner in waiting {
            self.send_epoch(learner, out);
        }
        self.begin_synchronisation(out);
    }

    fn send_epoch(&mut self, to: NodeId, out: &mut impl Effects<Self>) {
        let Some(leading) = self.leading() else { return };
        let epoch = leading.epoch;
        let Some(learner) = leading.learners.get_mut(to) else { return };
        learner.step = LearnerStep::EpochSent;
        let connection = learner.connection;
        out.send(to, Message::ToLearner { connection, packet: FromLeader::Info { epoch } });
    }

    /// Handles ACKEPOCH. A follower that is ahead is refused: a leader never takes over a history
    /// (`waitForEpochAck`; the paper would, Zab l.1.2). Without a quorum the leader steps down in
    /// time.
    fn on_ack_epoch(
        &mut self,
        from: NodeId,
        current: Option<Epoch>,
        last: Zxid,
        out: &mut impl Effects<Self>,
    ) {
        let own_history = (self.current, self.last_zxid());
        let checks_history = !self.has_bug(Bug::CounterOnly);
        let is_voter = self.config.voters.contains(from);
        let Some(leading) = self.leading() else { return };
        let has_quorum = LeaderPhase::Proposed < leading.phase;
        if !has_quorum && let Some(current) = current {
            if checks_history && own_history < (current, last) {
                out.note(Note::RefusedFollower { follower: from, current, last });
                self.send_to_learner(from, FromLeader::Close, out);
                self.drop_learner(from, out);
                return;
            }
            if is_voter {
                leading.accepted.insert(from);
            }
        }
        let Some(learner) = leading.learners.get_mut(from) else { return };
        learner.step = LearnerStep::Accepted { last };
        if has_quorum {
            self.synchronise(from, last, out);
        } else {
            self.begin_synchronisation(out);
        }
    }

    fn begin_synchronisation(&mut self, out: &mut impl Effects<Self>) {
        let last = self.last_zxid();
        let Role::Leading(leading) = &mut self.role else { return };
        if !self.config.is_quorum(leading.accepted) {
            return;
        }
        leading.phase = LeaderPhase::Synchronisation;
        let (epoch, quorum) = (leading.epoch, leading.accepted);
        let waiting = leading.learners.iter().filter_map(|(node, learner)| match learner.step {
            LearnerStep::Accepted { last } => Some((node, last)),
            LearnerStep::Connected
            | LearnerStep::EpochSent
            | LearnerStep::Syncing
            | LearnerStep::Synchronised => None,
        });
        let waiting: Vec<(NodeId, Zxid)> = waiting.collect();
        out.note(Note::BeganSynchronisation { epoch, last, quorum });
        self.current = epoch;
        let write = out.persist(Record::Current(epoch));
        if let Some(leading) = self.leading() {
            leading.writes.push((write, Zxid::new(epoch, 0)));
        }
        self.set_timeout_ticks(Timer::Init, self.config.init_limit, out);
        for (learner, last) in waiting {
            self.synchronise(learner, last, out);
        }
        if self.has_bug(Bug::AckBeforeDisk) {
            self.on_synced(write, out);
        }
    }

    /// Sends a learner the history that it lacks. From then on it gets every proposal (Z-9).
    fn synchronise(&mut self, to: NodeId, peer_last: Zxid, out: &mut impl Effects<Self>) {
        let Role::Leading(leading) = &self.role else { return };
        let epoch = leading.epoch;
        // Before the leader is established, its whole log counts as committed, because it will be.
        let committed =
            if leading.phase == LeaderPhase::Broadcast { self.delivered } else { self.log.len() };
        let processed =
            store::zxid_at(&self.log, committed).unwrap_or_default().max(self.min_processed);
        let history = LeaderHistory {
            log: &self.log,
            first: self.cache_start.max(committed.saturating_sub(self.config.committed_log)),
            last: committed,
            processed,
            disk_log: self.config.disk_log,
        };
        let mut plan = history.plan(peer_last);
        if let SyncPlan::Trunc { to: _, after } = plan
            && self.has_bug(Bug::NoTrunc)
        {
            out.note(Note::SkippedTrunc { learner: to, peer_last });
            plan = SyncPlan::Diff { committed: processed, after };
        }
        out.note(Note::Synchronised { learner: to, peer_last, plan });
        let after = self.send_plan(to, plan, processed, committed, out);
        for index in after + 1..=self.log.len() {
            self.forward(to, index, committed, out);
        }
        self.send_to_learner(to, FromLeader::NewLeader { epoch }, out);
        if let Some(learner) = self.leading().and_then(|leading| leading.learners.get_mut(to)) {
            learner.step = LearnerStep::Syncing;
        }
    }

    /// Sends the first packet of a plan. Returns the index after which entries follow.
    fn send_plan(
        &self,
        to: NodeId,
        plan: SyncPlan,
        processed: Zxid,
        committed: u64,
        out: &mut impl Effects<Self>,
    ) -> u64 {
        match plan {
            SyncPlan::Diff { committed, after } => {
                self.send_to_learner(to, FromLeader::Diff { committed }, out);
                after
            }
            SyncPlan::Trunc { to: keep, after } => {
                self.send_to_learner(to, FromLeader::Trunc { to: keep }, out);
                after
            }
            SyncPlan::Snap => {
                let mut log = self.log.clone();
                log.truncate(committed);
                log.compact(self.snapshot.as_ref().map_or(0, |snapshot| snapshot.index));
                let snapshot = self.snapshot.clone();
                let image = Rc::new(SnapImage { zxid: processed, snapshot, log });
                self.send_to_learner(to, FromLeader::Snap(image), out);
                committed
            }
        }
    }

    /// Sends one entry of the log: the proposal, and its commit if it is committed. Only voters get
    /// entries that are not committed (`startForwarding`).
    fn forward(&self, to: NodeId, index: u64, commit: u64, out: &mut impl Effects<Self>) {
        let Some(entry) = self.log.get(index) else { return };
        let (zxid, is_voter) = (entry.zxid, self.config.voters.contains(to));
        let committed = index <= commit;
        if committed || is_voter {
            self.send_to_learner(to, FromLeader::Proposal(entry), out);
        }
        if committed {
            self.send_to_learner(to, FromLeader::Commit { zxid }, out);
        }
    }

    fn on_ack(&mut self, from: NodeId, zxid: Zxid, out: &mut impl Effects<Self>) {
        let is_voter = self.config.voters.contains(from);
        let Some(leading) = self.leading() else { return };
        let (epoch_start, phase) = (Zxid::new(leading.epoch, 0), leading.phase);
        let Some(learner) = leading.learners.get_mut(from) else { return };
        if zxid != epoch_start {
            learner.acked = learner.acked.max(zxid);
            self.try_to_commit(out);
            return;
        }
        learner.step = LearnerStep::Synchronised;
        if is_voter {
            leading.synchronised.insert(from);
        }
        if phase == LeaderPhase::Broadcast {
            self.send_to_learner(from, FromLeader::UpToDate, out);
        } else {
            self.establish(out);
        }
    }

    /// Establishes the leader, once a quorum and the leader itself have its history on disk. All of
    /// that is then committed, and clients are served (Zab l.2.2; `startZkServer`).
    pub(crate) fn establish(&mut self, out: &mut impl Effects<Self>) {
        let (id, counter) = (self.id, self.config.counter_start);
        let Role::Leading(leading) = &mut self.role else { return };
        let ready =
            leading.phase == LeaderPhase::Synchronisation && leading.synchronised.contains(id);
        if !ready || !self.config.is_quorum(leading.synchronised) {
            return;
        }
        leading.phase = LeaderPhase::Broadcast;
        let (epoch, quorum) = (leading.epoch, leading.synchronised);
        // Only the first epoch may begin near its end, to show that the next one begins at 0.
        let counter = if epoch == Epoch(1) { counter } else { 0 };
        leading.proposed = Zxid::new(epoch, counter);
        let synchronised = leading
            .learners
            .iter()
            .filter(|(_, learner)| learner.step == LearnerStep::Synchronised);
        let synchronised: Vec<NodeId> = synchronised.map(|(node, _)| node).collect();
        let committed = store::last_zxid(&self.log);
        self.min_processed = Zxid::new(epoch, 0);
        self.update_vote();
        out.note(Note::Established { epoch, quorum, committed });
        self.deliver(self.log.len(), out);
        out.output(Output::Established(Established { leader: id, epoch }));
        for learner in synchronised {
            self.send_to_learner(learner, FromLeader::UpToDate, out);
        }
        out.cancel_timer(Timer::Init);
        self.schedule_half_tick(out);
    }

    pub(crate) fn schedule_half_tick(&self, out: &mut impl Effects<Self>) {
        out.set_timer(Timer::Tick, Span::exactly(protocol::Micros(self.config.tick.0 / 2)));
    }

    /// Pings all learners each half tick. Every other time it first counts which followers still
    /// live (`Leader.lead`).
    pub(crate) fn on_half_tick(&mut self, out: &mut impl Effects<Self>) {
        let (id, config) = (self.id, Rc::clone(&self.config));
        let Some(leading) = self.leading() else { return };
        leading.half_ticks += 1;
        let now = leading.half_ticks;
        let live = leading.learners.iter().filter(|(_, learner)| now <= learner.deadline);
        let mut live: NodeSet = live.map(|(node, _)| node).collect();
        live.insert(id);
        let targets = leading.learners.iter().filter(|(_, learner)| learner.receives_proposals());
        let targets: Vec<NodeId> = targets.map(|(node, _)| node).collect();
        let checks_quorum = now.is_multiple_of(2) && !config.has_bug(Bug::ServeWithoutQuorum);
        if checks_quorum && !config.is_quorum(live) {
            self.return_to_election(ShutdownReason::LostQuorum, out);
            return;
        }
        for learner in targets {
            self.send_to_learner(learner, FromLeader::Ping, out);
        }
        self.schedule_half_tick(out);
    }
}
