//! Tests of the engine through its requests and responses.

mod determinism;
mod errors;
mod generated;
mod harness;
mod interface;
mod isolation;
mod library;
mod limits;
mod maelstrom;
mod manual;
mod modules;
mod oracle;
mod rewriting;
mod storage;
