//! A replay of a run, and the observers that read its steps without a timeline.

pub(crate) mod lanes;
pub(crate) mod marks;
pub(crate) mod metrics;
pub(crate) mod replay;
pub(crate) mod request;
pub(crate) mod violation;
