//! Write stalls: how long clients tried to write without success.
//!
//! They are measured from the operations of clients alone, so they show an outage whatever its
//! cause. A stall begins with a write and lasts until one succeeds. Failed writes do not end it,
//! unless the clients then stop trying.

use protocol::{Micros, NodeId, SortedMap};
use view_model::{LongestStalls, RequestEvent};

use super::STALL_US_MAX;
use crate::observe::replay::Moment;

/// The longest time without a pending request that still counts as load.
const IDLE_US_MAX: u64 = 1_000_000;

/// Whether a request reads or writes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Access {
    Read,
    Write,
}

/// The write stalls of all clients together, and of each.
#[derive(Clone, Debug, Default)]
pub(crate) struct Stalls {
    /// The pending requests by client and number, each with its beginning.
    pending: SortedMap<(NodeId, u64), (Access, Moment)>,
    pub(crate) all_clients: Stall,
    by_client: SortedMap<NodeId, Stall>,
}

impl Stalls {
    /// Records the beginning of a request, unless it is pending.
    pub(super) fn begin(&mut self, request: (NodeId, u64), access: Access, now: Moment) {
        if !self.pending.contains(request) {
            self.pending.insert(request, (access, now));
            self.record(request.0, access, RequestEvent::Invoked, now);
        }
    }

    /// Records the end of a request, and returns when it began. None if it is not pending.
    pub(super) fn end(
        &mut self,
        request: (NodeId, u64),
        event: RequestEvent,
        now: Moment,
    ) -> Option<Moment> {
        let (access, invoked) = self.pending.remove(request)?;
        self.record(request.0, access, event, now);
        Some(invoked)
    }

    fn record(&mut self, client: NodeId, access: Access, event: RequestEvent, now: Moment) {
        for stall in [&mut self.all_clients, self.by_client.entry(client)] {
            stall.requests.record(event, now);
            if access == Access::Write {
                stall.writes.record(event, now);
            }
        }
    }

    /// The pending requests of a client, each with its beginning.
    pub(super) fn pending(&self, client: NodeId) -> impl Iterator<Item = (u64, Access, Moment)> {
        let own = self.pending.iter().filter(move |((node, _), _)| *node == client);
        own.map(|((_, number), (access, invoked))| (number, *access, *invoked))
    }

    /// Ends the requests of a client that has stopped.
    pub(super) fn abandon(&mut self, client: NodeId, now: Moment) {
        let requests: Vec<_> = self.pending.keys().filter(|(node, _)| *node == client).collect();
        for request in requests {
            self.end(request, RequestEvent::Indeterminate, now);
        }
    }

    /// Discards the time up to now.
    pub(super) fn restart(&mut self, now: Moment) {
        for (_, invoked) in self.pending.values_mut() {
            *invoked = now;
        }
        for stall in self.by_client.values_mut().chain([&mut self.all_clients]) {
            for stream in [&mut stall.writes, &mut stall.requests] {
                let (pending, since) = (stream.pending, (0 < stream.pending).then_some(now));
                *stream = Stream { pending, since, ..Stream::default() };
            }
        }
    }

    /// The stalls of one client, or of all together.
    pub(super) fn of(&self, client: Option<NodeId>) -> Stall {
        client.map_or(self.all_clients, |it| self.by_client.get(it).copied().unwrap_or_default())
    }

    /// The longest current stall of any one client, in microseconds.
    pub(crate) fn one_client_us(&self, now: Micros) -> u64 {
        self.by_client.values().map(|stall| stall.current_us(now)).max().unwrap_or(0)
    }

    pub(crate) fn longest(&self, now: Micros) -> LongestStalls {
        let of_clients = self.by_client.values().map(|stall| stall.longest_us(now));
        LongestStalls {
            all_clients_us: self.all_clients.longest_us(now),
            one_client_us: of_clients.max().unwrap_or(0),
        }
    }
}

/// The stalls of some clients. A client that waits for a read cannot write, so a time in which no
/// request at all succeeds is a stall too.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Stall {
    writes: Stream,
    requests: Stream,
}

impl Stall {
    /// How long the current stall has lasted, in microseconds. Zero if there is none.
    pub(crate) fn current_us(&self, now: Micros) -> u64 {
        self.writes.current_us(now).max(self.requests.current_us(now))
    }

