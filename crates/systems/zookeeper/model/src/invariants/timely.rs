//! Timing of leaders: they serve only with a live quorum, and end no session early.
//!
//! Both monitors use the arrival times of messages. They do not use the deadlines that leaders
//! keep, because those are under test.

use std::collections::BTreeMap;
use std::hash::{Hash, Hasher};
use std::rc::Rc;

use protocol::{Micros, NodeId, NodeSet, SortedMap};
use sim::{Event, World, touched};
use system_api::{Cluster, Node, outputs};
use verify::{ChangeSet, Monitor, Property};
use zab::{FromLearner, Leading, LearnerStep, Role};
use zookeeper::{Between, Cxid, Message, Output, Server, SessionId, ToServer, TxnBody};

use super::arrivals::Arrivals;
use crate::system::{config, server};

/// A leader that continues after counting its followers has a quorum of them.
#[derive(Clone, Debug, Default)]
pub(super) struct LiveQuorum {
    arrivals: Arrivals,
    /// The last half tick seen of each leader.
    counted: Rc<SortedMap<NodeId, u64>>,
    heard: Rc<BTreeMap<Learner, LastContact>>,
}

/// A leader and one of its learners.
type Learner = (NodeId, NodeId);

/// The last message of a learner that counts for its leader.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct LastContact {
    /// The half tick in which the message arrived.
    at: u64,
    /// The learner counts as alive for this many half ticks after that.
    timeout: u64,
    /// True once the learner has the leader's history. Before that, only its first message counts,
    /// and for longer.
    synchronised: bool,
}

impl LiveQuorum {
    /// The first message of a learner arrives at its leader.
    fn connects(&mut self, learner: Learner, at: u64, timeout: u64) {
        let word = LastContact { at, timeout, synchronised: false };
        Rc::make_mut(&mut self.heard).insert(learner, word);
    }

    /// A later message of a learner arrives.
    fn hears(&mut self, learner: Learner, at: u64, timeout: u64) {
        if let Some(word) = Rc::make_mut(&mut self.heard).get_mut(&learner)
            && word.synchronised
        {
            (word.at, word.timeout) = (at, timeout);
        }
    }

    /// The learner now has its leader's history.
    fn is_synchronised(&mut self, learner: Learner) {
        if self.heard.get(&learner).is_some_and(|word| !word.synchronised)
            && let Some(word) = Rc::make_mut(&mut self.heard).get_mut(&learner)
        {
            word.synchronised = true;
        }
    }

    /// True if the learner counts as alive for its leader in this half tick.
    fn lives(&self, learner: Learner, now: u64) -> bool {
        self.heard.get(&learner).is_some_and(|word| now <= word.at + word.timeout)
    }

    /// Forgets everything that a server received as leader.
    fn forget(&mut self, leader: NodeId) {
        if self.heard.keys().any(|(of, _)| *of == leader) {
            Rc::make_mut(&mut self.heard).retain(|(of, _), _| *of != leader);
        }
    }

    /// Records a message from a learner that arrived at its leader.
    fn take(&mut self, world: &World<Cluster>, learner: Learner, message: &Message) {
        let Some(Role::Leading(leading)) =
            server(world, learner.0).map(|server| server.zab().role())
        else {
            return;
        };
        let Message::Zab(zab::Message::ToLeader { connection, packet }) = message else { return };
        let config = &config(world).zab;
        let [init, sync] = [config.init_limit, config.sync_limit].map(u64::from);
        let known = leading.learners.get(learner.1);
        match packet {
            FromLearner::Info { .. } => {
                self.connects(learner, leading.half_ticks, 2 * (init + sync));
            }
            FromLearner::AckEpoch { .. }
            | FromLearner::Ack { .. }
            | FromLearner::Pong
            | FromLearner::Close => {
                if known.is_some_and(|known| known.connection == *connection) {
                    self.hears(learner, leading.half_ticks, 2 * sync);
                }
            }
        }
    }

