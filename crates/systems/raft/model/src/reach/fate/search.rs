//! Finds the logs with which a server can ever win, from given logs and with nobody leading.
//!
//! The next election is not enough, because its winner can overwrite a log with a less up to date
//! one, and that server then votes for more candidates. So the search is over such *cuts*: a server
//! that can win sends a follower its log, up to the first entry in which they conflict.
//!
//! Nothing else helps a candidate. A follower that gets more than that, or a new entry, only denies
//! more votes, and could only send what its leader can. And a leader can win again after a cut, so
//! one cut at a time is enough.

use std::collections::BTreeSet;

use scene::Order;

use crate::reach::plan::{Log, Plan, Round, rank, votes_needed};

/// The most states of the search.
pub(super) const STATES_MAX: usize = 20_000;

/// The logs of all servers, and the cut that has led to them.
struct State {
    /// For each server, an index into [`Search::prefixes`].
    logs: Vec<usize>,
    cut: Option<Cut>,
}

#[derive(Clone, Copy)]
struct Cut {
    /// The index of the state before it.
    from: usize,
    leader: usize,
    follower: usize,
}

/// A server that can win in one of the states.
#[derive(Clone, Copy)]
pub(super) struct Winner {
    pub(super) server: usize,
    state: usize,
}

pub(super) struct Search<'a> {
    /// Every prefix of a given log, from the least up to date on. The first is empty, and each other
    /// stands for its last entry.
    pub(super) prefixes: Vec<&'a [u64]>,
    /// In the order of a breadth-first search.
    states: Vec<State>,
    /// The first winner with each log.
    winners: Vec<Winner>,
    /// Whether these are all winners, because the search has ended within its limit.
    pub(super) is_complete: bool,
}

impl<'a> Search<'a> {
    /// The logs must break no stated rule, so that the rank of a prefix identifies it.
    pub(super) fn run(given: &'a [Log], states_max: usize) -> Self {
        let mut prefixes: Vec<&[u64]> = Vec::new();
        for log in given {
            prefixes.extend((0..=log.len()).map(|length| &log[..length]));
        }
        prefixes.order_by_key(|log| rank(log));
        prefixes.dedup();
        let mut search =
            Self { prefixes, states: Vec::new(), winners: Vec::new(), is_complete: false };
        let logs = given.iter().map(|log| search.index_of(log)).collect();
        search.states.push(State { logs, cut: None });

        // States that differ only in who has which log have the same future.
        let mut seen = BTreeSet::new();
        seen.insert(sorted(&search.states[0].logs));
        for state in 0..states_max {
            search.expand(state, &mut seen);
            if state + 1 == search.states.len() {
                search.is_complete = true;
                break;
            }
        }
        search
    }

    /// Records who can win in a state, and adds the new states that their cuts lead to.
    fn expand(&mut self, state: usize, seen: &mut BTreeSet<Vec<usize>>) {
        let logs = self.states[state].logs.clone();
        let least_to_win = sorted(&logs)[votes_needed(logs.len()) - 1];
        for (leader, &log) in logs.iter().enumerate() {
            if log < least_to_win || logs[..leader].contains(&log) {
                continue;
            }
            if self.winners.iter().all(|winner| self.log_of(*winner) != log) {
                self.winners.push(Winner { server: leader, state });
            }
            for follower in 0..logs.len() {
                let Some(sent) = self.up_to_conflict(log, logs[follower]) else { continue };
                let mut after = logs.clone();
                after[follower] = sent;
                if seen.insert(sorted(&after)) {
                    let cut = Some(Cut { from: state, leader, follower });
                    self.states.push(State { logs: after, cut });
                }
            }
        }
    }

    fn up_to_conflict(&self, leader: usize, follower: usize) -> Option<usize> {
        let (leader, follower) = (self.prefixes[leader], self.prefixes[follower]);
        let conflict = leader.iter().zip(follower).position(|(own, other)| own != other)?;
        Some(self.index_of(&leader[..=conflict]))
    }

    fn index_of(&self, log: &[u64]) -> usize {
        self.prefixes.partition_point(|other| rank(other) < rank(log))
    }

    fn log_of(&self, winner: Winner) -> usize {
        self.states[winner.state].logs[winner.server]
    }

    /// The winner after the fewest cuts whose log passes a test.
    pub(super) fn winner(&self, is_wanted: &dyn Fn(&[u64]) -> bool) -> Option<Winner> {
        self.winners.iter().copied().find(|winner| is_wanted(self.prefixes[self.log_of(*winner)]))
    }

    /// The terms after `term` that let a server win, and last its own, in which all get a new entry.
    pub(super) fn plan(&self, winner: Winner, term: u64) -> Plan {
        let servers = self.states[0].logs.len();
        let length = self.prefixes[self.log_of(winner)].len() + 1;
        let mut rounds =
            vec![Round { term, leader: winner.server, appends: 1, sent: vec![length; servers] }];
        let mut state = &self.states[winner.state];
        while let Some(Cut { from, leader, follower }) = state.cut {
            // Cuts of one leader in a row take only one term.
            if rounds[0].leader != leader || rounds.len() == 1 {
                rounds.insert(0, Round { term, leader, appends: 0, sent: vec![0; servers] });
            }
            rounds[0].sent[follower] = self.prefixes[state.logs[follower]].len();
            state = &self.states[from];
        }
        for (round, term) in rounds.iter_mut().zip(term + 1..) {
            round.term = term;
        }
        Plan(rounds)
    }
}

fn sorted(logs: &[usize]) -> Vec<usize> {
    let mut logs = logs.to_vec();
    logs.sort_unstable();
    logs
}
