//! The result of executing the slots in order: what every server has in common, and what a
//! checkpoint saves (PMMC §4.2; "Paxos Made Live" §5.5).

use kv_store::{Answer, Applied, Command, Machine, Operation, Serial};
use protocol::{NodeId, NodeSet, SortedMap};

use crate::bug::Bug;
use crate::config::Config;
use crate::slot::{Slot, Value};

/// The state after some slot. Equal slots lead to equal states.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct State {
    executed: Slot,
    machine: Machine,
    /// The last request of each client, and its cached result. A client has one request at a time.
    results: SortedMap<NodeId, (Serial, Answer)>,
    /// The membership changes that affect unexecuted slots, by their first slot. The initial
    /// members are not included.
    members: SortedMap<Slot, NodeSet>,
}

impl State {
    /// The last executed slot.
    pub const fn executed(&self) -> Slot {
        self.executed
    }

    /// The keys and values.
    pub const fn machine(&self) -> &Machine {
        &self.machine
    }

    /// The last result for each client.
    pub const fn results(&self) -> &SortedMap<NodeId, (Serial, Answer)> {
        &self.results
    }

    /// The membership changes, by the first slot in which each applies.
    pub const fn changes(&self) -> &SortedMap<Slot, NodeSet> {
        &self.members
    }

    /// The acceptors of a slot that is not executed yet. Known for a window of slots (§3).
    pub fn members_of(&self, slot: Slot, config: &Config) -> NodeSet {
        let mut changes = self.members.iter().rev();
        changes.find(|(from, _)| *from <= slot).map_or(config.members, |(_, members)| *members)
    }

    /// The acceptors of any slot within the next window.
    pub(crate) fn members_ahead(&self, config: &Config) -> NodeSet {
        let next = self.members_of(self.executed.next(), config);
        self.members.values().fold(next, |all, members| all.union(*members))
    }

    /// Whether a server is no longer a member from the last executed slot on.
    pub(crate) fn has_removed(&self, server: NodeId) -> bool {
        self.members.get(self.executed).is_some_and(|members| !members.contains(server))
    }

    /// The cached result of a request, if it or a later one from the same client has been executed.
    pub fn cached_answer(&self, command: &Command) -> Option<Answer> {
        let (last, answer) = *self.results.get(command.client)?;
        if last == command.serial {
            Some(answer)
        } else {
            (command.serial < last).then_some(Answer::Superseded)
        }
    }

    /// Executes the next slot. Returns the result if it holds a request.
    pub fn execute(&mut self, value: &Value, config: &Config) -> Option<Applied> {
        self.executed = self.executed.next();
        match value {
            Value::NoOp => None,
            Value::Request(request) => Some(self.apply(request, config)),
            Value::Members(members) => {
                self.members.insert(self.executed.after(config.members_delay()), *members);
                let next = self.executed.next();
                let current = self.members.iter().rev().find(|(from, _)| *from <= next);
                let current = current.map(|(from, _)| from);
                self.members.retain(|from, _| current <= Some(from));
                None
            }
        }
    }

    /// Applies a request at most once, however many slots hold it (PMMC figure 1, `perform`).
    fn apply(&mut self, command: &Command, config: &Config) -> Applied {
        let Command { client, serial, operation, session } = *command;
        let executes_duplicates = config.has_bug(Bug::DuplicatesExecuted);
        if let Some(answer) = self.cached_answer(command).filter(|_| !executes_duplicates) {
            return Applied::Duplicate(answer);
        }
        let index = self.executed.0;
        let applied = match (operation, session) {
            (Operation::Register, _) => Applied::Fresh(self.machine.register(index)),
            (_, Some(session)) if !executes_duplicates => {
                self.machine.apply_once(index, session, serial, operation)
            }
            (_, _) => Applied::Fresh(self.machine.apply(operation)),
        };
        if self.results.get(client).is_none_or(|(last, _)| *last <= serial) {
            self.results.insert(client, (serial, applied.answer()));
        }
        applied
    }
}

#[cfg(test)]
mod tests {
    use std::rc::Rc;

    use kv_store::{ReadMode, Workload};
    use protocol::{Micros, Span};

    use super::*;

    fn config() -> Config {
        let servers = (0..3).map(NodeId);
        let workload = Workload {
            servers: servers.clone().collect(),
            think: None,
            timeout: Micros(1),
            backoff: Micros(1),
            attempts: 1,
            reads: ReadMode::Log,
            sessions: false,
            registers: true,
        };
        Config {
            servers: servers.clone().collect(),
            members: servers.collect(),
            quorums: paxos::Quorums::default(),
            window: 3,
            checkpoint_every: None,
            election: Span::exactly(Micros(1)),
            heartbeat: Micros(1),
            lease: None,
            workload: Rc::new(workload),
            bug: None,
        }
    }

    #[test]
    fn duplicate_request_applies_once() {
        let string = |text: &str| text.parse().expect("the string is short");
        let operation = Operation::Append { key: string("x"), value: string("a") };
        let request = |serial| {
            let (client, serial) = (NodeId(7), Serial(serial));
            Value::Request(Rc::new(Command { client, serial, operation, session: None }))
        };
        let mut state = State::default();
        for (serial, expected) in [
            (1, Applied::Fresh(Answer::Done)),
            (1, Applied::Duplicate(Answer::Done)),
            (2, Applied::Fresh(Answer::Done)),
            (1, Applied::Duplicate(Answer::Superseded)),
        ] {
            assert_eq!(state.execute(&request(serial), &config()), Some(expected));
        }
        assert_eq!(state.machine().read(string("x")), Some(string("aa")));
    }

    #[test]
    fn membership_changes_after_alpha_slots() {
        let (config, mut state) = (config(), State::default());
        let set = |nodes: &[u8]| -> NodeSet { nodes.iter().copied().map(NodeId).collect() };
        state.execute(&Value::Members(set(&[0, 1])), &config);
        state.execute(&Value::Members(set(&[0])), &config);
        let members = |state: &State, slot| state.members_of(Slot(slot), &config);
        assert_eq!(members(&state, 3), set(&[0, 1, 2]));
        assert_eq!((members(&state, 4), members(&state, 5)), (set(&[0, 1]), set(&[0])));
        (0..3).for_each(|_| assert_eq!(state.execute(&Value::NoOp, &config), None));
        state.execute(&Value::Members(set(&[2])), &config);
        assert_eq!(state.changes().len(), 2, "only changes that affect future slots are kept");
    }
}
