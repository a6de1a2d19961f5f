//! Decides which candidates mattered, from the results of replays.
//!
//! One replay without the event proves little. A removed action can block the conditions of later
//! ones, and any removal shifts the timing. So candidates matter only if the event disappears with
//! both kinds of [`Timing`], and if their removal also makes it much rarer with other seeds.
//!
//! The search is a function of the results so far. It returns the first trial that it lacks, and is
//! then run again, which makes it resumable without a state machine.

use std::collections::BTreeMap;

use scene::Order;
use verify::Ddmin;

use super::candidates::{Candidate, Removal};
use super::report::{CauseKind, Necessity};

/// How many other seeds tell a cause from a coincidence.
const SEEDS: u64 = 4;
/// Longer lists of candidates are first removed in halves.
const SINGLES_MAX: usize = 16;
/// The most sets of redundant causes.
const SETS_MAX: usize = 3;
/// If more lost messages seem to matter, the event merely depends on exact timing.
const NAMED_LOSSES_MAX: usize = 4;

/// One replay.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Trial {
    /// The indices of the candidates that it omits, in ascending order.
    pub(super) removed: Vec<usize>,
    pub(super) timing: Timing,
    pub(super) seed_offset: u64,
}

/// When the remaining actions of the script happen.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Timing {
    /// When their conditions hold, and to the nodes that then have their roles.
    Scripted,
    /// At the same times and to the same nodes as in the original run.
    Recorded,
}

/// What a replay shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Occurrence {
    /// It does not have the event.
    Absent,
    /// It says nothing, as when a fault has missed the leader that it hit in the run.
    Inconclusive,
    /// It has the event with another winner.
    Similar,
    /// It has the event.
    Same,
}

/// What the search has established.
#[derive(Debug, Default, PartialEq, Eq)]
pub(super) struct Conclusions {
    /// The sets of candidates whose removal removes the event.
    pub(super) sets: Vec<(Vec<usize>, Necessity)>,
    /// The candidates whose removal does so only by chance.
    pub(super) coincidences: Vec<usize>,
    /// If no candidate matters, the most that a replay has lacked while it still had the event.
    pub(super) needless: Needless,
    pub(super) is_complete: bool,
}

/// What an event has been seen without.
#[derive(Debug, Default, PartialEq, Eq)]
pub(super) enum Needless {
    /// All candidates.
    #[default]
    All,
    /// All faults and commands. With the default settings too, the replay says nothing.
    Actions,
    /// Nothing: those replays take another course.
    Unknown,
}

/// The input of the search.
pub(super) struct Search<'a> {
    pub(super) candidates: &'a [Candidate],
    /// Whether the two kinds of timing can differ.
    pub(super) has_conditions: bool,
    /// The steps of the candidates that need no confirmation by other seeds. With another seed, such a
    /// fault may hit a node in another role.
    pub(super) direct: &'a [u64],
    /// Whether the commands that set the run up are tested only if no fault matters.
    pub(super) defers_commands: bool,
    pub(super) results: &'a BTreeMap<Trial, Occurrence>,
}

/// A result, or the trial that it needs first.
type NeedsTrial<T> = Result<T, Trial>;

