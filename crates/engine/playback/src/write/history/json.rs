//! Histories in JSON: objects on lines of their own, indented, or inside an array.

use serde_json::{Deserializer, Map, Value};

use super::{HistoryError, Reader};

/// The most characters of a line that an error repeats.
const QUOTED_MAX: usize = 20;

impl Reader {
    /// Adds all entries of a JSON text.
    pub fn add_json(&mut self, text: &str) -> Result<(), HistoryError> {
        let (mut rest, mut line, mut open_arrays) = (text.trim_end(), 1, 0_usize);
        while let Some(first) = rest.chars().next() {
            let length = if first.is_whitespace() || ",[]".contains(first) {
                open_arrays += usize::from(first == '[');
                open_arrays = open_arrays.saturating_sub(usize::from(first == ']'));
                first.len_utf8()
            } else if first != '{' {
                return Err(stray_text(rest, line));
            } else {
                let before = &text[..text.trim_end().len() - rest.len()];
                let (fields, length) =
                    object(rest).map_err(|error| syntax_error(&error, line, before))?;
                self.add_entry(line, &fields)?;
                length
            };
            line += rest[..length].matches('\n').count();
            rest = &rest[length..];
        }
        if 0 < open_arrays {
            let reason = "the array is not closed, so the history is incomplete".to_owned();
            return Err(HistoryError::Invalid { line, reason });
        }
        Ok(())
    }
}

/// The object with which a text begins, and its length in bytes.
fn object(text: &str) -> serde_json::Result<(Map<String, Value>, usize)> {
    let mut objects = Deserializer::from_str(text).into_iter();
    let fields = objects.next().expect("the text does not begin with white space")?;
    Ok((fields, objects.byte_offset()))
}

/// The error for text between the entries, which is often left from a chat or a document.
fn stray_text(text: &str, line: usize) -> HistoryError {
    let found: String = text.chars().take_while(|ch| !ch.is_control()).take(QUOTED_MAX).collect();
    let reason = format!(
        "expected a JSON object, not “{found}”. Remove comments, Markdown fences and other text"
    );
    HistoryError::Invalid { line, reason }
}

/// The error for the entry that begins on this line, after this text.
fn syntax_error(error: &serde_json::Error, line: usize, before: &str) -> HistoryError {
    let message = error.to_string();
    let cause = message.split(" at line").next().unwrap_or_default();
    let position = match error.line() {
        0 | 1 => {
            let indent = before.rsplit('\n').next().unwrap_or_default().len();
            format!("column {}", indent + error.column())
        }
        later => format!("line {}, column {}", line + later - 1, error.column()),
    };
    HistoryError::Invalid { line, reason: format!("expected a JSON object: {cause} at {position}") }
}
