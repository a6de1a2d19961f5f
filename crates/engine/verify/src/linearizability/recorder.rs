//! Records the operations of the clients of a run as a history.

use std::collections::{BTreeMap, BTreeSet};

use protocol::{Micros, NodeId, NodeSet};
use sim::{Event, OutputOf, System, World};

use super::history::{Completion, History, Key, Operation, Position, Process};
use super::model::Model;

/// A system whose client histories can be checked.
pub trait HasHistory: System {
    /// The sequential specification of the histories.
    const MODEL: Model;

    /// Whether the system guarantees linearizability with these settings.
    fn guarantees_linearizability(config: &Self::Config) -> bool;
    /// The client nodes. A history numbers them from 0, in ascending order.
    fn clients(config: &Self::Config) -> NodeSet;
    /// The event that a client reports; `None` for an output of another kind.
    fn history_event(output: &OutputOf<Self>) -> Option<HistoryEvent>;
}

/// An event of an operation, as its client reports it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum HistoryEvent {
    /// The client invokes an operation.
    Invoke(Key, Operation),
    /// The client's operation completed.
    Complete(Completion),
    /// All servers rejected the operation. It had no effect, unless one of its messages was
    /// duplicated: a server may have accepted one copy, and rejected the other later.
    Rejected,
    /// One of the other events, for a client whose operations may overlap. The number identifies
    /// the operation.
    Concurrent(u64, Box<Self>),
}

/// Builds the history of a run from its events.
///
/// A client starts as the process with its own number. After an operation with an unknown result it
/// continues as another process, whose number is higher by the number of clients, as in Jepsen. So
/// the number of a process modulo the number of clients gives the client. An operation that
/// overlaps others of its client takes another process in the same way.
#[derive(Clone, Debug)]
pub struct HistoryRecorder {
    history: History,
    clients: u64,
    processes: BTreeMap<NodeId, Processes>,
    /// The clients that sent or were sent a duplicated message since their last invocation.
    duplicated: BTreeSet<NodeId>,
    timestamps: Vec<Timestamp>,
}

#[derive(Clone, Debug)]
struct Processes {
    /// The process of each open operation.
    busy: BTreeMap<u64, Process>,
    idle: Vec<Process>,
    /// The first process that has not been used.
    unused: Process,
}

/// The time and the step of an event.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Timestamp {
    /// The time.
    pub at: Micros,
    /// The number of steps up to then.
    pub step: u64,
}

impl HistoryRecorder {
    /// An empty recorder for a run with this configuration.
    pub fn new<S: HasHistory>(config: &S::Config) -> Self {
        Self::of(S::MODEL, S::clients(config).count())
    }

    pub(crate) const fn of(model: Model, clients: u64) -> Self {
        let history = History::new(model);
        let processes = BTreeMap::new();
        Self { history, clients, processes, duplicated: BTreeSet::new(), timestamps: Vec::new() }
    }

    /// Records the events of the last step of a world.
    pub fn observe<S: HasHistory>(&mut self, world: &World<S>, events: &[Event<S::Node>]) {
        let timestamp = Timestamp { at: world.now(), step: world.steps() };
        for event in events {
            match event {
                Event::Output { node, output } => {
                    if let Some(event) = S::history_event(output) {
                        let mut clients = S::clients(world.config()).iter();
                        let client = clients.position(|client| client == *node);
                        let first = Process(client.expect("only clients report operations") as u64);
                        self.record(first, *node, event, timestamp);
                    }
                }
                // A client that crashes forgets its request, so the result stays unknown.
                Event::Stopped(node) => {
                    let busy = self.processes.get(node).map(|it| it.busy.clone());
                    for (call, process) in busy.into_iter().flatten() {
                        let info = Box::new(HistoryEvent::Complete(Completion::Info));
                        let unknown = HistoryEvent::Concurrent(call, info);
                        self.record(process, *node, unknown, timestamp);
                    }
                }
                Event::Sent(packet) if packet.copy() > 0 => {
                    self.duplicated.extend([packet.from(), packet.to()]);
                }
                Event::Sent(_)
                | Event::Lost { .. }
                | Event::Wrote { .. }
                | Event::Synced { .. }
                | Event::TimerSet { .. }
                | Event::TimerCancelled { .. }
                | Event::Note { .. }
                | Event::Started(_) => {}
            }
        }
    }

