//! The interface of a replicated service.

use std::fmt::Debug;
use std::hash::Hash;

use protocol::{Micros, NodeId};

use crate::encode::Encode;

/// A deterministic service that replicas execute. Its initial state is the default value.
///
/// Replicas copy the state for each checkpoint, so large parts of it should be shared.
///
/// Invariant: the result and the next state depend only on the state and the arguments of
/// [`Self::apply`] (§3).
pub trait Service: Clone + Debug + Default + Eq + Hash + Encode + 'static {
    /// Whether any result or state depends on the time. If not, the primary assigns none, so that
    /// runs that differ only in timing have equal states, as a model check requires.
    const USES_TIME: bool;

    /// An operation that a client requests.
    type Operation: Clone + Debug + Eq + Hash + Encode;
    /// The result of an operation.
    type Output: Clone + Debug + Eq + Hash + Encode;

    /// Executes a client's operation. All replicas pass the same, strictly increasing time (§4.6).
    fn apply(&mut self, client: NodeId, operation: &Self::Operation, time: Micros) -> Self::Output;

    /// The operation of a client's automatic request number `count`, which starts at 1.
    fn generate_operation(client: NodeId, count: u64) -> Self::Operation;

    /// Corrupts a result. All Byzantine replicas corrupt it in the same way.
    fn falsify(result: &Self::Output) -> Self::Output;
}
