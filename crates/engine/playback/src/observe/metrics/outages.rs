//! Sums up the lane of the leader: its changes, and the time without one.

use protocol::{Micros, NodeId};
use view_model::{LaneValue, Leadership};

use super::alerts::NO_LEADER_US_MAX;

/// The totals of the leader's lane so far. Consecutive intervals without a leader that commits are
/// one outage.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Outages {
    /// The latest leader, with its epoch.
    last: Option<(NodeId, u64)>,
    changes: u32,
    first_elected: Option<Micros>,
    is_available: bool,
    /// When `is_available` last changed.
    since: Micros,
    /// The time without a leader before `since`.
    leaderless_us: u64,
    /// The length of the last finished outage after the first election.
    last_outage_us: u64,
    /// How many finished outages were long enough for an alert.
    long_count: u32,
}

impl Outages {
    /// Records that the lane has this value from now on.
    pub(super) fn record(&mut self, value: &LaneValue, now: Micros) {
        if let LaneValue::Leader { node, epoch } | LaneValue::Stuck { node, epoch } = *value {
            let previous = self.last.replace((node, epoch));
            self.changes += u32::from(previous.is_some() && previous != self.last);
            self.first_elected.get_or_insert(now);
        }
        let is_available = matches!(value, LaneValue::Leader { .. });
        if is_available != self.is_available {
            self.long_count += u32::from(NO_LEADER_US_MAX < self.outage_us(now));
            self.leaderless_us += self.outage_us(now);
            self.last_outage_us = self.latest_outage_us(now);
            self.is_available = is_available;
            self.since = now;
        }
    }

    /// Whether there is a leader that can commit.
    pub(super) const fn is_available(&self) -> bool {
        self.is_available
    }

    /// The number of leader changes after the first election.
    pub(super) const fn changes(&self) -> u32 {
        self.changes
    }

    /// The length of the current outage. Zero while there is a leader.
    pub(super) const fn outage_us(&self, now: Micros) -> u64 {
        if self.is_available { 0 } else { now.0.saturating_sub(self.since.0) }
    }

    /// The length of the current outage or else the last, but not of the wait for the first leader.
    fn latest_outage_us(&self, now: Micros) -> u64 {
        let is_down = !self.is_available && self.first_elected.is_some_and(|at| at <= self.since);
        if is_down { self.outage_us(now) } else { self.last_outage_us }
    }

    /// How many finished outages were long enough for an alert.
    pub(super) const fn long_outages(&self) -> u32 {
        self.long_count
    }

    /// The totals at this time, in a run with this many elections.
    pub(super) fn totals(&self, elections: u32, now: Micros) -> Leadership {
        let leaderless_us = self.leaderless_us + self.outage_us(now);
        Leadership {
            changes: self.changes,
            elections,
            leaderless_us,
            last_outage_us: self.latest_outage_us(now),
            downtime_us: self.first_elected.map_or(0, |first| leaderless_us - first.0),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn counts_leaderless_time() {
        let mut outages = Outages::default();
        let leader = |node, epoch| LaneValue::Leader { node: NodeId(node), epoch };
        outages.record(&LaneValue::Nobody, Micros(0));
        outages.record(&leader(0, 1), Micros(100));
        outages.record(&leader(0, 1), Micros(150));
        outages.record(&LaneValue::Nobody, Micros(200));
        let totals = |it: Leadership| (it.changes, it.leaderless_us, it.downtime_us);
        assert_eq!(totals(outages.totals(0, Micros(230))), (0, 130, 30));
        outages.record(&leader(1, 2), Micros(300));
        assert_eq!(totals(outages.totals(0, Micros(900))), (1, 200, 100));
    }
}
