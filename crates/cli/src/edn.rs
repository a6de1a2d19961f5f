//! Histories in EDN, as Jepsen and Knossos write them: a map for each entry, on their own or inside one
//! vector or list.

use clojure_reader::edn::{self, Edn};
use lab::history::{BadLine, Reader};
use lab::linear::Model;
use serde_json::{Map, Value};

/// Deeper values could overflow the stack when they are dropped.
const DEPTH_MAX: usize = 256;

/// Whether a history that begins like this is EDN.
pub(crate) fn is_edn(start: &[u8]) -> bool {
    let start = String::from_utf8_lossy(start);
    let entry = next_entry(&start);
    start.trim_start().starts_with([';', '('])
        || entry.starts_with('#')
        || entry.strip_prefix('{').is_some_and(|rest| rest.trim_start().starts_with(':'))
}

/// Passes the client operations of a history to a reader.
pub(crate) fn read(text: &str, model: Model, reader: &mut Reader) -> Result<(), BadLine> {
    if let Some(line) = too_deep(text) {
        return Err(BadLine::Wrong {
            line,
            why: format!("values nest more than {DEPTH_MAX} levels deep"),
        });
    }
    let (mut counted, mut line, mut rest) = (0, 1, next_entry(text));
    while !rest.is_empty() {
        let start = text.len() - rest.len();
        (line, counted) = (line + text[counted..start].matches('\n').count(), start);
        let wrong = |why: String| BadLine::Wrong { line, why };
        let (entry, after) =
            edn::read(rest).map_err(|error| wrong(format!("invalid EDN: {:?}", error.code)))?;
        let Value::Object(mut fields) = json(&entry) else {
            return Err(wrong(
                "expected an EDN map, such as {:process 0, :type :invoke, :f :read}".to_owned(),
            ));
        };
        // Jepsen numbers its clients, and names other processes, such as the nemesis.
        if !fields.get("process").is_some_and(Value::is_string) {
            split_key(&mut fields, model);
            reader.take(line, &fields)?;
        }
        rest = next_entry(after);
    }
    Ok(())
}

/// Skips white space, comments and the brackets around the entries.
fn next_entry(mut text: &str) -> &str {
    loop {
        text = text.trim_start_matches(|it: char| it.is_whitespace() || ",[]()".contains(it));
        let Some(comment) = text.strip_prefix(';') else { return text };
        text = comment.split_once('\n').map_or("", |(_, rest)| rest);
    }
}

/// The first line with too many open brackets or tags. Those in strings count too.
fn too_deep(text: &str) -> Option<usize> {
    let (mut depth, mut tags) = (0_usize, 0);
    let exceeds = |line: &str| {
        line.chars().any(|letter| {
            match letter {
                '[' | '(' | '{' => depth += 1,
                ']' | ')' | '}' => (depth, tags) = (depth.saturating_sub(1), 0),
                '#' | '\'' => tags += 1,
                _ => {}
            }
            DEPTH_MAX < depth + tags
        })
    };
    text.lines().position(exceeds).map(|index| index + 1)
}

/// `jepsen.independent` writes the value of a register as `[key value]`.
fn split_key(fields: &mut Map<String, Value>, model: Model) {
    let is_cas = fields.get("f").is_some_and(|f| f == "cas");
    if let Some([key, value]) = fields.get("value").and_then(Value::as_array).map(Vec::as_slice)
        && (value.is_array() || !is_cas)
        && model == Model::Register
        && !fields.contains_key("key")
    {
        fields.extend([("key".to_owned(), key.clone()), ("value".to_owned(), value.clone())]);
    }
}

/// Keywords become strings, and tags are dropped.
#[expect(clippy::wildcard_enum_match_arm, reason = "the library may add kinds of values")]
fn json(value: &Edn<'_>) -> Value {
    match value {
        Edn::Nil => Value::Null,
        Edn::Int(number) => Value::from(*number),
        Edn::Key(text) | Edn::Symbol(text) | Edn::Str(text) => Value::from(text.to_string()),
        Edn::Vector(items) | Edn::List(items) => items.iter().map(json).collect(),
        Edn::Tagged(_, inner) => json(inner),
        Edn::Map(map) => map
            .iter()
            .filter_map(|(key, it)| Some((json(key).as_str()?.to_owned(), json(it))))
            .collect(),
        other => other.to_string().parse().unwrap_or_else(|_| Value::from(other.to_string())),
    }
}
