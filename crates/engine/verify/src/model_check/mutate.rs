//! Mutates a run from which nothing more can be removed: adds, moves or repeats a few steps, gives
//! them to other servers, or draws new settings. If the same property is still violated and other
//! steps can then be removed, the result is a shorter run, or one of the same length to continue
//! from.
//!
//! The random numbers have fixed seeds, so a run shrinks to the same result on every machine. If no
//! shorter run is found, there may still be one; only an exhaustive search can rule that out.

use std::ops::Range;

use protocol::{Micros, NodeId};
use run_format::Setting;
use sim::{Event, Fault};

use super::bounds::{Bounds, Timeouts};
use super::shrink::{Candidate, Shrinker};
use super::state::State;
use super::steps::{self, RecordedStep};
use super::{Shrinkable, moves, roles};
use crate::Rng;
use crate::fuzz::FaultProfile;

/// The number of attempts, if each takes as many steps as the square of the length of the run.
const ATTEMPTS: u64 = 15_000;
const STEPS_MAX: u64 = 10_000_000;
/// How many steps longer than the run a variant may be, before any step is removed.
const LONGER_MAX: usize = 8;
/// How many steps longer than the shortest run the base of further mutations may be.
const DETOUR_MAX: usize = 2;
/// The per-mille probability of accepting such a longer run.
const DETOUR_PERMILLE: u64 = 100;
/// How many settings a variant may add to the original run.
const SETTINGS_MAX: usize = 2;

/// Looks for a shorter run. Another seed may find another one.
pub(super) fn mutate<S: Shrinkable>(
    shrinker: &Shrinker<S>,
    candidate: &Candidate<S>,
    seed: u64,
) -> Option<Candidate<S>> {
    let mut best = BaseRun::of(candidate.clone());
    let mut current = BaseRun::of(candidate.clone());
    let mut rng = Rng::new(seed);
    let mut budget = steps_max(candidate);
    while budget > 0 {
        if rng.permille(1) {
            current = BaseRun::of(best.candidate.clone());
        }
        let Some(other) = current.variant(shrinker, &mut rng, &mut budget) else { continue };
        let (count, shortest) = (other.trace.len(), best.candidate.trace.len());
        if count < shortest {
            budget = steps_max(&other);
            best = BaseRun::of(other.clone());
        }
        // A longer run is accepted occasionally, since it may lead to shorter ones.
        let may_be_longer = count <= shortest + DETOUR_MAX && rng.permille(DETOUR_PERMILLE);
        if (count <= current.candidate.trace.len().max(shortest) || may_be_longer)
            && other.settings.len() <= candidate.settings.len() + SETTINGS_MAX
        {
            current = BaseRun::of(other);
        }
    }
    (best.candidate.trace.len() < candidate.trace.len()).then_some(best.candidate)
}

/// The step budget for finding a run that is shorter than this one.
fn steps_max<S: Shrinkable>(candidate: &Candidate<S>) -> u64 {
    let count = candidate.trace.len() as u64;
    STEPS_MAX.min(ATTEMPTS * count * count)
}

/// The run that is mutated, and the state before each of its steps.
struct BaseRun<S: Shrinkable> {
    candidate: Candidate<S>,
    states: Vec<State<S>>,
}

/// A variant under construction.
struct Draft<S: Shrinkable> {
    settings: Vec<Setting>,
    initial: State<S>,
    trace: Vec<RecordedStep<S>>,
    is_changed: bool,
}

impl<S: Shrinkable> BaseRun<S> {
    fn of(candidate: Candidate<S>) -> Self {
        let mut state = candidate.initial.clone();
        let mut events: Vec<Event<S::Node>> = Vec::new();
        let mut states = Vec::new();
        for recorded in &candidate.trace {
            states.push(state.clone());
            state.execute(&recorded.choice, &mut events);
        }
        Self { candidate, states }
    }

    /// Makes one attempt to find another run that violates the same property and from which no
    /// single step can be removed.
    fn variant(
        &self,
        shrinker: &Shrinker<S>,
        rng: &mut Rng,
        budget: &mut u64,
    ) -> Option<Candidate<S>> {
        let Candidate { settings, initial, trace, .. } = &self.candidate;
        let (settings, initial, trace) = (settings.clone(), initial.clone(), trace.clone());
        let mut draft = Draft { settings, initial, trace, is_changed: false };
        // Removes a few steps in half of the attempts, so that other steps must replace them.
        if rng.permille(500) {
            let index = rng.index(draft.trace.len())?;
            let end = index + 1 + rng.index(3)?.min(rng.index(3)?);
            draft.trace.drain(index..end.min(draft.trace.len()));
            draft.is_changed = true;
        }
        // Usually one change, and occasionally more.
        let changes = 1 + rng.below(3).min(rng.below(3));
        for _ in 0..changes {
            *budget = budget.saturating_sub(draft.trace.len() as u64);
            self.change(&mut draft, shrinker, rng)?;
            draft.is_changed = true;
        }
        *budget = budget.saturating_sub(draft.trace.len() as u64);
        let Draft { settings, initial, trace, is_changed: _ } = draft;
        let (trace, failure) = shrinker.reproduce(&initial, &trace)?;
        if self.candidate.trace.len() + LONGER_MAX < trace.len() {
            return None;
        }
        let mut other = Candidate { settings, initial, trace, failure };
        // Most of the new steps are not needed, so these are removed first.
        let new = self.changed_range(&other.trace);
        remove_single_steps(shrinker, &mut other, new, budget);
        if self.is_same(&other) {
            return None;
        }
        while remove_single_steps(shrinker, &mut other, 0..usize::MAX, budget) {}
        (!self.is_same(&other)).then_some(other)
    }

