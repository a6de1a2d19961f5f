//! Finds and replaces text in the code. Unless told otherwise, it ignores the case of a to z.

use std::ops::Range;

use yew::{Callback, Html, InputEvent, KeyboardEvent, classes, html};

use super::edit::Edit;
use crate::base::Direction;
use crate::ports::events;

pub(super) const FIELD_ID: &str = "code-search";
const REPLACEMENT_ID: &str = "code-replacement";
/// The most matches that are counted and highlighted.
const MATCHES_MAX: usize = 2_000;

/// An open search.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Search {
    pub(super) query: String,
    pub(super) replacement: String,
    pub(super) matches_case: bool,
    /// The current match is the first from this offset on, or else the first of all.
    pub(super) from: usize,
}

/// An input of the search bar.
pub(super) enum Command {
    Type(String),
    TypeReplacement(String),
    ToggleCase,
    Move(Direction),
    Replace(Scope),
    Close,
}

/// The matches to replace.
#[derive(Clone, Copy)]
pub(super) enum Scope {
    Current,
    All,
}

impl Search {
    /// The matches that are shown.
    fn matches(&self, text: &str) -> Vec<Range<usize>> {
        self.first_matches(text, MATCHES_MAX)
    }

    fn first_matches(&self, text: &str, limit: usize) -> Vec<Range<usize>> {
        if self.query.is_empty() {
            return Vec::new();
        }
        let (mut text, mut query) = (text.to_owned(), self.query.clone());
        if !self.matches_case {
            text.make_ascii_lowercase();
            query.make_ascii_lowercase();
        }
        text.match_indices(&query).map(|(at, _)| at..at + query.len()).take(limit).collect()
    }

    fn index(&self, matches: &[Range<usize>]) -> usize {
        matches.iter().position(|it| self.from <= it.start).unwrap_or(0)
    }

    pub(super) fn current(&self, text: &str) -> Option<Range<usize>> {
        let matches = self.matches(text);
        matches.get(self.index(&matches)).cloned()
    }

    /// The search after a command. `None` if it closes.
    pub(super) fn after(&self, command: Command, text: &str) -> Option<Self> {
        match command {
            Command::Type(query) => Some(Self { query, ..self.clone() }),
            Command::TypeReplacement(replacement) => Some(Self { replacement, ..self.clone() }),
            Command::ToggleCase => Some(Self { matches_case: !self.matches_case, ..self.clone() }),
            Command::Replace(_) => Some(self.clone()),
            Command::Move(direction) => {
                let matches = self.matches(text);
                let distance =
                    if direction == Direction::Next { 1 } else { matches.len().max(1) - 1 };
                let next = matches.iter().cycle().nth(self.index(&matches) + distance);
                Some(Self { from: next.map_or(self.from, |it| it.start), ..self.clone() })
            }
            Command::Close => None,
        }
    }

    /// `None` if nothing matches.
    pub(super) fn replace(&self, scope: Scope, text: &str) -> Option<Edit> {
        let current = self.current(text)?;
        Some(match scope {
            Scope::Current => Edit::insert(current, self.replacement.clone()),
            Scope::All => {
                let (mut replaced, mut end) = (String::new(), 0);
                for range in self.first_matches(text, usize::MAX) {
                    replaced.extend([&text[end..range.start], &self.replacement]);
                    end = range.end;
                }
                replaced.push_str(&text[end..]);
                Edit::between(text, &replaced)
            }
        })
    }

    /// An invisible copy of the text, in which the matches have a background.
    pub(super) fn highlights(&self, text: &str) -> Html {
        let matches = self.matches(text);
        let current = self.index(&matches);
        let mut end = 0;
        let piece = |(index, range): (usize, Range<usize>)| {
            let before = text[std::mem::replace(&mut end, range.end)..range.start].to_owned();
            let class = classes!((index == current).then_some("is-current"));
            html! { <>{ before }<mark {class}>{ text[range].to_owned() }</mark></> }
        };
        let pieces: Html = matches.into_iter().enumerate().map(piece).collect();
        html! {
            <div class="code-layer" aria-hidden="true">{ pieces }{ text[end..].to_owned() }</div>
        }
    }

