//! The integration tests of this crate, linked as one binary.

mod fuzz;
mod picture;
mod random_faults;