    /// The range of the new steps: those between the common prefix and the common suffix.
    fn changed_range(&self, trace: &[RecordedStep<S>]) -> Range<usize> {
        let old = &self.candidate.trace;
        let same = |(one, other): &(&RecordedStep<S>, &RecordedStep<S>)| one.choice == other.choice;
        let first = old.iter().zip(trace).take_while(same).count();
        let max_suffix = old.len().min(trace.len()) - first;
        let last =
            old.iter().rev().zip(trace.iter().rev()).take(max_suffix).take_while(same).count();
        first..trace.len() - last
    }

    fn is_same(&self, other: &Candidate<S>) -> bool {
        let Candidate { settings, trace, .. } = &self.candidate;
        let mut pairs = trace.iter().zip(&other.trace);
        trace.len() == other.trace.len()
            && *settings == other.settings
            && pairs.all(|(one, other)| one.choice == other.choice)
    }

    /// Makes one random change. Returns `None` if it is not possible.
    fn change(&self, draft: &mut Draft<S>, shrinker: &Shrinker<S>, rng: &mut Rng) -> Option<()> {
        let count = draft.trace.len();
        let index = rng.index(count)?;
        let range = index..(index + 1 + rng.index(5)?).min(count);
        match rng.below(20) {
            0..6 => {
                let new = self.random_steps(draft, index, rng)?;
                draft.trace.splice(index..index, new);
            }
            6..9 => {
                let new = Self::random_command(draft, rng)?;
                draft.trace.insert(index, new);
            }
            9 => {
                draft.trace.splice(index..index, Self::random_restart(draft, rng)?);
            }
            10..13 => {
                let recorded = draft.trace.remove(index);
                draft.trace.insert(rng.index(count)?, recorded);
            }
            13..15 => {
                let copied = draft.trace[range].to_vec();
                let to = rng.index(count)?;
                draft.trace.splice(to..to, copied);
            }
            15 | 16 => Self::swap_roles(draft, index..count, rng)?,
            17 => Self::swap_roles(draft, range, rng)?,
            _ => Self::mutate_settings(draft, shrinker, rng)?,
        }
        Some(())
    }

    /// A few random steps that are possible at this position.
    fn random_steps(
        &self,
        draft: &Draft<S>,
        index: usize,
        rng: &mut Rng,
    ) -> Option<Vec<RecordedStep<S>>> {
        let cached = self.states.get(index).filter(|_| !draft.is_changed);
        let mut state = cached.unwrap_or(&draft.initial).clone();
        if cached.is_none() {
            steps::replay(&mut state, &draft.trace[..index]);
        }
        let mut events = Vec::new();
        let mut new = Vec::new();
        for _ in 0..=rng.below(3) {
            let all = moves::all(&state, &unbounded());
            let nth = rng.index(all.len())?;
            let choice = all.into_iter().nth(nth)?.choice;
            new.push(RecordedStep::of(&state.world, Micros(0), &choice));
            if state.execute(&choice, &mut events).is_some() {
                break;
            }
        }
        Some(new)
    }

    fn random_command(draft: &Draft<S>, rng: &mut Rng) -> Option<RecordedStep<S>> {
        let world = &draft.initial.world;
        let server = Some(random_server(draft, rng)?);
        let command = match rng.permille(700) {
            true => S::request(world, rng, server),
            false => S::admin_command(world, rng, server),
        };
        S::choice(world, &command?).ok().map(RecordedStep::untimed)
    }

    fn random_restart(draft: &Draft<S>, rng: &mut Rng) -> Option<[RecordedStep<S>; 2]> {
        let node = random_server(draft, rng)?;
        let stop = if rng.permille(500) { Fault::Crash(node) } else { Fault::PowerLoss(node) };
        Some([stop, Fault::Restart(node)].map(|fault| RecordedStep::untimed(fault.into())))
    }

