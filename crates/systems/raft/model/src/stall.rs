//! Classifies why a healthy majority commits nothing new, from the observed events and the final
//! leader. Raft guarantees progress while broadcasts are much faster than elections (§5.6), but not
//! under partial network failures (Howard and Abraham 2021, “Raft does not guarantee liveness in
//! the face of network faults”; Jensen, Howard and Mortier 2021, “Examining Raft's behaviour during
//! partial network failures”).

use kv_server::ReadMode;
use protocol::Micros;
use raft::Activation;
use sim::World;
use system_api::Cluster;
use verify::fuzz::{self, StallExcuse};

use crate::config::ClusterConfig;

mod facts;
mod progress;

pub use facts::{Leadership, StallFacts};
pub use progress::ProgressTracker;

/// Declares the causes with their texts.
macro_rules! stalls {
    ($($stall:ident: $name:literal, $description:literal, $source:literal;)*) => {
        /// The reason why a healthy majority commits nothing new.
        #[expect(missing_docs, reason = "each cause has a description")]
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub enum StallCause { $($stall,)* }

        /// The descriptions of the causes, in the order of [`StallCause`].
        pub const CAUSES: &[fuzz::StallCause] =
            &[$(fuzz::StallCause { name: $name, description: $description, source: $source },)*];

        #[cfg(test)]
        const ALL: &[StallCause] = &[$(StallCause::$stall,)*];
    };
}

stalls! {
    NoCampaigns: "no election starts",
        "its servers have no leader, and none of them starts an election", "Raft §5.2";
    SplitVotes: "repeated split votes",
        "its servers keep starting elections at the same time", "Raft §5.2, §9.3";
    LogsBehind: "candidates out of date",
        "its candidates have outdated logs, and no up-to-date server starts an election",
        "Raft §5.4.1";
    CandidatesIgnored: "candidates ignored",
        "its servers ignore each other's vote requests, because they have a current leader",
        "Raft thesis §4.2.3, §9.6";
    VotesUnanswered: "votes unanswered",
        "its servers request votes and get no replies", "Raft §5.2";
    LearnerRefuses: "learner denies vote",
        "one of its servers considers itself a learner and denies its vote",
        "etcd, campaign_learner_must_vote";
    Disrupted: "disruptive server",
        "a server outside the majority misses the heartbeats and keeps deposing the leader with higher terms",
        "Raft thesis §4.2.3, §9.6";
    RemovedDisrupts: "disruptive removed server",
        "a server that never learned of its removal keeps deposing the leader with higher terms",
        "Raft thesis §4.2.3";
    NoMajority: "quorum lost by reconfiguration",
        "a membership change that was in progress left it without a quorum", "Raft §6";
    OverwrittenConfig: "overwritten configuration",
        "one of its servers uses an overwritten configuration that excludes another voter, so it never asks that voter and votes for itself",
        "Raft thesis §4.1, §9.6";
    EntryOnRemoved: "last entry on removed servers",
        "only removed servers have the last entry, from which the others would learn of the removal",
        "etcd raft, README: removing a member of two";
    LearnerAhead: "learner ahead of voters",
        "only a learner has the last, uncommitted entry, and it starts no election",
        "Raft thesis §4.2.1";
    SendOnlyLeader: "leader cannot receive",
        "it follows an outside leader whose heartbeats arrive, but which gets no replies from a majority",
        "Raft thesis §6.2";
    PartlyConnectedLeader: "leader partly connected",
        "it follows an outside leader that reaches a majority, but replicates no new entry in time",
        "Howard and Abraham 2021";
    OldEntriesWait: "only old-term entries",
        "its leader has only entries of earlier terms, which it cannot commit without a new one",
        "Raft §5.4.2, §8";
    NoRequests: "no requests reach the leader",
        "it has a leader, but the clients are waiting for other servers", "Raft thesis §6.2";
    FollowersBehind: "followers far behind",
        "a follower that its leader needs for a quorum does not catch up in time",
        "Raft §5.3; Raft thesis §10.2";
    NotCommitted: "entries not committed",
        "its leader has a new entry and does not commit it", "Raft §5.3";
}

impl StallCause {
    /// The faults under which this stall is expected with these settings, and so is no failure.
    pub fn expected(self, config: &ClusterConfig) -> StallExcuse {
        if !self.is_tolerated(config) {
            StallExcuse::Never
        } else if self.persists_after_healing(config) {
            StallExcuse::Always
        } else if self.is_interference() {
            StallExcuse::DisruptiveServer
        } else {
            StallExcuse::UnhealedFault
        }
    }

