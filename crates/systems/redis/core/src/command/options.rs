//! The options of `SET`, `EXPIRE` and `PEXPIRE`.

use super::NOT_AN_INTEGER;
use crate::bytes::Bytes;

const SYNTAX: &str = "ERR syntax error";

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Unit {
    Seconds,
    Millis,
}

/// An expiry time as specified in a command.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Deadline {
    /// The name of the command, for error messages.
    command: &'static str,
    ms: i64,
    is_absolute: bool,
}

impl Deadline {
    pub(super) fn parse(command: &'static str, time: &Bytes, unit: Unit) -> Result<Self, String> {
        let scale = if unit == Unit::Seconds { 1_000 } else { 1 };
        let ms = time.integer().ok_or(NOT_AN_INTEGER)?.checked_mul(scale);
        Ok(Self { command, ms: ms.ok_or_else(|| invalid(command))?, is_absolute: false })
    }

    pub(super) fn parse_positive(
        command: &'static str,
        time: &Bytes,
        unit: Unit,
    ) -> Result<Self, String> {
        let deadline = Self::parse(command, time, unit)?;
        if 0 < deadline.ms { Ok(deadline) } else { Err(invalid(command)) }
    }

    /// Converts the deadline to Unix time in milliseconds.
    pub(crate) fn resolve(self, now_ms: i64) -> Result<i64, String> {
        let base = if self.is_absolute { 0 } else { now_ms };
        base.checked_add(self.ms).ok_or_else(|| invalid(self.command))
    }
}

fn invalid(command: &str) -> String {
    format!("ERR invalid expire time in '{command}' command")
}

/// The effect of `SET` on the TTL.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Expiry {
    #[default]
    Clear,
    Keep,
    At(Deadline),
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct SetOptions {
    /// Whether the key must exist (`XX`) or must not (`NX`).
    pub(crate) must_exist: Option<bool>,
    pub(crate) returns_old: bool,
    pub(crate) expiry: Expiry,
}

impl SetOptions {
    /// An option may be repeated, but not combined with one that contradicts it.
    pub(super) fn parse(args: &[Bytes]) -> Result<Self, String> {
        let mut options = Self::default();
        let mut expiry: Option<(String, Option<&Bytes>)> = None;
        let mut args = args.iter();
        while let Some(option) = args.next().map(Bytes::keyword) {
            let may_expire = expiry.as_ref().is_none_or(|(earlier, _)| *earlier == option);
            match option.as_str() {
                "nx" if options.must_exist != Some(true) => options.must_exist = Some(false),
                "xx" if options.must_exist != Some(false) => options.must_exist = Some(true),
                "get" => options.returns_old = true,
                "keepttl" if may_expire => expiry = Some((option, None)),
                "ex" | "px" | "exat" | "pxat" if may_expire => {
                    expiry = Some((option, Some(args.next().ok_or(SYNTAX)?)));
                }
                _ => return Err(SYNTAX.into()),
            }
        }
        options.expiry = match expiry {
            None => Expiry::Clear,
            Some((_, None)) => Expiry::Keep,
            Some((option, Some(time))) => {
                let unit = if option.starts_with('p') { Unit::Millis } else { Unit::Seconds };
                let deadline = Deadline::parse_positive("set", time, unit)?;
                Expiry::At(Deadline { is_absolute: option.ends_with("at"), ..deadline })
            }
        };
        Ok(options)
    }
}

/// A condition of `EXPIRE` on the current expiry time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Condition {
    Nx,
    Xx,
    Gt,
    Lt,
}

impl Condition {
    pub(super) fn parse_all(args: &[Bytes]) -> Result<Vec<Self>, String> {
        let parse = |arg: &Bytes| match arg.keyword().as_str() {
            "nx" => Ok(Self::Nx),
            "xx" => Ok(Self::Xx),
            "gt" => Ok(Self::Gt),
            "lt" => Ok(Self::Lt),
            _ => Err(format!("ERR Unsupported option {}", arg.text())),
        };
        let all = args.iter().map(parse).collect::<Result<Vec<_>, _>>()?;
        if all.contains(&Self::Nx) && all.iter().any(|other| *other != Self::Nx) {
            Err("ERR NX and XX, GT or LT options at the same time are not compatible".into())
        } else if all.contains(&Self::Gt) && all.contains(&Self::Lt) {
            Err("ERR GT and LT options at the same time are not compatible".into())
        } else {
            Ok(all)
        }
    }

    /// A key without a TTL counts as expiring later than any time.
    pub(crate) fn holds(self, current: Option<i64>, new: i64) -> bool {
        match self {
            Self::Nx => current.is_none(),
            Self::Xx => current.is_some(),
            Self::Gt => current.is_some_and(|current| current < new),
            Self::Lt => current.is_none_or(|current| new < current),
        }
    }
}
