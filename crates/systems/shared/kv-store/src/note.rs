//! Notes: typed records of what a client did and why, from which the event log is written.

use protocol::NodeId;

use crate::ShortString;
use crate::machine::{Answer, SessionId};
use crate::message::ReadMode;
use crate::request::Request;

/// An action of a client.
#[expect(missing_docs, reason = "each variant documents its fields")]
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ClientNote {
    /// Sent a request for the first time.
    Sent { request: Request, server: NodeId },
    /// Retried a request, at another server if there is one.
    Retried { request: Request, server: NodeId },
    /// Received the result of an applied operation.
    ReceivedReply { request: Request, answer: Answer },
    /// Received a value that was read without a log entry.
    ReceivedRead { request: Request, value: Option<ShortString>, mode: ReadMode },
    /// Was redirected by `by`, and will retry at `to`.
    Redirected { by: NodeId, to: NodeId },
    /// Gave up without learning the outcome.
    Unknown { request: Request },
    /// Opened a session (Raft thesis §6.3).
    Registered { session: SessionId },
    /// Found its session expired. An earlier attempt may have been applied.
    SessionExpired { request: Request },
    /// Every attempt was refused: the request was certainly not applied.
    Failed { request: Request },
}