    /// Like [`Self::expected`], but accounts for lost disks. Healing does not bring those servers
    /// back, so an election may need the vote of a server whose configuration was overwritten.
    pub(crate) fn expected_in(self, world: &World<Cluster>) -> StallExcuse {
        let expected = self.expected(ClusterConfig::of(world.config()));
        let persists = self == Self::OverwrittenConfig
            && world.hosts().any(|(_, host)| host.lost_disk.is_some());
        if persists && expected == StallExcuse::UnhealedFault {
            StallExcuse::Always
        } else {
            expected
        }
    }

    /// Whether the cause is a server outside the majority.
    const fn is_interference(self) -> bool {
        matches!(
            self,
            Self::Disrupted
                | Self::CandidatesIgnored
                | Self::SendOnlyLeader
                | Self::PartlyConnectedLeader
        )
    }

    /// Whether the stall can persist after all faults are repaired.
    fn persists_after_healing(self, config: &ClusterConfig) -> bool {
        let workload = &config.store.workload;
        // Removed servers survive healing, and disrupt the cluster unless the others ignore them.
        let removed = self == Self::RemovedDisrupts && !config.store.raft.ignore_candidates;
        // Without sessions, a write that was lost with a server is not repeated. The client then
        // only asks the next leader for a read, which adds no entry.
        let lost =
            self == Self::NoRequests && !workload.sessions && workload.reads != ReadMode::Log;
        removed || lost
    }

    fn is_tolerated(self, config: &ClusterConfig) -> bool {
        let raft = &config.store.raft;
        match self {
            // Only pre-vote keeps a server that misses its leader from deposing it with a later
            // term.
            Self::Disrupted => !raft.pre_vote,
            // Leader stickiness lets a server ignore removed servers. But if it briefly misses the
            // leader, it votes for them and then rejects the leader's stale term. Only pre-vote
            // prevents this.
            Self::RemovedDisrupts => !(raft.ignore_candidates && raft.pre_vote),
            // A configuration that was in flight when the majority was chosen may be active now.
            Self::NoMajority => config.has_spare_servers(),
            // Only a configuration that is activated on append can be overwritten. With pre-vote,
            // its server fails the pre-vote, and so never votes for itself.
            Self::OverwrittenConfig => {
                config.has_spare_servers() && raft.activation == Activation::OnAppend && !raft.pre_vote
            }
            // Unless a leader that receives no replies steps down, its followers reject other
            // candidates.
            Self::SendOnlyLeader | Self::CandidatesIgnored => !raft.step_down,
            // Raft replaces silent leaders, but not leaders that send heartbeats and commit
            // nothing.
            Self::PartlyConnectedLeader => true,
            Self::OldEntriesWait => !raft.noop,
            // With few entries in a message, a long log takes long. More messages in flight help
            // only until one overtakes another.
            Self::FollowersBehind => raft.batch < 16,
            // Clients that try one server after another, with backoff, may need more than half of
            // the time that remains after an election.
            Self::NoRequests => 5 * raft.election.max.0 <= client_retry_time(config).0,
            Self::NoCampaigns
            | Self::SplitVotes
            | Self::LogsBehind
            | Self::VotesUnanswered
            | Self::LearnerRefuses
            // A server with more entries than a candidate campaigns itself, even as a non-voter.
            | Self::EntryOnRemoved
            | Self::LearnerAhead
            | Self::NotCommitted => false,
        }
    }
}

/// The time that a client may need to try every server, since some may be down permanently.
pub(crate) fn client_retry_time(config: &ClusterConfig) -> Micros {
    let workload = &config.store.workload;
    let attempt_us = workload.timeout.0 + (workload.backoff.0 << 5);
    Micros(u64::from(config.servers) * attempt_us)
}

#[cfg(test)]
mod tests {
    use run_format::SavedRun;
    use sim::Step;
    use verify::SystemUnderTest;

    use super::*;

