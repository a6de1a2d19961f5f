//! The rules of Multi-Paxos, tested on a few nodes whose messages are delivered by hand or by time.

#![expect(clippy::wildcard_enum_match_arm, reason = "only a few notes matter here")]

mod bugs;
mod checks;
mod clients;
mod leader;
mod lease;
mod members;
mod net;
mod slots;
