//! Dictionary compression of actions, conditions and settings. A keyword takes one byte, a number a
//! tag and a varint, and any other token is stored literally.
//!
//! White space is not preserved: unpacked tokens are separated by single spaces.
//!
//! Invariant: [`KEYWORDS`] is append-only, and the codes below never change their meaning, because
//! links hold them. At least 60 of the one-byte codes were free at the first release. A link with a
//! code that is not known here was made by a newer Synod.

use super::duration::{parse_us, show_us};
use super::varint::{compress_us, expand_us, put_varint, take_varint};

/// Why packed text cannot be read.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum UnpackError {
    /// A code from a newer version.
    Unknown,
    /// Truncated, not UTF-8, a number out of range, or too long.
    Malformed,
}

/// Packs a text. Each repeated space within quotes becomes an empty token.
pub(super) fn pack(text: &str) -> Vec<u8> {
    let mut bytes = Vec::new();
    for token in super::check::collapse_spaces(text).split_terminator(' ') {
        pack_token(token, &mut bytes);
    }
    bytes
}

/// Unpacks a text, with one space between tokens.
pub(super) fn unpack(mut bytes: &[u8]) -> Result<String, UnpackError> {
    let mut text = String::new();
    while let Some((&code, rest)) = bytes.split_first() {
        bytes = rest;
        if !text.is_empty() {
            text.push(' ');
        }
        unpack_token(code, &mut bytes, &mut text)?;
        if BYTES_MAX < text.len() {
            return Err(UnpackError::Malformed);
        }
    }
    Ok(text)
}

/// Unpacking stops at this size. `validate` then applies its own, lower limit.
const BYTES_MAX: usize = 4_096;

/// Codes below this one are for [`KEYWORDS`].
const KEYWORD_LIMIT: u8 = 0xc0;
const SERVER: u8 = 0xc0;
const CLIENT: u8 = 0xd0;
const DIGIT: u8 = 0xe0;
const NUMBER: u8 = 0xf0;
const DURATION: u8 = 0xf1;
const LITERAL: u8 = 0xf2;
const PACKET_ARROW: u8 = 0xf3;
const PACKET_ANGLE: u8 = 0xf4;

/// The separators between sender and receiver in a message ID: `s1→s2#3` or `s1>s2#3`.
const ARROWS: [(u8, &str); 2] = [(PACKET_ARROW, "→"), (PACKET_ANGLE, ">")];

/// Invariant: the list is append-only.
#[rustfmt::skip]
const KEYWORDS: &[&str] = &[
    "crash", "power", "restart", "pause", "resume", "isolate", "partition", "cut", "heal", "slow",
    "normal", "delay", "loss", "fsync", "drop", "duplicate", "hold", "release", "deliver", "timeout",
    "election", "heartbeat", "leader", "follower", "candidate", "minority", "majority", "halves",
    "put", "get", "delete", "cas", "from", "to", "all", "|", ">", "-", "servers", "clients",
    "timers", "paper", "etcd", "raftscope", "noop", "batch", "pace", "elected", "committed",
    "applied", "entry", "term", "is", "no", "raft", "constant", "uniform", "exponential", "on", "off",
    "true", "false", "and", "when", "at", "x", "y", "z",
    "a", "the", "any", "other", "not", "or", "of", "in", "for", "after", "before", "until", "→", ",",
    "one", "two", "server", "client", "link", "links", "node", "network", "disk", "clock", "message",
    "request", "vote", "append", "reply", "log", "index", "value", "key", "read", "write", "commit",
    "start", "stop", "sync", "new", "old", "up", "down", "retry", "crashed", "replicated",
    "wipe", "bridge", "over", "ring", "flap", "clog", "unclog", "lose", "replay", "cpu", "drift",
    "member", "add", "learn", "promote", "remove", "joint", "transfer",
];

