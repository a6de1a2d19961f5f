//! The holder of a lock or election: working, proclaiming, writing to storage, and releasing.

use fenced_storage::{Outcome, Write};
use mvcc::{Bytes, Compare, DeleteRange, KeyRange, Op, Put, Request, Response, Txn};
use protocol::Effects;

use super::{Contender, Phase};
use crate::api::Failure;
use crate::app::context::Context;
use crate::app::{AppNote, AppTimer, Ending, Milestone};
use crate::client::{CallId, ClientCommand};
use crate::config::Flaw;
use crate::message::Message;
use crate::node::Node;

impl Contender {
    pub(super) fn acquire(&mut self, cx: &mut Context<'_, impl Effects<Node>>) {
        let Some(revision) = self.revision else { return };
        self.phase = Phase::Holding;
        let (purpose, key) = (self.contest.purpose, self.key.clone());
        cx.note(AppNote::Acquired { purpose, key: key.clone(), revision });
        cx.milestone(Milestone::Acquired { key, revision });
        cx.timer(AppTimer::Work, cx.app().work);
        cx.timer(AppTimer::Report, cx.app().report_interval);
        if cx.has(Flaw::PutWithoutLease) {
            self.proclaim(self.contest.value.clone(), cx);
        }
    }

    /// Runs `op` only if the key is still the one that this contender created.
    fn guarded(&self, op: Op, cx: &mut Context<'_, impl Effects<Node>>) -> Option<CallId> {
        let compare = vec![Compare::created_at(self.key.clone(), self.revision?)];
        Some(cx.call(Request::Txn(Txn { compare, success: vec![op], failure: Vec::new() })))
    }

    pub(in crate::app) fn proclaim(
        &mut self,
        value: Bytes,
        cx: &mut Context<'_, impl Effects<Node>>,
    ) {
        let lease = self.lease().filter(|_| !cx.has(Flaw::PutWithoutLease));
        self.contest.value = value.clone();
        self.call = self.guarded(Op::Put(Put { lease, ..Put::new(self.key.clone(), value) }), cx);
    }

    pub(super) fn take_proclaimed(
        &mut self,
        result: Result<&Response, Failure>,
        cx: &mut Context<'_, impl Effects<Node>>,
    ) {
        match result {
            Ok(Response::Txn(txn)) if txn.succeeded => {
                let (key, value) = (self.key.clone(), self.contest.value.clone());
                cx.note(AppNote::Proclaimed {
                    key,
                    value,
                    is_leased: !cx.has(Flaw::PutWithoutLease),
                });
                cx.timer(AppTimer::Report, cx.app().report_interval);
            }
            Ok(_) => self.end(Ending::KeyLost, cx),
            Err(_) if cx.app().report_interval.is_some() => self.end(Ending::ReportFailed, cx),
            Err(_) => {}
        }
    }

    /// Writes to storage without rechecking the lease, which could expire right after any check.
    pub(in crate::app) fn write(&mut self, cx: &mut Context<'_, impl Effects<Node>>) {
        let (Some(fence), Some(storage)) = (self.revision, cx.config.storage_id()) else { return };
        self.phase = Phase::Writing { is_last: false };
        cx.note(AppNote::Writing { fence });
        let write = Write { client: cx.id, acquisition: fence, fence: Some(fence) };
        cx.out.send_at_once(storage, Message::Write(write));
        cx.timer(AppTimer::Write, Some(cx.config.client.timeout));
    }

    pub(in crate::app) fn take_written(
        &mut self,
        write: Write,
        outcome: Outcome,
        cx: &mut Context<'_, impl Effects<Node>>,
    ) {
        let Phase::Writing { is_last } = self.phase else { return };
        match outcome {
            _ if write.fence != self.revision => {}
            Outcome::Rejected { .. } => self.end(Ending::Fenced, cx),
            Outcome::Accepted if is_last => self.end(Ending::Released, cx),
            Outcome::Accepted => {
                self.phase = Phase::Holding;
                cx.timer(AppTimer::Write, None);
            }
        }
    }

    pub(in crate::app) fn take_timer(
        &mut self,
        timer: AppTimer,
        cx: &mut Context<'_, impl Effects<Node>>,
    ) {
        match timer {
            AppTimer::Work if cx.config.storage.is_some() => {
                if self.phase == Phase::Holding {
                    self.write(cx);
                }
                self.phase = Phase::Writing { is_last: true };
            }
            AppTimer::Work => self.end(Ending::Released, cx),
            AppTimer::Write => self.end(Ending::WriteTimedOut, cx),
            AppTimer::Report => self.proclaim(self.contest.value.clone(), cx),
            AppTimer::Start => {}
        }
    }

    /// Stops holding or waiting at once, then deletes the key and closes the session.
    pub(in crate::app) fn end(&mut self, ending: Ending, cx: &mut Context<'_, impl Effects<Node>>) {
        let was_holder = self.phase.holds();
        cx.note(AppNote::Ended { purpose: self.contest.purpose, ending, was_holder });
        cx.milestone(Milestone::Ended(ending));
        for timer in [AppTimer::Work, AppTimer::Write, AppTimer::Report] {
            cx.timer(timer, None);
        }
        self.stop_watching(cx);
        self.phase = Phase::Releasing;
        let delete = Op::DeleteRange(DeleteRange::new(KeyRange::key(self.key.clone())));
        self.call = if ending == Ending::Released { self.guarded(delete, cx) } else { None };
        match (self.call, self.lease()) {
            (Some(_), Some(lease)) => cx.command(ClientCommand::StopKeepAlive(lease)),
            _ => self.session.close(cx),
        }
    }
}
