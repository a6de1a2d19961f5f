//! The text of a program, as far as names and indentation tell its functions and their calls.

use std::collections::{BTreeSet, VecDeque};
use std::ops::Range;

use run_format::Program;

use super::turns::Input;

/// Words that look like the name of a method when they begin a line.
const KEYWORDS: [&str; 7] = ["if", "for", "while", "switch", "catch", "function", "return"];
/// The most lines of a branch that only passes its message on to a function.
const DELEGATION_LINES: usize = 3;
/// Longer lines are minified code, in which a guess would mean nothing.
const LINE_BYTES_MAX: usize = 400;
pub(super) const QUOTES: [char; 3] = ['"', '\'', '`'];

/// A line that has code.
pub(super) struct Line<'a> {
    pub(super) file: &'a str,
    pub(super) number: u32,
    indent: usize,
    /// Without its indentation and its comment.
    pub(super) code: &'a str,
}

/// A named range of the indices of lines.
#[derive(Clone)]
pub(super) struct Span<'a> {
    pub(super) name: &'a str,
    pub(super) lines: Range<usize>,
}

/// The lines of all files, and the functions among them.
pub(super) struct Source<'a> {
    pub(super) lines: Vec<Line<'a>>,
    functions: Vec<Span<'a>>,
    /// The code that the student was given. Empty if there was none.
    starter: &'a str,
    /// The same, as [`squeezed`] writes it.
    squeezed_starter: String,
}

impl<'a> Source<'a> {
    pub(super) fn new(program: Option<&'a Program>, starter: &'a str) -> Self {
        let files = program.iter().flat_map(|program| &program.files);
        let lines: Vec<_> = files.flat_map(|file| code_lines(&file.name, &file.text)).collect();
        let function = |index: usize| {
            Some(Span { name: defined_name(lines[index].code)?, lines: block(&lines, index) })
        };
        let functions = (0..lines.len()).filter_map(function).collect();
        Self { lines, functions, starter, squeezed_starter: squeezed(&code_lines("", starter)) }
    }

