//! A Redis server: it runs commands, expires keys, and persists and replicates the effects.

mod commands;
mod dataset;
mod info;
mod replication;
mod wait;

use std::rc::Rc;

pub use dataset::{Dataset, History};
use protocol::{Clock, Effects, Input, Micros, NodeId, Now, SortedMap, Span, WriteId};
use replication::Replica;
pub use replication::Upstream;
use wait::Waiter;

use crate::config::{Bug, Config, Deployment, Persistence};
use crate::keyspace::Change;
use crate::message::{Info, Message};
use crate::node::{Disk, Node, Record, Timer};
use crate::note::ServerNote;
use crate::reply::Reply;

/// Simulated wall clocks count from midnight on 1 January 2026. This is its Unix time.
const MIDNIGHT_MS: i64 = 1_767_225_600_000;
/// Timers are capped at this duration, which no run reaches.
const TIMER_MS_MAX: u64 = 7 * 24 * 3_600_000;

/// A Redis server.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Server {
    config: Rc<Config>,
    id: NodeId,
    has_restarted: bool,
    /// The wall clock at the time of the boot.
    booted: Micros,
    is_in_restart_delay: bool,
    data: Dataset,
    /// The expiry time that [`Timer::Expiry`] is set for.
    next_expiry: Option<i64>,
    /// Whether [`Timer::Fsync`] is set.
    is_dirty: bool,
    /// The master and the state of the link to it, or `None` if this server is a master.
    upstream: Option<(NodeId, Upstream)>,
    /// The last write to the configuration file.
    config_write: WriteId,
    /// Unique to this server, this boot and this period as master.
    replication_id: u64,
    replicas: SortedMap<NodeId, Replica>,
    waiters: Vec<Waiter>,
}

impl Server {
    pub(crate) fn boot(config: Rc<Config>, id: NodeId, disk: &Disk, incarnation: u32) -> Self {
        Self {
            id,
            has_restarted: 0 < incarnation,
            booted: Micros(0),
            is_in_restart_delay: false,
            data: disk.data.clone(),
            next_expiry: None,
            is_dirty: false,
            upstream: disk.master_of(&config, id).map(|master| (master, Upstream::Down)),
            config_write: WriteId::default(),
            replication_id: u64::from(id.0) << 56 | u64::from(incarnation) << 24,
            replicas: SortedMap::default(),
            waiters: Vec::new(),
            config,
        }
    }

    /// The keys and their write history.
    pub const fn data(&self) -> &Dataset {
        &self.data
    }

    /// The master and the state of the link to it, or `None` if this server is a master.
    pub const fn upstream(&self) -> Option<(NodeId, Upstream)> {
        self.upstream
    }

    /// Whether the server refuses connections after a restart.
    pub const fn is_in_restart_delay(&self) -> bool {
        self.is_in_restart_delay
    }

    /// The Unix time against which keys expire, in milliseconds.
    pub fn time_ms(&self, now: Now) -> i64 {
        MIDNIGHT_MS + (self.time(now).0 / 1_000).cast_signed()
    }

    fn clock(&self) -> Clock {
        if self.config.has_bug(Bug::WallClockExpiry) {
            Clock::Wall
        } else {
            self.config.expiry_clock
        }
    }

    fn time(&self, now: Now) -> Micros {
        match self.clock() {
            Clock::Wall => now.wall,
            Clock::Monotonic => Micros(self.booted.0 + now.monotonic.0),
        }
    }

    pub(crate) fn step(&mut self, now: Now, input: Input<Node>, out: &mut impl Effects<Node>) {
        match input {
            Input::Start => self.start(now, out),
            Input::Message { from, message } => self.receive(now, from, message, out),
            Input::Closed { peer } => self.on_closed(peer),
            // Expiry is driven by the timer, because the clock does not advance in a model check.
            Input::Timer(Timer::Expiry) => {
                if let Some(due_ms) = self.next_expiry.take() {
                    self.expire(due_ms.saturating_add(1), out);
                }
            }
            Input::Timer(Timer::Fsync) => {
                self.is_dirty = false;
                out.persist(Record::Fsync);
            }
            Input::Timer(Timer::Wait) => self.wait_timed_out(now, out),
            Input::Timer(Timer::RestartDelay) => {
                self.is_in_restart_delay = false;
                out.note(ServerNote::DelayEnded.into());
                self.tick(out);
            }
            Input::Timer(Timer::Ping) => self.tick(out),
            Input::Timer(_) | Input::Command(_) | Input::Synced(_) => {}
        }
        self.schedule_expiry(now, out);
    }

