//! A registry server that keeps its table in memory: the single server, or a Eureka-style peer.
//!
//! This file implements registration and replication. See `expiry` for leases and
//! self-preservation, `checks` for health checks, and `queries` for reads and the response cache.

use std::rc::Rc;

use protocol::{Effects, Input, Micros, NodeId, NodeSet, Now, SortedMap, Span};

use crate::config::{Backend, Bug, Config, ServiceId};
use crate::deadlines::DeadlineQueue;
use crate::listing::{Endpoint, Health, Incarnation, Listing, Registration, Row};
use crate::message::{Message, Operation, Outcome};
use crate::node::{Command, Node, Timer};
use crate::note::{HealthCause, RemovalReason, ServerNote};

mod checks;
mod expiry;
mod queries;

use checks::CheckState;
pub use expiry::Renewals;
use expiry::SelfPreservation;
use queries::Query;

/// A registered instance.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Entry {
    registration: Rc<Registration>,
    /// The monotonic and wall-clock times of the last heartbeat.
    renewed: (Micros, Micros),
    is_expired: bool,
    check: CheckState,
    /// `None` while the instance is passing.
    critical_since: Option<Micros>,
}

impl Entry {
    fn endpoint(&self) -> Endpoint {
        let health = if self.critical_since.is_some() { Health::Critical } else { Health::Passing };
        Endpoint { registration: Rc::clone(&self.registration), health }
    }
}

/// An in-memory registry server.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Server {
    config: Rc<Config>,
    id: NodeId,
    has_restarted: bool,
    is_ready: bool,
    entries: SortedMap<NodeId, Entry>,
    /// The last incarnation of each instance that has deregistered or been replaced.
    retired: SortedMap<NodeId, Incarnation>,
    /// The number of changes to each service.
    changes: SortedMap<ServiceId, u64>,
    /// The response cache. A service enters it when it is first read, as in Eureka.
    cache: SortedMap<ServiceId, Listing>,
    blocking_queries: DeadlineQueue<Query>,
    preservation: SelfPreservation,
    /// The number of the latest round of health checks.
    check_round: u64,
}

impl Server {
    pub(crate) fn boot(config: Rc<Config>, id: NodeId, boot_count: u32) -> Self {
        Self {
            id,
            has_restarted: boot_count > 0,
            is_ready: boot_count == 0 || !config.read_guard,
            entries: SortedMap::default(),
            retired: SortedMap::default(),
            changes: SortedMap::default(),
            cache: SortedMap::default(),
            blocking_queries: DeadlineQueue::new(Timer::WatchTimeout),
            preservation: SelfPreservation::new(&config),
            check_round: u64::from(boot_count) << 32,
            config,
        }
    }

    /// Whether the server is ready to serve reads: see [`Config::read_guard`].
    pub const fn is_ready(&self) -> bool {
        self.is_ready
    }

    pub(crate) fn rows(&self) -> Vec<Row> {
        let row = |entry: &Entry| Row {
            endpoint: entry.endpoint(),
            expires: Some(Micros(entry.renewed.0.0 + self.config.lease().0)),
        };
        self.entries.values().map(row).collect()
    }

    pub(crate) fn step(&mut self, now: Now, input: Input<Node>, out: &mut impl Effects<Node>) {
        match input {
            Input::Start => self.start(out),
            Input::Message { from, message } => self.receive(now, from, message, out),
            Input::Timer(Timer::RenewalWindow) => self.close_renewal_window(out),
            Input::Timer(Timer::Eviction) => self.scan(now, out),
            Input::Timer(Timer::ResponseCache) => self.refresh_cache(out),
            Input::Timer(Timer::Check) => self.send_checks(out),
            Input::Timer(Timer::CheckTimeout) => self.time_out_checks(now, out),
            Input::Timer(Timer::WatchTimeout) => self.time_out_query(now, out),
            Input::Timer(Timer::ReadGuard) => self.become_ready(out),
            Input::Command(Command::Evict(instance)) => {
                self.remove(instance, RemovalReason::Operator, out);
            }
            Input::Command(Command::SelfPreservation(is_enabled)) => {
                self.preservation.is_enabled = is_enabled;
                out.note(ServerNote::SelfPreservationSet(is_enabled).into());
            }
            Input::Timer(_) | Input::Command(_) | Input::Synced(_) | Input::Closed { .. } => {}
        }
        self.notify_watchers(now, out);
    }

