//! The integration tests of this crate, linked as one binary.

#![expect(clippy::unwrap_used, reason = "a test fails by panicking")]

mod alerts;
mod assumptions;
mod captions;
mod causes;
mod claimed_causes;
mod comparison;
mod config_files;
mod conformance;
mod course;
mod decks;
mod event_log;
mod experiment;
mod first_lesson;
mod free_play;
mod gallery;
mod given_state;
mod glossary;
mod harness;
mod inspector;
mod lessons;
mod links;
mod message_order;
mod model_check;
mod model_checker;
mod names;
mod narration;
mod needs;
mod overlays;
mod pace;
mod picture;
mod recovery;
mod rehearsal;
mod roles;
mod scenarios;
mod sentences;
mod smoke;
mod spotlight;
mod status;
mod stops;
mod tables;
mod tasks;
mod tree;
mod what_if;
mod why;
