//! Error codes of operations (`KeeperException.Code`).

use protocol::{Canonical, Digest};

/// Why an operation failed, or that its result is unknown.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Code {
    /// The znode, or the parent of a new znode, does not exist.
    NoNode,
    /// The znode already exists.
    NodeExists,
    /// The znode has children.
    NotEmpty,
    /// The znode's version differs from the expected one.
    BadVersion,
    /// Ephemeral znodes cannot have children.
    NoChildrenForEphemerals,
    /// The server does not support the operation.
    Unimplemented,
    /// An invalid path or argument, or a reserved znode.
    BadArguments,
    /// The operation was skipped, because an earlier one in the same multi failed.
    RuntimeInconsistency,
    /// The operation was rolled back, because a later one in the same multi failed.
    RolledBack,
    /// The session has ended.
    SessionExpired,
    /// The session has moved to another server.
    SessionMoved,
    /// The client has no watch on the znode.
    NoWatcher,
    /// The connection broke, so the result of the operation is unknown.
    ConnectionLoss,
}

impl Code {
    /// The name that ZooKeeper's clients print.
    pub const fn name(self) -> &'static str {
        match self {
            Self::NoNode => "NoNode",
            Self::NodeExists => "NodeExists",
            Self::NotEmpty => "NotEmpty",
            Self::BadVersion => "BadVersion",
            Self::NoChildrenForEphemerals => "NoChildrenForEphemerals",
            Self::Unimplemented => "Unimplemented",
            Self::BadArguments => "BadArguments",
            Self::RuntimeInconsistency => "RuntimeInconsistency",
            Self::RolledBack => "RolledBack",
            Self::SessionExpired => "SessionExpired",
            Self::SessionMoved => "SessionMoved",
            Self::NoWatcher => "NoWatcher",
            Self::ConnectionLoss => "ConnectionLoss",
        }
    }

    /// The numeric code in ZooKeeper's wire protocol.
    pub const fn number(self) -> i32 {
        match self {
            Self::RolledBack => 0,
            Self::RuntimeInconsistency => -2,
            Self::ConnectionLoss => -4,
            Self::Unimplemented => -6,
            Self::BadArguments => -8,
            Self::NoNode => -101,
            Self::BadVersion => -103,
            Self::NoChildrenForEphemerals => -108,
            Self::NodeExists => -110,
            Self::NotEmpty => -111,
            Self::SessionExpired => -112,
            Self::SessionMoved => -118,
            Self::NoWatcher => -121,
        }
    }
}

impl Canonical for Code {
    fn canonical(&self, digest: &mut Digest) {
        digest.word(u64::from(self.number().unsigned_abs()));
    }
}
