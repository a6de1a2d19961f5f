//! Searches backwards from the given logs, one term at a time.
//!
//! The state of the search is what each server *needs* to have at that time. At the end, each needs
//! its given log. Before a term, its leader needs the log that it began with. Every server whose need
//! is a prefix of the leader's log needs nothing before that term, because it can get all of it then.
//! It stays empty, and so votes for anyone. An election fails if too many needs outrank its leader.
//!
//! This covers every history. Whatever happens in one, its servers have at least these needs: a log
//! that no later leader sends must be there already. That holds too if a leader loses its own entries
//! in a power loss. A term with given entries leaves no choice. The only choice is in a *free* term,
//! which has none: it can have a leader that sends older entries, as in Figure 8(c).
//!
//! Such a leader may owe its votes to a *lost entry*: one that it appended in an earlier free term,
//! and that is overwritten in the end. `1, 1, 2, 3, 5 5, 5 6, 5 6` needs one, of term 4. The search
//! assumes that the overwriting works out, and [`Plan::leads_to`] then checks it. If it never does,
//! the state stays undecided.

use std::collections::BTreeMap;

use super::plan::{Log, Plan, Rank, Round, rank, votes_needed};

/// The most states of all searches for one verdict.
pub(super) const STATES_MAX: usize = 20_000;

/// What a server must have.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct Need<'a> {
    log: &'a [u64],
    /// If the log is followed by a lost entry, the last given term before that of the entry.
    lost_after: Option<u64>,
}

impl<'a> Need<'a> {
    const fn exactly(log: &'a [u64]) -> Self {
        Self { log, lost_after: None }
    }

    fn rank(self) -> Rank {
        self.lost_after.map_or(rank(self.log), |term| (term, usize::MAX))
    }

    /// Whether a leader with that log can send all of this one. Nobody can send an empty log.
    fn is_sent_by(self, leader: Self) -> bool {
        match self.lost_after {
            None => !self.log.is_empty() && leader.log.starts_with(self.log),
            Some(_) => self.log == leader.log && self.lost_after <= leader.lost_after,
        }
    }

    fn len(self) -> usize {
        self.log.len() + usize::from(self.lost_after.is_some())
    }
}

/// The need of each server, if it has one.
type Needs<'a> = Vec<Option<Need<'a>>>;

/// A term of which the given logs have entries.
#[derive(Clone, Copy)]
struct GivenTerm<'a> {
    term: u64,
    /// The log with which its leader began.
    base: &'a [u64],
    /// The longest log that ends in this term.
    log: &'a [u64],
}

/// A leader that a free term can have.
struct Candidate<'a> {
    server: usize,
    /// What it has when it stands for election.
    need: Need<'a>,
    /// What it has when it sends its entries.
    sends: Need<'a>,
}

/// An election that cannot have been held.
#[derive(Clone, Debug)]
pub(super) struct Denial {
    pub(super) term: u64,
    /// The log of its winner.
    pub(super) base: Log,
    /// The logs of those who would have denied it, from the least up to date on.
    pub(super) deniers: Vec<Log>,
    /// Whether these are only the fewest, because other later terms would leave other deniers.
    pub(super) is_best_case: bool,
}

/// Why there is no plan.
#[derive(Debug)]
pub(super) enum Failure {
    Denied(Denial),
    /// See [`STATES_MAX`].
    Limit,
    /// No way was found to overwrite a lost entry, but one may exist.
    Undecided,
}

pub(super) struct Search<'a> {
    goal: &'a [Log],
    terms: Vec<GivenTerm<'a>>,
    /// How many servers may deny a leader.
    deniers_max: usize,
    allows_lost_entries: bool,
    /// The later terms of the path that is being tried, the last one first.
    path: Vec<Round>,
    /// For a number of given terms and sorted needs, the most free terms with which they have failed.
    failed: BTreeMap<(usize, Needs<'a>), u64>,
    /// The earliest election that any path has failed at.
    denial: Option<Denial>,
    /// How many plans have failed only when they were played forwards.
    doubts: usize,
    states: usize,
}

