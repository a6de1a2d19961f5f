//! Pre-vote (thesis §9.6): a server asks whether it could win before it starts a new term. So a
//! server that was partitioned does not depose a healthy leader when it returns.

use protocol::{Effects, Micros, NodeId, Now};

use crate::bug::Bug;
use crate::log;
use crate::message::{Message, RequestVote, VoteReply};
use crate::note::{CampaignReason, IgnoreReason, Note, VoteRefusal};
use crate::numbers::Term;
use crate::server::{Payload, Raft, Role};
use crate::tally::{Tally, Vote, VoteResult};

impl<O: Payload> Raft<O> {
    /// Whether this server is the leader, or was contacted by one within the minimum election
    /// timeout. With leases, a leader of an earlier term counts too, as its lease may still be
    /// valid (thesis §6.4.1).
    pub(crate) fn has_active_leader(&self, now: Now) -> bool {
        let knows_leader =
            self.leader.is_some() || (self.uses_leases() && self.last_leader_contact > Micros(0));
        self.is_leader() || (knows_leader && !self.has_timed_out(self.last_leader_contact, now))
    }

    pub(crate) fn uses_leases(&self) -> bool {
        self.config.lease_drift_permille.is_some()
    }

    /// Asks every server for a pre-vote in the next term. Its own term and vote do not change.
    pub(crate) fn pre_campaign(&mut self, reason: CampaignReason, out: &mut impl Effects<Self>) {
        let (term, last) = (self.next_term(), log::last(&self.log));
        self.leader = None;
        self.role = Role::PreCandidate { tally: Tally::default() };
        out.note(Note::PreCampaigned { term, last, reason });
        self.reset_election_timer(out);
        for peer in self.peers() {
            let receiver_is_voter = self.configuration().is_voter(peer);
            let request = RequestVote { term, last, transfer: false, receiver_is_voter };
            out.send(peer, Message::PreVote(request));
        }
        self.record_pre_vote(self.id, Vote::Granted, out);
    }

    /// Replies whether it would vote for this candidate. Its own term and vote do not change.
    pub(crate) fn on_pre_vote(
        &mut self,
        now: Now,
        candidate: NodeId,
        request: RequestVote,
        out: &mut impl Effects<Self>,
    ) {
        let voted = self.voted_for.filter(|other| *other != candidate);
        let refusal = if request.term < self.term {
            Some(VoteRefusal::OldTerm)
        } else if let Some(other) = voted.filter(|_| request.term == self.term) {
            Some(VoteRefusal::VotedFor(other))
        } else if self.has_active_leader(now) {
            Some(VoteRefusal::LeaderActive)
        } else {
            self.check_log_up_to_date(request)
        };
        let (term, granted) = match refusal {
            None => (request.term, true),
            Some(_) => (self.term, false),
        };
        out.note(match refusal {
            None => Note::GrantedPreVote { candidate, term },
            Some(reason) => Note::RefusedVote { candidate, term, reason },
        });
        if let Some(reason) = refusal {
            self.campaign_if_needed(candidate, request, reason, out);
        }
        out.send(candidate, Message::PreVoteReply(VoteReply { term, granted }));
    }

    pub(crate) fn on_pre_vote_reply(
        &mut self,
        voter: NodeId,
        reply: VoteReply,
        out: &mut impl Effects<Self>,
    ) {
        if self.has_bug(Bug::PreVoteCounted)
            && matches!(self.role, Role::Candidate { .. })
            && reply.granted
            && reply.term == self.term
        {
            self.record_vote(voter, Vote::Granted, out);
            return;
        }
        // A refusal carries the voter's own term, which may be behind.
        let wrong_term = reply.granted && reply.term != self.next_term();
        if wrong_term || !matches!(self.role, Role::PreCandidate { .. }) {
            out.note(Note::IgnoredReply { from: voter, reason: IgnoreReason::OldTerm });
            return;
        }
        let vote = if reply.granted { Vote::Granted } else { Vote::Refused };
        self.record_pre_vote(voter, vote, out);
    }

    fn record_pre_vote(&mut self, voter: NodeId, vote: Vote, out: &mut impl Effects<Self>) {
        let (configuration, rule) = (*self.configuration(), self.quorum_rule());
        let term = self.next_term();
        let Role::PreCandidate { tally } = &mut self.role else { return };
        tally.record(voter, vote);
        let (have, need) = tally.vote_count(&configuration, rule);
        out.note(match vote {
            _ if !configuration.is_voter(voter) => {
                Note::IgnoredReply { from: voter, reason: IgnoreReason::NonVoter }
            }
            Vote::Granted => Note::CountedPreVote { voter, term, have, need },
            Vote::Refused => Note::VoteDenied { voter, term },
        });
        match tally.result(&configuration, rule) {
            VoteResult::Won => self.campaign(CampaignReason::WonPreVote, out),
            VoteResult::Lost | VoteResult::Pending => {}
        }
    }

    fn next_term(&self) -> Term {
        Term(self.term.0 + 1)
    }
}
