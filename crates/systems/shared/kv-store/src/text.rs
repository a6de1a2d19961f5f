//! Parses operations and formats results, identically for every protocol.

use std::fmt;

use crate::ShortString;
use crate::machine::{Answer, Operation};
use crate::message::ReadMode;

impl Operation {
    /// Parses the tokens of a command such as `put x 7`.
    pub fn parse(tokens: &[&str]) -> Result<Self, String> {
        let usage = "put x 7, get x, delete x or cas x 7 8, optionally followed by “to s1”";
        let parse =
            |text: &str| text.parse::<ShortString>().map_err(|error| format!("“{text}” {error}"));
        Ok(match tokens {
            ["put", key, value] => Self::Put { key: parse(key)?, value: parse(value)? },
            ["append", key, value] => Self::Append { key: parse(key)?, value: parse(value)? },
            ["get", key] => Self::Get { key: parse(key)? },
            ["delete", key] => Self::Delete { key: parse(key)? },
            ["cas", key, expected, value] => Self::CompareAndSet {
                key: parse(key)?,
                expected: parse(expected)?,
                value: parse(value)?,
            },
            _ => return Err(format!("Enter an operation such as {usage}")),
        })
    }

    /// The two parts of its command: `put` and `x 7`.
    pub fn verb_and_operands(self) -> (&'static str, String) {
        match self {
            Self::Put { key, value } => ("put", format!("{key} {value}")),
            Self::Get { key } => ("get", key.to_string()),
            Self::Delete { key } => ("delete", key.to_string()),
            Self::CompareAndSet { key, expected, value } => {
                ("cas", format!("{key} {expected} {value}"))
            }
            Self::Append { key, value } => ("append", format!("{key} {value}")),
            Self::Register => ("register", String::new()),
        }
    }

    /// The operation in the fewest characters: `x=7`, `get x`.
    pub fn short(self) -> String {
        match self {
            Self::Put { key, value } => format!("{key}={value}"),
            Self::Get { key } => format!("get {key}"),
            Self::Delete { key } => format!("del {key}"),
            Self::CompareAndSet { key, expected, value } => format!("{key}:{expected}→{value}"),
            Self::Append { key, value } => format!("{key}+{value}"),
            Self::Register => "register".to_owned(),
        }
    }
}

impl Answer {
    /// The result of this operation: `put x 7 succeeded`.
    pub fn describe(self, operation: Operation) -> String {
        match self {
            Self::Done => format!("{operation} succeeded"),
            Self::Value(Some(value)) => format!("{operation} returned {value}"),
            Self::Value(None) => format!("{operation} found no value"),
            Self::Mismatch(Some(value)) => {
                format!("{operation} failed because the value was {value}")
            }
            Self::Mismatch(None) => format!("{operation} failed because the key has no value"),
            Self::TooLong => format!("{operation} failed because the value would be too long"),
            Self::Registered(session) => format!("session {} is open", session.0),
            Self::NoSession => format!("{operation} has no session"),
            Self::Superseded => format!("{operation} was superseded by a later request"),
        }
    }

    /// The result of this operation as Multi-Paxos traces store it: `put x 7 is done`. The wording
    /// is part of that format.
    pub fn trace_text(self, operation: Operation) -> String {
        match self {
            Self::Done => format!("{operation} is done"),
            Self::Value(Some(value)) => format!("{operation} gives {value}"),
            Self::Value(None) => format!("{operation} finds nothing"),
            Self::Mismatch(Some(value)) => {
                format!("{operation} changed nothing, the value was {value}")
            }
            Self::Mismatch(None) => format!("{operation} changed nothing, there was no value"),
            Self::TooLong => format!("{operation} changed nothing, it would not fit"),
            Self::Registered(session) => format!("session {} is open", session.0),
            Self::NoSession => format!("{operation} has no session"),
            Self::Superseded => format!("{operation} is older than what was applied"),
        }
    }
}

impl ReadMode {
    /// The read mode as part of a sentence: `with ReadIndex`.
    pub const fn describe(self) -> &'static str {
        match self {
            Self::Log => "through the log",
            Self::ReadIndex => "with ReadIndex",
            Self::Lease => "under a lease",
            Self::Local => "locally (may be stale)",
        }
    }
}

/// The read mode as Multi-Paxos traces store it. The wording is part of that format.
impl fmt::Display for ReadMode {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Log => "by the log",
            Self::ReadIndex => "by read index",
            Self::Lease => "by lease",
            Self::Local => "local, may be old",
        })
    }
}
