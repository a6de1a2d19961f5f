//! The key-value store as the state machine of Raft.

use std::rc::Rc;

use kv_store::{Applied, Command, Machine, Operation, Request, Sessions};
use raft::{Index, State};

use crate::driver::StateMachine;
use crate::node::Duplicates;

/// The store, with the two session settings that an injected bug can change.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct KvStateMachine {
    pub(crate) machine: Machine,
    duplicates: Duplicates,
    sessions: Sessions,
}

impl KvStateMachine {
    /// An empty store.
    pub(crate) fn new(config: &raft::Config, duplicates: Duplicates) -> Self {
        let omits_sessions = config.has_bug(raft::Bug::SessionsNotSaved);
        let sessions = if omits_sessions { Sessions::Omitted } else { Sessions::Saved };
        Self { machine: Machine::default(), duplicates, sessions }
    }
}

impl StateMachine for KvStateMachine {
    type Op = Request;
    type Result = Applied;

    fn apply(&mut self, index: Index, request: &Request) -> Applied {
        let Command { client: _, serial, operation, session } = **request;
        match (operation, session) {
            (Operation::Register, _) => Applied::Fresh(self.machine.register(index.0)),
            (_, Some(id)) if self.duplicates == Duplicates::Filtered => {
                self.machine.apply_once(index.0, id, serial, operation)
            }
            (_, _) => Applied::Fresh(self.machine.apply(operation)),
        }
    }

    fn save(&self, _: Option<&State>) -> State {
        State::new(self.machine.save(self.sessions))
    }

    fn restore(&mut self, state: &State) {
        self.machine = Machine::load(state.get::<Rc<[u8]>>());
    }
}