fn pack_token(token: &str, bytes: &mut Vec<u8>) {
    let keyword = KEYWORDS.iter().position(|keyword| *keyword == token);
    if let Some(code) =
        keyword.and_then(|index| u8::try_from(index).ok()).or_else(|| name_code(token))
    {
        bytes.push(code);
    } else if let Some(number) = canonical_number(token) {
        bytes.push(NUMBER);
        put_varint(number, bytes);
    } else if let Some(us) = parse_us(token).ok().filter(|us| show_us(*us) == token)
        && expand_us(compress_us(us)) == Some(us)
    {
        bytes.push(DURATION);
        put_varint(compress_us(us), bytes);
    } else if pack_packet(token, bytes).is_none() {
        bytes.push(LITERAL);
        put_varint(token.len() as u64, bytes);
        bytes.extend_from_slice(token.as_bytes());
    }
}

fn unpack_token(code: u8, bytes: &mut &[u8], text: &mut String) -> Result<(), UnpackError> {
    match code {
        0..KEYWORD_LIMIT => {
            text.push_str(KEYWORDS.get(usize::from(code)).ok_or(UnpackError::Unknown)?);
        }
        KEYWORD_LIMIT..NUMBER => text.push_str(&code_name(code).ok_or(UnpackError::Unknown)?),
        NUMBER => {
            let number = take_varint(bytes).ok_or(UnpackError::Malformed)?;
            text.push_str(&number.to_string());
        }
        DURATION => {
            let us = take_varint(bytes).and_then(expand_us).ok_or(UnpackError::Malformed)?;
            text.push_str(&show_us(us));
        }
        LITERAL => text.push_str(take_literal(bytes).ok_or(UnpackError::Malformed)?),
        PACKET_ARROW => text.push_str(&take_packet("→", bytes).ok_or(UnpackError::Malformed)?),
        PACKET_ANGLE => text.push_str(&take_packet(">", bytes).ok_or(UnpackError::Malformed)?),
        _ => return Err(UnpackError::Unknown),
    }
    Ok(())
}

/// The one-byte code of `s1` to `s9`, `c1` to `c9` and `0` to `9`.
fn name_code(token: &str) -> Option<u8> {
    match token.as_bytes() {
        [b's', digit @ b'1'..=b'9'] => Some(SERVER + (digit - b'0')),
        [b'c', digit @ b'1'..=b'9'] => Some(CLIENT + (digit - b'0')),
        [digit @ b'0'..=b'9'] => Some(DIGIT + (digit - b'0')),
        _ => None,
    }
}

fn code_name(code: u8) -> Option<String> {
    let digit = code & 0x0f;
    match (code & 0xf0, digit) {
        (SERVER, 1..=9) => Some(format!("s{digit}")),
        (CLIENT, 1..=9) => Some(format!("c{digit}")),
        (DIGIT, 0..=9) => Some(digit.to_string()),
        _ => None,
    }
}

/// The number, if the token is its canonical decimal form.
fn canonical_number(token: &str) -> Option<u64> {
    token.parse::<u64>().ok().filter(|number| number.to_string() == token)
}

fn pack_packet(token: &str, bytes: &mut Vec<u8>) -> Option<()> {
    let (code, (from, rest)) =
        ARROWS.iter().find_map(|(code, arrow)| Some((*code, token.split_once(arrow)?)))?;
    let (to, nth) = rest.split_once('#')?;
    let (from, to, nth) = (node_code(from)?, node_code(to)?, canonical_number(nth)?);
    bytes.extend([code, from, to]);
    put_varint(nth, bytes);
    Some(())
}

fn take_packet(arrow: &str, bytes: &mut &[u8]) -> Option<String> {
    let (&[from, to], rest) = bytes.split_first_chunk()?;
    *bytes = rest;
    let (from, to) = (node_name(from)?, node_name(to)?);
    Some(format!("{from}{arrow}{to}#{}", take_varint(bytes)?))
}

fn node_code(token: &str) -> Option<u8> {
    name_code(token).filter(|code| *code < DIGIT)
}

fn node_name(code: u8) -> Option<String> {
    code_name(code).filter(|_| code < DIGIT)
}

