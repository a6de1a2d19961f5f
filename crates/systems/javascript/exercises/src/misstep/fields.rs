//! Finds a field that a handler reads, but that its message lacks, and a timer that has two names.
//!
//! JavaScript reads such a field as `undefined`, so the failure comes later and elsewhere. The
//! sender is to blame if the starter gives the message that field, and otherwise the reader is.

use std::collections::BTreeSet;

use javascript_model::{Message, printable};
use run_format::likely_match;

use super::source::{QUOTES, Source, Span, words};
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
pub(super) fn mismatch(turns: &Turns, source: &Source<'_>) -> Option<Finding> {
    let mut seen = BTreeSet::new();
    turns.all.iter().enumerate().find_map(|(index, turn)| {
        // A refusal may well have fewer fields.
        let message = turn.message().filter(|message| !is_refusal(message))?;
        let is_new = seen.insert((turn.is_request(), message.kind()));
        is_new.then(|| examine(turns, source, index, message))?
    })
}

/// Compares the fields of a type of message with those that its handler reads.
fn examine(turns: &Turns, source: &Source<'_>, index: usize, message: &Message) -> Option<Finding> {
    let turn = &turns.all[index];
    let kind = message.kind();
    // One function often reads the fields of all requests.
    let alike = turns.all.iter().filter(|other| match turn.is_request() {
        true => other.is_request(),
        false => other.input.subject() == kind,
    });
    let fields = alike.filter_map(|other| other.message()).flat_map(Message::fields);
    let present: BTreeSet<String> = fields.map(|(name, _)| name).collect();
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
pub(super) fn misspelt_timer(turns: &Turns, source: &Source<'_>) -> Option<Finding> {
    let lines = &source.lines[source.function("onTimer")?.lines.clone()];
    let mut seen = BTreeSet::new();
    turns.all.iter().enumerate().find_map(|(index, turn)| {
        let Input::Timer(name) = turn.input else { return None };
        if !seen.insert(name) || !turn.has_no_effect() || source.selector(&turn.input).is_some() {
            return None;
        }
        let quoted = lines.iter().flat_map(|line| line.code.split(QUOTES).skip(1).step_by(2));
        let other = similar(name, quoted).filter(|other| *other != name)?;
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
fn reads<'a>(source: &Source<'a>, input: &Input) -> Vec<Read<'a>> {
    let (Some(entry), Some(handler)) = (source.function(input.entry()), source.handler(input))
    else {
        return Vec::new();
    };
    let own = source.enclosing(handler.lines.start);
    let Some(name) = own.and_then(|function| last_parameter(source, function)) else {
        return Vec::new();
    };
    let mut lines: Vec<usize> = handler.lines.clone().collect();
    for path in source.paths(&handler).skip(1).take_while(|path| path.len() == 2) {
        if path[1].name != entry.name && last_parameter(source, &path[1]) == Some(name) {
            lines.extend(path[1].lines.clone());
        }
    }
    // The lines before the first branch are for every type.
    let is_common = |at: &usize| words(source.lines[*at].code).all(|(_, word)| word != "type");
    lines.extend(entry.lines.clone().take_while(is_common));
    let read = |line: usize| {
        fields_of(source.lines[line].code, name).into_iter().map(move |field| Read { line, field })
    };
    lines.into_iter().flat_map(read).collect()
}

/// The name that a handler gives to its message or request.
fn last_parameter<'a>(source: &Source<'a>, function: &Span<'_>) -> Option<&'a str> {
    let (_, rest) = source.lines[function.lines.start].code.split_once('(')?;
    let (parameters, _) = rest.split_once(')').filter(|(inside, _)| !inside.contains('{'))?;
    let (_, name) = words(parameters.rsplit(',').next()?).next()?;
    Some(name).filter(|name| !matches!(*name, "node" | "from"))
}

/// The fields that a line reads from a variable: `msg.term`, `const { term } = msg`.
fn fields_of<'a>(code: &'a str, variable: &str) -> Vec<&'a str> {
    let mut fields = Vec::new();
    for (offset, _) in words(code).filter(|(_, word)| *word == variable) {
        let (before, after) = (&code[..offset], &code[offset + variable.len()..]);
        if let Some(rest) = after.strip_prefix('.') {
            let field = words(rest).next().filter(|(at, _)| *at == 0 && !before.ends_with('.'));
            let is_method = |field: &str| rest[field.len()..].starts_with('(');
            fields.extend(field.map(|(_, field)| field).filter(|field| !is_method(field)));
        } else if let Some(pattern) = before.strip_suffix("} = ")
            && let Some((_, pattern)) = pattern.rsplit_once('{')
        {
            let named = pattern.split(',').filter(|part| !part.contains("..."));
            fields.extend(named.filter_map(|part| Some(words(part).next()?.1)));
        }
    }
    fields
}

/// Whether the program may give some message this field: it has the name other than as a read.
fn is_written(source: &Source<'_>, field: &str) -> bool {
    source.lines.iter().any(|line| {
        words(line.code).filter(|(_, word)| *word == field).any(|(offset, _)| {
            let after = line.code[offset + field.len()..].trim_start();
            let is_assigned = after.starts_with('=') && !after.starts_with("==");
            is_assigned || !line.code[..offset].ends_with('.')
        })
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn finds_the_fields_that_a_line_reads() {
        for (code, expected) in [
            ("if (msg.term > a.msg.b) f(msg, msg.entries.length);", &["term", "entries"][..]),
            ("const { a, b: c, ...rest } = msg;", &["a", "b"]),
            ("msg.toString(); message.a; send({ ...msg });", &[]),
        ] {
            assert_eq!(fields_of(code, "msg"), expected, "{code}");
        }
    }
}
