//! The leader's view of one follower's log (Raft figure 2: `nextIndex`, `matchIndex`).

use crate::numbers::Index;

/// The next entry to send to a follower, and the last entry known to match.
///
/// Invariant: `matched` never decreases within a term, and `next` is always greater.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Progress {
    next: Index,
    matched: Index,
    /// Whether a reply is outstanding. New entries then wait for it, or for the next heartbeat.
    pub waiting: bool,
    flow: Flow,
}

/// The flow control state of a follower.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Flow {
    /// No pipelining: one batch at a time, retransmitted with each heartbeat.
    StopAndWait,
    /// The match index is unknown, so one message is sent at a time until one is accepted (etcd).
    Probe,
    /// Pipelining: several messages may be in flight, and `next` advances optimistically (etcd).
    Replicate {
        /// The last entry of each message in flight, in the order they were sent.
        in_flight: Vec<Index>,
    },
    /// A snapshot is in flight, and replication pauses until it is acknowledged (etcd).
    Snapshot {
        /// The snapshot's last index.
        last: Index,
    },
}

impl Progress {
    /// The initial progress, which assumes that the follower has the leader's log up to `last`.
    pub const fn new(last: Index, flow: Flow) -> Self {
        Self { next: last.next(), matched: Index(0), waiting: false, flow }
    }

    /// The next entry to send.
    pub const fn next(&self) -> Index {
        self.next
    }

    /// The last index known to match the leader's log.
    pub const fn matched(&self) -> Index {
        self.matched
    }

    /// The flow control state.
    pub const fn flow(&self) -> &Flow {
        &self.flow
    }

    /// Whether another message with entries may be sent, with at most `inflight` in flight.
    pub const fn is_ready(&self, inflight: u64) -> bool {
        match &self.flow {
            Flow::StopAndWait | Flow::Probe => !self.waiting,
            Flow::Replicate { in_flight } => (in_flight.len() as u64) < inflight,
            Flow::Snapshot { last: _ } => false,
        }
    }

    /// Records that entries up to `last` were sent.
    pub fn on_sent(&mut self, last: Index) {
        match &mut self.flow {
            Flow::StopAndWait | Flow::Probe => self.waiting = true,
            Flow::Replicate { in_flight } => {
                in_flight.push(last);
                self.next = last.next();
            }
            Flow::Snapshot { last: _ } => {}
        }
    }

    /// Records that a snapshot up to `last` was sent.
    pub fn on_snapshot_sent(&mut self, last: Index) {
        match self.flow {
            Flow::StopAndWait => self.waiting = true,
            Flow::Probe | Flow::Replicate { .. } | Flow::Snapshot { .. } => {
                self.flow = Flow::Snapshot { last };
                self.next = last.next();
            }
        }
    }

    /// Handles an acknowledgement: messages up to `matched` have arrived. Returns true if the
    /// follower has just changed to [`Flow::Replicate`].
    pub fn on_ack(&mut self) -> bool {
        self.waiting = false;
        match &mut self.flow {
            Flow::StopAndWait => false,
            Flow::Snapshot { last } if self.matched < *last => false,
            Flow::Probe | Flow::Snapshot { .. } => {
                self.flow = Flow::Replicate { in_flight: Vec::new() };
                self.next = self.matched.next();
                true
            }
            Flow::Replicate { in_flight } => {
                let matched = self.matched;
                in_flight.retain(|last| *last > matched);
                false
            }
        }
    }

    /// Records that the follower's log matches up to `index`. Returns false if that was known.
    pub fn update_match(&mut self, index: Index) -> bool {
        self.next = self.next.max(index.next());
        let changed = index > self.matched;
        self.matched = self.matched.max(index);
        changed
    }

    /// Records that the follower rejected `probed`, and that the logs cannot match after `hint`.
    /// Returns false for a stale reply. `next` never drops to an index that is known to match.
    pub fn on_reject(&mut self, probed: Index, hint: Index) -> bool {
        if let Flow::Replicate { .. } | Flow::Snapshot { .. } = self.flow {
            if probed <= self.matched {
                return false;
            }
            // A pipelined message was lost or reordered, so resume from the last known match.
            (self.flow, self.next) = (Flow::Probe, self.matched.next());
            return true;
        }
        if probed <= self.matched || probed != self.next.previous() {
            return false;
        }
        self.next = hint.min(probed.previous()).next().max(self.matched.next());
        true
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn progress(next: u64, matched: u64) -> Progress {
        Progress { matched: Index(matched), ..Progress::new(Index(next - 1), Flow::StopAndWait) }
    }

    #[test]
    fn match_index_never_decreases() {
        for (before, index, after, changed) in [
            (progress(5, 0), 4, progress(5, 4), true),
            (progress(5, 4), 4, progress(5, 4), false),
            (progress(5, 4), 2, progress(5, 4), false),
            (progress(3, 2), 7, progress(8, 7), true),
        ] {
            let mut progress = before.clone();
            let result = progress.update_match(Index(index));
            assert_eq!((result, progress), (changed, after), "{before:?}");
        }
    }

    #[test]
    fn rejection_keeps_next_above_match() {
        for (before, probed, hint, after, changed) in [
            (progress(9, 0), 8, 3, progress(4, 0), true),
            (progress(9, 0), 8, 8, progress(8, 0), true),
            (progress(9, 5), 8, 3, progress(6, 5), true),
            (progress(9, 5), 5, 1, progress(9, 5), false),
            (progress(9, 5), 7, 1, progress(9, 5), false),
            (progress(2, 0), 1, 0, progress(1, 0), true),
        ] {
            let mut progress = before.clone();
            let result = progress.on_reject(Index(probed), Index(hint));
            assert_eq!((result, progress), (changed, after), "{before:?} refused {probed}");
        }
    }
}
