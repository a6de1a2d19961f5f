//! The entries of a reported or stored log, whether or not it begins with a dummy for index 0.

use std::ops::Index;

use rpds::Vector;

use crate::{Json, Report};

/// Words by which a field says that its entry is no command.
const DUMMY_WORDS: [&str; 6] = ["noop", "no-op", "dummy", "sentinel", "placeholder", "init"];

/// A log whose position 0 is the entry with index 1. A clone shares the entries.
#[derive(Clone, Debug, Default)]
pub struct Log {
    items: Vector<Json>,
    /// The number of items before the first entry: 1 with a dummy, and otherwise 0.
    offset: usize,
}

impl Log {
    /// The log of a report, if it has one.
    pub fn of(report: &Report) -> Option<Self> {
        report.log().map(Self::new)
    }

    /// The log that this array holds.
    pub fn new(items: &Vector<Json>) -> Self {
        Self { items: items.clone(), offset: usize::from(items.first().is_some_and(is_dummy)) }
    }

    /// The number of entries, which is the index of the last one.
    pub fn len(&self) -> usize {
        self.items.len() - self.offset
    }

    /// Whether it has no entry.
    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }

    /// The entry at this position.
    pub fn get(&self, position: usize) -> Option<&Json> {
        self.items.get(position.checked_add(self.offset)?)
    }

    /// The last entry.
    pub fn last(&self) -> Option<&Json> {
        self.get(self.len().checked_sub(1)?)
    }

    /// The number of entries among this many of the first items of the array.
    pub(crate) fn entries_among(&self, items: u64) -> usize {
        usize::try_from(items).unwrap_or(usize::MAX).saturating_sub(self.offset)
    }
}

impl Index<usize> for Log {
    type Output = Json;

    fn index(&self, position: usize) -> &Json {
        self.get(position).expect("the position is within the log")
    }
}

/// Term 0 alone does not make a dummy: in Viewstamped Replication, view 0 has real entries.
fn is_dummy(item: &Json) -> bool {
    let Some(term) = item.field("term") else { return item.is_null() || item.as_str() == "{}" };
    let is_blank = |value: &Json| {
        let text = value.as_str().to_lowercase();
        matches!(text.as_str(), "null" | "0" | "-1" | "true" | "false" | "\"\"" | "{}" | "[]")
            || DUMMY_WORDS.iter().any(|word| text.contains(&format!("\"{word}\"")))
    };
    matches!(term.as_str(), "0" | "-1") && item.fields().iter().all(|(_, value)| is_blank(value))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_dummy_is_left_out() {
        for (first, length) in [
            ("null", 1),
            (r#"{"term":0}"#, 1),
            (r#"{"index":0,"term":-1,"command":null}"#, 1),
            (r#"{"term":0,"op":{"type":"NOOP"}}"#, 1),
            (r#"{"term":1}"#, 2),
            (r#"{"term":0,"key":"x","value":0}"#, 2),
            ("0", 2),
        ] {
            let log = Log::new(&[first, "7"].into_iter().map(Json::new).collect());
            assert_eq!((log.len(), log.last()), (length, Some(&Json::new("7"))), "{first}");
        }
    }
}
