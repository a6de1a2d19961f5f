//! Server selection and failover for instances and callers.

use protocol::NodeId;

use crate::config::Config;

/// A client keeps its server until it fails, and then tries each of the others once.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) struct Endpoints {
    pub(super) current: NodeId,
    servers: u8,
    failures: u8,
}

impl Endpoints {
    pub(super) const fn new(config: &Config, node: NodeId) -> Self {
        Self { current: config.preferred_server(node), servers: config.servers, failures: 0 }
    }

    pub(super) const fn reset_failures(&mut self) {
        self.failures = 0;
    }

    /// Switches to the next server. Returns whether to retry now: false once all have failed.
    pub(super) const fn fail_over(&mut self) -> bool {
        self.current = NodeId((self.current.0 + 1) % self.servers);
        self.failures = (self.failures + 1) % self.servers;
        self.failures != 0
    }
}