    /// When the clients began to try without success. None if they do not try now.
    pub(super) fn start(&self, now: Micros) -> Option<Moment> {
        let streams = [self.writes, self.requests].into_iter().filter(|it| !it.is_idle(now));
        streams.filter_map(|stream| stream.since).min_by_key(|since| since.at)
    }

    fn longest_us(&self, now: Micros) -> u64 {
        self.writes.longest_us(now).max(self.requests.longest_us(now))
    }

    /// The last time at which a stall was long enough for an alert.
    pub(crate) fn alerted_until(&self, now: Micros) -> Option<Micros> {
        self.writes.alerted_until(now).max(self.requests.alerted_until(now))
    }
}

/// The times without a success in one stream of requests.
#[derive(Clone, Copy, Debug, Default)]
struct Stream {
    pending: u32,
    /// When the latest stall began. None if a success has ended it.
    since: Option<Moment>,
    last_failure: Micros,
    /// The longest of the earlier stalls.
    longest_us: u64,
    /// The end of the last of them that was long enough for an alert.
    alerted_until: Option<Micros>,
}

impl Stream {
    fn record(&mut self, event: RequestEvent, here: Moment) {
        let now = here.at;
        match event {
            RequestEvent::Invoked => {
                if self.is_idle(now) {
                    self.close(now);
                }
                self.since.get_or_insert(here);
                self.pending += 1;
            }
            RequestEvent::Succeeded => {
                self.close(now);
                self.pending -= 1;
                self.since = (0 < self.pending).then_some(here);
            }
            RequestEvent::Rejected | RequestEvent::Indeterminate => {
                self.pending -= 1;
                self.last_failure = now;
            }
        }
    }

    fn close(&mut self, now: Micros) {
        self.longest_us = self.longest_us(now);
        self.alerted_until = self.alerted_until(now);
        self.since = None;
    }

    const fn is_idle(&self, now: Micros) -> bool {
        self.pending == 0 && IDLE_US_MAX < now.0.saturating_sub(self.last_failure.0)
    }

    /// The last time at which a request of the latest stall was pending.
    const fn end(&self, now: Micros) -> Micros {
        if self.pending == 0 { self.last_failure } else { now }
    }

    fn latest_us(&self, now: Micros) -> u64 {
        self.since.map_or(0, |since| self.end(now).0.saturating_sub(since.at.0))
    }

    fn current_us(&self, now: Micros) -> u64 {
        if self.is_idle(now) { 0 } else { self.latest_us(now) }
    }

    fn longest_us(&self, now: Micros) -> u64 {
        self.longest_us.max(self.latest_us(now))
    }

    fn alerted_until(&self, now: Micros) -> Option<Micros> {
        if STALL_US_MAX < self.latest_us(now) { Some(self.end(now)) } else { self.alerted_until }
    }
}

#[cfg(test)]
mod tests {
    use RequestEvent::{Invoked, Rejected, Succeeded};

    use super::*;

    /// The longest stalls after 10 s. Events have a client and a time in milliseconds.
    fn longest_ms(events: &[(u8, RequestEvent, u64)]) -> [u64; 2] {
        let mut stalls = Stalls::default();
        for (client, event, ms) in events {
            let request = (NodeId(*client), 0);
            let now = Moment { step: 0, at: Micros::from_millis(*ms) };
            if *event == Invoked {
                stalls.begin(request, Access::Write, now);
            } else {
                stalls.end(request, *event, now);
            }
        }
        let longest = stalls.longest(Micros::from_millis(10_000));
        [longest.all_clients_us / 1_000, longest.one_client_us / 1_000]
    }

    #[test]
    fn failed_write_does_not_end_write_stall() {
        let events =
            [(0, Invoked, 100), (0, Rejected, 110), (0, Invoked, 900), (0, Succeeded, 950)];
        assert_eq!(longest_ms(&events), [850, 850]);
    }

    #[test]
    fn excludes_idle_time() {
        let events =
            [(0, Invoked, 100), (0, Rejected, 110), (0, Invoked, 5_000), (0, Succeeded, 5_050)];
        assert_eq!(longest_ms(&events), [50, 50]);
        assert_eq!(longest_ms(&events[..2]), [10, 10]);
    }

    #[test]
    fn one_client_stalls_while_another_succeeds() {
        let events = [(0, Invoked, 0), (1, Invoked, 3_000), (1, Succeeded, 4_000)];
        assert_eq!(longest_ms(&events), [6_000, 10_000]);
    }
}
