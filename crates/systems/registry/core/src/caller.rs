//! A caller: a client that caches the instance list of its service and sends requests to them.
//!
//! This file manages the caches. `resolver` queries the registry, and `requests` calls instances.

use std::rc::Rc;

use protocol::{Effects, Input, Micros, NodeId, NodeSet, Now, SortedMap, Span};

use crate::config::{Bug, Config, Discovery, ServiceId};
use crate::deadlines::DeadlineQueue;
use crate::listing::{Endpoint, Listing};
use crate::message::Message;
use crate::node::{Command, Node, Timer};
use crate::note::CallerNote;

mod requests;
mod resolver;

pub use requests::Attempt;
pub(crate) use requests::pick_random;
use resolver::Resolver;

/// An instance list that a caller has received.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct CachedList {
    /// The list.
    pub listing: Listing,
    /// The server that sent it.
    pub from: NodeId,
    /// When it arrived, by the caller's monotonic clock.
    pub received: Micros,
}

/// An output of a resolver.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum ResolverEvent {
    /// This server sent a list of the caller's service.
    List(NodeId, Listing),
    /// A console lookup completed; `None` if it failed.
    Lookup(Option<Listing>),
}

/// A client of a service.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Caller {
    config: Rc<Config>,
    id: NodeId,
    resolver: Resolver,
    discovery: Discovery,
    cached: Option<CachedList>,
    /// The load balancer's list. `None` until a list has contained a passing instance.
    balancer_list: Option<CachedList>,
    lookup: Option<(ServiceId, LookupState)>,
    /// The last number assigned to a request or an attempt.
    serial: u64,
    attempts: DeadlineQueue<Attempt>,
    /// The instance that round robin chose last.
    last_choice: Option<NodeId>,
    /// Whether the last request found no instance.
    had_no_target: bool,
    /// The instances whose last attempt failed.
    failing: NodeSet,
    /// The consecutive failures of each instance since its last ejection.
    failures: SortedMap<NodeId, u64>,
    ejected: DeadlineQueue<NodeId>,
}

/// The state of a console lookup.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum LookupState {
    /// The registry has not answered yet.
    Pending,
    /// The registry returned this list.
    Found(Listing),
    /// The registry timed out or rejected the query.
    Failed,
}

impl Caller {
    pub(crate) fn boot(config: Rc<Config>, id: NodeId, boot_count: u32) -> Self {
        Self {
            id,
            resolver: Resolver::new(&config, id, boot_count),
            discovery: config.discovery,
            cached: None,
            balancer_list: None,
            lookup: None,
            serial: u64::from(boot_count) << 32,
            attempts: DeadlineQueue::new(Timer::RequestTimeout),
            last_choice: None,
            had_no_target: false,
            failing: NodeSet::default(),
            failures: SortedMap::default(),
            ejected: DeadlineQueue::new(Timer::Ejection),
            config,
        }
    }

    /// The last list received.
    pub const fn cached(&self) -> Option<&CachedList> {
        self.cached.as_ref()
    }

    /// The list that the load balancer uses. It lags only with [`Config::balancer_cache`].
    pub const fn balancer_list(&self) -> Option<&CachedList> {
        self.balancer_list.as_ref()
    }

    /// The instances that the load balancer considers healthy, including ejected ones.
    pub fn targets(&self) -> NodeSet {
        match &self.balancer_list {
            Some(list) if self.config.has_bug(Bug::IgnoreHealth) => list.listing.instances(),
            Some(list) => list.listing.passing(),
            None => NodeSet::default(),
        }
    }

    /// The last console lookup.
    pub const fn lookup(&self) -> Option<&(ServiceId, LookupState)> {
        self.lookup.as_ref()
    }

    /// The registry server currently in use.
    pub const fn server(&self) -> NodeId {
        self.resolver.server()
    }

    /// Whether the caller polls or watches.
    pub const fn discovery(&self) -> Discovery {
        self.discovery
    }

    pub(crate) fn step(&mut self, now: Now, input: Input<Node>, out: &mut impl Effects<Node>) {
        let time = now.monotonic;
        match input {
            Input::Start => {
                // Delay the first poll until instances that start with the caller have registered.
                let max = Micros(self.config.registry_timeout.0 / 2);
                out.set_timer(Timer::Poll, Span { min: Micros(max.0 / 2), max });
            }
            Input::Command(Command::Watch) => {
                self.discovery = Discovery::Watch;
                self.resolver.refresh(now, out);
            }
            Input::Command(Command::Request) => self.request(time, out),
            Input::Command(Command::Discover(service)) => {
                self.lookup = Some((service, LookupState::Pending));
                self.resolver.look_up(now, service, out);
            }
            Input::Message { message: Message::Response(number, status), .. } => {
                self.on_response(time, number, status, out);
            }
            Input::Timer(Timer::Request) => {
                set_periodic_timer(Timer::Request, self.config.request_interval, out);
                self.request(time, out);
            }
            Input::Timer(Timer::RequestTimeout) => self.on_timeout(time, out),
            Input::Timer(Timer::Ejection) => self.readmit(time, out),
            Input::Timer(Timer::BalancerCache) => self.refresh_balancer(out),
            Input::Timer(Timer::Poll) => self.poll(now, out),
            Input::Message { .. } | Input::Timer(_) | Input::Closed { .. } => {
                for event in self.resolver.step(now, input, self.discovery, out) {
                    self.on_resolver_event(time, event, out);
                }
            }
            Input::Command(_) | Input::Synced(_) => {}
        }
    }

