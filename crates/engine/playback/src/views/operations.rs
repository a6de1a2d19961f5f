//! The clients' history up to the playhead, and the checker's verdict on it. It comes from a replay,
//! so normal play pays nothing for it.

use std::rc::Rc;

use scene::ActorId;
use sim::executing_node;
use system_api::Cluster;
use verify::linearizability::{
    Call, CallId, Completion, History, HistoryRecorder, Operation, StateLimit, Value, Verdict,
    check, linearization,
};
use view_model::{ClientOperation, OperationEnd, Operations, Ordering};

use crate::observe::replay::Replay;
use crate::observe::request::value_text;
use crate::timeline::Timeline;

/// A verdict needs the history from its start, and has to be found within a frame or two. So it
/// ends at the first of these limits.
const OPERATIONS_MAX: usize = 300;
const STEPS_MAX: u64 = 20_000;
const STATES: StateLimit = StateLimit(10_000);

/// The operations that were asked for last. They are valid until the run is edited.
#[derive(Default)]
pub(crate) struct OperationLog(Option<Box<Recording>>);

struct Recording {
    replay: Replay,
    recorder: HistoryRecorder,
    /// The client of each operation.
    clients: Vec<ActorId>,
    /// The number of invocations and completions for which `operations` was made.
    events: usize,
    operations: Rc<Operations>,
}

impl OperationLog {
    /// The operations in this many steps, which have been played.
    pub(crate) fn get(&mut self, timeline: &Timeline, steps: u64) -> Rc<Operations> {
        self.0.take_if(|it| steps < it.replay.world().steps());
        let recording = self.0.get_or_insert_with(|| Box::new(Recording::new(timeline)));
        while recording.replay.world().steps() < steps && !recording.is_full() {
            recording.step();
        }
        let events = recording.recorder.history().events().count();
        let is_cut_off = recording.replay.world().steps() < steps;
        if std::mem::replace(&mut recording.events, events) != events
            || is_cut_off != recording.operations.cut_off_us.is_some()
        {
            let cut_off_us = is_cut_off.then(|| recording.replay.world().now().0);
            recording.operations = Rc::new(Operations { cut_off_us, ..recording.operations() });
        }
        Rc::clone(&recording.operations)
    }
}

impl Recording {
    fn new(timeline: &Timeline) -> Self {
        let replay = timeline.replay_before(0);
        let recorder = HistoryRecorder::new::<Cluster>(replay.world().config());
        Self { replay, recorder, clients: Vec::new(), events: 0, operations: Rc::default() }
    }

    const fn is_full(&self) -> bool {
        OPERATIONS_MAX <= self.clients.len() || STEPS_MAX <= self.replay.world().steps()
    }

    fn step(&mut self) {
        self.replay.step().expect("the steps of the history can be replayed");
        self.recorder.observe::<Cluster>(self.replay.world(), self.replay.events());
        if let Some(node) = executing_node(self.replay.events()) {
            self.clients.resize(self.recorder.history().calls().len(), node.0);
        }
    }

    fn operations(&self) -> Operations {
        let (history, time_us) = (self.recorder.history(), |it| self.recorder.timestamp(it).at.0);
        let operation = |(call, client): (&Call, &ActorId)| ClientOperation {
            client: *client,
            label: label(call),
            from_us: time_us(call.invoked),
            end: call.completion.as_ref().map(|(at, completion)| (time_us(*at), end(completion))),
        };
        let all = history.calls().iter().zip(&self.clients).map(operation).collect();
        Operations { all, ordering: ordering(history), cut_off_us: None }
    }
}

const fn end(completion: &Completion) -> OperationEnd {
    match completion {
        Completion::Ok(_) => OperationEnd::Succeeded,
        Completion::Fail => OperationEnd::Failed,
        Completion::Info => OperationEnd::Unknown,
    }
}

fn label(call: &Call) -> String {
    let key = value_text(&call.key.0);
    match (&call.operation, value_after(call)) {
        (Operation::Read, Some(value)) => format!("read {key} → {}", value_text(value)),
        (Operation::Read, None) => format!("read {key}"),
        (Operation::Write(value), _) => format!("write {key} = {}", value_text(value)),
        (Operation::CompareAndSet { from, to }, _) => {
            format!("cas {key}: {} → {}", value_text(from), value_text(to))
        }
        (Operation::Append(value), _) => format!("append {value} to {key}"),
        (Operation::Acquire, _) => format!("acquire {key}"),
        (Operation::Release, _) => format!("release {key}"),
    }
}

/// The value that the key had right after an operation, if its success shows that.
const fn value_after(call: &Call) -> Option<&Value> {
    let Some((_, Completion::Ok(read))) = &call.completion else { return None };
    match &call.operation {
        Operation::Read => read.as_ref(),
        Operation::Write(value) | Operation::CompareAndSet { to: value, .. } => Some(value),
        Operation::Append(_) | Operation::Acquire | Operation::Release => None,
    }
}

fn ordering(history: &History) -> Ordering {
    let index = |id: CallId| id.0 as usize;
    if let Some(orders) = linearization(history, STATES) {
        return Ordering::Linearizable(
            orders.into_iter().map(|it| it.into_iter().map(index).collect()).collect(),
        );
    }
    let Verdict::NotLinearizable(id) = check(history, STATES) else { return Ordering::Unknown };
    let culprit = history.call(id);
    let found = if let Operation::CompareAndSet { from, .. } = &culprit.operation {
        Some(from)
    } else {
        value_after(culprit)
    };
    let ended = |call: &Call| call.completion.as_ref().map(|(at, _)| *at);
    let contradicts = |call: &Call| {
        call.key == culprit.key
            && ended(call).is_some_and(|at| at < culprit.invoked)
            && value_after(call).is_some_and(|value| Some(value) != found)
    };
    let earlier = history.calls().iter().enumerate().filter(|(_, call)| contradicts(call));
    Ordering::Conflict {
        culprit: index(id),
        earlier: earlier.max_by_key(|(_, call)| ended(call)).map(|(index, _)| index),
    }
}
