//! Timers that count ticks, as etcd's do. A tick lasts one heartbeat interval, and the ticks of
//! different servers are out of phase.
//!
//! So a timeout of n ticks lasts between n - 1 and n intervals. A server can therefore campaign
//! while another has counted one tick less, still trusts the old leader, and ignores it.
//!
//! Ticks are computed from the clock; only those at which something happens need a timer.

use protocol::{Canonical, Digest, Effects, Micros, Now, Span};

use crate::server::{Payload, Raft, Timer};

/// Clock drift is rounded, so a timer may expire this long before the tick that it was set for.
const ROUNDING_US: u64 = 10;

/// The phase of a server's ticks, and the time of its current step.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Ticks {
    first: Micros,
    pub(crate) now: Micros,
}

impl Ticks {
    /// The number of the last tick at or before `at`.
    const fn last(self, at: Micros, tick: Micros) -> u64 {
        (at.0 + ROUNDING_US).saturating_sub(self.first.0) / tick.0
    }
}

impl<O: Payload> Raft<O> {
    /// Counts timeouts in ticks from now on, with the first tick now. The caller calls it once, at
    /// a random time after the start.
    pub fn start_ticking(&mut self, now: Now, out: &mut impl Effects<Self>) {
        self.ticks = Some(Ticks { first: now.monotonic, now: now.monotonic });
        if !self.is_leader() {
            self.reset_election_timer(out);
        }
    }

    /// Sets a timer. With ticks, it expires at the tick that completes this duration.
    pub(crate) fn set_timer(&self, timer: Timer, after: Micros, out: &mut impl Effects<Self>) {
        let tick = self.config.heartbeat;
        let after = self.ticks.map_or(after, |ticks| {
            let due = ticks.last(ticks.now, tick) + after.0 / tick.0;
            Micros((ticks.first.0 + due * tick.0).saturating_sub(ticks.now.0))
        });
        out.set_timer(timer, Span::exactly(after));
    }

    /// The election timeout for this term when ticking, in `min..max`. As in etcd, it is fixed for
    /// the whole term. The tick phase supplies the randomness.
    pub(crate) fn timeout_of_term(&self) -> Option<Micros> {
        let (tick, Span { min, max }) = (self.config.heartbeat.0, self.config.election);
        let mut random = Digest::default();
        (self.ticks?.first, self.id, self.term).canonical(&mut random);
        let choices = ((max.0 - min.0) / tick).max(1);
        Some(Micros(min.0 + random.value() % choices * tick))
    }

    /// Whether the minimum election timeout has elapsed since `since`.
    pub(crate) fn has_timed_out(&self, since: Micros, now: Now) -> bool {
        let (tick, timeout) = (self.config.heartbeat, self.config.election.min);
        match self.ticks {
            Some(ticks) => {
                ticks.last(since, tick) + timeout.0 / tick.0 <= ticks.last(now.monotonic, tick)
            }
            None => timeout.0 <= now.monotonic.0.saturating_sub(since.0),
        }
    }
}
