//! Linearizability: each operation takes effect at one point between its invocation and its response
//! (Herlihy and Wing 1990).
//!
//! Writes are linearized in slot order, so only the linearization point of each read must be found.
//! Each read gets the earliest possible one, which constrains later operations least.
//!
//! If a bug chooses a second value for a slot, that value is linearized next. Clients may not
//! notice, and then their history is still linearizable.

use kv_store::{Answer, Operation, Request, Serial, ShortString};
use multipaxos::{Config, Slot, State, Value};
use protocol::{NodeId, SortedMap};
use rpds::RedBlackTreeMap;

/// The clients' requests and replies.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Clients {
    /// The result of all chosen values in order.
    state: State,
    /// The last operation of each client.
    last_request: SortedMap<NodeId, Request>,
    /// The pending operations. Each is linearized after this slot, or right after it if it reads.
    pending: SortedMap<NodeId, Slot>,
    /// The last request of each client that a slot holds, with the first such slot and the answer.
    executed: SortedMap<NodeId, (Serial, Slot, Answer)>,
    /// The linearization point of the latest completed operation.
    latest: Slot,
    /// The values of each key, by the slot since which the key has them.
    values: RedBlackTreeMap<(ShortString, Slot), Option<ShortString>>,
}

impl Clients {
    pub(super) fn invoke(&mut self, request: &Request) {
        self.last_request.insert(request.client, request.clone());
        self.pending.insert(request.client, self.latest);
    }

    pub(super) fn give_up(&mut self, client: NodeId) {
        self.pending.remove(client);
    }

    /// Whether a client sent this request. It may have sent later ones since.
    pub(super) fn has_invoked(&self, request: &Request) -> bool {
        let matches = |last: &Request| {
            request.serial < last.serial
                || (request.serial, request.operation) == (last.serial, last.operation)
        };
        request.operation == Operation::Register
            || self.last_request.get(request.client).is_some_and(matches)
    }

    /// The first slot that holds this request, unless its client has had a later one executed.
    pub(super) fn first_slot(&self, request: &Request) -> Option<Slot> {
        let (serial, slot, _) = self.executed.get(request.client)?;
        (*serial == request.serial).then_some(*slot)
    }

    /// Executes the next chosen value.
    pub(super) fn execute(&mut self, value: &Value, config: &Config) {
        self.state.execute(value, config);
        let (Value::Request(request), state) = (value, &self.state) else { return };
        let last = self.executed.get(request.client).map(|(serial, ..)| *serial);
        let Some(answer) = state.cached_answer(request).filter(|_| last < Some(request.serial))
        else {
            return;
        };
        let slot = state.executed();
        self.executed.insert(request.client, (request.serial, slot, answer));
        if let Some(key) = request.operation.key()
            && self.value(key, slot) != state.machine().read(key)
        {
            self.values.insert_mut((key, slot), state.machine().read(key));
            self.forget(key);
        }
    }

    /// The value of a key after a slot.
    fn value(&self, key: ShortString, after: Slot) -> Option<ShortString> {
        self.values.range((key, Slot(0))..=(key, after)).next_back().and_then(|(_, value)| *value)
    }

    /// Records a reply. Returns its description if it is not linearizable.
    pub(super) fn answer(
        &mut self,
        client: NodeId,
        serial: Serial,
        answer: Answer,
    ) -> Option<String> {
        let after = self.pending.remove(client)?;
        let request =
            self.last_request.get(client).filter(|request| request.serial == serial)?.clone();
        let point = match (request.operation, answer) {
            (Operation::Get { key }, Answer::Value(value)) => self.read_point(after, key, value),
            _ => self.executed.get(client).and_then(|(last, slot, recorded)| {
                ((*last, *recorded) == (serial, answer) && after < *slot).then_some(*slot)
            }),
        };
        let Some(point) = point else { return Some(answer.describe(request.operation)) };
        self.latest = self.latest.max(point);
        None
    }

    /// The first slot, starting at `from`, after which a key has this value.
    fn read_point(&self, from: Slot, key: ShortString, value: Option<ShortString>) -> Option<Slot> {
        if self.value(key, from) == value {
            return Some(from);
        }
        let mut later = self.values.range((key, from.next())..=(key, Slot(u64::MAX)));
        later.find(|(_, later)| **later == value).map(|((_, slot), _)| *slot)
    }

    /// Forgets the values of a key that no pending or later read can return.
    fn forget(&mut self, key: ShortString) {
        let from = self.pending.values().copied().min().unwrap_or(self.latest);
        let replaced = self.values.range((key, Slot(0))..=(key, from)).rev().skip(1);
        for point in replaced.map(|(point, _)| *point).collect::<Vec<_>>() {
            self.values.remove_mut(&point);
        }
    }
}
