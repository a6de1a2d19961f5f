//! What a rule has compared or counted, so that the picture can mark it.

use protocol::NodeSet;
use scene::{LogComparison, Tally};

/// The grounds of the decision that a note reports.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Evidence {
    /// Two log entries.
    Comparison(LogComparison),
    /// The nodes that have completed a quorum, and their count.
    Quorum(NodeSet, Tally),
}

impl Evidence {
    /// A quorum of `need` among `all` nodes. `label` is that of its [`Tally`].
    pub fn quorum(label: &'static str, counted: NodeSet, all: u64, need: u64) -> Self {
        Self::Quorum(counted, Tally::new(label, counted.count(), all, need))
    }
}
