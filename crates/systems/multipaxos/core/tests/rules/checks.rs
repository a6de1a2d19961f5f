//! Checks agreement, execution order and linearizability on the outputs of a test run.

use std::collections::BTreeMap;

use kv_store::{Answer, ClientOutput, Machine, Operation, Request, Serial, ShortString};
use protocol::NodeId;
use synod_multipaxos::{Output, Slot, Value};

use crate::net::Net;

/// Finds a violated property.
pub(crate) fn violation(net: &Net) -> Option<String> {
    let chosen = match chosen(net) {
        Ok(chosen) => chosen,
        Err(slot) => return Some(format!("slot {} has two values", slot.0)),
    };
    out_of_order(net, &chosen).or_else(|| History::new(net, &chosen).violation())
}

/// What is chosen for each slot, or a slot with two values.
pub(crate) fn chosen(net: &Net) -> Result<BTreeMap<Slot, Value>, Slot> {
    let mut chosen: BTreeMap<Slot, Value> = BTreeMap::new();
    for (.., output) in &net.outputs {
        if let Output::Chosen { slot, value } = output
            && chosen.insert(*slot, value.clone()).is_some_and(|before| before != *value)
        {
            return Err(*slot);
        }
    }
    Ok(chosen)
}

/// Finds a server that skips a slot or executes a value that is not chosen. After a restart, a
/// server continues from its checkpoint.
fn out_of_order(net: &Net, chosen: &BTreeMap<Slot, Value>) -> Option<String> {
    let mut last: BTreeMap<NodeId, Slot> = BTreeMap::new();
    for (_, node, output) in &net.outputs {
        match output {
            Output::Executed { slot, value } => {
                let before = last.insert(*node, *slot).unwrap_or_default();
                if before.next() < *slot || chosen.get(slot) != Some(value) {
                    return Some(format!("{node:?} executes slot {} after {}", slot.0, before.0));
                }
            }
            Output::Installed { slot } => {
                last.insert(*node, *slot);
            }
            Output::Chosen { .. } | Output::Client(_) => {}
        }
    }
    None
}

type Id = (NodeId, Serial);

/// The clients' history, and the sequence of writes that all servers execute. A read may be
/// linearised after any slot.
struct History {
    /// When each operation was invoked and completed, as an index into the outputs.
    invoked: Vec<(usize, Id, Request)>,
    completed: BTreeMap<Id, (usize, Answer)>,
    /// For each write, its slot and its result.
    written: BTreeMap<Id, (u64, Answer)>,
    /// The contents after each slot from 0 on.
    states: Vec<Machine>,
}

impl History {
    fn new(net: &Net, chosen: &BTreeMap<Slot, Value>) -> Self {
        let (mut invoked, mut completed) = (Vec::new(), BTreeMap::new());
        for (at, (_, node, output)) in net.outputs.iter().enumerate() {
            match output {
                Output::Client(ClientOutput::Invoked(request)) => {
                    invoked.push((at, (*node, request.serial), request.clone()));
                }
                Output::Client(ClientOutput::Answered { serial, answer }) => {
                    completed.insert((*node, *serial), (at, *answer));
                }
                // A duplicated message can still be executed, though every attempt was refused.
                _ => {}
            }
        }
        let (mut written, mut states) = (BTreeMap::new(), vec![Machine::default()]);
        let mut last: BTreeMap<NodeId, Serial> = BTreeMap::new();
        for (slot, value) in (1..).map(Slot).map_while(|slot| Some((slot, chosen.get(&slot)?))) {
            let mut machine = states.last().expect("there is an initial state").clone();
            if let Value::Request(request) = value
                && last.get(&request.client).is_none_or(|last| *last < request.serial)
            {
                last.insert(request.client, request.serial);
                let answer = match request.operation {
                    Operation::Register => machine.register(slot.0),
                    operation => machine.apply(operation),
                };
                written.insert((request.client, request.serial), (slot.0, answer));
            }
            states.push(machine);
        }
        Self { invoked, completed, written, states }
    }

    /// Each operation must be linearised after all that completed before it was invoked.
    fn violation(&self) -> Option<String> {
        let mut points: BTreeMap<Id, u64> = BTreeMap::new();
        for (invoked, id, request) in &self.invoked {
            let is_before = |id: &Id| self.completed.get(id).is_some_and(|(at, _)| at < invoked);
            let before = points.iter().filter(|(id, _)| is_before(id)).map(|(_, point)| *point);
            let before = before.max().unwrap_or(0);
            let answer = self.completed.get(id).map(|(_, answer)| *answer);
            let point = match (request.operation, answer) {
                (Operation::Get { key }, Some(Answer::Value(value))) => {
                    self.read_point(before, key, value)
                }
                (Operation::Get { .. }, None) => continue,
                (_, answer) => match self.written.get(id) {
                    Some((slot, result)) => {
                        let is_consistent =
                            before < *slot && answer.is_none_or(|answer| answer == *result);
                        is_consistent.then_some(*slot)
                    }
                    None if answer.is_none() => continue,
                    None => None,
                },
            };
            let Some(point) = point else {
                return Some(format!("{} of {id:?}: {answer:?}", request.operation));
            };
            points.insert(*id, point);
        }
        None
    }

    fn read_point(&self, before: u64, key: ShortString, value: Option<ShortString>) -> Option<u64> {
        let states = (0..).zip(&self.states).skip_while(|(slot, _)| *slot < before);
        let mut matching = states.filter(|(_, machine)| machine.read(key) == value);
        matching.next().map(|(slot, _)| slot)
    }
}