    /// The servers that should count as alive: the leader, and connected learners that replied in
    /// time.
    fn live(&self, leading: &Leading, leader: NodeId) -> NodeSet {
        let learners = leading.learners.iter().map(|(node, _)| node);
        let in_time = |node: &NodeId| self.lives((leader, *node), leading.half_ticks);
        learners.filter(in_time).chain([leader]).collect()
    }
}

impl Monitor<Cluster> for LiveQuorum {
    fn property(&self) -> Property {
        Property {
            name: "Live quorum",
            words: "A leader steps down at its next tick unless a quorum has replied within syncLimit ticks",
            source: "Zab §V; Leader.lead",
        }
    }

    fn looks_at(&self) -> ChangeSet {
        ChangeSet::STEP
    }

    fn observe(&mut self, world: &World<Cluster>, events: &[Event<Node>]) -> Option<String> {
        let is_word =
            |message: &Message| matches!(message, Message::Zab(zab::Message::ToLeader { .. }));
        let arrived = self.arrivals.step(world, events, is_word);
        if let Some((id, message)) = &arrived {
            self.take(world, (id.to(), id.from()), message);
        }
        let node = arrived.map(|(id, _)| id.to()).or_else(|| touched(events))?;
        let zab = server(world, node)?.zab();
        let Role::Leading(leading) = zab.role() else {
            self.forget(node);
            return None;
        };
        for (learner, known) in leading.learners.iter() {
            if known.step == LearnerStep::Synchronised {
                self.is_synchronised((node, learner));
            }
        }
        let before = self.counted.get(node).copied();
        if before == Some(leading.half_ticks) {
            return None;
        }
        Rc::make_mut(&mut self.counted).insert(node, leading.half_ticks);
        let counts = leading.half_ticks.is_multiple_of(2) && zab.leads();
        if !counts || zab.config().is_quorum(self.live(leading, node)) {
            return None;
        }
        Some(format!("{} keeps leading without a quorum", world.name(node)))
    }

    fn remember(&self, into: &mut dyn Hasher) {
        (&self.counted, &self.heard).hash(&mut { into });
    }

    fn copy(&self) -> Box<dyn Monitor<Cluster>> {
        Box::new(self.clone())
    }
}

/// A leader ends a session by itself only after the session timeout.
#[derive(Clone, Debug, Default)]
pub(super) struct NoEarlyExpiry {
    arrivals: Arrivals,
    /// The length of each server's log after its last step.
    seen: Rc<SortedMap<NodeId, u64>>,
    /// For each leader and session: when the leader last saw it active, by its monotonic clock, and
    /// the timeout.
    heard: Rc<BTreeMap<(NodeId, SessionId), (Micros, Micros)>>,
}

impl NoEarlyExpiry {
    /// A session begins, or a server begins to lead and restarts the timeout of the session.
    fn begins(&mut self, leader: NodeId, session: SessionId, timeout_ms: u64, now: Micros) {
        let timeout = Micros::from_millis(timeout_ms);
        Rc::make_mut(&mut self.heard).insert((leader, session), (now, timeout));
    }

    /// The leader learns that a session is active.
    fn hears(&mut self, leader: NodeId, session: SessionId, now: Micros) {
        if let Some((last, _)) = Rc::make_mut(&mut self.heard).get_mut(&(leader, session)) {
            *last = now;
        }
    }

    /// A session ends. Returns true if its timeout has not yet passed.
    fn ends(&mut self, leader: NodeId, session: SessionId, now: Micros) -> bool {
        let known = Rc::make_mut(&mut self.heard).remove(&(leader, session));
        known.is_some_and(|(last, timeout)| now.0 < last.0 + timeout.0)
    }

    /// Forgets everything that a server received as leader.
    fn forget(&mut self, leader: NodeId) {
        if self.heard.keys().any(|(of, _)| *of == leader) {
            Rc::make_mut(&mut self.heard).retain(|(of, _), _| *of != leader);
        }
    }
}

