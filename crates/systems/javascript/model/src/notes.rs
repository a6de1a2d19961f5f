//! The notes of a server as data for `notes.txt`, and their marks.

use javascript::{Json, Message, RoleChange, ServerNote, Value, printable};
use protocol::{NodeId, NodeSet, majority};
use system_api::{Config, Data, Datum, NoteData, data};
use view_model::{KeyNote, MarkKind};

use crate::problem::with_references;
use crate::{facts, failure, messages, panels};

/// The most characters of a value in a sentence.
pub(crate) const VALUE_MAX: usize = 60;

/// Whether a server becomes leader, or leader of another term.
pub(crate) fn elects(change: &RoleChange) -> bool {
    change.role.as_deref() == Some("leader")
}

pub(crate) fn received(from: NodeId, message: &Message) -> NoteData {
    NoteData::new("received", data! { from: from, type: message.kind() })
}

pub(crate) fn data(config: &Config, note: &ServerNote) -> NoteData {
    match note {
        ServerNote::Restored => NoteData::new("restarted", Data::new()),
        ServerNote::TimedOut => NoteData::new("timed_out", Data::new()),
        ServerNote::Said(text, ..) => {
            NoteData::new("said", data! { text: with_references(config, text) })
        }
        ServerNote::Labelled(text) => {
            NoteData::new("labelled", data! { text: printable(text, VALUE_MAX) })
        }
        ServerNote::ShowedSet(set) => {
            let members: NodeSet = set.members.iter().copied().map(NodeId).collect();
            let text = printable(&set.name, VALUE_MAX);
            NoteData::new("showed_set", data! { text: text, members: members })
        }
        ServerNote::Role(change) => role(config, change),
        ServerNote::Log { kept, removed, added, last } => NoteData {
            code: "changed_log",
            fields: data! { kept: *kept, removed: *removed, added: *added },
            context: data! {
                first: kept + 1,
                last_removed: kept + removed,
                last_added: kept + added,
                entry: last.as_ref().map(entry),
            },
            ..NoteData::default()
        },
        ServerNote::Committed { from, to, is_leader } => NoteData {
            code: if from < to { "committed" } else { "uncommitted" },
            fields: data! { from: *from, to: *to },
            context: data! { first: from + 1, leads: *is_leader },
            ..NoteData::default()
        },
        ServerNote::Decided(value) => NoteData::new("decided", data! { value: short(value) }),
        ServerNote::Changed { key, from, to, within_term } => {
            let mut note = changed(config, key, from.as_ref(), to.as_ref());
            note.context.extend(data! { term: *within_term });
            note
        }
        ServerNote::Printed(line) => {
            NoteData::new("printed", data! { text: facts::console_line(line) })
        }
        ServerNote::Sent { message, to } => sent(config, message, *to),
        ServerNote::Failed(it) => {
            let at = it.location.as_ref().map(failure::place);
            NoteData::new("failed", data! { error: failure::cause(it), at: at })
        }
    }
}

/// The note as a key note, if the code has marked it as one.
pub(crate) fn key_note(config: &Config, node: NodeId, note: &ServerNote) -> Option<KeyNote> {
    let ServerNote::Said(text, location, Some(mark)) = note else { return None };
    let sentence = format!("{} {text}.", config.roster.name(node));
    Some(KeyNote {
        // The text has names and values in it, so the line says which notes are alike.
        kind: location.as_ref().map_or_else(|| text.to_string(), failure::place),
        rank: mark.rank,
        is_routine: mark.is_routine,
        is_relief: false,
        is_loss: false,
        plural: None,
        proposal: None,
        present: with_references(config, &sentence),
        // The code has only one tense, which must not be read as the state at the end.
        past: with_references(config, &format!("along the way, {sentence}")),
    })
}

fn short(value: &impl ToString) -> String {
    printable(&value.to_string(), VALUE_MAX)
}

/// An entry in a sentence: `x=7, term 2`.
pub(crate) fn entry(entry: &Json) -> String {
    let text = panels::entry_text(entry);
    match entry.field("term").and_then(|term| term.as_u64()) {
        Some(term) => format!("{text}, term {term}"),
        None => text,
    }
}

fn role(config: &Config, change: &RoleChange) -> NoteData {
    let RoleChange { role, term, previous_role, previous_term, votes, voted_for, .. } = change;
    let code = if elects(change) {
        "became_leader"
    } else if role.as_deref() == Some("candidate") {
        "became_candidate"
    } else if previous_role.is_none() && previous_term.is_none() {
        "began"
    } else if role == previous_role {
        "changed_term"
    } else {
        "changed_role"
    };
    let servers = config.roster.servers().count() as u64;
    // Its own vote alone may only mean that Synod does not recognise the code's votes.
    let voters = (elects(change) && 1 < votes.count()).then(|| config.roster.list(votes.iter()));
    NoteData {
        code,
        fields: data! { role: role.as_deref(), term: *term },
        context: data! {
            previous_role: previous_role.as_deref(),
            previous_term: *previous_term,
            voters: voters,
            without_vote: change.is_restart_without_vote,
            voted_for: voted_for.as_deref().map(|name| node_or_text(config, name)),
            count: votes.count(),
            servers: servers,
            majority: majority(servers),
        },
        ..NoteData::default()
    }
}

/// The name of a node becomes a reference, which the page highlights.
fn node_or_text(config: &Config, text: &str) -> Datum {
    config.roster.node(text).map_or_else(|| Datum::Text(short(&text)), Datum::Node)
}

fn changed(config: &Config, key: &str, from: Option<&Value>, to: Option<&Value>) -> NoteData {
    let datum = |value: Option<&Value>| match value.filter(|it| !it.is_null()).map(short) {
        Some(text) => node_or_text(config, &text),
        None => Datum::Absent,
    };
    let added = match (from, to) {
        (Some(Value::List(from)), Some(Value::List(to)))
            if from.len() + 1 == to.len() && from.iter().zip(to).all(|(a, b)| a == b) =>
        {
            to.last().map(short)
        }
        _ => None,
    };
    NoteData {
        code: "changed",
        fields: data! { key: printable(key, 40), from: datum(from), to: datum(to) },
        context: data! { added: added },
        ..NoteData::default()
    }
}

fn sent(config: &Config, message: &Message, to: NodeSet) -> NoteData {
    let name = messages::name(message);
    NoteData {
        code: if message.is_background() { "sent_heartbeat" } else { "sent" },
        fields: data! { type: message.kind(), to: to, at: message.location().map(failure::place) },
        context: data! {
            message: String::from(messages::tag(&name, message)),
            receivers: config.roster.list(to.iter()),
        },
        ..NoteData::default()
    }
}

pub(crate) fn mark(note: &ServerNote) -> Option<MarkKind> {
    match note {
        ServerNote::Role(_) => Some(MarkKind::Role),
        ServerNote::Committed { .. } | ServerNote::Decided(_) => Some(MarkKind::Commit),
        ServerNote::Restored
        | ServerNote::TimedOut
        | ServerNote::Said(..)
        | ServerNote::Labelled(_)
        | ServerNote::ShowedSet(_)
        | ServerNote::Log { .. }
        | ServerNote::Changed { .. }
        | ServerNote::Printed(_)
        | ServerNote::Sent { .. }
        | ServerNote::Failed(_) => None,
    }
}
