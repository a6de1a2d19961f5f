//! A Sentinel: it monitors the servers, gossips the latest configuration and applies it to them.

mod commands;
mod failover;
mod roles;

use std::rc::Rc;

pub use failover::Failover;
use protocol::{Effects, Input, Micros, NodeId, NodeSet, SortedMap, Span};
use roles::Roles;

use crate::config::Config;
use crate::message::{Info, Message};
use crate::node::{Node, Record, Timer};
use crate::note::SentinelNote;
use crate::pending::Pending;

/// The number of ping intervals for which another Sentinel's report of a down master stays valid.
const REPORT_TICKS: u8 = 5;
/// How long a server must claim to be a master before it is made a replica: four hello periods,
/// which leaves time for a newer configuration to arrive.
const DEMOTION_DELAY: Micros = Micros::from_millis(8_000);

/// The durable state of a Sentinel.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct SentinelConfig {
    /// The master.
    pub master: NodeId,
    /// The epoch of the failover that promoted it. The highest one wins.
    pub config_epoch: u64,
    /// The highest epoch that the Sentinel has seen.
    pub current_epoch: u64,
    /// The latest vote: the epoch and the candidate.
    pub vote: Option<(u64, NodeId)>,
}

impl Default for SentinelConfig {
    fn default() -> Self {
        Self { master: Config::FIRST_MASTER, config_epoch: 0, current_epoch: 0, vote: None }
    }
}

/// A server's last reply.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct Monitored {
    info: Info,
    /// The number of ping intervals since that reply.
    age: u8,
}

/// This Sentinel's subjective view of the master.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
enum Health {
    Up,
    /// A ping is unanswered, and [`Timer::Down`] is set.
    Pinged,
    Down,
}

/// A Sentinel.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Sentinel {
    config: Rc<Config>,
    id: NodeId,
    state: SentinelConfig,
    health: Health,
    servers: SortedMap<NodeId, Monitored>,
    roles: Roles,
    /// The other Sentinels that report the master down, with the age of each report.
    reports: SortedMap<NodeId, u8>,
    failover: Failover,
    /// Hello messages go out with every second ping.
    is_hello_due: bool,
    pending: Pending,
}

impl Sentinel {
    pub(crate) fn boot(config: Rc<Config>, id: NodeId, state: SentinelConfig) -> Self {
        Self {
            config,
            id,
            state,
            health: Health::Up,
            servers: SortedMap::default(),
            roles: Roles::default(),
            reports: SortedMap::default(),
            failover: Failover::Idle,
            is_hello_due: false,
            pending: Pending::default(),
        }
    }

    /// The configuration.
    pub const fn state(&self) -> SentinelConfig {
        self.state
    }

    /// This Sentinel's part in a failover.
    pub const fn failover(&self) -> Failover {
        self.failover
    }

    /// Whether the master is subjectively down: it has not replied to this Sentinel.
    pub fn is_sdown(&self) -> bool {
        self.health == Health::Down
    }

    /// How many Sentinels are known to consider the master down, or 0 if this one does not.
    pub fn down_reports(&self) -> u64 {
        self.reporters().count()
    }

    /// The Sentinels that [`Self::down_reports`] counts.
    pub fn reporters(&self) -> NodeSet {
        let others = self.reports.iter().map(|(other, _)| other);
        others.chain([self.id]).filter(|_| self.is_sdown()).collect()
    }

    /// Whether the master is objectively down: a quorum agrees.
    pub fn is_odown(&self) -> bool {
        u64::from(self.config.quorum) <= self.down_reports()
    }

    pub(crate) fn step(&mut self, now: Micros, input: &Input<Node>, out: &mut impl Effects<Node>) {
        let was_odown = self.is_odown();
        match input {
            Input::Start => {
                let max = self.config.ping_interval();
                out.set_timer(Timer::Ping, Span { min: Micros(max.0 / 10), max });
            }
            Input::Message { from, message } => self.receive(now, *from, message, out),
            Input::Closed { peer } => {
                self.pending.closed(*peer);
                self.servers.remove(*peer);
            }
            Input::Timer(Timer::Ping) => self.tick(out),
            Input::Timer(Timer::Down) => {
                self.health = Health::Down;
                out.note(SentinelNote::Sdown(self.state.master).into());
                self.ask_peers(out);
            }
            Input::Timer(Timer::Failover) => self.failover_timed_out(out),
            Input::Timer(_) | Input::Command(_) | Input::Synced(_) => {}
        }
        if self.is_odown() {
            if !was_odown {
                out.note(SentinelNote::Odown(self.state.master, self.down_reports()).into());
            }
            self.schedule_failover(out);
        }
    }

