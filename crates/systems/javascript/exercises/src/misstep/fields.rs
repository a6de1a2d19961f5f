//! Finds a field that a handler reads, but that its message lacks, and a timer that has two names.
//!
//! JavaScript reads such a field as `undefined`, so the failure comes later and elsewhere. The
//! sender is to blame if the starter gives the message that field, and otherwise the reader is.

use std::collections::BTreeSet;

use javascript_model::{Message, printable};
use run_format::likely_match;

use super::source::{Source, Span};
use super::turns::{Input, Turns, is_refusal};
use super::{Clue, Finding};

/// An acceptor may leave this field out until it has a value. Its own rules judge that.
const OPTIONAL: &str = "accepted";
const NAME_MAX: usize = 40;

/// A field that the code reads from a message.
struct Read<'a> {
    /// The index of the line.
    line: usize,
    field: &'a str,
}

/// The first turn that has sent or read a message with a wrong or missing field.
pub(super) fn mismatch(turns: &Turns, source: &Source) -> Option<Finding> {
    let mut seen = BTreeSet::new();
    turns.all.iter().enumerate().find_map(|(index, turn)| {
        // A refusal may well have fewer fields.
        let message = turn.message().filter(|message| !is_refusal(message))?;
        let is_new = seen.insert((turn.is_request(), message.kind()));
        is_new.then(|| examine(turns, source, index, message))?
    })
}

/// Compares the fields of a type of message with those that its handler reads.
fn examine(turns: &Turns, source: &Source, index: usize, message: &Message) -> Option<Finding> {
    let turn = &turns.all[index];
    let kind = message.kind();
    // One function often reads the fields of all requests.
    let alike = turns.all.iter().filter(|other| match turn.is_request() {
        true => other.is_request(),
        false => other.input.subject() == kind,
    });
    let fields = alike.filter_map(|other| other.message()).flat_map(Message::fields);
    let mut present = BTreeSet::new();
    present.extend(fields.map(|(name, _)| name));
    let reads = reads(source, &turn.input);
    let is_read = |name: &str| reads.iter().any(|read| read.field == name);
    let expected = source.starter_fields(kind).filter(|_| !turn.is_request()).unwrap_or_default();
    for Read { line, field } in reads.iter().filter(|read| !present.contains(read.field)) {
        let similar = similar(field, present.iter().map(String::as_str));
        let instead = match similar {
            Some(name) => format!(" It has “{}”.", printable(name, NAME_MAX)),
            None => String::new(),
        };
        let name = printable(field, NAME_MAX);
        let has_unread_twin = similar.is_some_and(|name| !is_read(name));
        if expected.contains(field) && (*field != OPTIONAL || has_unread_twin) {
            let (sent_in, clue) = turns.origin(index)?;
            let sender = turns.name(turns.all[sent_in].server);
            let mistake = format!(
                "{sender} sent {kind} without the field “{name}”, which the receiver reads.{instead}"
            );
            let question = "Is the field there and spelt alike on both sides? A field whose value is undefined is not sent.";
            return Some(Finding { turn: sent_in, mistake, question, clue });
        }
        // The fields of a request come from the client, so the program need not write them.
        let is_unknown = !is_written(source, field) && (similar.is_some() || !turn.is_request());
        if has_unread_twin || is_unknown {
            let server = turns.name(turn.server);
            let mistake =
                format!("{server} read the field “{name}”, which {kind} does not have.{instead}");
            let question =
                "Is the field spelt as in the message? A missing field is undefined, and no error.";
            return Some(Finding { turn: index, mistake, question, clue: Clue::Read(*line, name) });
        }
    }
    None
}

/// The first expiry of a timer for whose name `onTimer` has no branch, but one for a similar name.
pub(super) fn misspelt_timer(turns: &Turns, source: &Source) -> Option<Finding> {
    let mut seen = BTreeSet::new();
    turns.all.iter().enumerate().find_map(|(index, turn)| {
        let Input::Timer(name) = turn.input else { return None };
        if !seen.insert(name) || !turn.has_no_effect() || source.selected(&turn.input).is_some() {
            return None;
        }
        let other = similar(name, source.branches_in("onTimer").map(|branch| &*branch.name))?;
        let mistake = format!(
            "{} did nothing, because onTimer has a branch for “{}”, but none for “{name}”.",
            turns.name(turn.server),
            printable(other, NAME_MAX)
        );
        let question = "Is the name spelt alike where the timer is set and where it is handled?";
        let clue = if source.starter_quotes(name) { Clue::NoAnswer } else { Clue::SetTimer };
        Some(Finding { turn: index, mistake, question, clue })
    })
}

/// The name for which `field` may be a slip.
fn similar<'n>(field: &str, names: impl Iterator<Item = &'n str>) -> Option<&'n str> {
    let names: Vec<(String, &str)> = names.map(|name| (name.to_lowercase(), name)).collect();
    let closest = likely_match(field, names.iter().map(|(lower, _)| lower.as_str()))?;
    names.iter().find(|(lower, _)| lower == closest).map(|(_, name)| *name)
}

/// What is read from a message on the way to its handler, in that, and in the functions to which
/// the handler passes it under the same name.
fn reads<'a>(source: &'a Source, input: &Input) -> Vec<Read<'a>> {
    let (Some(entry), Some(handler)) = (source.function(input.entry()), source.handler(input))
    else {
        return Vec::new();
    };
    let own = source.enclosing(handler.lines.start);
    let Some(name) = own.and_then(last_parameter) else {
        return Vec::new();
    };
    let mut lines: Vec<usize> = handler.lines.clone().collect();
    for path in source.paths(&handler).skip(1).take_while(|path| path.len() == 2) {
        if path[1].name != entry.name && last_parameter(&path[1]) == Some(name) {
            lines.extend(path[1].lines.clone());
        }
    }
    // The lines before the first branch are for every type.
    lines.extend(entry.lines.clone().take_while(|at| !source.lines[*at].has("type")));
    let read = |line: usize| {
        let reads = source.lines[line].code.reads.iter().filter(|(variable, _)| variable == name);
        reads.map(move |(_, field)| Read { line, field })
    };
    lines.into_iter().flat_map(read).collect()
}

/// The name that a handler gives to its message or request.
fn last_parameter(function: &Span) -> Option<&str> {
    let name = function.parameters.last()?.as_str();
    (!matches!(name, "" | "node" | "from")).then_some(name)
}

/// Whether the program may give some message this field.
fn is_written(source: &Source, field: &str) -> bool {
    let mut names =
        source.lines.iter().flat_map(|line| line.code.keys.iter().chain(&line.code.changes));
    names.any(|name| name == field)
}