    fn start(&mut self, now: Now, out: &mut impl Effects<Node>) {
        self.booted = now.wall;
        if self.has_restarted {
            let delay =
                self.config.restart_delay.filter(|_| !self.config.has_bug(Bug::NoRestartDelay));
            let keys = self.data.keys.entries().len() as u64;
            out.note(ServerNote::Restarted { keys, delay }.into());
            if let Some(delay) = delay {
                self.is_in_restart_delay = true;
                return out.set_timer(Timer::RestartDelay, Span::exactly(delay));
            }
        }
        self.tick(out);
    }

    fn tick(&mut self, out: &mut impl Effects<Node>) {
        if self.config.deployment == Deployment::Sentinel {
            self.connect(out);
            self.propagate(&[], out);
            out.set_timer(Timer::Ping, Span::exactly(self.config.ping_interval()));
        }
    }

    #[expect(clippy::wildcard_enum_match_arm, reason = "the other messages are for other nodes")]
    fn receive(&mut self, now: Now, from: NodeId, message: Message, out: &mut impl Effects<Node>) {
        match message {
            Message::Command(command_id, _) if self.is_in_restart_delay => {
                self.send(from, Message::Reply(command_id, Reply::Disconnected), out);
            }
            Message::Ping | Message::ReplicaOf(_) if self.is_in_restart_delay => {
                self.send(from, Message::Pong(None), out);
            }
            Message::Command(command_id, args) => self.serve(now, from, command_id, &args, out),
            Message::Ping => self.pong(from, out),
            Message::ReplicaOf(master) => {
                self.set_master(master, out);
                self.pong(from, out);
            }
            Message::Sync => self.accept_replica(from, out),
            Message::Ack(offset) => self.on_ack(now, from, offset, out),
            Message::FullResync(data) => self.resync(from, data, out),
            Message::Replicate { changes, id } => self.replicate(from, id, &changes, out),
            Message::Disconnect => self.on_closed(from),
            _ => {}
        }
    }

    fn pong(&self, to: NodeId, out: &mut impl Effects<Node>) {
        let info = Info { master: self.master(), offset: self.data.history.offset() };
        self.send(to, Message::Pong(Some(info)), out);
    }

    /// Sends a message once the role is durable. Only `appendfsync always` also waits for the data.
    fn send(&self, to: NodeId, message: Message, out: &mut impl Effects<Node>) {
        match self.config.persistence {
            Persistence::Always => out.send(to, message),
            Persistence::EverySec | Persistence::Off => {
                out.send_after(self.config_write, to, message);
            }
        }
    }

    /// Applies the effects of a command, appends them to the file, and sends them to the replicas.
    fn commit(&mut self, id: u64, changes: &[Change], out: &mut impl Effects<Node>) {
        if !changes.is_empty() {
            self.data.apply(id, changes);
            self.append(Record::Append(id, changes.to_vec()), out);
            self.propagate(changes, out);
        }
    }

    fn append(&mut self, record: Record, out: &mut impl Effects<Node>) {
        match self.config.persistence {
            Persistence::Off => {}
            Persistence::Always => _ = out.persist(record),
            Persistence::EverySec => {
                out.write_buffered(record);
                if !std::mem::replace(&mut self.is_dirty, true) {
                    out.set_timer(Timer::Fsync, Span::exactly(Micros::from_millis(1_000)));
                }
            }
        }
    }

    /// Deletes expired keys. A replica leaves that to its master.
    fn expire(&mut self, now_ms: i64, out: &mut impl Effects<Node>) {
        if self.upstream.is_some() {
            return;
        }
        if let Some(lock) = self.data.keys.lock().filter(|lock| lock.is_expired(now_ms)) {
            out.note(ServerNote::Expired(lock.clone()).into());
        }
        let expired = self.data.keys.entries().filter(|(_, entry)| entry.is_expired(now_ms));
        let changes: Vec<Change> = expired.map(|(key, _)| (key.clone(), None)).collect();
        self.commit(self.replication_id, &changes, out);
    }

    fn schedule_expiry(&mut self, now: Now, out: &mut impl Effects<Node>) {
        let next = self.data.keys.next_expiry().filter(|_| self.upstream.is_none());
        if next == std::mem::replace(&mut self.next_expiry, next) {
            return;
        }
        let Some(last_ms) = next else { return out.cancel_timer(Timer::Expiry) };
        let due_ms = u64::try_from(last_ms - MIDNIGHT_MS + 1).unwrap_or(0).min(TIMER_MS_MAX);
        let after = Micros((due_ms * 1_000).saturating_sub(self.time(now).0));
        out.set_timer_with_clock(self.clock(), Timer::Expiry, Span::exactly(after));
    }
}
