//! Tracks which parts of a world a function reads. Its result is then the same in every world that
//! agrees in these parts, so a model check need not call it again there.

use std::cell::Cell;
use std::fmt;

use protocol::{NodeId, NodeSet};

use crate::system::System;
use crate::world::World;

/// The parts of a world that were read.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Reads {
    /// The hosts, with their processes and disks.
    pub hosts: NodeSet,
    /// Whether the messages in flight were listed. One that is looked up by its ID does not count.
    pub network: bool,
}

/// The reads so far, while tracking is on. They are not part of the state, so `Debug` omits them.
#[derive(Default)]
pub(crate) struct ReadLog(Cell<Option<Reads>>);

impl ReadLog {
    #[inline]
    pub(crate) fn host(&self, node: NodeId) {
        if let Some(mut reads) = self.0.get() {
            reads.hosts.insert(node);
            self.0.set(Some(reads));
        }
    }

    pub(crate) fn network(&self) {
        self.0.set(self.0.get().map(|reads| Reads { network: true, ..reads }));
    }
}

impl fmt::Debug for ReadLog {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("_")
    }
}

impl<S: System> World<S> {
    /// The result of a function, and what it has read through [`Self::host`], [`Self::hosts`],
    /// [`Self::process`] and [`Self::packets`].
    pub fn reads_of<T>(&self, function: impl FnOnce() -> T) -> (T, Reads) {
        self.reads.0.set(Some(Reads::default()));
        let result = function();
        (result, self.reads.0.take().expect("these calls are not nested"))
    }
}
