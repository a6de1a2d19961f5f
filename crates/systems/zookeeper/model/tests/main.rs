//! The tests of this crate, in one program: what they share is compiled once.

mod fingerprint;
mod fuzz;
mod minimal_scripts;
mod model_check;
mod panels;
mod picture;
mod vote_resend;
