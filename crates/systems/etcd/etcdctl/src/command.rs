//! A parsed command line.

use std::fmt;

use mvcc::{Bytes, KeyRange, LeaseId, Op, Revision, Txn};

/// A command with its global flags. Its `Display` is one line that parses to the same value.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Invocation {
    /// The command.
    pub command: Command,
    /// The values of `--endpoints`.
    pub endpoints: Vec<String>,
    /// The output flags.
    pub style: OutputStyle,
    pub(crate) line: String,
}

impl fmt::Display for Invocation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.line)
    }
}

/// The flags that affect only the output.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct OutputStyle {
    /// `--write-out`
    pub format: Format,
    /// `--hex`
    pub hex: bool,
    /// `get --print-value-only`
    pub value_only: bool,
    /// `txn --interactive`
    pub interactive: bool,
}

/// An output format.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum Format {
    /// Plain lines.
    #[default]
    Simple,
    /// One JSON value per response.
    Json,
    /// One `"Name" : value` per line.
    Fields,
    /// A table, for members and endpoints only.
    Table,
}

/// A command of `etcdctl`.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Command {
    /// `put`, `get` or `del`.
    Op(Op),
    /// `txn`
    Txn(Txn),
    /// `compaction`
    Compaction(Revision),
    /// `watch`
    Watch {
        /// The keys.
        keys: KeyRange,
        /// The first revision to report; 0 for the next one.
        start: Revision,
        /// Whether events include the previous value.
        prev_kv: bool,
    },
    /// `lease grant`, with the TTL in seconds.
    LeaseGrant(u64),
    /// `lease revoke`
    LeaseRevoke(LeaseId),
    /// `lease timetolive`
    LeaseTimeToLive {
        /// The lease.
        id: LeaseId,
        /// Whether to list its keys.
        keys: bool,
    },
    /// `lease list`
    LeaseList,
    /// `lease keep-alive`
    LeaseKeepAlive {
        /// The lease.
        id: LeaseId,
        /// Whether to stop after one renewal.
        once: bool,
    },
    /// `lock`
    Lock {
        /// The name of the lock.
        name: Bytes,
        /// The TTL of the session, in seconds.
        ttl: u64,
    },
    /// `elect`
    Elect {
        /// The name of the election.
        name: Bytes,
        /// The value to publish as leader.
        proposal: Bytes,
        /// The TTL of the session, in seconds.
        ttl: u64,
    },
    /// `elect --listen`, with the name of the election.
    Observe(Bytes),
    /// `member list`
    MemberList,
    /// `member add`
    MemberAdd {
        /// The name of the new member.
        name: String,
        /// Its peer URLs, as typed.
        peer_urls: String,
        /// Whether it joins as a learner.
        learner: bool,
    },
    /// `member remove`, with the member's id.
    MemberRemove(u64),
    /// `member promote`, with the member's id.
    MemberPromote(u64),
    /// `endpoint status`
    EndpointStatus {
        /// Whether to query all members instead of the endpoints.
        cluster: bool,
    },
    /// `endpoint health`
    EndpointHealth {
        /// Whether to query all members instead of the endpoints.
        cluster: bool,
    },
    /// `move-leader`, with the id of the transferee.
    MoveLeader(u64),
}

/// An error in a command line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ParseError {
    /// A usage error, with the message of the real `etcdctl`.
    Usage(String),
    /// The line requests help, or a feature that is not simulated.
    Unsupported(String),
    /// The real `etcdctl` would silently ignore part of the input.
    Ignored(String),
}

impl fmt::Display for ParseError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Usage(text) => write!(f, "Error: {text}"),
            Self::Unsupported(text) | Self::Ignored(text) => f.write_str(text),
        }
    }
}

impl std::error::Error for ParseError {}
