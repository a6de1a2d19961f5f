//! The small protocols on the published `stateright` crate, written like its own examples: one
//! actor for each node, an unordered network without duplicates, one thread.

mod paxos;
mod raft;

use std::borrow::Cow;
use std::hash::Hash;

use stateright::actor::Id;
use stateright::{Checker, CheckerBuilder, Model};

use super::{CheckResult, Protocol, Scope};

/// Checks a model with `stateright`.
pub fn check(scope: Scope) -> CheckResult {
    match scope.protocol {
        Protocol::Raft { candidates } => run(raft::model(candidates).checker(), scope),
        Protocol::Paxos { clients } => run(paxos::model(clients).checker(), scope),
    }
}

/// The name of the property that all states must have.
const SAFE: &str = "safe";

fn run<M>(checker: CheckerBuilder<M>, scope: Scope) -> CheckResult
where
    M: Model + Send + Sync + 'static,
    M::State: Clone + PartialEq + Hash + Send + Sync + 'static,
    M::Action: Clone + PartialEq,
{
    let states_max = usize::try_from(scope.states_max).unwrap_or(usize::MAX);
    let checker = checker.threads(1).target_state_count(states_max).spawn_bfs().join();
    let violated = checker.discovery(SAFE).is_some();
    CheckResult { states: checker.unique_state_count() as u64, violated }
}

/// Replaces a state if it has changed. A message that changes nothing is not delivered.
fn update_if_changed<S: Clone + PartialEq>(state: &mut Cow<'_, S>, next: S) {
    if **state != next {
        *state = Cow::Owned(next);
    }
}

fn number(id: Id) -> u8 {
    u8::try_from(usize::from(id)).expect("there are few nodes")
}
