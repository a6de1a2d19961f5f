//! Keys and values: short strings that are stored inline.

use std::fmt;
use std::str::FromStr;

use crate::digest::{Canonical, Digest};

/// A key or a value: 1 to `N` bytes of printable ASCII without spaces. `N` is 8 to 16.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct ShortString<const N: usize> {
    bytes: [u8; N],
    len: u8,
}

/// Why a string is not a valid [`ShortString`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ShortStringError {
    /// The string is empty.
    Empty,
    /// The string has more than this many bytes.
    TooLong(usize),
    /// The string contains a space, or a character that is not printable ASCII.
    InvalidCharacter,
}

impl<const N: usize> ShortString<N> {
    /// The string as text.
    pub fn as_str(&self) -> &str {
        std::str::from_utf8(&self.bytes[..usize::from(self.len)]).expect("the bytes are ASCII")
    }

    /// Joins this string and another one, if the result is not too long.
    pub fn join(&self, other: Self) -> Option<Self> {
        let (at, len) = (usize::from(self.len), self.len + other.len);
        let mut bytes = self.bytes;
        let tail = bytes.get_mut(at..usize::from(len))?;
        tail.copy_from_slice(other.as_str().as_bytes());
        Some(Self { bytes, len })
    }

    /// A number in decimal.
    pub fn number(number: u32) -> Self {
        const { assert!(10 <= N) };
        number.to_string().parse().expect("ten digits fit")
    }
}

impl<const N: usize> FromStr for ShortString<N> {
    type Err = ShortStringError;

    fn from_str(text: &str) -> Result<Self, ShortStringError> {
        if text.is_empty() {
            return Err(ShortStringError::Empty);
        }
        if !text.bytes().all(|byte| byte.is_ascii_graphic()) {
            return Err(ShortStringError::InvalidCharacter);
        }
        if N < text.len() {
            return Err(ShortStringError::TooLong(N));
        }
        let mut bytes = [0; N];
        bytes[..text.len()].copy_from_slice(text.as_bytes());
        Ok(Self { bytes, len: u8::try_from(text.len()).expect("`N` is at most 16") })
    }
}

impl fmt::Display for ShortStringError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Empty => f.write_str("is empty"),
            Self::TooLong(max) => write!(f, "is longer than {max} characters"),
            Self::InvalidCharacter => {
                f.write_str("may contain only ASCII letters, digits and punctuation")
            }
        }
    }
}

impl<const N: usize> fmt::Display for ShortString<N> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.as_str())
    }
}

impl<const N: usize> fmt::Debug for ShortString<N> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, f)
    }
}

impl<const N: usize> Canonical for ShortString<N> {
    fn canonical(&self, digest: &mut Digest) {
        const { assert!(8 <= N && N <= 16) };
        let (first, rest) = self.bytes.split_at(8);
        let string = |part: &[u8]| {
            let mut bytes = [0; 8];
            bytes[..part.len()].copy_from_slice(part);
            u64::from_le_bytes(bytes)
        };
        // A type that fills at most one word needs no length. A longer one has the same digest
        // as its text.
        if 8 < N {
            digest.word(u64::from(self.len));
        }
        digest.word(string(first));
        if self.len > 8 {
            digest.word(string(rest));
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parses_short_printable_ascii() {
        for (text, expected) in [
            ("x", Ok("x")),
            ("fifteen-letters", Ok("fifteen-letters")),
            ("sixteen-letters!", Err(ShortStringError::TooLong(15))),
            ("", Err(ShortStringError::Empty)),
            ("a b", Err(ShortStringError::InvalidCharacter)),
            ("é", Err(ShortStringError::InvalidCharacter)),
            ("a\n", Err(ShortStringError::InvalidCharacter)),
        ] {
            let string: Result<ShortString<15>, ShortStringError> = text.parse();
            assert_eq!(
                string.as_ref().map(ShortString::as_str).map_err(|error| *error),
                expected,
                "{text}"
            );
        }
    }

    #[test]
    fn digest_equals_text_digest() {
        for text in ["x", "1234567", "12345678", "123456789", "fifteen-letters"] {
            let (mut string_digest, mut text_digest) = (Digest::default(), Digest::default());
            text.parse::<ShortString<15>>().unwrap().canonical(&mut string_digest);
            text_digest.text(text);
            assert_eq!(string_digest, text_digest, "{text}");
        }
    }
}
