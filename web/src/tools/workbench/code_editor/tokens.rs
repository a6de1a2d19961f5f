//! Splits lines of JavaScript into the tokens that the editor colours.
//!
//! This is not a parser: a regular expression is coloured as other code, and a template literal as
//! one string.

use std::collections::BTreeSet;

const KEYWORDS: &str = "async await break case catch class const continue default delete do else \
    extends finally for function if in instanceof let new of return static super switch this throw \
    try typeof var void while yield";
const CONSTANTS: &str = "true false null undefined NaN Infinity";

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum TokenKind {
    Plain,
    Keyword,
    Text,
    Constant,
    Comment,
}

/// The token that continues from one line on the next.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum Carry {
    #[default]
    Nothing,
    Comment,
    Template,
}

/// The names in some code, outside its comments and strings.
pub(crate) fn names_in(code: &str) -> BTreeSet<&str> {
    let mut names = BTreeSet::new();
    let mut carry = Carry::Nothing;
    for line in code.lines() {
        let tokens;
        (tokens, carry) = split(line, carry);
        for (_, text) in tokens.into_iter().filter(|(kind, _)| *kind == TokenKind::Plain) {
            names.extend(text.split(|sign: char| !sign.is_alphanumeric() && sign != '_'));
        }
    }
    names.remove("");
    names
}

/// The tokens of a line, which together are the whole line, and what continues on the next.
pub(super) fn split(line: &str, mut carry: Carry) -> (Vec<(TokenKind, &str)>, Carry) {
    let mut tokens: Vec<(TokenKind, &str)> = Vec::new();
    let mut start = 0;
    while start < line.len() {
        let (kind, length, next) = next_token(&line[start..], carry);
        let is_property = kind != TokenKind::Comment && line[..start].ends_with('.');
        let kind = if is_property && kind == TokenKind::Keyword { TokenKind::Plain } else { kind };
        let end = start + length;
        match tokens.last_mut() {
            Some((last, text)) if *last == kind => *text = &line[start - text.len()..end],
            _ => tokens.push((kind, &line[start..end])),
        }
        (start, carry) = (end, next);
    }
    (tokens, carry)
}

/// The tokens of a whole text, without its line breaks.
pub(super) fn all(text: &str) -> impl Iterator<Item = (TokenKind, &str)> {
    let mut carry = Carry::Nothing;
    text.split('\n').flat_map(move |line| {
        let (tokens, next) = split(line, carry);
        carry = next;
        tokens
    })
}

/// The kind of token that a space would be part of if it was typed at this offset.
pub(super) fn kind_at(text: &str, offset: usize) -> TokenKind {
    let typed = format!("{} ", &text[..offset]);
    all(&typed).last().map_or(TokenKind::Plain, |(kind, _)| kind)
}

/// The kind and length of the first token of a text that is not empty.
fn next_token(text: &str, carry: Carry) -> (TokenKind, usize, Carry) {
    let until = |kind, end: Option<usize>| match end {
        Some(end) => (kind, end, Carry::Nothing),
        None => (kind, text.len(), carry),
    };
    let is_word = |it: char| it.is_alphanumeric() || it == '_' || it == '$';
    let first = text.chars().next().expect("the text is not empty");
    match (carry, first) {
        (Carry::Comment, _) => until(TokenKind::Comment, text.find("*/").map(|at| at + 2)),
        (Carry::Template, _) => until(TokenKind::Text, string_end(text, '`')),
        _ if text.starts_with("//") || text.starts_with("#!") => until(TokenKind::Comment, None),
        _ if text.starts_with("/*") => (TokenKind::Comment, 2, Carry::Comment),
        (_, '`') => (TokenKind::Text, 1, Carry::Template),
        (_, '"' | '\'') => until(TokenKind::Text, string_end(&text[1..], first).map(|at| at + 1)),
        _ if is_word(first) => {
            let word = text.split(|it| !is_word(it)).next().unwrap_or(text);
            until(word_kind(word), Some(word.len()))
        }
        _ => until(TokenKind::Plain, Some(first.len_utf8())),
    }
}

/// The offset after the first quote that is not escaped.
fn string_end(text: &str, quote: char) -> Option<usize> {
    let mut is_escaped = false;
    let is_end = |(_, it): &(usize, char)| {
        let was_escaped = is_escaped;
        is_escaped = *it == '\\' && !was_escaped;
        *it == quote && !was_escaped
    };
    text.char_indices().find(is_end).map(|(at, _)| at + 1)
}

fn word_kind(word: &str) -> TokenKind {
    let is_in = |words: &str| words.split(' ').any(|it| it == word);
    if is_in(KEYWORDS) {
        TokenKind::Keyword
    } else if is_in(CONSTANTS) || word.starts_with(|it: char| it.is_ascii_digit()) {
        TokenKind::Constant
    } else {
        TokenKind::Plain
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The text with each coloured token in brackets, after the initial of its kind.
    fn marked(text: &str) -> String {
        let mut carry = Carry::Nothing;
        let line = |line| {
            let (tokens, next) = split(line, carry);
            carry = next;
            let token = |(kind, text): (TokenKind, &str)| match kind {
                TokenKind::Plain => text.to_owned(),
                TokenKind::Keyword => format!("k[{text}]"),
                TokenKind::Text => format!("t[{text}]"),
                TokenKind::Constant => format!("n[{text}]"),
                TokenKind::Comment => format!("c[{text}]"),
            };
            tokens.into_iter().map(token).collect::<String>()
        };
        text.split('\n').map(line).collect::<Vec<_>>().join("\n")
    }

    #[test]
    fn colours_tokens() {
        for (code, expected) in [
            (
                "if (s1 === null) return 10; // done",
                "k[if] (s1 === n[null]) k[return] n[10]; c[// done]",
            ),
            (r#"f("a\"//b", 'é') + iffy"#, r#"f(t["a\"//b"], t['é']) + iffy"#),
            (r#""a\\" + b"#, r#"t["a\\"] + b"#),
            ("votes.delete(id)", "votes.delete(id)"),
            ("a /*/ b\n\nc */ new", "a c[/*/ b]\n\nc[c */] k[new]"),
            ("`a\nb` in 'open\nlet", "t[`a]\nt[b`] k[in] t['open]\nk[let]"),
        ] {
            assert_eq!(marked(code), expected);
        }
    }
}
