//! The linearizability of the key-value store, checked at each reply.
//!
//! An operation that overlaps no other, and whose reply shows the value of its key, settles that
//! value. Each check starts from the latest such operation, so a long run takes linear time.

use std::collections::{BTreeMap, BTreeSet};

use javascript::{Completion, ErrorCode, Json, Log, Operation, Outcome};
use protocol::NodeId;
use rpds::{RedBlackTreeMap, Vector};
use sim::{Reference, Sentence, World, sentence};
use system_api::{Cluster, Events, Invariant, invariant};
use verify::linearizability::{self as checker, History, Model, Process, StateLimit, Verdict};

use super::calls::{OpenCalls, Record};
use super::logs::term_of;
use super::monitor;
use crate::clients::{completion, error_text, history_value, invocation, quote};
use crate::nodes::report;

pub(super) fn linearizability() -> Invariant {
    let statement = "Each operation takes effect at one instant between its request and its reply";
    monitor(invariant("Linearizability", statement, "Herlihy and Wing 1990"), Store::check)
}

#[derive(Clone, Default)]
struct Store {
    open: OpenCalls,
    /// All operations that have ended, in that order.
    ended: Vector<Record>,
    keys: RedBlackTreeMap<Json, Register>,
}

/// The part of a key's history that still matters.
#[derive(Clone, Default)]
struct Register {
    /// The settled value. None if the key does not exist.
    value: Option<Json>,
    /// The operations that have succeeded since.
    succeeded: Vector<Record>,
    /// The updates with an unknown outcome, by the value that they write. They may happen at any time.
    unknown: RedBlackTreeMap<Json, Vector<Record>>,
}

/// The value that an operation writes.
const fn written(record: &Record) -> Option<&Json> {
    if let Operation::Write { value, .. } | Operation::CompareAndSet { to: value, .. } =
        &record.call.operation
    {
        Some(value)
    } else {
        None
    }
}

/// The value of the key after an operation that succeeded.
fn value_after(record: &Record) -> Option<Json> {
    record.completion().and_then(Completion::value_after)
}

/// The value that a `cas` expects.
const fn expected(record: &Record) -> Option<&Json> {
    if let Operation::CompareAndSet { from, .. } = &record.call.operation {
        Some(from)
    } else {
        None
    }
}

/// The value that a successful read or `cas` found.
fn found(record: &Record) -> Option<Json> {
    let after = value_after(record)?;
    if record.call.operation.is_read() { Some(after) } else { expected(record).cloned() }
}

impl Store {
    fn check(&mut self, world: &World<Cluster>, events: &Events) -> Option<Sentence> {
        let ended = self.open.observe(world, events, &self.ended);
        ended.iter().find_map(|record| self.add(world, record))
    }

    fn add(&mut self, world: &World<Cluster>, record: &Record) -> Option<Sentence> {
        let key = record.call.operation.key()?;
        let has_succeeded = value_after(record).is_some();
        if !has_succeeded && record.call.operation.is_read() {
            return None;
        }
        self.ended.push_back_mut(record.clone());
        let mut register = self.keys.get(key).cloned().unwrap_or_default();
        if has_succeeded {
            register.succeeded.push_back_mut(record.clone());
        } else if let Some(value) = written(record).filter(|_| !record.is_refused()) {
            let others = register.unknown.get(value).cloned().unwrap_or_default();
            register.unknown.insert_mut(value.clone(), others.push_back(record.clone()));
        }
        let open: Vec<&Record> =
            self.open.iter().filter(|it| it.call.operation.key() == Some(key)).collect();
        if open.is_empty() && register.contradicts_refusal(record) {
            let (request, value) = (&record.call.operation, quote(register.value.as_ref()?));
            let (server, key) = (record.server(), Reference::key(key));
            return Some(sentence!(
                world,
                "{} let “{request}” fail, although {} was {value}",
                server,
                key
            ));
        }
        // A refusal matters if an operation has seen its value while it was open.
        let is_seen = || register.succeeded.iter().any(|it| found(it).as_ref() == written(record));
        if (has_succeeded || record.is_refused() && is_seen())
            && let Err(culprit) = register.check(key, &open)
        {
            return Some(match culprit {
                Some(culprit) => explain(world, &culprit, key, &self.ended),
                None => format!("Too many operations on {key} overlap to be checked").into(),
            });
        }
        if has_succeeded && open.is_empty() {
            register.settle(record);
        }
        self.keys.insert_mut(key.clone(), register);
        None
    }
}

