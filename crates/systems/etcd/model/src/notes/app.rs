//! Trace codes and fields for recipe and console events. They are stored names, and cannot change.

use etcd::{AppNote, Primitive};
use system_api::{NoteData, data};

use crate::display::{self, text};

const fn label(primitive: Primitive) -> &'static str {
    match primitive {
        Primitive::Lock => "lock",
        Primitive::Election => "election",
    }
}

pub(super) fn data(note: &AppNote) -> NoteData {
    let at_revision = |key, revision: &u64| data! { key: text(key), revision: *revision };
    let (code, fields) = match note {
        AppNote::Contending { primitive, name } => {
            ("contending", data! { purpose: label(*primitive), name: text(name) })
        }
        AppNote::SessionOpened { lease, ttl } => {
            ("session_opened", data! { lease: lease.to_string(), ttl: *ttl })
        }
        AppNote::Enqueued { key, revision } => ("enqueued", at_revision(key, revision)),
        AppNote::Waiting { key, start } => ("waiting", data! { key: text(key), start: *start }),
        AppNote::Woken { key, revision } => ("woken", at_revision(key, revision)),
        AppNote::Checking { key } => ("checking", data! { key: text(key) }),
        AppNote::Acquired { primitive, key, revision } => {
            ("acquired", data! { purpose: label(*primitive), key: text(key), revision: *revision })
        }
        AppNote::Proclaimed { key, value, is_leased } => {
            ("proclaimed", data! { key: text(key), value: text(value), leased: *is_leased })
        }
        AppNote::Writing { fence } => ("writing", data! { token: *fence }),
        AppNote::Ended { primitive, reason, was_holder } => {
            let reason = display::end_reason(*reason).0;
            ("ended", data! { purpose: label(*primitive), ending: reason, holder: *was_holder })
        }
        AppNote::LeaderObserved(leader) => {
            ("observed", data! { leader: leader.as_ref().map(|kv| text(&kv.value)) })
        }
        AppNote::Registered { key, lease } => {
            ("registered", data! { key: text(key), lease: lease.to_string() })
        }
        AppNote::Deregistered { key } => ("deregistered", data! { key: text(key) }),
        AppNote::Listed { count, revision, is_serializable } => {
            ("listed", data! { count: *count, revision: *revision, serializable: *is_serializable })
        }
        AppNote::Discovered { key, value } => {
            ("discovered", data! { key: text(key), value: text(value) })
        }
        AppNote::Removed { key } => ("forgotten", data! { key: text(key) }),
        AppNote::PodStarted { key } => ("pod_started", data! { key: text(key) }),
        AppNote::PodStopped { key } => ("pod_stopped", data! { key: text(key) }),
        AppNote::Printed { line, .. } => ("printed", data! { command: line.to_string() }),
    };
    NoteData::new(code, fields)
}
