//! The type-erased nodes, disks, messages, commands, writes, outputs and notes of any system.
//! The simulator compares, hashes and encodes them. Only their own system downcasts them.

use std::any::Any;
use std::cell::Cell;
use std::cmp::Ordering;
use std::fmt::{self, Debug};
use std::hash::{Hash, Hasher};
use std::rc::Rc;

use protocol::{Canonical, Digest, Effects, Input, NodeId, Now, Process};
use sim::Event;

use crate::{Protocol, SystemRef};

/// A reference-counted value of a system.
pub struct Value<V: ?Sized> {
    value: Rc<V>,
    /// Its system.
    pub(super) system: SystemRef,
}

/// A server or a client.
pub type Node = Value<dyn Hashed>;
/// A message, and also a user's command, a record for the disk, or a client's output.
pub type Message = Value<dyn Encoded>;
/// A node's report of a decision, such as a vote or a commit, for the event log and the monitors.
pub type Note = Value<dyn Plain>;

/// The content of a disk. It is empty before the first write.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Disk(Option<Value<dyn Hashed>>);

/// A timer, identified by its index in [`Protocol::TIMERS`].
#[derive(Clone, Copy, Debug)]
pub struct Timer {
    pub(super) index: u8,
    pub(super) label: &'static TimerLabel,
}

/// The constants of a timer. They are behind a reference, because steps and events copy timers.
#[derive(Clone, Copy, Debug)]
pub(super) struct TimerLabel {
    pub(super) name: &'static str,
    /// Its encoding in the digest of a run. If this is empty, its index is used.
    pub(super) code: &'static [u64],
    pub(super) shows_countdown: bool,
}

impl PartialEq for Timer {
    fn eq(&self, other: &Self) -> bool {
        self.index == other.index
    }
}

impl Eq for Timer {}

impl PartialOrd for Timer {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl Ord for Timer {
    fn cmp(&self, other: &Self) -> Ordering {
        self.index.cmp(&other.index)
    }
}

impl Hash for Timer {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        self.index.hash(hasher);
    }
}

impl Timer {
    /// The timer in the type of its protocol.
    pub fn get<T: Protocol>(self) -> <T::Node as Process>::Timer {
        T::TIMERS[usize::from(self.index)].timer
    }

    /// Its name.
    pub const fn name(self) -> &'static str {
        self.label.name
    }

    /// Whether it is drawn as a [countdown](crate::TimerSpec::countdown).
    pub const fn shows_countdown(self) -> bool {
        self.label.shows_countdown
    }
}

/// A value that can be compared.
pub trait Plain: Any {
    /// Whether the other one is equal.
    fn equals(&self, other: &dyn Any) -> bool;
}

/// A value that can be hashed.
pub trait Hashed: Plain {
    /// Hashes it.
    fn hash_into(&self, hasher: &mut dyn Hasher);
}

/// A value that the digest of a run contains.
pub trait Encoded: Hashed {
    /// Adds it to the digest.
    fn encode(&self, digest: &mut Digest);
}

/// Upcasts each of the three trait objects to `dyn Any` without a virtual call.
pub trait Erased: Plain {
    /// The value itself.
    fn as_any(&self) -> &dyn Any;
}

impl Erased for dyn Plain {
    fn as_any(&self) -> &dyn Any {
        self
    }
}

impl Erased for dyn Hashed {
    fn as_any(&self) -> &dyn Any {
        self
    }
}

impl Erased for dyn Encoded {
    fn as_any(&self) -> &dyn Any {
        self
    }
}

impl<V: Eq + 'static> Plain for V {
    fn equals(&self, other: &dyn Any) -> bool {
        other.downcast_ref() == Some(self)
    }
}

impl<V: Eq + Hash + 'static> Hashed for V {
    fn hash_into(&self, mut hasher: &mut dyn Hasher) {
        self.hash(&mut hasher);
    }
}

impl<V: Eq + Hash + Canonical + 'static> Encoded for V {
    fn encode(&self, digest: &mut Digest) {
        self.canonical(digest);
    }
}

impl Value<dyn Plain> {
    pub(super) fn plain(system: SystemRef, value: impl Plain) -> Self {
        Self { value: Rc::new(value), system }
    }
}

impl Value<dyn Hashed> {
    pub(super) fn hashed(system: SystemRef, value: impl Hashed) -> Self {
        Self { value: Rc::new(value), system }
    }

