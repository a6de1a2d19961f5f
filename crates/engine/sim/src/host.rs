//! One host: its process, its disk, its timers and its clocks.

use protocol::{Clock, Micros, NodeId, Process, WriteId};

use crate::clocks::Clocks;
use crate::cpu_queue::CpuQueue;
use crate::shared_queue::SharedQueue;

/// A host in a world.
#[derive(Clone, Debug)]
pub struct Host<P: Process> {
    /// The process; `None` while it is down.
    pub process: Option<Box<P>>,
    /// The durable content of the disk.
    pub disk: P::Disk,
    /// The last content of the disk, if it was lost. The host then cannot restart.
    pub lost_disk: Option<P::Disk>,
    /// Whether the host has rejoined with an empty disk.
    pub rejoined: bool,
    /// Writes that are not durable yet, in order.
    pub written: SharedQueue<PendingWrite<P::Record>>,
    /// The sync in progress, if there is one.
    pub syncing: Option<PendingSync>,
    /// The timers that are set.
    pub timers: Vec<ArmedTimer<P::Timer>>,
    /// Whether the host is paused.
    pub paused: bool,
    /// The number of boots.
    pub boots: u32,
    /// The clocks.
    pub clocks: Clocks,
    pub(crate) last_write: WriteId,
    pub(crate) synced: WriteId,
    /// The last write that asked for a sync. Later ones are only buffered.
    pub(crate) sync_requested: WriteId,
    pub(crate) outbox: SharedQueue<Outgoing<P::Message>>,
    pub(crate) backlog: SharedQueue<u64>,
    pub(crate) cpu_queue: CpuQueue,
    pub(crate) timer_generation: u32,
}

/// The status of a host, independent of its process type.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[expect(clippy::struct_excessive_bools, reason = "the flags are independent")]
pub struct HostStatus {
    /// Whether the process is up, even if paused.
    pub is_up: bool,
    /// Whether the host is paused.
    pub paused: bool,
    /// Whether the host has ever booted.
    pub has_booted: bool,
    /// Whether the disk is lost.
    pub lost_disk: bool,
    /// The clocks.
    pub clocks: Clocks,
}

/// A write that is not yet durable.
#[derive(Clone, Debug)]
pub struct PendingWrite<R> {
    /// The ID of the write.
    pub write: WriteId,
    /// The record.
    pub record: R,
    pub(crate) cause: u64,
}

/// A sync in progress, which makes writes durable.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PendingSync {
    /// The last write that the sync covers.
    pub write: WriteId,
    /// When the sync started.
    pub began: Micros,
    /// When the sync completes.
    pub due: Micros,
    pub(crate) cause: u64,
}

/// A timer that is set.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ArmedTimer<T> {
    /// The name.
    pub timer: T,
    /// When the timer was set, adjusted for later changes of its clock.
    pub set_at: Micros,
    /// When the timer expires.
    pub due: Micros,
    /// The longest duration that it could have drawn.
    pub longest: Micros,
    pub(crate) generation: u32,
    pub(crate) clock: Clock,
    pub(crate) cause: u64,
    /// The queue entry of a replaced timer, which is due earlier and which this one reuses. `None`
    /// if the timer has its own entry.
    pub(crate) reused_entry: Option<TimerEntry>,
}

/// A queue entry, identified by the generation and the deadline of its original timer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct TimerEntry {
    pub(crate) generation: u32,
    pub(crate) at: Micros,
}

impl<T> ArmedTimer<T> {
    /// The entry of the queue that this timer leaves behind when it is replaced.
    pub(crate) fn queue_entry(&self) -> TimerEntry {
        self.reused_entry.unwrap_or(TimerEntry { generation: self.generation, at: self.due })
    }
}

/// A message that waits for the disk.
#[derive(Clone, Debug)]
pub(crate) struct Outgoing<M> {
    pub(crate) to: NodeId,
    pub(crate) message: M,
    pub(crate) after: WriteId,
}

impl<P: Process> Host<P> {
    pub(crate) fn new(disk: P::Disk) -> Self {
        Self {
            process: None,
            disk,
            lost_disk: None,
            rejoined: false,
            written: SharedQueue::default(),
            syncing: None,
            timers: Vec::new(),
            paused: false,
            boots: 0,
            clocks: Clocks::default(),
            last_write: WriteId(0),
            synced: WriteId(0),
            sync_requested: WriteId(0),
            outbox: SharedQueue::default(),
            backlog: SharedQueue::default(),
            cpu_queue: CpuQueue::default(),
            timer_generation: 0,
        }
    }

    /// The status of this host.
    pub const fn status(&self) -> HostStatus {
        HostStatus {
            is_up: self.is_up(),
            paused: self.paused,
            has_booted: self.boots > 0,
            lost_disk: self.lost_disk.is_some(),
            clocks: self.clocks,
        }
    }

    /// Whether the process is up, even if paused.
    pub const fn is_up(&self) -> bool {
        self.process.is_some()
    }

    /// Whether the host is down and still has its disk.
    pub const fn can_restart(&self) -> bool {
        !self.is_up() && self.boots > 0 && self.lost_disk.is_none()
    }

    /// How many sends wait for the disk.
    pub fn pending_send_count(&self) -> u64 {
        self.outbox.len() as u64
    }

    /// The sends that wait for the disk, in order: receiver, message, and the awaited write.
    pub fn pending_sends(&self) -> impl Iterator<Item = (NodeId, &P::Message, WriteId)> {
        self.pending_sends_from(0)
    }

    /// The sends that wait for the disk, from this index on.
    pub fn pending_sends_from(
        &self,
        index: usize,
    ) -> impl Iterator<Item = (NodeId, &P::Message, WriteId)> {
        self.outbox.iter_from(index).map(|it| (it.to, &it.message, it.after))
    }

    /// Makes every write up to this one durable.
    pub(crate) fn make_durable(&mut self, write: WriteId) {
        while let Some(written) = self.written.pop_front_if(|written| written.write <= write) {
            P::write(&mut self.disk, written.record);
        }
        self.synced = self.synced.max(write);
    }

    /// Clears the volatile state: the process, its timers, and the sends that wait for the disk.
    /// Writes that are not durable by now never will be, so later sends do not wait for them.
    pub(crate) fn stop(&mut self) {
        self.synced = self.last_write;
        self.process = None;
        self.timers.clear();
        self.outbox.clear();
        self.syncing = None;
        self.paused = false;
    }

    pub(crate) fn take_timer(&mut self, timer: P::Timer) -> Option<ArmedTimer<P::Timer>> {
        let index = self.timers.iter().position(|armed| armed.timer == timer)?;
        Some(self.timers.swap_remove(index))
    }
}
