//! The integration tests of this crate, linked as one binary.

mod aliases;
mod fuzz;
mod messages;
mod picture;
