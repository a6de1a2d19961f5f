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
    /// It sends nothing.
    Silent,
    /// It sends nothing to these nodes.
    Omit(NodeSet),
    /// It delays its messages by less than the view-change timeout.
    Delay,
    /// As the primary, it assigns one sequence number to two requests, sends each to half of the
    /// backups, and votes for both. So do these accomplices, which need the same behaviour.
    Equivocate(NodeSet),
    /// It runs twice. Both copies have its key, and each talks to one half of the others.
    Twins,
    /// It proposes and votes for another digest.
    WrongDigest,
    /// It proposes and votes for a number that is far too high.
    WrongSequence,
    /// It proposes and votes in the next view.
    WrongView,
    /// It votes in the name of another replica.
    Impersonate,
    /// It keeps resending messages that it has received.
    Replay,
    /// It shows a request as prepared that too few replicas have accepted.
    InvalidCertificate,
    /// It wants another view as if nothing had happened yet: its proofs are valid, and too old.
    StaleViewChange,
    /// It begins a view without the requests that may be committed, or without a quorum.
    InvalidNewView,
    /// It signs a wrong digest of its state, and sends a wrong state to those behind.
    WrongCheckpoint,
    /// It gives clients a wrong answer.
    WrongReply,
    /// It ignores the requests of these clients, so as the primary it orders only those of others.
    Censor(NodeSet),
}

/// A number that no run reaches.
const SEQUENCE_OFFSET: u64 = 1_000_000_000;

/// Falsifies the messages of a Byzantine replica.
pub(crate) struct Falsifier<'a, S: Service> {
    pub(crate) behaviour: Behaviour,
    pub(crate) key: &'a Key,
    /// The last proposal that it has received.
    pub(crate) received: Option<&'a SignedProposal<S::Operation>>,
    /// The replica whose name it takes.
    pub(crate) victim: NodeId,
}

impl<S: Service> Falsifier<'_, S> {
    /// What it sends instead of a message. None if the behaviour leaves it unchanged.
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

    /// Another place or digest than the true one.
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

    /// What is prepared, and one more request with a single vote: its own.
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

    /// A new view with null requests only. If it has no others, a view change is missing.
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

/// The place and the digest that a message is about, if it is about one.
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
            Self::Equivocate(accomplices) => (4, Some(accomplices)),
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