impl<'a> Search<'a> {
    /// The logs must break no stated rule, so that each term has one base.
    pub(super) fn new(goal: &'a [Log]) -> Self {
        let mut terms: BTreeMap<u64, GivenTerm<'a>> = BTreeMap::new();
        for log in goal {
            for &term in log {
                let base = &log[..log.partition_point(|other| *other < term)];
                let log = &log[..log.partition_point(|other| *other <= term)];
                if terms.get(&term).is_none_or(|known| known.log.len() < log.len()) {
                    terms.insert(term, GivenTerm { term, base, log });
                }
            }
        }
        Self {
            goal,
            terms: terms.into_values().collect(),
            deniers_max: goal.len() - votes_needed(goal.len()),
            allows_lost_entries: false,
            path: Vec::new(),
            failed: BTreeMap::new(),
            denial: None,
            doubts: 0,
            states: 0,
        }
    }

    /// Whether every search that found no plan has proved that there is none.
    pub(super) const fn was_complete(&self) -> bool {
        self.doubts == 0 && self.states <= STATES_MAX
    }

    /// The plan that ends in the earliest term, which is at most `last_term`.
    pub(super) fn shortest(&mut self, last_term: Option<u64>) -> Result<Plan, Failure> {
        if let Some(denial) = self.denial_by_branches() {
            return Err(Failure::Denied(denial));
        }
        // Each free term with a leader meets a need, so even an endless supply of them ends.
        let Some(plan) = self.up_to(last_term.unwrap_or(u64::MAX)) else {
            return Err(if STATES_MAX < self.states {
                Failure::Limit
            } else if 0 < self.doubts {
                Failure::Undecided
            } else {
                Failure::Denied(self.denial.take().expect("the path without free terms has failed"))
            });
        };
        let highest = self.term_before(self.terms.len());
        let shorter = (highest..plan.last_term()).find_map(|term| self.up_to(term));
        Ok(shorter.unwrap_or(plan))
    }

    /// The plainest reason: logs that have forked need a server each, whatever happens later.
    fn denial_by_branches(&self) -> Option<Denial> {
        for (index, given) in self.terms.iter().enumerate() {
            let earlier = &self.terms[..index];
            let is_extended = |log| earlier.iter().any(|other| other.base.starts_with(log));
            let branches = earlier.iter().map(|other| other.log).filter(|log| !is_extended(log));
            let needs: Needs<'_> = branches.map(|log| Some(Need::exactly(log))).collect();
            if !self.can_win(Need::exactly(given.base), &needs) {
                return Some(denial(given, &needs));
            }
        }
        None
    }

    /// A plan that ends by this term, without lost entries if possible.
    fn up_to(&mut self, last_term: u64) -> Option<Plan> {
        let needs: Needs<'a> = self.goal.iter().map(|log| Some(Need::exactly(log))).collect();
        for allows_lost_entries in [false, true] {
            self.allows_lost_entries = allows_lost_entries;
            self.failed.clear();
            if let Some(plan) = self.free_terms(self.terms.len(), last_term, &needs) {
                return Some(plan.simplified(self.goal));
            }
        }
        None
    }

    /// The last of the first `count` given terms.
    fn term_before(&self, count: usize) -> u64 {
        self.terms[..count].last().map_or(0, |given| given.term)
    }

