//! Converts notes (the events that nodes report) to trace codes and fields. `notes.txt` has a
//! caption for each. Codes and field names are stored in traces, so they never change.

use protocol::NodeSet;
use registry::{Behaviour, CallerNote, HealthCause, InstanceNote, Note, RemovalReason, ServerNote};
use system_api::{Config, Data, Datum, NoteData, data};
use view_model::{MarkKind, format_duration};

use crate::messages::{attempt_error, health, operation, outcome, status};
use crate::system::Registry;
use crate::{commands, nodes};

pub(crate) fn data(config: &Config, note: &Note) -> NoteData {
    let registry = nodes::core_config(config);
    let (code, fields) = match note {
        Note::Server(note) => server_note(registry, *note),
        Note::Raft(note) => return raft_view::note::<Registry>(config, note),
        Note::Instance(note) => instance_note(*note),
        Note::Caller(note) => caller_note(registry, *note),
        Note::Command(command) => ("command", data! { command: commands::line(config, command) }),
    };
    let context = data! {
        backend: config.settings.text("backend"),
        ttl: format_duration(registry.lease().0),
        drain: format_duration(registry.drain.0),
        bug: config.settings.text(run_format::BUG_KEY),
    };
    NoteData { code, fields, context, ..NoteData::default() }
}

pub(crate) const fn behaviour(behaviour: Behaviour) -> &'static str {
    match behaviour {
        Behaviour::Healthy => "healthy",
        Behaviour::Slow => "slow",
        Behaviour::Failing => "failing",
        Behaviour::Hanging => "hanging",
    }
}

/// An empty set becomes an absent field, so that sentence templates can test for it.
fn nonempty(nodes: NodeSet) -> Datum {
    if nodes.is_empty() { Datum::Absent } else { nodes.into() }
}

fn server_note(config: &registry::Config, note: ServerNote) -> (&'static str, Data) {
    match note {
        ServerNote::Registered { instance, incarnation, health: initial, via } => {
            let service = &**config.service_name(config.service_of(instance));
            let (incarnation, health) = (incarnation.to_string(), health(initial));
            let fields = data! {
                instance: instance, service: service, incarnation: incarnation, health: health,
                via: via,
            };
            ("added", fields)
        }
        ServerNote::LeaseExpired(instance) => ("lease-expired", data! { instance: instance }),
        ServerNote::LeasesExtended(leases) => ("leases-extended", data! { leases: leases }),
        ServerNote::Renewed(instance) => ("renewed", data! { instance: instance }),
        ServerNote::Rejected(instance, op, reason) => (
            "rejected",
            data! { instance: instance, operation: operation(op), why: outcome(reason) },
        ),
        ServerNote::Checked(instance, it) => {
            ("checked", data! { instance: instance, status: it.map(status) })
        }
        ServerNote::HealthChanged(instance, it, cause) => {
            let cause = if cause == HealthCause::Ttl { "ttl" } else { "check" };
            ("health", data! { instance: instance, health: health(it), cause: cause })
        }
        ServerNote::Removed(instance, _, reason) => {
            let reason = match reason {
                RemovalReason::Deregistered => "deregistered",
                RemovalReason::Expired => "expired",
                RemovalReason::Critical => "critical",
                RemovalReason::Operator => "operator",
            };
            ("removed", data! { instance: instance, why: reason })
        }
        ServerNote::Preserved(instances, it) => (
            "preserved",
            data! { instances: instances, received: it.received, expected: it.expected },
        ),
        ServerNote::EvictionLimited(instances) => {
            ("eviction-limited", data! { instances: instances })
        }
        ServerNote::SelfPreservationSet(is_on) => ("self-preservation", data! { enabled: is_on }),
        ServerNote::CacheRefreshed(service, index) => {
            ("cache-refreshed", data! { service: &**config.service_name(service), index: index })
        }
        ServerNote::Notified(caller, index) => ("notified", data! { caller: caller, index: index }),
        ServerNote::Restarted => ("restarted", Data::new()),
        ServerNote::ReadRejected(caller) => ("read-refused", data! { caller: caller }),
        ServerNote::Synced(peer, count) => ("synced", data! { peer: peer, count: count }),
        ServerNote::Exited => ("exited", Data::new()),
        ServerNote::Ready => ("serves-reads", Data::new()),
    }
}

fn instance_note(note: InstanceNote) -> (&'static str, Data) {
    match note {
        InstanceNote::Started(it) => ("instance-started", data! { incarnation: it.to_string() }),
        InstanceNote::Ready => ("ready", Data::new()),
        InstanceNote::Registered => ("registered", Data::new()),
        InstanceNote::NotRegistered => ("forgotten", Data::new()),
        InstanceNote::RegistryTimeout(server) => ("registry-timeout", data! { server: server }),
        InstanceNote::Draining(time) => ("draining", data! { duration_us: time.0 }),
        InstanceNote::Deregistered => ("deregistered", Data::new()),
        InstanceNote::Stopped => ("stopped", Data::new()),
        InstanceNote::BehaviourChanged(it) => ("behaves", data! { behaviour: behaviour(it) }),
    }
}

fn caller_note(config: &registry::Config, note: CallerNote) -> (&'static str, Data) {
    let changes = |added, removed| data! { added: nonempty(added), removed: nonempty(removed) };
    match note {
        CallerNote::ListReceived { from, index, added, removed, passing } => {
            let list = data! { server: from, index: index, passing: passing };
            ("listed", [list, changes(added, removed)].concat())
        }
        CallerNote::IndexRegressed { from, to } => {
            ("index-went-back", data! { from: from, to: to })
        }
        CallerNote::BalancerRefreshed { added, removed } => ("balanced", changes(added, removed)),
        CallerNote::RegistryUnavailable(server) => {
            ("registry-unavailable", data! { server: server })
        }
        CallerNote::LookedUp(service, passing) => (
            "looked-up",
            data! { service: &**config.service_name(service), passing: nonempty(passing) },
        ),
        CallerNote::Sent { to, retry } => ("sent", data! { instance: to, retry: retry }),
        CallerNote::Succeeded { at, retry } => ("succeeded", data! { instance: at, retry: retry }),
        CallerNote::Failed { at, reason, next, is_first } => (
            "failed",
            data! { instance: at, why: attempt_error(reason), next: next, first: is_first },
        ),
        CallerNote::NoInstance { is_first } => ("no-instance", data! { first: is_first }),
        CallerNote::Ejected(instance) => ("ejected", data! { instance: instance }),
        CallerNote::Readmitted(instance) => ("readmitted", data! { instance: instance }),
    }
}

/// The timeline marks each change in the health or the membership of a service.
pub(crate) fn mark(note: &Note) -> Option<MarkKind> {
    let Note::Server(note) = note else { return None };
    let is_change = matches!(
        note,
        ServerNote::Registered { via: None, .. }
            | ServerNote::HealthChanged(..)
            | ServerNote::Removed(..)
    );
    is_change.then_some(MarkKind::Role)
}
