//! An instance of a service: it starts, registers, serves, drains and stops.

use std::rc::Rc;

use etcd::ClientTimer;
use protocol::{Effects, Input, Micros, NodeId, Now, Span};

use crate::config::Config;
use crate::deadlines::DeadlineQueue;
use crate::listing::{Incarnation, Registration};
use crate::message::{Message, Status};
use crate::node::{Command, Node, Timer};
use crate::note::InstanceNote;

mod registrar;

use registrar::Registrar;

/// The state of an instance's process.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum InstancePhase {
    /// Not running: a spare, or a stopped instance. Connections are refused.
    Stopped,
    /// Running, but returning 503.
    Starting,
    /// Serving requests.
    Serving,
    /// Deregistering, but still serving requests.
    Draining,
}

/// How a running instance responds to requests and health checks. Heartbeats are not affected.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Behaviour {
    /// Returns 200 immediately.
    Healthy,
    /// Returns 200 after [`Config::slow_latency`].
    Slow,
    /// Returns 500.
    Failing,
    /// Never responds.
    Hanging,
}

/// An instance of a service.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Instance {
    config: Rc<Config>,
    registration: Rc<Registration>,
    phase: InstancePhase,
    behaviour: Behaviour,
    /// `None` while the instance is stopped.
    registrar: Option<Registrar>,
    /// Whether the heartbeat timer has fired since the process started.
    has_sent_heartbeat: bool,
    slow_responses: DeadlineQueue<(NodeId, Message)>,
    requests: u64,
}

impl Instance {
    pub(crate) fn boot(config: Rc<Config>, id: NodeId, boot_count: u32) -> Self {
        let registration = Registration {
            instance: id,
            incarnation: Incarnation { boot: boot_count + 1, start: 0 },
            service: config.service_of(id),
            address: config.address(id),
            metadata: Rc::clone(&config.metadata),
        };
        Self {
            registration: Rc::new(registration),
            phase: InstancePhase::Stopped,
            behaviour: Behaviour::Healthy,
            registrar: None,
            has_sent_heartbeat: false,
            slow_responses: DeadlineQueue::new(Timer::Respond),
            requests: 0,
            config,
        }
    }

    /// The registration. For a spare that has never run, the incarnation's `start` is 0.
    pub fn registration(&self) -> &Registration {
        &self.registration
    }

    /// The state of the process.
    pub const fn phase(&self) -> InstancePhase {
        self.phase
    }

    /// How the instance responds.
    pub const fn behaviour(&self) -> Behaviour {
        self.behaviour
    }

    /// Whether the instance believes that it is registered.
    pub fn is_registered(&self) -> bool {
        self.registrar.as_ref().is_some_and(Registrar::is_registered)
    }

    /// The registry server currently in use.
    pub fn server(&self) -> NodeId {
        let preferred = self.config.preferred_server(self.registration.instance);
        self.registrar.as_ref().map_or(preferred, Registrar::server)
    }

    /// The number of requests received since boot.
    pub const fn requests(&self) -> u64 {
        self.requests
    }

    pub(crate) fn step(&mut self, now: Now, input: Input<Node>, out: &mut impl Effects<Node>) {
        match input {
            Input::Start => {
                let Registration { instance, incarnation, .. } = *self.registration;
                if !self.config.is_spare(instance) || incarnation.boot > 1 {
                    self.start(now, None, out);
                }
            }
            Input::Command(command) => self.command(now, command, out),
            Input::Message { from, message: Message::Request(number, _) } => {
                self.requests += 1;
                self.serve(now, from, |status| Message::Response(number, status), out);
            }
            Input::Message { from, message: Message::Check(number) } => {
                self.serve(now, from, |status| Message::CheckReply(number, status), out);
            }
            Input::Timer(Timer::Respond) => {
                if let Some((to, response)) = self.slow_responses.expire(now.monotonic, out) {
                    out.send(to, response);
                }
            }
            Input::Timer(Timer::Startup) => {
                self.phase = InstancePhase::Serving;
                out.note(InstanceNote::Ready.into());
            }
            Input::Timer(Timer::Heartbeat) => self.heartbeat(now, out),
            Input::Timer(Timer::Drain) => self.stop(now, out),
            Input::Message { .. } | Input::Timer(_) | Input::Synced(_) | Input::Closed { .. } => {
                if let Some(registrar) = &mut self.registrar {
                    registrar.step(now, input, out);
                }
            }
        }
    }