    /// Polls the registry, at a shorter interval until the first instance is found.
    fn poll(&mut self, now: Now, out: &mut impl Effects<Node>) {
        let Config { poll_interval, registry_timeout, .. } = *self.config;
        let has_instances = self.balancer_list.is_some();
        let interval =
            if has_instances { poll_interval } else { poll_interval.min(registry_timeout) };
        out.set_timer(Timer::Poll, Span::exactly(interval));
        self.resolver.refresh(now, out);
    }

    fn on_resolver_event(
        &mut self,
        now: Micros,
        event: ResolverEvent,
        out: &mut impl Effects<Node>,
    ) {
        match event {
            ResolverEvent::List(from, listing) => {
                self.update_cache(CachedList { listing, from, received: now }, out);
            }
            ResolverEvent::Lookup(listing) => {
                let Some((service, lookup)) = &mut self.lookup else { return };
                if let Some(listing) = &listing {
                    out.note(CallerNote::LookedUp(*service, listing.passing()).into());
                }
                *lookup = listing.map_or(LookupState::Failed, LookupState::Found);
            }
        }
    }

    /// Replaces the cached list, even with an empty or older one.
    fn update_cache(&mut self, mut list: CachedList, out: &mut impl Effects<Node>) {
        let (from, index) = (list.from, list.listing.index);
        if let Some(old) = &self.cached {
            if self.config.has_bug(Bug::MergeLists) {
                list.listing.endpoints = merge(&old.listing, &list.listing);
            }
            if index < old.listing.index && self.config.shares_index(old.from, from) {
                out.note(CallerNote::IndexRegressed { from: old.listing.index, to: index }.into());
            }
        }
        let (before, after) = (passing(self.cached.as_ref()), list.listing.passing());
        let (added, removed) = (after.without(before), before.without(after));
        let passing = after.count();
        out.note(CallerNote::ListReceived { from, index, added, removed, passing }.into());

        let is_first = self.balancer_list.is_none() && !after.is_empty();
        if is_first {
            self.start_timers(out);
        }
        if is_first || self.balancer_list.is_some() && self.config.balancer_cache.is_none() {
            self.balancer_list = Some(list.clone());
        }
        self.cached = Some(list);
    }

    /// Starts the periodic timers, each at a random phase.
    fn start_timers(&self, out: &mut impl Effects<Node>) {
        let timers = [
            (Timer::Poll, Some(self.config.poll_interval)),
            (Timer::BalancerCache, self.config.balancer_cache),
            (Timer::Request, self.config.request_interval),
        ];
        for (timer, interval) in timers {
            if let Some(max) = interval {
                out.set_timer(timer, Span { min: Micros(max.0 / 10), max });
            }
        }
    }

    fn refresh_balancer(&mut self, out: &mut impl Effects<Node>) {
        set_periodic_timer(Timer::BalancerCache, self.config.balancer_cache, out);
        let (before, after) = (passing(self.balancer_list.as_ref()), passing(self.cached.as_ref()));
        self.balancer_list.clone_from(&self.cached);
        if before != after {
            let (added, removed) = (after.without(before), before.without(after));
            out.note(CallerNote::BalancerRefreshed { added, removed }.into());
        }
    }
}

fn passing(list: Option<&CachedList>) -> NodeSet {
    list.map_or_default(|list| list.listing.passing())
}

fn set_periodic_timer(timer: Timer, interval: Option<Micros>, out: &mut impl Effects<Node>) {
    if let Some(interval) = interval {
        out.set_timer(timer, Span::exactly(interval));
    }
}

/// The union of both lists, preferring new entries: see [`Bug::MergeLists`].
fn merge(old: &Listing, new: &Listing) -> Rc<[Endpoint]> {
    let both = old.endpoints.iter().chain(new.endpoints.iter());
    let latest: SortedMap<_, _> = both.map(|it| (it.registration.instance, it)).collect();
    latest.values().map(|it| (*it).clone()).collect()
}
