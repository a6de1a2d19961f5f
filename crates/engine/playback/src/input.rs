//! Reads what a user gives, once: a saved run, a typed command, the arguments of a seek or an edit.

pub(crate) mod command;
pub(crate) mod control;
pub(crate) mod error;
pub(crate) mod host;
pub(crate) mod names;
pub(crate) mod open;
pub(crate) mod single_commands;
