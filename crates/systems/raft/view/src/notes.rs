//! Converts Raft's notes (a server's records of what it did) to codes and fields, for the event log
//! sentences in `notes.txt`. Codes and field names are stored in traces, and cannot change.

use raft::{
    Activation, AppendRefusal, CampaignReason, ChangeError, ChangeRefusal, IgnoreReason, Index,
    NoCampaignReason, Note, Position, TransferRefusal, VoteRefusal,
};
use system_api::{Config, Data, Datum, NoteData, data};
use view_model::MarkKind;

use crate::admin::{change_command, change_error};
use crate::has_raft::HasRaft;

/// The sentences of Raft's notes: a file for [`Sentences::files`](system_api::Sentences::files).
pub const SENTENCES: &str = include_str!("notes.txt");

/// The kind of mark that a note gets on the timeline, if any.
#[expect(clippy::wildcard_enum_match_arm, reason = "few notes have a mark")]
pub const fn mark(note: &Note) -> Option<MarkKind> {
    match note {
        Note::WonElection { .. }
        | Note::SteppedDown { .. }
        | Note::Campaigned { .. }
        | Note::LostQuorum { .. }
        | Note::LeftCluster { .. }
        | Note::ForcedNewCluster { .. }
        | Note::NeededForElection { .. } => Some(MarkKind::Role),
        Note::Committed { .. } => Some(MarkKind::Commit),
        _ => None,
    }
}

/// A note as data.
pub fn note<T: HasRaft>(config: &Config, note: &Note) -> NoteData {
    let (code, fields, context) = parts(config, T::raft_config(config), note);
    NoteData { code, fields, context, ..NoteData::default() }
}

