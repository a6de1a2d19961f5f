//! Lease keep-alives, and the detection of lost leases.

use mvcc::LeaseId;
use protocol::{Effects, Micros};

use super::{CallId, Client, ClientNote, ClientOutput, ClientTimer};
use crate::alarm::seconds_after;
use crate::api::{Reply, Request, Response};
use crate::config::Flaw;

/// The renewal state of one lease.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) struct KeptLease {
    pub(super) id: LeaseId,
    /// A third of the TTL.
    interval: Micros,
    /// `None` while a renewal is in flight.
    renew_at: Option<Micros>,
    /// When the lease is considered lost: one TTL after the last successful renewal.
    lost_at: Option<Micros>,
}

impl Client {
    /// The leases that the client keeps alive.
    pub fn leases(&self) -> impl Iterator<Item = LeaseId> {
        self.leases.iter().map(|kept| kept.id)
    }

    pub(super) fn renewal_intervals(&self) -> impl Iterator<Item = Micros> {
        self.leases.iter().map(|kept| kept.interval)
    }

    pub(super) fn keep_alive(&mut self, now: Micros, id: LeaseId, ttl: u64) {
        let lost_at = seconds_after(now, ttl.max(1));
        let interval = Micros((lost_at.0 - now.0) / 3);
        let renew_at = Some(Micros(now.0 + interval.0));
        let kept = KeptLease { id, interval, renew_at, lost_at: Some(lost_at) };
        match self.leases.iter_mut().find(|known| known.id == id) {
            Some(known) => *known = kept,
            None => self.leases.push(kept),
        }
    }

    pub(super) fn set_lease_timers(&mut self, now: Micros, out: &mut impl Effects<Self>) {
        let renewals = self.leases.iter().filter_map(|kept| kept.renew_at);
        self.renewal.set(ClientTimer::KeepAlive, now, renewals, out);
        let losses = self.leases.iter().filter_map(|kept| kept.lost_at);
        self.session.set(ClientTimer::Session, now, losses, out);
    }

    pub(super) fn renew_leases(&mut self, now: Micros, out: &mut impl Effects<Self>) {
        let due = self.renewal.ring(now);
        for place in 0..self.leases.len() {
            if self.leases[place].renew_at.take_if(|at| *at <= due).is_some() {
                let request = Request::LeaseKeepAlive(self.leases[place].id);
                self.call(now, CallId::KEEP_ALIVE, request, None, out);
            }
        }
    }

    /// Handles the result of a renewal. A failed renewal is retried immediately.
    pub(super) fn take_renewal(
        &mut self,
        now: Micros,
        id: LeaseId,
        reply: Option<&Reply>,
        out: &mut impl Effects<Self>,
    ) {
        let Some(place) = self.leases.iter().position(|kept| kept.id == id) else { return };
        match reply.map(|reply| &reply.response) {
            Some(Response::LeaseKeepAlive(0)) => {
                self.leases.remove(place);
                out.note(ClientNote::LeaseLost { lease: id, is_confirmed: true });
                out.output(ClientOutput::LeaseLost(id));
            }
            Some(_) if self.config.has(Flaw::KeepAliveOnce) => self.leases[place].lost_at = None,
            Some(Response::LeaseKeepAlive(ttl)) => self.keep_alive(now, id, *ttl),
            Some(_) | None => self.leases[place].renew_at = Some(now),
        }
    }

    pub(super) fn give_up_leases(&mut self, now: Micros, out: &mut impl Effects<Self>) {
        let due = self.session.ring(now);
        for kept in self.leases.extract_if(.., |kept| kept.lost_at.is_some_and(|at| at <= due)) {
            out.note(ClientNote::LeaseLost { lease: kept.id, is_confirmed: false });
            out.output(ClientOutput::LeaseLost(kept.id));
        }
    }
}
