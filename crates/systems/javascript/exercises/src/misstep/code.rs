//! Finds the code that handled an input, and the line in it that a clue points to.
//!
//! The engine tells only which line sent a message. The rest is a guess from the names in the
//! text, and is marked as one.

use javascript_model::{Location, Message, printable};
use serde::{Deserialize, Serialize};

use super::Clue;
use super::source::{Line, Source, Span};
use super::turns::Input;

const NAME_MAX: usize = 60;

/// The line behind a misstep, and how the code got there.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Suspect {
    /// The name of its file.
    pub file: String,
    /// Its number, from 1.
    pub line: u32,
    /// What it does: `sends Vote`, `changes commitIndex`.
    pub effect: String,
    /// Whether it was found in the text, and not seen to run.
    pub is_guess: bool,
    /// The handler of the input, and the functions through which that reaches the line.
    pub path: Vec<Block>,
}

/// A function, or the branch of one that handles an input.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Block {
    /// The name of the function.
    pub name: String,
    /// The name of its file.
    pub file: String,
    /// The number of its first line.
    pub first: u32,
    /// The number of its last line.
    pub last: u32,
}

/// The index of a line, and the calls that lead to it from a handler.
struct Trace {
    path: Vec<Span>,
    index: usize,
}

pub(super) fn suspect(source: &Source, input: &Input, clue: &Clue) -> Option<Suspect> {
    let handler = source.handler(input);
    let find = |is_it: &dyn Fn(&Line) -> bool| {
        let mut starts = handler.iter().chain(source.function(input.entry()));
        starts.find_map(|start| search(source, start, is_it))
    };
    let change = |key: &str| {
        let trace = find(&|line| changes(line, key))?;
        Some(guess(source, &trace, format!("changes {key}")))
    };
    let send = |message: &Message| {
        let location = message.location()?;
        let is_it = |line: &Line| line.file == location.file && line.code.number == location.line;
        Some(sender(source, message, location, find(&is_it), handler.clone()))
    };
    let subject = input.subject();
    let found = match clue {
        Clue::Sent(message) => send(message),
        Clue::Chose(message) => chooser(source, handler.as_ref()?).or_else(|| send(message)),
        Clue::Changed(key) => change(key),
        Clue::Unsaved(key) => {
            careless_writer(source, handler.as_ref()?, key).or_else(|| change(key))
        }
        Clue::SetTimer => find(&|line| line.has("setTimer") && line.has(subject))
            .map(|trace| guess(source, &trace, "sets the timer".to_owned())),
        Clue::Read(index, field) => {
            let path = source.paths(handler.as_ref()?).find(|path| has_line(path, *index));
            let trace = Trace { path: path.unwrap_or_default(), index: *index };
            Some(at_line(source, &trace, format!("reads {field}")))
        }
        Clue::NoChange(key) => {
            let is_it = |line: &Line| changes(line, key);
            Some(omission(source, handler.as_ref()?, subject, &is_it, &format!("change {key}")))
        }
        Clue::NoNextStep => Some(next_step(source, handler.as_ref()?, subject)),
        Clue::NoEffect => Some(unfinished(source, handler.as_ref()?, subject)),
        // The branch itself should reply, even if it only calls a function.
        Clue::NoAnswer => source.selected(input).and_then(|branch| {
            let index = branch.lines.start;
            let trace = Trace { path: vec![source.enclosing(index)?.clone()], index };
            Some(at_line(source, &trace, format!("handles {subject}")))
        }),
    };
    found.or_else(|| Some(whole(source, vec![handler?], subject)))
}

/// The nearest such line that `start` can reach. Within a function, the student's lines come first.
fn search(source: &Source, start: &Span, is_it: &dyn Fn(&Line) -> bool) -> Option<Trace> {
    let is_starters = |at: &usize| !source.is_changed(&(*at..at + 1));
    source.paths(start).find_map(|path| {
        let matching = path.last()?.lines.clone().filter(|index| is_it(&source.lines[*index]));
        Some(Trace { index: matching.min_by_key(is_starters)?, path })
    })
}

/// The starter's function that writes to the disk, if the student has taken a key out of it.
fn careless_writer(source: &Source, start: &Span, key: &str) -> Option<Suspect> {
    let trace = search(source, start, &|line| line.has_tokens(&["disk", ".", "write"]))?;
    let writer = trace.path.last()?;
    let has_key = |index: usize| source.lines[index].has(key);
    let was_there = source.starter_defines(&writer.name) && source.starter_quotes(key);
    let is_gone = source.is_changed(&writer.lines) && !writer.lines.clone().any(has_key);
    (was_there && is_gone).then(|| at_line(source, &trace, format!("should also save {key}")))
}

