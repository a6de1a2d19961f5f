//! Trace codes and fields for client events. They are stored names, and cannot change.

use etcd::{Call, CallId, ClientNote};
use system_api::{Config, Data, NoteData, data};

use super::watch_note;
use crate::display;

pub(super) fn data(config: &Config, note: &ClientNote) -> NoteData {
    let with_call = |call: &Call, fields: Data| {
        let request =
            display::request(&call.request, &|node| config.roster.display_name(node)).to_string();
        let background = [CallId::WORKLOAD, CallId::KEEP_ALIVE].contains(&call.id);
        [data! { id: call.serial.number, request: request, background: background }, fields]
            .concat()
    };
    let (code, fields) = match note {
        ClientNote::Sent { call, member, is_retry } => {
            ("sent", with_call(call, data! { member: *member, retry: *is_retry }))
        }
        ClientNote::Completed { call, result: Ok(reply) } => {
            let (response, revision) =
                (display::response(&reply.response).to_string(), reply.header.revision);
            ("completed", with_call(call, data! { response: response, revision: revision }))
        }
        ClientNote::Completed { call, result: Err(failure) } => {
            let unknown = failure.is_indeterminate() && !call.request.is_idempotent();
            let error = display::call_error(*failure);
            ("failed", with_call(call, data! { error: error, unknown: unknown }))
        }
        ClientNote::FailedOver { from, to, reason } => {
            ("failed_over", data! { from: *from, to: *to, why: display::call_error(*reason) })
        }
        ClientNote::WatchStarted { keys, start, member, is_resumed } => (
            "watch_requested",
            data! { keys: display::keys(keys), start: *start, member: *member, resumed: *is_resumed },
        ),
        ClientNote::WatchReply { keys, response } => {
            return watch_note("watch_received", keys, response);
        }
        ClientNote::LeaseLost { lease, is_confirmed } => {
            ("lease_lost", data! { lease: lease.to_string(), confirmed: *is_confirmed })
        }
    };
    NoteData::new(code, fields)
}
