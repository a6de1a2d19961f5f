//! A buffer of recent events, from which the event log is rendered.
//!
//! Only losses and notes (a node's reports of its decisions) outlast their step, so that the memory
//! of the other events is reused while it is still in the processor's cache.

use protocol::{Micros, NodeId};
use sim::{Choice, Event, LossReason, PacketId, Sentence};
use system_api::{Node, Note};

/// The events of the last steps, in chunks. The oldest chunk is evicted whole, and its memory reused.
///
/// Invariant: step numbers increase, also across chunks. Within a chunk, `first` never decreases.
/// There is at least one chunk.
pub(super) struct EventBuffer {
    chunks: Vec<Chunk>,
    /// All events of the latest step.
    latest: Vec<Event<Node>>,
}

#[derive(Default)]
struct Chunk {
    steps: Vec<LoggedStep>,
    events: Vec<StoredEvent>,
    /// The number of events in its steps, including those that are not stored.
    event_count: usize,
}

enum StoredEvent {
    Note(NodeId, Note),
    Lost(PacketId, LossReason),
}

/// A step in which something happened.
struct LoggedStep {
    step: u64,
    at: Micros,
    /// The index of its first event.
    first: usize,
    extras: Option<Box<StepExtras>>,
}

/// Information that few steps have in addition to their events.
pub(super) struct StepExtras {
    /// The action of the user or the script, if any.
    pub(super) action: Option<Choice<Node>>,
    /// Why the node ignored that choice, if it did and no meaningful note explains it.
    pub(super) ignored: Option<Sentence>,
    /// The violation, if any.
    pub(super) violation: Option<Sentence>,
}

/// An event for the event log.
pub(super) struct LoggedEvent<'a> {
    pub(super) step: u64,
    pub(super) at: Micros,
    pub(super) kind: EventKind<'a>,
}