/// True for messages by which a leader can learn that a session is active.
const fn is_word(message: &Message) -> bool {
    matches!(
        message,
        Message::Between { packet: Between::Touch(_) | Between::Revalidate { .. }, .. }
            | Message::ToServer { .. }
    )
}

/// The sessions that a leader sees active in this message, from a server of its epoch or from a
/// client that is connected to it.
fn sessions_in(leader: &Server, from: NodeId, message: &Message) -> Rc<[SessionId]> {
    match message {
        Message::Between { epoch, packet } => {
            let is_own = leader.zab().established().is_some_and(|with| with.epoch == *epoch);
            match packet {
                Between::Touch(sessions) if is_own => Rc::clone(sessions),
                Between::Revalidate { session } if is_own => Rc::from([*session]),
                Between::Touch(_)
                | Between::Revalidate { .. }
                | Between::Request(_)
                | Between::Sync { .. }
                | Between::Synced { .. }
                | Between::Revalidated { .. } => Rc::from([]),
            }
        }
        Message::ToServer { connection, packet } if *packet != ToServer::Close => {
            let known = leader.clients().find(|(client, _)| *client == from);
            let known = known.filter(|(_, attached)| attached.connection == *connection);
            known.into_iter().map(|(_, attached)| attached.session).collect()
        }
        Message::ToServer { .. } | Message::Zab(_) | Message::ToClient { .. } => Rc::from([]),
    }
}

impl Monitor<Cluster> for NoEarlyExpiry {
    fn property(&self) -> Property {
        Property {
            name: "No early expiry",
            words: "A session expires only after a full timeout without a heartbeat",
            source: "ExpiryQueue; ZooKeeper Programmer's Guide, Sessions",
        }
    }

    fn looks_at(&self) -> ChangeSet {
        ChangeSet::STEP
    }

    fn observe(&mut self, world: &World<Cluster>, events: &[Event<Node>]) -> Option<String> {
        let arrived = self.arrivals.step(world, events, is_word);
        let node = arrived.as_ref().map(|(id, _)| id.to()).or_else(|| touched(events))?;
        let server = server(world, node)?;
        let log = server.zab().log();
        let before = self.seen.get(node).copied();
        if before != Some(log.len()) {
            Rc::make_mut(&mut self.seen).insert(node, log.len());
        }
        if server.leader_side().is_none() {
            self.forget(node);
            return None;
        }
        let now = world.host(node)?.clocks.at(world.now()).monotonic;
        // A new leader does not know when each session was last active, so all timeouts restart.
        if outputs(events).any(|(_, output)| matches!(output, Output::Serves(_))) {
            self.forget(node);
            for (session, timeout_ms) in server.tree().sessions() {
                self.begins(node, session, timeout_ms, now);
            }
        }
        if let Some((id, message)) = arrived {
            for session in sessions_in(server, id.from(), &message).iter() {
                self.hears(node, *session, now);
            }
        }
        let mut early = None;
        let new = log.slice(before.unwrap_or(log.len()) + 1, log.len());
        for entry in new.iter() {
            let session = entry.txn.session;
            match entry.txn.body {
                TxnBody::Open { timeout_ms } => self.begins(node, session, timeout_ms, now),
                // An end that the client requested has a request number.
                TxnBody::Close => {
                    let is_early = self.ends(node, session, now) && entry.txn.cxid == Cxid(0);
                    early = early.or(is_early.then_some(entry.zxid));
                }
                TxnBody::One(_)
                | TxnBody::All(_)
                | TxnBody::Failed(_)
                | TxnBody::FailedMulti(_) => {}
            }
        }
        Some(format!(
            "{} expires a session in transaction {} before its timeout",
            world.name(node),
            early?
        ))
    }

    fn remember(&self, into: &mut dyn Hasher) {
        (&self.seen, &self.heard).hash(&mut { into });
    }

