//! Histories in EDN, as Jepsen and Knossos write them: a map for each entry, at the top level or
//! inside one vector or list.
//!
//! The parser accepts all of EDN, and the additional forms that Clojure prints. It returns JSON:
//! tags are dropped, and keywords, symbols, characters, sets and numbers that JSON lacks become
//! strings.

use playback::history::{HistoryError, Reader};
use serde_json::{Map, Value};

/// Deeper values could overflow the stack.
const DEPTH_MAX: usize = 256;

/// Whether a history is EDN, judging by its first entry.
pub(crate) fn is_edn(text: &str) -> bool {
    let mut parser = Parser { rest: text };
    parser.skip_whitespace();
    while parser.eat("[") || parser.eat("(") {
        parser.skip_whitespace();
    }
    if parser.eat("{") {
        parser.skip_whitespace();
        return parser.rest.starts_with([':', '#']);
    }
    match parser.rest.strip_prefix('#') {
        Some(tag) => tag.starts_with(|it: char| it.is_alphabetic() || it == '_'),
        None => parser.rest.trim_start_matches([']', ')']).trim().is_empty(),
    }
}

/// Passes the entries of a history to a reader.
pub(crate) fn read(text: &str, reader: &mut Reader) -> Result<(), HistoryError> {
    let mut parser = Parser { rest: text.trim_end() };
    let (mut counted, mut line, mut closers) = (parser.rest, 1, Vec::new());
    loop {
        parser.skip_whitespace();
        line += counted[..counted.len() - parser.rest.len()].matches('\n').count();
        counted = parser.rest;
        let syntax_error = |error: &str| HistoryError::Invalid { line, reason: error.to_owned() };
        let invalid = |error: String| syntax_error(&format!("invalid EDN: {error}"));
        if parser.rest.is_empty() && closers.is_empty() {
            return Ok(());
        } else if parser.rest.is_empty() {
            return Err(syntax_error("the list is not closed, so the history is incomplete"));
        } else if parser.eat("[") {
            closers.push("]");
        } else if parser.eat("(") {
            closers.push(")");
        } else if closers.last().is_some_and(|closer| parser.eat(closer)) {
            closers.pop();
        } else if parser.eat("#_") {
            parser.value(0).map_err(invalid)?;
        } else if !parser.skip_tag() {
            let Value::Object(fields) = parser.value(0).map_err(invalid)? else {
                return Err(syntax_error(
                    "expected an EDN map, such as {:process 0, :type :invoke, :f :read}",
                ));
            };
            reader.add_entry(line, &fields)?;
        }
    }
}

/// Parses the first value of a text, and returns it with the remaining text.
pub(crate) fn first_value(text: &str) -> Result<(Value, &str), String> {
    let mut parser = Parser { rest: text };
    let value = parser.value(0).map_err(|error| format!("invalid EDN: {error}"))?;
    Ok((value, parser.rest))
}

struct Parser<'a> {
    rest: &'a str,
}

impl<'a> Parser<'a> {
    fn eat(&mut self, prefix: &str) -> bool {
        self.rest.strip_prefix(prefix).map(|rest| self.rest = rest).is_some()
    }

    fn next_char(&mut self) -> Result<char, String> {
        let next = self.rest.chars().next().ok_or("the text ends within a value")?;
        self.rest = &self.rest[next.len_utf8()..];
        Ok(next)
    }

    /// Skips white space, commas and comments.
    fn skip_whitespace(&mut self) {
        loop {
            self.rest = self.rest.trim_start_matches(is_whitespace);
            if !self.eat(";") {
                return;
            }
            self.rest = self.rest.split_once('\n').map_or("", |(_, rest)| rest);
        }
    }

    /// Skips a tag such as `#inst`, or the namespace of a map, if one comes next.
    fn skip_tag(&mut self) -> bool {
        let tag = self.rest.strip_prefix('#');
        let is_tag =
            tag.is_some_and(|tag| tag.starts_with(|it: char| it.is_alphabetic() || it == ':'));
        if is_tag {
            self.token();
        }
        is_tag
    }

    /// Skips whitespace, and the values that `#_` discards.
    fn skip_ignored(&mut self, depth: usize) -> Result<(), String> {
        self.skip_whitespace();
        while self.eat("#_") {
            self.value(depth + 1)?;
            self.skip_whitespace();
        }
        Ok(())
    }

