//! A caller's registry client, which dispatches to the configured backend.

use std::rc::Rc;

use protocol::{Effects, Input, NodeId, Now};

use super::ResolverEvent;
use crate::config::{Backend, Config, Discovery, ServiceId};
use crate::node::Node;
use crate::{consistent, http};

/// Fetches the list of one service.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) enum Resolver {
    Http(http::Resolver),
    Etcd(Box<consistent::Resolver>),
}

impl Resolver {
    pub(super) fn new(config: &Rc<Config>, caller: NodeId, boot_count: u32) -> Self {
        match config.backend {
            Backend::Single | Backend::Available => {
                Self::Http(http::Resolver::new(config, caller, boot_count))
            }
            Backend::Consistent => {
                Self::Etcd(Box::new(consistent::Resolver::new(config, caller, boot_count)))
            }
        }
    }

    pub(super) const fn server(&self) -> NodeId {
        match self {
            Self::Http(it) => it.server(),
            Self::Etcd(it) => it.server(),
        }
    }

    /// Requests the list, unless a query or a watch is in progress.
    pub(super) fn refresh(&mut self, now: Now, out: &mut impl Effects<Node>) {
        match self {
            Self::Http(it) => it.refresh(out),
            Self::Etcd(it) => it.refresh(now, out),
        }
    }

    pub(super) fn look_up(&mut self, now: Now, service: ServiceId, out: &mut impl Effects<Node>) {
        match self {
            Self::Http(it) => it.look_up(service, out),
            Self::Etcd(it) => it.look_up(now, service, out),
        }
    }

    pub(super) fn step(
        &mut self,
        now: Now,
        input: Input<Node>,
        discovery: Discovery,
        out: &mut impl Effects<Node>,
    ) -> Vec<ResolverEvent> {
        match self {
            Self::Http(it) => it.step(input, discovery, out).into_iter().collect(),
            Self::Etcd(it) => it.step(now, input, discovery, out),
        }
    }
}
