//! The words, strings and signs of a program, for what has to be known before it runs.

/// A piece of code that is no comment and no space.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Token<'a> {
    /// A name, a keyword or a number.
    Word(&'a str),
    /// A string, without its quotation marks.
    Text(&'a str),
    /// Any other character.
    Symbol(char),
}

/// The tokens of a file. A string ends with its line at the latest, so that a quotation mark in a
/// regular expression confuses only that line.
pub fn tokens(mut rest: &str) -> impl Iterator<Item = Token<'_>> {
    let is_in_word = |it: char| it.is_alphanumeric() || matches!(it, '_' | '$');
    std::iter::from_fn(move || {
        loop {
            rest = rest.trim_start();
            let end = match rest.get(..2) {
                Some("//") => "\n",
                Some("/*") => "*/",
                _ => break,
            };
            rest = rest[2..].split_once(end).map_or("", |(_, after)| after);
        }
        let first = rest.chars().next()?;
        let after = &rest[first.len_utf8()..];
        let token;
        (token, rest) = if matches!(first, '"' | '\'' | '`') {
            let (text, after) = after.split_once([first, '\n']).unwrap_or((after, ""));
            (Token::Text(text), after)
        } else if is_in_word(first) {
            let (word, after) =
                rest.split_at(rest.find(|it| !is_in_word(it)).unwrap_or(rest.len()));
            (Token::Word(word), after)
        } else {
            (Token::Symbol(first), after)
        };
        Some(token)
    })
}

/// Whether a file appears to read standard input, as a program for Maelstrom does.
pub fn reads_standard_input(text: &str) -> bool {
    tokens(text).any(|token| {
        matches!(token, Token::Word("stdin" | "openStdin" | "createInterface" | "createReadStream"))
    })
}
