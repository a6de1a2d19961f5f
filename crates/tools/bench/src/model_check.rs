//! Compares Synod's model checker with the `stateright` crate on the same models.
//!
//! Both check a small Raft and the Paxos of that crate's example. They must distinguish the same
//! states, so both must find the same number of them. Synod's checker uses a full world, with
//! queues, clocks, disks and links that the model does not use.

#[cfg(not(target_family = "wasm"))]
mod on_stateright;
mod on_synod;
mod small_paxos;
mod small_raft;

#[cfg(not(target_family = "wasm"))]
pub use on_stateright::check as check_on_stateright;
pub use on_synod::check as check_on_synod;

/// A small protocol, with three servers.
#[derive(Clone, Copy, Debug)]
enum Protocol {
    /// This many servers ask for votes, once each.
    Raft { candidates: u8 },
    /// This many clients write, and then read.
    Paxos { clients: u8 },
}

/// The model to check, and its state limit.
#[derive(Clone, Copy, Debug)]
pub struct Scope {
    protocol: Protocol,
    /// The check stops at about this many states.
    states_max: u64,
}

/// The result of a model check.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct CheckResult {
    /// The number of distinct states.
    pub states: u64,
    /// Whether a property is violated.
    pub violated: bool,
}

/// The complete state space of Raft with two candidates.
pub const RAFT: Scope = Scope::exhaustive(Protocol::Raft { candidates: 2 });
/// A part of Raft with three candidates, large enough to measure the memory for a state.
pub const LARGE: Scope = Scope { protocol: Protocol::Raft { candidates: 3 }, states_max: 400_000 };
/// The complete state space of Paxos with three clients.
pub const PAXOS: Scope = Scope::exhaustive(Protocol::Paxos { clients: 3 });

impl Scope {
    const fn exhaustive(protocol: Protocol) -> Self {
        Self { protocol, states_max: 1 << 30 }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn both_checkers_count_equal_states() {
        let small = Scope::exhaustive(Protocol::Paxos { clients: 2 });
        for (scope, states) in [(small, 16_668), (RAFT, 9_901)] {
            let [ours, theirs] = [check_on_synod(scope), check_on_stateright(scope)];
            assert_eq!(ours, CheckResult { states, violated: false }, "{scope:?}");
            assert_eq!(theirs, ours, "{scope:?}");
        }
    }
}
