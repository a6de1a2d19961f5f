//! Checks the client history for linearizability when a run is over.

use sim::World;

use super::{FuzzFailure, Fuzzable, LINEARIZABILITY};
use crate::linearizability::{HistoryRecorder, StateLimit, Timestamp, Verdict, check};

/// Checks the history, if the system guarantees linearizability with these settings.
pub(super) fn check_linearizability<S: Fuzzable>(
    world: &World<S>,
    recorder: &HistoryRecorder,
) -> Option<FuzzFailure> {
    S::guarantees_linearizability(world.config())
        .then(|| check_history(recorder, StateLimit::DEFAULT))?
}

/// Returns a violation if the history is not linearizable, or cannot be decided within the limit.
fn check_history(recorder: &HistoryRecorder, limit: StateLimit) -> Option<FuzzFailure> {
    let history = recorder.history();
    let (position, message) = match check(history, limit) {
        Verdict::Linearizable => return None,
        Verdict::NotLinearizable(id) => {
            let call = history.call(id);
            let position = call.completion.as_ref().map_or(call.invoked, |(end, _)| *end);
            let reason = format!("no valid order explains {}", history.describe(id));
            (position, format!("The history is not linearizable: {reason}"))
        }
        Verdict::Unknown => {
            let last = history.calls().last().expect("an empty history is linearizable");
            (last.invoked, "The linearizability check exceeded its state limit".to_owned())
        }
    };
    let Timestamp { at, step } = recorder.timestamp(position);
    Some(FuzzFailure::new(LINEARIZABILITY, message, at, step))
}

#[cfg(test)]
mod tests {
    use protocol::{Micros, NodeId};

    use super::*;
    use crate::linearizability::{Completion, HistoryEvent, Key, Model, Operation, Process, Value};

    /// A recorder of three clients, with one event per step.
    fn recorder_with(events: &[(u8, HistoryEvent)]) -> HistoryRecorder {
        let mut recorder = HistoryRecorder::of(Model::Register, 3);
        for (step, (client, event)) in (1..).zip(events) {
            let timestamp = Timestamp { at: Micros(step * 10), step };
            recorder.record(Process(u64::from(*client)), NodeId(*client), event.clone(), timestamp);
        }
        recorder
    }

    fn invoke(operation: Operation) -> HistoryEvent {
        HistoryEvent::Invoke(Key(Value::Null), operation)
    }

    #[test]
    fn reports_time_of_stale_read() {
        let events = |value: Value| {
            [
                (0, invoke(Operation::Write(Value::from(1)))),
                (0, HistoryEvent::Complete(Completion::Ok(None))),
                (1, invoke(Operation::Read)),
                (1, HistoryEvent::Complete(Completion::Ok(Some(value)))),
                (2, invoke(Operation::Read)),
            ]
        };
        let check = |value| check_history(&recorder_with(&events(value)), StateLimit::DEFAULT);
        assert_eq!(check(Value::from(1)), None);
        let message = "The history is not linearizable: no valid order explains read returned null";
        let failure = FuzzFailure::new(LINEARIZABILITY, message, Micros(40), 4);
        assert_eq!(check(Value::Null), Some(failure));
    }

    #[test]
    fn undecided_history_is_a_violation() {
        let writes = (0..30)
            .map(|client| (client, invoke(Operation::Write(Value::from(i64::from(client))))));
        let completions =
            (0..30).map(|client| (client, HistoryEvent::Complete(Completion::Ok(None))));
        let impossible_read = [
            (31, invoke(Operation::Read)),
            (31, HistoryEvent::Complete(Completion::Ok(Some(Value::from(99))))),
        ];
        let events: Vec<(u8, HistoryEvent)> =
            writes.chain(completions).chain(impossible_read).collect();
        let failure = check_history(&recorder_with(&events), StateLimit(1_000))
            .expect("the state limit is exceeded");
        assert_eq!((failure.invariant, failure.step), (LINEARIZABILITY, 61));
        assert!(failure.message.starts_with("The linearizability check exceeded"), "{failure:?}");
    }
}
