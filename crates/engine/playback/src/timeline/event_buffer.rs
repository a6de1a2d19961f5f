//! A buffer of recent events, from which the event log is rendered.
//!
//! Only losses and notes (a node's reports of its decisions) outlast their step, so that the memory
//! of the other events is reused while it is still in the processor's cache.

use protocol::{Micros, NodeId};
use run_format::Expect;
use sim::{Choice, Event, LossReason, PacketId, Sentence, Step, sentence};
use system_api::{Cluster, Node, Note};
use verify::Run;
use view_model::MarkKind;

use crate::observe::marks::{action_mark, step_mark};
use crate::wording::ignored;

/// The events of the last steps, in chunks. The oldest chunk is evicted whole, and its memory reused.
///
/// Invariant: step numbers increase, also across chunks. Within a chunk, `first` never decreases.
/// There is at least one chunk.
pub(crate) struct EventBuffer {
    chunks: Vec<Chunk>,
    start: u64,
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
struct StepExtras {
    /// The action of the user or the script, if any.
    action: Option<Choice<Node>>,
    /// Why the node ignored that choice, if it did and no meaningful note explains it.
    ignored: Option<Sentence>,
    /// The violation, if any.
    violation: Option<Sentence>,
}

/// An event for the event log.
pub(crate) struct LoggedEvent<'a> {
    pub(crate) step: u64,
    pub(crate) at: Micros,
    pub(crate) kind: EventKind<'a>,
}

pub(crate) enum EventKind<'a> {
    Note(NodeId, &'a Note),
    Action(&'a Choice<Node>),
    Ignored(&'a Sentence),
    Lost(PacketId, LossReason),
    Violation(&'a Sentence),
}

impl EventBuffer {
    /// A chunk is full after this many events. The chunks before it are then evicted.
    /// Playing their steps again restores them.
    const EVENTS_MAX: usize = 16_000;

    /// An empty buffer for the steps after this one.
    pub(super) fn after(start: u64) -> Self {
        Self { chunks: vec![Chunk::default()], start }
    }

    /// The events of all steps after this one are kept.
    pub(crate) const fn start(&self) -> u64 {
        self.start
    }

    fn last(&mut self) -> &mut Chunk {
        self.chunks.last_mut().expect("there is always a chunk")
    }

    /// Adds the step that the run has just made, and returns its most important mark.
    pub(super) fn record(
        &mut self,
        run: &Run<Cluster>,
        step: &Step<Node>,
        events: &[Event<Node>],
        expect: Option<&Expect>,
    ) -> Option<MarkKind> {
        let world = run.world();
        let mut mark = step_mark(world.config().system, &step.choice, events);
        // Of several violations, report the expected one, or else the system's first.
        let is_expected = |name| matches!(expect, Some(Expect::Violates(it)) if it == name);
        let violations = run.violations().iter().filter(|it| it.step == world.steps());
        let violation = violations.min_by_key(|it| !is_expected(it.invariant.name)).map(|it| {
            mark = Some(MarkKind::Violation);
            sentence!(world, "{}: {}", it.invariant.name, it.message)
        });
        let action = action_mark(&step.choice).map(|_| step.choice.clone());
        let ignored = ignored::sentence(run, &step.choice);
        let has_extras = action.is_some() || ignored.is_some() || violation.is_some();
        let extras = has_extras.then(|| Box::new(StepExtras { action, ignored, violation }));
        self.evict();
        self.push(world.steps(), step.at, events, extras);
        mark
    }

    fn push(
        &mut self,
        step: u64,
        at: Micros,
        events: &[Event<Node>],
        extras: Option<Box<StepExtras>>,
    ) {
        let last = self.last();
        last.steps.push(LoggedStep { step, at, first: last.events.len(), extras });
        last.event_count += events.len();
        for event in events {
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

    /// Starts a new chunk if the last one is full, and drops those before that.
    fn evict(&mut self) {
        if self.last().event_count < Self::EVENTS_MAX {
            return;
        }
        let mut oldest: Vec<Chunk> = self.chunks.drain(..self.chunks.len() - 1).collect();
        let has_evicted = oldest.iter().any(|chunk| !chunk.steps.is_empty());
        let mut chunk = oldest.pop().unwrap_or_default();
        chunk.clear();
        self.chunks.push(chunk);
        if let Some(first) = self.chunks[0].steps.first().filter(|_| has_evicted) {
            self.start = first.step;
        }
    }

    /// Empties the buffer for the steps after this one, and keeps its memory.
    pub(super) fn restart_after(&mut self, start: u64) {
        self.chunks.truncate(1);
        self.last().clear();
        self.start = start;
    }

    /// Takes the events up to `step` from another buffer.
    pub(super) fn prepend(&mut self, mut older: Self, step: u64) {
        older.chunks.iter_mut().for_each(|chunk| chunk.keep_until(step));
        self.chunks.iter_mut().for_each(|chunk| chunk.keep_after(step));
        older.chunks.append(&mut self.chunks);
        *self = older;
    }

    /// All events, newest first.
    pub(crate) fn newest_first(&self) -> impl Iterator<Item = LoggedEvent<'_>> {
        self.chunks.iter().rev().flat_map(Chunk::newest_first)
    }

    /// The notes of this step.
    pub(crate) fn notes_of(&self, step: u64) -> impl Iterator<Item = (NodeId, &Note)> {
        self.events_of(step).filter_map(|event| {
            let EventKind::Note(node, note) = event.kind else { return None };
            Some((node, note))
        })
    }

    /// Whether this step has lost this message, as one does that ends at a cut link.
    pub(crate) fn has_lost(&self, step: u64, packet: PacketId) -> bool {
        self.events_of(step)
            .any(|event| matches!(event.kind, EventKind::Lost(lost, _) if lost == packet))
    }

    /// Whether this step has a note, a loss, an action or a violation.
    pub(crate) fn has_events(&self, step: u64) -> bool {
        self.events_of(step).next().is_some()
    }

    fn events_of(&self, step: u64) -> impl Iterator<Item = LoggedEvent<'_>> {
        self.chunks
            .iter()
            .filter_map(move |chunk| Some(chunk.events_of(chunk.find(step)?)))
            .flatten()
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
