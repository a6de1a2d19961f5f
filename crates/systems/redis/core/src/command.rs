//! Parses the arguments of a command. Errors have the wording and the precedence of Redis 8.8.

mod options;
mod script;
mod sentinel;

pub(crate) use options::{Condition, Deadline, Expiry, SetOptions, Unit};
pub use script::Script;
pub(crate) use sentinel::Subcommand;

use crate::bytes::Bytes;

pub(crate) const NOT_AN_INTEGER: &str = "ERR value is not an integer or out of range";

/// How many bytes of an unknown command are echoed in its error.
const ECHO_MAX: usize = 128;

/// A well-formed command.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Command(pub(crate) Parsed);

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Parsed {
    Data(Operation),
    Wait {
        replicas: i64,
        timeout_ms: u64,
    },
    /// The name of the new master; `None` for `NO ONE`.
    ReplicaOf(Option<Bytes>),
    Role,
    /// The requested sections. A server has only `replication`, and a Sentinel only `sentinel`.
    Info {
        replication: bool,
        sentinel: bool,
    },
    /// With the name of the master, if the subcommand takes one.
    Sentinel(Subcommand, Option<Bytes>),
}

/// A command that needs only the keyspace.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Operation {
    Set { key: Bytes, value: Bytes, options: SetOptions },
    SetNx { key: Bytes, value: Bytes },
    Get(Bytes),
    Del(Vec<Bytes>),
    Exists(Vec<Bytes>),
    Incr(Bytes),
    Expire { key: Bytes, deadline: Deadline, conditions: Vec<Condition> },
    Ttl(Bytes, Unit),
    Persist(Bytes),
    Eval { script: Script, source: Bytes, key: Option<Bytes>, args: Vec<Bytes> },
    DbSize,
    Ping(Option<Bytes>),
}

impl Command {
    /// The commands that a server or a Sentinel knows.
    pub const NAMES: [&str; 22] = [
        "SET",
        "SETNX",
        "SETEX",
        "PSETEX",
        "GET",
        "DEL",
        "EXISTS",
        "INCR",
        "EXPIRE",
        "PEXPIRE",
        "TTL",
        "PTTL",
        "PERSIST",
        "WAIT",
        "EVAL",
        "DBSIZE",
        "PING",
        "REPLICAOF",
        "SLAVEOF",
        "ROLE",
        "INFO",
        "SENTINEL",
    ];

    /// Whether this is one of [`Self::NAMES`], in any letter case.
    pub fn is_known(name: &Bytes) -> bool {
        Self::NAMES.iter().any(|known| name.eq_ignore_ascii_case(known.as_bytes()))
    }

    /// Parses a command. The error is the one that Redis replies with.
    pub fn parse(line: &[Bytes]) -> Result<Self, String> {
        let (name, args) = line.split_first().ok_or("ERR empty command")?;
        let operation = match (name.keyword().as_str(), args) {
            ("set", [key, value, options @ ..]) => {
                let options = SetOptions::parse(options)?;
                Operation::Set { key: key.clone(), value: value.clone(), options }
            }
            ("setnx", [key, value]) => Operation::SetNx { key: key.clone(), value: value.clone() },
            ("setex", [key, ttl, value]) => set_expiring("setex", key, value, ttl, Unit::Seconds)?,
            ("psetex", [key, ttl, value]) => set_expiring("psetex", key, value, ttl, Unit::Millis)?,
            ("get", [key]) => Operation::Get(key.clone()),
            ("del", [_, ..]) => Operation::Del(args.to_vec()),
            ("exists", [_, ..]) => Operation::Exists(args.to_vec()),
            ("incr", [key]) => Operation::Incr(key.clone()),
            ("expire", [key, ttl, options @ ..]) => expire(key, ttl, Unit::Seconds, options)?,
            ("pexpire", [key, ttl, options @ ..]) => expire(key, ttl, Unit::Millis, options)?,
            ("ttl", [key]) => Operation::Ttl(key.clone(), Unit::Seconds),
            ("pttl", [key]) => Operation::Ttl(key.clone(), Unit::Millis),
            ("persist", [key]) => Operation::Persist(key.clone()),
            ("eval", [source, keys, rest @ ..]) => eval(source, keys, rest)?,
            ("dbsize", []) => Operation::DbSize,
            ("ping", [] | [_]) => Operation::Ping(args.first().cloned()),
            ("wait", [replicas, timeout]) => return wait(replicas, timeout).map(Self),
            ("replicaof" | "slaveof", [host, port]) => return replica_of(host, port).map(Self),
            ("role", []) => return Ok(Self(Parsed::Role)),
            ("info", sections) => return info(sections).map(Self),
            ("sentinel", [subcommand, rest @ ..]) => {
                let (subcommand, master) = Subcommand::parse(subcommand, rest)?;
                return Ok(Self(Parsed::Sentinel(subcommand, master)));
            }
            (keyword, _) if Self::is_known(name) => {
                return Err(format!("ERR wrong number of arguments for '{keyword}' command"));
            }
            _ => return Err(unknown(name, args)),
        };
        Ok(Self(Parsed::Data(operation)))
    }

