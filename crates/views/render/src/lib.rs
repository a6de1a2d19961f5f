//! Lays out a [`scene::Scene`], and paints it without a browser.
//!
//! [`layout`] computes the positions on the stage, of a cluster or of a tree, and [`svg`] and
//! [`text`] paint them. The page paints the same layout with the DOM and a canvas.
//!
//! Invariant: this crate knows no protocol.

pub mod layout;
pub mod log_columns;
pub mod measure;
pub mod shapes;
pub mod spotlight;
pub mod svg;
pub mod text;
pub mod tree;
