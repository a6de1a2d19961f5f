//! Reads: plain queries, watches as Consul's blocking queries, and Eureka's response cache.

use protocol::{Effects, NodeId, Now, Span};

use super::{Entry, Server};
use crate::config::ServiceId;
use crate::listing::Listing;
use crate::message::Message;
use crate::node::{Node, Timer};
use crate::note::ServerNote;

/// A query. With an index it is a blocking query, which waits until the server's index differs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) struct Query {
    pub(super) caller: NodeId,
    pub(super) id: u64,
    pub(super) service: ServiceId,
    pub(super) index: Option<u64>,
}

impl Server {
    /// The current instances of a service.
    pub fn listing(&self, service: ServiceId) -> Listing {
        let entries = self.entries.values().filter(|it| it.registration.service == service);
        let endpoints = entries.map(Entry::endpoint).collect();
        Listing { service, index: self.index(service), endpoints }
    }

    /// The list that a query would return now: the response cache, or else the current instances.
    pub fn served(&self, service: ServiceId) -> Listing {
        self.cache.get(service).cloned().unwrap_or_else(|| self.listing(service))
    }

    /// The callers with a pending blocking query, each with its service.
    pub fn watchers(&self) -> impl Iterator<Item = (NodeId, ServiceId)> {
        self.blocking_queries.iter().map(|query| (query.caller, query.service))
    }

    fn index(&self, service: ServiceId) -> u64 {
        1 + self.changes.get(service).copied().unwrap_or(0)
    }

    fn served_index(&self, service: ServiceId) -> u64 {
        self.cache.get(service).map_or_else(|| self.index(service), |cached| cached.index)
    }

    pub(super) fn discover(&mut self, now: Now, query: Query, out: &mut impl Effects<Node>) {
        if !self.is_ready {
            out.note(ServerNote::ReadRejected(query.caller).into());
            return out.send(query.caller, Message::NotReady(query.id));
        }
        if self.config.response_cache.is_some() && !self.cache.contains(query.service) {
            self.cache.insert(query.service, self.listing(query.service));
        }
        if query.index == Some(self.served_index(query.service)) {
            self.blocking_queries.push(now.monotonic, self.config.poll_interval, query, out);
        } else {
            self.answer(query, out);
        }
    }

    pub(super) fn notify_watchers(&mut self, now: Now, out: &mut impl Effects<Node>) {
        let is_behind = |query: &&Query| query.index != Some(self.served_index(query.service));
        let behind: Vec<Query> = self.blocking_queries.iter().filter(is_behind).copied().collect();
        for query in behind {
            self.blocking_queries.take(now.monotonic, |other| *other == query, out);
            out.note(ServerNote::Notified(query.caller, self.served_index(query.service)).into());
            self.answer(query, out);
        }
    }

    pub(super) fn time_out_query(&mut self, now: Now, out: &mut impl Effects<Node>) {
        if let Some(query) = self.blocking_queries.expire(now.monotonic, out) {
            self.answer(query, out);
        }
    }

    pub(super) fn refresh_cache(&mut self, out: &mut impl Effects<Node>) {
        let Some(interval) = self.config.response_cache else { return };
        out.set_timer(Timer::ResponseCache, Span::exactly(interval));
        for service in self.config.service_ids() {
            let index = self.index(service);
            if self.served_index(service) != index {
                self.cache.insert(service, self.listing(service));
                out.note(ServerNote::CacheRefreshed(service, index).into());
            }
        }
    }

    fn answer(&self, query: Query, out: &mut impl Effects<Node>) {
        out.send(query.caller, Message::Instances(query.id, self.served(query.service)));
    }
}