    fn command(&mut self, now: Now, command: Command, out: &mut impl Effects<Node>) {
        let is_active = matches!(self.phase, InstancePhase::Starting | InstancePhase::Serving);
        match command {
            Command::Start(metadata) if self.phase == InstancePhase::Stopped => {
                self.start(now, metadata, out);
            }
            Command::Stop if is_active => self.drain(now, out),
            Command::Heartbeat if is_active => self.heartbeat(now, out),
            Command::SetBehaviour(behaviour) => {
                self.behaviour = behaviour;
                out.note(InstanceNote::BehaviourChanged(behaviour).into());
            }
            Command::Start(_)
            | Command::Stop
            | Command::Heartbeat
            | Command::Request
            | Command::Discover(_)
            | Command::Watch
            | Command::Evict(_)
            | Command::SelfPreservation(_) => {}
        }
    }

    fn start(&mut self, now: Now, metadata: Option<Rc<str>>, out: &mut impl Effects<Node>) {
        let registration = Rc::make_mut(&mut self.registration);
        registration.incarnation.start += 1;
        if let Some(metadata) = metadata {
            registration.metadata = metadata;
        }
        out.note(InstanceNote::Started(registration.incarnation).into());
        (self.behaviour, self.has_sent_heartbeat) = (Behaviour::Healthy, false);
        self.registrar = Some(Registrar::new(&self.config, &self.registration));

        let Config { startup, register_delay, checks, .. } = *self.config;
        if startup.0 == 0 {
            self.phase = InstancePhase::Serving;
        } else {
            self.phase = InstancePhase::Starting;
            out.set_timer(Timer::Startup, Span::exactly(startup));
        }
        match register_delay.0 + if checks.is_some() { 0 } else { startup.0 } {
            0 => self.heartbeat(now, out),
            delay => out.set_timer(Timer::Heartbeat, Span::exactly(Micros(delay))),
        }
    }

    /// The first interval is jittered, so that instances that start together do not synchronise.
    fn heartbeat(&mut self, now: Now, out: &mut impl Effects<Node>) {
        let max = self.config.heartbeat;
        let min = if self.has_sent_heartbeat { max } else { Micros(max.0 / 2) };
        self.has_sent_heartbeat = true;
        out.set_timer(Timer::Heartbeat, Span { min, max });
        if let Some(registrar) = &mut self.registrar {
            registrar.renew(now, out);
        }
    }

    fn drain(&mut self, now: Now, out: &mut impl Effects<Node>) {
        self.phase = InstancePhase::Draining;
        out.note(InstanceNote::Draining(self.config.drain).into());
        out.cancel_timer(Timer::Startup);
        out.cancel_timer(Timer::Heartbeat);
        out.set_timer(Timer::Drain, Span::exactly(self.config.drain));
        if let Some(registrar) = &mut self.registrar {
            registrar.deregister(now, out);
        }
    }

    fn stop(&mut self, now: Now, out: &mut impl Effects<Node>) {
        self.phase = InstancePhase::Stopped;
        out.note(InstanceNote::Stopped.into());
        while self.slow_responses.expire(now.monotonic, out).is_some() {}
        self.registrar = None;
        out.cancel_timer(Timer::RegistryTimeout);
        out.cancel_timer(Timer::Client(ClientTimer::Connect));
        out.cancel_timer(Timer::Client(ClientTimer::Call));
    }

    fn serve(
        &mut self,
        now: Now,
        to: NodeId,
        response: impl Fn(Status) -> Message,
        out: &mut impl Effects<Node>,
    ) {
        let status = match (self.phase, self.behaviour) {
            (InstancePhase::Stopped, _) => Status::Refused,
            (_, Behaviour::Hanging) => return,
            (InstancePhase::Starting, _) => Status::Starting,
            (_, Behaviour::Failing) => Status::Error,
            (_, Behaviour::Healthy) => Status::Ok,
            (_, Behaviour::Slow) => {
                let (latency, response) = (self.config.slow_latency, response(Status::Ok));
                return self.slow_responses.push(now.monotonic, latency, (to, response), out);
            }
        };
        out.send(to, response(status));
    }
}