/// A note's code, its trace fields, and the extra fields that only its sentence needs.
type Parts = (&'static str, Data, Data);

fn position(at: Position) -> Data {
    data! { term: at.term.0, index: at.index.0 }
}

/// Describes a range of entries: `entries 3 to 5`.
fn entry_range(after: Index, count: u64) -> String {
    let (first, last) = (after.0 + 1, after.0 + count);
    if count == 1 { format!("entry {first}") } else { format!("entries {first} to {last}") }
}

#[expect(clippy::too_many_lines, reason = "a row for each note")]
fn parts(config: &Config, raft: &raft::Config, note: &Note) -> Parts {
    let (code, fields) = match *note {
        Note::Started { term, last } => ("started", data! { term: term.0, last: position(last) }),
        Note::AdoptedTerm { term, from } => ("adopted_term", data! { term: term.0, from: from }),
        Note::SteppedDown { term, was_leader, from } => {
            ("stepped_down", data! { term: term.0, led: was_leader, from: from })
        }
        Note::Campaigned { term, last, reason } => {
            let context = data! { because: campaign_reason(reason) };
            return ("campaigned", data! { term: term.0, last: position(last) }, context);
        }
        Note::PreCampaigned { term, last, reason } => {
            let context = match reason {
                CampaignReason::Leaving | CampaignReason::Needed => {
                    data! { because: campaign_reason(reason) }
                }
                CampaignReason::TimedOut
                | CampaignReason::WonPreVote
                | CampaignReason::Transfer => Data::new(),
            };
            return ("pre_campaigned", data! { term: term.0, last: position(last) }, context);
        }
        Note::GrantedPreVote { candidate, term } => {
            ("would_grant_vote", data! { candidate: candidate, term: term.0 })
        }
        Note::CountedPreVote { voter, term, have, need } => {
            ("counted_pre_vote", data! { voter: voter, term: term.0, have: have, need: need })
        }
        Note::SkippedCampaign { reason } => {
            ("abstained", data! { just_started: reason == NoCampaignReason::RecentRestart })
        }
        Note::IgnoredCandidate { candidate, leader } => {
            ("ignored_candidate", data! { candidate: candidate, leader: leader })
        }
        Note::LostQuorum { term, have, need } => {
            ("lost_quorum", data! { term: term.0, have: have, need: need })
        }
        Note::GrantedVote { candidate, term } => {
            ("granted_vote", data! { candidate: candidate, term: term.0 })
        }
        Note::RefusedVote { candidate, term, reason } => (
            "refused_vote",
            data! { candidate: candidate, term: term.0, why: refused_vote(reason) },
        ),
        Note::CountedVote { voter, term, have, need } => {
            ("counted_vote", data! { voter: voter, term: term.0, have: have, need: need })
        }
        Note::VoteDenied { voter, term } => ("heard_refusal", data! { voter: voter, term: term.0 }),
        Note::WonElection { term, voters, servers } => {
            ("won", data! { term: term.0, voters: voters, servers: servers })
        }
        Note::Appended { at, noop } => ("appended", data! { at: position(at), noop: noop }),
        Note::Sent { to, after, entries } => {
            let context = data! { entry_range: entry_range(after, entries) };
            return ("sent_entries", data! { to: to, after: after.0, entries: entries }, context);
        }
        Note::Heartbeat { term } => ("spoke_to_all", data! { term: term.0 }),
        Note::Stored { leader, kept, added, dropped_from } => {
            let dropped_from = dropped_from.map(|index| index.0);
            let fields = data! {
                leader: leader, kept: kept.0, added: added, dropped_from: dropped_from,
            };
            return ("stored", fields, data! { entry_range: entry_range(kept, added) });
        }
        Note::AlreadyStored { leader, matched } => {
            ("had_all", data! { leader: leader, matched: matched.0 })
        }
        Note::RefusedAppend { leader, term, reason } => {
            ("refused_append", data! { leader: leader, term: term.0, why: refused_append(reason) })
        }
        Note::Matched { follower, matched } => {
            ("matched", data! { follower: follower, matched: matched.0 })
        }
        Note::Pipelined { follower } => ("pipelined", data! { follower: follower }),
        Note::LoweredNextIndex { follower, probed, next } => {
            let fields = data! { follower: follower, probed: probed.0, next: next.0 };
            return ("backed_up", fields, data! { window: raft.inflight, skips: raft.skips_terms });
        }
        Note::IgnoredReply { from, reason } => {
            let reason = match reason {
                IgnoreReason::OldTerm => "old_term",
                IgnoreReason::Stale => "stale",
                IgnoreReason::BeyondLog => "beyond",
                IgnoreReason::NotMember => "no_member",
                IgnoreReason::NonVoter => "no_vote",
            };
            ("ignored_reply", data! { from: from, why: reason })
        }
        Note::OwnEntriesDurable { index } => ("own_entries_durable", data! { index: index.0 }),
        Note::Committed { at, replicas, servers } => {
            ("committed", data! { at: position(at), copies: replicas, servers: servers })
        }
        Note::NotCommitted { at, replicas, term } => {
            ("not_committed", data! { at: position(at), copies: replicas, term: term.0 })
        }
        Note::LearnedCommit { index } => ("learned_commit", data! { index: index.0 }),
        Note::RestoredCommit { index } => ("recalled_commit", data! { index: index.0 }),
        Note::SavedSnapshot { last, start } => {
            let fields = data! { last: position(last), start: start.0 };
            return ("saved_snapshot", fields, data! { next: start.0 + 1 });
        }
        Note::SentSnapshot { to, last } => {
            ("sent_snapshot", data! { to: to, last: position(last) })
        }
        Note::InstalledSnapshot { leader, last, dropped } => {
            ("installed_snapshot", data! { leader: leader, last: position(last), dropped: dropped })
        }
        Note::KeptLog { leader, last } => {
            ("kept_log", data! { leader: leader, last: position(last) })
        }
        Note::AppendedConfiguration { at, joint } => {
            ("appended_configuration", data! { at: position(at), joint: joint })
        }
        Note::ConfigurationActivated { joint, voters, learners } => {
            let learner_names = config.roster.names(learners.iter());
            let learners_text = if learners.is_empty() {
                String::new()
            } else {
                format!(" and learners {learner_names}")
            };
            let is_active_on_append = raft.activation == Activation::OnAppend;
            let context = data! { learners_text: learners_text, at_once: is_active_on_append };
            return ("configuration_in_force", data! { joint: joint, voters: voters }, context);
        }
        Note::RefusedChange { change, reason } => {
            let (reason, context) = refused_change(reason);
            let fields = data! { change: change_command(config, change), why: reason };
            return ("refused_change", fields, context);
        }
        Note::LeftCluster { term } => ("left_cluster", data! { term: term.0 }),
        Note::NeededForElection { candidate } => ("needed", data! { candidate: candidate }),
        Note::ForcedNewCluster { at } => ("forced_new_cluster", data! { at: position(at) }),
        Note::RequestedReadIndex { leader } => ("asked_read_index", data! { leader: leader }),
        Note::StartedRound { round } => ("began_round", data! { round: round }),
        Note::ReadReady { requester, index } => {
            ("read_ready", data! { asker: requester, index: index.0 })
        }
        Note::Transferring { to } => ("transferring", data! { to: to }),
        Note::SentTimeoutNow { to } => ("sent_timeout_now", data! { to: to }),
        Note::ReceivedTimeoutNow { leader, term } => {
            ("told_to_campaign", data! { leader: leader, term: term.0 })
        }
        Note::TransferAborted { to } => ("transfer_aborted", data! { to: to }),
        Note::RefusedTransfer { to, reason } => {
            let reason = match reason {
                TransferRefusal::NotLeader => "not_leader",
                TransferRefusal::TargetIsLeader => "itself",
                TransferRefusal::InProgress => "under_way",
                TransferRefusal::NonVoter => "no_voter",
            };
            ("refused_transfer", data! { to: to, why: reason })
        }
        Note::NotLeading { leader } => ("not_leading", data! { leader: leader }),
    };
    (code, fields, Data::new())
}

const fn campaign_reason(reason: CampaignReason) -> &'static str {
    match reason {
        CampaignReason::TimedOut => "Its election timeout expired. Raft §5.2",
        CampaignReason::Leaving => {
            "The change that removes it may not be committed yet, and others may lack that entry. Raft thesis §4.2.2"
        }
        CampaignReason::Needed => {
            "It is not a voter in its own configuration, but a candidate that needs its vote lacks its entries. Raft thesis §4.2.2"
        }
        CampaignReason::WonPreVote => "A majority granted its PreVote. Raft thesis §9.6",
        CampaignReason::Transfer => "The leader sent it TimeoutNow. Raft thesis §3.10",
    }
}

