//! Drives a simulation for a talk: at the pace of an audience, or to record a slide.

mod cue;
pub(crate) mod free_caption;
pub(crate) mod free_pace;
pub(crate) mod move_pace;
pub(crate) mod pace;
pub(crate) mod recording;
