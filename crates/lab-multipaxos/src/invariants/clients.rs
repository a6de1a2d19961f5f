//! Linearizability: each operation takes effect at one point between its invocation and its response
//! (Herlihy and Wing 1990).
//!
//! Writes take place in the order of their slots, so only the place of each read is open. Each gets
//! the earliest one that fits, which leaves the most room for those that follow.

use multipaxos::{Config, Slot, State};
use protocol::{NodeId, SortedMap};
use store::{Answer, How, Operation, Request, Serial, Word};

/// The clients' requests and replies.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Clients {
    /// The last operation of each client.
    asked: SortedMap<NodeId, Request>,
    /// The open operations: each takes place after this slot, or right after it if it reads.
    open: SortedMap<NodeId, Slot>,
    /// The last request of each client that a slot holds, with the first such slot and the answer.
    executed: SortedMap<NodeId, (Serial, Slot, Answer)>,
    /// The place of the latest operation that was answered.
    latest: Slot,
    /// The values of keys, each with the slot since which the key has it.
    values: Vec<(Slot, Word, Option<Word>)>,
}

impl Clients {
    pub(super) fn invoke(&mut self, request: &Request) {
        self.asked.insert(request.client, request.clone());
        self.open.insert(request.client, self.latest);
    }

    pub(super) fn give_up(&mut self, client: NodeId) {
        self.open.remove(client);
    }

    /// Did a client ask for this? It may have asked for something else since.
    pub(super) fn has_invoked(&self, request: &Request) -> bool {
        let is_it = |last: &Request| {
            request.serial < last.serial
                || (request.serial, request.operation) == (last.serial, last.operation)
        };
        request.operation == Operation::Register
            || self.asked.get(request.client).is_some_and(is_it)
    }

    /// The first slot that holds this request, unless its client has had a later one executed.
    pub(super) fn first_slot(&self, request: &Request) -> Option<Slot> {
        let (serial, slot, _) = self.executed.get(request.client)?;
        (*serial == request.serial).then_some(*slot)
    }

    /// Takes in the next slot, which holds this request. `state` is the one after it.
    pub(super) fn execute(&mut self, request: &Request, state: &State) {
        let last = self.executed.get(request.client).map(|(serial, ..)| *serial);
        let Some(answer) = state.answer_to(request).filter(|_| last < Some(request.serial)) else {
            return;
        };
        let slot = state.executed();
        self.executed.insert(request.client, (request.serial, slot, answer));
        if let Some(key) = request.operation.key()
            && self.value(key, slot) != state.machine().read(key)
        {
            self.values.push((slot, key, state.machine().read(key)));
        }
    }

    /// The value of a key after a slot.
    fn value(&self, key: Word, after: Slot) -> Option<Word> {
        let known = |(slot, of, _): &&(Slot, Word, _)| *of == key && *slot <= after;
        self.values.iter().rev().find(known).and_then(|(.., value)| *value)
    }

    /// Records a reply. Returns its description if it is not linearizable.
    pub(super) fn answer(
        &mut self,
        client: NodeId,
        serial: Serial,
        answer: Answer,
        config: &Config,
    ) -> Option<String> {
        let after = self.open.remove(client)?;
        let request = self.asked.get(client).filter(|request| request.serial == serial)?.clone();
        let place = match (request.operation, answer) {
            (Operation::Get { .. }, _) if config.workload.reads == How::Local => return None,
            (Operation::Get { key }, Answer::Value(value)) => self.read_place(after, key, value),
            _ => self.executed.get(client).and_then(|(last, slot, given)| {
                ((*last, *given) == (serial, answer) && after < *slot).then_some(*slot)
            }),
        };
        let Some(place) = place else { return Some(answer.describe(request.operation)) };
        self.latest = self.latest.max(place);
        self.forget();
        None
    }

    /// The first moment from a slot on at which a key has this value.
    fn read_place(&self, from: Slot, key: Word, value: Option<Word>) -> Option<Slot> {
        if self.value(key, from) == value {
            return Some(from);
        }
        let later = self.values.iter().filter(|(slot, of, _)| from < *slot && *of == key);
        { later }.find(|(.., later)| *later == value).map(|(slot, ..)| *slot)
    }

    /// Forgets values that no open or later read can return.
    fn forget(&mut self) {
        let from = self.open.values().copied().min().unwrap_or(self.latest);
        let old = self.values.iter().take_while(|(slot, ..)| *slot <= from).count();
        let old: Vec<_> = self.values.drain(..old).collect();
        let is_last = |at: usize| old[at + 1..].iter().all(|(_, key, _)| *key != old[at].1);
        let kept = (0..old.len()).filter(|at| is_last(*at)).map(|at| old[at]);
        self.values.splice(..0, kept.collect::<Vec<_>>());
    }
}