    fn token(&mut self) -> &'a str {
        let end = self.rest.find(|it| is_whitespace(it) || "()[]{}\";\\".contains(it));
        let (token, rest) = self.rest.split_at(end.unwrap_or(self.rest.len()));
        self.rest = rest;
        token
    }

    fn value(&mut self, depth: usize) -> Result<Value, String> {
        if DEPTH_MAX < depth {
            return Err(format!("values nest more than {DEPTH_MAX} levels deep"));
        }
        self.skip_ignored(depth)?;
        if self.skip_tag() {
            self.value(depth + 1)
        } else if self.eat("[") {
            self.items("]", depth).map(Value::Array)
        } else if self.eat("(") {
            self.items(")", depth).map(Value::Array)
        } else if self.eat("{") {
            map(self.items("}", depth)?)
        } else if self.eat("#{") {
            Ok(set(&self.items("}", depth)?))
        } else if self.eat("\"") || self.eat("#\"") {
            self.string()
        } else if self.eat("\\") {
            let first = self.next_char()?;
            Ok(Value::from(format!("\\{first}{}", self.token())))
        } else {
            match self.token() {
                "" => Err(format!("unexpected “{}”", self.next_char()?)),
                token => Ok(atom(token)),
            }
        }
    }

    fn items(&mut self, closer: &str, depth: usize) -> Result<Vec<Value>, String> {
        let mut items = Vec::new();
        loop {
            self.skip_ignored(depth)?;
            if self.eat(closer) {
                return Ok(items);
            }
            items.push(self.value(depth + 1)?);
        }
    }

    /// The rest of a string after its opening quote.
    fn string(&mut self) -> Result<Value, String> {
        // An escape is a UTF-16 code unit, which may be half of a character.
        let mut units = Vec::new();
        loop {
            match self.next_char()? {
                '"' => return Ok(Value::from(String::from_utf16_lossy(&units))),
                '\\' if self.eat("u") => {
                    let digits = self.rest.get(..4).and_then(|it| u16::from_str_radix(it, 16).ok());
                    units.push(digits.ok_or("\\u needs four hexadecimal digits")?);
                    self.rest = &self.rest[4..];
                }
                '\\' => units.extend(&*unescape(self.next_char()?).encode_utf16(&mut [0; 2])),
                other => units.extend(&*other.encode_utf16(&mut [0; 2])),
            }
        }
    }
}

fn is_whitespace(ch: char) -> bool {
    ch.is_whitespace() || ch == ','
}

const fn unescape(ch: char) -> char {
    match ch {
        'n' => '\n',
        't' => '\t',
        'r' => '\r',
        'f' => '\u{c}',
        'b' => '\u{8}',
        other => other,
    }
}

/// Keys that are not names cannot be fields of an entry, and are dropped.
fn map(items: Vec<Value>) -> Result<Value, String> {
    let (mut items, mut fields) = (items.into_iter(), Map::new());
    while let Some(key) = items.next() {
        let value = items.next().ok_or("a key of a map has no value")?;
        if let Value::String(name) = key {
            fields.insert(name, value);
        }
    }
    Ok(Value::Object(fields))
}

/// Equal sets give equal strings. Strings are not escaped again, which would double their length
/// at each level.
fn set(items: &[Value]) -> Value {
    let text =
        |item: &Value| item.as_str().map_or_else(|| item.to_string(), |it| format!("“{it}”"));
    let mut items: Vec<String> = items.iter().map(text).collect();
    items.sort_unstable();
    Value::from(format!("#{{{}}}", items.join(" ").replace('"', "'")))
}

fn atom(token: &str) -> Value {
    match token {
        "nil" => Value::Null,
        "true" => Value::Bool(true),
        "false" => Value::Bool(false),
        _ => number(token).unwrap_or_else(|| token.strip_prefix(':').unwrap_or(token).into()),
    }
}

/// An integer of more than 64 bits keeps its digits as a string, because a float would round it.
fn number(token: &str) -> Option<Value> {
    let token = token.strip_prefix('+').unwrap_or(token).trim_end_matches(['N', 'M']);
    let digits = token.strip_prefix('-').unwrap_or(token);
    if !digits.starts_with(|it: char| it.is_ascii_digit()) {
        return None;
    }
    if digits.bytes().all(|it| it.is_ascii_digit()) {
        let small = token.parse::<i64>().map(Value::from).or(token.parse::<u64>().map(Value::from));
        return Some(small.unwrap_or_else(|_| token.into()));
    }
    serde_json::Number::from_f64(token.parse().ok()?).map(Value::Number)
}