    #[test]
    fn expected_stalls_depend_on_settings() {
        let cluster = |pre_vote, check_quorum, noop| {
            let config = ClusterConfig::new(3, 1);
            config.with_workload(|it| it.timeout = Micros::from_millis(1)).with_raft(|raft| {
                (raft.pre_vote, raft.noop) = (pre_vote, noop);
                (raft.ignore_candidates, raft.step_down) = (check_quorum, check_quorum);
                (raft.batch, raft.election.max) = (16, Micros::from_millis(2_000));
            })
        };
        let excused = |config: &ClusterConfig| -> Vec<StallCause> {
            let is_expected = |stall: &StallCause| stall.expected(config) != StallExcuse::Never;
            ALL.iter().copied().filter(is_expected).collect()
        };
        let robust = || cluster(true, true, true);
        let long_timeout = robust().with_workload(|it| it.timeout = Micros::from_millis(60_000));
        let (partial, removed) = (StallCause::PartlyConnectedLeader, StallCause::RemovedDisrupts);
        let (ignored, send_only) = (StallCause::CandidatesIgnored, StallCause::SendOnlyLeader);
        for (config, stalls) in [
            (robust(), vec![partial]),
            (cluster(false, true, true), vec![StallCause::Disrupted, removed, partial]),
            (cluster(true, false, true), vec![ignored, removed, send_only, partial]),
            (robust().with_raft(|raft| raft.batch = 4), vec![partial, StallCause::FollowersBehind]),
            (cluster(true, true, false), vec![partial, StallCause::OldEntriesWait]),
            (long_timeout, vec![partial, StallCause::NoRequests]),
        ] {
            assert_eq!(excused(&config), stalls);
        }
    }

    #[test]
    fn membership_and_client_stalls_are_expected() {
        let reconfigurable = |activation, pre_vote| {
            let config = ClusterConfig::new(3, 1).with_spare(1);
            config.with_raft(|raft| (raft.activation, raft.pre_vote) = (activation, pre_vote))
        };
        for (config, expected) in [
            (ClusterConfig::new(3, 1), StallExcuse::Never),
            (reconfigurable(Activation::OnAppend, false), StallExcuse::UnhealedFault),
            (reconfigurable(Activation::OnAppend, true), StallExcuse::Never),
            (reconfigurable(Activation::OnApply, false), StallExcuse::Never),
        ] {
            assert_eq!(StallCause::OverwrittenConfig.expected(&config), expected);
            let changes = if config.has_spare_servers() {
                StallExcuse::UnhealedFault
            } else {
                StallExcuse::Never
            };
            assert_eq!(StallCause::NoMajority.expected(&config), changes);
            assert_eq!(StallCause::EntryOnRemoved.expected(&config), StallExcuse::Never);
            assert_eq!(StallCause::LearnerAhead.expected(&config), StallExcuse::Never);
        }
        for (sessions, reads, expected) in [
            (false, ReadMode::Lease, StallExcuse::Always),
            (false, ReadMode::Log, StallExcuse::UnhealedFault),
            (true, ReadMode::Lease, StallExcuse::UnhealedFault),
        ] {
            let config = ClusterConfig::new(3, 1).with_workload(|workload| {
                (workload.sessions, workload.reads) = (sessions, reads);
                workload.timeout = Micros::from_millis(60_000);
            });
            assert_eq!(StallCause::NoRequests.expected(&config), expected, "{sessions} {reads:?}");
        }
    }

    #[test]
    fn causes_have_unique_descriptions() {
        assert_eq!(ALL.len(), CAUSES.len());
        for (index, (stall, description)) in ALL.iter().zip(CAUSES).enumerate() {
            assert_eq!(*stall as usize, index);
            assert!(!description.description.ends_with('.') && !description.source.is_empty());
            assert!(CAUSES[..index].iter().all(|other| other.name != description.name));
        }
    }

    #[test]
    fn overwritten_configuration_may_stall_forever_after_disk_loss() {
        let config = ClusterConfig::new(4, 0).with_spare(1).to_run();
        let mut world = World::<Cluster>::new(config, SavedRun::new("raft").setup());
        assert_eq!(StallCause::OverwrittenConfig.expected_in(&world), StallExcuse::UnhealedFault);
        for command in ["start s1", "wipe s1"] {
            let choice = Cluster::choice(&world, command).unwrap();
            world.apply(&Step { at: Micros(0), choice }, &mut Vec::new()).unwrap();
        }
        assert_eq!(StallCause::OverwrittenConfig.expected_in(&world), StallExcuse::Always);
        assert_eq!(StallCause::Disrupted.expected_in(&world), StallExcuse::DisruptiveServer);
    }
}
