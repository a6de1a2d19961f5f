//! What Synod draws, as plain data that needs no browser.
//!
//! A system describes one instant of a run as a [`Scene`]. The crate `render` computes its
//! positions, so a change to the layout recompiles no system.
//!
//! Invariant: this crate knows no protocol, and a scene has no colours. A theme maps each semantic
//! [`Tone`] to a colour.

mod chart;
mod comparison;
mod directory;
mod gauge;
pub mod geometry;
mod model;
mod order;
mod partition;
mod parts;
mod set;
mod spotlight;
mod topology;

pub use chart::{ChartPanel, Outcomes};
pub use comparison::{LogComparison, LogPlace, LogVerdict};
pub use directory::{DirectoryEntry, Usage};
pub use geometry::{Point, Rect, clamp};
pub use model::{
    Actor, ActorId, Backlog, ConsolePanel, Cut, Delivery, Dropped, EntryState, FollowerProgress,
    Gauge, GridCell, GridColumn, GridPanel, GridRow, Group, Lifecycle, Link, LinkState, LogCell,
    LogPanel, LogRow, OldSession, Packet, PacketKind, Panel, QuorumPanel, QuorumPart, Scene, Shape,
    Standing, StateLine, TablePanel, Tally, Thing, Tier, TimerArc, Tone, TreeChange, TreeCommand,
    TreeNode, TreePanel, TreeShape, TreeStyle, TreeWatch, TreeWatcher, VoteMark, Window,
};
pub use order::Order;
pub use partition::{Partition, QuorumVerdict, Side, SideQuorum};
pub use parts::Parts;
pub use set::ActorSet;
pub use spotlight::{Prominence, Spotlight, Subject};
pub use topology::{Connection, Latency};

/// The text, shortened with an ellipsis to at most `max` characters.
pub fn clip(text: String, max: usize) -> String {
    if text.chars().count() <= max {
        return text;
    }
    text.chars().take(max - 1).chain(['…']).collect()
}
