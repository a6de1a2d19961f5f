//! Elections (Raft §5.1, §5.2, §5.4.1).

use protocol::{Effects, Micros, NodeId, NodeSet, Now, Span, WriteId};

use crate::bug::Bug;
use crate::log;
use crate::message::{Message, RequestVote, VoteReply};
use crate::note::{CampaignReason, IgnoreReason, Note, VoteRefusal};
use crate::numbers::Term;
use crate::reads::Reads;
use crate::server::{Output, Payload, Raft, Role, Timer};
use crate::tally::{Tally, Vote, VoteResult};

/// Why a server does not campaign when its election timer expires.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NoCampaignReason {
    /// The server may have granted a lease before it restarted (thesis §6.4.1).
    RecentRestart,
    /// The server is not a voter, and no election needs it.
    NonVoter,
    /// The timer fired early, while the leader's lease still relies on this server not voting.
    Lease,
}

impl<O: Payload> Raft<O> {
    pub(crate) fn start(&mut self, now: Now, out: &mut impl Effects<Self>) {
        if let Some(drift) = self.config.lease_drift_permille {
            let longest = self.config.election.max.0;
            self.restart_grace_until = Micros(now.monotonic.0 + longest * (1_000 + drift) / 1_000);
        }
        out.note(Note::Started { term: self.term, last: log::last(&self.log) });
        self.restore_applied_configuration(out);
        self.reset_election_timer(out);
    }

    /// Restarts the election timer with a new random timeout (§5.2).
    pub(crate) fn reset_election_timer(&self, out: &mut impl Effects<Self>) {
        if let Some(timeout) = self.timeout_of_term() {
            return self.set_timer(Timer::Election, timeout, out);
        }
        let fixed = Span::exactly(self.config.election.min);
        let after = if self.has_bug(Bug::FixedTimeout) { fixed } else { self.config.election };
        out.set_timer(Timer::Election, after);
    }

    /// Adopts a later term: becomes a follower that has not voted in it and does not know its
    /// leader yet (§5.1).
    pub(crate) fn adopt_term(&mut self, term: Term, from: NodeId, out: &mut impl Effects<Self>) {
        assert!(term > self.term, "terms only grow");
        out.note(Note::AdoptedTerm { term, from });
        self.step_down(from, out);
        self.term = term;
        self.voted_for = None;
        self.leader = None;
        self.save_vote(out);
    }

    /// Becomes a follower within the current term, keeping its vote (figure 2).
    pub(crate) fn step_down(&mut self, from: NodeId, out: &mut impl Effects<Self>) {
        if matches!(self.role, Role::Follower) {
            return;
        }
        let was_leader = self.is_leader();
        out.note(Note::SteppedDown { term: self.term, was_leader, from });
        self.become_follower(out);
        if self.has_bug(Bug::VoteCleared) {
            self.voted_for = None;
        }
    }

    /// Becomes a follower. A former leader also resets its election timer and notifies the caller.
    pub(crate) fn become_follower(&mut self, out: &mut impl Effects<Self>) {
        let (was_leader, was_transferring) = (self.is_leader(), self.is_transferring());
        self.role = Role::Follower;
        if was_leader {
            out.cancel_timer(Timer::Heartbeat);
            if self.config.step_down {
                out.cancel_timer(Timer::Quorum);
            }
            if was_transferring {
                out.cancel_timer(Timer::Transfer);
            }
            self.reset_election_timer(out);
            out.output(Output::Deposed { term: self.term });
        }
    }

    /// Steps down unless a majority has responded within an election timeout. The leader may have
    /// been replaced without knowing it, and its clients must retry elsewhere (thesis §6.2).
    pub(crate) fn check_quorum(&mut self, out: &mut impl Effects<Self>) {
        let Role::Leader { active, .. } = &mut self.role else { return };
        let mut active = std::mem::take(active);
        active.insert(self.id);
        let (have, need) = self.configuration().vote_count(self.quorum_rule(), active);
        if have >= need || self.has_bug(Bug::NoCheckQuorum) {
            self.set_timer(Timer::Quorum, self.config.election.min, out);
            return;
        }
        out.note(Note::LostQuorum { term: self.term, have, need });
        self.leader = None;
        self.become_follower(out);
    }

