//! The content of messages as data, with the field names of Raft Figure 2. Other programs read
//! these fields in traces: once published, each keeps its meaning.

use kv::{Answer, Command, Operation, Outcome, Request, Serial, Word};
use lab::data;
use lab::kit::{Data, Datum};
use protocol::NodeId;
use raft::{AppendResult, Configuration, Entry};

use crate::notes::how;

/// The type of a message and its fields.
pub(crate) fn fields(from: NodeId, message: &kv::Message) -> Data {
    let (kind, fields) = match message {
        kv::Message::Raft(message) => {
            let (kind, fields) = raft_fields(from, message);
            (kind, with(data! { term: message.term().0 }, fields))
        }
        kv::Message::Request(request) => {
            let Command { client: _, serial, operation, session: _ } = **request;
            ("ClientRequest", asked(from, serial, operation))
        }
        kv::Message::Read { serial, key, how: way } => {
            ("ClientRead", data! { op: serial.0, key: key.to_string(), how: how(*way) })
        }
        kv::Message::Reply { serial, outcome } => {
            ("ClientReply", with(data! { op: serial.0 }, outcome_fields(*outcome)))
        }
    };
    with(data! { type: kind }, fields)
}

fn with(mut data: Data, more: Data) -> Data {
    data.extend(more);
    data
}

fn raft_fields(from: NodeId, message: &raft::Message<Request>) -> (&'static str, Data) {
    let last = |at: raft::Position| data! { lastLogIndex: at.index.0, lastLogTerm: at.term.0 };
    match message {
        raft::Message::RequestVote(request) => {
            let fields = with(data! { candidateId: from }, last(request.last));
            let transfer = if request.transfer {
                data! { transfer: true }
            } else {
                Data::new()
            };
            ("RequestVote", with(fields, transfer))
        }
        raft::Message::PreVote(request) => {
            ("PreVote", with(data! { candidateId: from }, last(request.last)))
        }
        raft::Message::VoteReply(it) => ("RequestVoteReply", data! { voteGranted: it.granted }),
        raft::Message::PreVoteReply(it) => ("PreVoteReply", data! { voteGranted: it.granted }),
        raft::Message::Append(append) => {
            let fields = data! {
                leaderId: from,
                prevLogIndex: append.previous.index.0,
                prevLogTerm: append.previous.term.0,
                entries: append.entries.iter().map(|it| entry(&it)).collect::<Datum>(),
                leaderCommit: append.commit.0,
            };
            ("AppendEntries", fields)
        }
        raft::Message::Confirm(it) => ("Confirm", data! { leaderId: from, round: it.round }),
        raft::Message::Confirmed(it) => ("ConfirmReply", data! { round: it.round }),
        raft::Message::ReadIndex(it) => ("ReadIndex", data! { read: it.read.0 }),
        raft::Message::ReadIndexReply(it) => {
            ("ReadIndexReply", data! { read: it.read.0, index: it.index.0 })
        }
        raft::Message::TimeoutNow(_) => ("TimeoutNow", data! { leaderId: from }),
        raft::Message::Snapshot(install) => {
            let snapshot = &install.snapshot;
            let fields = data! {
                leaderId: from,
                lastIncludedIndex: snapshot.last.index.0,
                lastIncludedTerm: snapshot.last.term.0,
                configuration: members(&snapshot.configuration),
                bytes: snapshot.state.len() as u64,
            };
            ("InstallSnapshot", fields)
        }
        raft::Message::AppendReply(reply) => {
            let fields = match reply.result {
                AppendResult::Matched(index) => data! { success: true, matchIndex: index.0 },
                AppendResult::Refused { probed, hint } => data! {
                    success: false, probedIndex: probed.0,
                    hintIndex: hint.index.0, hintTerm: hint.term.0,
                },
            };
            ("AppendEntriesReply", fields)
        }
    }
}

/// An entry of a log; the no-op of a new leader has no operation.
pub(crate) fn entry(entry: &Entry<Request>) -> Data {
    let op = entry.op.as_ref().map(|it| asked(it.client, it.serial, it.operation));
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

fn text(word: Option<Word>) -> Option<String> {
    word.map(|word| word.to_string())
}

/// An operation, with its client and serial number.
pub(crate) fn asked(client: NodeId, serial: Serial, operation: Operation) -> Data {
    let (f, value) = match operation {
        Operation::Put { value, .. } => ("put", value.to_string().into()),
        Operation::Get { .. } => ("get", Datum::Absent),
        Operation::Delete { .. } => ("delete", Datum::Absent),
        Operation::Append { value, .. } => ("append", value.to_string().into()),
        Operation::Register => ("register", Datum::Absent),
        Operation::CompareAndSet { expected, value, .. } => {
            ("cas", [expected, value].iter().map(Word::to_string).collect())
        }
    };
    let key = operation.key().map_or(String::new(), |key| key.to_string());
    data! { id: client, op: serial.0, f: f, key: key, value: value }
}

/// The result of a request, as a server reports it.
fn outcome_fields(outcome: Outcome) -> Data {
    match outcome {
        Outcome::Applied(Answer::Done) => data! { outcome: "done" },
        Outcome::Applied(Answer::Value(value)) => data! { outcome: "value", value: text(value) },
        Outcome::Applied(Answer::Differs(found)) => {
            data! { outcome: "differs", found: text(found) }
        }
        Outcome::Applied(Answer::Full) => data! { outcome: "full" },
        Outcome::Applied(Answer::Registered(session)) => {
            data! { outcome: "registered", session: session.0 }
        }
        Outcome::Applied(Answer::NoSession) => data! { outcome: "no_session" },
        Outcome::Applied(Answer::Superseded) => data! { outcome: "superseded" },
        Outcome::Read { value, how: way } => {
            data! { outcome: "read", value: text(value), how: how(way) }
        }
        Outcome::NotLeader(leader) => data! { outcome: "not_leader", leader: leader },
        Outcome::Unknown => data! { outcome: "unknown" },
    }
}
