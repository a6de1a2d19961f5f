//! The lock and election recipes of etcd's `concurrency` package. In both, the oldest key wins.
//!
//! A contender creates a key under its session lease, and becomes the holder once no older key is
//! left. The key's create revision is its fencing token. `holder.rs` covers the holder's behaviour.

mod holder;

use mvcc::{
    Bytes, Compare, EventKind, KeyRange, KeyValue, LeaseId, Op, OpResponse, Put, Range,
    RangeResponse, Request, Response, Revision, Txn, TxnResponse,
};
use protocol::Effects;

use super::context::Context;
use super::session::{Change, Session};
use super::{AppNote, Ending, Form, Milestone};
use crate::api::{Failure, WatchResponse};
use crate::client::{CallId, ClientCommand, ClientOutput};
use crate::config::Flaw;
use crate::node::Node;

/// The concurrency primitive that a contender uses.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Purpose {
    /// A lock.
    Lock,
    /// A leader election.
    Election,
}

/// A request to acquire a lock or to campaign in an election.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Contest {
    /// Lock or election.
    pub purpose: Purpose,
    /// The name of the lock or election.
    pub name: Bytes,
    /// The value of the contender's key.
    pub value: Bytes,
    /// The session TTL, in seconds.
    pub ttl: u64,
}

/// The state of a contender.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Phase {
    /// Requesting a session lease.
    Granting,
    /// Creating its key.
    Enqueuing,
    /// Looking up the key that precedes its own.
    Searching,
    /// Waiting for the deletion of this key.
    Waiting(Bytes),
    /// Checking that its own key still exists, now that no older key is left.
    Checking,
    /// Holding the lock or the leadership.
    Holding,
    /// Still the holder, and waiting for the storage node's reply.
    Writing {
        /// Whether to release after the write.
        is_last: bool,
    },
    /// Deleting its key.
    Releasing,
}

impl Phase {
    /// Whether the contender believes that it is the holder.
    pub const fn holds(&self) -> bool {
        matches!(self, Self::Holding | Self::Writing { .. })
    }
}

/// A client that waits for, or holds, a lock or the leadership.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Contender {
    contest: Contest,
    phase: Phase,
    session: Session,
    /// Empty until the session is open.
    key: Bytes,
    revision: Option<Revision>,
    call: Option<CallId>,
    watch: Option<CallId>,
}

impl Contender {
    /// The lock or election that it contends for.
    pub const fn contest(&self) -> &Contest {
        &self.contest
    }

    /// The current phase.
    pub const fn phase(&self) -> &Phase {
        &self.phase
    }

    /// The session lease.
    pub const fn lease(&self) -> Option<LeaseId> {
        self.session.lease()
    }

    /// The contender's key, once its creation is confirmed.
    pub fn key(&self) -> Option<&Bytes> {
        self.revision.map(|_| &self.key)
    }

    /// The key's create revision, which is both the queue position and the fencing token.
    pub const fn revision(&self) -> Option<Revision> {
        self.revision
    }

    pub(super) fn start(contest: Contest, cx: &mut Context<'_, impl Effects<Node>>) -> Self {
        cx.note(AppNote::Contending { purpose: contest.purpose, name: contest.name.clone() });
        cx.milestone(Milestone::Requested);
        let (session, key) = (Session::open(contest.ttl, cx), Bytes::default());
        Self {
            contest,
            phase: Phase::Granting,
            session,
            key,
            revision: None,
            call: None,
            watch: None,
        }
    }

    pub(super) fn is_finished(&self) -> bool {
        self.phase == Phase::Releasing && self.call.is_none()
    }

    pub(super) fn take(&mut self, output: &ClientOutput, cx: &mut Context<'_, impl Effects<Node>>) {
        match self.session.take(output, cx) {
            Some(Change::Opened(lease)) => {
                self.key = cx.app().form.key(&self.contest.name, lease);
                self.enqueue(cx);
            }
            Some(Change::Refused(error)) => self.end(Ending::Refused(error), cx),
            Some(Change::Lost) if self.phase.holds() => self.end(Ending::SessionExpired, cx),
            // As in etcd, a waiter keeps waiting, and detects the loss when its turn comes.
            Some(Change::Lost) | None => {}
        }
        if let Some(result) = output.ends(&mut self.call) {
            self.take_result(result, cx);
        } else if let Some(news) = output.news_of(self.watch) {
            self.take_news(news, cx);
        }
    }

    fn take_result(
        &mut self,
        result: Result<&Response, Failure>,
        cx: &mut Context<'_, impl Effects<Node>>,
    ) {
        match (&self.phase, result, result.err().and_then(Failure::refusal)) {
            (Phase::Releasing, ..) => self.session.close(cx),
            (Phase::Holding | Phase::Writing { .. }, ..) => self.take_proclaimed(result, cx),
            (_, _, Some(mvcc::Error::LeaseNotFound)) => self.end(Ending::SessionExpired, cx),
            (_, _, Some(error)) => self.end(Ending::Refused(error), cx),
            (Phase::Enqueuing, Ok(Response::Txn(txn)), _) => self.take_enqueued(txn, cx),
            (Phase::Searching, Ok(Response::Range(ahead)), _) => self.take_search(ahead, cx),
            (Phase::Checking, Ok(Response::Range(own)), _) => match own.kvs.first() {
                Some(kv) if Some(kv.create_revision) == self.revision => self.acquire_if_alive(cx),
                Some(_) | None => self.end(Ending::KeyLost, cx),
            },
            _ => self.try_again(cx),
        }
    }

