//! The features that act on the whole workspace, each with its state, its actions and its view.
//!
//! Most of their code is in a part that the release page fetches later. What puts code there is
//! not this folder, but that only [`system_api::in_part!`] leads to it.

pub(crate) mod dialogs;
pub(crate) mod export;
pub(crate) mod learn;
pub(crate) mod presenter;
mod shared_draft;
pub(crate) mod slide_files;
mod versions;
pub(crate) mod whiteboard;
pub(crate) mod workbench;
