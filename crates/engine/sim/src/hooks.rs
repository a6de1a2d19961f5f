//! The callbacks from an engine into the system that it runs.

use std::fmt::Debug;

use protocol::{NodeId, Process};

use crate::system::Link;

/// The callbacks from an engine into its system.
pub(crate) trait SystemHooks<P: Process>: Debug {
    /// See [`crate::System::boot`].
    fn boot(&self, node: NodeId, disk: &P::Disk, incarnation: u32) -> P;
    /// See [`crate::System::link`].
    fn link(&self, one: NodeId, other: NodeId) -> Link;
    /// See [`crate::System::kinds`].
    fn kinds(&self) -> &'static [&'static str];
    /// See [`crate::System::kind`].
    fn kind(&self, message: &P::Message) -> &'static str;
    /// See [`crate::System::disk_loss_reason`].
    fn disk_loss_reason(&self, node: NodeId) -> Option<&'static str>;
}
