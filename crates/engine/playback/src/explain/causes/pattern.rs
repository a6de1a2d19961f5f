//! Tells whether the lanes of a replay have an interval of the run.
//!
//! A replay has other timing, so it counts if it has the same value at about the same time. What
//! lasted must also last at least half as long. What recurs counts at any time, if it is as frequent.

use protocol::NodeSet;
use view_model::{Health, Interval, LaneValue, Lanes, Topic};

use super::period::Period;
use super::search::Occurrence;

/// How much earlier or later a change may come in a replay.
pub(super) const DELAY_US: u64 = 2_000_000;

/// What a replay needs in order to have a [`Period`].
pub(super) struct Pattern {
    period: Period,
    /// The times between which the value counts, in microseconds.
    from_us: u64,
    pub(super) to_us: u64,
    /// For how long the lane must have the value between them.
    length_min_us: u64,
    /// The earliest start of an interval that is this change, and not an earlier one.
    earliest_us: u64,
    /// The value of the lane in the baseline of an outcome, in the middle of the period.
    usual: Option<LaneValue>,
}

impl Pattern {
    #[expect(clippy::wildcard_enum_match_arm, reason = "most values are matched by their length")]
    pub(super) fn new(period: &Period) -> Self {
        let Interval { from_us, to_us, .. } = *period.interval();
        let length_us = to_us - from_us;
        let earliest_us = period.previous().map_or(0, |previous| {
            let start_us = previous.interval().from_us;
            if previous.health() == Health::Normal { start_us.midpoint(from_us) } else { start_us }
        });
        let (from_us, to_us, length_min_us) = match &period.interval().value {
            _ if !period.is_lasting() => {
                (from_us.saturating_sub(DELAY_US).max(earliest_us), from_us + DELAY_US, 0)
            }
            LaneValue::Served | LaneValue::Queue(_) => (from_us, to_us, 0),
            // The run has not shown what follows an interval that is still open.
            _ if period.is_ongoing() => {
                (from_us.saturating_sub(length_us / 4), to_us, length_us / 2)
            }
            _ => (from_us.saturating_sub(length_us / 4), to_us + length_us / 4, length_us / 2),
        };
        Self { period: period.clone(), from_us, to_us, length_min_us, earliest_us, usual: None }
    }

    /// Narrows it until the baseline of an outcome does not have it. An intervention that only
    /// prolongs an outage, or only hastens a change, is then a cause.
    pub(super) fn unlike(mut self, baseline: &Lanes) -> Self {
        let Interval { from_us, to_us, .. } = *self.period.interval();
        let usual = baseline.get(self.period.topic()).and_then(|it| it.at(from_us.midpoint(to_us)));
        self.usual = usual.map(|it| it.value.clone());
        if !self.is_in(baseline) {
            return self;
        }
        let (from_us, to_us) = (self.period.interval().from_us, self.period.last_us());
        let exact = Self { from_us, to_us, ..self };
        let usual_us = exact.overlaps_us(baseline).max().unwrap_or(0);
        Self { length_min_us: usual_us.midpoint(to_us - from_us), ..exact }
    }

    /// Whether these lanes have it.
    pub(super) fn is_in(&self, lanes: &Lanes) -> bool {
        self.overlaps_us(lanes).any(|us| self.length_min_us <= us)
    }

    /// Whether a replay has such intervals again and again since this time, and about as often as
    /// the run. What it lacks has then only shifted them.
    fn recurs_in(&self, replay: &Lanes, since_us: u64) -> bool {
        let count = |lanes: &Lanes| {
            let intervals = lanes.get(self.period.topic()).into_iter().flat_map(|it| &it.intervals);
            let is_alike = |interval: &&Interval| {
                (since_us..=self.to_us).contains(&interval.from_us)
                    && self.has_value(interval)
                    && self.length_min_us <= interval.duration_us()
            };
            intervals.filter(is_alike).count()
        };
        let in_replay = count(replay);
        2 <= in_replay && 3 * count(self.period.lanes()) <= 4 * in_replay
    }

    /// What a finished replay shows, by its lanes and its diagnosis. `differs_from_us` is the time
    /// from which it differs from the run, unless what it lacks is no matter of timing.
    pub(super) fn occurrence(
        &self,
        lanes: &Lanes,
        diagnosis: Option<&str>,
        differs_from_us: Option<u64>,
    ) -> Occurrence {
        let has_interval =
            self.is_in(lanes) || differs_from_us.is_some_and(|since| self.recurs_in(lanes, since));
        if has_interval && (diagnosis.is_some() || self.period.diagnosis.is_none()) {
            Occurrence::Same
        } else if self.names_other_nodes(lanes) {
            Occurrence::Inconclusive
        } else if self.has_other_winner(lanes) {
            Occurrence::Similar
        } else if self.misses_target(lanes) {
            Occurrence::Inconclusive
        } else {
            Occurrence::Absent
        }
    }

