//! The interface of a replicated service.

use std::fmt::Debug;
use std::hash::Hash;

use protocol::{Micros, NodeId};

use crate::encode::Encode;

/// A service that replicas execute: its state, which begins as the default.
///
/// Replicas copy the state for each checkpoint, so large parts of it should be shared.
///
/// Invariant: the answer and the next state depend on nothing but the state and the arguments of
/// [`Self::apply`] (3).
pub trait Service: Clone + Debug + Default + Eq + Hash + Encode + 'static {
    /// Does any answer or state depend on the time? If not, the primary chooses none. Then runs that
    /// differ only in their timing have equal states, as a model check needs.
    const USES_TIME: bool;

    /// What a client asks for.
    type Operation: Clone + Debug + Eq + Hash + Encode;
    /// The result of an operation.
    type Output: Clone + Debug + Eq + Hash + Encode;

    /// Executes an operation of a client. All replicas pass the same time, and it always grows
    /// (4.6).
    fn apply(&mut self, client: NodeId, operation: &Self::Operation, time: Micros) -> Self::Output;

    /// The nth operation, counted from 1, of a client that acts by itself.
    fn generate_operation(client: NodeId, count: u64) -> Self::Operation;

    /// A wrong result in place of this one. All Byzantine replicas choose the same.
    fn falsify(result: &Self::Output) -> Self::Output;
}
