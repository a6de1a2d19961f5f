//! Reads what the user names: runs, decks, code, exercises, histories and the values of options.

pub(crate) mod edn;
pub(crate) mod jepsen_text;
pub(crate) mod node;
pub(crate) mod reading;
pub(crate) mod settings;
pub(crate) mod source;
pub(crate) mod values;
