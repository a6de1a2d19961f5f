//! Linearizability of the key-value API, with revisions, transactions, compactions and leases.
//!
//! The log gives the order of the writes, so no search is needed. A write must return the result of
//! its entry. A read must return what the store held at some point of the log, no earlier than any
//! operation that completed before the read began.

use std::hash::{Hash, Hasher};

use etcd::{
    Applied, Call, Caller, ClientOutput, Failure, Machine, Origin, Output, Reply, Request, Response,
};
use kv_server::StateMachine;
use mvcc::{Error, Store};
use protocol::SortedMap;
use raft::Index;
use rpds::RedBlackTreeMap;
use sim::{Event, World};
use system_api::{Cluster, Node};

use super::check::{Check, Finding};
use crate::words;

type Outcome = Result<mvcc::Response, Error>;

#[derive(Clone, Debug)]
pub(super) struct Linearizability {
    /// A store without injected bugs. It applies each entry when the first member does.
    reference: Machine,
    applied: Index,
    /// The states that a read may still return, by the index of the entry that made each.
    states: RedBlackTreeMap<Index, Store>,
    /// The latest point of the log that a completed operation has seen.
    seen: Index,
    open: SortedMap<Caller, Open>,
}

#[derive(Clone, Debug, Hash)]
struct Open {
    /// The latest point that was seen when it began.
    earliest: Index,
    /// The entry of a write, and its result.
    applied: Option<(Index, Outcome)>,
}

impl Default for Linearizability {
    fn default() -> Self {
        let states = RedBlackTreeMap::new().insert(Index(0), Store::default());
        Self {
            reference: Machine::default(),
            applied: Index(0),
            states,
            seen: Index(0),
            open: SortedMap::default(),
        }
    }
}

impl Hash for Linearizability {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        (self.applied, self.seen, &self.open).hash(hasher);
        self.states.iter().for_each(|state| state.hash(hasher));
    }
}

/// The request of a call, unless it is serializable or not for the store.
fn checked(call: &Call) -> Option<&mvcc::Request> {
    let Request::Store(request) = &*call.request else { return None };
    (!request.is_serializable()).then_some(request)
}

/// What the client learned from the store; none if a member or the network failed.
fn outcome(result: Result<&Reply, &Failure>) -> Option<Outcome> {
    match result {
        Ok(Reply { response: Response::Store(response), .. }) => Some(Ok(response.clone())),
        Err(Failure::Etcd(error)) if *error < Error::NoLeader => Some(Err(*error)),
        Ok(_) | Err(_) => None,
    }
}

fn describe(outcome: &Outcome) -> String {
    match outcome {
        Ok(response) => format!("revision {}", response.revision()),
        Err(error) => format!("“{error}”"),
    }
}

impl Linearizability {
    /// Returns the caller of a write that is applied for the second time.
    fn apply(&mut self, applied: &Applied) -> Option<Caller> {
        if applied.index != self.applied.next() {
            return None;
        }
        self.applied = applied.index;
        let op = applied.entry.op.as_ref()?;
        let result = self.reference.apply(applied.index, op);
        self.states.insert_mut(applied.index, self.reference.store().clone());
        let Origin::Client(caller) = op.origin else { return None };
        self.open.get_mut(caller)?.applied.replace((applied.index, result)).map(|_| caller)
    }

    /// Finds the point of the log at which a completed call took effect.
    fn place(&self, open: &Open, request: &mvcc::Request, got: &Outcome) -> Result<Index, String> {
        if request.is_read_only() {
            let mut states = self.states.range(open.earliest..);
            let (_, oldest) = self.states.range(open.earliest..).next().expect("it is kept");
            let found = states.find(|(_, state)| state.read(request) == *got);
            return found.map(|(index, _)| *index).ok_or_else(|| match got {
                Ok(response) if response.revision() < oldest.revision() => format!(
                    "a client had seen revision {} before the read began",
                    oldest.revision()
                ),
                Ok(_) | Err(_) => "the log never led to that result".to_owned(),
            });
        }
        match &open.applied {
            Some((index, due)) if due == got => Ok(*index),
            Some((_, due)) if describe(due) == describe(got) => {
                Err("its entry gives another result".to_owned())
            }
            Some((_, due)) => Err(format!("its entry gives {}", describe(due))),
            None if request.validate().err().as_ref() == got.as_ref().err() && got.is_err() => {
                Ok(open.earliest)
            }
            None => Err("no member has applied it".to_owned()),
        }
    }

    /// Returns what is wrong with the result of a call.
    fn complete(
        &mut self,
        caller: Caller,
        request: &mvcc::Request,
        result: Result<&Reply, &Failure>,
    ) -> Option<String> {
        let open = self.open.remove(caller)?;
        let Some(got) = outcome(result) else {
            let refusal = result.err().filter(|it| !it.is_indeterminate())?;
            return open.applied.map(|_| format!("returned “{refusal}”, but it was applied"));
        };
        match self.place(&open, request, &got) {
            Ok(index) => self.seen = self.seen.max(index),
            Err(why) => return Some(format!("returned {}, but {why}", describe(&got))),
        }
        let oldest = self.open.values().map(|open| open.earliest).fold(self.seen, Index::min);
        while let Some(first) = self.states.keys().next().copied().filter(|first| *first < oldest) {
            self.states.remove_mut(&first);
        }
        None
    }
}

impl Check for Linearizability {
    fn observe(
        &mut self,
        world: &World<Cluster>,
        events: &[Event<Node>],
        found: &mut Vec<Finding>,
    ) {
        for event in events {
            if let Event::Stopped(node) = event {
                self.open.retain(|caller, _| caller.client != *node);
            }
            let Event::Output { node: client, output } = event else { continue };
            let caller = |call: &Call| Caller { client: *client, serial: call.serial };
            if let Output::Applied(applied) = output.get() {
                found.extend(self.apply(applied).map(|Caller { client, .. }| {
                    Finding::new(format!("A write of {} was applied twice", world.name(client)))
                }));
            } else if let Output::Client(ClientOutput::Invoked(call)) = output.get()
                && checked(call).is_some()
            {
                self.open.insert(caller(call), Open { earliest: self.seen, applied: None });
            } else if let Output::Client(ClientOutput::Completed { call, result }) = output.get()
                && let Some(request) = checked(call)
                && let Some(wrong) = self.complete(caller(call), request, result.as_deref())
            {
                let (name, request) = (world.name(*client), words::store_request(request));
                found.push(Finding::new(format!("“{request}” of {name} {wrong}")));
            }
        }
    }
}
