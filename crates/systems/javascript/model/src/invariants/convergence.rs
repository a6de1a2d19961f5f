//! The invariants of broadcast, the set and the counters.
//!
//! A read is *final* if the cluster has been healthy for the time limit before it began. It must
//! show every update that was acknowledged at least that long ago.

use std::collections::BTreeSet;

use javascript::{Completion, Json, Operation, Outcome};
use protocol::{Micros, NodeId};
use rpds::{RedBlackTreeMap, RedBlackTreeSet, Vector};
use sim::{Sentence, World, sentence};
use system_api::{Cluster, Events, Invariant, InvariantBuilder, invariant};

use super::calls::{OpenCalls, Record, completed, invoked};
use super::health::{self, Health, Healthy, Progress};
use super::monitor;
use crate::clients::quote;

/// With more possible values of a counter than this, only the lowest and the highest are compared.
const SUMS_MAX: usize = 1_024;

const SOURCE: &str = "Maelstrom's workloads";
const CONVERGENCE: InvariantBuilder =
    invariant("Convergence", "In a healthy cluster every update reaches every server", SOURCE);

pub(super) fn no_invented_values() -> Invariant {
    let statement = "A read returns only values that clients have sent";
    monitor(invariant("No Invented Values", statement, SOURCE), check_invented)
}

pub(super) fn of_set() -> Invariant {
    monitor(CONVERGENCE, Set::check)
}

pub(super) fn of_counter() -> Invariant {
    monitor(CONVERGENCE, check_counter)
}

/// The value that an operation adds to a set.
const fn element(operation: &Operation) -> Option<&Json> {
    if let Operation::Broadcast(value) | Operation::AddElement(value) = operation {
        Some(value)
    } else {
        None
    }
}

/// The result of a successful read.
const fn read_result(completion: &Completion) -> Option<&Json> {
    match (&completion.call.operation, &completion.outcome) {
        (Operation::ReadAll, Outcome::Ok(result)) => result.as_ref(),
        _ => None,
    }
}

fn check_invented(
    sent: &mut RedBlackTreeSet<Json>,
    world: &World<Cluster>,
    events: &Events,
) -> Option<Sentence> {
    for value in invoked(events).filter_map(|(_, call)| element(&call.operation)) {
        sent.insert_mut(value.clone());
    }
    let (_, end) = completed(events)?;
    let invented = read_result(end)?.items().into_iter().find(|value| !sent.contains(value))?;
    let number = invented.as_text().map(|text| Json::new(&text)).filter(|it| sent.contains(it));
    let flaw = match number {
        Some(number) => format!("but the client sent the number {}", quote(&number)),
        None => "which no client has sent".to_owned(),
    };
    Some(sentence!(world, "{} returned {}, {flaw}", end.server, quote(&invented)))
}

/// The updates of a run.
#[derive(Clone, Default)]
struct Updates {
    health: Health,
    open: OpenCalls,
    ended: Vector<Record>,
}

struct FinalRead {
    server: NodeId,
    result: Json,
    period: Healthy,
    /// It must show what was acknowledged up to this time.
    cutoff: Micros,
}

impl FinalRead {
    /// Whether it must show what this server knew at this time.
    fn must_show(&self, server: NodeId, at: Micros) -> bool {
        at <= self.cutoff && self.period.servers.contains(server)
    }

    fn must_include(&self, update: &Record) -> bool {
        update.acknowledged_at().is_some_and(|at| self.must_show(update.server(), at))
    }
}

impl Updates {
    /// Records a step, and returns the final read that ended in it.
    fn observe(&mut self, world: &World<Cluster>, events: &Events) -> Option<FinalRead> {
        let period = self.health.observe(world, events);
        let mut read = None;
        for record in self.open.observe(world, events, &self.ended) {
            if record.call.operation.is_read() {
                read = Some(record);
            } else {
                self.ended.push_back_mut(record);
            }
        }
        let (read, period) = (read?, period?);
        let cutoff = Micros(read.invoked.at.0.checked_sub(health::limit(world.config()).0)?);
        let (server, result) = (read.server(), read_result(read.completion()?)?.clone());
        let is_final = period.since <= cutoff && period.servers.contains(server);
        is_final.then_some(FinalRead { server, result, period, cutoff })
    }
}

#[derive(Clone, Default)]
struct Set {
    updates: Updates,
    /// When each server first returned each value.
    returned: RedBlackTreeMap<(Json, NodeId), Micros>,
}

