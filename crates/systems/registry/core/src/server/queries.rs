//! Reads: plain queries, watches as Consul's blocking queries, and Eureka's response cache.

use protocol::{Effects, NodeId, Now, Span};

use super::{Entry, Server};
use crate::config::Service;
use crate::listing::Listing;
use crate::message::Message;
use crate::node::{Node, Timer};
use crate::note::ServerNote;

/// A query. With an index it is a blocking query, which waits until the server's index differs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) struct Query {
    pub(super) caller: NodeId,
    pub(super) query: u64,
    pub(super) service: Service,
    pub(super) index: Option<u64>,
}

impl Server {
    /// The current instances of a service.
    pub fn listing(&self, service: Service) -> Listing {
        let entries = self.entries.values().filter(|it| it.registration.service == service);
        let endpoints = entries.map(Entry::endpoint).collect();
        Listing { service, index: self.index(service), endpoints }
    }

    /// The list that a query would return now: the response cache, or else the current instances.
    pub fn served(&self, service: Service) -> Listing {
        self.cache.get(service).cloned().unwrap_or_else(|| self.listing(service))
    }

    /// The callers with a pending blocking query, each with its service.
    pub fn watchers(&self) -> impl Iterator<Item = (NodeId, Service)> {
        self.watches.iter().map(|watch| (watch.caller, watch.service))
    }

    fn index(&self, service: Service) -> u64 {
        1 + self.changes.get(service).copied().unwrap_or(0)
    }

    fn served_index(&self, service: Service) -> u64 {
        self.cache.get(service).map_or_else(|| self.index(service), |cached| cached.index)
    }

    pub(super) fn discover(&mut self, now: Now, watch: Query, out: &mut impl Effects<Node>) {
        if !self.is_ready {
            out.note(ServerNote::ReadRefused(watch.caller).into());
            return out.send(watch.caller, Message::NotReady(watch.query));
        }
        if self.config.response_cache.is_some() && !self.cache.contains(watch.service) {
            self.cache.insert(watch.service, self.listing(watch.service));
        }
        if watch.index == Some(self.served_index(watch.service)) {
            self.watches.push(now.monotonic, self.config.poll_interval, watch, out);
        } else {
            self.answer(watch, out);
        }
    }

    pub(super) fn notify_watchers(&mut self, now: Now, out: &mut impl Effects<Node>) {
        let is_behind = |watch: &&Query| watch.index != Some(self.served_index(watch.service));
        let behind: Vec<Query> = self.watches.iter().filter(is_behind).copied().collect();
        for watch in behind {
            self.watches.take(now.monotonic, |other| *other == watch, out);
            out.note(ServerNote::Notified(watch.caller, self.served_index(watch.service)).into());
            self.answer(watch, out);
        }
    }

    pub(super) fn time_out_watch(&mut self, now: Now, out: &mut impl Effects<Node>) {
        if let Some(watch) = self.watches.expire(now.monotonic, out) {
            self.answer(watch, out);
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

    fn answer(&self, watch: Query, out: &mut impl Effects<Node>) {
        out.send(watch.caller, Message::Instances(watch.query, self.served(watch.service)));
    }
}
