//! The conditions on Raft's servers that a script can wait for. `docs/systems/raft.md` lists them.

use std::rc::Rc;

use protocol::NodeId;
use raft::{Raft, Role};
use sim::World;
use system_api::{Cluster, Config, Predicate};

use crate::admin::server_named;
use crate::has_raft::{HasRaft, server, servers};
use crate::quorum;

/// Parses a condition; none if it is not one of Raft's.
pub fn condition<T: HasRaft>(config: &Config, text: &str) -> Option<Predicate> {
    let tokens: Vec<&str> = text.split_whitespace().collect();
    let (node, state) = match tokens[..] {
        ["logs", "agree"] => return Some(Rc::new(|world, _| logs_agree::<T>(world))),
        ["term", term] => (None, State::Term(term.parse().ok()?)),
        ["committed", index] => (None, State::Committed(index.parse().ok()?)),
        [name, ref rest @ ..] => (Some(server_named::<T>(config, name).ok()?), State::parse(rest)?),
        [] => return None,
    };
    Some(Rc::new(move |world, _| match node {
        Some(node) => server::<T>(world, node).is_some_and(|raft| state.holds::<T>(raft)),
        None => servers::<T>(world).any(|(_, raft)| state.holds::<T>(raft)),
    }))
}

/// A state of a running server. Numbers are lower bounds.
#[derive(Clone, Copy)]
enum State {
    Leader,
    Follower,
    Candidate,
    Term(u64),
    Committed(u64),
    Entries(u64),
}

impl State {
    /// Parses the tokens after a server's name.
    fn parse(tokens: &[&str]) -> Option<Self> {
        match tokens {
            ["leads"] => Some(Self::Leader),
            ["follows"] => Some(Self::Follower),
            ["campaigns"] => Some(Self::Candidate),
            ["committed", index] => index.parse().ok().map(Self::Committed),
            ["entries", count] => count.parse().ok().map(Self::Entries),
            _ => None,
        }
    }

    fn holds<T: HasRaft>(self, raft: &Raft<T::Op>) -> bool {
        match self {
            Self::Leader => raft.is_leader(),
            Self::Follower => *raft.role() == Role::Follower,
            Self::Candidate => matches!(raft.role(), Role::Candidate { .. }),
            Self::Term(term) => term <= raft.term().0,
            Self::Committed(index) => index <= raft.commit().0,
            Self::Entries(count) => count <= raft.log().len(),
        }
    }
}

/// Whether all members run with the same log, and have committed all of it.
fn logs_agree<T: HasRaft>(world: &World<Cluster>) -> bool {
    let Some((_, first)) = quorum::reference_server::<T>(world) else { return false };
    let last = first.log().len();
    let agrees = |node: NodeId| {
        let Some(raft) = server::<T>(world, node) else { return false };
        // Entries that one of the two has compacted were committed, and cannot be compared.
        let from = first.log().start().max(raft.log().start()) + 1;
        raft.log().len() == last
            && raft.commit() == first.commit()
            && first.log().range(from, last) == raft.log().range(from, last)
    };
    first.commit().0 == last && first.configuration().members().iter().all(agrees)
}
