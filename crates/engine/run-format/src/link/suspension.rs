//! The suspension of the script, which may follow the answers in a version 3 link.
//!
//! Invariant: the order and meaning of these fields never change. A new field needs a new format
//! version.

use serde::{Deserialize, Serialize};

use super::body::BoundedVec;
use crate::Suspension;
use crate::check::ACTIONS_MAX;

#[derive(Serialize, Deserialize)]
pub(super) struct StoredSuspension {
    at_us: u64,
    nth: u32,
    scripted_stops: u16,
    kept_us: BoundedVec<u64, ACTIONS_MAX>,
}

impl From<Suspension> for StoredSuspension {
    fn from(Suspension { at_us, nth, scripted_stops, kept_us }: Suspension) -> Self {
        Self { at_us, nth, scripted_stops, kept_us: BoundedVec(kept_us) }
    }
}

impl From<StoredSuspension> for Suspension {
    fn from(StoredSuspension { at_us, nth, scripted_stops, kept_us }: StoredSuspension) -> Self {
        Self { at_us, nth, scripted_stops, kept_us: kept_us.0 }
    }
}
