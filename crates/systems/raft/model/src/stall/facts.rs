//! Observations of a healthy majority that commits nothing new, and the cause that they show.

use super::StallCause;

/// The leadership of a majority.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Leadership {
    /// No leader, or none that has led for the longest election timeout.
    Leaderless,
    /// The leader is part of the majority.
    Inside {
        /// Whether its no-op or a new client entry has been pending for the maximum election
        /// timeout.
        has_new: bool,
        /// Whether the match index of a follower in the majority advanced within that time.
        is_replicating: bool,
        /// True if it has uncommitted entries of earlier terms.
        has_old: bool,
    },
    /// The leader is outside the majority.
    Outside {
        /// Whether it receives replies from a quorum.
        has_quorum_contact: bool,
    },
}

/// Observations of a majority while it was healthy.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct StallFacts {
    /// Whether it is a quorum at the end, in the configuration of its most up-to-date server.
    pub is_quorum: bool,
    /// Its leader at the end.
    pub leadership: Leadership,
    /// Number of elections and pre-votes that its servers began.
    pub campaigns: u64,
    /// Votes refused within the majority because the voter had already voted.
    pub already_voted: u64,
    /// Votes refused within the majority because the candidate's log was behind.
    pub log_behind: u64,
    /// Votes refused or ignored within the majority because the voter had an active leader.
    pub leader_active: u64,
    /// Higher terms adopted from outside servers; 0 if the majority was leaderless but undisturbed
    /// for half of the time.
    pub disruptions: u64,
    /// Votes refused within the majority because the voter considered itself a learner.
    pub learner_refusals: u64,
    /// Like `disruptions`, for terms from servers that are no longer members.
    pub removed_disruptions: u64,
    /// Votes refused within the majority because the voter had voted for itself, in a configuration
    /// that excludes the candidate, although its log was not ahead.
    pub overwritten_config: u64,
    /// The cause, if only servers that cannot campaign have the last entry.
    pub stranded_entry: Option<StallCause>,
    /// Whether the outside leader that a server recently followed had quorum contact, if there was
    /// one.
    pub followed: Option<bool>,
    /// Whether the majority followed an outside leader for half of the time.
    pub led_outside: bool,
    /// The cause, if an inside leader had no new requests for half of the time.
    pub idle: Option<StallCause>,
}

