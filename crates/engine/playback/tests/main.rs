//! Tests of the kit, on a minimal system.

mod echo;
mod hooks;