impl Search<'_> {
    /// Adds to `found` until it is complete, or until a trial is missing.
    pub(super) fn run(&self, found: &mut Conclusions) -> NeedsTrial<()> {
        let (losses, others): (Vec<usize>, Vec<usize>) = (0..self.candidates.len())
            .partition(|it| matches!(self.candidates[*it].removal, Removal::Delivery(_)));
        if let Err(trial) = self.find_causes(others, found) {
            // A group is claimed only after all of its replays, and the work may end before them.
            found.sets.retain(|(_, necessity)| *necessity == Necessity::Necessary);
            return Err(trial);
        }
        if (0..self.candidates.len()).any(|it| self.candidates[it].is_lossy && found.is_cause(it)) {
            self.find_losses(&losses, found)?;
        }
        found.is_complete = true;
        Ok(())
    }

    /// Finds the causes among these candidates, and tests what is claimed of them.
    fn find_causes(&self, mut candidates: Vec<usize>, found: &mut Conclusions) -> NeedsTrial<()> {
        // The most informative ones come first, in case the work runs out.
        candidates.order_by_key(|it| self.candidates[*it].kind);
        let is_setup = |index: &usize| {
            let candidate = &self.candidates[*index];
            candidate.kind == CauseKind::Command
                && !candidate.changes_members
                && !self.is_direct(*index)
        };
        if self.defers_commands {
            self.find_sets(candidates.iter().copied().filter(|it| !is_setup(it)).collect(), found)?;
        }
        let has_action = |it: usize| self.candidates[it].moment.is_some() && found.is_cause(it);
        if !(0..self.candidates.len()).any(has_action) {
            *found = Conclusions::default();
            self.find_sets(candidates.clone(), found)?;
        }
        for index in 0..found.sets.len() {
            if found.sets[index].1 == Necessity::AnyOne {
                found.sets[index] = self.test_any_one(&found.sets[index].0, found)?;
            }
        }
        if found.sets.is_empty() && found.coincidences.is_empty() && !candidates.is_empty() {
            found.needless = self.needless(candidates)?;
        }
        Ok(())
    }

    fn needless(&self, mut candidates: Vec<usize>) -> NeedsTrial<Needless> {
        if self.is_seen_without(&candidates)? {
            return Ok(Needless::All);
        }
        candidates.retain(|candidate| self.candidates[*candidate].moment.is_some());
        Ok(if self.is_seen_without(&candidates)? { Needless::Actions } else { Needless::Unknown })
    }

    /// Tests that each member of a group suffices without the others, and without the faults that no
    /// finding names. If one does not, the faults that it needs join the group.
    fn test_any_one(
        &self,
        group: &[usize],
        found: &Conclusions,
    ) -> NeedsTrial<(Vec<usize>, Necessity)> {
        let is_unnamed = |candidate: &usize| {
            self.candidates[*candidate].kind == CauseKind::Fault && !found.is_cause(*candidate)
        };
        let unnamed: Vec<usize> = (0..self.candidates.len()).filter(is_unnamed).collect();
        let mut helpers = Vec::new();
        let mut necessity = Necessity::AnyOne;
        for member in group {
            let others: Vec<usize> = group.iter().copied().filter(|it| it != member).collect();
            let all_others = [&others[..], &unnamed].concat();
            if self.is_seen_without(&all_others)? {
                continue;
            }
            necessity = Necessity::Several;
            if !unnamed.is_empty() && !self.occurs_without(&all_others)? {
                helpers.extend(self.minimal_removal(unnamed.clone(), &others)?);
            }
        }
        Ok((self.extended(group, &helpers)?, necessity))
    }

    /// A group with these further members, if a replay without all of them lacks the event too.
    fn extended(&self, group: &[usize], further: &[usize]) -> NeedsTrial<Vec<usize>> {
        let mut all = [group, further].concat();
        all.sort_unstable();
        all.dedup();
        if self.occurs_without(&all)? {
            all.retain(|candidate| group.contains(candidate));
        }
        Ok(all)
    }

    /// Finds the single causes among these candidates, and then the groups.
    fn find_sets(&self, mut others: Vec<usize>, found: &mut Conclusions) -> NeedsTrial<()> {
        self.find_necessary(&others, found)?;
        others.retain(|it| found.is_undecided(*it));
        if !found.sets.is_empty() {
            // All defaults at once would make a different run, with different timing.
            others.retain(|it| self.candidates[*it].kind != CauseKind::Setting);
        }
        // Faults come first, so that a group mixes them with commands only if it has to.
        let is_fault = |it: &usize| {
            matches!(self.candidates[*it].kind, CauseKind::Fault | CauseKind::LostMessage)
        };
        self.find_redundant(others.iter().copied().filter(is_fault).collect(), found)?;
        others.retain(|it| found.is_undecided(*it));
        self.find_redundant(others, found)
    }

    /// Finds the candidates whose removal alone removes the event.
    fn find_necessary(&self, candidates: &[usize], found: &mut Conclusions) -> NeedsTrial<()> {
        if SINGLES_MAX < candidates.len() {
            for half in candidates.chunks(candidates.len().div_ceil(2)) {
                if !self.occurs_without(half)? {
                    self.find_necessary(half, found)?;
                }
            }
            return Ok(());
        }
        for &candidate in candidates {
            if self.occurs_without(&[candidate])? {
                continue;
            }
            match self.is_coincidence(&[candidate])? {
                true => found.coincidences.push(candidate),
                false => found.sets.push((vec![candidate], Necessity::Necessary)),
            }
        }
        Ok(())
    }

    /// Finds sets whose members replace each other, until the event needs none of the rest.
    fn find_redundant(&self, mut rest: Vec<usize>, found: &mut Conclusions) -> NeedsTrial<()> {
        for _ in 0..SETS_MAX {
            if rest.is_empty() || self.occurs_without(&rest)? {
                break;
            }
            let set = self.minimal_removal(rest.clone(), &[])?;
            rest.retain(|it| !set.contains(it));
            if self.is_coincidence(&set)? {
                found.coincidences.extend(set);
                continue;
            }
            let substitutes = self.substitutes(&set, &rest)?;
            rest.retain(|it| !substitutes.contains(it));
            let group = self.extended(&set, &substitutes)?;
            let necessity = match group.len() {
                1 => Necessity::Necessary,
                _ if substitutes.is_empty() => Necessity::AnyOne,
                _ => Necessity::Several,
            };
            found.sets.push((group, necessity));
        }
        Ok(())
    }

    /// Restores as many of these candidates as possible without restoring the event. Those in
    /// `absent` stay removed.
    fn minimal_removal(&self, removed: Vec<usize>, absent: &[usize]) -> NeedsTrial<Vec<usize>> {
        Ddmin::quick(removed.len(), removed.len().div_ceil(4), 4).run(removed, |fewer| {
            let occurs = fewer.is_empty() || self.occurs_without(&[&fewer, absent].concat())?;
            Ok((!occurs).then_some(fewer))
        })
    }

    /// The faults that can be removed in place of a member of the set, like a third crash where two
    /// suffice.
    fn substitutes(&self, set: &[usize], rest: &[usize]) -> NeedsTrial<Vec<usize>> {
        let mut substitutes = Vec::new();
        for &other in rest.iter().filter(|it| self.candidates[**it].kind == CauseKind::Fault) {
            for position in 0..set.len() {
                let mut changed = set.to_vec();
                changed[position] = other;
                if !self.occurs_without(&changed)? && !self.is_coincidence(&changed)? {
                    substitutes.push(other);
                    break;
                }
            }
        }
        Ok(substitutes)
    }

    /// Finds the randomly lost messages whose delivery removes the event. Another seed would lose
    /// other messages, so it cannot confirm them.
    fn find_losses(&self, losses: &[usize], found: &mut Conclusions) -> NeedsTrial<()> {
        let mut needed = Vec::new();
        for &loss in losses {
            if !self.occurs_without(&[loss])? {
                needed.push((vec![loss], Necessity::Necessary));
            }
        }
        if needed.len() <= NAMED_LOSSES_MAX {
            found.sets.extend(needed);
        }
        Ok(())
    }

    /// Whether the event still occurs, or nothing shows that it does not.
    fn occurs_without(&self, removed: &[usize]) -> NeedsTrial<bool> {
        let scripted = self.result(removed, Timing::Scripted, 0)?;
        Ok(scripted == Occurrence::Inconclusive || self.is_seen_without(removed)?)
    }

    /// Whether a replay has the event.
    fn is_seen_without(&self, removed: &[usize]) -> NeedsTrial<bool> {
        Ok(self.result(removed, Timing::Scripted, 0)? == Occurrence::Same
            || self.has_conditions
                && self.result(removed, Timing::Recorded, 0)? == Occurrence::Same)
    }

    /// Whether, with other seeds, the event is more than half as frequent without the candidates as
    /// with them. Another winner is another result only if all seeds agree on the winner: otherwise
    /// any shift of the timing would be a cause.
    fn is_coincidence(&self, removed: &[usize]) -> NeedsTrial<bool> {
        if removed.iter().any(|it| self.is_direct(*it)) {
            return Ok(false);
        }
        let total = |removed: &[usize], seeds: u64, least: Occurrence| -> NeedsTrial<u64> {
            let occurs =
                |seed| Ok(u64::from(least <= self.result(removed, Timing::Scripted, seed)?));
            (1..=seeds).map(occurs).sum()
        };
        let has_other_winner = self.result(removed, Timing::Scripted, 0)? == Occurrence::Similar;
        if !has_other_winner && total(removed, SEEDS / 2, Occurrence::Similar)? == 0 {
            return Ok(false);
        }
        let usual = total(&[], SEEDS, Occurrence::Same)?;
        if has_other_winner {
            return Ok(usual < SEEDS || 0 < total(removed, SEEDS, Occurrence::Same)?);
        }
        let least = if usual == SEEDS { Occurrence::Same } else { Occurrence::Similar };
        Ok(total(&[], SEEDS, least)? < 2 * total(removed, SEEDS, least)?)
    }

    fn is_direct(&self, candidate: usize) -> bool {
        let Candidate { moment, is_by_hand, .. } = self.candidates[candidate];
        is_by_hand || moment.is_some_and(|(step, _)| self.direct.contains(&step))
    }

    fn result(
        &self,
        removed: &[usize],
        timing: Timing,
        seed_offset: u64,
    ) -> NeedsTrial<Occurrence> {
        let mut trial = Trial { removed: removed.to_vec(), timing, seed_offset };
        trial.removed.sort_unstable();
        self.results.get(&trial).copied().ok_or(trial)
    }
}

