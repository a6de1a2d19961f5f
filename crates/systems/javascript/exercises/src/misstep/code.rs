//! Finds the code that handled an input, and the line in it that a clue points to.
//!
//! The engine tells only which line sent a message. The rest is a guess from the names and the
//! indentation in the text, and is marked as one.

use std::collections::{BTreeSet, VecDeque};
use std::ops::Range;

use javascript_model::{Location, printable};
use run_format::Program;
use serde::{Deserialize, Serialize};

use super::Clue;
use super::turns::Input;

/// Words that look like the name of a method when they begin a line.
const KEYWORDS: [&str; 7] = ["if", "for", "while", "switch", "catch", "function", "return"];
/// The most lines of a branch that only passes its message on to a function.
const DELEGATION_LINES: usize = 3;
/// Longer lines are minified code, in which a guess would mean nothing.
const LINE_BYTES_MAX: usize = 400;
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

/// A line that has code.
struct Line<'a> {
    file: &'a str,
    number: u32,
    indent: usize,
    /// Without its indentation and its comment.
    code: &'a str,
}

/// A named range of the indices of lines.
#[derive(Clone)]
struct Span<'a> {
    name: &'a str,
    lines: Range<usize>,
}

/// The lines of all files, and the functions among them.
struct Source<'a> {
    lines: Vec<Line<'a>>,
    functions: Vec<Span<'a>>,
}

pub(super) fn suspect(program: &Program, input: &Input, clue: &Clue) -> Option<Suspect> {
    let source = Source::new(program);
    let (entry, subject) = match input {
        Input::Start => ("onStart", "the start"),
        Input::Timer(name) => ("onTimer", *name),
        Input::Message { message, sent_in: None, .. } => ("onRequest", message.kind()),
        Input::Message { message, .. } => ("onMessage", message.kind()),
    };
    let handler = source.handler(entry, subject);
    let mut starts = handler.iter().chain(source.function(entry));
    let sent = match clue {
        Clue::Sent(message) => message.location().map(|location| (message.kind(), location)),
        Clue::Changed(_) | Clue::SetTimer => None,
    };
    if let Some((kind, Location { file, line })) = sent {
        let is_it = |it: &Line<'_>| it.file == file && it.number == *line;
        let found = starts.find_map(|start| source.search(start, &is_it)).map(|(path, _)| path);
        let path = source.blocks(&found.unwrap_or_else(|| handler.iter().cloned().collect()));
        let effect = format!("sends {kind}");
        return Some(Suspect { file: file.clone(), line: *line, effect, is_guess: false, path });
    }
    let mut find = |is_it: &dyn Fn(&Line<'_>) -> bool, effect: String| {
        let (path, index) = starts.find_map(|start| source.search(start, is_it))?;
        Some((path, index, effect))
    };
    let change = match clue {
        Clue::Changed(key) => find(&|line| changes(line.code, key), format!("changes {key}")),
        Clue::SetTimer => {
            let sets =
                |line: &Line<'_>| line.code.contains("setTimer(") && line.code.contains(subject);
            find(&sets, "sets the timer".to_owned())
        }
        Clue::Sent(_) => None,
    };
    let whole = |it: &Span<'_>| (it.lines.start, format!("handles {subject}"));
    let (path, index, effect) = change.or_else(|| {
        let (index, effect) = whole(handler.as_ref()?);
        Some((handler.iter().cloned().collect(), index, effect))
    })?;
    let Line { file, number, .. } = source.lines[index];
    let path = source.blocks(&path);
    Some(Suspect { file: file.to_owned(), line: number, effect, is_guess: true, path })
}

impl<'a> Source<'a> {
    fn new(program: &'a Program) -> Self {
        let mut lines = Vec::new();
        for file in &program.files {
            for (text, number) in file.text.lines().zip(1..) {
                let code = text.split("//").next().unwrap_or_default().trim();
                let is_comment = code.starts_with("/*") || code.starts_with('*');
                if !(code.is_empty() || is_comment || LINE_BYTES_MAX < code.len()) {
                    let indent = text.len() - text.trim_start().len();
                    lines.push(Line { file: &file.name, number, indent, code });
                }
            }
        }
        let function = |index: usize| {
            Some(Span { name: defined_name(lines[index].code)?, lines: block(&lines, index) })
        };
        let functions = (0..lines.len()).filter_map(function).collect();
        Self { lines, functions }
    }

