//! Keeps an instance registered with heartbeats.

use std::rc::Rc;

use protocol::{Effects, Input, Micros, NodeId, Span};

use super::endpoints::Endpoints;
use crate::config::{Bug, Config};
use crate::listing::Registration;
use crate::message::{Message, Operation, Outcome};
use crate::node::{Node, Timer};
use crate::note::InstanceNote;

/// The client of one incarnation of an instance.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Registrar {
    registration: Rc<Registration>,
    endpoints: Endpoints,
    timeout: Micros,
    is_registered: bool,
    /// False only with [`Bug::NoReregistration`].
    reregisters: bool,
    /// The update in flight.
    pending: Option<Operation>,
}

impl Registrar {
    pub(crate) fn new(config: &Config, registration: &Rc<Registration>) -> Self {
        Self {
            registration: Rc::clone(registration),
            endpoints: Endpoints::new(config, registration.instance),
            timeout: config.registry_timeout,
            is_registered: false,
            reregisters: !config.has_bug(Bug::NoReregistration),
            pending: None,
        }
    }

    pub(crate) const fn is_registered(&self) -> bool {
        self.is_registered
    }

    pub(crate) const fn server(&self) -> NodeId {
        self.endpoints.current
    }

    pub(crate) fn renew(&mut self, out: &mut impl Effects<Node>) {
        self.send(if self.is_registered { Operation::Heartbeat } else { Operation::Register }, out);
    }

    pub(crate) fn deregister(&mut self, out: &mut impl Effects<Node>) {
        self.send(Operation::Deregister, out);
    }

    pub(crate) fn step(&mut self, input: &Input<Node>, out: &mut impl Effects<Node>) {
        if let Input::Message { message, .. } = input
            && let Message::UpdateReply(operation, registration, outcome) = message
            && *registration == self.registration
            && self.pending.take_if(|pending| pending == operation).is_some()
        {
            self.endpoints.reset_failures();
            out.cancel_timer(Timer::RegistryTimeout);
            self.on_reply(*operation, *outcome, out);
        } else if *input == Input::Timer(Timer::RegistryTimeout)
            && let Some(operation) = self.pending.take()
        {
            out.note(InstanceNote::RegistryTimeout(self.server()).into());
            if self.endpoints.fail_over() || operation == Operation::Deregister {
                self.send(operation, out);
            }
        }
    }

    fn on_reply(&mut self, operation: Operation, outcome: Outcome, out: &mut impl Effects<Node>) {
        match (operation, outcome) {
            (Operation::Deregister, _) => {
                self.is_registered = false;
                out.note(InstanceNote::Deregistered.into());
            }
            (Operation::Register, Outcome::Accepted) => {
                self.is_registered = true;
                out.note(InstanceNote::Registered.into());
            }
            (_, Outcome::Unknown) if !self.reregisters => {
                out.note(InstanceNote::NotRegistered.into());
            }
            (_, Outcome::Unknown) => {
                self.is_registered = false;
                out.note(InstanceNote::NotRegistered.into());
                self.send(Operation::Register, out);
            }
            (Operation::Heartbeat, Outcome::Accepted) | (_, Outcome::Outdated) => {}
        }
    }

    /// The timeout runs from the first unanswered update, so frequent heartbeats cannot defer it.
    fn send(&mut self, operation: Operation, out: &mut impl Effects<Node>) {
        out.send(self.server(), Message::Update(operation, Rc::clone(&self.registration)));
        if self.pending.replace(operation).is_none() {
            out.set_timer(Timer::RegistryTimeout, Span::exactly(self.timeout));
        }
    }
}
