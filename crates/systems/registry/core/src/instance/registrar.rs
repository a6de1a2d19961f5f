//! An instance's registry client, which dispatches to the configured backend.

use std::rc::Rc;

use protocol::{Effects, Input, NodeId, Now};

use crate::config::{Backend, Config};
use crate::listing::Registration;
use crate::node::Node;
use crate::{consistent, http};

/// Keeps an instance registered.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) enum Registrar {
    Http(http::Registrar),
    Etcd(Box<consistent::Registrar>),
}

impl Registrar {
    pub(super) fn new(config: &Rc<Config>, registration: &Rc<Registration>) -> Self {
        match config.backend {
            Backend::Single | Backend::Available => {
                Self::Http(http::Registrar::new(config, registration))
            }
            Backend::Consistent => {
                Self::Etcd(Box::new(consistent::Registrar::new(config, registration)))
            }
        }
    }

    pub(super) const fn is_registered(&self) -> bool {
        match self {
            Self::Http(it) => it.is_registered(),
            Self::Etcd(it) => it.is_registered(),
        }
    }

    pub(super) const fn server(&self) -> NodeId {
        match self {
            Self::Http(it) => it.server(),
            Self::Etcd(it) => it.server(),
        }
    }

    /// Sends a heartbeat, or registers if the instance is not yet registered.
    pub(super) fn renew(&mut self, now: Now, out: &mut impl Effects<Node>) {
        match self {
            Self::Http(it) => it.renew(out),
            Self::Etcd(it) => it.renew(now, out),
        }
    }

    /// Deregisters, and retries until the process stops.
    pub(super) fn deregister(&mut self, now: Now, out: &mut impl Effects<Node>) {
        match self {
            Self::Http(it) => it.deregister(out),
            Self::Etcd(it) => it.deregister(now, out),
        }
    }

    pub(super) fn step(&mut self, now: Now, input: Input<Node>, out: &mut impl Effects<Node>) {
        match self {
            Self::Http(it) => it.step(&input, out),
            Self::Etcd(it) => it.step(now, input, out),
        }
    }
}