    fn function(&self, name: &str) -> Option<&Span<'a>> {
        self.functions.iter().find(|it| it.name == name)
    }

    /// The code for a type of message or the name of a timer, given the function that gets them all.
    fn handler(&self, entry: &'a str, subject: &str) -> Option<Span<'a>> {
        let function = self.function(entry);
        let inside = function.map(|it| it.lines.clone()).unwrap_or_default();
        // A table of handlers is often outside. Requests and timers share names with other things.
        let outside = if function.is_none() || entry == "onMessage" { self.lines.len() } else { 0 };
        let select = |index: usize| Some((index, after_selector(self.lines[index].code, subject)?));
        let Some((index, rest)) = inside.chain(0..outside).find_map(select) else {
            return function.cloned();
        };
        let lines = block(&self.lines, index);
        let body = self.lines[lines.start + 1..lines.end].iter().map(|it| it.code);
        let mut names = std::iter::once(rest).chain(body).flat_map(words);
        let delegate = names.find_map(|(_, name)| self.function(name));
        let is_delegation = lines.len() <= DELEGATION_LINES && entry != "onTimer";
        let enclosing = self.functions.iter().rfind(|it| it.lines.contains(&index));
        let branch = || Span { name: enclosing.map_or("the handler", |it| it.name), lines };
        Some(delegate.filter(|_| is_delegation).cloned().unwrap_or_else(branch))
    }

    /// The index of the nearest such line that `start` can reach, and the calls that lead to it.
    fn search(
        &self,
        start: &Span<'a>,
        is_it: &dyn Fn(&Line<'_>) -> bool,
    ) -> Option<(Vec<Span<'a>>, usize)> {
        let mut seen = BTreeSet::new();
        let mut paths = VecDeque::from([vec![start.clone()]]);
        while let Some(path) = paths.pop_front() {
            let lines = path.last()?.lines.clone();
            if let Some(index) = lines.clone().find(|index| is_it(&self.lines[*index])) {
                return Some((path, index));
            }
            let names = self.lines[lines].iter().flat_map(|line| words(line.code));
            for (_, name) in names.filter(|(_, name)| seen.insert(*name)) {
                paths.extend(
                    self.function(name).map(|it| [&path[..], std::slice::from_ref(it)].concat()),
                );
            }
        }
        None
    }

    fn blocks(&self, path: &[Span<'_>]) -> Vec<Block> {
        let block = |Span { name, lines }: &Span<'_>| Block {
            name: printable(name, NAME_MAX),
            file: self.lines[lines.start].file.to_owned(),
            first: self.lines[lines.start].number,
            last: self.lines[lines.end - 1].number,
        };
        path.iter().map(block).collect()
    }
}

/// The line with this index, the deeper ones after it, and the line that only closes them.
fn block(lines: &[Line<'_>], index: usize) -> Range<usize> {
    let first = &lines[index];
    let rest = lines[index + 1..].iter().take_while(|it| it.file == first.file);
    let is_inside = |it: &&Line<'_>| first.indent < it.indent || it.code == "{";
    let end = index + 1 + rest.take_while(is_inside).count();
    let closes = |it: &Line<'_>| it.indent == first.indent && words(it.code).next().is_none();
    index..end + usize::from(index + 1 < end && lines.get(end).is_some_and(closes))
}

/// The names and numbers in a line, each with its offset.
fn words(code: &str) -> impl Iterator<Item = (usize, &str)> {
    let is_in_word = |it: char| it.is_alphanumeric() || matches!(it, '_' | '$');
    let words = code.split(move |it| !is_in_word(it)).filter(|word| !word.is_empty());
    words.map(move |word| (word.as_ptr().addr() - code.as_ptr().addr(), word))
}

/// The name of the function that begins in a line.
fn defined_name(code: &str) -> Option<&str> {
    let is_prefix = |word: &str| {
        matches!(word, "export" | "async" | "static" | "function" | "const" | "let" | "var")
    };
    let (offset, name) = words(code).find(|(_, word)| !is_prefix(word))?;
    let (before, after) = (&code[..offset], code[offset + name.len()..].trim_start());
    let is_function = if let Some(value) = after.strip_prefix(['=', ':']).map(str::trim_start) {
        let head = value.split_once("=>").map(|(head, _)| head);
        value.starts_with("function") || head.is_some_and(|it| !it.contains('.'))
    } else {
        let is_method = after.ends_with(") {") && !after.contains("function");
        after.starts_with('(') && (before.contains("function") || is_method)
    };
    let starts_line = before.chars().all(|it| it.is_alphabetic() || it == ' ');
    (is_function && starts_line && !KEYWORDS.contains(&name)).then_some(name)
}

/// The rest of a line that selects code by this name: in a comparison, a `case`, a table of
/// handlers, or a call such as `node.on("read", …)`.
fn after_selector<'c>(code: &'c str, name: &str) -> Option<&'c str> {
    const QUOTES: [char; 3] = ['"', '\'', '`'];
    words(code).filter(|(_, word)| *word == name).find_map(|(offset, _)| {
        let before = code[..offset].trim_end_matches(QUOTES).trim_end();
        let after = code[offset + name.len()..].trim_start_matches(QUOTES);
        let is_compared = before.ends_with("==") && !before.ends_with("!==");
        let is_registered = ["case", ".on(", ".handle("].iter().any(|it| before.ends_with(it));
        let is_key = after.starts_with(':') && (before.is_empty() || before.ends_with(['{', ',']));
        let is_method = defined_name(code) == Some(name);
        (is_compared || is_registered || is_key || is_method).then_some(after)
    })
}

