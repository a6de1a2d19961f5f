//! Converts the notes of the store and its clients (records of what they did) to codes and fields,
//! for the event log sentences in `notes.txt`. Codes and field names are stored in traces.

use kv_server::{Answer, ClientNote, ReadMode, Request, ServerNote, ShortString};
use protocol::NodeId;
use system_api::{Config, Data, Datum, NoteData, data};
use view_model::MarkKind;

use crate::config::ClusterConfig;
use crate::system::RaftKv;

/// The kind of mark that a note gets on the timeline, if any.
pub(crate) const fn mark(note: &kv_server::Note) -> Option<MarkKind> {
    match note {
        kv_server::Note::Raft(note) => raft_view::mark(note),
        kv_server::Note::Client(
            ClientNote::ReceivedReply { .. }
            | ClientNote::ReceivedRead { .. }
            | ClientNote::Unknown { .. }
            | ClientNote::Failed { .. },
        ) => Some(MarkKind::Response),
        kv_server::Note::Server(_) | kv_server::Note::Client(_) => None,
    }
}

/// A note as data.
pub(crate) fn note_data(config: &Config, note: &kv_server::Note) -> NoteData {
    let (code, fields, context) = match note {
        kv_server::Note::Raft(note) => return raft_view::note::<RaftKv>(config, note),
        kv_server::Note::Server(note) => server_note(note),
        kv_server::Note::Client(note) => client_note(ClusterConfig::of(config), note),
    };
    NoteData { code, fields, context, ..NoteData::default() }
}

/// A note's code, its trace fields, and the extra fields that only its sentence needs.
type Parts = (&'static str, Data, Data);

/// The name of a read mode in settings and traces.
pub(crate) const fn mode_name(mode: ReadMode) -> &'static str {
    match mode {
        ReadMode::Log => "log",
        ReadMode::ReadIndex => "read-index",
        ReadMode::Lease => "lease",
        ReadMode::Local => "local",
    }
}

fn answer_data(answer: Answer) -> Datum {
    let text = |string: Option<ShortString>| string.map(|string| string.to_string());
    match answer {
        Answer::Done => "done".into(),
        Answer::Value(value) => data! { value: text(value) }.into(),
        Answer::Mismatch(found) => data! { differs: text(found) }.into(),
        Answer::TooLong => "full".into(),
        Answer::Registered(session) => data! { session: session.0 }.into(),
        Answer::NoSession => "no_session".into(),
        Answer::Superseded => "superseded".into(),
    }
}

fn server_note(note: &ServerNote) -> Parts {
    let operation_text = |request: &Request| request.operation.to_string();
    let result_text = |request: &Request, answer: Answer| data! { result_text: answer.describe(request.operation) };
    let (code, fields) = match note {
        ServerNote::Accepted { request, index } => {
            let (client, operation) = (request.client, operation_text(request));
            ("accepted", data! { client: client, operation: operation, index: index.0 })
        }
        ServerNote::Redirected { client, leader } => {
            ("redirected", data! { client: *client, leader: *leader })
        }
        ServerNote::Transferring { client } => {
            let fields = data! { client: *client, leader: None::<NodeId> };
            return ("redirected", fields, data! { is_transferring: true });
        }
        ServerNote::Applied { index, request } => {
            ("applied", data! { index: index.0, operation: request.as_ref().map(operation_text) })
        }
        ServerNote::Answered { request, answer } => {
            let (client, operation) = (request.client, operation_text(request));
            let fields =
                data! { client: client, operation: operation, answer: answer_data(*answer) };
            return ("answered", fields, result_text(request, *answer));
        }
        ServerNote::Filtered { request, index, answer } => {
            let (client, operation) = (request.client, operation_text(request));
            let answer = answer_data(*answer);
            let fields =
                data! { client: client, index: index.0, operation: operation, answer: answer };
            ("filtered", fields)
        }
        ServerNote::Read { client, serial, key, mode, index } => {
            let fields = data! {
                client: *client, op: serial.0, key: key.to_string(), how: mode_name(*mode), index: index.0,
            };
            return ("read", fields, data! { mode_text: mode.describe() });
        }
        ServerNote::GaveUp { client, index } => {
            ("gave_up", data! { client: *client, index: index.0 })
        }
    };
    (code, fields, Data::new())
}

fn client_note(config: &ClusterConfig, note: &ClientNote) -> Parts {
    let describe = |request: &Request| data! { op: request.serial.0, operation: request.operation.to_string() };
    let with = |request: &Request, fields: Data| [describe(request), fields].concat();
    let (code, fields) = match note {
        ClientNote::Sent { request, server } => ("asked", with(request, data! { server: *server })),
        ClientNote::Retried { request, server } => {
            ("asked_again", with(request, data! { server: *server }))
        }
        ClientNote::ReceivedReply { request, answer } => {
            let reads = request.operation.is_read_only();
            let context = data! { result_text: answer.describe(request.operation), reads: reads };
            return ("heard", with(request, data! { answer: answer_data(*answer) }), context);
        }
        ClientNote::ReceivedRead { request, value, mode } => {
            let answer = Answer::Value(*value);
            let fields = data! { answer: answer_data(answer), how: mode_name(*mode) };
            let context = data! { result_text: answer.describe(request.operation), mode_text: mode.describe() };
            return ("heard_read", with(request, fields), context);
        }
        ClientNote::Redirected { by, to } => ("sent_on", data! { by: *by, to: *to }),
        ClientNote::Registered { session } => ("registered", data! { session: session.0 }),
        ClientNote::SessionExpired { request } => ("session_gone", describe(request)),
        ClientNote::Unknown { request } => {
            let context = data! { sessions: config.store.workload.sessions };
            return ("ended_unknown", describe(request), context);
        }
        ClientNote::Failed { request } => ("ended_failed", describe(request)),
    };
    (code, fields, Data::new())
}
