//! Lease expiry, which only the leader tracks (etcd's primary lessor).
//!
//! Renewals are not replicated, so a new leader restarts every lease at its full TTL or its last
//! checkpoint, plus an election timeout. An expired lease is revoked through the log.

use mvcc::{Error, LeaseId, Request};
use protocol::{Effects, Micros, SortedMap};

use super::requests::{Progress, Stage};
use super::{Member, MemberNote, MemberTimer};
use crate::alarm::{Alarm, seconds_after};
use crate::api::{Response, TimeToLive};
use crate::config::Flaw;

/// The state of the leases that is not replicated.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Lessor {
    /// True from when the leader applies an entry of its own term until it is deposed.
    is_primary: bool,
    /// The unexpired leases. Empty unless this member is primary.
    countdowns: SortedMap<LeaseId, Countdown>,
    /// The expired leases whose revocation has not been proposed yet.
    expired: Vec<LeaseId>,
    expiry: Alarm,
    checkpoint: Alarm,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct Countdown {
    deadline: Micros,
    next_checkpoint: Option<Micros>,
    /// The state of the lease's last checkpoint in the log, whether or not it is applied.
    logged: Logged,
}

/// A renewal must first clear a checkpoint, or the next leader would expire the lease too early.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
enum Logged {
    Nothing,
    Remaining,
    Clearing,
}

impl Member {
    /// Whether this member is the primary lessor, which expires leases.
    pub const fn is_primary(&self) -> bool {
        self.lessor.is_primary
    }

    /// When a lease expires by this member's monotonic clock; `None` if it is not tracking the
    /// lease.
    pub fn lease_deadline(&self, lease: LeaseId) -> Option<Micros> {
        self.lessor.countdowns.get(lease).map(|countdown| countdown.deadline)
    }

    fn countdown(&self, now: Micros, deadline: Micros, logged: Logged) -> Countdown {
        let next = self.config.checkpoint_interval.map(|interval| Micros(now.0 + interval.0));
        Countdown { deadline, next_checkpoint: next.filter(|next| *next < deadline), logged }
    }

    fn set_lease_timers(&mut self, now: Micros, out: &mut impl Effects<Self>) {
        let Lessor { countdowns, expiry, checkpoint, .. } = &mut self.lessor;
        expiry.set(MemberTimer::Lease, now, countdowns.values().map(|it| it.deadline), out);
        let checkpoints = countdowns.values().filter_map(|it| it.next_checkpoint);
        checkpoint.set(MemberTimer::Checkpoint, now, checkpoints, out);
    }

    pub(super) fn promote(&mut self, now: Micros, out: &mut impl Effects<Self>) {
        let extension = self.config.election_timeout();
        let restart = |(id, lease): (LeaseId, &mvcc::Lease)| {
            let deadline = seconds_after(Micros(now.0 + extension.0), lease.remaining_ttl());
            let logged = lease.checkpoint.map_or(Logged::Nothing, |_| Logged::Remaining);
            (id, self.countdown(now, deadline, logged))
        };
        self.lessor.countdowns = self.store().leases().map(restart).collect();
        self.lessor.is_primary = true;
        let leases = self.lessor.countdowns.len() as u64;
        if leases > 0 {
            out.note(MemberNote::Promoted { leases, extension });
        }
        self.set_lease_timers(now, out);
    }

    pub(super) fn demote(&mut self, now: Micros, out: &mut impl Effects<Self>) {
        let leases = (self.lessor.countdowns.len() + self.lessor.expired.len()) as u64;
        if leases > 0 {
            out.note(MemberNote::Demoted { leases });
        }
        self.lessor.is_primary = false;
        self.lessor.countdowns.clear();
        if !self.config.has(Flaw::DeposedLeaderRevokes) {
            self.lessor.expired.clear();
        }
        self.set_lease_timers(now, out);
    }

    /// Updates the lease timers after a request is applied.
    pub(super) fn track_lease(
        &mut self,
        now: Micros,
        request: &Request,
        result: &Result<mvcc::Response, Error>,
        out: &mut impl Effects<Self>,
    ) {
        if !self.is_primary() {
            return;
        }
        if let Ok(mvcc::Response::LeaseGrant { id, ttl, .. }) = *result {
            let countdown = self.countdown(now, seconds_after(now, ttl), Logged::Nothing);
            self.lessor.countdowns.insert(id, countdown);
        } else if let Request::LeaseRevoke(id) = *request {
            self.lessor.countdowns.remove(id);
            self.lessor.expired.retain(|expired| *expired != id);
        } else if let Request::LeaseCheckpoint(remaining) = request {
            for (id, _) in remaining.iter().filter(|(_, seconds)| *seconds == 0) {
                if let Some(countdown) = self.lessor.countdowns.get_mut(*id) {
                    countdown.logged = Logged::Nothing;
                }
            }
        } else {
            return;
        }
        self.set_lease_timers(now, out);
    }