/// The student's function whose result becomes a `value`, if there is one.
fn chooser(source: &Source, handler: &Span) -> Option<Suspect> {
    let path = source.paths(handler).find(|path| {
        let [.., caller, callee] = &path[..] else { return false };
        let is_call = |line: &Line| {
            ["=", ":"].into_iter().any(|sign| line.has_tokens(&["value", sign, &callee.name]))
        };
        source.is_changed(&callee.lines) && source.lines[caller.lines.clone()].iter().any(is_call)
    })?;
    let trace = Trace { index: path.last()?.lines.start, path };
    Some(at_line(source, &trace, "chooses the value".to_owned()))
}

fn has_line(path: &[Span], index: usize) -> bool {
    path.last().is_some_and(|span| span.lines.contains(&index))
}

/// The line that has sent a message, or the student's call that led to it.
fn sender(
    source: &Source,
    message: &Message,
    location: &Location,
    trace: Option<Trace>,
    handler: Option<Span>,
) -> Suspect {
    let effect = format!("sends {}", message.kind());
    if let Some(call) =
        trace.as_ref().and_then(|trace| own_call(source, trace, &effect, message.kind()))
    {
        return call;
    }
    let path = trace.map_or_else(|| handler.into_iter().collect(), |trace| trace.path);
    let Location { file, line } = location.clone();
    Suspect { file, line, effect, is_guess: false, path: blocks(source, &path) }
}

/// The line of a trace, or the student's call that leads to it.
fn guess(source: &Source, trace: &Trace, effect: String) -> Suspect {
    own_call(source, trace, &effect, "").unwrap_or_else(|| at_line(source, trace, effect))
}

/// If a trace ends in the starter's code, the call in the innermost function that the student has
/// changed. Of several calls, it is the one that has the word `detail`.
fn own_call(source: &Source, trace: &Trace, effect: &str, detail: &str) -> Option<Suspect> {
    let depth = trace.path.iter().rposition(|span| source.is_changed(&span.lines))?;
    let callee = &trace.path.get(depth + 1)?.name;
    let mut calls = trace.path[depth].lines.clone().filter(|at| source.lines[*at].has(callee));
    let detailed = calls.clone().find(|call| source.statement(*call).any(|line| line.has(detail)));
    let call = Trace { path: trace.path[..=depth].to_vec(), index: detailed.or(calls.next())? };
    Some(at_line(source, &call, format!("{effect} through {}", printable(callee, NAME_MAX))))
}

/// The line that should have ended a wait for replies: it answers the client, or begins a phase.
fn next_step(source: &Source, handler: &Span, subject: &str) -> Suspect {
    let replies = |line: &Line| line.has_tokens(&[".", "reply"]);
    if search(source, handler, &replies).is_some() {
        return omission(source, handler, subject, &replies, "answer the client");
    }
    omission(source, handler, subject, &|line| line.has_tokens(&[".", "send"]), "send a message")
}

/// The student's line that should have run, or else the code that lacks one.
fn omission(
    source: &Source,
    handler: &Span,
    subject: &str,
    is_it: &dyn Fn(&Line) -> bool,
    duty: &str,
) -> Suspect {
    match search(source, handler, is_it) {
        Some(trace) if trace.path.iter().any(|span| source.is_changed(&span.lines)) => {
            guess(source, &trace, format!("should {duty}"))
        }
        Some(_) | None => unfinished(source, handler, subject),
    }
}

/// The nearest function that the student has changed or has yet to write, or else the handler.
fn unfinished(source: &Source, handler: &Span, subject: &str) -> Suspect {
    let is_open = |span: &Span| source.is_changed(&span.lines) || source.is_empty(span);
    let path = source.paths(handler).find(|path| path.last().is_some_and(is_open));
    whole(source, path.unwrap_or_else(|| vec![handler.clone()]), subject)
}

/// The first line of the function at the end of a path.
fn whole(source: &Source, path: Vec<Span>, subject: &str) -> Suspect {
    let index = path.last().expect("a path begins with its handler").lines.start;
    at_line(source, &Trace { path, index }, format!("handles {subject}"))
}

fn at_line(source: &Source, trace: &Trace, effect: String) -> Suspect {
    let Line { file, code } = &source.lines[trace.index];
    let path = blocks(source, &trace.path);
    Suspect { file: file.clone(), line: code.number, effect, is_guess: true, path }
}

