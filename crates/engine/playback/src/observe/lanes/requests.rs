//! The lanes of requests: one for each client, and one for all of them together.
//!
//! A request is known to be stalled only once it has waited for a while, so such an interval is
//! dated back to the moment at which the wait began. So is its end, if the client stops trying. The
//! requests that ended meanwhile stay in the tally of the earlier interval.

use protocol::{Micros, NodeId, NodeSet, SortedMap};
use sim::{Choice, Event, Fault, Step, World};
use system_api::{Cluster, Config, Node, round_trip_us};
use view_model::{Interval, LaneValue, RequestEvent, RequestTally, Topic};

use super::stalls::{Access, Stalls};
use super::{Ended, STALL_US_MAX, begin};
use crate::observe::replay::Moment;

/// The longest pause between two requests that still belongs to one interval.
pub(super) const IDLE_US_MAX: u64 = 5_000_000;
/// A request takes up to three round trips, so twice as many mean that something holds it up.
const ROUND_TRIPS_MAX: u64 = 6;
/// The same for the fsyncs on its way.
const FSYNCS_MAX: u64 = 4;
/// The number that stands for the writes which a client has queued, and not yet numbered.
const QUEUED: u64 = u64::MAX;

/// Reads the attempts of the clients to be served.
#[derive(Clone, Debug, Default)]
pub(super) struct RequestReader {
    stalls: Stalls,
    clients: NodeSet,
    /// Whether the first leader is still awaited.
    is_starting: bool,
    /// The step in which it was elected. Earlier requests count as invoked in that step.
    start_step: Option<u64>,
    /// The longest wait that is no stall, with the current delays. None before the first step.
    limit_us: Option<u64>,
    all: Track,
    by_client: SortedMap<NodeId, Track>,
    /// The clients that have crashed or were paused since their last request.
    stopped: NodeSet,
    /// The clients that were stalled when another one was last served.
    left_behind: NodeSet,
    /// The clients whose last success overtook an earlier request of their own.
    overtaken: NodeSet,
    /// The requests that were pending when their client was paused, until they end.
    interrupted: SortedMap<(NodeId, u64), Access>,
}

/// The open interval of one lane.
#[derive(Clone, Debug)]
struct Track {
    open: Interval,
    /// When the last request ended.
    last_end: Moment,
}

impl Default for Track {
    fn default() -> Self {
        let start = Moment { step: 0, at: Micros(0) };
        Self { open: begin(LaneValue::Idle, start), last_end: start }
    }
}

impl Track {
    /// Changes the value from a moment on, which may be in the past, but not before the last change.
    fn set(&mut self, client: Option<NodeId>, value: LaneValue, from: Moment, ended: &mut Ended) {
        if self.open.value != value {
            self.restart(client, value, from, ended);
        }
    }

    fn restart(
        &mut self,
        client: Option<NodeId>,
        value: LaneValue,
        from: Moment,
        ended: &mut Ended,
    ) {
        let is_empty = self.open.requests == RequestTally::default();
        if from.at.0 <= self.open.from_us && (is_empty || value == LaneValue::Stalled) {
            self.open.value = value;
            return;
        }
        let at = Micros(from.at.0.max(self.open.from_us));
        let previous = std::mem::replace(&mut self.open, begin(value, Moment { at, ..from }));
        ended.push((Topic::Requests(client), Interval { to_us: at.0, ..previous }));
    }

    fn count(&mut self, tally: RequestTally) {
        self.open.requests = self.open.requests.plus(tally);
    }

    const fn start(&self) -> Moment {
        Moment { step: self.open.step, at: Micros(self.open.from_us) }
    }

    const fn is_troubled(&self) -> bool {
        matches!(self.open.value, LaneValue::Stalled | LaneValue::Failing)
    }
}

impl RequestReader {
    pub(super) fn new(config: &Config) -> Self {
        let clients = config.roster.clients().collect();
        Self { clients, is_starting: config.election().is_some(), ..Self::default() }
    }

