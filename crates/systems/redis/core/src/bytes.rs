//! Binary-safe strings, and how `redis-cli` reads and quotes them.

use std::fmt::{self, Write};
use std::ops::Deref;
use std::rc::Rc;

/// The escapes that stand for control characters within double quotes.
const ESCAPES: [(u8, u8); 5] = [(b'n', b'\n'), (b'r', b'\r'), (b't', b'\t'), (b'a', 7), (b'b', 8)];

/// A key, a value or an argument.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Bytes(Rc<[u8]>);

impl Bytes {
    /// Parses an integer. As in Redis, only the canonical form is accepted: not `+1` or `007`.
    pub fn integer(&self) -> Option<i64> {
        let text = str::from_utf8(self).ok()?;
        text.parse().ok().filter(|number: &i64| number.to_string() == text)
    }

    /// The lower-case text, for comparing with the name of a command or an option.
    pub fn keyword(&self) -> String {
        self.text().to_ascii_lowercase()
    }

    /// The text, without quotes or escapes.
    pub fn text(&self) -> String {
        String::from_utf8_lossy(self).into_owned()
    }

    /// The text in double quotes with escapes, as `redis-cli` prints a value.
    pub fn quoted(&self) -> String {
        let mut text = String::from('"');
        for &byte in self.iter() {
            if let Some((letter, _)) = ESCAPES.iter().find(|(_, control)| *control == byte) {
                text.extend(['\\', char::from(*letter)]);
            } else if matches!(byte, b'"' | b'\\') {
                text.extend(['\\', char::from(byte)]);
            } else if byte == b' ' || byte.is_ascii_graphic() {
                text.push(char::from(byte));
            } else {
                write!(text, "\\x{byte:02x}").expect("writing to a string cannot fail");
            }
        }
        text + "\""
    }
}

impl Deref for Bytes {
    type Target = [u8];

    fn deref(&self) -> &[u8] {
        &self.0
    }
}

impl From<&str> for Bytes {
    fn from(text: &str) -> Self {
        Self(text.as_bytes().into())
    }
}

impl From<String> for Bytes {
    fn from(text: String) -> Self {
        text.as_str().into()
    }
}

/// Formats one argument of a command line, quoted only if necessary.
impl fmt::Display for Bytes {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let is_plain = |c: char| c.is_alphanumeric() || c.is_ascii_graphic() && !"\"'".contains(c);
        match str::from_utf8(self) {
            Ok(text) if !text.is_empty() && text.chars().all(is_plain) => f.write_str(text),
            _ => f.write_str(&self.quoted()),
        }
    }
}

/// The line that [`split_line`] reads back as these arguments.
pub fn join_line(args: &[Bytes]) -> String {
    // Without quotes, these would look like a comment, a pipe or the start of another command.
    let is_syntax = |text: &str| {
        text.contains(';')
            || text.contains("&&")
            || ["#", "&", "|", "||", "<", ">", ">>"].contains(&text)
    };
    let format_arg =
        |arg: &Bytes| if is_syntax(&arg.text()) { arg.quoted() } else { arg.to_string() };
    args.iter().map(format_arg).collect::<Vec<_>>().join(" ")
}

/// Splits a line as the prompt of `redis-cli` does. `None` if a quote is not closed, or if anything
/// but a space follows a closing quote.
pub fn split_line(line: &str) -> Option<Vec<Bytes>> {
    let mut args = Vec::new();
    let mut rest = line.as_bytes().trim_ascii();
    while !rest.is_empty() {
        let ends = |byte: &u8| byte.is_ascii_whitespace() || matches!(byte, b'"' | b'\'');
        let (plain, after) = rest.split_at(rest.iter().position(ends).unwrap_or(rest.len()));
        let mut arg = plain.to_vec();
        rest = match after {
            [quote @ (b'"' | b'\''), inside @ ..] => unquote(*quote, inside, &mut arg)?,
            _ => after,
        };
        if !rest.first().is_none_or(u8::is_ascii_whitespace) {
            return None;
        }
        args.push(Bytes(arg.into()));
        rest = rest.trim_ascii_start();
    }
    Some(args)
}

/// Appends everything up to the closing quote, and returns what follows it.
fn unquote<'a>(quote: u8, mut rest: &'a [u8], arg: &mut Vec<u8>) -> Option<&'a [u8]> {
    loop {
        let (byte, after) = match rest {
            [] => return None,
            [byte, after @ ..] if *byte == quote => return Some(after),
            [b'\\', b'x', high, low, after @ ..]
                if quote == b'"' && high.is_ascii_hexdigit() && low.is_ascii_hexdigit() =>
            {
                (u8::from_str_radix(str::from_utf8(&[*high, *low]).ok()?, 16).ok()?, after)
            }
            [b'\\', byte, after @ ..] if quote == b'"' || *byte == quote => {
                let escape = ESCAPES.iter().find(|(letter, _)| letter == byte);
                (escape.map_or(*byte, |(_, control)| *control), after)
            }
            [byte, after @ ..] => (*byte, after),
        };
        arg.push(byte);
        rest = after;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parses_quotes_and_escapes() {
        let args = split_line(r#" SET  "a  b" 'it\'s\n' "\x41\n\xZ" "" k"v w" "#).unwrap();
        assert_eq!(args, ["SET", "a  b", "it's\\n", "A\nxZ", "", "kv w"].map(Bytes::from));
        for malformed in ["GET \"a", "GET 'a", "GET \"a\"b", "GET \"a\\"] {
            assert_eq!(split_line(malformed), None, "{malformed}");
        }
    }

    #[test]
    fn join_and_split_round_trip() {
        let args: Vec<Bytes> = (0..=u8::MAX).map(|byte| Bytes([byte, b'x'].into())).collect();
        assert_eq!(split_line(&join_line(&args)), Some(args));
    }
}
