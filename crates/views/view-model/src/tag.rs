//! The short text that is drawn on a message, divided into its name and its arguments.

use std::fmt;
use std::ops::{Deref, Range};

/// The name of a message with its arguments: `Accept(1.1, x)`. It dereferences to the whole text.
///
/// The default is empty, and marks background traffic such as heartbeats.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Tag {
    text: String,
    name_len: usize,
    /// The byte range of the arguments in `text`.
    arguments: Range<usize>,
    is_phrase: bool,
    detail: String,
}

impl Tag {
    /// The maximum length of a tag on the stage, in characters.
    pub const LENGTH_MAX: usize = 24;

    /// A name without arguments: `Not leader`.
    pub fn new(name: &str) -> Self {
        Self::build(name, "", &"", "")
    }

    /// An author's words, which have no parts: `pays 30`.
    pub fn phrase(words: &str) -> Self {
        Self { is_phrase: true, ..Self::new(words) }
    }

    /// A name with its arguments in parentheses: `Accept(1.1, x)`.
    pub fn call(name: &str, arguments: impl fmt::Display) -> Self {
        Self::build(name, "(", &arguments, ")")
    }

    /// A name with its arguments, if it has any, after a space: `PREPARE A`.
    pub fn spaced(name: &str, arguments: impl fmt::Display) -> Self {
        Self::build(name, " ", &arguments, "")
    }

    /// A name with its arguments after another separator: `OK, rev 5`.
    pub fn separated(name: &str, separator: &str, arguments: impl fmt::Display) -> Self {
        Self::build(name, separator, &arguments, "")
    }

    fn build(name: &str, separator: &str, arguments: &dyn fmt::Display, suffix: &str) -> Self {
        let arguments = arguments.to_string();
        let separator = if arguments.is_empty() && suffix.is_empty() { "" } else { separator };
        let start = name.len() + separator.len();
        let text = [name, separator, &arguments, suffix].concat();
        Self {
            text,
            name_len: name.len(),
            arguments: start..start + arguments.len(),
            is_phrase: false,
            detail: String::new(),
        }
    }

    /// This tag with a [detail](scene::Packet::detail).
    #[must_use]
    pub fn with_detail(self, detail: String) -> Self {
        Self { detail, ..self }
    }

    /// See [`scene::Packet::detail`].
    pub fn detail(&self) -> &str {
        &self.detail
    }

    /// The name of the message: `Accept`.
    pub fn name(&self) -> &str {
        &self.text[..self.name_len]
    }

    /// The arguments without their punctuation: `1.1, x`. Empty if there are none.
    pub fn arguments(&self) -> &str {
        &self.text[self.arguments.clone()]
    }

    /// Whether it is a [phrase](Self::phrase).
    pub const fn is_phrase(&self) -> bool {
        self.is_phrase
    }

    /// Whether it has at most [`Self::LENGTH_MAX`] characters.
    pub fn fits(&self) -> bool {
        self.text.chars().count() <= Self::LENGTH_MAX
    }

    /// This tag, shortened with an ellipsis until it [fits](Self::fits).
    #[must_use]
    pub fn clipped(self) -> Self {
        if self.fits() {
            return self;
        }
        let (body, suffix) = self.text.split_at(self.arguments.end);
        let mut text = scene::clip(body.to_owned(), Self::LENGTH_MAX - suffix.len());
        let end = text.len();
        // An offset in the part that was cut off moves to the end.
        let clamp = |offset: usize| if offset + '…'.len_utf8() <= end { offset } else { end };
        text.push_str(suffix);
        Self {
            text,
            name_len: clamp(self.name_len),
            arguments: clamp(self.arguments.start)..end,
            ..self
        }
    }
}

impl Deref for Tag {
    type Target = str;

    fn deref(&self) -> &str {
        &self.text
    }
}

impl fmt::Display for Tag {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.text)
    }
}

impl From<Tag> for String {
    fn from(tag: Tag) -> Self {
        tag.text
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn name_and_arguments_survive_clipping() {
        let long = "é".repeat(30);
        let [of_19, of_21, of_23] = [19, 21, 23].map(|count| format!("{}…", "é".repeat(count)));
        for (tag, text, name, arguments) in [
            (Tag::default(), "", "", ""),
            (Tag::new("Not leader"), "Not leader", "Not leader", ""),
            (Tag::spaced("register", ""), "register", "register", ""),
            (Tag::call("Accept", "1.1, (x)"), "Accept(1.1, (x))", "Accept", "1.1, (x)"),
            (Tag::spaced("lease grant", 5), "lease grant 5", "lease grant", "5"),
            (Tag::separated("OK", ", ", "rev 5"), "OK, rev 5", "OK", "rev 5"),
            (Tag::spaced("A", &long), &format!("A {of_21}"), "A", &of_21),
            (Tag::call("Ab", &long), &format!("Ab({of_19})"), "Ab", &of_19),
            (Tag::spaced(&long, 5), &of_23, &of_23, ""),
        ] {
            let tag = tag.clipped();
            assert_eq!((&*tag, tag.name(), tag.arguments()), (text, name, arguments));
        }
    }
}
