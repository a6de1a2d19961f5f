//! The features that act on the whole workspace, each with its state, its actions and its view.

pub(crate) mod dialogs;
pub(crate) mod export;
pub(crate) mod presenter;
mod shared_draft;
mod versions;
pub(crate) mod workbench;
