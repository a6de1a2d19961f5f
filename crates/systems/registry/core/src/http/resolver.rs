//! Keeps a caller's list up to date with polls or blocking queries.

use std::rc::Rc;

use protocol::{Effects, Input, Micros, NodeId, Span};

use super::endpoints::Endpoints;
use crate::caller::ResolverEvent;
use crate::config::{Bug, Config, Discovery, ServiceId};
use crate::listing::Listing;
use crate::message::Message;
use crate::node::{Node, Timer};
use crate::note::CallerNote;

/// Fetches the list of one service.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Resolver {
    config: Rc<Config>,
    service: ServiceId,
    endpoints: Endpoints,
    /// The number of the last query.
    serial: u64,
    /// The list query in flight.
    pending: Option<u64>,
    /// The console lookup in flight.
    lookup: Option<u64>,
}

impl Resolver {
    pub(crate) fn new(config: &Rc<Config>, caller: NodeId, boot_count: u32) -> Self {
        Self {
            config: Rc::clone(config),
            service: config.service_of(caller),
            endpoints: Endpoints::new(config, caller),
            serial: u64::from(boot_count) << 32,
            pending: None,
            lookup: None,
        }
    }

    pub(crate) const fn server(&self) -> NodeId {
        self.endpoints.current
    }

    pub(crate) fn refresh(&mut self, out: &mut impl Effects<Node>) {
        if self.pending.is_none() {
            self.query(None, out);
        }
    }

    pub(crate) fn look_up(&mut self, service: ServiceId, out: &mut impl Effects<Node>) {
        self.lookup = Some(self.send(service, None, out));
        out.set_timer(Timer::LookupTimeout, Span::exactly(self.config.registry_timeout));
    }

    pub(crate) fn step(
        &mut self,
        input: Input<Node>,
        discovery: Discovery,
        out: &mut impl Effects<Node>,
    ) -> Option<ResolverEvent> {
        let (query, from, listing) = match input {
            Input::Message { from, message: Message::Instances(query, listing) } => {
                (query, from, Some(listing))
            }
            Input::Message { from, message: Message::NotReady(query) } => (query, from, None),
            Input::Timer(Timer::RegistryTimeout) => (self.pending?, self.server(), None),
            Input::Timer(Timer::LookupTimeout) => (self.lookup?, self.server(), None),
            Input::Start
            | Input::Message { .. }
            | Input::Timer(_)
            | Input::Command(_)
            | Input::Synced(_)
            | Input::Closed { .. } => return None,
        };
        if self.lookup.take_if(|it| *it == query).is_some() {
            out.cancel_timer(Timer::LookupTimeout);
            return Some(ResolverEvent::Lookup(listing));
        }
        if self.pending.take_if(|it| *it == query).is_some() {
            self.on_query_result(listing.as_ref(), discovery, out);
        } else if !self.config.has_bug(Bug::LateReply) {
            return None;
        }
        Some(ResolverEvent::List(from, listing.filter(|it| it.service == self.service)?))
    }

    /// Sends the next query. After a failover it omits the index, which is specific to a server.
    fn on_query_result(
        &mut self,
        listing: Option<&Listing>,
        discovery: Discovery,
        out: &mut impl Effects<Node>,
    ) {
        out.cancel_timer(Timer::RegistryTimeout);
        if let Some(listing) = listing {
            self.endpoints.reset_failures();
            if discovery == Discovery::Watch {
                self.query(Some(listing.index), out);
            }
        } else {
            out.note(CallerNote::RegistryUnavailable(self.server()).into());
            if self.endpoints.fail_over() {
                self.query(None, out);
            }
        }
    }

    fn query(&mut self, index: Option<u64>, out: &mut impl Effects<Node>) {
        self.pending = Some(self.send(self.service, index, out));
        let wait = index.map_or(0, |_| self.config.poll_interval.0);
        let timeout = Micros(wait + self.config.registry_timeout.0);
        out.set_timer(Timer::RegistryTimeout, Span::exactly(timeout));
    }

    fn send(
        &mut self,
        service: ServiceId,
        index: Option<u64>,
        out: &mut impl Effects<Node>,
    ) -> u64 {
        self.serial += 1;
        out.send(self.server(), Message::Discover { query: self.serial, service, index });
        self.serial
    }
}
