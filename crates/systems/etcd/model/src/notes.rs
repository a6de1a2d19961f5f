//! Converts notes (the events that nodes report) to trace codes and fields. `notes.txt` has a
//! caption for each. Codes and field names are stored in traces, so they never change.

mod app;
mod client;
mod member;

use etcd::{CallId, ClientNote, MemberNote, Note, WatchResponse};
use fenced_storage::Outcome;
use system_api::{Config, NoteData, data};
use view_model::MarkKind;

use crate::display;
use crate::messages::watch_data;

pub(crate) fn data(config: &Config, note: &Note) -> NoteData {
    match note {
        Note::Member(note) => member::data(config, note),
        Note::Client(note) => client::data(config, note),
        Note::App(note) => app::data(note),
        Note::Storage(write, Outcome::Accepted) => {
            NoteData::new("write_accepted", data! { client: write.client, token: write.fence })
        }
        Note::Storage(write, Outcome::Rejected { highest }) => NoteData::new(
            "write_rejected",
            data! { client: write.client, token: write.fence, highest: *highest },
        ),
    }
}

/// A note about a watch response.
fn watch_note(code: &'static str, keys: &mvcc::KeyRange, response: &WatchResponse) -> NoteData {
    let fields = [data! { keys: display::keys(keys) }, watch_data(response)].concat();
    let summary = if let WatchResponse::Events(it) = response {
        Some(display::events(it).to_string())
    } else {
        None
    };
    NoteData { code, fields, context: data! { summary: summary } }
}

pub(crate) fn mark(note: &Note) -> Option<MarkKind> {
    if let Note::Member(MemberNote::Raft(note)) = note {
        return raft_view::mark(note);
    }
    let is_request = matches!(
        note,
        Note::Client(ClientNote::Sent { call, is_retry: false, .. }) if call.id != CallId::KEEP_ALIVE
    );
    is_request.then_some(MarkKind::Request)
}
