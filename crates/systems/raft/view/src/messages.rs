//! The content of messages as data, with the field names of Raft Figure 2. Other programs read
//! these fields in traces: once published, each keeps its meaning.

use protocol::NodeId;
use raft::{AppendResult, Configuration, Entry, Message, Position};
use system_api::{Data, Datum, data};

use crate::has_raft::HasRaft;

/// The name of a message in the paper.
pub const fn message_name<O: Clone + Eq>(message: &Message<O>) -> &'static str {
    match message {
        Message::RequestVote(_) => "RequestVote",
        Message::VoteReply(_) => "RequestVoteReply",
        Message::PreVote(_) => "PreVote",
        Message::PreVoteReply(_) => "PreVoteReply",
        Message::Append(_) => "AppendEntries",
        Message::AppendReply(_) => "AppendEntriesReply",
        Message::Confirm(_) => "Confirm",
        Message::Confirmed(_) => "ConfirmReply",
        Message::ReadIndex(_) => "ReadIndex",
        Message::ReadIndexReply(_) => "ReadIndexReply",
        Message::TimeoutNow(_) => "TimeoutNow",
        Message::Snapshot(_) => "InstallSnapshot",
    }
}

/// The fields of a message from this server.
pub fn message_data<T: HasRaft>(from: NodeId, message: &Message<T::Op>) -> Data {
    let candidate = |last: Position| {
        data! { candidateId: from, lastLogIndex: last.index.0, lastLogTerm: last.term.0 }
    };
    let fields = match message {
        Message::RequestVote(request) if request.transfer => {
            [candidate(request.last), data! { transfer: true }].concat()
        }
        Message::RequestVote(request) | Message::PreVote(request) => candidate(request.last),
        Message::VoteReply(it) | Message::PreVoteReply(it) => data! { voteGranted: it.granted },
        Message::Append(append) => data! {
            leaderId: from,
            prevLogIndex: append.previous.index.0,
            prevLogTerm: append.previous.term.0,
            entries: append.entries.iter().map(|it| entry_data::<T>(&it)).collect::<Datum>(),
            leaderCommit: append.commit.0,
        },
        Message::AppendReply(reply) => match reply.result {
            AppendResult::Matched(index) => data! { success: true, matchIndex: index.0 },
            AppendResult::Refused { probed, hint } => data! {
                success: false, probedIndex: probed.0,
                hintIndex: hint.index.0, hintTerm: hint.term.0,
            },
        },
        Message::Confirm(it) => data! { leaderId: from, round: it.round },
        Message::Confirmed(it) => data! { round: it.round },
        Message::ReadIndex(it) => data! { read: it.read.0 },
        Message::ReadIndexReply(it) => data! { read: it.read.0, index: it.index.0 },
        Message::TimeoutNow(_) => data! { leaderId: from },
        Message::Snapshot(it) => data! {
            leaderId: from,
            lastIncludedIndex: it.snapshot.last.index.0,
            lastIncludedTerm: it.snapshot.last.term.0,
            configuration: members(&it.snapshot.configuration),
            bytes: it.snapshot.state.size() as u64,
        },
    };
    [data! { term: message.term().0 }, fields].concat()
}

/// An entry of a log; the no-op of a new leader has no operation.
pub fn entry_data<T: HasRaft>(entry: &Entry<T::Op>) -> Data {
    let op = entry.op.as_ref().map(T::op_data);
    let mut fields = data! { term: entry.term.0, op: op };
    fields.extend(entry.configuration.as_deref().map(|it| ("configuration", members(it).into())));
    fields
}

fn members(configuration: &Configuration) -> Data {
    let (outgoing, learners) = (configuration.outgoing(), configuration.learners());
    let mut fields = data! { voters: configuration.voters() };
    fields.extend((!outgoing.is_empty()).then(|| ("outgoing", outgoing.into())));
    fields.extend((!learners.is_empty()).then(|| ("learners", learners.into())));
    fields
}