    /// Two servers exchange their roles in these steps, or one takes both roles.
    fn swap_roles(draft: &mut Draft<S>, range: Range<usize>, rng: &mut Rng) -> Option<()> {
        let names = roles::servers(&draft.initial);
        let (one, other) = (&names[rng.index(names.len())?], &names[rng.index(names.len())?]);
        let both = rng.permille(300);
        let rename = |name: &str| match name {
            name if name == one => other.clone(),
            name if name == other && !both => one.clone(),
            name => name.to_owned(),
        };
        let initial = &draft.initial;
        let renamed = roles::renamed([initial, initial], &draft.trace[range.clone()], &rename);
        draft.trace.splice(range, renamed);
        Some(())
    }

    /// Removes a setting, reduces a number in one, takes one from the original run, or draws one as
    /// for a fuzz run.
    fn mutate_settings(draft: &mut Draft<S>, shrinker: &Shrinker<S>, rng: &mut Rng) -> Option<()> {
        let mut settings = draft.settings.clone();
        let index = rng.index(settings.len())?;
        let other = match rng.below(4) {
            0 => {
                settings.remove(index);
                None
            }
            1 => {
                let Setting { key, value } = settings[index].clone();
                let number = value.parse::<u64>().ok().filter(|number| 0 < *number)?;
                let smaller = if rng.permille(500) { number - 1 } else { rng.below(number) };
                Some(Setting { key, value: smaller.to_string() })
            }
            2 => shrinker.base.config.get(rng.index(shrinker.base.config.len())?).cloned(),
            _ => {
                let profile = rng.choose([FaultProfile::Swarm, FaultProfile::Targeted]);
                let mut drawn = S::draw_run(shrinker.system, rng, profile).config;
                Some(drawn.swap_remove(rng.index(drawn.len())?))
            }
        };
        if let Some(other) = other {
            settings.retain(|setting| setting.key != other.key);
            settings.push(other);
        }
        Self::switch_settings(draft, settings, shrinker, rng)
    }

    /// Switches the draft to these settings. If there are fewer servers, some take the roles of
    /// several.
    fn switch_settings(
        draft: &mut Draft<S>,
        settings: Vec<Setting>,
        shrinker: &Shrinker<S>,
        rng: &mut Rng,
    ) -> Option<()> {
        let initial = shrinker.initial_state(&settings)?;
        let [before, after] = [&draft.initial, &initial].map(roles::servers);
        if shrinker.servers < after.len() {
            return None;
        }
        let mut roles = Vec::new();
        for (nth, name) in before.iter().enumerate() {
            let keeps_role = before.len() <= after.len() || rng.permille(500);
            let other = &after[rng.index(after.len())?];
            roles.push((name, after.get(nth).filter(|_| keeps_role).unwrap_or(other)));
        }
        let rename = |name: &str| roles::mapped_name(&roles, name);
        draft.trace = roles::renamed([&draft.initial, &initial], &draft.trace, &rename);
        (draft.settings, draft.initial) = (settings, initial);
        // A restarted server can substitute for a removed one, because it loses its volatile state.
        if after.len() < before.len() && rng.permille(500) {
            let index = rng.index(draft.trace.len())?;
            draft.trace.splice(index..index, Self::random_restart(draft, rng)?);
        }
        Some(())
    }
}

/// Removes each of these steps that can be removed alone, from the first to the last. Returns true
/// if it removed any.
fn remove_single_steps<S: Shrinkable>(
    shrinker: &Shrinker<S>,
    candidate: &mut Candidate<S>,
    range: Range<usize>,
    budget: &mut u64,
) -> bool {
    let before = candidate.trace.len();
    let mut state = candidate.initial.clone();
    steps::replay(&mut state, &candidate.trace[..range.start]);
    let mut events: Vec<Event<S::Node>> = Vec::new();
    // The steps after the range are kept.
    let after = before.saturating_sub(range.end).max(1);
    let mut index = range.start;
    while index + after < candidate.trace.len() {
        let rest = &candidate.trace[index + 1..];
        *budget = budget.saturating_sub(rest.len() as u64);
        if let Some((rest, failure)) = shrinker.reproduce(&state, rest) {
            candidate.trace.truncate(index);
            candidate.trace.extend(rest);
            candidate.failure = failure;
        } else {
            state.execute(&candidate.trace[index].choice, &mut events);
            index += 1;
        }
    }
    candidate.trace.len() < before
}

fn random_server<S: Shrinkable>(draft: &Draft<S>, rng: &mut Rng) -> Option<NodeId> {
    let servers = u64::from(S::servers(draft.initial.world.config()));
    u8::try_from(rng.below(servers.max(1))).ok().map(NodeId)
}

/// Bounds that allow every timer and every fault of a model check.
fn unbounded() -> Bounds {
    let [crashes, drops, duplicates] = [u8::MAX; 3];
    Bounds { timeouts: Timeouts::Any(u8::MAX), crashes, drops, duplicates, ..Bounds::default() }
}