    pub(super) fn function(&self, name: &str) -> Option<&Span<'a>> {
        self.functions.iter().find(|function| function.name == name)
    }

    /// The innermost function around the line with this index.
    pub(super) fn enclosing(&self, index: usize) -> Option<&Span<'a>> {
        self.functions.iter().rfind(|function| function.lines.contains(&index))
    }

    /// The lines of the statement or the branch that begins in the line with this index.
    pub(super) fn statement(&self, index: usize) -> Range<usize> {
        block(&self.lines, index)
    }

    /// The index of the line that selects code by the type or the name of an input, and its rest.
    pub(super) fn selector(&self, input: &Input) -> Option<(usize, &'a str)> {
        let function = self.function(input.entry());
        let inside = function.map(|function| function.lines.clone()).unwrap_or_default();
        // A table of handlers is often outside. Requests and timers share names with other things.
        let may_be_outside = function.is_none() || input.entry() == "onMessage";
        let outside = if may_be_outside { self.lines.len() } else { 0 };
        let select =
            |index: usize| Some((index, after_selector(self.lines[index].code, input.subject())?));
        inside.chain(0..outside).find_map(select)
    }

    /// Whether `onMessage` tells messages apart by comparing their type with texts.
    pub(super) fn selects_by_type(&self) -> bool {
        let lines =
            self.function("onMessage").map(|function| function.lines.clone()).unwrap_or_default();
        let selects = |code: &str| code.contains("case ") || code.contains("type ==");
        self.lines[lines].iter().any(|line| selects(line.code) && line.code.contains(QUOTES))
    }

    /// The code for an input: its own function or branch, or else the function that gets them all.
    pub(super) fn handler(&self, input: &Input) -> Option<Span<'a>> {
        let Some((index, rest)) = self.selector(input) else {
            return self.function(input.entry()).cloned();
        };
        let lines = self.statement(index);
        let body = self.lines[lines.start + 1..lines.end].iter().map(|line| line.code);
        let mut names = std::iter::once(rest).chain(body).flat_map(words);
        let delegate = names.find_map(|(_, name)| self.function(name));
        let is_delegation = lines.len() <= DELEGATION_LINES && !matches!(input, Input::Timer(_));
        let name = self.enclosing(index).map_or("the handler", |function| function.name);
        Some(delegate.filter(|_| is_delegation).cloned().unwrap_or(Span { name, lines }))
    }

    /// The calls that lead from `start` to each function that it can reach, the nearest first.
    pub(super) fn paths(&self, start: &Span<'a>) -> impl Iterator<Item = Vec<Span<'a>>> {
        let mut seen = BTreeSet::from([start.name]);
        let mut paths = VecDeque::from([vec![start.clone()]]);
        std::iter::from_fn(move || {
            let path = paths.pop_front()?;
            let names =
                self.lines[path.last()?.lines.clone()].iter().flat_map(|line| words(line.code));
            for (_, name) in names.filter(|(_, name)| seen.insert(*name)) {
                if let Some(function) = self.function(name) {
                    paths.push_back([&path[..], std::slice::from_ref(function)].concat());
                }
            }
            Some(path)
        })
    }

    /// The lines that the handler of an input can reach, the nearest first.
    pub(super) fn reachable(&self, input: &Input) -> Vec<&'a str> {
        let Some(handler) = self.handler(input) else { return Vec::new() };
        let indices =
            self.paths(&handler).filter_map(|mut path| path.pop()).flat_map(|span| span.lines);
        indices.map(|index| self.lines[index].code).collect()
    }

    /// Whether the student has written or changed this code. A new layout is no change.
    pub(super) fn is_changed(&self, span: &Span<'_>) -> bool {
        !self.squeezed_starter.contains(&squeezed(&self.lines[span.lines.clone()]))
    }

    pub(super) fn is_changed_line(&self, index: usize) -> bool {
        !self.squeezed_starter.contains(&squeezed(&self.lines[index..=index]))
    }

    /// Whether a function or a branch has no statement, like a gap in the starter.
    pub(super) fn is_empty(&self, span: &Span<'_>) -> bool {
        let code = squeezed(&self.lines[span.lines.clone()]);
        code.ends_with("{}") || code.ends_with('{')
    }

    /// The words that follow `type: "Vote"` in the starter, up to the closing brace. A comment
    /// counts, since that is where a starter describes the messages to write.
    pub(super) fn starter_fields(&self, kind: &str) -> Option<Vec<&'a str>> {
        let (_, rest) = self.starter.split_once(&format!("type: \"{kind}\""))?;
        let (fields, _) = rest.split_once('}')?;
        Some(fields.split(',').filter_map(|field| Some(words(field).next()?.1)).collect())
    }

    pub(super) fn starter_defines(&self, function: &str) -> bool {
        self.starter.lines().any(|line| defined_name(line.trim()) == Some(function))
    }

    /// Whether the starter has this text in quotes.
    pub(super) fn starter_quotes(&self, text: &str) -> bool {
        QUOTES.iter().any(|quote| self.starter.contains(&format!("{quote}{text}{quote}")))
    }
}

fn code_lines<'a>(file: &'a str, text: &'a str) -> Vec<Line<'a>> {
    let mut lines = Vec::new();
    for (text, number) in text.lines().zip(1..) {
        let code = text.split("//").next().unwrap_or_default().trim();
        let is_comment = code.starts_with("/*") || code.starts_with('*');
        if !(code.is_empty() || is_comment || LINE_BYTES_MAX < code.len()) {
            let indent = text.len() - text.trim_start().len();
            lines.push(Line { file, number, indent, code });
        }
    }
    lines
}

/// Code without the characters that a formatter adds or replaces.
fn squeezed(lines: &[Line<'_>]) -> String {
    let is_layout = |c: &char| c.is_whitespace() || matches!(c, ';' | ',') || QUOTES.contains(c);
    lines.iter().flat_map(|line| line.code.chars()).filter(|c| !is_layout(c)).collect()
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
pub(super) fn words(code: &str) -> impl Iterator<Item = (usize, &str)> {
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
