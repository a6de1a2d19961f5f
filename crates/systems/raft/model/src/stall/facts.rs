//! Observations of a healthy majority that commits nothing new, and the cause that they show.
//! Servers that are not in this majority are called *outside* servers.

use super::StallCause as Cause;

/// The leadership of a majority.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Leadership {
    /// No leader, or none that has led for the longest election timeout.
    Leaderless,
    /// The leader is part of the majority.
    Inside {
        /// Whether its no-op or a new client entry has been pending for the maximum election
        /// timeout.
        has_overdue_entry: bool,
        /// Whether the match index of a follower in the majority advanced within that time.
        is_replicating: bool,
        /// Whether it has uncommitted entries of earlier terms.
        has_old_term_entries: bool,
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
    /// The majority's leader at the end.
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
    pub stranded_entry: Option<Cause>,
    /// Whether the outside leader that a server recently followed had quorum contact, if there was
    /// one.
    pub followed: Option<bool>,
    /// Whether the majority followed an outside leader for half of the time.
    pub led_outside: bool,
    /// The cause, if an inside leader had no new requests for half of the time.
    pub idle: Option<Cause>,
}

impl StallFacts {
    /// The cause that these facts show.
    pub const fn stall(self) -> Cause {
        match self.leadership {
            _ if !self.is_quorum => Cause::NoMajority,
            Leadership::Inside { has_overdue_entry: true, is_replicating: true, .. } => {
                Cause::FollowersBehind
            }
            Leadership::Inside { has_overdue_entry: true, .. } => Cause::NotCommitted,
            Leadership::Inside { has_old_term_entries: true, .. } => Cause::OldEntriesWait,
            Leadership::Inside { .. } => Cause::NoRequests,
            Leadership::Outside { has_quorum_contact: false } => Cause::SendOnlyLeader,
            Leadership::Outside { has_quorum_contact: true } => Cause::PartlyConnectedLeader,
            Leadership::Leaderless => self.leaderless_cause(),
        }
    }

    const fn leaderless_cause(self) -> Cause {
        let Self { already_voted, log_behind, leader_active, disruptions, .. } = self;
        match self.followed {
            _ if let Some(cause) = self.stranded_entry => cause,
            Some(false) if self.led_outside => Cause::SendOnlyLeader,
            Some(true) if self.led_outside => Cause::PartlyConnectedLeader,
            // Each disruption restarts the election. A removed server outside counts as any other.
            _ if disruptions > 1 && self.removed_disruptions <= disruptions => Cause::Disrupted,
            _ if self.removed_disruptions > 1 => Cause::RemovedDisrupts,
            Some(false) => Cause::SendOnlyLeader,
            Some(true) => Cause::PartlyConnectedLeader,
            None if let Some(cause) = self.idle => cause,
            None if self.campaigns == 0 => Cause::NoCampaigns,
            None if leader_active + already_voted + log_behind < 2 * self.overwritten_config => {
                Cause::OverwrittenConfig
            }
            None if self.learner_refusals > 0 => Cause::LearnerRefuses,
            None if leader_active > already_voted + log_behind => Cause::CandidatesIgnored,
            None if log_behind > already_voted => Cause::LogsBehind,
            None if already_voted > 0 => Cause::SplitVotes,
            None => Cause::VotesUnanswered,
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
    fn classifies_stall_causes() {
        let refusals = |already_voted, log_behind, leader_active| StallFacts {
            already_voted,
            log_behind,
            leader_active,
            ..BASELINE
        };
        let disrupted = |disruptions, removed_disruptions, facts| StallFacts {
            disruptions,
            removed_disruptions,
            ..facts
        };
        let followed = |has_contact, facts| StallFacts { followed: Some(has_contact), ..facts };
        let led = |leadership| StallFacts { leadership, ..disrupted(5, 0, refusals(5, 5, 5)) };
        let inside = |has_overdue_entry, is_replicating, has_old_term_entries| {
            led(Leadership::Inside { has_overdue_entry, is_replicating, has_old_term_entries })
        };
        let (split, idle) = (refusals(3, 0, 0), Some(Cause::NoRequests));
        let stranded_entry = Some(Cause::LearnerAhead);
        let led_outside = StallFacts { led_outside: true, ..BASELINE };
        for (facts, stall) in [
            (StallFacts { campaigns: 0, ..BASELINE }, Cause::NoCampaigns),
            (BASELINE, Cause::VotesUnanswered),
            (StallFacts { is_quorum: false, ..disrupted(5, 9, BASELINE) }, Cause::NoMajority),
            (refusals(3, 2, 0), Cause::SplitVotes),
            (refusals(2, 3, 0), Cause::LogsBehind),
            (refusals(2, 3, 6), Cause::CandidatesIgnored),
            // A single higher term from outside only starts the first of many elections.
            (disrupted(1, 0, split), Cause::SplitVotes),
            (disrupted(2, 0, refusals(3, 0, 6)), Cause::Disrupted),
            (StallFacts { stranded_entry, ..refusals(0, 3, 0) }, Cause::LearnerAhead),
            (followed(false, split), Cause::SendOnlyLeader),
            (followed(true, split), Cause::PartlyConnectedLeader),
            (followed(true, disrupted(2, 0, split)), Cause::Disrupted),
            (followed(true, disrupted(2, 0, led_outside)), Cause::PartlyConnectedLeader),
            (StallFacts { idle, ..refusals(0, 0, 9) }, Cause::NoRequests),
            (StallFacts { idle, ..disrupted(0, 3, BASELINE) }, Cause::RemovedDisrupts),
            (disrupted(2, 3, split), Cause::RemovedDisrupts),
            (disrupted(2, 2, split), Cause::Disrupted),
            (StallFacts { overwritten_config: 6, ..refusals(9, 2, 0) }, Cause::OverwrittenConfig),
            (StallFacts { overwritten_config: 6, ..refusals(9, 3, 0) }, Cause::SplitVotes),
            (StallFacts { learner_refusals: 1, ..refusals(3, 0, 6) }, Cause::LearnerRefuses),
            (led(Leadership::Outside { has_quorum_contact: false }), Cause::SendOnlyLeader),
            (led(Leadership::Outside { has_quorum_contact: true }), Cause::PartlyConnectedLeader),
            (inside(false, false, false), Cause::NoRequests),
            (inside(false, true, true), Cause::OldEntriesWait),
            (inside(true, true, true), Cause::FollowersBehind),
            (inside(true, false, true), Cause::NotCommitted),
            (inside(true, false, false), Cause::NotCommitted),
        ] {
            assert_eq!(facts.stall(), stall, "{facts:?}");
        }
    }
}
