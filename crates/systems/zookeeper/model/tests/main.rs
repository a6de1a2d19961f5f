//! The integration tests of this crate, linked as one binary.

mod fingerprint;
mod fuzz;
mod minimal_scripts;
mod model_check;
mod panels;
mod picture;
mod vote_resend;
