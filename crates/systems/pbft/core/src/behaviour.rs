//! The Byzantine behaviours, and how each changes a message.
//!
//! A Byzantine replica has only its own key. It can replay or omit the messages of others, or put
//! another name on its own, but it cannot forge a signature.

use std::rc::Rc;

use protocol::{Micros, NodeId, NodeSet};

use crate::authentication::{Digest, Key};
use crate::encode::{Encode, Encoder};
use crate::ids::SeqNo;
use crate::message::{
    Checkpoint, Commit, Message, PrePrepare, Prepare, Proposal, Reply, SignedProposal,
};
use crate::new_view::{NewView, ViewChange};
use crate::proof::{Certificate, StableCheckpoint};
use crate::service::Service;
use crate::state::State;

/// A Byzantine behaviour.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Behaviour {
    /// Sends nothing.
    Silent,
    /// Sends nothing to these nodes.
    Omit(NodeSet),
    /// Delays its messages by less than the view-change timeout.
    Delay,
    /// As the primary, assigns one sequence number to two requests, sends each to half of the
    /// backups, and votes for both. So do these colluders, which need the same behaviour.
    Equivocate(NodeSet),
    /// Runs as two copies with the same key, each connected to half of the other nodes.
    Twins,
    /// Proposes and votes for a wrong digest.
    WrongDigest,
    /// Proposes and votes for a sequence number far above the high watermark.
    WrongSequence,
    /// Proposes and votes in the next view.
    WrongView,
    /// Votes in the name of another replica.
    Impersonate,
    /// Keeps resending messages that it has received.
    Replay,
    /// Claims in VIEW-CHANGE that a request is prepared, with too few PREPAREs as proof.
    InvalidCertificate,
    /// Sends a valid VIEW-CHANGE that omits all its checkpoints and prepared certificates.
    StaleViewChange,
    /// Sends a NEW-VIEW without the requests that may be committed, or without a quorum.
    InvalidNewView,
    /// Signs a wrong state digest, and sends a corrupt state to lagging replicas.
    WrongCheckpoint,
    /// Sends clients a wrong result.
    WrongReply,
    /// Ignores the requests of these clients, so as the primary it orders only those of others.
    Censor(NodeSet),
}

/// An offset beyond any sequence number that a run reaches.
const SEQUENCE_OFFSET: u64 = 1_000_000_000;

/// Falsifies the messages of a Byzantine replica.
pub(crate) struct Falsifier<'a, S: Service> {
    pub(crate) behaviour: Behaviour,
    pub(crate) key: &'a Key,
    /// The last proposal received.
    pub(crate) received: Option<&'a SignedProposal<S::Operation>>,
    /// The replica to impersonate.
    pub(crate) victim: NodeId,
}