fn blocks(source: &Source, path: &[Span]) -> Vec<Block> {
    let block = |Span { name, lines, .. }: &Span| Block {
        name: printable(name, NAME_MAX),
        file: source.lines[lines.start].file.clone(),
        first: source.lines[lines.start].code.number,
        last: source.lines[lines.end - 1].code.number,
    };
    path.iter().map(block).collect()
}

/// Whether a line changes the variable behind a key of the report.
fn changes(line: &Line, key: &str) -> bool {
    line.code.changes.iter().any(|name| match key {
        "term" => name == "term" || name == "currentTerm",
        // Only a change to the leader's role is ever a misstep.
        "role" => {
            (name == "role" || name == "state")
                && line.words().any(|word| word.eq_ignore_ascii_case("leader"))
        }
        _ => name == key,
    })
}

#[cfg(test)]
mod tests {
    use protocol::NodeId;
    use run_format::Program;

    use super::*;

    /// The path and the line for a `Vote` that changes `votedFor`.
    fn guess(code: &str) -> Option<(String, u32)> {
        guess_with_starter(code, "")
    }

    fn guess_with_starter(code: &str, starter: &str) -> Option<(String, u32)> {
        javascript_model::install_engine(javascript_engine::execute);
        let message = Message::new(r#"{"type":"Vote"}"#);
        let input = Input::Message { from: NodeId(0), message, sent_in: Some(0) };
        let program = Program::new(code);
        let suspect =
            suspect(&Source::new(Some(&program), starter), &input, &Clue::Changed("votedFor"))?;
        assert!(suspect.is_guess);
        let path = suspect.path.iter().map(|it| format!("{} {}-{}", it.name, it.first, it.last));
        Some((path.collect::<Vec<_>>().join(", "), suspect.line))
    }

    #[test]
    fn follows_the_usual_ways_to_dispatch() {
        let callee =
            "\nfunction a() {\n  b(); // votedFor = 1\n}\nconst b = () => {\n  votedFor = 2;\n};";
        for dispatch in [
            "function onMessage(m) { if (m.type === 'Vote') a(m); }",
            "const handlers = { Ask: b, Vote: a };",
            "node.on(\"Vote\", a);",
        ] {
            let expected = Some(("a 2-4, b 5-7".to_owned(), 6));
            assert_eq!(guess(&format!("{dispatch}{callee}")), expected, "{dispatch}");
        }
    }

    #[test]
    fn branch_is_a_handler_of_its_own() {
        let code = "class A {\n  onMessage(m) {\n    if (m.type == 'Ask') {\n      this.votedFor = 1;\n    \
                    } else if (m.type == 'Vote') {\n      if (this.votedFor === 1) return;\n      \
                    this.votedFor = 2;\n    }\n  }\n}";
        assert_eq!(guess(code), Some(("onMessage 5-7".to_owned(), 7)));
    }

    #[test]
    fn layout_and_comments_do_not_matter() {
        let code = "function onMessage(m)\n{\n/* Once\nvotedFor = 1; */\nlog('votedFor = 2');\nvotedFor = 3;\n}";
        assert_eq!(guess(code), Some(("onMessage 1-7".to_owned(), 6)));
    }

    #[test]
    fn marks_the_innermost_changed_function() {
        let starter = "function onMessage() {\n  a();\n}\nfunction a() {\n  // A gap\n}\n\
                       function b(id) {\n  votedFor = id;\n}";
        let code = starter.replace("// A gap", "b(1);");
        let in_a = Some(("onMessage 1-3, a 4-6".to_owned(), 5));
        assert_eq!(guess_with_starter(&code, starter), in_a);
        assert_eq!(guess_with_starter(&code.replace(" = id;", "=id // Mine"), starter), in_a);

        let in_b = Some(("onMessage 1-3, a 4-6, b 7-9".to_owned(), 8));
        assert_eq!(guess_with_starter(&code.replace("= id", "= 2"), starter), in_b);
        // In “find the bug”, the starter is all there is.
        assert_eq!(guess_with_starter(&code, &code), in_b);
    }

    #[test]
    fn falls_back_on_the_handler_and_then_on_nothing() {
        let code = "\nfunction onMessage() {\n  send({ type: 'Vote' });\n}";
        assert_eq!(guess(code), Some(("onMessage 2-4".to_owned(), 2)));
        assert_eq!(guess("é = 1"), None);
        assert_eq!(guess(""), None);
    }
}