    /// The history so far.
    pub const fn history(&self) -> &History {
        &self.history
    }

    /// The timestamp of an invocation or a completion.
    pub fn timestamp(&self, position: Position) -> Timestamp {
        self.timestamps[position.0 as usize]
    }

    /// Records an event of a client, whose first process is `first`.
    pub(crate) fn record(
        &mut self,
        first: Process,
        node: NodeId,
        event: HistoryEvent,
        timestamp: Timestamp,
    ) {
        let (call, event) =
            if let HistoryEvent::Concurrent(call, it) = event { (call, *it) } else { (0, event) };
        let new = || Processes { busy: BTreeMap::new(), idle: Vec::new(), unused: first };
        let Processes { busy, idle, unused } = self.processes.entry(node).or_insert_with(new);
        self.timestamps.push(timestamp);
        let completion = match event {
            HistoryEvent::Invoke(key, operation) => {
                self.duplicated.remove(&node);
                let next = Process(unused.0 + self.clients);
                let process = idle.pop().unwrap_or_else(|| std::mem::replace(unused, next));
                let previous = busy.insert(call, process);
                assert!(previous.is_none(), "open operations have distinct numbers");
                self.history.invoke(process, key, operation).expect("the process is idle");
                return;
            }
            HistoryEvent::Complete(completion) => completion,
            HistoryEvent::Rejected if self.duplicated.contains(&node) => Completion::Info,
            HistoryEvent::Rejected => Completion::Fail,
            HistoryEvent::Concurrent(..) => unreachable!("concurrent events are not nested"),
        };
        let process = busy.remove(&call).expect("a client completes only what it invoked");
        if completion != Completion::Info {
            idle.push(process);
        }
        self.history.complete(process, completion).expect("the completion matches the operation");
    }
}

#[cfg(test)]
mod tests {
    use super::super::history::Value;
    use super::*;

    #[test]
    fn duplicate_makes_rejection_indeterminate() {
        let (node, timestamp) = (NodeId(3), Timestamp { at: Micros(0), step: 0 });
        let mut recorder = HistoryRecorder::of(Model::Kv, 1);
        let process = Process(0);
        for (duplicated, completion) in [(true, Completion::Info), (false, Completion::Fail)] {
            let invoke = HistoryEvent::Invoke(Key(Value::Null), Operation::Read);
            recorder.record(process, node, invoke, timestamp);
            if duplicated {
                recorder.duplicated.insert(node);
            }
            recorder.record(process, node, HistoryEvent::Rejected, timestamp);
            let last = recorder.history.calls().last().expect("an operation was invoked");
            assert_eq!(last.completion.clone().map(|(_, actual)| actual), Some(completion));
        }
        let last = recorder.history.calls().last().expect("two operations were invoked");
        assert_eq!(last.process, Process(1), "an indeterminate operation retires its process");
    }

    #[test]
    fn overlapping_operations_use_separate_processes() {
        let (node, timestamp) = (NodeId(3), Timestamp { at: Micros(0), step: 0 });
        let mut recorder = HistoryRecorder::of(Model::Kv, 2);
        let invoke = HistoryEvent::Invoke(Key(Value::Null), Operation::Write(Value::Null));
        let complete = HistoryEvent::Complete(Completion::Ok(None));
        for (call, event) in [(7, &invoke), (8, &invoke), (7, &complete), (9, &invoke)] {
            let event = HistoryEvent::Concurrent(call, Box::new(event.clone()));
            recorder.record(Process(1), node, event, timestamp);
        }
        let processes: Vec<u64> = recorder.history.calls().iter().map(|it| it.process.0).collect();
        assert_eq!(processes, [1, 3, 1]);
    }
}