impl Register {
    /// Fails with the operation that no order explains, or with none if the search is too long.
    fn check(&self, key: &Json, open: &[&Record]) -> Result<(), Option<Box<Record>>> {
        const VALID: &str = "each operation has a process of its own";
        let records = self.relevant(open);
        let mut history = History::new(Model::Register);
        if let Some(value) = &self.value {
            let (key, process) = (checker::Key(history_value(key)), Process(u64::MAX));
            let write = checker::Operation::Write(history_value(value));
            history.invoke(process, key, write).expect(VALID);
            history.complete(process, checker::Completion::Ok(None)).expect(VALID);
        }
        let mut events = Vec::new();
        for (process, record) in (0..).map(Process).zip(&records) {
            events.push((record.invoked, process, *record, None));
            events.extend(record.end.iter().map(|(at, end)| (*at, process, *record, Some(end))));
        }
        events.sort_by_key(|(moment, ..)| *moment);
        let mut calls = BTreeMap::new();
        for (_, process, record, end) in events {
            if let Some(end) = end {
                history.complete(process, completion(end)).expect(VALID);
            } else if let Some((key, operation)) = invocation(&record.call.operation) {
                calls.insert(history.invoke(process, key, operation).expect(VALID), record);
            }
        }
        match checker::check(&history, StateLimit::DEFAULT) {
            Verdict::Linearizable => Ok(()),
            Verdict::NotLinearizable(id) => Err(Some(Box::new(calls[&id].clone()))),
            Verdict::Unknown => Err(None),
        }
    }

