//! The rules of PBFT, BF-1 to BF-16: a few nodes over a small network, some of them Byzantine.

#![expect(clippy::wildcard_enum_match_arm, reason = "a few of many notes are looked for")]

mod behaviours;
mod bugs;
mod checkpoints;
mod net;
mod ordering;
mod properties;
mod register;
mod requests;
mod view_change;