impl Set {
    fn check(&mut self, world: &World<Cluster>, events: &Events) -> Option<Sentence> {
        if let Some((_, end)) = completed(events) {
            for value in read_result(end).map_or_default(Json::items) {
                let key = (value, end.server);
                if !self.returned.contains_key(&key) {
                    self.returned.insert_mut(key, world.now());
                }
            }
        }
        let read = self.updates.observe(world, events)?;
        let mut present = BTreeSet::<Json>::new();
        present.extend(read.result.items());
        let required = self.updates.ended.iter().filter(|update| read.must_include(update));
        let mut required = required.filter_map(|it| Some((element(&it.call.operation)?, it)));
        if let Some((value, update)) = required.find(|(value, _)| !present.contains(*value)) {
            let witness = if update.server() == read.server {
                "it acknowledged the value itself".into()
            } else {
                sentence!(world, "{} acknowledged it", update.server())
            };
            return Some(self.explain(world, &read, value, &witness));
        }
        // The server that acknowledged a value may be gone. The others must still agree on it.
        if Progress::of(world.config()) != Progress::Majority {
            return None;
        }
        let ((value, other), _) = self.returned.iter().find(|((value, server), at)| {
            read.must_show(*server, **at) && !present.contains(value)
        })?;
        Some(self.explain(world, &read, value, &sentence!(world, "{} has it", other)))
    }

    fn explain(
        &self,
        world: &World<Cluster>,
        read: &FinalRead,
        value: &Json,
        witness: &Sentence,
    ) -> Sentence {
        let had_it = self.returned.contains_key(&(value.clone(), read.server));
        let has_restarted = world.host(read.server).is_some_and(|host| host.boots > 1);
        let (value, time) = (quote(value), read.period.describe(world));
        let verb = match (had_it, has_restarted) {
            (true, true) => "has restarted and lost",
            (true, false) => "has lost",
            (false, true) => "has restarted and still lacks",
            (false, false) => "still lacks",
        };
        sentence!(
            world,
            "{} {verb} the value {value} after {time}, although {}",
            read.server,
            witness
        )
    }
}

fn check_counter(
    updates: &mut Updates,
    world: &World<Cluster>,
    events: &Events,
) -> Option<Sentence> {
    let read = updates.observe(world, events)?;
    // Recent adds may be missing, which could hide the loss of others.
    if updates.ended.iter().filter_map(Record::acknowledged_at).any(|at| read.cutoff < at) {
        return None;
    }
    let (mut certain, mut optional) = (0, Vec::new());
    for update in updates.ended.iter().chain(updates.open.iter()).filter(|it| !it.is_refused()) {
        let Operation::AddDelta(delta) = update.call.operation else { continue };
        if read.must_include(update) {
            certain += i64::from(delta);
        } else {
            optional.push(i64::from(delta));
        }
    }
    let value: i64 = read.result.as_str().parse().ok()?;
    if is_subset_sum(value.saturating_sub(certain), &optional) {
        return None;
    }
    let others = match optional.len() {
        0 => String::new(),
        1 => ", and the one unconfirmed add does not explain that".to_owned(),
        count => format!(", and the {count} unconfirmed adds do not explain that"),
    };
    let time = read.period.describe(world);
    Some(sentence!(
        world,
        "{} returned {value} after {time}, but the acknowledged adds total {certain}{others}",
        read.server
    ))
}

/// Whether some of the numbers may add up to the target.
fn is_subset_sum(target: i64, numbers: &[i64]) -> bool {
    let mut sums = BTreeSet::new();
    sums.insert(0);
    for number in numbers {
        if sums.contains(&target) {
            return true;
        }
        let more: Vec<i64> = sums.iter().map(|sum| sum + number).collect();
        sums.extend(more);
        if SUMS_MAX < sums.len() {
            let total = |part: fn(i64, i64) -> i64| numbers.iter().map(|it| part(*it, 0)).sum();
            return (total(i64::min)..=total(i64::max)).contains(&target);
        }
    }
    sums.contains(&target)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn subset_sums_have_gaps() {
        let possible = (-9..9).filter(|target| is_subset_sum(*target, &[5, -2]));
        assert!(possible.eq([-2, 0, 3, 5]));
    }

    #[test]
    fn many_sums_are_checked_by_range() {
        let powers: Vec<i64> = (0..31).map(|power| 1 << power).collect();
        assert_eq!(
            [-1, 12_345, 1 << 31].map(|it| is_subset_sum(it, &powers)),
            [false, true, false]
        );
    }
}
