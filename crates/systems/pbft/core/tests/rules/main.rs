//! Tests of PBFT's rules, on a few nodes and an in-memory network.

#![expect(clippy::wildcard_enum_match_arm, reason = "tests match only a few of many variants")]

mod behaviours;
mod bugs;
mod checkpoints;
mod net;
mod ordering;
mod properties;
mod register;
mod requests;
mod view_change;