fn refused_vote(reason: VoteRefusal) -> Datum {
    match reason {
        VoteRefusal::OldTerm => "old_term".into(),
        VoteRefusal::Learner => "learner".into(),
        VoteRefusal::LeaderActive => "hears_leader".into(),
        VoteRefusal::VotedFor(other) => data! { voted_for: other }.into(),
        VoteRefusal::LogBehind { voter_last, candidate_last } => {
            data! { log_behind: data! { own: position(voter_last), theirs: position(candidate_last) } }.into()
        }
    }
}

fn refused_append(reason: AppendRefusal) -> Datum {
    match reason {
        AppendRefusal::OldTerm => "old_term".into(),
        AppendRefusal::ReceiverIsLeader => "leads".into(),
        AppendRefusal::NoMatch { previous, local_term } => {
            let own_term = local_term.map(|term| term.0);
            data! { no_match: data! { previous: position(previous), own_term: own_term } }.into()
        }
    }
}

/// The code of a rejection, and the extra fields for its sentence.
fn refused_change(reason: ChangeRefusal) -> (&'static str, Data) {
    let name = match reason {
        ChangeRefusal::NotLeader => "not_leader",
        ChangeRefusal::Transferring => "transferring",
        ChangeRefusal::Pending => "pending",
        ChangeRefusal::NoCommitInTerm => "no_own_commit",
        ChangeRefusal::LearnerBehind => "learner_behind",
        ChangeRefusal::Invalid(reason) => {
            let name = match reason {
                ChangeError::Joint => "joint",
                ChangeError::Unchanged => "already",
                ChangeError::NotMember => "no_member",
                ChangeError::NoVoters => "no_voters",
            };
            return (name, data! { reason_text: change_error(reason) });
        }
    };
    (name, Data::new())
}