impl Conclusions {
    /// Whether a candidate may still belong to a set.
    fn is_undecided(&self, candidate: usize) -> bool {
        !self.is_cause(candidate) && !self.coincidences.contains(&candidate)
    }

    fn is_cause(&self, candidate: usize) -> bool {
        self.sets.iter().any(|(set, _)| set.contains(&candidate))
    }
}

#[cfg(test)]
mod tests {
    use Necessity::{AnyOne, Necessary, Several};

    use super::*;

    /// Searches among this many faults. `occurs` gets a trial and tells which faults it has.
    fn search(faults: usize, occurs: fn(&Trial, &dyn Fn(usize) -> bool) -> bool) -> Conclusions {
        let fault = |index| Candidate {
            kind: CauseKind::Fault,
            text: sim::Sentence::default(),
            name: String::new(),
            moment: None,
            removal: Removal::Action(index),
            is_lossy: false,
            changes_members: false,
            is_by_hand: false,
        };
        let candidates: Vec<_> = (0..faults).map(fault).collect();
        let mut results = BTreeMap::new();
        loop {
            let mut found = Conclusions::default();
            let search = Search {
                candidates: &candidates,
                has_conditions: true,
                direct: &[],
                defers_commands: false,
                results: &results,
            };
            let Err(trial) = search.run(&mut found) else { return found };
            let has_event = occurs(&trial, &|it| !trial.removed.contains(&it));
            results.insert(trial, if has_event { Occurrence::Same } else { Occurrence::Absent });
            assert!(results.len() < 200, "the search is not linear in {faults} faults");
        }
    }