    /// Whether it changes nothing.
    pub const fn is_read(&self) -> bool {
        match &self.0 {
            Parsed::Data(Operation::Eval { .. })
            | Parsed::ReplicaOf(_)
            | Parsed::Sentinel(Subcommand::Failover, _) => false,
            Parsed::Data(operation) => !operation.is_write(),
            Parsed::Wait { .. } | Parsed::Role | Parsed::Info { .. } | Parsed::Sentinel(..) => true,
        }
    }
}

impl Operation {
    /// Whether a read-only server rejects it outright. A script fails only once it tries to write.
    pub(crate) const fn is_write(&self) -> bool {
        matches!(
            self,
            Self::Set { .. }
                | Self::SetNx { .. }
                | Self::Del(_)
                | Self::Incr(_)
                | Self::Expire { .. }
                | Self::Persist(_)
        )
    }
}

pub(crate) fn expire(
    key: &Bytes,
    ttl: &Bytes,
    unit: Unit,
    options: &[Bytes],
) -> Result<Operation, String> {
    let conditions = Condition::parse_all(options)?;
    let command = if unit == Unit::Seconds { "expire" } else { "pexpire" };
    let deadline = Deadline::parse(command, ttl, unit)?;
    Ok(Operation::Expire { key: key.clone(), deadline, conditions })
}

fn set_expiring(
    command: &'static str,
    key: &Bytes,
    value: &Bytes,
    ttl: &Bytes,
    unit: Unit,
) -> Result<Operation, String> {
    let expiry = Expiry::At(Deadline::parse_positive(command, ttl, unit)?);
    let options = SetOptions { expiry, ..SetOptions::default() };
    Ok(Operation::Set { key: key.clone(), value: value.clone(), options })
}

fn info(sections: &[Bytes]) -> Result<Parsed, String> {
    let (mut replication, mut sentinel) = (sections.is_empty(), sections.is_empty());
    for section in sections {
        match section.keyword().as_str() {
            "replication" => replication = true,
            "sentinel" => sentinel = true,
            "default" | "all" | "everything" => (replication, sentinel) = (true, true),
            _ => return Err("ERR Synod simulates only INFO replication and INFO sentinel".into()),
        }
    }
    Ok(Parsed::Info { replication, sentinel })
}

fn eval(source: &Bytes, keys: &Bytes, rest: &[Bytes]) -> Result<Operation, String> {
    let count = keys.integer().ok_or(NOT_AN_INTEGER)?;
    if count < 0 {
        return Err("ERR Number of keys can't be negative".into());
    }
    let split = usize::try_from(count).ok().and_then(|count| rest.split_at_checked(count));
    let (keys, args) = split.ok_or("ERR Number of keys can't be greater than number of args")?;
    let script = Script::recognize(&source.text()).ok_or(
        "ERR Synod has no Lua interpreter: EVAL runs only the compare-and-delete and \
         compare-and-extend scripts",
    )?;
    let (source, key) = (source.clone(), keys.first().cloned());
    Ok(Operation::Eval { script, source, key, args: args.to_vec() })
}

fn wait(replicas: &Bytes, timeout: &Bytes) -> Result<Parsed, String> {
    let replicas = replicas.integer().ok_or(NOT_AN_INTEGER)?;
    let timeout = timeout.integer().ok_or("ERR timeout is not an integer or out of range")?;
    let timeout_ms = u64::try_from(timeout).map_err(|_| "ERR timeout is negative")?;
    Ok(Parsed::Wait { replicas, timeout_ms })
}

fn replica_of(host: &Bytes, port: &Bytes) -> Result<Parsed, String> {
    if host.keyword() == "no" && port.keyword() == "one" {
        return Ok(Parsed::ReplicaOf(None));
    }
    port.integer().filter(|port| u16::try_from(*port).is_ok()).ok_or("ERR Invalid master port")?;
    Ok(Parsed::ReplicaOf(Some(host.clone())))
}

pub(crate) fn unknown(name: &Bytes, args: &[Bytes]) -> String {
    let truncate = |arg: &Bytes, max_len: usize| {
        String::from_utf8_lossy(&arg[..arg.len().min(max_len)]).into_owned()
    };
    let mut echo = String::new();
    for arg in args {
        if echo.len() < ECHO_MAX {
            echo = format!("{echo}'{}' ", truncate(arg, ECHO_MAX - echo.len()));
        }
    }
    let prefix = if args.is_empty() { "" } else { ", with args beginning with: " };
    format!("ERR unknown command '{}'{prefix}{echo}", truncate(name, ECHO_MAX))
}