    fn start(&self, out: &mut impl Effects<Node>) {
        let config = &self.config;
        let timers = [
            (Timer::RenewalWindow, self.is_peer().then(|| config.renewal_window())),
            (Timer::Eviction, Some(config.eviction_interval)),
            (Timer::ResponseCache, config.response_cache),
            (Timer::Check, config.checks.map(|checks| checks.interval)),
            (Timer::ReadGuard, (!self.is_ready).then_some(config.ttl)),
        ];
        for (timer, after) in timers {
            if let Some(after) = after {
                out.set_timer(timer, Span::exactly(after));
            }
        }
        if self.has_restarted {
            out.note(ServerNote::Restarted.into());
            self.peers().iter().for_each(|peer| out.send(peer, Message::Sync));
        }
    }

    fn receive(&mut self, now: Now, from: NodeId, message: Message, out: &mut impl Effects<Node>) {
        match message {
            Message::Update(operation, registration) => {
                let outcome = self.update(now, operation, &registration, None, out);
                if outcome == Outcome::Accepted {
                    for peer in self.peers().iter() {
                        out.send(peer, Message::Replicate(operation, Rc::clone(&registration)));
                    }
                }
                out.send(from, Message::UpdateReply(operation, registration, outcome));
            }
            Message::Replicate(operation, registration) => {
                self.update(now, operation, &registration, Some(from), out);
            }
            Message::Sync if self.is_ready => {
                let registrations =
                    self.entries.values().map(|entry| Rc::clone(&entry.registration));
                out.send(from, Message::SyncReply(registrations.collect()));
            }
            Message::SyncReply(registrations) => self.sync_from(now, from, &registrations, out),
            Message::Discover { query: id, service, index } => {
                self.discover(now, Query { caller: from, id, service, index }, out);
            }
            Message::CheckReply(round, status) if round == self.check_round => {
                self.record_check(now, from, Some(status), out);
            }
            Message::Sync
            | Message::CheckReply(..)
            | Message::UpdateReply(..)
            | Message::Instances(..)
            | Message::NotReady(_)
            | Message::Check(_)
            | Message::Request(..)
            | Message::Response(..)
            | Message::Etcd(_) => {}
        }
    }

    /// Applies an update from an instance, or from the peer `via`. A replicated heartbeat also
    /// registers, which repairs a lost replication.
    fn update(
        &mut self,
        now: Now,
        operation: Operation,
        registration: &Rc<Registration>,
        via: Option<NodeId>,
        out: &mut impl Effects<Node>,
    ) -> Outcome {
        let Registration { instance, incarnation, .. } = **registration;
        let registered = self.entries.get(instance).map(|entry| entry.registration.incarnation);
        let is_heartbeat = operation == Operation::Heartbeat;
        let resurrects =
            is_heartbeat && registered.is_none() && self.config.has_bug(Bug::HeartbeatResurrects);
        let outcome = if self.is_retired(registration) && !resurrects {
            Outcome::Outdated
        } else if is_heartbeat && registered != Some(incarnation) && via.is_none() && !resurrects {
            Outcome::Unknown
        } else {
            Outcome::Accepted
        };
        if outcome != Outcome::Accepted {
            out.note(ServerNote::Rejected(instance, operation, outcome).into());
        } else if operation == Operation::Deregister {
            self.retired.insert(instance, incarnation);
            self.remove(instance, RemovalReason::Deregistered, out);
        } else {
            self.preservation.count += u64::from(is_heartbeat);
            if registered == Some(incarnation) {
                self.renew(now, instance, out);
            } else {
                self.insert(now, registration, via, out);
            }
        }
        outcome
    }

