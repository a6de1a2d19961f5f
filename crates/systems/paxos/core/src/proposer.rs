//! The proposer: phases 1a and 2a (§2.2), and the retry after a refusal (§2.4).

use protocol::{Effects, NodeId, NodeSet};

use crate::ballot::{Ballot, Proposal};
use crate::bug::Bug;
use crate::config::Config;
use crate::message::Message;
use crate::node::{Node, Record, Timer};
use crate::note::{BallotReason, IgnoreReason, Note, ValueSource};
use crate::value::Value;

/// A proposer. Only its round is on its disk.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Proposer {
    id: NodeId,
    /// The highest round that it has used or seen.
    round: u32,
    last_used: u32,
    value: Option<Value>,
    phase: Phase,
    /// The clients and learners that are waiting for the chosen value.
    waiting: NodeSet,
    /// How many ballots it has started since it was last idle.
    ballots: u32,
}

/// The current activity of a proposer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Phase {
    /// No ballot is in progress.
    Idle,
    /// Waiting for promises from a quorum.
    Preparing {
        /// The ballot.
        ballot: Ballot,
        /// The acceptors that have promised it.
        promises: NodeSet,
        /// The highest reported proposal so far, and the acceptor that reported it.
        reported: Option<(Proposal, NodeId)>,
    },
    /// Waiting to learn that the proposed value is chosen.
    Proposing(Proposal),
    /// Waiting to retry after a refusal.
    BackingOff,
}

impl Proposer {
    /// Starts a proposer that has used this round before.
    pub(crate) fn boot(id: NodeId, round: u32) -> Self {
        let (phase, waiting) = (Phase::Idle, NodeSet::default());
        Self { id, round, last_used: round, value: None, phase, waiting, ballots: 0 }
    }

    /// The highest round that it has used or seen.
    pub const fn round(&self) -> u32 {
        self.round
    }

    /// The highest round that it has used. It does not know which lower ones it has.
    pub const fn last_used(&self) -> u32 {
        self.last_used
    }

    /// The value that it proposes if it is free to choose.
    pub const fn value(&self) -> Option<Value> {
        self.value
    }

    /// The current phase.
    pub const fn phase(&self) -> Phase {
        self.phase
    }

    /// The clients and learners that are waiting for the chosen value.
    pub const fn waiting(&self) -> NodeSet {
        self.waiting
    }

    /// Records who is waiting for the chosen value. Adopts a client's value if it has none yet.
    pub(crate) fn on_request(
        &mut self,
        from: NodeId,
        value: Option<Value>,
        out: &mut impl Effects<Node>,
    ) {
        self.waiting.insert(from);
        let Some(value) = value else { return };
        match self.value {
            None => out.note(Note::AdoptedClientValue { client: from, value }),
            Some(own) => out.note(Note::KeptValue { client: from, value, own }),
        }
        self.value.get_or_insert(value);
    }

    /// Starts a ballot above all that it has used, and writes its round, so that it is
    /// never used again (§2.5). The result goes to all acceptors (phase 1a).
    pub(crate) fn prepare(
        &mut self,
        round: u32,
        reason: BallotReason,
        config: &Config,
        out: &mut impl Effects<Node>,
    ) -> Message {
        self.round = self.round.max(round);
        self.last_used = round;
        self.ballots += 1;
        let ballot = config.ballot(round, self.id);
        out.note(Note::Prepared { ballot, reason });
        // After a restart, the same ballot could otherwise be sent with a second value.
        if !config.has_bug(Bug::BallotReused) {
            out.persist(Record::Round(round));
        }
        out.set_timer(Timer::Ballot, config.ballot_span(self.ballots));
        self.phase = Phase::Preparing { ballot, promises: NodeSet::default(), reported: None };
        Message::Prepare(ballot)
    }

