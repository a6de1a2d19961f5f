//! A status line that consists of separate facts: `commit 3 · learner`.

use std::ops::Deref;

use serde::Serialize;

const SEPARATOR: &str = " · ";

/// A list of short texts. It dereferences to, and is serialised as, the joined line.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[serde(transparent)]
pub struct Parts {
    line: String,
    /// The length of each part, in bytes.
    #[serde(skip)]
    lengths: Vec<usize>,
}

impl Parts {
    /// Appends a part, unless it is empty.
    pub fn push(&mut self, part: &str) {
        if !part.is_empty() {
            self.line.extend([if self.line.is_empty() { "" } else { SEPARATOR }, part]);
            self.lengths.push(part.len());
        }
    }

    /// The parts, in order.
    pub fn iter(&self) -> impl Iterator<Item = &str> {
        self.lengths.iter().scan(0, |next, length| {
            let start = std::mem::replace(next, *next + length + SEPARATOR.len());
            Some(&self.line[start..start + length])
        })
    }
}

impl Deref for Parts {
    type Target = str;

    fn deref(&self) -> &str {
        &self.line
    }
}

impl<T: AsRef<str>> FromIterator<T> for Parts {
    fn from_iter<I: IntoIterator<Item = T>>(texts: I) -> Self {
        let mut parts = Self::default();
        texts.into_iter().for_each(|text| parts.push(text.as_ref()));
        parts
    }
}

impl<T: AsRef<str>> From<T> for Parts {
    fn from(part: T) -> Self {
        Self::from_iter([part])
    }
}

#[cfg(test)]
mod tests {
    #[test]
    fn part_may_contain_separator() {
        let parts = super::Parts::from_iter(["x = a · b", "", "version 2"]);
        assert_eq!(&*parts, "x = a · b · version 2");
        assert!(parts.iter().eq(["x = a · b", "version 2"]));
    }
}
