//! The `zkCli` commands that traverse a subtree: `ls -R` and `deleteall` (`ZKUtil`).
//!
//! The client lists one znode at a time. It can therefore miss concurrent changes, and a new child
//! makes `deleteall` stop half-way.

use std::collections::VecDeque;

use protocol::{Canonical, Digest};

use crate::op::{Op, Outcome, Response, Watch};
use crate::path::Path;

/// What a client does with each znode of a subtree.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum WalkAction {
    /// Lists every znode, and optionally watches it.
    List(Watch),
    /// Lists every znode, and then deletes them in reverse order.
    Delete,
}

/// A breadth-first traversal of a subtree.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Walk {
    action: WalkAction,
    /// The znodes still to be listed. The request for the first one is in flight.
    queue: VecDeque<Path>,
    visited: Vec<Path>,
}

impl Walk {
    /// Starts at `root`, and returns the first request.
    pub(crate) fn start(action: WalkAction, root: &Path) -> (Self, Op) {
        let walk = Self { action, queue: [root.clone()].into(), visited: Vec::new() };
        (walk, Op::Children { path: root.clone(), watch: action.watch() })
    }

    /// Handles a reply, and returns the next requests. There are none once the walk has ended.
    pub(crate) fn next(&mut self, op: &Op, outcome: &Outcome) -> Vec<Op> {
        let (Op::Children { path, .. }, Ok(Response::Children { names, .. })) = (op, outcome)
        else {
            self.queue.clear();
            return Vec::new();
        };
        if self.queue.front() != Some(path) {
            return Vec::new();
        }
        self.visited.extend(self.queue.pop_front());
        self.queue.extend(names.iter().map(|name| path.child(name)));
        if let Some(next) = self.queue.front() {
            return vec![Op::Children { path: next.clone(), watch: self.action.watch() }];
        }
        match self.action {
            WalkAction::List(_) => Vec::new(),
            WalkAction::Delete => {
                let delete = |path: Path| Op::Delete { path, version: None };
                std::mem::take(&mut self.visited).into_iter().rev().map(delete).collect()
            }
        }
    }
}

impl WalkAction {
    const fn watch(self) -> Watch {
        match self {
            Self::List(watch) => watch,
            Self::Delete => Watch::No,
        }
    }
}

impl Canonical for WalkAction {
    fn canonical(&self, digest: &mut Digest) {
        digest.word(match self {
            Self::List(Watch::No) => 1,
            Self::List(Watch::Yes) => 2,
            Self::Delete => 3,
        });
    }
}
