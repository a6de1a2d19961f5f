//! The words for one fault, command or note. Every layer above tells them in the same way.

pub(crate) mod actions;
pub(crate) mod ignored;
pub(crate) mod interventions;
pub(crate) mod notes;
