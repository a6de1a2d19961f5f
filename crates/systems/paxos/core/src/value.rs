//! The values that clients propose: short strings that are stored inline.

use std::fmt;
use std::str::FromStr;

use protocol::{Canonical, Digest};

/// A value: 1 to 8 bytes of printable ASCII without spaces, and zeros after them.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Value([u8; Self::BYTES_MAX]);

/// Why a string is not a valid [`Value`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ValueError {
    /// The string is empty.
    Empty,
    /// The string has more than 8 bytes.
    TooLong,
    /// The string contains a space, or a character that is not printable ASCII.
    InvalidCharacter,
}

impl Value {
    const BYTES_MAX: usize = 8;

    /// The value as text.
    pub fn as_str(&self) -> &str {
        let len = self.0.iter().position(|byte| *byte == 0).unwrap_or(Self::BYTES_MAX);
        std::str::from_utf8(&self.0[..len]).expect("a value is ASCII")
    }

    /// The default value of the nth client, counted from 0: x, y, z, a, b and so on.
    pub(crate) const fn letter(nth: u8) -> Self {
        Self([b'a' + (nth % 26 + 23) % 26, 0, 0, 0, 0, 0, 0, 0])
    }
}

impl FromStr for Value {
    type Err = ValueError;

    fn from_str(text: &str) -> Result<Self, ValueError> {
        if text.is_empty() {
            return Err(ValueError::Empty);
        }
        if !text.bytes().all(|byte| byte.is_ascii_graphic()) {
            return Err(ValueError::InvalidCharacter);
        }
        let mut bytes = [0; Self::BYTES_MAX];
        bytes.get_mut(..text.len()).ok_or(ValueError::TooLong)?.copy_from_slice(text.as_bytes());
        Ok(Self(bytes))
    }
}

impl fmt::Display for ValueError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Empty => "is empty",
            Self::TooLong => "is longer than 8 characters",
            Self::InvalidCharacter => "may contain only printable ASCII characters and no spaces",
        })
    }
}

impl fmt::Display for Value {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.as_str())
    }
}

impl fmt::Debug for Value {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, f)
    }
}

impl Canonical for Value {
    fn canonical(&self, digest: &mut Digest) {
        digest.word(u64::from_le_bytes(self.0));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parses_short_printable_ascii() {
        for (text, expected) in [
            ("x", Ok("x")),
            ("0", Ok("0")),
            ("8letters", Ok("8letters")),
            ("9 letters", Err(ValueError::InvalidCharacter)),
            ("9-letters", Err(ValueError::TooLong)),
            ("", Err(ValueError::Empty)),
            ("é", Err(ValueError::InvalidCharacter)),
            ("a\0", Err(ValueError::InvalidCharacter)),
        ] {
            let value: Result<Value, ValueError> = text.parse();
            let read = value.as_ref().map(Value::as_str).map_err(|error| *error);
            assert_eq!(read, expected, "{text}");
        }
    }

    #[test]
    fn default_values_are_x_y_z_then_a() {
        let letters: String = (0..5).map(|nth| Value::letter(nth).to_string()).collect();
        assert_eq!(letters, "xyzab");
    }
}