    /// The given term after the first `count`, if it directly follows this term.
    fn next_given(&self, count: usize, term: u64) -> Option<&GivenTerm<'a>> {
        self.terms.get(count).filter(|next| next.term - 1 == term)
    }

    /// Meets the needs with the first `count` given terms, and the free ones up to `term`.
    fn free_terms(&mut self, count: usize, term: u64, needs: &Needs<'a>) -> Option<Plan> {
        let mut sorted = needs.clone();
        sorted.sort_unstable();
        let key = (count, sorted);
        if STATES_MAX < self.states || self.failed.get(&key).is_some_and(|failed| term <= *failed) {
            return None;
        }
        self.states += 1;
        let doubts = self.doubts;
        if let Some(plan) = self.given_term(count, needs) {
            return Some(plan);
        }
        if self.term_before(count) < term {
            let mut candidates = self.candidates(count, needs);
            if self.allows_lost_entries {
                candidates.extend(self.candidates_with_lost_entry(count, term, needs));
            }
            for Candidate { server, need, sends } in candidates {
                let appends = usize::from(need != sends);
                let (round, before) = undo(needs, term, server, need, sends, appends);
                self.path.push(round);
                let plan = self.free_terms(count, term - 1, &before);
                self.path.pop();
                if plan.is_some() {
                    return plan;
                }
            }
        }
        // A leader of this term might do nothing but overwrite a lost entry.
        if self.allows_lost_entries
            && self.next_given(count, term).is_some()
            && self.term_before(count) < term
            && let Some(plan) = self.free_terms(count, term - 1, needs)
        {
            return Some(plan);
        }
        // Whether a lost entry is overwritten depends on the later terms, so a doubt may not recur.
        if doubts == self.doubts {
            self.failed.insert(key, term);
        }
        None
    }

    /// Meets the needs with the first `count` given terms, and no later one.
    fn given_term(&mut self, count: usize, needs: &Needs<'a>) -> Option<Plan> {
        let Some(&given) = self.terms[..count].last() else { return self.complete_plan() };
        if needs.iter().flatten().any(|need| need.lost_after == Some(given.term)) {
            return None;
        }
        let (base, sends) = (Need::exactly(given.base), Need::exactly(given.log));
        let leader = self.natural_leader(needs, sends);
        let appends = given.log.len() - given.base.len();
        let (round, before) = undo(needs, given.term, leader, base, sends, appends);
        if !self.can_win(base, &before) {
            self.record_denial(&given, &before);
            return None;
        }
        self.path.push(round);
        let plan = self.free_terms(count - 1, given.term - 1, &before);
        self.path.pop();
        plan
    }

    /// Of the servers that need a term's whole log, the one that ends with the most entries.
    fn natural_leader(&self, needs: &Needs<'a>, log: Need<'a>) -> usize {
        let holders = (0..needs.len()).filter(|server| needs[*server] == Some(log));
        let leader = holders.rev().max_by_key(|server| self.goal[*server].len());
        leader.expect("nobody has sent the last entry of this term but its leader")
    }

    fn complete_plan(&mut self) -> Option<Plan> {
        let plan = Plan(self.path.iter().rev().cloned().collect()).with_lowest_terms(self.goal);
        if plan.leads_to(self.goal) {
            return Some(plan);
        }
        self.doubts += 1;
        None
    }

    fn can_win(&self, leader: Need<'_>, needs: &Needs<'_>) -> bool {
        let deniers = needs.iter().flatten().filter(|need| leader.rank() < need.rank());
        deniers.count() <= self.deniers_max
    }

    /// The leaders that would be of use in a free term after the first `count` given ones.
    fn candidates(&self, count: usize, needs: &Needs<'a>) -> Vec<Candidate<'a>> {
        let mut candidates = Vec::new();
        for (server, sends) in needs.iter().enumerate() {
            let Some(sends) = *sends else { continue };
            // A server that needs more can win whenever this one can, and sends more.
            let is_outdone =
                needs.iter().flatten().any(|other| *other != sends && sends.is_sent_by(*other));
            if !is_outdone && 1 < met_by(sends, needs) && self.can_win(sends, needs) {
                candidates.push(Candidate { server, need: sends, sends });
            }
            // It appends its lost entry now, and may have won with an earlier one.
            if sends.lost_after == Some(self.term_before(count)) {
                let earlier = self.with_lost_entry(sends.log, count - 1);
                let logs = std::iter::once(Need::exactly(sends.log)).chain(earlier);
                // Those who get the entry from it do not have it yet.
                let unmet = needs.iter().map(|need| need.filter(|need| !need.is_sent_by(sends)));
                let unmet: Needs<'a> = unmet.collect();
                let winners = logs.filter(|need| self.can_win(*need, &unmet));
                candidates.extend(winners.map(|need| Candidate { server, need, sends }));
            }
        }
        candidates
    }

    /// The further leaders that would be of use with a lost entry, which they still have afterwards.
    fn candidates_with_lost_entry(
        &self,
        count: usize,
        term: u64,
        needs: &Needs<'a>,
    ) -> Vec<Candidate<'a>> {
        let mut candidates = Vec::new();
        for log in self.prefixes(count) {
            let plain = Need::exactly(log);
            let has_winner = needs
                .iter()
                .flatten()
                .any(|other| plain.is_sent_by(*other) && self.can_win(*other, needs));
            if met_by(plain, needs) < 2 || has_winner {
                continue;
            }
            for need in self.with_lost_entry(log, count).filter(|need| self.can_win(*need, needs)) {
                for server in (0..needs.len()).filter(|server| needs[*server].is_none()) {
                    // Nobody can have overwritten it by the next election.
                    let mut afterwards = needs.clone();
                    afterwards[server] = Some(need);
                    let next = self.next_given(count, term);
                    if next.is_none_or(|next| self.can_win(Need::exactly(next.base), &afterwards)) {
                        candidates.push(Candidate { server, need, sends: need });
                    }
                }
            }
        }
        candidates
    }

    /// The logs that some server needs at some time, within the first `count` given terms. A leader
    /// with any other log might as well have the next longer one of these.
    fn prefixes(&self, count: usize) -> Vec<&'a [u64]> {
        let of_terms = self.terms.iter().flat_map(|given| [given.base, given.log]);
        let mut logs: Vec<&[u64]> = self.goal.iter().map(Vec::as_slice).chain(of_terms).collect();
        logs.retain(|log| log.last().is_some_and(|last| *last <= self.term_before(count)));
        logs.sort_unstable();
        logs.dedup();
        logs
    }

    /// This log with a lost entry from each free term that directly follows one of the first `count`
    /// given ones.
    fn with_lost_entry(&self, log: &'a [u64], count: usize) -> impl Iterator<Item = Need<'a>> {
        let is_given = |term| self.terms.iter().any(|given| given.term == term);
        let terms = self.terms[..count].iter().map(|given| given.term);
        let usable = terms.filter(move |term| rank(log).0 <= *term && !is_given(term + 1));
        usable.map(move |term| Need { log, lost_after: Some(term) })
    }

    /// Keeps the failure of the path that has come furthest, with the fewest deniers.
    fn record_denial(&mut self, given: &GivenTerm<'_>, needs: &Needs<'_>) {
        // A student would not think of a lost entry, and here it has not helped.
        if needs.iter().flatten().any(|need| need.lost_after.is_some()) {
            return;
        }
        let found = denial(given, needs);
        self.denial = Some(match self.denial.take() {
            Some(known) if known.term < found.term => known,
            Some(known) if known.term == found.term => {
                let is_best_case = known.is_best_case;
                let (fewer, more) = if found.deniers.len() < known.deniers.len() {
                    (found, known)
                } else {
                    (known, found)
                };
                let copies = |denial: &Denial, log| {
                    denial.deniers.iter().filter(|other| *other == log).count()
                };
                let differs =
                    fewer.deniers.iter().any(|log| copies(&more, log) < copies(&fewer, log));
                Denial { is_best_case: is_best_case || differs, ..fewer }
            }
            Some(_) | None => found,
        });
    }
}