    pub(super) fn bar(&self, text: &str, send: &Callback<Command>) -> Html {
        let matches = self.matches(text);
        let count = match matches.len() {
            0 if self.query.is_empty() => String::new(),
            0 => "No match".to_owned(),
            MATCHES_MAX => format!("{} of the first {MATCHES_MAX}", self.index(&matches) + 1),
            count => format!("{} of {count}", self.index(&matches) + 1),
        };
        let oninput = send.reform(|event: InputEvent| Command::Type(events::input_value(&event)));
        let onkeydown = {
            let send = send.clone();
            move |event: KeyboardEvent| {
                if let Some(command) = command_of(&event) {
                    send.emit(command);
                }
            }
        };
        let replace_one = || Command::Replace(Scope::Current);
        let replace_all = || Command::Replace(Scope::All);
        html! {
            <div class="code-search" role="search" aria-label="Code" {onkeydown}>
                <input
                    class="field"
                    type="text"
                    id={FIELD_ID}
                    aria-label="Find in the code"
                    placeholder="Find"
                    value={self.query.clone()}
                    autocomplete="off"
                    autocapitalize="off"
                    spellcheck="false"
                    {oninput}
                />
                <span role="status">{ count }</span>
                <button
                    type="button"
                    class="button quiet small"
                    aria-label="Match case"
                    title="Match case"
                    aria-pressed={self.matches_case.to_string()}
                    onclick={send.reform(|_| Command::ToggleCase)}
                >
                    { "Aa" }
                </button>
                { button("Previous match", "↑", || Command::Move(Direction::Previous), send) }
                { button("Next match", "↓", || Command::Move(Direction::Next), send) }
                { button("Close the search", "✕", || Command::Close, send) }
                <div class="code-replace">
                    <input
                        class="field"
                        type="text"
                        id={REPLACEMENT_ID}
                        aria-label="Replace with"
                        placeholder="Replace with"
                        value={self.replacement.clone()}
                        autocomplete="off"
                        autocapitalize="off"
                        spellcheck="false"
                        oninput={send.reform(|event: InputEvent| {
                            Command::TypeReplacement(events::input_value(&event))
                        })}
                    />
                    { button("Replace this match", "Replace", replace_one, send) }
                    { button("Replace all matches", "All", replace_all, send) }
                </div>
            </div>
        }
    }
}

fn button(
    label: &'static str,
    sign: &'static str,
    command: fn() -> Command,
    send: &Callback<Command>,
) -> Html {
    html! {
        <button
            type="button"
            class="button quiet small"
            aria-label={label}
            title={label}
            data-repeats=""
            onclick={send.reform(move |_| command())}
        >
            { sign }
        </button>
    }
}

fn command_of(event: &KeyboardEvent) -> Option<Command> {
    if events::is_for_input_method(event) {
        return None;
    }
    let is_modified = event.ctrl_key() || event.meta_key();
    let is_enter = events::is_in_field(event) && !is_modified;
    let is_replacement = events::is_in(event, REPLACEMENT_ID);
    let command = match event.key().as_str() {
        "Escape" => Command::Close,
        "Enter" if is_enter && is_replacement => Command::Replace(Scope::Current),
        "Enter" if is_enter && event.shift_key() => Command::Move(Direction::Previous),
        "Enter" if is_enter => Command::Move(Direction::Next),
        _ => return None,
    };
    event.prevent_default();
    Some(command)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn starts_at_the_caret_and_wraps_around() {
        let text = "Log é log LOG";
        let search = Search { query: "log".to_owned(), from: 1, ..Search::default() };
        let moved =
            |search: &Search, direction| search.after(Command::Move(direction), text).unwrap();
        assert_eq!(search.current(text), Some(7..10));
        assert_eq!(moved(&search, Direction::Previous).current(text), Some(0..3));
        let twice = moved(&moved(&search, Direction::Next), Direction::Next);
        assert_eq!(twice.current(text), Some(0..3));
        for query in ["", "x"] {
            let search = Search { query: query.to_owned(), ..Search::default() };
            assert_eq!(moved(&search, Direction::Previous).current(text), None);
        }
    }

    #[test]
    fn replaces_the_matches_that_it_finds() {
        let text = "term = currentTerm + term";
        for (query, matches_case, scope, expected) in [
            ("term", false, Scope::Current, "term = currentTerm + t"),
            ("TERM", false, Scope::All, "t = currentt + t"),
            ("term", true, Scope::All, "t = currentTerm + t"),
        ] {
            let (query, replacement) = (query.to_owned(), "t".to_owned());
            let search = Search { query, replacement, matches_case, from: 18 };
            let Edit { range, text: new, .. } = search.replace(scope, text).unwrap();
            assert_eq!([&text[..range.start], &new, &text[range.end..]].concat(), expected);
        }
    }
}