    #[test]
    fn names_joint_causes_among_many() {
        let found = search(500, |_, has| has(17) && has(402));
        assert_eq!(found.sets, [(vec![17], Necessary), (vec![402], Necessary)]);
    }

    #[test]
    fn groups_redundant_causes() {
        let found = search(6, |_, has| has(0) && (has(2) || has(5)));
        assert_eq!(found.sets, [(vec![0], Necessary), (vec![2, 5], AnyOne)]);
        let found = search(4, |_, has| 2 <= [0, 1, 3].into_iter().filter(|it| has(*it)).count());
        assert_eq!(found.sets, [(vec![0, 1, 3], Several)]);
    }

    #[test]
    fn group_has_the_fault_that_a_member_needs() {
        // Fault 0 suffices alone, but fault 1 only together with fault 2.
        let found = search(4, |_, has| has(0) || has(1) && has(2));
        assert_eq!(found.sets, [(vec![0, 1, 2], Several)]);
    }

    #[test]
    fn two_groups_do_not_help_each_other() {
        let mut found = search(4, |_, has| (has(0) || has(1)) && (has(2) || has(3)));
        found.sets.order_by(|one, other| one.0.cmp(&other.0));
        assert_eq!(found.sets, [(vec![0, 1], AnyOne), (vec![2, 3], AnyOne)]);
    }

    #[test]
    fn ignores_action_that_only_unblocks_script() {
        let found = search(2, |trial, has| has(1) && (has(0) || trial.timing == Timing::Recorded));
        assert_eq!(found.sets, [(vec![1], Necessary)]);
    }

    #[test]
    fn ignores_coincidence() {
        let found = search(2, |trial, has| has(1) && (has(0) || 0 < trial.seed_offset));
        assert_eq!((found.sets, found.coincidences), (vec![(vec![1], Necessary)], vec![0]));
    }
}