    /// Retries the current step. All steps before acquisition are idempotent.
    fn try_again(&mut self, cx: &mut Context<'_, impl Effects<Node>>) {
        match self.revision {
            Some(revision) => self.search(revision, cx),
            None => self.enqueue(cx),
        }
    }

    /// Creates the key unless it exists, and reads the holder in the same transaction.
    fn enqueue(&mut self, cx: &mut Context<'_, impl Effects<Node>>) {
        let put =
            Put { lease: self.lease(), ..Put::new(self.key.clone(), self.contest.value.clone()) };
        let own = Op::Range(Range::new(KeyRange::key(self.key.clone())));
        let (mut success, mut failure) = (vec![Op::Put(put)], vec![own]);
        if cx.app().form == Form::Queue {
            let holder = Op::Range(Range::first_created(Form::Queue.keys(&self.contest.name)));
            success.push(holder.clone());
            failure.push(holder);
        }
        let compare = vec![Compare::created_at(self.key.clone(), 0)];
        self.phase = Phase::Enqueuing;
        self.call = Some(cx.call(Request::Txn(Txn { compare, success, failure })));
    }

    fn take_enqueued(&mut self, txn: &TxnResponse, cx: &mut Context<'_, impl Effects<Node>>) {
        let revision = match first_key(txn, 0) {
            None => txn.revision,
            // An earlier attempt took effect, though its reply was lost.
            Some(own) if own.lease == self.lease() || cx.app().form == Form::Queue => {
                own.create_revision
            }
            Some(other) => return self.wait_for(other.key.clone(), txn.revision, cx),
        };
        self.revision = Some(revision);
        if first_key(txn, 1).is_none_or(|holder| holder.create_revision == revision) {
            return self.acquire_if_alive(cx);
        }
        cx.note(AppNote::Enqueued { key: self.key.clone(), revision });
        self.search(revision, cx);
    }

    /// Finds the immediate predecessor. Watching only that key wakes one waiter per deletion.
    fn search(&mut self, own: Revision, cx: &mut Context<'_, impl Effects<Node>>) {
        let mut ahead = Range::last_created(Form::Queue.keys(&self.contest.name), own - 1);
        if cx.has(Flaw::Herd) {
            ahead.sort_order = Some(mvcc::SortOrder::Ascend);
        }
        self.phase = Phase::Searching;
        self.call = Some(cx.call(Request::Range(ahead)));
    }

    fn take_search(&mut self, ahead: &RangeResponse, cx: &mut Context<'_, impl Effects<Node>>) {
        if let Some(kv) = ahead.kvs.first() {
            self.wait_for(kv.key.clone(), ahead.revision, cx);
        } else if cx.has(Flaw::NoRecheck) {
            self.acquire(cx);
        } else {
            cx.note(AppNote::Checking { key: self.key.clone() });
            self.phase = Phase::Checking;
            self.call = Some(cx.call(Request::Range(Range::new(KeyRange::key(self.key.clone())))));
        }
    }

    /// Waits for the deletion of a key that existed at `revision`. Watching from the next revision
    /// cannot miss the deletion.
    fn wait_for(&mut self, key: Bytes, seen: Revision, cx: &mut Context<'_, impl Effects<Node>>) {
        let start = if cx.has(Flaw::WatchFromNow) { 0 } else { seen + 1 };
        cx.note(AppNote::Waiting { key: key.clone(), start });
        self.watch = Some(cx.watch(KeyRange::key(key.clone()), start));
        self.phase = Phase::Waiting(key);
    }

    fn take_news(&mut self, news: &WatchResponse, cx: &mut Context<'_, impl Effects<Node>>) {
        if let WatchResponse::Events(events) = news
            && let Some(delete) = events.iter().find(|event| event.kind == EventKind::Delete)
        {
            cx.note(AppNote::Woken { key: delete.kv.key.clone(), revision: delete.revision() });
        } else if !matches!(news, WatchResponse::Compacted(_)) {
            return;
        }
        self.stop_watching(cx);
        self.try_again(cx);
    }

    fn stop_watching(&mut self, cx: &mut Context<'_, impl Effects<Node>>) {
        if let Some(watch) = self.watch.take() {
            cx.command(ClientCommand::CancelWatch(watch));
        }
    }

    fn acquire_if_alive(&mut self, cx: &mut Context<'_, impl Effects<Node>>) {
        match self.session.is_lost() {
            true => self.end(Ending::SessionExpired, cx),
            false => self.acquire(cx),
        }
    }
}

/// The first key returned by the operation at `index`.
fn first_key(txn: &TxnResponse, place: usize) -> Option<&KeyValue> {
    let OpResponse::Range(range) = txn.responses.get(place)? else { return None };
    range.kvs.first()
}
