//! What a run means to an audience: its script and its stops, the faults that are offered, their
//! consequences, and the caption with its spotlight.

pub(crate) mod faults;
pub(crate) mod narration;
pub(crate) mod script;
pub(crate) mod scripted_stops;
pub mod spotlight;
pub(crate) mod stops;
pub(crate) mod what_if;
