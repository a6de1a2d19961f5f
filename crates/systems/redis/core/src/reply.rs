//! The reply to a command, printed as by `redis-cli`.

use std::fmt;

use crate::bytes::Bytes;

/// The reply to a command.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Reply {
    /// A simple string: `OK`.
    Status(&'static str),
    /// No value.
    Nil,
    /// A number.
    Integer(i64),
    /// A value.
    Bulk(Bytes),
    /// An error, beginning with its code: `ERR syntax error`.
    Error(String),
    /// No reply: the connection was refused or lost.
    Disconnected,
    /// A list of replies.
    Array(Vec<Self>),
    /// Lines that are printed without quotes, as for `INFO`.
    Verbatim(String),
}

impl Reply {
    /// The reply to a successful write.
    pub const OK: Self = Self::Status("OK");

    /// The reply on one line, for labels and sentences.
    pub fn one_line(&self) -> String {
        if let Self::Array(items) = self {
            format!("[{}]", items.iter().map(Self::one_line).collect::<Vec<_>>().join(", "))
        } else {
            self.to_string().replace('\n', " ")
        }
    }

    pub(crate) fn text(text: &str) -> Self {
        Self::Bulk(text.into())
    }

    pub(crate) fn texts<const N: usize>(texts: [&str; N]) -> Self {
        Self::Array(texts.map(Self::text).into())
    }

    pub(crate) fn count(count: usize) -> Self {
        Self::Integer(i64::try_from(count).unwrap_or(i64::MAX))
    }
}

impl fmt::Display for Reply {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Status(status) => f.write_str(status),
            Self::Nil => f.write_str("(nil)"),
            Self::Integer(number) => write!(f, "(integer) {number}"),
            Self::Bulk(value) => f.write_str(&value.quoted()),
            Self::Error(error) => write!(f, "(error) {}", error.replace(['\r', '\n'], " ")),
            Self::Disconnected => f.write_str("Error: Connection reset by peer"),
            Self::Verbatim(text) => f.write_str(text),
            Self::Array(items) if items.is_empty() => f.write_str("(empty array)"),
            Self::Array(items) => {
                let width = items.len().to_string().len();
                let indent = format!("\n{}", " ".repeat(width + ") ".len()));
                let item = |(item, number): (&Self, usize)| {
                    format!("{number:width$}) {}", item.to_string().replace('\n', &indent))
                };
                f.write_str(&items.iter().zip(1..).map(item).collect::<Vec<_>>().join("\n"))
            }
        }
    }
}
