//! The effects of a process: sends, writes, timers, outputs and notes, in order.
//!
//! A process reports each effect directly, without an intermediate list. The simulator executes the
//! effect, [`Nested`] forwards it to an enclosing process, and [`EffectList`] collects it for a
//! test.

use std::marker::PhantomData;

use crate::process::{Clock, NodeId, Process, Span, WriteId};

/// Executes the effects of a process.
pub trait Effects<P: Process> {
    /// The node's latest write, including those of this step.
    fn last_write(&self) -> WriteId;

    /// Sends a message once `write` is durable. `WriteId(0)` precedes the first write, so the
    /// message is sent immediately; use that only where the protocol allows it.
    fn send_after(&mut self, write: WriteId, to: NodeId, message: P::Message);

    /// Writes a record and returns the ID of the write. [`crate::Input::Synced`] reports when it is
    /// durable.
    fn persist(&mut self, record: P::Record) -> WriteId;

    /// Writes a record without asking for a sync. It survives a crash of the process, and a power
    /// loss once a later [`Self::persist`] is durable. Syncing it sooner is always allowed.
    /// [`Self::send`] waits for it too, so use [`Self::send_immediately`] meanwhile.
    fn write_buffered(&mut self, record: P::Record) {
        self.persist(record);
    }

    /// Reports an output to the owner of the process.
    fn output(&mut self, output: P::Output);

    /// Emits a note: an event log entry that explains what the process did and why.
    fn note(&mut self, note: P::Note);

    /// Sets or resets a timer. The simulator draws its duration from the range.
    fn set_timer_with_clock(&mut self, clock: Clock, timer: P::Timer, after: Span);

    /// Cancels a timer.
    fn cancel_timer(&mut self, timer: P::Timer);

    /// Ends the process after this step, as a crash does.
    fn exit(&mut self);

    /// Sends a message once everything written so far is durable.
    fn send(&mut self, to: NodeId, message: P::Message) {
        self.send_after(self.last_write(), to, message);
    }

    /// Sends a message without waiting for the disk. The caller should cite the section of the
    /// paper that allows this.
    fn send_immediately(&mut self, to: NodeId, message: P::Message) {
        self.send_after(WriteId(0), to, message);
    }

    /// Sets a timer on the monotonic clock.
    fn set_timer(&mut self, timer: P::Timer, after: Span) {
        self.set_timer_with_clock(Clock::Monotonic, timer, after);
    }

    /// Sets a timer on the wall clock. If that clock jumps, the timer expires early or late.
    fn set_wall_timer(&mut self, timer: P::Timer, after: Span) {
        self.set_timer_with_clock(Clock::Wall, timer, after);
    }
}

/// Forwards the effects of a nested core as those of the enclosing process. The core's outputs are
/// collected in order, for the enclosing process to read.
#[derive(Debug)]
pub struct Nested<'a, P, Q: Process, E: ?Sized> {
    owner: &'a mut E,
    outputs: Vec<Q::Output>,
    process: PhantomData<P>,
}

impl<'a, P: Process, Q: Process, E: Effects<P> + ?Sized> Nested<'a, P, Q, E> {
    /// Forwards the effects of a nested core to its owner.
    pub const fn new(owner: &'a mut E) -> Self {
        Self { owner, outputs: Vec::new(), process: PhantomData }
    }

    /// The outputs of the core, in order.
    pub fn into_outputs(self) -> Vec<Q::Output> {
        self.outputs
    }
}

impl<P: Process, Q: Process, E: Effects<P> + ?Sized> Effects<Q> for Nested<'_, P, Q, E>
where
    P::Message: From<Q::Message>,
    P::Record: From<Q::Record>,
    P::Note: From<Q::Note>,
    P::Timer: From<Q::Timer>,
{
    fn last_write(&self) -> WriteId {
        self.owner.last_write()
    }

    fn send_after(&mut self, write: WriteId, to: NodeId, message: Q::Message) {
        self.owner.send_after(write, to, message.into());
    }

    fn persist(&mut self, record: Q::Record) -> WriteId {
        self.owner.persist(record.into())
    }

    fn write_buffered(&mut self, record: Q::Record) {
        self.owner.write_buffered(record.into());
    }

    fn output(&mut self, output: Q::Output) {
        self.outputs.push(output);
    }

    fn note(&mut self, note: Q::Note) {
        self.owner.note(note.into());
    }

    fn set_timer_with_clock(&mut self, clock: Clock, timer: Q::Timer, after: Span) {
        self.owner.set_timer_with_clock(clock, timer.into(), after);
    }

    fn cancel_timer(&mut self, timer: Q::Timer) {
        self.owner.cancel_timer(timer.into());
    }

    fn exit(&mut self) {
        self.owner.exit();
    }
}

/// One effect of a process.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Effect<P: Process> {
    /// See [`Effects::send_after`].
    Send {
        /// The receiver.
        to: NodeId,
        /// The message.
        message: P::Message,
        /// The write that must be durable first.
        after: WriteId,
    },
    /// See [`Effects::persist`].
    Persist(WriteId, P::Record),
    /// See [`Effects::output`].
    Output(P::Output),
    /// See [`Effects::note`].
    Note(P::Note),
    /// See [`Effects::set_timer_with_clock`].
    SetTimer {
        /// The timer.
        timer: P::Timer,
        /// The range from which the simulator draws the duration.
        after: Span,
        /// The clock that the timer uses.
        clock: Clock,
    },
    /// See [`Effects::cancel_timer`].
    CancelTimer(P::Timer),
    /// See [`Effects::exit`].
    Exit,
}

/// The effects of one step as a list, for tests of a core.
#[derive(Clone, Debug)]
pub struct EffectList<P: Process> {
    /// The effects, in order.
    pub list: Vec<Effect<P>>,
    last_write: WriteId,
}

impl<P: Process> EffectList<P> {
    /// An empty list, for a node whose latest write is `last_write`.
    pub const fn after(last_write: WriteId) -> Self {
        Self { list: Vec::new(), last_write }
    }
}

impl<P: Process> Effects<P> for EffectList<P> {
    fn last_write(&self) -> WriteId {
        self.last_write
    }

    fn send_after(&mut self, after: WriteId, to: NodeId, message: P::Message) {
        self.list.push(Effect::Send { to, message, after });
    }

    fn persist(&mut self, record: P::Record) -> WriteId {
        self.last_write.0 += 1;
        self.list.push(Effect::Persist(self.last_write, record));
        self.last_write
    }

    fn output(&mut self, output: P::Output) {
        self.list.push(Effect::Output(output));
    }

    fn note(&mut self, note: P::Note) {
        self.list.push(Effect::Note(note));
    }

    fn set_timer_with_clock(&mut self, clock: Clock, timer: P::Timer, after: Span) {
        self.list.push(Effect::SetTimer { timer, after, clock });
    }

    fn cancel_timer(&mut self, timer: P::Timer) {
        self.list.push(Effect::CancelTimer(timer));
    }

    fn exit(&mut self) {
        self.list.push(Effect::Exit);
    }
}