    /// Why this server would not campaign if its election timer expired now.
    pub fn no_campaign_reason(&self, now: Now) -> Option<NoCampaignReason> {
        if self.is_in_restart_grace(now) {
            Some(NoCampaignReason::RecentRestart)
        } else if self.campaign_reason() == CampaignReason::Needed && !self.needed_for_election {
            Some(NoCampaignReason::NonVoter)
        } else {
            (self.uses_leases() && self.has_active_leader(now)).then_some(NoCampaignReason::Lease)
        }
    }

    fn campaign_reason(&self) -> CampaignReason {
        if self.configuration().is_voter(self.id) {
            CampaignReason::TimedOut
        } else if self.may_campaign() {
            CampaignReason::Leaving
        } else {
            CampaignReason::Needed
        }
    }

    /// Starts an election or a pre-vote, unless the server must not campaign.
    pub(crate) fn on_election_timeout(&mut self, now: Now, out: &mut impl Effects<Self>) {
        let (no_campaign_reason, reason) = (self.no_campaign_reason(now), self.campaign_reason());
        self.needed_for_election = false;
        // Non-voters time out forever, so a note would be noise.
        if let Some(reason) = no_campaign_reason.filter(|it| *it != NoCampaignReason::NonVoter) {
            out.note(Note::SkippedCampaign { reason });
        }
        match no_campaign_reason {
            Some(NoCampaignReason::RecentRestart | NoCampaignReason::NonVoter) => {
                // Otherwise it would send clients to a leader that is long gone (thesis §6.2).
                self.leader = None;
                self.reset_election_timer(out);
            }
            Some(NoCampaignReason::Lease) => self.reset_election_timer(out),
            None if self.config.pre_vote => self.pre_campaign(reason, out),
            None => self.campaign(reason, out),
        }
    }

    /// Starts an election: increments the term, votes for itself, and sends `RequestVote` (§5.2).
    pub(crate) fn campaign(&mut self, reason: CampaignReason, out: &mut impl Effects<Self>) {
        assert!(!self.is_leader(), "a leader has no election timer");
        self.term = Term(self.term.0 + 1);
        self.voted_for = Some(self.id);
        self.leader = None;
        let last = log::last(&self.log);
        out.note(Note::Campaigned { term: self.term, last, reason });
        let own_vote = self.save_vote(out);
        self.role = Role::Candidate { tally: Tally::default(), own_vote };
        self.reset_election_timer(out);
        for peer in self.peers() {
            let (transfer, receiver_is_voter) =
                (reason == CampaignReason::Transfer, self.configuration().is_voter(peer));
            let request = RequestVote { term: self.term, last, transfer, receiver_is_voter };
            self.send_vote(peer, Message::RequestVote(request), out);
        }
        if self.has_bug(Bug::VoteNotDurable) {
            self.record_vote(self.id, Vote::Granted, out);
        }
    }

    /// Sends a message about a term or a vote once both are on disk (figure 2). A server that forgot
    /// its vote in a crash could vote again in that term, and help to elect a second leader.
    fn send_vote(&self, to: NodeId, message: Message<O>, out: &mut impl Effects<Self>) {
        if self.has_bug(Bug::VoteNotDurable) {
            out.send_immediately(to, message);
        } else {
            out.send(to, message);
        }
    }

    /// Grants a vote to the first candidate of this term whose log is at least as up to date as its
    /// own, and saves it before it replies (§5.2, §5.4.1). A refusal does not reset the election
    /// timer.
    pub(crate) fn on_request_vote(
        &mut self,
        candidate: NodeId,
        request: RequestVote,
        out: &mut impl Effects<Self>,
    ) {
        let refusal = self.vote_refusal(candidate, request);
        if let Some(reason) = refusal {
            out.note(Note::RefusedVote { candidate, term: self.term, reason });
            self.campaign_if_needed(candidate, request, reason, out);
        } else {
            out.note(Note::GrantedVote { candidate, term: self.term });
            self.needed_for_election = false;
            if self.voted_for != Some(candidate) {
                self.voted_for = Some(candidate);
                self.save_vote(out);
            }
            // Only an injected bug lets a leader vote, and a leader has no election timer.
            if !self.is_leader() {
                self.reset_election_timer(out);
            }
        }
        let reply = VoteReply { term: self.term, granted: refusal.is_none() };
        self.send_vote(candidate, Message::VoteReply(reply), out);
    }

