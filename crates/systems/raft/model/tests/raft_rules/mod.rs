//! The rules of Raft, tested by feeding inputs to a single server.

#![expect(clippy::wildcard_enum_match_arm, reason = "only a few effects matter here")]

mod bugs;
mod membership;
mod paper;
mod reads;
mod recovery;
mod snapshot;
mod stability;
mod test_server;
mod transfer;