pub(super) enum EventKind<'a> {
    Note(NodeId, &'a Note),
    Action(&'a Choice<Node>),
    Ignored(&'a Sentence),
    Lost(PacketId, LossReason),
    Violation(&'a Sentence),
}

impl Default for EventBuffer {
    fn default() -> Self {
        Self { chunks: vec![Chunk::default()], latest: Vec::new() }
    }
}

impl EventBuffer {
    /// A chunk is full after this many events. The chunks before it are then evicted.
    /// Playing their steps again restores them.
    const EVENTS_MAX: usize = 16_000;

    fn last(&mut self) -> &mut Chunk {
        self.chunks.last_mut().expect("there is always a chunk")
    }

    /// Lets a step append its events.
    pub(super) fn capture<T>(&mut self, step: impl FnOnce(&mut Vec<Event<Node>>) -> T) -> T {
        self.latest.clear();
        step(&mut self.latest)
    }

    /// The events of the latest step.
    pub(super) fn latest_events(&self) -> &[Event<Node>] {
        &self.latest
    }

    /// The notes of the latest step.
    pub(super) fn latest_notes(&self) -> impl Iterator<Item = &Note> {
        self.latest_events().iter().filter_map(|event| {
            if let Event::Note { note, .. } = event { Some(note) } else { None }
        })
    }

    /// Records the latest step, to which the new events belong.
    pub(super) fn push(&mut self, step: u64, at: Micros, extras: Option<Box<StepExtras>>) {
        let last = self.chunks.last_mut().expect("there is always a chunk");
        last.steps.push(LoggedStep { step, at, first: last.events.len(), extras });
        last.event_count += self.latest.len();
        for event in &self.latest {
            match event {
                Event::Note { node, note } => {
                    last.events.push(StoredEvent::Note(*node, note.clone()));
                }
                Event::Lost { packet, reason } => {
                    last.events.push(StoredEvent::Lost(*packet, *reason));
                }
                Event::Sent(_)
                | Event::Wrote { .. }
                | Event::Synced { .. }
                | Event::TimerSet { .. }
                | Event::TimerCancelled { .. }
                | Event::Output { .. }
                | Event::Started(_)
                | Event::Stopped(_) => {}
            }
        }
    }

    /// Starts a new chunk if the last one is full. Returns the first step that is still kept, if
    /// steps were dropped.
    pub(super) fn evict(&mut self) -> Option<u64> {
        if self.last().event_count < Self::EVENTS_MAX {
            return None;
        }
        let mut oldest: Vec<Chunk> = self.chunks.drain(..self.chunks.len() - 1).collect();
        let has_evicted = oldest.iter().any(|chunk| !chunk.steps.is_empty());
        let mut chunk = oldest.pop().unwrap_or_default();
        chunk.clear();
        self.chunks.push(chunk);
        self.chunks[0].steps.first().filter(|_| has_evicted).map(|logged| logged.step)
    }

    pub(super) fn clear(&mut self) {
        self.chunks.truncate(1);
        self.last().clear();
        self.latest.clear();
    }

    /// Joins the events up to `step` with those of `newer` after it.
    pub(super) fn join(mut self, step: u64, mut newer: Self) -> Self {
        self.chunks.iter_mut().for_each(|chunk| chunk.keep_until(step));
        newer.chunks.iter_mut().for_each(|chunk| chunk.keep_after(step));
        self.chunks.append(&mut newer.chunks);
        self
    }

    /// All events, newest first.
    pub(super) fn newest_first(&self) -> impl Iterator<Item = LoggedEvent<'_>> {
        self.chunks.iter().rev().flat_map(Chunk::newest_first)
    }

    /// The notes of this step.
    pub(super) fn notes_of(&self, step: u64) -> impl Iterator<Item = (NodeId, &Note)> {
        let logged =
            self.chunks.iter().filter_map(move |chunk| Some(chunk.events_of(chunk.find(step)?)));
        logged.flatten().filter_map(|event| {
            if let EventKind::Note(node, note) = event.kind { Some((node, note)) } else { None }
        })
    }
}

impl Chunk {
    fn clear(&mut self) {
        self.steps.clear();
        self.events.clear();
        self.event_count = 0;
    }

    fn newest_first(&self) -> impl Iterator<Item = LoggedEvent<'_>> {
        (0..self.steps.len()).rev().flat_map(|index| self.events_of(index).rev())
    }

    /// The index of this step, if it is here.
    fn find(&self, step: u64) -> Option<usize> {
        self.steps.binary_search_by_key(&step, |logged| logged.step).ok()
    }

    fn keep_until(&mut self, step: u64) {
        let end = self.steps.partition_point(|logged| logged.step <= step);
        if let Some(logged) = self.steps.get(end) {
            self.events.truncate(logged.first);
        }
        self.steps.truncate(end);
    }

    fn keep_after(&mut self, step: u64) {
        let from = self.steps.partition_point(|logged| logged.step <= step);
        let removed = self.steps.get(from).map_or(self.events.len(), |logged| logged.first);
        self.events.drain(..removed);
        self.steps.drain(..from);
        self.steps.iter_mut().for_each(|logged| logged.first -= removed);
    }

    /// The events of the step at this index, in order.
    fn events_of(&self, index: usize) -> impl DoubleEndedIterator<Item = LoggedEvent<'_>> {
        let logged = &self.steps[index];
        let end = self.steps.get(index + 1).map_or(self.events.len(), |next| next.first);
        let extras = logged.extras.as_deref();
        let action = extras.and_then(|extras| extras.action.as_ref()).map(EventKind::Action);
        let ignored = extras.and_then(|extras| extras.ignored.as_ref()).map(EventKind::Ignored);
        let violation =
            extras.and_then(|extras| extras.violation.as_ref()).map(EventKind::Violation);
        let events = self.events[logged.first..end].iter().map(|event| match event {
            StoredEvent::Note(node, note) => EventKind::Note(*node, note),
            StoredEvent::Lost(packet, reason) => EventKind::Lost(*packet, *reason),
        });
        let kinds = action.into_iter().chain(events).chain(ignored).chain(violation);
        kinds.map(|kind| LoggedEvent { step: logged.step, at: logged.at, kind })
    }
}
