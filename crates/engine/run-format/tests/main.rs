//! The integration tests of this crate, linked as one binary.

mod links;
mod million_links;
mod programs;
mod round_trip;
mod runs;
