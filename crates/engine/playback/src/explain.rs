//! Tests why something happened, with replays of a simulation's run.

pub(crate) mod causes;
pub(crate) mod difference;
