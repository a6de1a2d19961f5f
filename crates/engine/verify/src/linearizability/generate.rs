//! Generates random histories to test and measure the checker. Processes work on one store, and
//! each operation takes effect at one instant between its invocation and its completion. So a
//! history is linearizable, unless some of its responses are falsified.

use std::collections::BTreeMap;

use super::history::{Completion, History, Key, Operation, Process, Value};
use super::model::Model;
use crate::rng::Rng;

/// The parameters of a random history.
#[derive(Clone, Copy, Debug)]
pub struct HistoryShape {
    /// The model.
    pub model: Model,
    /// The number of operations.
    pub calls: u64,
    /// The number of keys.
    pub keys: u64,
    /// The maximum number of concurrent operations.
    pub concurrency: u64,
    /// The number of different values.
    pub values: u64,
    /// The per-mille probability that an operation completes as [`Completion::Info`], at each step of
    /// its process.
    pub info_permille: u64,
    /// The per-mille rate of falsified responses.
    pub wrong_permille: u64,
}

struct Worker {
    process: Process,
    call: Option<PendingCall>,
}

struct PendingCall {
    key: u64,
    operation: Operation,
    /// The result, once it took effect.
    result: Option<Completion>,
}

struct Generator<'a> {
    rng: &'a mut Rng,
    shape: HistoryShape,
    history: History,
    store: BTreeMap<u64, Value>,
    workers: Vec<Worker>,
    invoked: u64,
}

/// Generates a history.
pub fn generate(rng: &mut Rng, shape: HistoryShape) -> History {
    let worker = |number| Worker { process: Process(number), call: None };
    let workers = (0..shape.concurrency).map(worker).collect();
    let history = History::new(shape.model);
    let mut generator =
        Generator { rng, shape, history, store: BTreeMap::new(), workers, invoked: 0 };
    // The number of steps is limited, since a lock that is never released blocks all other
    // processes.
    for _ in 0..shape.calls * 16 {
        generator.step();
    }
    generator.history
}

impl Generator<'_> {
    fn step(&mut self) {
        let nth = self.rng.below(self.shape.concurrency);
        let mut worker =
            self.workers.remove(usize::try_from(nth).expect("the concurrency is small"));
        match worker.call.take() {
            None if self.invoked < self.shape.calls => {
                worker.call = Some(self.invoke(worker.process));
            }
            None => {}
            Some(call) => self.work(&mut worker, call),
        }
        self.workers.push(worker);
    }

    fn invoke(&mut self, process: Process) -> PendingCall {
        self.invoked += 1;
        let key = self.rng.below(self.shape.keys);
        let operation = self.operation();
        let name = Key(Value::Text(format!("k{key}")));
        self.history.invoke(process, name, operation.clone()).expect("the process is idle");
        PendingCall { key, operation, result: None }
    }

    fn work(&mut self, worker: &mut Worker, mut call: PendingCall) {
        let is_lost = self.rng.permille(self.shape.info_permille);
        let result = if is_lost { Some(Completion::Info) } else { call.result.take() };
        let Some(completion) = result else {
            call.result = self.take_effect(&call);
            worker.call = Some(call);
            return;
        };
        self.history
            .complete(worker.process, completion)
            .expect("the process has an open operation");
        if is_lost {
            worker.process.0 += self.shape.concurrency;
        }
    }

    /// Lets an operation take effect. Returns `None` if it waits for a lock.
    fn take_effect(&mut self, call: &PendingCall) -> Option<Completion> {
        let is_wrong = self.rng.permille(self.shape.wrong_permille);
        let any = self.value();
        let value = self.store.entry(call.key).or_insert(Value::Null);
        match &call.operation {
            Operation::Read if is_wrong => return Some(Completion::Ok(Some(any))),
            Operation::Read => return Some(Completion::Ok(Some(value.clone()))),
            Operation::CompareAndSet { from, .. } if from != value && !is_wrong => {
                return Some(Completion::Fail);
            }
            Operation::Acquire if *value != Value::Null && !is_wrong => return None,
            Operation::Release if *value == Value::Null && !is_wrong => {
                return Some(Completion::Fail);
            }
            Operation::Write(to) | Operation::CompareAndSet { to, .. } => *value = to.clone(),
            Operation::Append(suffix) => {
                *value = Value::Text(format!("{}{}", value.text(), suffix.text()));
            }
            Operation::Acquire => *value = Value::from("held"),
            Operation::Release => *value = Value::Null,
        }
        Some(Completion::Ok(None))
    }

    fn operation(&mut self) -> Operation {
        let (value, other) = (self.value(), self.value());
        match (self.shape.model, self.rng.below(10)) {
            (Model::Mutex, 0..5) => Operation::Acquire,
            (Model::Mutex, _) => Operation::Release,
            (Model::Register | Model::Kv, 0..4) => Operation::Read,
            (Model::Register | Model::Kv, 4..6) => {
                Operation::CompareAndSet { from: value, to: other }
            }
            (Model::Kv, 6..8) => Operation::Append(value),
            (Model::Register | Model::Kv, _) => Operation::Write(value),
        }
    }

    fn value(&mut self) -> Value {
        let number = self.rng.below(self.shape.values);
        let letter = u8::try_from(number).ok().and_then(|number| number.checked_add(b'a'));
        Value::Text(char::from(letter.unwrap_or(b'z')).to_string())
    }
}