    pub(super) fn stalls(&self) -> Option<&Stalls> {
        (!self.is_starting).then_some(&self.stalls)
    }

    /// Begins to measure waits, because the first leader has been elected.
    pub(super) fn start(&mut self, here: Moment) {
        self.is_starting = false;
        self.start_step = Some(here.step);
        self.stalls.restart(here);
    }

    /// Reads the step that the world has just made.
    pub(super) fn observe(
        &mut self,
        world: &World<Cluster>,
        step: &Step<Node>,
        events: &[Event<Node>],
        ended: &mut Ended,
    ) {
        let here = Moment { step: world.steps(), at: world.now() };
        if !self.is_calm(here.at) {
            self.pass_time(here, IDLE_US_MAX, ended);
        }
        for event in events {
            if let Event::Stopped(node) = event {
                self.interrupted.retain(|(client, _), _| client != *node);
                self.abandon(*node, here, ended);
            }
        }
        if let Choice::Fault(fault) = &step.choice {
            // A paused client does not try, so its silence says nothing about the service.
            if let Fault::Pause(node) = **fault {
                for (number, access, _) in self.stalls.pending(node).filter(|it| it.0 != QUEUED) {
                    self.interrupted.insert((node, number), access);
                }
                self.abandon(node, here, ended);
            } else if let Fault::Resume(node) = **fault {
                self.resume(node, here);
            }
            self.divide(here, ended);
            self.limit_us = None;
        }
        self.limit_us.get_or_insert_with(|| limit_us(world));
        if let Some(client) = step.choice.node().filter(|node| self.clients.contains(*node)) {
            self.read_attempts(world, client, events, ended);
        }
    }

    /// The intervals that no step has ended, as they are at this time.
    pub(super) fn remaining(&self, now: Moment) -> Ended {
        let mut reader = self.clone();
        let mut intervals = Vec::new();
        // Nothing is claimed for the time since the last request.
        reader.pass_time(now, 0, &mut intervals);
        let tracks = reader.by_client.iter().map(|(client, track)| (Some(client), track));
        for (client, track) in tracks.chain([(None, &reader.all)]) {
            intervals.push((
                Topic::Requests(client),
                Interval { to_us: now.at.0, ..track.open.clone() },
            ));
        }
        intervals
    }

    fn read_attempts(
        &mut self,
        world: &World<Cluster>,
        client: NodeId,
        events: &[Event<Node>],
        ended: &mut Ended,
    ) {
        let system = world.config().system;
        let here = Moment { step: world.steps(), at: world.now() };
        for event in events {
            match system.attempt_event(world, event) {
                Some((number, RequestEvent::Invoked)) => {
                    let is_read =
                        matches!(event, Event::Output { output, .. } if system.begins_read(output));
                    let access = if is_read { Access::Read } else { Access::Write };
                    self.invoke((client, number), access, here);
                }
                Some((number, result)) => self.complete((client, number), result, here, ended),
                None => {}
            }
        }
        if world.process(client).is_some_and(|it| system.has_queued_write(it)) {
            self.invoke((client, QUEUED), Access::Write, here);
        } else {
            self.stalls.end((client, QUEUED), RequestEvent::Indeterminate, here);
        }
    }

    fn invoke(&mut self, request: (NodeId, u64), access: Access, here: Moment) {
        self.stalls.begin(request, access, here);
        self.stopped.remove(request.0);
        self.by_client.entry(request.0);
    }

    /// Waits again for the requests that a pause has interrupted.
    fn resume(&mut self, client: NodeId, here: Moment) {
        let own = self.interrupted.iter().filter(|((node, _), _)| *node == client);
        let requests: Vec<_> = own.map(|(request, access)| (request, *access)).collect();
        for (request, access) in requests {
            self.invoke(request, access, here);
        }
    }

