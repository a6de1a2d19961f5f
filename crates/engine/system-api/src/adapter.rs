//! The adapter between the types of a protocol core and type-erased [`Value`]s.

use std::any::Any;
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::hash::{Hash, Hasher};
use std::marker::PhantomData;
use std::rc::Rc;

use protocol::{Clock, Effects, Input, NodeId, Now, Process, Span, WriteId};

use super::value::TimerLabel;
use crate::{Config, Disk, Message, Node, Roster, SettingError, Settings, SystemRef, Timer, Value};

/// Builds the nodes of a system from its settings. This is the only trait of a system that names
/// the types of its protocol core; the others receive them as [`Value`]s.
pub trait Protocol: 'static {
    /// The state machine of a node. Usually an enum of a server and a client.
    type Node: Process;
    /// The configuration that its nodes boot with: see [`Config::nodes`].
    type Config: 'static;
    /// Every timer that a node can set. The digest (hash) of a run depends on their order.
    const TIMERS: &'static [TimerSpec<<Self::Node as Process>::Timer>];

    /// Lists the nodes of a run, and builds their configuration. Each setting is already valid on
    /// its own; the error names settings that conflict. It may fill in settings that follow from
    /// others.
    fn build(settings: &mut Settings) -> Result<(Roster, Self::Config), SettingError>;
    /// Creates a node from its disk, at each start and restart. `incarnation` counts them from 0.
    fn boot(
        config: &Self::Config,
        node: NodeId,
        disk: &<Self::Node as Process>::Disk,
        incarnation: u32,
    ) -> Self::Node;
    /// The name that a user's program gave to a timer, in place of that in [`Self::TIMERS`]. Each
    /// name is kept for ever, so their number must be bounded.
    fn timer_name(_: <Self::Node as Process>::Timer) -> Option<&'static str> {
        None
    }

    /// Hashes the part of a node that a model check compares: all but counters and timestamps.
    /// By default that is the whole node.
    fn fingerprint(node: &Self::Node, mut hasher: &mut dyn Hasher) {
        node.hash(&mut hasher);
    }
}

/// A timer of a protocol, with its name in scripts.
#[derive(Clone, Copy, Debug)]
pub struct TimerSpec<T> {
    pub(super) timer: T,
    label: TimerLabel,
}

impl<T: Copy> TimerSpec<T> {
    /// A timeout that is drawn as a countdown: a shrinking arc around its node.
    pub const fn countdown(name: &'static str, timer: T) -> Self {
        Self { timer, label: TimerLabel { name, code: &[], shows_countdown: true } }
    }

    /// A routine timer that is not drawn.
    pub const fn hidden(name: &'static str, timer: T) -> Self {
        Self { timer, label: TimerLabel { name, code: &[], shows_countdown: false } }
    }

    /// Puts this code into digests in place of the timer's index, to keep published digests.
    #[must_use]
    pub const fn with_digest_code(self, code: &'static [u64]) -> Self {
        Self { label: TimerLabel { code, ..self.label }, ..self }
    }
}

/// A [`Protocol`] over type-erased values.
pub trait Adapter {
    /// All timers.
    fn timers(&self) -> Vec<Timer>;
    /// See [`Protocol::build`].
    fn build_nodes(&self, settings: &mut Settings) -> Result<(Roster, Rc<dyn Any>), SettingError>;
    /// See [`Protocol::boot`].
    fn boot_node(&self, config: &Config, node: NodeId, disk: &Disk, incarnation: u32) -> Node;
    /// See [`Protocol::fingerprint`].
    fn hash_node(&self, node: &Node, hasher: &mut dyn Hasher);
    /// See [`Process::step`].
    fn step(&self, node: &mut Node, now: Now, input: Input<Node>, out: &mut dyn Effects<Node>);
    /// See [`Process::write`].
    fn write(&self, disk: &mut Disk, record: Message);
}

type MessageOf<T> = <<T as Protocol>::Node as Process>::Message;
type TimerOf<T> = <<T as Protocol>::Node as Process>::Timer;
type RecordOf<T> = <<T as Protocol>::Node as Process>::Record;
type OutputOf<T> = <<T as Protocol>::Node as Process>::Output;
type NoteOf<T> = <<T as Protocol>::Node as Process>::Note;

