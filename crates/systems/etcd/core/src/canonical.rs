//! Canonical encodings for the digest of a run. Links store digests, so these must never change.

use protocol::{Canonical, Digest};

use crate::{
    Applied, Call, CallError, CallId, Caller, ClientCommand, ClientOutput, ClientTimer,
    MemberStatus, MemberTimer, Message, Origin, Output, Proposal, Record, Reply, Request, Response,
    Serial, Timer, Watch, WatchResponse,
};

/// Splits a result into two options, which have a canonical encoding.
fn split<T, E>(result: &Result<T, E>) -> (Option<&T>, Option<&E>) {
    (result.as_ref().ok(), result.as_ref().err())
}

impl Canonical for Serial {
    fn canonical(&self, digest: &mut Digest) {
        digest.word(u64::from(self.incarnation) << 32 | u64::from(self.number));
    }
}

impl Canonical for Caller {
    fn canonical(&self, digest: &mut Digest) {
        (self.client, self.serial).canonical(digest);
    }
}

impl Canonical for CallId {
    fn canonical(&self, digest: &mut Digest) {
        digest.word(self.0);
    }
}

impl Canonical for Call {
    fn canonical(&self, digest: &mut Digest) {
        (self.id, self.serial, &self.request).canonical(digest);
    }
}

impl Canonical for Proposal {
    fn canonical(&self, digest: &mut Digest) {
        match self.origin {
            Origin::Client(caller) => digest.variant(0, &(caller, &self.request)),
            Origin::Leader(member) => digest.variant(1, &(member, &self.request)),
        }
    }
}

impl Canonical for Request {
    fn canonical(&self, digest: &mut Digest) {
        match self {
            Self::Store(request) => digest.variant(0, request),
            Self::LeaseKeepAlive(lease) => digest.variant(1, lease),
            Self::LeaseTimeToLive(lease) => digest.variant(2, lease),
            Self::LeaseLeases => digest.word(3),
            Self::MemberList => digest.word(4),
            Self::MemberAdd(node) => digest.variant(5, node),
            Self::MemberAddLearner(node) => digest.variant(6, node),
            Self::MemberPromote(node) => digest.variant(7, node),
            Self::MemberRemove(node) => digest.variant(8, node),
            Self::Status => digest.word(9),
            Self::MoveLeader(node) => digest.variant(10, node),
        }
    }
}

impl Canonical for Response {
    fn canonical(&self, digest: &mut Digest) {
        match self {
            Self::Store(response) => digest.variant(0, response),
            Self::LeaseKeepAlive(ttl) => digest.variant(1, ttl),
            Self::LeaseTimeToLive(lease) => {
                digest.variant(2, &lease.as_ref().map(|it| (it.remaining, it.granted, &it.keys)));
            }
            Self::LeaseLeases(leases) => digest.variant(3, leases),
            Self::Members(configuration) => digest.variant(4, configuration),
            Self::Status(MemberStatus { leader, is_learner, commit, applied, db_size }) => {
                digest.variant(5, &(leader, u64::from(*is_learner), (commit, applied, db_size)));
            }
            Self::MoveLeader => digest.word(6),
        }
    }
}

impl Canonical for Reply {
    fn canonical(&self, digest: &mut Digest) {
        let header = (self.header.member, self.header.revision, self.header.term);
        (header, &self.response).canonical(digest);
    }
}

impl Canonical for CallError {
    fn canonical(&self, digest: &mut Digest) {
        match self {
            Self::Etcd(error) => digest.variant(0, error),
            Self::DeadlineExceeded => digest.word(1),
            Self::Unavailable => digest.word(2),
        }
    }
}

impl Canonical for Watch {
    fn canonical(&self, digest: &mut Digest) {
        (&self.keys, self.start).canonical(digest);
        for option in [self.prev_kv, self.require_leader, self.progress_notify] {
            digest.word(option.into());
        }
    }
}

