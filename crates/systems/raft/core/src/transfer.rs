//! Leadership transfer (thesis §3.10).

use protocol::{Effects, NodeId, Span};

use crate::message::{Message, TimeoutNow};
use crate::note::{CampaignReason, IgnoreReason, Note};
use crate::numbers::Index;
use crate::server::{Payload, Raft, Role, Timer};

/// A leadership transfer in progress.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Transfer {
    /// The target.
    pub to: NodeId,
    /// True once `TimeoutNow` has been sent to it.
    pub sent_timeout_now: bool,
}

/// Why a leadership transfer is refused.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TransferRefusal {
    /// This server is not the leader.
    NotLeader,
    /// The target is the leader itself.
    TargetIsLeader,
    /// A transfer to that server is already in progress.
    InProgress,
    /// The target is not a voter.
    NonVoter,
}

impl<O: Payload> Raft<O> {
    /// Begins a leadership transfer. The leader accepts no operations until it has succeeded, or an
    /// election timeout has passed. A new target replaces the first. If the target is the leader
    /// itself, it aborts the current transfer (etcd, `TestLeaderTransferBack`).
    pub fn transfer(&mut self, to: NodeId, out: &mut impl Effects<Self>) {
        let is_voter = self.configuration().is_voter(to);
        let Role::Leader { transfer, .. } = &mut self.role else {
            out.note(Note::RefusedTransfer { to, reason: TransferRefusal::NotLeader });
            return;
        };
        if to == self.id && transfer.is_some() {
            out.cancel_timer(Timer::Transfer);
            self.abort_transfer(out);
            return;
        }
        let refusal = if to == self.id {
            Some(TransferRefusal::TargetIsLeader)
        } else if !is_voter {
            Some(TransferRefusal::NonVoter)
        } else if transfer.is_some_and(|in_flight| in_flight.to == to) {
            Some(TransferRefusal::InProgress)
        } else {
            None
        };
        if let Some(reason) = refusal {
            out.note(Note::RefusedTransfer { to, reason });
            return;
        }
        let before = transfer.replace(Transfer { to, sent_timeout_now: false });
        if let Some(Transfer { to: other, sent_timeout_now: _ }) = before {
            out.note(Note::TransferAborted { to: other });
        }
        out.note(Note::Transferring { to });
        out.set_timer(Timer::Transfer, Span::exactly(self.config.election.min));
        self.send_to_ready(out);
        self.maybe_send_timeout_now(out);
    }

    pub(crate) const fn is_transferring(&self) -> bool {
        self.transfer_target().is_some()
    }

    /// The target of the leadership transfer in progress.
    pub(crate) const fn transfer_target(&self) -> Option<NodeId> {
        let Role::Leader { transfer: Some(transfer), .. } = &self.role else { return None };
        Some(transfer.to)
    }

    /// Sends `TimeoutNow` once the target has the whole log.
    pub(crate) fn maybe_send_timeout_now(&mut self, out: &mut impl Effects<Self>) {
        let last = Index(self.log.len());
        let Role::Leader { transfer: Some(transfer), progress, sent_timeout_now, .. } =
            &mut self.role
        else {
            return;
        };
        let is_caught_up =
            progress.get(transfer.to).is_some_and(|follower| follower.matched() == last);
        if transfer.sent_timeout_now || !is_caught_up {
            return;
        }
        (transfer.sent_timeout_now, *sent_timeout_now) = (true, true);
        let to = transfer.to;
        out.note(Note::SentTimeoutNow { to });
        out.send_immediately(to, Message::TimeoutNow(TimeoutNow { term: self.term }));
    }

    /// Completes the transfer if the target has caught up, and aborts it otherwise. A removed
    /// leader calls this before it steps down.
    pub(crate) fn end_transfer(&mut self, out: &mut impl Effects<Self>) {
        self.maybe_send_timeout_now(out);
        if matches!(&self.role, Role::Leader { transfer: Some(transfer), .. } if !transfer.sent_timeout_now)
        {
            self.abort_transfer(out);
        }
    }

    /// Aborts the transfer, for example after an election timeout.
    pub(crate) fn abort_transfer(&mut self, out: &mut impl Effects<Self>) {
        let Role::Leader { transfer, .. } = &mut self.role else { return };
        if let Some(Transfer { to, sent_timeout_now: _ }) = transfer.take() {
            out.note(Note::TransferAborted { to });
        }
    }

    /// Campaigns immediately, without a pre-vote.
    pub(crate) fn on_timeout_now(
        &mut self,
        leader: NodeId,
        message: TimeoutNow,
        out: &mut impl Effects<Self>,
    ) {
        let is_voting_follower =
            matches!(self.role, Role::Follower) && self.configuration().is_voter(self.id);
        if message.term < self.term || !is_voting_follower {
            out.note(Note::IgnoredReply { from: leader, reason: IgnoreReason::OldTerm });
            return;
        }
        out.note(Note::ReceivedTimeoutNow { leader, term: self.term });
        self.campaign(CampaignReason::Transfer, out);
    }
}