    fn tick(&mut self, out: &mut impl Effects<Node>) {
        self.servers.values_mut().for_each(|server| server.age = server.age.saturating_add(1));
        self.reports.values_mut().for_each(|age| *age += 1);
        self.reports.retain(|_, age| *age <= REPORT_TICKS);
        self.broadcast(self.config.server_ids(), &Message::Ping, out);
        match self.health {
            Health::Up => {
                self.health = Health::Pinged;
                out.set_timer(Timer::Down, Span::exactly(self.config.down_after));
            }
            Health::Pinged => {}
            Health::Down => self.ask_peers(out),
        }
        if self.is_hello_due {
            self.hello(out);
        }
        self.is_hello_due = !self.is_hello_due;
        out.set_timer(Timer::Ping, Span::exactly(self.config.ping_interval()));
    }

    #[expect(clippy::wildcard_enum_match_arm, reason = "the other messages are for other nodes")]
    fn receive(
        &mut self,
        now: Micros,
        from: NodeId,
        message: &Message,
        out: &mut impl Effects<Node>,
    ) {
        if matches!(message, Message::Pong(_) | Message::HelloReply | Message::MasterState { .. }) {
            self.pending.answered(from);
        }
        match *message {
            Message::Pong(Some(info)) => self.observe(now, from, info, out),
            Message::Hello { master, config_epoch, current_epoch } => {
                if self.state.current_epoch < current_epoch {
                    self.save(SentinelConfig { current_epoch, ..self.state }, out);
                }
                if self.state.config_epoch < config_epoch {
                    self.switch(config_epoch, master, out);
                }
                out.send(from, Message::HelloReply);
            }
            Message::IsMasterDown { master, epoch } => {
                let is_monitored_master = master == self.state.master;
                let vote = epoch
                    .filter(|_| is_monitored_master)
                    .and_then(|epoch| self.vote(epoch, from, out));
                let is_down = is_monitored_master && self.is_sdown();
                out.send(from, Message::MasterState { master, is_down, vote });
            }
            Message::MasterState { master, is_down, vote } if master == self.state.master => {
                self.reports.remove(from);
                if is_down {
                    self.reports.insert(from, 0);
                }
                self.count_vote(from, vote, out);
            }
            Message::Command(command_id, ref args) => self.serve(from, command_id, args, out),
            Message::GetMaster => out.send(from, Message::Master(self.state.master)),
            _ => {}
        }
    }

    fn observe(&mut self, now: Micros, server: NodeId, info: Info, out: &mut impl Effects<Node>) {
        if info.master.is_none() {
            self.confirm_promotion(server, out);
        }
        self.servers.insert(server, Monitored { info, age: 0 });
        let role_age = self.roles.refresh(server, info.master, now);
        let master = self.state.master;
        if server == master {
            if !self.roles.is_demoted(master, now) {
                if self.is_sdown() {
                    out.note(SentinelNote::Reachable(master).into());
                }
                self.mark_up(out);
            }
        } else if info.master != Some(master) && self.is_master_healthy() {
            let wait = info.master.map_or(DEMOTION_DELAY, |_| self.config.failover_timeout);
            if role_age.is_some_and(|age| wait < age) {
                self.pending.send(server, Message::ReplicaOf(Some(master)), out);
            }
        }
    }

    fn is_master_healthy(&self) -> bool {
        let master = self.state.master;
        !self.is_sdown() && self.servers.contains(master) && self.roles.is_master(master)
    }

    fn mark_up(&mut self, out: &mut impl Effects<Node>) {
        self.health = Health::Up;
        self.reports.clear();
        out.cancel_timer(Timer::Down);
    }

    /// Adopts a newer configuration, and abandons any failover that this Sentinel has started.
    fn switch(&mut self, config_epoch: u64, master: NodeId, out: &mut impl Effects<Node>) {
        self.save(SentinelConfig { master, config_epoch, ..self.state }, out);
        self.roles = Roles::default();
        self.mark_up(out);
        self.failover = Failover::Idle;
        out.cancel_timer(Timer::Failover);
        out.note(SentinelNote::Switched(config_epoch, master).into());
    }

    fn save(&mut self, state: SentinelConfig, out: &mut impl Effects<Node>) {
        self.state = state;
        out.persist(Record::Sentinel(state));
    }

    fn hello(&mut self, out: &mut impl Effects<Node>) {
        let SentinelConfig { master, config_epoch, current_epoch, .. } = self.state;
        let hello = Message::Hello { master, config_epoch, current_epoch };
        self.broadcast(self.config.sentinel_ids(), &hello, out);
    }

    fn broadcast(&mut self, mut to: NodeSet, request: &Message, out: &mut impl Effects<Node>) {
        to.remove(self.id);
        to.iter().for_each(|peer| self.pending.send(peer, request.clone(), out));
    }
}