    /// Counts a promise for the current ballot. With the last one of a quorum it proposes a value:
    /// the result goes to all acceptors (phase 2a).
    pub(crate) fn count_promise(
        &mut self,
        acceptor: NodeId,
        ballot: Ballot,
        accepted: Option<Proposal>,
        config: &Config,
        out: &mut impl Effects<Node>,
    ) -> Option<Message> {
        if let Some(reason) = self.ignore_reason(acceptor, ballot) {
            out.note(Note::IgnoredReply { acceptor, ballot, reason });
            return None;
        }
        let Phase::Preparing { promises, reported, .. } = &mut self.phase else { return None };
        promises.insert(acceptor);
        if let Some(accepted) = accepted
            && reported.is_none_or(|(best, _)| outranks(accepted, best, config))
        {
            *reported = Some((accepted, acceptor));
        }
        let (quorum, reported) = (*promises, *reported);
        let (have, need) = (quorum.count(), config.promises_needed());
        out.note(Note::CountedPromise { acceptor, ballot, accepted, have, need });
        // Only a full quorum is sure to include an acceptor of any value that was chosen (§2.2).
        if have < need {
            return None;
        }
        self.propose(ballot, quorum, reported.filter(|_| !config.has_bug(Bug::ReportsIgnored)), out)
    }

    fn ignore_reason(&self, acceptor: NodeId, ballot: Ballot) -> Option<IgnoreReason> {
        match self.phase {
            Phase::Preparing { ballot: current, promises, .. } if current == ballot => {
                promises.contains(acceptor).then_some(IgnoreReason::Duplicate)
            }
            Phase::Proposing(proposal) if proposal.ballot == ballot => {
                Some(IgnoreReason::HasQuorum)
            }
            Phase::Idle | Phase::Preparing { .. } | Phase::Proposing(_) | Phase::BackingOff => {
                Some(IgnoreReason::OldBallot)
            }
        }
    }

    /// Proposes the reported value with the highest ballot, because it may be chosen. Without a
    /// report, no lower ballot has chosen a value or ever will, so it proposes its own (P2c).
    fn propose(
        &mut self,
        ballot: Ballot,
        quorum: NodeSet,
        reported: Option<(Proposal, NodeId)>,
        out: &mut impl Effects<Node>,
    ) -> Option<Message> {
        let choice = match (reported, self.value) {
            (Some((accepted, acceptor)), own) => {
                let instead_of = own.filter(|own| *own != accepted.value);
                let ballot = accepted.ballot;
                Some((accepted.value, ValueSource::Reported { acceptor, ballot, instead_of }))
            }
            (None, own) => own.map(|own| (own, ValueSource::Own)),
        };
        let Some((value, source)) = choice else {
            out.note(Note::FoundNothing { ballot, quorum });
            self.reset(out);
            return None;
        };
        let proposal = Proposal { ballot, value };
        out.note(Note::Proposed { proposal, source, quorum });
        self.phase = Phase::Proposing(proposal);
        Some(Message::Accept(proposal))
    }

    /// Abandons a refused ballot (§2.2). Returns true if the next one starts at once, and otherwise
    /// sets a timer for it (§2.4).
    pub(crate) fn on_refusal(
        &mut self,
        acceptor: NodeId,
        ballot: Ballot,
        promised: Ballot,
        config: &Config,
        out: &mut impl Effects<Node>,
    ) -> bool {
        self.round = self.round.max(promised.round);
        let current = match self.phase {
            Phase::Preparing { ballot, .. } => Some(ballot),
            Phase::Proposing(proposal) => Some(proposal.ballot),
            Phase::Idle | Phase::BackingOff => None,
        };
        if current != Some(ballot) {
            let reason = IgnoreReason::OldBallot;
            out.note(Note::IgnoredReply { acceptor, ballot, reason });
            return false;
        }
        out.note(Note::Preempted { ballot, acceptor, promised });
        self.phase = Phase::BackingOff;
        let wait = config.backoff_span(self.ballots);
        wait.iter().for_each(|wait| out.set_timer(Timer::Ballot, *wait));
        wait.is_none()
    }

    /// Stops, because a value is chosen. Returns the nodes that are waiting for it.
    pub(crate) fn stop(&mut self, out: &mut impl Effects<Node>) -> NodeSet {
        self.reset(out);
        std::mem::take(&mut self.waiting)
    }

    fn reset(&mut self, out: &mut impl Effects<Node>) {
        self.phase = Phase::Idle;
        self.ballots = 0;
        out.cancel_timer(Timer::Ballot);
    }
}

/// Whether a report supersedes the best one so far. The higher ballot wins: once a value is chosen
/// all higher ballots have it, while a lower one may have a value that lost (P2c).
pub fn outranks(report: Proposal, best: Proposal, config: &Config) -> bool {
    if config.has_bug(Bug::LowestReport) {
        report.ballot < best.ballot
    } else {
        best.ballot < report.ballot
    }
}