    fn copy(&self) -> Box<dyn Monitor<Cluster>> {
        Box::new(self.clone())
    }
}

#[cfg(test)]
mod tests {
    use zookeeper::Tracker;

    use super::*;

    const LEADER: NodeId = NodeId(2);
    const SESSION: SessionId = SessionId(7);

    fn ms(ms: u64) -> Micros {
        Micros::from_millis(ms)
    }

    #[test]
    fn a_learner_lives_for_as_long_as_it_may_be_silent_and_no_longer() {
        let (sync, init) = (10, 30);
        let learner = (LEADER, NodeId(0));
        let mut quorum = LiveQuorum::default();
        assert!(!quorum.lives(learner, 0), "it never spoke");
        quorum.connects(learner, 4, init);
        quorum.hears(learner, 8, sync);
        assert!(quorum.lives(learner, 34) && !quorum.lives(learner, 35), "it is being brought up");
        quorum.is_synchronised(learner);
        assert!(quorum.lives(learner, 34), "until it speaks again");
        quorum.hears(learner, 20, sync);
        assert!(quorum.lives(learner, 30) && !quorum.lives(learner, 31));
        quorum.hears(learner, 31, sync);
        assert!(quorum.lives(learner, 41), "it spoke again");
        assert!(!quorum.lives((NodeId(1), NodeId(0)), 31), "to another one");
        quorum.forget(LEADER);
        assert!(!quorum.lives(learner, 31));
    }

    /// Ends a session that began at 500 ms with a timeout of 1 s, and was active at these times.
    /// Returns true if the end is early.
    fn early(ended_ms: u64, heard_ms: &[u64]) -> bool {
        let mut monitor = NoEarlyExpiry::default();
        monitor.begins(LEADER, SESSION, 1_000, ms(500));
        heard_ms.iter().for_each(|at| monitor.hears(LEADER, SESSION, ms(*at)));
        monitor.ends(LEADER, SESSION, ms(ended_ms))
    }

    #[test]
    fn an_end_is_early_until_the_timeout_has_passed_since_it_was_last_heard_of() {
        for (ended_ms, heard_ms, is_early) in [
            (1_499, &[][..], true),
            (1_500, &[], false),
            (1_899, &[700, 900], true),
            (1_900, &[700, 900], false),
        ] {
            assert_eq!(early(ended_ms, heard_ms), is_early, "{ended_ms} {heard_ms:?}");
        }
        let mut monitor = NoEarlyExpiry::default();
        monitor.hears(LEADER, SESSION, ms(5));
        assert!(!monitor.ends(LEADER, SESSION, ms(6)), "nobody knows it");
        monitor.begins(LEADER, SESSION, 1_000, ms(10));
        monitor.forget(LEADER);
        assert!(!monitor.ends(LEADER, SESSION, ms(11)), "it no longer leads");
    }

    /// Sessions end at a tick, so a wrong tracker would end them one tick early.
    #[test]
    fn a_tracker_that_ends_sessions_a_tick_too_early_is_seen() {
        let tick = ms(200);
        for (began_ms, heard_ms) in [(0, 350), (199, 201), (30, 1_029), (7, 407)] {
            let mut tracker = Tracker::new(tick);
            tracker.track(SESSION, 1_000, None, ms(began_ms));
            assert!(tracker.touch(SESSION, ms(heard_ms)));
            let (_, tracked) = tracker.sessions().next().unwrap();
            for (end, is_early) in
                [(tracked.deadline, false), (Micros(tracked.deadline.0 - tick.0), true)]
            {
                let mut monitor = NoEarlyExpiry::default();
                monitor.begins(LEADER, SESSION, 1_000, ms(began_ms));
                monitor.hears(LEADER, SESSION, ms(heard_ms));
                assert_eq!(monitor.ends(LEADER, SESSION, end), is_early, "{began_ms} {heard_ms}");
            }
        }
    }
}