fn take_literal<'a>(bytes: &mut &'a [u8]) -> Option<&'a str> {
    let length = usize::try_from(take_varint(bytes)?).ok()?;
    let (literal, rest) = bytes.split_at_checked(length)?;
    *bytes = rest;
    std::str::from_utf8(literal).ok()
}

#[cfg(test)]
mod tests {
    use super::UnpackError::{Malformed, Unknown};
    use super::*;

    #[test]
    fn packing_round_trips() {
        for text in [
            "",
            "crash leader",
            "partition s1 s2 | s3 s4 s5",
            "put x 7",
            "put überschrift 1000",
            "delay uniform 10ms 15ms",
            "deliver s1→s2#3",
            "deliver s1>c9#18446744073709551615",
            "bridge s1 s2 | s4 s5 over s3",
            "flap s1 off 200ms on 800ms",
            "lose vote-reply 500 from s1",
            "replay s1>s2#3 2s",
            "skew s1 -10min",
            "drift s1 -50000",
            "loss 07",
            "s10 c0 s0 ss",
            "18446744073709551616",
            "0.1s 1.5ms 90s 18446744073709.551615s",
            "s1→s2#03 s1→s2 →#1 s1→9#1 s1>s2→s3#1",
            "漢字 🎉",
        ] {
            assert_eq!(unpack(&pack(text)).as_deref(), Ok(text));
        }
        assert_eq!(unpack(&pack(" crash \t s1\n")).as_deref(), Ok("crash s1"));
    }

    /// Such a word may be a client's data, so another spelling would change a stored run.
    #[test]
    fn packed_hour_keeps_its_spelling() {
        let mut stored = vec![DURATION];
        put_varint(compress_us(3_600_000_000), &mut stored);
        assert_eq!(unpack(&stored).as_deref(), Ok("60min"));
    }

    #[test]
    fn common_commands_pack_small() {
        for (text, length) in [
            ("crash leader", 2),
            ("leader elected", 2),
            ("partition s1 s2 | s3 s4 s5", 7),
            ("put x 7", 3),
            ("put x 700", 5),
            ("lose append 1000", 5),
            ("bridge s1 s2 | s4 s5 over s3", 8),
            ("delay uniform 10ms 15ms", 6),
            ("deliver s1→s2#3", 5),
            ("put colour red", 1 + 8 + 5),
        ] {
            assert_eq!(pack(text).len(), length, "{text}");
        }
    }

    #[test]
    fn keywords_are_unique_with_spare_codes() {
        for (index, token) in KEYWORDS.iter().enumerate() {
            assert_eq!(pack(token), [u8::try_from(index).unwrap()], "{token} is a duplicate");
            assert_eq!(name_code(token), None);
        }
        assert!(KEYWORDS.len() + 60 <= usize::from(KEYWORD_LIMIT));
    }

    #[test]
    fn keyword_codes_are_stable() {
        for (index, token) in [
            (0, "crash"),
            (22, "leader"),
            (54, "raft"),
            (67, "z"),
            (113, "replicated"),
            (124, "drift"),
        ] {
            assert_eq!(KEYWORDS[index], token);
        }
    }

    #[test]
    fn rejects_malformed_bytes() {
        let long = [&[LITERAL, 0x81, 0x20][..], &[b'x'; 4_097]].concat();
        for (bytes, error) in [
            (&[0xbf][..], Unknown),
            (&[0xc0], Unknown),
            (&[0xda], Unknown),
            (&[0xef], Unknown),
            (&[0xff], Unknown),
            (&[NUMBER], Malformed),
            (&[NUMBER, 0x80], Malformed),
            (&[DURATION, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 1], Malformed),
            (&[LITERAL, 2, b'a'], Malformed),
            (&[LITERAL, 1, 0xff], Malformed),
            (&[LITERAL, 0xff, 0xff, 0xff, 0xff, 0x0f], Malformed),
            (&[PACKET_ARROW, 0xc1], Malformed),
            (&[PACKET_ARROW, 0xc1, DIGIT + 1, 1], Malformed),
            (&long, Malformed),
        ] {
            assert_eq!(unpack(bytes), Err(error), "{bytes:?}");
        }
    }
}