    /// These open operations, the successful ones, and the unknown updates that they may have seen.
    fn relevant<'a>(&'a self, open: &[&'a Record]) -> Vec<&'a Record> {
        let mut records: Vec<&Record> = self.succeeded.iter().chain(open.iter().copied()).collect();
        let (mut needed, mut next) = (BTreeSet::new(), 0);
        while let Some(record) = records.get(next) {
            let value = expected(record).cloned().or_else(|| found(record));
            if let Some(value) = value.filter(|value| needed.insert(value.clone())) {
                records.extend(self.unknown.get(&value).into_iter().flatten());
            }
            next += 1;
        }
        records
    }

    /// Whether a `cas` failed for a reason that the settled value rules out. The checker has no
    /// operation for such a failure.
    fn contradicts_refusal(&self, record: &Record) -> bool {
        let outcome = record.completion().map(|completion| &completion.outcome);
        let (Operation::CompareAndSet { from, .. }, Some(Outcome::Error(code)), Some(value)) =
            (&record.call.operation, outcome, &self.value)
        else {
            return false;
        };
        self.succeeded.is_empty()
            && self.unknown.is_empty()
            && (*code == ErrorCode::NO_SUCH_KEY || *code == ErrorCode::MISMATCH && from == value)
    }

    /// Forgets the past, if the latest operation began after all other successful ones had ended.
    fn settle(&mut self, latest: &Record) {
        let overlaps = |it: &&Record| it.end.as_ref().is_some_and(|end| latest.invoked < end.0);
        if self.succeeded.iter().filter(overlaps).count() > 1 {
            return;
        }
        // An update has happened, and cannot happen again, if only it explains a value that was seen.
        let succeeded = std::mem::take(&mut self.succeeded);
        for value in succeeded.iter().filter_map(found) {
            if self.unknown.get(&value).is_some_and(|updates| updates.len() == 1)
                && self.value.as_ref() != Some(&value)
                && succeeded.iter().all(|other| written(other) != Some(&value))
            {
                self.unknown.remove_mut(&value);
            }
        }
        self.value = value_after(latest).filter(|value| !value.is_null());
    }
}

/// Why no order explains this operation. `ended` has the operations on all keys.
fn explain(
    world: &World<Cluster>,
    culprit: &Record,
    key: &Json,
    ended: &Vector<Record>,
) -> Sentence {
    let (client, server, name) = (culprit.client, culprit.server(), Reference::key(key));
    let request = &culprit.call.operation;
    let Some(value) = found(culprit) else {
        return sentence!(world, "No order of the operations on {} explains “{request}”", name);
    };
    let event = if !request.is_read() {
        sentence!(world, "{} accepted “{request}” from {}", server, client)
    } else if value.is_null() {
        sentence!(world, "{} told {} that {} does not exist", server, client, name)
    } else {
        sentence!(world, "{} read {} = {} from {}", client, name, quote(&value), server)
    };
    let others = || ended.iter().rev().filter(|it| it.call.operation.key() == Some(key));
    let writers = || others().filter(|it| written(it) == Some(&value));
    let is_before = |it: &&Record| it.end.as_ref().is_some_and(|end| end.0 < culprit.invoked);
    let previous = others().filter(is_before).find(|it| value_after(it).is_some());
    let cause = if let Some(refused) =
        writers().next().filter(|_| writers().all(Record::is_refused))
        && let Some(Completion { outcome: Outcome::Error(code), call, .. }) = refused.completion()
    {
        let (request, error) = (&call.operation, error_text(*code));
        sentence!(world, "although {} refused “{request}” with {error}", refused.server())
    } else if !value.is_null() && writers().next().is_none() && previous.is_none() {
        sentence!(world, "although no client had written {}", quote(&value))
    } else if let Some(previous) = previous.filter(|it| value_after(it).as_ref() != Some(&value)) {
        let acknowledged = others().filter(is_before).find(|it| {
            it.acknowledged_at().is_some() && written(it) == value_after(previous).as_ref()
        });
        contradiction(world, acknowledged.unwrap_or(previous), culprit)
    } else {
        "which no order of the overlapping operations explains".into()
    };
    sentence!(world, "{}, {}", event, cause)
}

/// `although s2 had already acknowledged “write x 2”`, and whether the culprit's server is out of date.
fn contradiction(world: &World<Cluster>, previous: &Record, culprit: &Record) -> Sentence {
    let request = &previous.call.operation;
    let fact = match value_after(previous).filter(|_| request.is_read()) {
        Some(value) => {
            let (client, server) = (previous.client, previous.server());
            sentence!(
                world,
                "although {} had already read {} from {}",
                client,
                quote(&value),
                server
            )
        }
        None => {
            sentence!(world, "although {} had already acknowledged “{request}”", previous.server())
        }
    };
    match why_out_of_date(world, culprit.server()) {
        Some(reason) => sentence!(world, "{}: {}", fact, reason),
        None => fact,
    }
}

/// Why a server must not answer from its own state, if its report shows that (Raft §8).
fn why_out_of_date(world: &World<Cluster>, server: NodeId) -> Option<Sentence> {
    let own = report(world, server)?;
    let term = own.term()?;
    if !own.is_leader() {
        return Some(sentence!(world, "{} is not the leader", server));
    }
    let mut terms = world.config().roster.servers().filter_map(|it| report(world, it)?.term());
    let epoch = Reference::epoch(term);
    if terms.any(|other| term < other) {
        return Some(sentence!(world, "{} still acts as the leader of term {}", server, epoch));
    }
    let committed = usize::try_from(own.commit_index()?).ok()?;
    let (log, last) = (Log::of(own)?, committed.checked_sub(1));
    let is_behind = committed < log.len() && last.and_then(|it| term_of(&log[it])) != Some(term);
    is_behind
        .then(|| sentence!(world, "{} has not yet committed an entry of term {}", server, epoch))
}
