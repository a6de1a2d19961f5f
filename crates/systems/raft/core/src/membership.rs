//! The configurations in a log, and which of them is active (Raft §6, thesis §4.1).
//!
//! Truncating or compacting the log also removes the configurations of those entries, under either
//! rule of [`Activation`].

use std::rc::Rc;

use protocol::Log;

use crate::configuration::Configuration;
use crate::numbers::Index;
use crate::server::Entry;

/// When a configuration takes effect.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Activation {
    /// As soon as a server has it in its log, committed or not (Raft §6, thesis §4.1).
    OnAppend,
    /// When a server applies it, as in etcd. A server that has not learned of the commit still
    /// needs a majority of the old configuration. So a removed leader stays until the others know
    /// of the commit, and a removed server campaigns if it is needed.
    OnApply,
}

/// The configurations of a log.
///
/// Invariant: they are sorted by index, the first is at or before the first entry of the log, and
/// one of them is active.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Membership {
    activation: Activation,
    active: Configuration,
    /// Configurations up to this index are known to be committed. Never decreases.
    committed: Index,
    configurations: Rc<Vec<(Index, Configuration)>>,
}

impl Membership {
    /// Collects the configurations of a log. `base` is the one before its first entry.
    pub fn from_log<O: Clone + Eq>(
        activation: Activation,
        base: (Index, Configuration),
        log: &Log<Entry<O>>,
    ) -> Self {
        let mut configurations = vec![base];
        for index in log.start().max(base.0.0) + 1..=log.len() {
            let found = log.with(index, |entry| entry.configuration.as_deref().copied()).flatten();
            configurations.extend(found.map(|configuration| (Index(index), configuration)));
        }
        let (active, committed, configurations) = (base.1, base.0, Rc::new(configurations));
        let mut membership = Self { activation, active, committed, configurations };
        membership.update_active(committed);
        membership
    }

    /// The active configuration, which defines the quorums and a leader's peers.
    pub const fn active(&self) -> &Configuration {
        &self.active
    }

    /// The last configuration in the log, active or not, and its index.
    pub fn latest(&self) -> (Index, Configuration) {
        *self.configurations.last().expect("there is a base configuration")
    }

    /// The last configuration up to this index.
    pub fn as_of(&self, index: Index) -> Configuration {
        let configurations = self.configurations.iter().rev().find(|(at, _)| *at <= index);
        configurations.map_or(self.configurations[0].1, |(_, configuration)| *configuration)
    }

    /// Configurations up to this index are known to be committed.
    pub const fn committed(&self) -> Index {
        self.committed
    }

    /// The index of the configuration before the latest one. It must be committed, because a leader
    /// allows only one pending change (§6, thesis §4.1).
    pub(crate) fn previous_index(&self) -> Index {
        let before = self.configurations.len().saturating_sub(2);
        self.configurations[before].0
    }

    /// The configuration before the latest one, while the latest is not known to be committed.
    pub(crate) fn before_pending(&self) -> Option<&Configuration> {
        let before = self.configurations.len().checked_sub(2)?;
        (self.committed < self.latest().0).then(|| &self.configurations[before].1)
    }

    /// The configurations after this index, active or not.
    pub fn after(&self, index: Index) -> impl Iterator<Item = Configuration> {
        let configurations = self.configurations.iter().filter(move |(at, _)| index < *at);
        configurations.map(|(_, configuration)| *configuration)
    }

    /// Adds the configuration of an entry that was appended to the log.
    pub fn append(&mut self, index: Index, configuration: Configuration) {
        Rc::make_mut(&mut self.configurations).push((index, configuration));
    }

    /// Forgets the configurations after this index, whose entries were dropped. The first one
    /// always stays, even if an injected bug drops its entry.
    pub fn truncate(&mut self, kept: Index) {
        if kept < self.latest().0 {
            let first = self.configurations[0].0;
            Rc::make_mut(&mut self.configurations).retain(|(at, _)| *at <= kept.max(first));
        }
    }

    /// Forgets all but the last configuration up to this index, whose entries were compacted.
    pub fn compact(&mut self, start: Index) {
        let before = self.configurations.iter().take_while(|(at, _)| *at <= start).count();
        if 1 < before {
            Rc::make_mut(&mut self.configurations).drain(..before - 1);
        }
    }

    /// Finds the active configuration for a commit index. Returns true if it has changed. The index
    /// may be lower than before: a restarted server has forgotten its commit index, but not the
    /// configurations that it has applied.
    pub fn update_active(&mut self, committed: Index) -> bool {
        self.committed = self.committed.max(committed);
        let current = match self.activation {
            Activation::OnAppend => self.latest().1,
            Activation::OnApply => self.as_of(self.committed),
        };
        std::mem::replace(&mut self.active, current) != current
    }
}

#[cfg(test)]
mod tests {
    use protocol::NodeId;

    use super::*;
    use crate::numbers::Term;

    fn voters(servers: u8) -> Configuration {
        Configuration::from_voters((0..servers).map(NodeId))
    }

    /// A log of configuration entries with these numbers of voters; 0 means a no-op.
    fn log(servers: &[u8]) -> Log<Entry<()>> {
        let mut log = Log::default();
        for count in servers {
            let configuration = (*count > 0).then(|| Rc::new(voters(*count)));
            log.push(Entry { configuration, ..Entry::noop(Term(1)) });
        }
        log
    }

    #[test]
    fn active_configuration_follows_activation_rule() {
        let log = log(&[0, 4, 0, 5]);
        for (activation, committed, servers) in [
            (Activation::OnAppend, 0, 5),
            (Activation::OnAppend, 4, 5),
            (Activation::OnApply, 1, 3),
            (Activation::OnApply, 2, 4),
            (Activation::OnApply, 3, 4),
            (Activation::OnApply, 4, 5),
        ] {
            let mut membership = Membership::from_log(activation, (Index(0), voters(3)), &log);
            membership.update_active(Index(committed));
            assert_eq!(*membership.active(), voters(servers), "{activation:?} {committed}");
        }
    }

    #[test]
    fn truncation_reverts_configuration() {
        let mut membership =
            Membership::from_log(Activation::OnAppend, (Index(0), voters(3)), &log(&[0, 4, 0, 5]));
        for (kept, servers, changed) in [(4, 5, false), (3, 4, true), (2, 4, false), (1, 3, true)] {
            membership.truncate(Index(kept));
            assert_eq!(membership.update_active(Index(0)), changed, "{kept}");
            assert_eq!(*membership.active(), voters(servers), "{kept}");
        }
        membership.append(Index(2), voters(7));
        assert_eq!(membership.latest(), (Index(2), voters(7)));
    }

    #[test]
    fn compaction_keeps_base_configuration() {
        let mut membership =
            Membership::from_log(Activation::OnAppend, (Index(0), voters(3)), &log(&[0, 4, 0, 5]));
        membership.compact(Index(1));
        assert_eq!(membership.as_of(Index(1)), voters(3));
        membership.compact(Index(3));
        assert_eq!(membership.as_of(Index(3)), voters(4));
        assert_eq!(membership.latest(), (Index(4), voters(5)));
        membership.truncate(Index(3));
        assert_eq!(membership.latest(), (Index(2), voters(4)), "it outlives its entry");
    }
}