impl<T: Protocol> Adapter for T {
    fn timers(&self) -> Vec<Timer> {
        (0..T::TIMERS.len()).map(timer::<T>).collect()
    }

    fn build_nodes(&self, settings: &mut Settings) -> Result<(Roster, Rc<dyn Any>), SettingError> {
        let (roster, nodes) = T::build(settings)?;
        Ok((roster, Rc::new(nodes)))
    }

    fn boot_node(&self, config: &Config, node: NodeId, disk: &Disk, incarnation: u32) -> Node {
        Value::hashed(config.system, T::boot(config.nodes(), node, &disk.get(), incarnation))
    }

    fn step(&self, node: &mut Node, now: Now, input: Input<Node>, out: &mut dyn Effects<Node>) {
        let mut out =
            TypedEffects::<T> { effects: out, system: node.system, protocol: PhantomData };
        node.get_mut::<T::Node>().step(now, typed::<T>(input), &mut out);
    }

    fn write(&self, disk: &mut Disk, record: Message) {
        T::Node::write(disk.get_mut(record.system), record.take());
    }

    fn hash_node(&self, node: &Node, hasher: &mut dyn Hasher) {
        T::fingerprint(node.get(), hasher);
    }
}

/// The timer with this index in [`Protocol::TIMERS`].
fn timer<T: Protocol>(index: usize) -> Timer {
    let label = &T::TIMERS[index].label;
    let index = u8::try_from(index).expect("a system has few timers");
    Timer { index, label }
}

/// The label of a routine timer with this name.
fn named_label(name: &'static str) -> &'static TimerLabel {
    thread_local! {
        static LABELS: RefCell<BTreeMap<&'static str, &'static TimerLabel>> =
            const { RefCell::new(BTreeMap::new()) };
    }
    let create = || &*Box::leak(Box::new(TimerLabel { name, code: &[], shows_countdown: false }));
    LABELS.with_borrow_mut(|labels| *labels.entry(name).or_insert_with(create))
}

/// Downcasts an input to the types of its protocol.
fn typed<T: Protocol>(input: Input<Node>) -> Input<T::Node> {
    match input {
        Input::Start => Input::Start,
        Input::Message { from, message } => Input::Message { from, message: message.take() },
        Input::Timer(timer) => Input::Timer(timer.get::<T>()),
        Input::Command(command) => Input::Command(command.take()),
        Input::Synced(write) => Input::Synced(write),
        Input::Closed { peer } => Input::Closed { peer },
    }
}

/// Erases the types of a node's effects, and passes them to the simulator.
struct TypedEffects<'a, T> {
    effects: &'a mut dyn Effects<Node>,
    system: SystemRef,
    protocol: PhantomData<T>,
}

impl<T: Protocol> TypedEffects<'_, T> {
    fn timer(typed: TimerOf<T>) -> Timer {
        let index = T::TIMERS.iter().position(|spec| spec.timer == typed);
        let listed = timer::<T>(index.expect("every timer has a name"));
        Timer { label: T::timer_name(typed).map_or(listed.label, named_label), ..listed }
    }
}

impl<T: Protocol> Effects<T::Node> for TypedEffects<'_, T> {
    fn last_write(&self) -> WriteId {
        self.effects.last_write()
    }

    fn send_after(&mut self, write: WriteId, to: NodeId, message: MessageOf<T>) {
        self.effects.send_after(write, to, Value::encoded(self.system, message));
    }

    fn persist(&mut self, record: RecordOf<T>) -> WriteId {
        self.effects.persist(Value::encoded(self.system, record))
    }

    fn write_buffered(&mut self, record: RecordOf<T>) {
        self.effects.write_buffered(Value::encoded(self.system, record));
    }

    fn output(&mut self, output: OutputOf<T>) {
        self.effects.output(Value::encoded(self.system, output));
    }

    fn note(&mut self, note: NoteOf<T>) {
        self.effects.note(Value::plain(self.system, note));
    }

    fn set_timer_with_clock(&mut self, clock: Clock, timer: TimerOf<T>, after: Span) {
        self.effects.set_timer_with_clock(clock, Self::timer(timer), after);
    }

    fn cancel_timer(&mut self, timer: TimerOf<T>) {
        self.effects.cancel_timer(Self::timer(timer));
    }

    fn exit(&mut self) {
        self.effects.exit();
    }
}
