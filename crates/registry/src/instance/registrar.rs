//! An instance's client of the single server, or of Eureka-style peers.

use std::rc::Rc;

use protocol::{Effects, Input, Micros, NodeId, Span};

use crate::config::Config;
use crate::endpoints::Endpoints;
use crate::listing::Registration;
use crate::message::{Message, Operation, Outcome};
use crate::node::{Node, Timer};
use crate::note::InstanceNote;

/// Keeps an instance registered.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Registrar {
    endpoints: Endpoints,
    timeout: Micros,
    is_registered: bool,
    /// The update that waits for a reply.
    pending: Option<(Operation, Rc<Registration>)>,
}

impl Registrar {
    pub(super) const fn new(config: &Config, instance: NodeId) -> Self {
        Self {
            endpoints: Endpoints::of(config, instance),
            timeout: config.registry_timeout,
            is_registered: false,
            pending: None,
        }
    }

    pub(super) const fn is_registered(&self) -> bool {
        self.is_registered
    }

    pub(super) const fn server(&self) -> NodeId {
        self.endpoints.current
    }

    /// Sends a heartbeat, or registers if that is still to be done.
    pub(super) fn renew(&mut self, registration: &Rc<Registration>, out: &mut impl Effects<Node>) {
        let operation = if self.is_registered { Operation::Heartbeat } else { Operation::Register };
        self.send(operation, Rc::clone(registration), out);
    }

    /// Deregisters, and retries until the process stops.
    pub(super) fn deregister(
        &mut self,
        registration: &Rc<Registration>,
        out: &mut impl Effects<Node>,
    ) {
        self.send(Operation::Deregister, Rc::clone(registration), out);
    }

    pub(super) fn stop(&mut self, out: &mut impl Effects<Node>) {
        (self.is_registered, self.pending) = (false, None);
        out.cancel_timer(Timer::RegistryTimeout);
    }

    pub(super) fn step(&mut self, input: &Input<Node>, out: &mut impl Effects<Node>) {
        if let Input::Message { message: Message::Updated(operation, of, outcome), .. } = input
            && let Some((_, registration)) =
                self.pending.take_if(|it| it.0 == *operation && it.1 == *of)
        {
            self.endpoints.succeeded();
            out.cancel_timer(Timer::RegistryTimeout);
            self.answered(*operation, registration, *outcome, out);
        } else if *input == Input::Timer(Timer::RegistryTimeout)
            && let Some((operation, registration)) = self.pending.take()
        {
            out.note(InstanceNote::RegistryTimeout(self.server()).into());
            if self.endpoints.fail_over() || operation == Operation::Deregister {
                self.send(operation, registration, out);
            }
        }
    }

    fn answered(
        &mut self,
        operation: Operation,
        registration: Rc<Registration>,
        outcome: Outcome,
        out: &mut impl Effects<Node>,
    ) {
        match (operation, outcome) {
            (Operation::Deregister, _) => {
                self.is_registered = false;
                out.note(InstanceNote::Deregistered.into());
            }
            (Operation::Register, Outcome::Accepted) => {
                self.is_registered = true;
                out.note(InstanceNote::Registered.into());
            }
            (_, Outcome::Unknown) => {
                self.is_registered = false;
                out.note(InstanceNote::Forgotten.into());
                self.send(Operation::Register, registration, out);
            }
            (Operation::Heartbeat, Outcome::Accepted) | (_, Outcome::Outdated) => {}
        }
    }

    /// The timeout runs from the first unanswered update, so frequent heartbeats cannot defer it.
    fn send(
        &mut self,
        operation: Operation,
        registration: Rc<Registration>,
        out: &mut impl Effects<Node>,
    ) {
        out.send(self.server(), Message::Update(operation, Rc::clone(&registration)));
        if self.pending.replace((operation, registration)).is_none() {
            out.set_timer(Timer::RegistryTimeout, Span::exactly(self.timeout));
        }
    }
}