    /// A mutable reference to the value, which is cloned first if it is shared.
    pub(super) fn get_mut<T: Hashed + Clone>(&mut self) -> &mut T {
        if Rc::get_mut(&mut self.value).is_none() {
            self.value = Rc::new(self.get::<T>().clone());
        }
        let value: &mut dyn Any = Rc::get_mut(&mut self.value).expect("the value is not shared");
        value.downcast_mut().expect("a run has the values of one system")
    }
}

impl Value<dyn Encoded> {
    pub(super) fn encoded(system: SystemRef, value: impl Encoded) -> Self {
        Self { value: Rc::new(value), system }
    }

    /// Unwraps the value, which is cloned if it is shared.
    pub(super) fn take<T: Clone + 'static>(self) -> T {
        let value: Rc<dyn Any> = self.value;
        Rc::unwrap_or_clone(value.downcast().expect("a run has the values of one system"))
    }
}

impl<V: Erased + ?Sized> Value<V> {
    /// Downcasts the value to its concrete type.
    ///
    /// # Panics
    /// If it has another type.
    pub fn get<T: 'static>(&self) -> &T {
        if cfg!(debug_assertions) {
            DOWNCASTS.set(DOWNCASTS.get() + 1);
        }
        (*self.value).as_any().downcast_ref().expect("a run has the values of one system")
    }
}

thread_local! {
    static DOWNCASTS: Cell<u64> = const { Cell::new(0) };
}

/// How often this thread has called [`Value::get`], or 0 without debug assertions. Tests measure
/// work with it: a search through notes or messages allocates nothing, but reads each of them.
pub fn downcast_count() -> u64 {
    DOWNCASTS.get()
}

/// The notes of a step, with the node of each.
pub fn notes<T: 'static>(events: &[Event<Node>]) -> impl Iterator<Item = (NodeId, &T)> {
    events.iter().filter_map(|event| {
        if let Event::Note { node, note } = event { Some((*node, note.get())) } else { None }
    })
}

/// The outputs of a step, with the node of each.
pub fn outputs<T: 'static>(events: &[Event<Node>]) -> impl Iterator<Item = (NodeId, &T)> {
    events.iter().filter_map(|event| {
        if let Event::Output { node, output } = event { Some((*node, output.get())) } else { None }
    })
}

impl Disk {
    /// A disk with this content, which must have the type of its protocol's disks.
    pub fn new(system: SystemRef, content: impl Hashed) -> Self {
        Self(Some(Value::hashed(system, content)))
    }

    /// The content in its concrete type. None before the first write.
    pub fn content<T: 'static>(&self) -> Option<&T> {
        self.0.as_ref().map(Value::get)
    }

    /// A clone of the content, or its default before the first write.
    pub fn get<T: Clone + Default + 'static>(&self) -> T {
        self.0.as_ref().map_or_else(T::default, |content| content.get::<T>().clone())
    }

    /// A mutable reference to the content.
    pub(super) fn get_mut<T: Hashed + Clone + Default>(&mut self, system: SystemRef) -> &mut T {
        self.0.get_or_insert_with(|| Value::hashed(system, T::default())).get_mut()
    }
}

impl<V: ?Sized> Clone for Value<V> {
    fn clone(&self) -> Self {
        Self { value: Rc::clone(&self.value), system: self.system }
    }
}

impl<V: Plain + ?Sized> Debug for Value<V> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        // Printing the content would put the names of all its types and fields into the page.
        f.debug_struct("Value").finish_non_exhaustive()
    }
}

impl<V: Erased + ?Sized> PartialEq for Value<V> {
    fn eq(&self, other: &Self) -> bool {
        (*self.value).equals((*other.value).as_any())
    }
}

impl<V: Erased + ?Sized> Eq for Value<V> {}

impl<V: Hashed + ?Sized> Hash for Value<V> {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        (*self.value).hash_into(hasher);
    }
}

impl Canonical for Message {
    fn canonical(&self, digest: &mut Digest) {
        (*self.value).encode(digest);
    }
}

impl Canonical for Timer {
    fn canonical(&self, digest: &mut Digest) {
        if self.label.code.is_empty() {
            digest.word(u64::from(self.index) + 1);
        }
        self.label.code.iter().for_each(|word| digest.word(*word));
    }
}

impl Process for Node {
    type Message = Message;
    type Timer = Timer;
    type Command = Message;
    type Record = Message;
    type Disk = Disk;
    type Output = Message;
    type Note = Note;

    fn step(&mut self, now: Now, input: Input<Self>, out: &mut impl Effects<Self>) {
        self.system.step(self, now, input, out);
    }

    fn write(disk: &mut Disk, record: Message) {
        record.system.write(disk, record);
    }
}
