//! Translates Synod's ids, entries and messages to those of the library.

use kv_server::Request;
use protocol::{Canonical, Digest, NodeId};
use raft::{AppendResult, Position};
use tikv_raft::CAMPAIGN_TRANSFER;
use tikv_raft::eraftpb::{ConfState, Entry, Message, MessageType, Snapshot};

/// Ids start at 1 in the library, where 0 means nobody.
pub(crate) fn id(node: NodeId) -> u64 {
    u64::from(node.0) + 1
}

pub(crate) fn voters(members: &[NodeId]) -> ConfState {
    ConfState { voters: members.iter().copied().map(id).collect(), ..ConfState::default() }
}

/// The library never reads an operation, so its digest can stand for it.
pub(crate) fn data(request: &Request) -> Vec<u8> {
    let mut digest = Digest::default();
    request.canonical(&mut digest);
    digest.value().to_be_bytes().to_vec()
}

/// The entries that follow the index `previous`.
pub(crate) fn entries(
    previous: u64,
    entries: impl Iterator<Item = raft::Entry<Request>>,
) -> Vec<Entry> {
    let mut translated = Vec::new();
    for (index, entry) in (previous + 1..).zip(entries) {
        let data = entry.op.as_ref().map_or_default(data);
        translated.push(Entry { index, term: entry.term.0, data: data.into(), ..Entry::default() });
    }
    translated
}

pub(crate) fn snapshot(last: Position, members: &[NodeId]) -> Snapshot {
    let mut snapshot = Snapshot::default();
    let metadata = snapshot.mut_metadata();
    metadata.index = last.index.0;
    metadata.term = last.term.0;
    metadata.set_conf_state(voters(members));
    snapshot
}

pub(crate) fn message(
    from: NodeId,
    to: NodeId,
    original: &raft::Message<Request>,
    members: &[NodeId],
) -> Message {
    let mut message = Message {
        msg_type: message_type(original),
        from: id(from),
        to: id(to),
        term: original.term().0,
        ..Message::default()
    };
    match original {
        raft::Message::RequestVote(request) | raft::Message::PreVote(request) => {
            message.index = request.last.index.0;
            message.log_term = request.last.term.0;
            if request.transfer {
                message.context = CAMPAIGN_TRANSFER.into();
            }
        }
        raft::Message::VoteReply(reply) | raft::Message::PreVoteReply(reply) => {
            message.reject = !reply.granted;
        }
        raft::Message::Append(append) => {
            message.index = append.previous.index.0;
            message.log_term = append.previous.term.0;
            message.entries = entries(message.index, append.entries.iter()).into();
            message.commit = append.commit.0;
        }
        raft::Message::AppendReply(reply) => match reply.result {
            AppendResult::Matched(index) => message.index = index.0,
            AppendResult::Refused { probed, hint } => {
                message.reject = true;
                message.index = probed.0;
                message.reject_hint = hint.index.0;
                message.log_term = hint.term.0;
            }
        },
        raft::Message::Snapshot(install) => {
            message.set_snapshot(snapshot(install.snapshot.last, members));
        }
        // Reads are not compared, so their messages carry only a term.
        raft::Message::Confirm(_)
        | raft::Message::Confirmed(_)
        | raft::Message::ReadIndex(_)
        | raft::Message::ReadIndexReply(_)
        | raft::Message::TimeoutNow(_) => {}
    }
    message
}

fn message_type(message: &raft::Message<Request>) -> MessageType {
    match message {
        raft::Message::RequestVote(_) => MessageType::MsgRequestVote,
        raft::Message::VoteReply(_) => MessageType::MsgRequestVoteResponse,
        raft::Message::PreVote(_) => MessageType::MsgRequestPreVote,
        raft::Message::PreVoteReply(_) => MessageType::MsgRequestPreVoteResponse,
        raft::Message::Append(_) => MessageType::MsgAppend,
        raft::Message::AppendReply(_) => MessageType::MsgAppendResponse,
        raft::Message::Snapshot(_) => MessageType::MsgSnapshot,
        raft::Message::TimeoutNow(_) => MessageType::MsgTimeoutNow,
        raft::Message::Confirm(_) => MessageType::MsgHeartbeat,
        raft::Message::Confirmed(_) => MessageType::MsgHeartbeatResponse,
        // Without a read in it, this type has no effect beyond its term, in any role.
        raft::Message::ReadIndex(_) | raft::Message::ReadIndexReply(_) => {
            MessageType::MsgReadIndexResp
        }
    }
}
