//! The content of messages as data. Other programs read these fields in traces: once published,
//! each keeps its meaning.

use kv_server::{Answer, Command, Operation, Outcome, Serial, ShortString};
use protocol::NodeId;
use system_api::{Data, Datum, data};

use crate::notes::mode_name;
use crate::system::RaftKv;

/// The type of a message and its fields.
pub(crate) fn fields(from: NodeId, message: &kv_server::Message) -> Data {
    let (kind, fields) = match message {
        kv_server::Message::Raft(message) => {
            (raft_view::message_name(message), raft_view::message_data::<RaftKv>(from, message))
        }
        kv_server::Message::Request(request) => {
            let Command { client: _, serial, operation, session: _ } = **request;
            ("ClientRequest", operation_data(from, serial, operation))
        }
        kv_server::Message::Read { serial, key, mode } => {
            ("ClientRead", data! { op: serial.0, key: key.to_string(), how: mode_name(*mode) })
        }
        kv_server::Message::Reply { serial, outcome } => {
            ("ClientReply", [data! { op: serial.0 }, outcome_fields(*outcome)].concat())
        }
    };
    [data! { type: kind }, fields].concat()
}

fn text(string: Option<ShortString>) -> Option<String> {
    string.map(|string| string.to_string())
}

/// An operation, with its client and serial number.
pub(crate) fn operation_data(client: NodeId, serial: Serial, operation: Operation) -> Data {
    let (f, value) = match operation {
        Operation::Put { value, .. } => ("put", value.to_string().into()),
        Operation::Get { .. } => ("get", Datum::Absent),
        Operation::Delete { .. } => ("delete", Datum::Absent),
        Operation::Append { value, .. } => ("append", value.to_string().into()),
        Operation::Register => ("register", Datum::Absent),
        Operation::CompareAndSet { expected, value, .. } => {
            ("cas", [expected, value].iter().map(ShortString::to_string).collect())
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
        Outcome::Applied(Answer::Mismatch(found)) => {
            data! { outcome: "differs", found: text(found) }
        }
        Outcome::Applied(Answer::TooLong) => data! { outcome: "full" },
        Outcome::Applied(Answer::Registered(session)) => {
            data! { outcome: "registered", session: session.0 }
        }
        Outcome::Applied(Answer::NoSession) => data! { outcome: "no_session" },
        Outcome::Applied(Answer::Superseded) => data! { outcome: "superseded" },
        Outcome::Read { value, mode } => {
            data! { outcome: "read", value: text(value), how: mode_name(mode) }
        }
        Outcome::NotLeader(leader) => data! { outcome: "not_leader", leader: leader },
        Outcome::Unknown => data! { outcome: "unknown" },
    }
}
