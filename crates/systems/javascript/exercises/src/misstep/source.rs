//! The functions of a program and their calls, from the listings of the engine's parser.

use std::collections::{BTreeSet, VecDeque};
use std::ops::Range;

use javascript_model::listing::{self, Listing, Section};
use run_format::Program;

use super::turns::Input;

/// The most lines of a branch that only passes its message on to a function.
const DELEGATION_LINES: usize = 2;
/// Longer lines are minified code, in which a guess would mean nothing.
const LINE_TOKENS_MAX: usize = 200;
const QUOTES: [char; 3] = ['"', '\'', '`'];

/// A line that has code.
pub(super) struct Line {
    pub(super) file: String,
    pub(super) code: listing::Line,
}

impl Line {
    /// Its names and the contents of its strings, in order.
    pub(super) fn words(&self) -> impl Iterator<Item = &str> {
        let tokens = self.code.tokens.iter().map(|token| token.trim_matches(QUOTES));
        tokens.filter(|token| token.contains(char::is_alphanumeric))
    }

    pub(super) fn has(&self, word: &str) -> bool {
        self.words().any(|own| own == word)
    }

    /// Whether it has these tokens in a row.
    pub(super) fn has_tokens(&self, tokens: &[&str]) -> bool {
        self.code.tokens.windows(tokens.len()).any(|own| own == tokens)
    }
}

/// A function or a branch, with the indices of its lines.
#[derive(Clone)]
pub(super) struct Span {
    pub(super) name: String,
    pub(super) parameters: Vec<String>,
    pub(super) lines: Range<usize>,
}

/// The lines of all files, and the functions and branches among them.
#[derive(Default)]
pub(super) struct Source {
    pub(super) lines: Vec<Line>,
    functions: Vec<Span>,
    branches: Vec<Span>,
    /// The code that the student was given. Empty if there was none.
    starter: String,
    starter_functions: Vec<Section>,
    /// Its code, as [`squeezed`] writes it.
    squeezed_starter: String,
}

impl Source {
    pub(super) fn new(program: Option<&Program>, starter: &str) -> Self {
        let given = javascript_model::list("starter.js", starter);
        let mut source = Self {
            starter: starter.to_owned(),
            squeezed_starter: squeezed(&given.lines),
            starter_functions: given.functions,
            ..Self::default()
        };
        for file in program.iter().flat_map(|program| &program.files) {
            source.add(&file.name, javascript_model::list(&file.name, &file.text));
        }
        source
    }

    fn add(&mut self, file: &str, Listing { mut lines, functions, branches }: Listing) {
        lines.retain(|line| line.tokens.len() <= LINE_TOKENS_MAX);
        let index = |number| self.lines.len() + lines.partition_point(|line| line.number < number);
        let spans = |sections: Vec<Section>| -> Vec<Span> {
            let spans = sections.into_iter().map(|Section { name, parameters, first, last }| {
                Span { name, parameters, lines: index(first)..index(last + 1) }
            });
            spans.filter(|span| !span.lines.is_empty()).collect()
        };
        let (functions, branches) = (spans(functions), spans(branches));
        self.functions.extend(functions);
        self.branches.extend(branches);
        self.lines.extend(lines.into_iter().map(|code| Line { file: file.to_owned(), code }));
    }

    pub(super) fn function(&self, name: &str) -> Option<&Span> {
        self.functions.iter().find(|function| function.name == name)
    }

    /// The innermost function around the line with this index.
    pub(super) fn enclosing(&self, index: usize) -> Option<&Span> {
        self.functions.iter().rfind(|function| function.lines.contains(&index))
    }

    /// The line with this index, and those up to where its brackets close.
    pub(super) fn statement(&self, index: usize) -> impl Iterator<Item = &Line> {
        let Line { file, code } = &self.lines[index];
        self.lines[index..].iter().take_while(|it| it.file == *file && it.code.number <= code.last)
    }

    /// The branches in the function with this name.
    pub(super) fn branches_in(&self, function: &str) -> impl Iterator<Item = &Span> {
        let lines = self.function(function).map_or_default(|it| it.lines.clone());
        self.branches.iter().filter(move |branch| lines.contains(&branch.lines.start))
    }

