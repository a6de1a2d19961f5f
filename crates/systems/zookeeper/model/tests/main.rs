//! The integration tests of this crate, linked as one binary.

mod fingerprint;
mod fuzz;
mod minimal_scripts;
mod model_check;
mod panels;
mod picture;
mod support;
mod vote_resend;