    fn complete(
        &mut self,
        request: (NodeId, u64),
        result: RequestEvent,
        here: Moment,
        ended: &mut Ended,
    ) {
        let Some(invoked) = self.stalls.end(request, result, here) else { return };
        let client = request.0;
        let was_interrupted = self.interrupted.remove(request).is_some();
        if result == RequestEvent::Succeeded {
            self.overtaken.remove(client);
            let is_earlier = |(number, _, since): (u64, Access, Moment)| {
                number != QUEUED && since.at < invoked.at
            };
            if self.stalls.pending(client).any(is_earlier) {
                self.overtaken.insert(client);
            }
        }
        let is_stalled = self.stall_start(Some(client), here.at).is_some();
        let track = self.by_client.entry(client);
        let was_stalled = track.open.value == LaneValue::Stalled;
        let awaited_first_leader = self.start_step == Some(invoked.step);
        let is_typical = !was_stalled && !was_interrupted && !awaited_first_leader;
        let tally = tally(result, is_typical.then(|| here.at.0 - invoked.at.0));
        track.last_end = here;
        match (result == RequestEvent::Succeeded, was_stalled) {
            (true, false) if track.open.value == LaneValue::Idle => {
                track.set(Some(client), LaneValue::Served, invoked, ended);
            }
            (true, false) => track.set(Some(client), LaneValue::Served, here, ended),
            (false, false) => track.set(Some(client), LaneValue::Failing, invoked, ended),
            (_, true) => {}
        }
        // The success that ends a stall is counted in it.
        track.count(tally);
        if was_stalled && !is_stalled {
            track.set(Some(client), LaneValue::Served, here, ended);
        }
        if result == RequestEvent::Succeeded {
            let stalled =
                self.by_client.iter().filter(|(_, it)| it.open.value == LaneValue::Stalled);
            self.left_behind = stalled.map(|(client, _)| client).collect();
        }
        if self.all.open.value != LaneValue::Stalled {
            self.update_all(here, ended);
        }
        self.all.count(tally);
        self.update_all(here, ended);
    }

    fn abandon(&mut self, client: NodeId, here: Moment, ended: &mut Ended) {
        self.stalls.abandon(client, here);
        let Some(track) = self.by_client.get_mut(client) else { return };
        self.stopped.insert(client);
        let from = if track.is_troubled() { here } else { track.last_end };
        track.set(Some(client), LaneValue::Idle, from, ended);
        self.update_all(here, ended);
    }

    /// Ends the intervals of served requests at a fault, to show the latency before and after it.
    fn divide(&mut self, here: Moment, ended: &mut Ended) {
        self.pass_time(here, 0, ended);
        let clients: Vec<NodeId> = self.by_client.keys().collect();
        for client in clients.into_iter().map(Some).chain([None]) {
            let track = client.map_or(&mut self.all, |client| self.by_client.entry(client));
            if track.open.value == LaneValue::Served {
                track.restart(client, LaneValue::Served, here, ended);
            }
        }
    }

    /// Whether all clients are being served without a long wait or pause, so that time alone has
    /// changed no lane. That holds for most steps, and is much quicker to test than to pass time.
    fn is_calm(&self, now: Micros) -> bool {
        let is_served = |track: &Track| track.open.value == LaneValue::Served;
        let is_active = |track: &Track| now.0 - track.last_end.at.0 < IDLE_US_MAX;
        is_served(&self.all)
            && self.by_client.values().all(|track| is_served(track) && is_active(track))
            && self.limit_us.is_some_and(|limit_us| self.stalls.one_client_us(now) <= limit_us)
    }

    /// Makes the changes that need no event: a wait becomes a stall, or a client has been idle for
    /// `idle_us`.
    fn pass_time(&mut self, now: Moment, idle_us: u64, ended: &mut Ended) {
        let mut next = self.by_client.keys().next();
        while let Some(client) = next {
            let stall_start = self.stall_start(Some(client), now.at);
            let is_trying = self.stalls.of(Some(client)).start(now.at).is_some();
            let track = self.by_client.entry(client);
            let has_rested = track.is_troubled() || idle_us <= now.at.0 - track.last_end.at.0;
            if let Some(start) = stall_start {
                track.set(Some(client), LaneValue::Stalled, start, ended);
            } else if !is_trying && has_rested {
                track.set(Some(client), LaneValue::Idle, track.last_end, ended);
            }
            next = self.by_client.after(client).next().map(|(client, _)| client);
        }
        self.update_all(now, ended);
    }

