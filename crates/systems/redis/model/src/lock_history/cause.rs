//! The assumptions that a run can break, and their explanations.

use protocol::NodeId;
use sim::World;
use system_api::Cluster;

/// A broken assumption, with the node that broke it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Cause {
    Paused(NodeId),
    ValidityExceeded(NodeId),
    LateWrite(NodeId),
    SlowClock(NodeId),
    ClockJump(NodeId),
    ClockOffset(NodeId),
    /// The server's monotonic clock ran fast, or a timer was forced to fire.
    EarlyTimer(NodeId),
    Restart(NodeId),
    /// The master that granted the lock has been replaced.
    Failover(NodeId),
    Console(NodeId),
    /// This client left the key without a TTL.
    NoTtl(NodeId),
    /// The earlier and the later recipient of a fencing token, each with its token.
    TokenRegressed((NodeId, u64), (NodeId, u64)),
}

impl Cause {
    pub(crate) fn explain(self, world: &World<Cluster>) -> String {
        const CLOCKS: &str = "bounded clock drift";
        let (assumption, node, fact) = match self {
            Self::Paused(id) => ("bounded pauses", id, " was paused beyond its validity time"),
            Self::ValidityExceeded(id) => {
                ("bounded delays", id, " did not finish within its validity time")
            }
            Self::LateWrite(id) => {
                ("bounded delays", id, "'s write arrived after its lock had ended")
            }
            Self::SlowClock(id) => {
                (CLOCKS, id, "'s clock ran slow by more than the drift allowance")
            }
            Self::ClockJump(id) => {
                (CLOCKS, id, "'s clock jumped forward and expired the key early")
            }
            Self::ClockOffset(id) => (
                "synchronised clocks across a failover",
                id,
                "'s clock was ahead of the old master's",
            ),
            Self::EarlyTimer(id) => {
                (CLOCKS, id, " freed the lock before the TTL had really elapsed")
            }
            Self::Restart(id) => (
                "durable writes or a delayed restart",
                id,
                " lost a write in a restart and served again too soon",
            ),
            Self::Failover(id) => {
                ("that no failover loses a write", id, "'s grant was missing on another master")
            }
            Self::Console(id) => {
                ("that clients follow the protocol", id, " changed the key from its console")
            }
            Self::NoTtl(id) => {
                ("that its key has a TTL", id, " left it without one in its console")
            }
            Self::TokenRegressed((one, first), (other, later)) => {
                let [one, other] = [one, other].map(|client| world.display_name(client));
                return format!(
                    "Fencing assumes increasing tokens, but INCR returned {later} to {other} after it had returned {first} to {one}."
                );
            }
        };
        format!("The lock assumes {assumption}, but {}{fact}.", world.display_name(node))
    }
}
