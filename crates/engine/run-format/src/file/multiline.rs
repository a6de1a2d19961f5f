//! Multi-line strings, which hold source code. Their lines may look like any part of a file.

use std::fmt::{self, Write};

const LITERAL: &str = "'''";
const BASIC: &str = "\"\"\"";

/// Any text as a multi-line string. It is a literal one, without escapes, if TOML allows that.
pub(crate) struct Multiline<'a>(pub(crate) &'a str);

impl fmt::Display for Multiline<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let text = self.0;
        let needs_escape = |c: char| c.is_control() && !matches!(c, '\n' | '\t');
        if !(text.contains(LITERAL) || text.ends_with('\'') || text.contains(needs_escape)) {
            return write!(f, "{LITERAL}\n{text}{LITERAL}");
        }
        writeln!(f, "{BASIC}")?;
        let mut chars = text.chars().peekable();
        while let Some(c) = chars.next() {
            match c {
                '"' if chars.peek().is_none_or(|next| *next == '"') => f.write_str("\\\"")?,
                '\\' => f.write_str("\\\\")?,
                c if needs_escape(c) => write!(f, "\\u{:04x}", u32::from(c))?,
                c => f.write_char(c)?,
            }
        }
        f.write_str(BASIC)
    }
}

/// Follows the lines of a file, which need not be valid TOML, in and out of multi-line strings.
#[derive(Debug, Default)]
pub struct StringTracker {
    /// The delimiter of the string that is open.
    open: Option<&'static str>,
}

impl StringTracker {
    /// Takes the next line, and returns whether it starts within a string.
    pub fn is_within(&mut self, line: &str) -> bool {
        let open = self.open;
        self.open = match open {
            Some(delimiter) => open.filter(|_| !closes(line, delimiter)),
            None => opened_by(line),
        };
        open.is_some()
    }
}

/// The delimiter of the string that a line such as `text = '''` leaves open.
fn opened_by(line: &str) -> Option<&'static str> {
    let (key, value) = line.split_once('=')?;
    let is_key_char = |c: char| c.is_alphanumeric() || c.is_whitespace() || "-_.>".contains(c);
    let is_left_open = |delimiter: &&str| {
        value.trim_start().strip_prefix(*delimiter).is_some_and(|rest| !closes(rest, delimiter))
    };
    [LITERAL, BASIC].into_iter().find(is_left_open).filter(|_| key.chars().all(is_key_char))
}

fn closes(line: &str, delimiter: &str) -> bool {
    if delimiter == LITERAL {
        return line.contains(LITERAL);
    }
    line.replace("\\\\", " ").replace("\\\"", " ").contains(BASIC)
}
