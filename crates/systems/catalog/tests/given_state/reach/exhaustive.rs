//! Searches forwards through every history of a small cluster, with no knowledge of the planners.
//!
//! A state is a sorted list, because the order of the nodes does not matter.

use std::collections::{BTreeMap, BTreeSet};

/// Every sorted choice of `count` items, with repetition.
fn multisets<T: Clone>(items: &[T], count: usize) -> Vec<Vec<T>> {
    if count == 0 {
        return vec![Vec::new()];
    }
    let mut all = Vec::new();
    for (index, item) in items.iter().enumerate() {
        for mut rest in multisets(&items[index..], count - 1) {
            rest.insert(0, item.clone());
            all.push(rest);
        }
    }
    all
}

/// The states of Raft whose logs have these limits.
pub(super) struct Raft {
    pub(super) servers: usize,
    pub(super) entries: usize,
    pub(super) terms: u8,
}

/// A log, with a term in each hexadecimal digit.
pub(super) type Log = u32;

fn length(log: Log) -> usize {
    log.checked_ilog(16).map_or(0, |digits| digits as usize + 1)
}

fn has_prefix(log: Log, prefix: Log) -> bool {
    length(prefix) <= length(log) && log >> (4 * (length(log) - length(prefix))) == prefix
}

impl Raft {
    /// All states, whatever rules they break.
    pub(super) fn states(&self) -> Vec<Vec<Log>> {
        let terms: Vec<Log> = (1..=self.terms.into()).collect();
        let lists = (0..=self.entries).flat_map(|count| multisets(&terms, count));
        let mut logs: Vec<Log> =
            lists.map(|list| list.iter().fold(0, |log, term| 16 * log + term)).collect();
        logs.sort_unstable();
        multisets(&logs, self.servers)
    }

    /// The first term by whose end each reachable state can occur.
    pub(super) fn first_terms(&self) -> BTreeMap<Vec<Log>, u8> {
        let mut first_terms = BTreeMap::from([(vec![0; self.servers], 0)]);
        for term in 1.. {
            let known = first_terms.len();
            // Later terms append nothing, so they find something new only from a new state.
            let from = if term <= self.terms + 1 { 0 } else { term - 1 };
            let states = first_terms.iter().filter(|(_, first)| from <= **first);
            let states: Vec<Vec<Log>> = states.map(|(state, _)| state.clone()).collect();
            for next in states.iter().flat_map(|state| self.successors(state, term)) {
                first_terms.entry(next).or_insert(term);
            }
            if self.terms < term && first_terms.len() == known {
                break;
            }
        }
        first_terms
    }

    fn successors(&self, state: &[Log], term: u8) -> Vec<Vec<Log>> {
        let order = |log: Log| (log % 16, length(log));
        let mut successors = Vec::new();
        for (leader, &start) in state.iter().enumerate() {
            let votes = state.iter().filter(|log| order(**log) <= order(start)).count();
            if 2 * votes <= self.servers || state[..leader].contains(&start) {
                continue;
            }
            let most = if term <= self.terms { self.entries - length(start) } else { 0 };
            for appended in 0..=most {
                let log = (0..appended).fold(start, |log, _| 16 * log + Log::from(term));
                let mut partial = vec![vec![log]];
                for (_, &old) in state.iter().enumerate().filter(|(server, _)| *server != leader) {
                    let prefixes = (0..length(log)).map(|cut| log >> (4 * cut));
                    let options = prefixes.filter(|prefix| !has_prefix(old, *prefix)).chain([old]);
                    partial = with_each(&partial, &options.collect::<Vec<_>>());
                }
                successors.extend(partial);
            }
        }
        successors
    }
}

/// Each of the states with each option for one more node.
fn with_each<T: Copy + Ord>(states: &[Vec<T>], options: &[T]) -> Vec<Vec<T>> {
    let mut longer = Vec::new();
    for state in states {
        for option in options {
            let mut state = state.clone();
            state.insert(state.partition_point(|other| other < option), *option);
            longer.push(state);
        }
    }
    longer.sort_unstable();
    longer.dedup();
    longer
}

/// The states of Paxos with the ballots 10, 20 and so on, and any number of others between them.
pub(super) struct Paxos {
    pub(super) acceptors: usize,
    pub(super) ballots: u8,
}

/// A ballot and a value. Values count from 1 in the order of their ballots, and (0, 0) is nothing.
pub(super) type Accepted = (u8, u8);

impl Paxos {
    /// All states with one value in each ballot.
    pub(super) fn states(&self) -> BTreeSet<Vec<Accepted>> {
        let mut states = BTreeSet::from([vec![(0, 0); self.acceptors]]);
        for ballot in (1..=self.ballots).map(|number| 10 * number) {
            for state in states.clone() {
                for value in 1..=self.ballots {
                    states.extend(accept(&state, (ballot, value)));
                }
            }
        }
        states
    }

    pub(super) fn reachable(&self) -> BTreeSet<Vec<Accepted>> {
        let mut states = BTreeSet::from([vec![(0, 0); self.acceptors]]);
        for given in (1..=self.ballots).map(|number| 10 * number) {
            let mut open: Vec<Vec<Accepted>> = states.iter().cloned().collect();
            while let Some(state) = open.pop() {
                for next in self.successors(&state, given - 1) {
                    if states.insert(next.clone()) {
                        open.push(next);
                    }
                }
            }
            for state in states.clone() {
                states.extend(self.successors(&state, given));
            }
        }
        states
    }

    fn successors(&self, state: &[Accepted], ballot: u8) -> Vec<Vec<Accepted>> {
        // The highest report of a majority is any but those of the lowest minority.
        let reports = &state[self.acceptors / 2..];
        let mut values: BTreeSet<u8> = reports.iter().map(|(_, value)| *value).collect();
        if values.remove(&0) {
            values.extend(1..=state.iter().map(|(_, value)| value + 1).max().unwrap());
        }
        values.into_iter().flat_map(|value| accept(state, (ballot, value))).collect()
    }
}

/// The states in which any acceptors have accepted this proposal.
fn accept(state: &[Accepted], proposal: Accepted) -> Vec<Vec<Accepted>> {
    let start = vec![Vec::new()];
    let states = state.iter().fold(start, |partial, old| with_each(&partial, &[*old, proposal]));
    states.iter().map(|state| renamed(state)).collect()
}

/// Numbers the values, and the ballots between two given ones, by their order.
fn renamed(state: &[Accepted]) -> Vec<Accepted> {
    let mut values = vec![0];
    let (mut last_old, mut last_new) = (0, 0);
    let mut result = Vec::new();
    for &(ballot, value) in state {
        if !values.contains(&value) {
            values.push(value);
        }
        if ballot != last_old {
            let given = ballot / 10 * 10;
            last_new = if ballot == given { given } else { given.max(last_new) + 1 };
            last_old = ballot;
        }
        let name = values.iter().position(|known| *known == value).unwrap();
        result.push((last_new, u8::try_from(name).unwrap()));
    }
    result
}