    /// When the stall of a client or of all began, if it has lasted longer than a request takes.
    fn stall_start(&self, client: Option<NodeId>, now: Micros) -> Option<Moment> {
        let stall = self.stalls()?.of(client);
        let has_stopped = client.is_some_and(|client| self.stopped.contains(client));
        // One request that hangs is pending between any two others that succeed. That is no outage.
        let is_overtaken = client.is_some_and(|client| self.overtaken.contains(client));
        let limit_us = if is_overtaken { Some(STALL_US_MAX) } else { self.limit_us };
        stall.start(now).filter(|_| !has_stopped && limit_us < Some(stall.current_us(now)))
    }

    /// Derives the lane of all clients from theirs.
    fn update_all(&mut self, now: Moment, ended: &mut Ended) {
        // A client that is cut off waits between any two requests of the others. That is no outage.
        let is_long = STALL_US_MAX < self.stalls.of(None).current_us(now.at);
        let is_held_up = |client: NodeId| {
            self.stall_start(Some(client), now.at).is_some()
                && (is_long || !self.left_behind.contains(client))
        };
        let stall =
            self.stall_start(None, now.at).filter(|_| self.by_client.keys().any(is_held_up));
        let starts = |wanted: fn(&Track) -> bool| {
            self.by_client.values().filter(move |track| wanted(track)).map(Track::start)
        };
        let troubled = starts(Track::is_troubled).min_by_key(|it| it.at);
        let served = starts(|it| it.open.value == LaneValue::Served).min_by_key(|it| it.at);
        let latest = starts(|_| true).max_by_key(|it| it.at).unwrap_or(now);
        let (value, from) = match (stall, troubled, served) {
            (Some(start), ..) => (LaneValue::Stalled, start),
            (None, Some(_), _) if self.all.open.value == LaneValue::Stalled => {
                (LaneValue::Failing, now)
            }
            (None, Some(start), _) => (LaneValue::Failing, start),
            (None, None, Some(start)) if self.all.open.value == LaneValue::Idle => {
                (LaneValue::Served, start)
            }
            (None, None, Some(_)) => (LaneValue::Served, latest),
            (None, None, None) => (LaneValue::Idle, latest),
        };
        self.all.set(None, value, from, ended);
    }
}

/// One request with this result. Its latency is given if it is a typical one.
fn tally(result: RequestEvent, latency_us: Option<u64>) -> RequestTally {
    let latency_us = latency_us.filter(|_| result == RequestEvent::Succeeded);
    RequestTally {
        succeeded: (result == RequestEvent::Succeeded).into(),
        rejected: (result == RequestEvent::Rejected).into(),
        indeterminate: (result == RequestEvent::Indeterminate).into(),
        timed: latency_us.is_some().into(),
        latency_sum_us: latency_us.unwrap_or(0),
    }
}

/// The longest wait that is no stall. A slow network makes requests slow, and does not stop them.
fn limit_us(world: &World<Cluster>) -> u64 {
    let nodes = || world.hosts().map(|(node, _)| node);
    let trips = nodes().flat_map(|a| nodes().map(move |b| round_trip_us(world, a, b)));
    let disks = world.active_faults().slow_disks.values().copied().chain([world.setup().fsync]);
    let fsync_us = disks.map(|delay| delay.draw(u64::MAX / 2)).max().unwrap_or(0);
    (ROUND_TRIPS_MAX * trips.max().unwrap_or(0) + FSYNCS_MAX * fsync_us).min(STALL_US_MAX)
}
