//! The leader's record of live sessions (`SessionTrackerImpl`, `ExpiryQueue`).

use protocol::{Micros, NodeId, SortedMap};

use crate::code::Code;
use crate::tree::SessionId;

/// The sessions of an ensemble, as its leader sees them. This is not replicated: the next leader
/// gives every session its whole timeout again.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct SessionTracker {
    tick: Micros,
    sessions: SortedMap<SessionId, TrackedSession>,
}

/// The leader's record of one session.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct TrackedSession {
    /// The session expires after this long without a message.
    pub timeout: Micros,
    /// The earliest time of expiry by the leader's clock, rounded up to a tick.
    pub deadline: Micros,
    /// The server that the client is connected to.
    pub owner: Option<NodeId>,
    /// Whether `closeSession` has been proposed.
    pub closing: bool,
}

impl SessionTracker {
    /// Creates an empty tracker whose deadlines fall on tick boundaries.
    pub fn new(tick: Micros) -> Self {
        Self { tick, sessions: SortedMap::default() }
    }

    /// The next tick boundary. Rounding up ensures that no session expires early.
    pub const fn round_up(&self, time: Micros) -> Micros {
        end_of_tick(self.tick, time)
    }

    /// Adds a new session, or one that existed when this leader took over.
    pub fn track(
        &mut self,
        session: SessionId,
        timeout_ms: u64,
        owner: Option<NodeId>,
        now: Micros,
    ) {
        let timeout = Micros::from_millis(timeout_ms);
        let deadline = self.round_up(Micros(now.0 + timeout.0));
        self.sessions.insert(session, TrackedSession { timeout, deadline, owner, closing: false });
    }

    /// Extends the deadline of an active session. Returns whether the session is valid.
    pub fn touch(&mut self, session: SessionId, now: Micros) -> bool {
        let tick = self.tick;
        let Some(tracked) = self.sessions.get_mut(session) else { return false };
        if tracked.closing {
            return false;
        }
        let deadline = end_of_tick(tick, Micros(now.0 + tracked.timeout.0));
        tracked.deadline = tracked.deadline.max(deadline);
        true
    }

    /// Records that the session's client is now connected to `owner`.
    pub fn set_owner(&mut self, session: SessionId, owner: NodeId) {
        if let Some(tracked) = self.sessions.get_mut(session) {
            tracked.owner = Some(owner);
        }
    }

    /// Checks whether this server may send requests for this session (`checkSession`).
    pub fn check(&mut self, session: SessionId, server: NodeId) -> Result<(), Code> {
        let tracked = self.sessions.get_mut(session).filter(|tracked| !tracked.closing);
        let tracked = tracked.ok_or(Code::SessionExpired)?;
        match *tracked.owner.get_or_insert(server) {
            owner if owner == server => Ok(()),
            _ => Err(Code::SessionMoved),
        }
    }

    /// Marks a session as closing, so that it accepts no more requests.
    pub fn set_closing(&mut self, session: SessionId) {
        if let Some(tracked) = self.sessions.get_mut(session) {
            tracked.closing = true;
        }
    }

    /// Removes a session that has ended.
    pub fn remove(&mut self, session: SessionId) {
        self.sessions.remove(session);
    }

    /// The sessions whose deadline has passed.
    pub fn expired(&self, now: Micros) -> Vec<SessionId> {
        let is_expired = |tracked: &TrackedSession| !tracked.closing && tracked.deadline <= now;
        let expired = self.sessions.iter().filter(|(_, tracked)| is_expired(tracked));
        expired.map(|(session, _)| session).collect()
    }

    /// All sessions.
    pub fn sessions(&self) -> impl Iterator<Item = (SessionId, &TrackedSession)> {
        self.sessions.iter()
    }
}

const fn end_of_tick(tick: Micros, time: Micros) -> Micros {
    Micros((time.0 / tick.0 + 1) * tick.0)
}

#[cfg(test)]
mod tests {
    use super::*;

    const SESSION: SessionId = SessionId(7);

    fn ms(ms: u64) -> Micros {
        Micros::from_millis(ms)
    }

    #[test]
    fn expiry_rounds_up_to_tick() {
        for (timeout_ms, start_ms) in
            [(800, 0), (800, 1), (1_000, 399), (801, 400), (8_000, 12_345)]
        {
            let mut tracker = SessionTracker::new(ms(400));
            tracker.track(SESSION, timeout_ms, None, ms(start_ms));
            let end = (0..100_000).find(|now_ms| !tracker.expired(ms(*now_ms)).is_empty());
            let end = end.expect("the session expires");
            assert!(timeout_ms < end - start_ms, "{timeout_ms} ms from {start_ms} on: {end}");
            assert!(end - start_ms <= timeout_ms + 400 && end % 400 == 0, "at the end of a tick");
        }
    }

    #[test]
    fn touch_never_shortens_deadline() {
        let mut tracker = SessionTracker::new(ms(400));
        tracker.track(SESSION, 1_000, None, ms(500));
        assert!(tracker.touch(SESSION, ms(900)));
        assert_eq!(tracker.expired(ms(1_999)), []);
        assert!(tracker.touch(SESSION, ms(100)), "a delayed heartbeat");
        assert_eq!(tracker.expired(ms(1_999)), []);
        assert_eq!(tracker.expired(ms(2_000)), [SESSION]);
        assert!(!tracker.touch(SessionId(8), ms(0)), "an unknown session");
    }

    #[test]
    fn checks_owner_and_closing() {
        let mut tracker = SessionTracker::new(ms(400));
        tracker.track(SESSION, 1_000, None, ms(0));
        assert_eq!(tracker.check(SESSION, NodeId(1)), Ok(()), "the first server becomes the owner");
        assert_eq!(tracker.check(SESSION, NodeId(2)), Err(Code::SessionMoved));
        tracker.set_owner(SESSION, NodeId(2));
        assert_eq!(tracker.check(SESSION, NodeId(1)), Err(Code::SessionMoved));
        tracker.set_closing(SESSION);
        assert_eq!(tracker.check(SESSION, NodeId(2)), Err(Code::SessionExpired));
        assert!(!tracker.touch(SESSION, ms(1)));
        assert_eq!(tracker.expired(ms(100_000)), [], "the session is already closing");
    }
}