    fn is_retired(&self, registration: &Registration) -> bool {
        let Registration { instance, incarnation, .. } = *registration;
        let entry = self.entries.get(instance);
        self.retired.get(instance).is_some_and(|last| incarnation <= *last)
            || entry.is_some_and(|it| incarnation < it.registration.incarnation)
    }

    fn insert(
        &mut self,
        now: Now,
        registration: &Rc<Registration>,
        via: Option<NodeId>,
        out: &mut impl Effects<Node>,
    ) {
        let Registration { instance, incarnation, service, .. } = **registration;
        let check = CheckState::new(&self.config);
        let entry = Entry {
            registration: Rc::clone(registration),
            renewed: (now.monotonic, now.wall),
            is_expired: false,
            critical_since: (!check.is_passing).then_some(now.monotonic),
            check,
        };
        let health = entry.endpoint().health;
        if let Some(replaced) = self.entries.insert(instance, entry) {
            let retired = self.retired.entry(instance);
            *retired = replaced.registration.incarnation.max(*retired);
        }
        *self.changes.entry(service) += 1;
        out.note(ServerNote::Registered { instance, incarnation, health, via }.into());
    }

    fn renew(&mut self, now: Now, instance: NodeId, out: &mut impl Effects<Node>) {
        let Some(entry) = self.entries.get_mut(instance) else { return };
        (entry.renewed, entry.is_expired) = ((now.monotonic, now.wall), false);
        out.note(ServerNote::Renewed(instance).into());
        self.update_health(now, instance, HealthCause::Ttl, out);
    }

    fn remove(&mut self, instance: NodeId, reason: RemovalReason, out: &mut impl Effects<Node>) {
        let Some(Entry { registration, .. }) = self.entries.remove(instance) else { return };
        *self.changes.entry(registration.service) += 1;
        out.note(ServerNote::Removed(instance, registration.incarnation, reason).into());
    }

    /// An instance is passing while its lease is valid and its health check passes.
    fn update_health(
        &mut self,
        now: Now,
        instance: NodeId,
        cause: HealthCause,
        out: &mut impl Effects<Node>,
    ) {
        let Some(entry) = self.entries.get_mut(instance) else { return };
        let is_passing = !entry.is_expired && entry.check.is_passing;
        if is_passing == entry.critical_since.is_none() {
            return;
        }
        entry.critical_since = (!is_passing).then_some(now.monotonic);
        if !(is_passing && self.config.has_bug(Bug::SilentRecovery)) {
            *self.changes.entry(entry.registration.service) += 1;
        }
        out.note(ServerNote::HealthChanged(instance, entry.endpoint().health, cause).into());
    }

    /// Adds the instances of a peer that this server lacks, each with a fresh lease.
    fn sync_from(
        &mut self,
        now: Now,
        peer: NodeId,
        registrations: &[Rc<Registration>],
        out: &mut impl Effects<Node>,
    ) {
        let mut copied = 0;
        for registration in registrations {
            if !self.entries.contains(registration.instance) && !self.is_retired(registration) {
                self.insert(now, registration, Some(peer), out);
                copied += 1;
            }
        }
        out.note(ServerNote::Synced(peer, copied).into());
        self.become_ready(out);
    }

    fn become_ready(&mut self, out: &mut impl Effects<Node>) {
        if !self.is_ready {
            self.is_ready = true;
            out.cancel_timer(Timer::ReadGuard);
            out.note(ServerNote::Ready.into());
        }
    }

    fn is_peer(&self) -> bool {
        self.config.backend == Backend::Available
    }

    fn peers(&self) -> NodeSet {
        let mut peers = self.config.server_ids();
        peers.remove(self.id);
        peers
    }
}
