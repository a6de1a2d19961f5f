//! Types brackets and quotation marks in pairs, and finds the brackets that belong together.
//!
//! Invariant: whoever also types the closing characters gets the text that they typed.

use std::cmp::Ordering;
use std::ops::Range;

use super::edit::{Edit, line_start};
use super::tokens::{self, Carry, TokenKind};

const PAIRS: [(char, char); 6] =
    [('(', ')'), ('[', ']'), ('{', '}'), ('"', '"'), ('\'', '\''), ('`', '`')];
pub(super) const BRACKETS: [char; 6] = ['(', ')', '[', ']', '{', '}'];

/// The edit that typing a character makes. `None` if it is only inserted.
pub(super) fn on_type(typed: char, text: &str, selection: Range<usize>) -> Option<Edit> {
    let (open, close) = PAIRS.into_iter().find(|(open, close)| [*open, *close].contains(&typed))?;
    if !selection.is_empty() {
        let text = format!("{open}{}{close}", &text[selection.clone()]);
        let inside = selection.start + 1..selection.end + 1;
        return (typed == open).then_some(Edit { range: selection, text, selection: inside });
    }
    let caret = selection.start;
    let (before, after) = text.split_at(caret);
    let kind = tokens::kind_at(text, caret);
    if open == close && kind == TokenKind::Text {
        return (after.starts_with(close) && !before.ends_with('\\')).then(|| step_over(caret));
    }
    if kind != TokenKind::Plain {
        return None;
    }
    let balance = count(text, open).cmp(&count(text, close));
    if typed != open {
        return type_over(close, text, caret).filter(|_| balance != Ordering::Greater);
    }
    let has_room = after.chars().next().is_none_or(|it| it.is_whitespace() || ")]},;".contains(it));
    let ends_word = open == close && before.ends_with(char::is_alphanumeric);
    (has_room && !ends_word && balance != Ordering::Less).then(|| Edit {
        range: selection,
        text: format!("{open}{close}"),
        selection: caret + 1..caret + 1,
    })
}

/// Backspace within an empty pair removes both characters.
pub(super) fn on_backspace(text: &str, selection: &Range<usize>) -> Option<Edit> {
    let (before, after) = text.split_at(selection.start);
    let is_pair = |(open, close): (char, char)| before.ends_with(open) && after.starts_with(close);
    (selection.is_empty() && PAIRS.into_iter().any(is_pair))
        .then(|| Edit::insert(selection.start - 1..selection.start + 1, String::new()))
}

/// Moves past the closing bracket after the caret, even if Enter has put it on the next line.
fn type_over(close: char, text: &str, caret: usize) -> Option<Edit> {
    let after = &text[caret..];
    if after.starts_with(close) {
        return Some(step_over(caret));
    }
    let start = line_start(text, caret);
    let rest = after.strip_prefix('\n')?.trim_start_matches([' ', '\t']);
    (text[start..caret].trim().is_empty() && rest.starts_with(close)).then(|| {
        let end = text.len() - rest.len() + 1;
        Edit::insert(start..end, text[caret + 1..end].to_owned())
    })
}

fn step_over(caret: usize) -> Edit {
    Edit::insert(caret + 1..caret + 1, String::new())
}

/// How often a character occurs outside strings and comments.
fn count(text: &str, bracket: char) -> usize {
    let code = tokens::all(text).filter(|(kind, _)| *kind == TokenKind::Plain);
    code.map(|(_, text)| text.matches(bracket).count()).sum()
}

/// A line, with the offsets in the whole text of its brackets outside strings and comments.
struct ScannedLine<'a> {
    start: usize,
    text: &'a str,
    before: Carry,
    brackets: Vec<(usize, char)>,
}

