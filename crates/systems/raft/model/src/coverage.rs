//! Coverage goals: rare states that fuzzing should reach at least once. A campaign that never
//! reaches a state shows nothing about it.

#![expect(clippy::wildcard_enum_match_arm, reason = "only a few notes matter here")]

use kv_server::{Answer, ClientNote, Note, Output, ReadMode, ServerNote};
use protocol::{NodeId, NodeSet, SortedMap, SortedSet};
use raft::{AppendRefusal, IgnoreReason, Note as RaftNote, Term, VoteRefusal};
use sim::{Choice, Event, Fault, LossReason, World};
use system_api::{Cluster, Node};

use crate::system::{RaftKv, server, servers};

/// Declares the coverage goals with their names.
macro_rules! goals {
    ($($goal:ident: $name:literal,)*) => {
        /// A state that fuzzing should reach.
        #[expect(missing_docs, reason = "each goal has a descriptive name")]
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub enum CoverageGoal { $($goal,)* }

        /// The names of all coverage goals, in the order of [`CoverageGoal`].
        pub const NAMES: &[&str] = &[$($name,)*];
    };
}

goals! {
    Elected: "leader elected",
    TwoCandidates: "two candidates in one term",
    SplitVote: "split vote",
    Deposed: "leader deposed",
    TwoLeaders: "two servers act as leader",
    VoteLogBehind: "vote refused: log behind",
    AlreadyVoted: "vote refused: voted for another",
    PreVoteStarted: "pre-vote started",
    PreVoteWon: "pre-vote won",
    PreVoteLeaderActive: "pre-vote refused: has a leader",
    CandidateIgnored: "candidate ignored: has a leader",
    LostQuorum: "leader steps down without a quorum",
    AppendRefused: "append refused",
    NextIndexLowered: "nextIndex lowered",
    Pipelined: "pipelining started",
    ConflictTruncated: "conflicting entries truncated",
    DuplicateEntries: "duplicate entries ignored",
    OldTermReply: "old-term reply ignored",
    ReorderedReply: "reordered reply ignored",
    Committed: "entry committed",
    OldTermUncommitted: "entry of an earlier term not committed",
    SingleNodeCommit: "cluster of one committed",
    Answered: "client answered",
    InDoubt: "client in doubt",
    Refused: "client rejected by every server",
    Redirected: "client redirected",
    Registered: "client has a session",
    Deduplicated: "retry deduplicated",
    SessionExpired: "session expired",
    LostUnsynced: "unsynced entry lost in a power failure",
    CrashWithSends: "crash with sends waiting for the disk",
    Restarted: "server restarted",
    DiskLost: "disk lost",
    AllDown: "all servers down",
    MembershipChanged: "single-server membership change",
    Joint: "joint consensus",
    LeftCluster: "removed leader steps down",
    NonVoterNeeded: "non-voter needed for an election",
    ChangeRefused: "membership change rejected",
    Transferred: "TimeoutNow sent",
    TransferAborted: "transfer aborted",
    Installed: "snapshot installed",
    KeptLog: "log retained after a snapshot",
    ReadByIndex: "read by read index",
    ReadByLease: "read by lease",
    LostAtRandom: "message lost at random",
    LostOnCutLink: "message lost on a cut link",
    LostAtDownNode: "message lost at a server that is down",
}

impl CoverageGoal {
    /// The goal's name in reports.
    pub const fn name(self) -> &'static str {
        NAMES[self as usize]
    }
}

/// State that is needed to recognise goals that span several steps.
#[derive(Clone, Debug, Default)]
pub struct CoverageTracker {
    candidates: SortedMap<Term, NodeSet>,
    won: SortedSet<Term>,
}

/// Reports the goals that can only be detected before this choice changes the world.
pub fn observe_before(
    world: &World<Cluster>,
    choice: &Choice<Node>,
    report: &mut dyn FnMut(CoverageGoal),
) {
    let Choice::Fault(fault) = choice else { return };
    match &**fault {
        Fault::PowerLoss(node) => {
            let on_disk = || raft_view::disk::<RaftKv>(world, *node);
            if server(world, *node).is_some_and(|server| *server.raft().log() != on_disk().log) {
                report(CoverageGoal::LostUnsynced);
            }
        }
        Fault::LoseDisk(_) => report(CoverageGoal::DiskLost),
        Fault::Crash(node)
            if world.host(*node).is_some_and(|host| host.pending_send_count() > 0) =>
        {
            report(CoverageGoal::CrashWithSends);
        }
        _ => {}
    }
}

/// The coverage goal that a note of the store or of a client shows.
const fn store_goal(note: &Note) -> Option<CoverageGoal> {
    Some(match note {
        Note::Client(ClientNote::Redirected { .. }) => CoverageGoal::Redirected,
        Note::Client(ClientNote::Registered { .. }) => CoverageGoal::Registered,
        Note::Server(ServerNote::Filtered { answer, .. }) => match answer {
            Answer::NoSession => CoverageGoal::SessionExpired,
            Answer::Superseded => return None,
            _ => CoverageGoal::Deduplicated,
        },
        Note::Server(ServerNote::Read { mode: ReadMode::ReadIndex, .. }) => {
            CoverageGoal::ReadByIndex
        }
        Note::Server(ServerNote::Read { mode: ReadMode::Lease, .. }) => CoverageGoal::ReadByLease,
        _ => return None,
    })
}

