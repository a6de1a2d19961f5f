//! Tests of Zab's rules, on a few servers and an in-memory network.

#![expect(clippy::wildcard_enum_match_arm, reason = "tests match only a few of many variants")]

mod broadcast;
mod bugs;
mod discovery;
mod election;
mod net;
mod synchronisation;
