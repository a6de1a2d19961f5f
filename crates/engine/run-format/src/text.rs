//! Decodes a file from UTF-8, or from UTF-16 with a byte order mark. No encoding is ever guessed.

use std::borrow::Cow;

/// Why the bytes of a file are not text.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum DecodeError {
    /// It has another encoding, such as Latin-1.
    #[error("Line {line} is not UTF-8: save the file as UTF-8")]
    NotUtf8 {
        /// The first invalid line, starting at 1.
        line: usize,
    },
    /// It has the byte order mark of UTF-16, but not its content.
    #[error("The file is marked as UTF-16, but is damaged: save it as UTF-8")]
    InvalidUtf16,
}

/// Reads the bytes of a file as text.
pub fn decode(bytes: Vec<u8>) -> Result<String, DecodeError> {
    match &bytes[..] {
        [0xff, 0xfe, rest @ ..] => String::from_utf16le(rest).or(Err(DecodeError::InvalidUtf16)),
        [0xfe, 0xff, rest @ ..] => String::from_utf16be(rest).or(Err(DecodeError::InvalidUtf16)),
        _ => {
            let text = String::from_utf8(bytes).map_err(|error| {
                let valid = &error.as_bytes()[..error.utf8_error().valid_up_to()];
                DecodeError::NotUtf8 { line: valid.split(|byte| *byte == b'\n').count() }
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
    fn refuses_other_encodings() {
        for (bytes, error) in [
            (&b"\xff\xfea\0b"[..], DecodeError::InvalidUtf16),
            (b"\xff\xfe\0\xd8", DecodeError::InvalidUtf16),
            (b"// \xef\xf0\xe8", DecodeError::NotUtf8 { line: 1 }),
        ] {
            assert_eq!(decode(bytes.to_vec()), Err(error), "{bytes:?}");
        }
    }

    #[test]
    fn encoding_error_has_line_number() {
        let error =
            decode(b"system = \"raft\"\r\n\r\ntitle = \"Pr\xfcfung\"".to_vec()).unwrap_err();
        assert_eq!(error.to_string(), "Line 3 is not UTF-8: save the file as UTF-8");
    }
}
