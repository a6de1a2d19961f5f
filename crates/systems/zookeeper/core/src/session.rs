//! Commands to a client, and its knowledge of its connection and its session.

use std::rc::Rc;

use protocol::{Canonical, Digest, NodeId};

use crate::client_watches::Watcher;
use crate::message::Password;
use crate::op::Op;
use crate::path::Path;
use crate::recipe::RecipeSpec;
use crate::tree::SessionId;
use crate::txn::Cxid;
use crate::walk::WalkAction;

/// A command of a person to a client.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum ClientCommand {
    /// Send this request.
    Request {
        /// The operation.
        op: Rc<Op>,
        /// Name of the watcher, or none for the default of that kind of watch.
        watcher: Option<Watcher>,
    },
    /// Connect, to this server first.
    Connect {
        /// The server, or none for the next one.
        server: Option<NodeId>,
        /// The timeout to ask for, or none for the same as before.
        timeout_ms: Option<u64>,
    },
    /// Abandon the session without closing it, and begin another. Curator does this by its own
    /// clock after a whole timeout without a server, though the session may live.
    Renew,
    /// Begin a recipe in place of the current one.
    StartRecipe(RecipeSpec),
    /// Release what the recipe holds.
    Release,
    /// Go through a node and everything below it.
    Walk {
        /// What to do there.
        action: WalkAction,
        /// The node.
        root: Path,
    },
}

/// The timers of a client.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum ClientTimer {
    /// It has sent nothing for a third of its timeout.
    Ping,
    /// It has received nothing for two thirds of its timeout, or no server accepted it in time.
    ReadTimeout,
    /// It is time to try the next server.
    Reconnect,
}

/// State of a client's connection.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Link {
    /// Not connected.
    Idle,
    /// It waits for this server to accept it.
    Connecting(NodeId),
    /// This server serves it.
    Connected(NodeId),
}

/// A client's knowledge of its session, in the terms of Curator and Kazoo.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum SessionState {
    /// There is no session yet.
    None,
    /// The session is valid, and the client is served.
    Connected,
    /// The client has no server: the session may live or not.
    Suspended,
    /// The session has ended.
    Lost,
    /// The session was closed.
    Closed,
}

/// A session as its client knows it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Session {
    /// Its number.
    pub id: SessionId,
    /// Its password.
    pub password: Password,
    /// Its negotiated timeout.
    pub timeout_ms: u64,
}

/// A request that is not answered yet.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Pending {
    /// Number of the request, or none if it is not sent yet.
    pub cxid: Option<Cxid>,
    /// The operation.
    pub op: Rc<Op>,
    /// Name of the watcher, if it sets a watch.
    pub watcher: Watcher,
}

impl Canonical for ClientTimer {
    fn canonical(&self, digest: &mut Digest) {
        digest.word(match self {
            Self::Ping => 1,
            Self::ReadTimeout => 2,
            Self::Reconnect => 3,
        });
    }
}

impl Canonical for ClientCommand {
    fn canonical(&self, digest: &mut Digest) {
        match self {
            Self::Request { op, watcher } => {
                digest.word(1);
                op.canonical(digest);
                digest.text(watcher.as_deref().unwrap_or_default());
            }
            Self::Connect { server, timeout_ms } => {
                digest.word(2);
                digest.word(server.map_or(0, |server| u64::from(server.0) + 1));
                digest.word(timeout_ms.unwrap_or(0));
            }
            Self::StartRecipe(spec) => {
                digest.word(3);
                spec.canonical(digest);
            }
            Self::Release => digest.word(4),
            Self::Renew => digest.word(5),
            Self::Walk { action, root } => {
                digest.word(6);
                action.canonical(digest);
                root.canonical(digest);
            }
        }
    }
}
