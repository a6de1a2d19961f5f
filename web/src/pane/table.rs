//! The key table: the logs, ballots or phases beside the cluster.

pub(crate) mod grid;
pub(crate) mod logs;
pub(crate) mod outcomes;
pub(crate) mod room;
pub(crate) mod selection_card;