/// How many of the needs this leader can meet, including its own.
fn met_by(leader: Need<'_>, needs: &Needs<'_>) -> usize {
    needs.iter().flatten().filter(|need| need.is_sent_by(leader)).count()
}

/// A term whose leader begins with `need` and sends `sends`, and the needs before it.
fn undo<'a>(
    needs: &Needs<'a>,
    term: u64,
    leader: usize,
    need: Need<'a>,
    sends: Need<'a>,
    appends: usize,
) -> (Round, Needs<'a>) {
    let mut before = needs.clone();
    let mut sent = vec![0; needs.len()];
    for (server, count) in sent.iter_mut().enumerate() {
        if let Some(met) = before[server].take_if(|need| need.is_sent_by(sends)) {
            *count = met.len();
        }
    }
    before[leader] = Some(need);
    (Round { term, leader, appends, sent }, before)
}

fn denial(given: &GivenTerm<'_>, needs: &Needs<'_>) -> Denial {
    let outranks = |need: &&Need<'_>| rank(given.base) < need.rank();
    let mut deniers: Vec<Log> =
        needs.iter().flatten().filter(outranks).map(|need| need.log.to_vec()).collect();
    deniers.sort_by_key(|log| rank(log));
    Denial { term: given.term, base: given.base.to_vec(), deniers, is_best_case: false }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn search_at_its_limit_denies_nothing() {
        // These logs can occur, but only through a free term.
        let logs = [vec![1, 2], vec![1, 2], vec![1, 3]];
        assert!(Search::new(&logs).shortest(None).is_ok());
        let mut exhausted = Search { states: STATES_MAX, ..Search::new(&logs) };
        assert!(matches!(exhausted.shortest(None), Err(Failure::Limit)));
    }
}