impl CoverageTracker {
    /// Reports the goals that a step has reached.
    pub fn observe(
        &mut self,
        world: &World<Cluster>,
        events: &[Event<Node>],
        report: &mut dyn FnMut(CoverageGoal),
    ) {
        for event in events {
            match event {
                Event::Note { node, note } => match note.get() {
                    Note::Raft(note) => self.observe_raft(world, *node, *note, report),
                    note => store_goal(note).into_iter().for_each(&mut *report),
                },
                Event::Output { output, .. } => match output.get() {
                    Output::Answered { .. } => report(CoverageGoal::Answered),
                    Output::Unknown { .. } => report(CoverageGoal::InDoubt),
                    Output::Failed { .. } => report(CoverageGoal::Refused),
                    Output::Applied { .. } | Output::Invoked(_) => {}
                },
                Event::Started(node) if world.host(*node).is_some_and(|host| host.boots > 1) => {
                    report(CoverageGoal::Restarted);
                }
                Event::Stopped(_) if servers(world).next().is_none() => {
                    report(CoverageGoal::AllDown);
                }
                Event::Lost { reason: LossReason::Random, .. } => {
                    report(CoverageGoal::LostAtRandom);
                }
                Event::Lost { reason: LossReason::Cut, .. } => report(CoverageGoal::LostOnCutLink),
                Event::Lost { reason: LossReason::Down, .. } => {
                    report(CoverageGoal::LostAtDownNode);
                }
                _ => {}
            }
        }
    }

    fn observe_raft(
        &mut self,
        world: &World<Cluster>,
        node: NodeId,
        note: RaftNote,
        report: &mut dyn FnMut(CoverageGoal),
    ) {
        let goal = match note {
            RaftNote::WonElection { term, .. } => {
                self.won.insert(term, ());
                report(CoverageGoal::Elected);
                if servers(world).filter(|(_, server)| server.raft().is_leader()).count() < 2 {
                    return;
                }
                CoverageGoal::TwoLeaders
            }
            RaftNote::Campaigned { term, .. } => return self.on_campaign(node, term, report),
            RaftNote::SteppedDown { was_leader: true, .. } => CoverageGoal::Deposed,
            RaftNote::RefusedAppend { reason: AppendRefusal::NoMatch { .. }, .. } => {
                CoverageGoal::AppendRefused
            }
            RaftNote::RefusedVote { reason: VoteRefusal::LogBehind { .. }, .. } => {
                CoverageGoal::VoteLogBehind
            }
            RaftNote::RefusedVote { reason: VoteRefusal::VotedFor(_), .. } => {
                CoverageGoal::AlreadyVoted
            }
            RaftNote::PreCampaigned { .. } => CoverageGoal::PreVoteStarted,
            RaftNote::CountedPreVote { have, need, .. } if have == need => CoverageGoal::PreVoteWon,
            RaftNote::RefusedVote { reason: VoteRefusal::LeaderActive, .. } => {
                CoverageGoal::PreVoteLeaderActive
            }
            RaftNote::IgnoredCandidate { .. } => CoverageGoal::CandidateIgnored,
            RaftNote::LostQuorum { .. } => CoverageGoal::LostQuorum,
            RaftNote::Pipelined { .. } => CoverageGoal::Pipelined,
            RaftNote::LoweredNextIndex { .. } => CoverageGoal::NextIndexLowered,
            RaftNote::Stored { dropped_from: Some(_), .. } => CoverageGoal::ConflictTruncated,
            RaftNote::AlreadyStored { .. } => CoverageGoal::DuplicateEntries,
            RaftNote::IgnoredReply { reason: IgnoreReason::OldTerm, .. } => {
                CoverageGoal::OldTermReply
            }
            RaftNote::IgnoredReply { reason: IgnoreReason::Stale, .. } => {
                CoverageGoal::ReorderedReply
            }
            RaftNote::Committed { .. } if world.config().roster.servers().count() == 1 => {
                report(CoverageGoal::Committed);
                CoverageGoal::SingleNodeCommit
            }
            RaftNote::Committed { .. } => CoverageGoal::Committed,
            RaftNote::NotCommitted { .. } => CoverageGoal::OldTermUncommitted,
            RaftNote::AppendedConfiguration { joint: false, .. } => CoverageGoal::MembershipChanged,
            RaftNote::ConfigurationActivated { joint: true, .. } => CoverageGoal::Joint,
            RaftNote::LeftCluster { .. } => CoverageGoal::LeftCluster,
            RaftNote::NeededForElection { .. } => CoverageGoal::NonVoterNeeded,
            RaftNote::RefusedChange { .. } => CoverageGoal::ChangeRefused,
            RaftNote::ReceivedTimeoutNow { .. } => CoverageGoal::Transferred,
            RaftNote::TransferAborted { .. } => CoverageGoal::TransferAborted,
            RaftNote::InstalledSnapshot { .. } => CoverageGoal::Installed,
            RaftNote::KeptLog { .. } => CoverageGoal::KeptLog,
            _ => return,
        };
        report(goal);
    }

    fn on_campaign(&mut self, node: NodeId, term: Term, report: &mut dyn FnMut(CoverageGoal)) {
        let before = Term(term.0 - 1);
        let split = self.candidates.get(before).is_some_and(|nodes| nodes.count() > 1);
        if split && !self.won.contains(before) {
            report(CoverageGoal::SplitVote);
        }
        let nodes = self.candidates.entry(term);
        if nodes.insert(node) && nodes.count() == 2 {
            report(CoverageGoal::TwoCandidates);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn coverage_goal_names_are_unique() {
        assert_eq!(CoverageGoal::Elected.name(), NAMES[0]);
        assert_eq!(CoverageGoal::LostAtDownNode.name(), NAMES[NAMES.len() - 1]);
        for (index, name) in NAMES.iter().enumerate() {
            assert!(!NAMES[..index].contains(name), "{name}");
        }
    }
}