    /// The branch or the method that the type or the name of an input selects.
    pub(super) fn selected(&self, input: &Input) -> Option<&Span> {
        let is_selected = |span: &&Span| span.name == input.subject();
        if let Some(branch) = self.branches_in(input.entry()).find(is_selected) {
            return Some(branch);
        }
        // A table of handlers is often outside. Requests and timers share names with other things.
        if input.entry() == "onMessage" || self.function(input.entry()).is_none() {
            return self.branches.iter().chain(&self.functions).find(is_selected);
        }
        None
    }

    /// The code for an input: its own function or branch, or else the function that gets them all.
    pub(super) fn handler(&self, input: &Input) -> Option<Span> {
        let Some(branch) = self.selected(input) else {
            return self.function(input.entry()).cloned();
        };
        if branch.lines.len() <= DELEGATION_LINES && !matches!(input, Input::Timer(_)) {
            let words = self.lines[branch.lines.clone()].iter().flat_map(Line::words);
            let mut after_label = words.skip_while(|word| *word != branch.name).skip(1);
            if let Some(delegate) = after_label.find_map(|word| self.function(word)) {
                return Some(delegate.clone());
            }
        }
        let name = self.enclosing(branch.lines.start).map_or("the handler", |it| &it.name);
        Some(Span { name: name.to_owned(), ..branch.clone() })
    }

    /// The calls that lead from `start` to each function that it can reach, the nearest first.
    pub(super) fn paths(&self, start: &Span) -> impl Iterator<Item = Vec<Span>> {
        let mut seen = BTreeSet::new();
        seen.insert(start.name.clone());
        let mut paths = VecDeque::from([vec![start.clone()]]);
        std::iter::from_fn(move || {
            let path = paths.pop_front()?;
            let tokens =
                self.lines[path.last()?.lines.clone()].iter().flat_map(|it| &it.code.tokens);
            for function in tokens.filter_map(|token| self.function(token)) {
                if seen.insert(function.name.clone()) {
                    paths.push_back([&path[..], std::slice::from_ref(function)].concat());
                }
            }
            Some(path)
        })
    }

    /// The lines that the handler of an input can reach, the nearest first.
    pub(super) fn reachable(&self, input: &Input) -> Vec<&Line> {
        let Some(handler) = self.handler(input) else { return Vec::new() };
        let spans = self.paths(&handler).filter_map(|mut path| path.pop());
        spans.flat_map(|span| &self.lines[span.lines]).collect()
    }

    /// Whether the student has written or changed these lines. A new layout is no change.
    pub(super) fn is_changed(&self, lines: &Range<usize>) -> bool {
        !self.squeezed_starter.contains(&self.squeezed(lines))
    }

    /// Whether a function has no statement, like a gap in the starter.
    pub(super) fn is_empty(&self, span: &Span) -> bool {
        self.squeezed(&span.lines).trim_end_matches('}').ends_with('{')
    }

    fn squeezed(&self, lines: &Range<usize>) -> String {
        squeezed(self.lines[lines.clone()].iter().map(|line| &line.code))
    }

    /// The names that follow `type: "Vote"` in the starter, up to the closing brace. A comment
    /// counts, since that is where a starter describes the messages to write.
    pub(super) fn starter_fields(&self, kind: &str) -> Option<Vec<&str>> {
        let (_, rest) = self.starter.split_once(&format!("type: \"{kind}\""))?;
        let (fields, _) = rest.split_once('}')?;
        Some(fields.split(',').filter_map(|field| words(field).next()).collect())
    }

    pub(super) fn starter_defines(&self, function: &str) -> bool {
        self.starter_functions.iter().any(|given| given.name == function)
    }

    /// Whether the starter has this text in quotes.
    pub(super) fn starter_quotes(&self, text: &str) -> bool {
        QUOTES.iter().any(|quote| self.starter.contains(&format!("{quote}{text}{quote}")))
    }
}

/// Code without the characters that a formatter adds or replaces.
fn squeezed<'a>(lines: impl IntoIterator<Item = &'a listing::Line>) -> String {
    let tokens = lines.into_iter().flat_map(|line| &line.tokens);
    tokens.map(|token| token.trim_matches(QUOTES)).filter(|it| !matches!(*it, ";" | ",")).collect()
}

/// The names and numbers in a text.
pub(super) fn words(text: &str) -> impl Iterator<Item = &str> {
    let is_in_word = |it: char| it.is_alphanumeric() || matches!(it, '_' | '$');
    text.split(move |it| !is_in_word(it)).filter(|word| !word.is_empty())
}