impl Canonical for WatchResponse {
    fn canonical(&self, digest: &mut Digest) {
        match self {
            Self::Created(revision) => digest.variant(0, revision),
            Self::Events(events) => digest.variant(1, events),
            Self::Progress(revision) => digest.variant(2, revision),
            Self::Compacted(revision) => digest.variant(3, revision),
            Self::Cancelled(error) => digest.variant(4, error),
        }
    }
}

impl Canonical for Message {
    fn canonical(&self, digest: &mut Digest) {
        match self {
            Self::Raft(message) => digest.variant(0, message),
            Self::Propose(op) => digest.variant(1, op),
            Self::Forward(caller, request) => digest.variant(2, &(caller, request)),
            Self::ForwardReply(caller, result) => digest.variant(3, &(caller, split(result))),
            Self::Connect => digest.word(4),
            Self::Connected => digest.word(5),
            Self::Request(serial, request) => digest.variant(6, &(serial, request)),
            Self::Reply(serial, result) => digest.variant(7, &(serial, split(result))),
            Self::Watch(serial, watch) => digest.variant(8, &(serial, watch)),
            Self::CancelWatch(serial) => digest.variant(9, serial),
            Self::WatchReply(serial, response) => digest.variant(10, &(serial, response)),
            Self::Write(write) => digest.variant(11, write),
            Self::WriteReply(write, outcome) => digest.variant(12, &(write, outcome)),
            Self::Heartbeat { commit } => digest.variant(13, commit),
        }
    }
}

impl Canonical for MemberTimer {
    fn canonical(&self, digest: &mut Digest) {
        match self {
            Self::Raft(timer) => digest.variant(0, timer),
            Self::FirstTick => digest.word(1),
            Self::Lease => digest.word(2),
            Self::Checkpoint => digest.word(3),
            Self::Request => digest.word(4),
            Self::NoLeader => digest.word(5),
            Self::Progress => digest.word(6),
        }
    }
}

impl Canonical for ClientTimer {
    fn canonical(&self, digest: &mut Digest) {
        digest.word(*self as u64);
    }
}

impl Canonical for Applied {
    fn canonical(&self, digest: &mut Digest) {
        (self.index, &self.entry, self.store.revision()).canonical(digest);
    }
}

impl Canonical for ClientCommand {
    fn canonical(&self, digest: &mut Digest) {
        match self {
            Self::Call { id, request, to } => digest.variant(0, &(id, request, to)),
            Self::Watch { id, watch, to } => digest.variant(1, &(id, watch, to)),
            Self::CancelWatch(id) => digest.variant(2, id),
            Self::KeepAlive { lease, ttl } => digest.variant(3, &(lease, ttl)),
            Self::StopKeepAlive(lease) => digest.variant(4, lease),
            Self::Connect(member) => digest.variant(5, member),
        }
    }
}

impl Canonical for ClientOutput {
    fn canonical(&self, digest: &mut Digest) {
        match self {
            Self::Invoked(call) => digest.variant(0, call),
            Self::Completed { call, result } => digest.variant(1, &(call.serial, split(result))),
            Self::WatchStarted { id, watch } => digest.variant(2, &(id, watch)),
            Self::WatchReply { id, response } => digest.variant(3, &(id, response)),
            Self::LeaseLost(lease) => digest.variant(4, lease),
        }
    }
}

impl Canonical for Timer {
    fn canonical(&self, digest: &mut Digest) {
        match self {
            Self::Member(timer) => digest.variant(0, timer),
            Self::Client(timer) => digest.variant(1, timer),
            Self::App(timer) => digest.variant(2, &(*timer as u64)),
        }
    }
}

impl Canonical for Output {
    fn canonical(&self, digest: &mut Digest) {
        match self {
            Self::Applied(applied) => digest.variant(0, applied),
            Self::Client(output) => digest.variant(1, output),
            Self::Contender(event) => digest.variant(2, event),
        }
    }
}

impl Canonical for Record {
    fn canonical(&self, digest: &mut Digest) {
        match self {
            Self::Raft(record) => digest.variant(0, record),
            Self::Storage(storage) => digest.variant(1, storage),
        }
    }
}