/// Whether a line appears to change the variable behind a key of the report.
fn changes(code: &str, key: &str) -> bool {
    let is_variable = |word: &str| match key {
        "term" => matches!(word, "term" | "currentTerm"),
        // Only a change to the leader's role is ever a misstep.
        "role" => matches!(word, "role" | "state") && code.to_lowercase().contains("leader"),
        _ => word == key,
    };
    words(code).filter(|(_, word)| is_variable(word)).any(|(offset, word)| {
        let is_declared =
            ["const", "let", "var"].iter().any(|it| code[..offset].trim_end().ends_with(it));
        let after = &code[offset + word.len()..];
        let element = after.strip_prefix('[').and_then(|it| Some(it.split_once(']')?.1));
        let after = element.or_else(|| after.strip_prefix(".length")).unwrap_or(after).trim_start();
        let is_assigned = after.strip_prefix('=').is_some_and(|it| !it.starts_with(['=', '>']));
        let operators = ["+=", "++", "??=", ".push(", ".splice(", ".pop("];
        !is_declared && (is_assigned || operators.iter().any(|it| after.starts_with(it)))
    })
}

#[cfg(test)]
mod tests {
    use javascript_model::Message;
    use protocol::NodeId;

    use super::*;

    /// The path and the line for a `Vote` that changes `votedFor`.
    fn guess(code: &str) -> Option<(String, u32)> {
        let message = Message::new(r#"{"type":"Vote"}"#);
        let input = Input::Message { from: NodeId(0), message, sent_in: Some(0) };
        let suspect = suspect(&Program::new(code), &input, &Clue::Changed("votedFor"))?;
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
        assert_eq!(guess(code), Some(("onMessage 5-8".to_owned(), 7)));
    }

    #[test]
    fn falls_back_on_the_handler_and_then_on_nothing() {
        let code = "\nfunction onMessage() {\n  send({ type: 'Vote' });\n}";
        assert_eq!(guess(code), Some(("onMessage 2-4".to_owned(), 2)));
        assert_eq!(guess("é = 1"), None);
        assert_eq!(guess(""), None);
    }
}