    /// Renews a lease. If it has expired, the reply waits for the revocation.
    pub(super) fn renew(
        &mut self,
        now: Micros,
        lease: LeaseId,
        out: &mut impl Effects<Self>,
    ) -> Progress {
        let Some(ttl) = self.store().lease(lease).map(|lease| lease.ttl) else {
            return Progress::Done(Ok(Response::LeaseKeepAlive(0)));
        };
        match self.lessor.countdowns.get(lease).copied() {
            Some(Countdown { logged: Logged::Nothing, .. }) => {
                let countdown = self.countdown(now, seconds_after(now, ttl), Logged::Nothing);
                self.lessor.countdowns.insert(lease, countdown);
                self.set_lease_timers(now, out);
                out.note(MemberNote::Renewed { lease, ttl });
                return Progress::Done(Ok(Response::LeaseKeepAlive(ttl)));
            }
            Some(countdown @ Countdown { logged: Logged::Remaining, .. }) => {
                if self.submit_own(Request::LeaseCheckpoint(vec![(lease, 0)]), out) {
                    let (logged, next_checkpoint) = (Logged::Clearing, None);
                    let clearing = Countdown { next_checkpoint, logged, ..countdown };
                    self.lessor.countdowns.insert(lease, clearing);
                    self.set_lease_timers(now, out);
                }
            }
            Some(Countdown { logged: Logged::Clearing, .. }) | None => {}
        }
        Progress::Waits(Stage::Queued)
    }

    pub(super) fn time_to_live(&self, now: Micros, id: LeaseId) -> Option<TimeToLive> {
        let lease = self.store().lease(id)?;
        let left = self.lease_deadline(id).map_or(0, |deadline| deadline.0.saturating_sub(now.0));
        let keys = lease.keys().cloned().collect();
        Some(TimeToLive { remaining: left / 1_000_000, granted: lease.ttl, keys })
    }

    /// Marks the leases that are due as expired. This runs even while Raft is blocked on the disk.
    pub(super) fn expire_leases(&mut self, now: Micros, out: &mut impl Effects<Self>) {
        let Lessor { countdowns, expired, expiry, .. } = &mut self.lessor;
        let due = expiry.ring(now);
        for (lease, _) in countdowns.iter().filter(|(_, it)| it.deadline <= due) {
            out.note(MemberNote::Expired(lease));
            expired.push(lease);
        }
        countdowns.retain(|_, countdown| due < countdown.deadline);
        self.set_lease_timers(now, out);
    }

    pub(super) fn revoke_expired(&mut self, out: &mut impl Effects<Self>) {
        for lease in std::mem::take(&mut self.lessor.expired) {
            if !self.submit_own(Request::LeaseRevoke(lease), out) {
                self.lessor.expired.push(lease);
            }
        }
    }

    /// Proposes the checkpoints that are due, with TTLs rounded up. A blocked leader skips them.
    pub(super) fn checkpoint_leases(&mut self, now: Micros, out: &mut impl Effects<Self>) {
        let due = self.lessor.checkpoint.ring(now);
        let is_due = |it: &Countdown| it.next_checkpoint.is_some_and(|at| at <= due);
        let countdowns = self.lessor.countdowns.iter().filter(|(_, it)| is_due(it));
        let leases: Vec<(LeaseId, Countdown)> = countdowns.map(|(id, it)| (id, *it)).collect();
        let seconds = |it: &Countdown| it.deadline.0.saturating_sub(now.0).div_ceil(1_000_000);
        let remaining = leases.iter().map(|(id, it)| (*id, seconds(it).max(1))).collect();
        let is_logged = self.submit_own(Request::LeaseCheckpoint(remaining), out);
        for (id, Countdown { deadline, logged, .. }) in leases {
            let logged = if is_logged { Logged::Remaining } else { logged };
            self.lessor.countdowns.insert(id, self.countdown(due, deadline, logged));
        }
        self.set_lease_timers(now, out);
    }
}
