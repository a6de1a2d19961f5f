//! Tests of the exercises, in one binary.

mod checker;
mod common;
mod file;
mod schedules;
