//! The view-change timer (§4.4, §4.5.2) and the retransmission timer.

use protocol::{Effects, Micros, NodeId, NodeSet, Span};

use crate::authentication::Signed;
use crate::ids::{SeqNo, Timestamp, View};
use crate::node::{Node, Timer};
use crate::note::ViewChangeReason;
use crate::replica::Replica;
use crate::service::Service;
use crate::slot::Slot;

/// What the view-change timer is waiting for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Awaited {
    /// The execution of the oldest pending request.
    Request(NodeId, Timestamp),
    /// The NEW-VIEW of a view that a quorum has voted for.
    NewView(View),
}

/// A replica's progress when its retransmission timer was set.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct ProgressMark {
    view: View,
    is_active: bool,
    executed: SeqNo,
}

impl<S: Service> Replica<S> {
    /// What the view-change timer is waiting for, if it is running.
    pub const fn awaited(&self) -> Option<Awaited> {
        self.awaited
    }

    /// The current view-change timeout, which doubles with each view change without progress.
    pub fn timeout(&self) -> Micros {
        self.config.view_change_timeout(self.failed_view_changes)
    }

    /// Starts or stops the timers after a step.
    pub(crate) fn update_timers(&mut self, out: &mut impl Effects<Node<S>>) {
        let awaited = self.next_awaited();
        if self.awaited != awaited {
            self.awaited = awaited;
            match awaited {
                Some(_) => out.set_timer(Timer::View, Span::exactly(self.timeout())),
                None => out.cancel_timer(Timer::View),
            }
        }
        match (self.status_baseline, self.needs_retransmission()) {
            (None, true) => {
                self.status_baseline = Some(self.progress_mark());
                let timeout = self.config.status_timeout(self.retries);
                out.set_timer(Timer::Status, Span::exactly(timeout));
            }
            (Some(_), false) => {
                self.status_baseline = None;
                out.cancel_timer(Timer::Status);
            }
            (None, false) | (Some(_), true) => {}
        }
    }

    /// In the paper only backups run a timer for requests (§4.4). Here the primary does too: if one
    /// replica has left the view and the others have executed everything, only the primary can help
    /// it to start the next view.
    ///
    /// Until a quorum has voted for the next view, a timer would only move a replica further ahead
    /// of the others (§4.5.2).
    fn next_awaited(&self) -> Option<Awaited> {
        if self.is_active() {
            let oldest = self.pending.front();
            oldest.map(|request| Awaited::Request(request.signer(), request.timestamp))
        } else {
            let has_quorum = self.config.quorum() <= self.view_change_votes();
            has_quorum.then_some(Awaited::NewView(self.view))
        }
    }

    /// A new view gets the full timeout, even at a replica that enters it without having voted for
    /// it (§4.5.2).
    pub(crate) fn cancel_request_timer(&mut self, out: &mut impl Effects<Node<S>>) {
        if matches!(self.awaited, Some(Awaited::Request(..))) {
            self.awaited = None;
            out.cancel_timer(Timer::View);
        }
    }

    pub(crate) fn on_view_timeout(&mut self, out: &mut impl Effects<Node<S>>) {
        if let Some(awaited) = self.awaited.take() {
            self.change_view(self.view.next(), ViewChangeReason::TimedOut(awaited), out);
        }
    }

    pub(crate) fn progress_mark(&self) -> ProgressMark {
        ProgressMark { view: self.view, is_active: self.is_active(), executed: self.state.executed }
    }

    /// Whether this replica or at least one other correct replica has a proposal for this slot.
    fn is_in_progress(&self, slot: &Slot<S::Operation>) -> bool {
        let voters = slot.prepares.voters().union(slot.commits.voters());
        slot.proposed.is_some() || self.config.weak_quorum() <= voters.count()
    }

    fn needs_retransmission(&self) -> bool {
        let executed = self.state.executed;
        let mut later = self.slots.after(executed);
        let ahead = self.checkpoint_votes.iter().filter(|vote| executed < vote.number);
        let ahead: NodeSet = ahead.map(Signed::signer).collect();
        !self.is_active()
            || !self.pending.is_empty()
            || executed < self.stable.number
            || self.config.weak_quorum() <= ahead.count()
            || later.any(|(_, slot)| self.is_in_progress(slot))
    }
}