impl<S: Service> Falsifier<'_, S> {
    /// The replacement for a message, or `None` if the behaviour leaves it unchanged.
    pub(crate) fn falsify(&self, message: &Message<S>) -> Option<Message<S>> {
        let key = self.key;
        match (self.behaviour, message) {
            (Behaviour::Impersonate, Message::Prepare(prepare)) => {
                Some(Message::Prepare(prepare.claimed_by(self.victim)))
            }
            (Behaviour::Impersonate, Message::Commit(commit)) => {
                Some(Message::Commit(commit.claimed_by(self.victim)))
            }
            (_, Message::PrePrepare(proposed)) if proposed.pre_prepare.signer() == key.owner() => {
                let pre_prepare = key.sign(PrePrepare(self.falsify_proposal(proposed.proposal())?));
                let entry = proposed.entry.clone();
                Some(Message::PrePrepare(SignedProposal { pre_prepare, entry }))
            }
            (_, Message::Prepare(prepare)) => {
                Some(Message::Prepare(key.sign(Prepare(self.falsify_proposal(prepare.0)?))))
            }
            (_, Message::Commit(commit)) => {
                Some(Message::Commit(key.sign(Commit(self.falsify_proposal(commit.0)?))))
            }
            (Behaviour::InvalidCertificate, Message::ViewChange(correct)) => {
                let prepared = self.forge_certificate(correct)?;
                let (view, stable) = (correct.view, Rc::clone(&correct.stable));
                let forged = ViewChange { view, stable, prepared };
                Some(Message::ViewChange(Rc::new(key.sign(forged))))
            }
            (Behaviour::StaleViewChange, Message::ViewChange(correct)) => {
                let (view, stable) = (correct.view, Rc::new(StableCheckpoint::initial()));
                let stale = ViewChange { view, stable, prepared: Vec::new() };
                Some(Message::ViewChange(Rc::new(key.sign(stale))))
            }
            (Behaviour::InvalidNewView, Message::NewView(correct))
                if correct.signer() == key.owner() =>
            {
                Some(Message::NewView(Rc::new(key.sign(self.drop_requests(correct)))))
            }
            (Behaviour::WrongCheckpoint, Message::Checkpoint(correct)) => {
                let Checkpoint { number, digest } = **correct;
                let wrong = Checkpoint { number, digest: digest.falsified() };
                Some(Message::Checkpoint(key.sign(wrong)))
            }
            (Behaviour::WrongCheckpoint, Message::State(stable, state)) => {
                let wrong = State { time: Micros(state.time.0 ^ 1), ..(**state).clone() };
                Some(Message::State(Rc::clone(stable), Rc::new(wrong)))
            }
            (Behaviour::WrongReply, Message::Reply(correct)) => {
                let wrong = Reply { result: S::falsify(&correct.result), ..**correct };
                Some(Message::Reply(key.sign(wrong)))
            }
            _ => None,
        }
    }

    /// Changes the view, the sequence number or the digest, if the behaviour calls for it.
    fn falsify_proposal(&self, correct: Proposal) -> Option<Proposal> {
        let Proposal { view, number, digest } = correct;
        match self.behaviour {
            Behaviour::WrongDigest => Some(Proposal { digest: digest.falsified(), ..correct }),
            Behaviour::WrongSequence => {
                Some(Proposal { number: SeqNo(number.0 + SEQUENCE_OFFSET), ..correct })
            }
            Behaviour::WrongView => Some(Proposal { view: view.next(), ..correct }),
            Behaviour::Silent
            | Behaviour::Omit(_)
            | Behaviour::Censor(_)
            | Behaviour::Delay
            | Behaviour::Equivocate(_)
            | Behaviour::Twins
            | Behaviour::Impersonate
            | Behaviour::Replay
            | Behaviour::InvalidCertificate
            | Behaviour::StaleViewChange
            | Behaviour::InvalidNewView
            | Behaviour::WrongCheckpoint
            | Behaviour::WrongReply => None,
        }
    }

    /// The real prepared certificates, plus one whose only PREPARE is this replica's own.
    fn forge_certificate(
        &self,
        correct: &ViewChange<S::Operation>,
    ) -> Option<Vec<Rc<Certificate<S::Operation>>>> {
        let proposed = self.received?.clone();
        let proposal = proposed.proposal();
        let number = |certificate: &Rc<Certificate<_>>| certificate.proposed.proposal().number;
        let mut prepared = correct.prepared.clone();
        prepared.retain(|certificate| number(certificate) != proposal.number);
        let prepares = vec![self.key.sign(Prepare(proposal))];
        prepared.push(Rc::new(Certificate { proposed, prepares }));
        prepared.sort_by_key(number);
        Some(prepared)
    }

    /// Replaces all requests by null requests. If there are none, removes a VIEW-CHANGE instead.
    fn drop_requests(&self, correct: &NewView<S::Operation>) -> NewView<S::Operation> {
        let NewView { view, mut view_changes, proposals } = correct.clone();
        if proposals.iter().all(|proposed| proposed.entry.is_none()) {
            view_changes.pop();
        }
        let nullify = |proposed: SignedProposal<_>| {
            let proposal = Proposal { digest: Digest::NULL, ..proposed.proposal() };
            SignedProposal { pre_prepare: self.key.sign(PrePrepare(proposal)), entry: None }
        };
        NewView { view, view_changes, proposals: proposals.into_iter().map(nullify).collect() }
    }
}

/// The proposal that a PRE-PREPARE, PREPARE or COMMIT refers to.
pub(crate) fn proposal_of<S: Service>(message: &Message<S>) -> Option<Proposal> {
    match message {
        Message::PrePrepare(proposed) => Some(proposed.proposal()),
        Message::Prepare(prepare) => Some(prepare.0),
        Message::Commit(commit) => Some(commit.0),
        Message::Request(_)
        | Message::Reply(_)
        | Message::Checkpoint(_)
        | Message::ViewChange(_)
        | Message::NewView(_)
        | Message::Status(_)
        | Message::State(..) => None,
    }
}

impl Encode for Behaviour {
    fn encode(&self, sink: &mut impl Encoder) {
        let (kind, nodes) = match self {
            Self::Silent => (1, None),
            Self::Omit(nodes) => (2, Some(nodes)),
            Self::Delay => (3, None),
            Self::Equivocate(colluders) => (4, Some(colluders)),
            Self::WrongDigest => (5, None),
            Self::WrongSequence => (6, None),
            Self::WrongView => (7, None),
            Self::Impersonate => (8, None),
            Self::Replay => (9, None),
            Self::InvalidCertificate => (10, None),
            Self::StaleViewChange => (11, None),
            Self::InvalidNewView => (12, None),
            Self::WrongCheckpoint => (13, None),
            Self::WrongReply => (14, None),
            Self::Twins => (15, None),
            Self::Censor(clients) => (16, Some(clients)),
        };
        sink.word(kind);
        let nodes: Vec<NodeId> = nodes.iter().flat_map(|nodes| nodes.iter()).collect();
        nodes.as_slice().encode(sink);
    }
}
