//! The rules of Paxos, tested on a few nodes whose messages are delivered by hand or by time.

#![expect(clippy::wildcard_enum_match_arm, reason = "only a few notes matter here")]

mod ballots;
mod bugs;
mod dueling_proposers;
mod learning;
mod net;
mod phases;
