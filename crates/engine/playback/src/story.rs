//! What a run means to an audience: its script and its stops, the faults that are offered, their
//! consequences, and the caption with its spotlight.

pub(crate) mod faults;
pub(crate) mod narration;
pub(crate) mod pause_points;
pub(crate) mod script;
pub mod spotlight;
pub(crate) mod stops;
pub(crate) mod what_if;