    /// For each interval with the value, how much of it lies between the two times.
    fn overlaps_us<'a>(&'a self, lanes: &'a Lanes) -> impl Iterator<Item = u64> {
        let value = &self.period.interval().value;
        // A leader that was never deposed has not been elected again, and a session that never
        // ended has not been replaced. But a wait is the same however early it began.
        let earlier = &self.period.lane().intervals[..self.period.index()];
        let is_return = !self.period.is_lasting()
            && !matches!(value, LaneValue::Queue(_))
            && earlier.iter().any(|before| before.value.is_like(value));
        self.in_range(lanes)
            .filter(move |it| self.has_value(it) && (!is_return || self.earliest_us <= it.from_us))
            .map(|it| it.to_us.min(self.to_us) - it.from_us.max(self.from_us))
    }

    fn in_range<'a>(&'a self, lanes: &'a Lanes) -> impl Iterator<Item = &'a Interval> {
        let intervals = lanes.get(self.period.topic()).into_iter().flat_map(|it| &it.intervals);
        intervals.filter(|it| {
            it.from_us <= self.to_us && (self.from_us < it.to_us || it.to_us == lanes.end_us)
        })
    }

    fn has_value(&self, other: &Interval) -> bool {
        let (period, interval) = (&self.period, self.period.interval());
        let other_health = period.topic().health(&other.value);
        let shares = |one: &NodeSet, other: &NodeSet| !one.intersection(*other).is_empty();
        match (&interval.value, &other.value) {
            (LaneValue::Served, LaneValue::Served) => {
                let latencies = interval.requests.latency_us().zip(other.requests.latency_us());
                latencies.is_none_or(|(a, b)| 2 * a.max(b) <= 3 * a.min(b))
            }
            (LaneValue::Failing, _) => Health::Degraded <= other_health,
            (LaneValue::List { dead, .. }, LaneValue::List { dead: other, .. })
                if !dead.is_empty() =>
            {
                shares(&self.newly_dead(*dead), other)
            }
            (LaneValue::List { missing, .. }, LaneValue::List { missing: other, .. })
                if !missing.is_empty() =>
            {
                shares(missing, other)
            }
            (LaneValue::Queue(_), _) if period.is_lasting() => {
                shares(&interval.value.nodes(), &other.value.nodes())
            }
            (LaneValue::Queue(_), _) => {
                period.new_waiters().all(|it| other.value.waiters().contains(it))
            }
            (LaneValue::Sessions { .. }, _) if !period.newly_expired().is_empty() => {
                shares(&period.newly_expired(), &other.value.expired())
            }
            // It does not matter who has failed to commit, or which two clients hold one lock.
            _ if period.is_trouble() && !matches!(period.topic(), Topic::List(_)) => {
                other_health == period.health()
            }
            (value, other) => value.is_like(other),
        }
    }

    /// The dead instances of a list that the baseline does not have, or else all of them.
    fn newly_dead(&self, dead: NodeSet) -> NodeSet {
        let Some(LaneValue::List { dead: usual, .. }) = self.usual else { return dead };
        let new = dead.without(usual);
        if new.is_empty() { dead } else { new }
    }

    /// Whether another node takes over or waits at about that time, or another value is chosen.
    fn has_other_winner(&self, lanes: &Lanes) -> bool {
        let topic = self.period.topic();
        let is_wait = matches!(topic, Topic::Queue(_));
        let is_contest = matches!(topic, Topic::Holder(_) | Topic::Leader | Topic::Chosen);
        let is_rival = |it: &Interval| {
            topic.health(&it.value) == Health::Normal && (is_wait || self.earliest_us <= it.from_us)
        };
        self.period.health() == Health::Normal
            && (is_wait || is_contest && !self.period.is_lasting())
            && self.in_range(lanes).any(is_rival)
    }

    /// Whether the replay has more servers, so that the nodes of the interval have other ids in it.
    fn names_other_nodes(&self, replay: &Lanes) -> bool {
        let has_ids = !self.period.is_trouble()
            || matches!(self.period.topic(), Topic::List(_) | Topic::Requests(Some(_)));
        has_ids && replay.names != self.period.lanes().names
    }

    /// Whether a fault hit the leader or the holder in the run, while in the replay another node has
    /// that role and is spared. Whatever changed the role has only made the fault miss.
    fn misses_target(&self, replay: &Lanes) -> bool {
        let run = self.period.lanes();
        let faults = run.injections.iter().filter(|it| !it.is_repair);
        let Some(fault) = self
            .period
            .trigger()
            .or_else(|| faults.rev().find(|it| it.step <= self.period.interval().step))
        else {
            return false;
        };
        let before = |lanes: &Lanes, topic: &Topic| {
            lanes.get(topic)?.at(fault.at_us.checked_sub(1)?)?.value.nodes().first()
        };
        let roles = run.lanes.iter().map(|it| &it.topic);
        roles.filter(|it| matches!(it, Topic::Leader | Topic::Holder(_))).any(|topic| {
            let Some(target) = before(run, topic) else { return false };
            let hit = fault.label.nodes();
            let is_spared =
                |node| replay.injections.iter().all(|it| !it.label.nodes().contains(node));
            (hit.is_empty() || hit.contains(target))
                && before(replay, topic).is_none_or(|other| other != target && is_spared(other))
        })
    }
}