fn scan(text: &str) -> Vec<ScannedLine<'_>> {
    let mut lines = Vec::new();
    let mut offset = 0;
    let mut carry = Carry::Nothing;
    for text in text.split('\n') {
        let mut line = ScannedLine { start: offset, text, before: carry, brackets: Vec::new() };
        let (tokens, next) = tokens::split(text, carry);
        for (kind, token) in tokens {
            if kind == TokenKind::Plain {
                let found = token.char_indices().filter(|(_, sign)| BRACKETS.contains(sign));
                line.brackets.extend(found.map(|(at, sign)| (offset + at, sign)));
            }
            offset += token.len();
        }
        offset += 1;
        carry = next;
        lines.push(line);
    }
    lines
}

const fn is_opening(bracket: char) -> bool {
    matches!(bracket, '(' | '[' | '{')
}

/// The offsets of the bracket before the caret, or else after it, and of the one that matches it.
pub(super) fn pair_at(text: &str, caret: usize) -> Option<[usize; 2]> {
    let (before, after) = text.split_at(caret);
    // Most keys end here, without a scan of the whole file.
    let own = if before.ends_with(BRACKETS) {
        caret - 1
    } else if after.starts_with(BRACKETS) {
        caret
    } else {
        return None;
    };
    let mut unclosed = Vec::new();
    for (at, bracket) in scan(text).into_iter().flat_map(|line| line.brackets) {
        if is_opening(bracket) {
            unclosed.push((at, bracket));
        } else if let Some((start, open)) = unclosed.pop()
            && (start == own || at == own)
        {
            return PAIRS.contains(&(open, bracket)).then_some([start, at]);
        }
    }
    None
}

/// The lines that begin outside all brackets, comments and strings, with their offsets.
pub(crate) fn top_level_lines(text: &str) -> Vec<(usize, &str)> {
    let mut lines = Vec::new();
    let mut depth = 0_usize;
    for line in scan(text) {
        if depth == 0 && line.before == Carry::Nothing {
            lines.push((line.start, line.text));
        }
        for (_, bracket) in line.brackets {
            depth = if is_opening(bracket) { depth + 1 } else { depth.saturating_sub(1) };
        }
    }
    lines
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::tools::workbench::code_editor::edit::apply;

    #[test]
    fn characters_come_in_pairs() {
        for (typed, before, after) in [
            ('(', "é|", Some("é(|)")),
            ('{', "f(|);", Some("f({|});")),
            ('(', "|a", None),
            ('(', "f| )", None),
            ('[', "|a, b|", Some("[|a, b|]")),
            (')', "|a|", None),
            (')', "f(a|)", Some("f(a)|")),
            (')', "f(g(a|)", None),
            (')', "f('(', a|)", Some("f('(', a)|")),
            ('}', "  {\n    a;\n    |\n  }", Some("  {\n    a;\n  }|")),
            ('"', "f(|)", Some("f(\"|\")")),
            ('"', "f(\"a|\")", Some("f(\"a\"|)")),
            ('"', "\"a\\|\"", None),
            ('\'', "// it|", None),
            ('(', "'a |'", None),
            ('x', "|", None),
        ] {
            let result = apply(before, |text, selection| on_type(typed, text, selection));
            assert_eq!(result.as_deref(), after, "{typed} in {before:?}");
        }
    }

    #[test]
    fn finds_the_matching_bracket() {
        for (marked, pair) in [
            ("f(a[0])|", Some([1, 6])),
            ("f|(a[0])", Some([1, 6])),
            ("f(a[0]|)", Some([3, 5])),
            ("é{|\n'}' // }\n}", Some([2, 13])),
            ("f(a|b)", None),
            ("f(|a", None),
            ("f(a]|", None),
            ("'(|)'", None),
        ] {
            let caret = marked.find('|').unwrap();
            assert_eq!(pair_at(&marked.replace('|', ""), caret), pair, "{marked}");
        }
    }

    #[test]
    fn backspace_removes_an_empty_pair() {
        for (before, after) in [("f(|)", Some("f|")), ("f(a|)", None), ("(|)|", None), ("|", None)]
        {
            let result = apply(before, |text, selection| on_backspace(text, &selection));
            assert_eq!(result.as_deref(), after, "{before}");
        }
    }
}
