//! The roles that the servers report in `INFO`.
//!
//! `PING` and `INFO` are one message here. Only one reply in each period counts as `INFO`, so that
//! a role change is detected no sooner than by a real Sentinel.

use protocol::{Micros, NodeId, SortedMap};

const INFO_PERIOD: Micros = Micros::from_millis(10_000);
/// How long the master may report that it is a replica before `down-after` starts to count.
const DEMOTION_GRACE: Micros = Micros(2 * INFO_PERIOD.0);

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct Report {
    /// The server's master, or `None` if the server is a master.
    master: Option<NodeId>,
    /// The times of the first and the last `INFO` that reported this role.
    first: Micros,
    last: Micros,
}

/// The last `INFO` of each server under the current configuration.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Roles(SortedMap<NodeId, Report>);

impl Roles {
    /// Records a reply as `INFO` if one is due, and if so returns how long the role has lasted.
    pub(super) fn refresh(
        &mut self,
        server: NodeId,
        master: Option<NodeId>,
        now: Micros,
    ) -> Option<Micros> {
        let previous = self.0.get(server);
        if previous.is_some_and(|it| now.0 < it.last.0 + INFO_PERIOD.0) {
            return None;
        }
        let first = previous.filter(|it| it.master == master).map_or(now, |it| it.first);
        self.0.insert(server, Report { master, first, last: now });
        Some(Micros(now.0 - first.0))
    }

    pub(super) fn is_master(&self, server: NodeId) -> bool {
        self.0.get(server).is_some_and(|it| it.master.is_none())
    }

    /// Whether the server has been a replica for too long to count as a master that is up.
    pub(super) fn is_demoted(&self, server: NodeId, now: Micros) -> bool {
        let report = self.0.get(server);
        report.is_some_and(|it| it.master.is_some() && it.first.0 + DEMOTION_GRACE.0 <= now.0)
    }
}