impl StallFacts {
    /// The cause that these facts show.
    pub const fn stall(self) -> StallCause {
        let Self {
            is_quorum,
            leadership,
            campaigns,
            already_voted,
            log_behind,
            leader_active,
            disruptions,
            learner_refusals,
            removed_disruptions,
            overwritten_config,
            stranded_entry,
            followed,
            led_outside,
            idle,
        } = self;
        match leadership {
            _ if !is_quorum => StallCause::NoMajority,
            Leadership::Inside { has_new: true, is_replicating: true, .. } => {
                StallCause::FollowersBehind
            }
            Leadership::Inside { has_new: true, .. } => StallCause::NotCommitted,
            Leadership::Inside { has_old: true, .. } => StallCause::OldEntriesWait,
            Leadership::Inside { .. } => StallCause::NoRequests,
            Leadership::Outside { has_quorum_contact: false } => StallCause::SendOnlyLeader,
            Leadership::Outside { has_quorum_contact: true } => StallCause::PartlyConnectedLeader,
            Leadership::Leaderless if let Some(stall) = stranded_entry => stall,
            Leadership::Leaderless if led_outside && matches!(followed, Some(false)) => {
                StallCause::SendOnlyLeader
            }
            Leadership::Leaderless if led_outside && matches!(followed, Some(true)) => {
                StallCause::PartlyConnectedLeader
            }
            // Each disruption restarts the election. A removed server outside counts as any other.
            Leadership::Leaderless if disruptions > 1 && removed_disruptions <= disruptions => {
                StallCause::Disrupted
            }
            Leadership::Leaderless if removed_disruptions > 1 => StallCause::RemovedDisrupts,
            Leadership::Leaderless if disruptions > 1 => StallCause::Disrupted,
            Leadership::Leaderless if matches!(followed, Some(false)) => StallCause::SendOnlyLeader,
            Leadership::Leaderless if matches!(followed, Some(true)) => {
                StallCause::PartlyConnectedLeader
            }
            Leadership::Leaderless if let Some(stall) = idle => stall,
            Leadership::Leaderless if campaigns == 0 => StallCause::NobodyCampaigns,
            Leadership::Leaderless
                if leader_active + already_voted + log_behind < 2 * overwritten_config =>
            {
                StallCause::Overruled
            }
            Leadership::Leaderless if learner_refusals > 0 => StallCause::LearnerRefuses,
            Leadership::Leaderless if leader_active > already_voted + log_behind => {
                StallCause::CandidatesIgnored
            }
            Leadership::Leaderless if log_behind > already_voted => StallCause::LogsBehind,
            Leadership::Leaderless if already_voted > 0 => StallCause::VotesSplit,
            Leadership::Leaderless => StallCause::VotesUnanswered,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const BASELINE: StallFacts = StallFacts {
        is_quorum: true,
        leadership: Leadership::Leaderless,
        campaigns: 9,
        already_voted: 0,
        log_behind: 0,
        leader_active: 0,
        disruptions: 0,
        learner_refusals: 0,
        removed_disruptions: 0,
        overwritten_config: 0,
        stranded_entry: None,
        followed: None,
        led_outside: false,
        idle: None,
    };

    #[test]
    fn facts_determine_stall_cause() {
        let inside = |has_new, is_replicating, has_old| Leadership::Inside {
            has_new,
            is_replicating,
            has_old,
        };
        let with_leader = |leadership| StallFacts {
            leadership,
            already_voted: 5,
            log_behind: 5,
            leader_active: 5,
            disruptions: 5,
            ..BASELINE
        };
        for (facts, stall) in [
            (StallFacts { campaigns: 0, ..BASELINE }, StallCause::NobodyCampaigns),
            (BASELINE, StallCause::VotesUnanswered),
            (
                StallFacts { is_quorum: false, disruptions: 5, removed_disruptions: 9, ..BASELINE },
                StallCause::NoMajority,
            ),
            (StallFacts { already_voted: 3, log_behind: 2, ..BASELINE }, StallCause::VotesSplit),
            (StallFacts { already_voted: 2, log_behind: 3, ..BASELINE }, StallCause::LogsBehind),
            (
                StallFacts { already_voted: 2, log_behind: 3, leader_active: 6, ..BASELINE },
                StallCause::CandidatesIgnored,
            ),
            // A single later term from outside only starts the first of many elections.
            (StallFacts { already_voted: 3, disruptions: 1, ..BASELINE }, StallCause::VotesSplit),
            (
                StallFacts { already_voted: 3, leader_active: 6, disruptions: 2, ..BASELINE },
                StallCause::Disrupted,
            ),
            (
                StallFacts {
                    log_behind: 3,
                    stranded_entry: Some(StallCause::LearnerAhead),
                    ..BASELINE
                },
                StallCause::LearnerAhead,
            ),
            (
                StallFacts { already_voted: 3, followed: Some(false), ..BASELINE },
                StallCause::SendOnlyLeader,
            ),
            (
                StallFacts { already_voted: 3, followed: Some(true), ..BASELINE },
                StallCause::PartlyConnectedLeader,
            ),
            (
                StallFacts { already_voted: 3, followed: Some(true), disruptions: 2, ..BASELINE },
                StallCause::Disrupted,
            ),
            (
                StallFacts { followed: Some(true), disruptions: 2, led_outside: true, ..BASELINE },
                StallCause::PartlyConnectedLeader,
            ),
            (
                StallFacts { leader_active: 9, idle: Some(StallCause::NoRequests), ..BASELINE },
                StallCause::NoRequests,
            ),
            (
                StallFacts {
                    removed_disruptions: 3,
                    idle: Some(StallCause::NoRequests),
                    ..BASELINE
                },
                StallCause::RemovedDisrupts,
            ),
            (
                StallFacts { already_voted: 3, disruptions: 2, removed_disruptions: 3, ..BASELINE },
                StallCause::RemovedDisrupts,
            ),
            (
                StallFacts { already_voted: 3, disruptions: 2, removed_disruptions: 2, ..BASELINE },
                StallCause::Disrupted,
            ),
            (
                StallFacts { already_voted: 9, log_behind: 2, overwritten_config: 6, ..BASELINE },
                StallCause::Overruled,
            ),
            (
                StallFacts { already_voted: 9, log_behind: 3, overwritten_config: 6, ..BASELINE },
                StallCause::VotesSplit,
            ),
            (
                StallFacts { already_voted: 3, leader_active: 6, learner_refusals: 1, ..BASELINE },
                StallCause::LearnerRefuses,
            ),
            (
                with_leader(Leadership::Outside { has_quorum_contact: false }),
                StallCause::SendOnlyLeader,
            ),
            (
                with_leader(Leadership::Outside { has_quorum_contact: true }),
                StallCause::PartlyConnectedLeader,
            ),
            (with_leader(inside(false, false, false)), StallCause::NoRequests),
            (with_leader(inside(false, true, true)), StallCause::OldEntriesWait),
            (with_leader(inside(true, true, true)), StallCause::FollowersBehind),
            (with_leader(inside(true, false, true)), StallCause::NotCommitted),
            (with_leader(inside(true, false, false)), StallCause::NotCommitted),
        ] {
            assert_eq!(facts.stall(), stall, "{facts:?}");
        }
    }
}
