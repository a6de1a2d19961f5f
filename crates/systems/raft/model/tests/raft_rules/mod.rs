//! The rules of Raft, tested by feeding inputs to a single server.
//! Above all, a vote and an entry are on its disk before it sends the vote or acknowledges the
//! entry, and its own copy counts only then.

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
