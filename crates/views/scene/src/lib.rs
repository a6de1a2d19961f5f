//! What Synod draws, as plain data that needs no browser.
//!
//! A system describes one instant of a run as a [`Scene`]. [`layout`] computes its positions,
//! [`tree`] those of a tree panel, and [`svg`] and [`text`] render it. The page renders the same
//! layout with the DOM and a canvas.
//!
//! Invariant: this crate knows no protocol, and a scene has no colours. A theme maps each semantic
//! [`Tone`] to a colour.

mod chart;
mod directory;
mod drawing;
mod gauge;
mod geometry;
pub mod layout;
pub mod measure;
mod model;
pub mod shapes;
pub mod svg;
pub mod text;
mod topology;
pub mod tree;

pub use chart::{ChartPanel, Outcomes};
pub use directory::{DirectoryEntry, Usage};
pub use drawing::{
    Folding, TreeCard, TreeDrawing, TreeItem, TreeLine, TreeNotification, TreeOutline,
};
pub use geometry::{Point, Rect, clamp};
pub use model::{
    Actor, ActorId, Backlog, ConsolePanel, Delivery, FollowerProgress, Gauge, GridCell, GridPanel,
    GridRow, Group, Lifecycle, Link, LinkState, LogCell, LogPanel, LogRow, Packet, PacketKind,
    Panel, QuorumPanel, QuorumPart, Scene, Shape, StateLine, TablePanel, Tally, Tier, TimerArc,
    Tone, TreeChange, TreeNode, TreePanel, TreeShape, TreeStyle, TreeWatch, TreeWatcher, VoteMark,
    Window,
};
pub use topology::Connection;
