//! Tests of the hooks of a system, played on a minimal one.

mod echo;
mod hooks;
