//! Decodes a file from UTF-8 or UTF-16, with or without a byte order mark.

use std::borrow::Cow;
use std::fmt;

/// A file that is not valid UTF-8.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct NotUtf8 {
    /// The first invalid line, starting at 1.
    pub line: usize,
}

/// Reads the bytes of a file as text.
pub fn decode(bytes: Vec<u8>) -> Result<String, NotUtf8> {
    let units = |to_unit: fn([u8; 2]) -> u16| {
        let units = bytes[2..].chunks(2).map(|pair| to_unit([pair[0], *pair.get(1).unwrap_or(&0)]));
        String::from_utf16(&units.collect::<Vec<_>>()).map_err(|_| NotUtf8 { line: 1 })
    };
    match bytes[..] {
        [0xff, 0xfe, ..] => units(u16::from_le_bytes),
        [0xfe, 0xff, ..] => units(u16::from_be_bytes),
        _ => {
            let text = String::from_utf8(bytes).map_err(|error| {
                let valid = &error.as_bytes()[..error.utf8_error().valid_up_to()];
                NotUtf8 { line: valid.split(|byte| *byte == b'\n').count() }
            })?;
            Ok(text.strip_prefix(BOM).map(str::to_owned).unwrap_or(text))
        }
    }
}

/// Converts `\r\n` and `\r` to `\n`.
pub fn normalize_newlines(text: &str) -> Cow<'_, str> {
    if text.contains('\r') {
        Cow::Owned(text.replace("\r\n", "\n").replace('\r', "\n"))
    } else {
        Cow::Borrowed(text)
    }
}

/// The byte order mark, which some programs write before the text.
pub(super) const BOM: char = '\u{feff}';

impl fmt::Display for NotUtf8 {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Line {} is not UTF-8: save the file as UTF-8", self.line)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn decodes_utf8_and_utf16() {
        let text = "system = \"raft\"\ntitle = \"Prüfung 🗳\"\n";
        let units: Vec<u16> = [0xfeff].into_iter().chain(text.encode_utf16()).collect();
        let little = units.iter().flat_map(|unit| unit.to_le_bytes()).collect();
        let big = units.iter().flat_map(|unit| unit.to_be_bytes()).collect();
        let with_bom = format!("{BOM}{text}").into_bytes();
        for bytes in [text.as_bytes().to_vec(), with_bom, little, big] {
            assert_eq!(decode(bytes).as_deref(), Ok(text));
        }
        assert_eq!(decode(Vec::new()).as_deref(), Ok(""));
    }

    #[test]
    fn encoding_error_has_line_number() {
        let error = decode(b"system = \"raft\"\r\n\r\ntitle = \"Pr\xfcfung\"".to_vec()).unwrap_err();
        assert_eq!(error.to_string(), "Line 3 is not UTF-8: save the file as UTF-8");
    }
}