    fn vote_refusal(&self, candidate: NodeId, request: RequestVote) -> Option<VoteRefusal> {
        if request.term < self.term {
            return Some(VoteRefusal::OldTerm);
        }
        // A learner votes too: it may have been promoted without knowing it yet (etcd).
        if self.has_bug(Bug::LearnerRefusesVote)
            && self.configuration().learners().contains(self.id)
        {
            return Some(VoteRefusal::Learner);
        }
        // Any two majorities share a server, so one vote each means one leader in a term (§5.2).
        if let Some(other) = self.voted_for.filter(|other| *other != candidate)
            && !self.has_bug(Bug::SecondVote)
        {
            return Some(VoteRefusal::VotedFor(other));
        }
        self.check_log_up_to_date(request)
    }

    /// Refuses a candidate whose log is less up to date than this server's (§5.4.1). A committed
    /// entry is on a majority, which shares a server with the voters of any winner. So this keeps a
    /// candidate that lacks the entry from leading, and from overwriting it.
    pub(crate) fn check_log_up_to_date(&self, request: RequestVote) -> Option<VoteRefusal> {
        let (voter_last, candidate_last) = (log::last(&self.log), request.last);
        let behind = self.config.is_log_behind(candidate_last, voter_last);
        behind.then_some(VoteRefusal::LogBehind { voter_last, candidate_last })
    }

    pub(crate) fn on_vote_reply(
        &mut self,
        voter: NodeId,
        reply: VoteReply,
        out: &mut impl Effects<Self>,
    ) {
        if reply.term < self.term || !matches!(self.role, Role::Candidate { .. }) {
            out.note(Note::IgnoredReply { from: voter, reason: IgnoreReason::OldTerm });
            return;
        }
        let vote = if reply.granted { Vote::Granted } else { Vote::Refused };
        self.record_vote(voter, vote, out);
    }

    /// Counts the candidate's own vote once it is durable.
    pub(crate) fn count_own_vote(&mut self, write: WriteId, out: &mut impl Effects<Self>) {
        if let Role::Candidate { tally, own_vote } = &self.role
            && *own_vote <= write
            && !tally.granted().contains(self.id)
        {
            self.record_vote(self.id, Vote::Granted, out);
        }
    }

    pub(crate) fn record_vote(&mut self, voter: NodeId, vote: Vote, out: &mut impl Effects<Self>) {
        let (configuration, rule) = (*self.configuration(), self.quorum_rule());
        let count_duplicates = self.has_bug(Bug::VotesCountedTwice);
        let Role::Candidate { tally, .. } = &mut self.role else { return };
        if count_duplicates && vote == Vote::Granted && tally.granted().contains(voter) {
            tally.record_duplicate();
        }
        tally.record(voter, vote);
        let (have, need) = tally.vote_count(&configuration, rule);
        out.note(match vote {
            // The non-voter may be the candidate itself, or a learner (thesis §4.2.1).
            _ if !configuration.is_voter(voter) => {
                Note::IgnoredReply { from: voter, reason: IgnoreReason::NonVoter }
            }
            Vote::Granted => Note::CountedVote { voter, term: self.term, have, need },
            Vote::Refused => Note::VoteDenied { voter, term: self.term },
        });
        let tally = *tally;
        match tally.result(&configuration, rule) {
            VoteResult::Won => self.become_leader(tally, out),
            // A candidate that cannot win any more waits for its timer, or for the winner (§5.2).
            VoteResult::Lost | VoteResult::Pending => {}
        }
    }

    /// Becomes leader and sends heartbeats. The no-op lets it commit entries of earlier terms
    /// (§5.3, §8).
    fn become_leader(&mut self, tally: Tally, out: &mut impl Effects<Self>) {
        let (servers, _) = self.voters_and_quorum();
        let configuration = self.configuration();
        let voters =
            tally.granted().iter().filter(|voter| configuration.is_voter(*voter)).collect();
        out.note(Note::WonElection { term: self.term, voters, servers });
        let (progress, reads) = (self.initial_progress(), Box::<Reads>::default());
        let removed_at = self.removed_at();
        self.role = Role::Leader {
            progress,
            active: NodeSet::default(),
            transfer: None,
            sent_timeout_now: false,
            removed_at,
            reads,
        };
        self.leader = Some(self.id);
        out.cancel_timer(Timer::Election);
        if self.config.step_down {
            self.set_timer(Timer::Quorum, self.config.election.min, out);
        }
        if self.config.noop || removed_at.is_some() {
            self.append_as_leader(None, out);
        }
        self.heartbeat(out);
    }
}
