//! Shrinks a run that violates a property. First it becomes a run without a clock, in which every
//! step can be removed. Then settings are simplified, servers merged and steps removed, as long as
//! the same property is violated first. When nothing more can be removed, the run is mutated, since
//! a slightly different run may be shorter. If the violation needs time to pass, the steps keep
//! their times and nothing is mutated. Otherwise all steps happen at time 0.

use protocol::Micros;
use run_format::{SavedRun, Setting};

use super::bounds::Bounds;
use super::mutate::mutate;
use super::shortest::shortest;
use super::state::{Failure, State};
use super::steps::{self, FailingTrace, RecordedStep};
use super::{Shrinkable, roles, untimed};
use crate::ddmin::{ddmin, ddmin_combinations};
use crate::{Rng, fuzz};

/// For a numeric setting, all smaller numbers below this limit are tried, from 0 on.
const NUMBER_MAX: u64 = 64;
/// The maximum number of role assignments that are tried.
const ROLES_MAX: u64 = 20_000;
/// How many of these are shrunk further: those with the fewest steps.
const MERGED_MAX: usize = 6;

/// How often a run is mutated from the same starting point, each time with another seed.
const SEEDS: u64 = 2;
/// The total state budget of the model checks that look for shorter runs.
const STATES_MAX: u64 = 150_000;

/// A run after shrinking.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Shrunk {
    /// The name of the violated property.
    pub invariant: &'static str,
    /// A description of the violation.
    pub message: String,
    /// The run.
    pub run: SavedRun,
    /// How many steps the original run had, up to the violation.
    pub steps_before: u64,
}

/// Shrinks a run. Returns `None` if it violates no property.
pub fn shrink<S: Shrinkable>(system: S::SystemRef, run: &SavedRun) -> Option<Shrunk> {
    let (trace, failure) = untimed::trace::<S>(system, run)?;
    let steps_before = trace.len() as u64;
    let base = settings_only(run);
    let servers = usize::from(S::servers(&S::read(system, &base).ok()?));
    let shrinker = Shrinker::<S> { system, base, servers, invariant: failure.invariant };
    let candidate = shrinker.shrink_trace(&at_time_zero(&trace)).or_else(|| {
        // The shorter run may no longer need time to pass, though the whole run did.
        let timed = shrinker.shrink_trace(&trace)?;
        let Candidate { settings, initial, trace, .. } = timed.clone();
        let untimed = shrinker.remove_steps(settings, initial, &at_time_zero(&trace));
        Some(untimed.and_then(|candidate| shrinker.minimize(candidate)).unwrap_or(timed))
    });
    let candidate = candidate.and_then(|candidate| shrinker.explore_neighbours(candidate));
    let Some(Candidate { settings, initial, trace, failure: Failure { invariant, message } }) =
        candidate
    else {
        let (run, shrunk) = fuzz::shrink::<S>(system, run, failure.invariant);
        let message = shrunk.map_or(failure.message, |shrunk| shrunk.message);
        return Some(Shrunk { invariant: failure.invariant, message, run, steps_before });
    };
    let base = SavedRun { config: settings, ..shrinker.base };
    let run =
        steps::to_saved_run::<S>(&base, initial.world.config(), steps::commands(&initial, &trace));
    Some(Shrunk { invariant, message, run, steps_before })
}

/// Resets network, disk and seed to those of a new run. They have no effect while the clock is
/// stopped.
fn settings_only(run: &SavedRun) -> SavedRun {
    let new = SavedRun::new(&run.system);
    let program = run.program.clone();
    SavedRun { config: run.config.clone(), program, title: run.title.clone(), ..new }
}

fn at_time_zero<S: Shrinkable>(trace: &[RecordedStep<S>]) -> Vec<RecordedStep<S>> {
    trace.iter().map(|recorded| RecordedStep { at: Micros(0), ..recorded.clone() }).collect()
}

/// The context of shrinking: the system, the original settings and the property to violate.
pub(super) struct Shrinker<S: Shrinkable> {
    pub(super) system: S::SystemRef,
    /// The original run, reduced to its settings.
    pub(super) base: SavedRun,
    pub(super) servers: usize,
    invariant: &'static str,
}

/// A run that is being shrunk.
#[derive(Clone)]
pub(super) struct Candidate<S: Shrinkable> {
    pub(super) settings: Vec<Setting>,
    pub(super) initial: State<S>,
    pub(super) trace: Vec<RecordedStep<S>>,
    pub(super) failure: Failure,
}

impl<S: Shrinkable> Shrinker<S> {
    fn shrink_trace(&self, trace: &[RecordedStep<S>]) -> Option<Candidate<S>> {
        let settings = self.base.config.clone();
        let initial = self.initial_state(&settings)?;
        self.minimize(self.remove_steps(settings, initial, trace)?)
    }

    /// Simplifies settings and removes steps in turn, until nothing changes. Simpler settings may
    /// make steps superfluous, and the other way round.
    fn minimize(&self, mut candidate: Candidate<S>) -> Option<Candidate<S>> {
        loop {
            let before = (candidate.settings.clone(), candidate.trace.len());
            candidate = self.simplify_settings(candidate);
            let mut test =
                |trace: &[RecordedStep<S>]| Some(self.reproduce(&candidate.initial, trace)?.0);
            let trace = ddmin_combinations(candidate.trace, &mut test);
            let (trace, failure) = self.reproduce(&candidate.initial, &trace)?;
            candidate = Candidate { trace, failure, ..candidate };
            if before == (candidate.settings.clone(), candidate.trace.len()) {
                return Some(candidate);
            }
        }
    }

    /// Looks for shorter runs by mutation and by model checking. It does nothing for a timed run,
    /// since each new step would need a time as well.
    fn explore_neighbours(&self, candidate: Candidate<S>) -> Option<Candidate<S>> {
        if candidate.trace.iter().any(|recorded| Micros(0) < recorded.at) {
            return Some(candidate);
        }
        let mutants = (0..SEEDS).map(|seed| self.mutated(candidate.clone(), seed));
        let mut candidate = mutants.flatten().min_by_key(|candidate| candidate.trace.len())?;
        let mut budget = STATES_MAX;
        while let Some(found) = shortest(self, &candidate, &mut budget) {
            candidate = self.mutated(self.minimize(found)?, 0)?;
        }
        Some(candidate)
    }

    /// Looks for shorter runs by mutation.
    fn mutated(&self, mut candidate: Candidate<S>, seed: u64) -> Option<Candidate<S>> {
        while let Some(mutant) = mutate(self, &candidate, seed) {
            let count = mutant.trace.len();
            candidate = self.minimize(mutant)?;
            if candidate.trace.len() == count {
                break;
            }
        }
        Some(candidate)
    }

    /// Removes every step that is not needed with these settings.
    pub(super) fn remove_steps(
        &self,
        settings: Vec<Setting>,
        initial: State<S>,
        trace: &[RecordedStep<S>],
    ) -> Option<Candidate<S>> {
        let (trace, _) = self.reproduce(&initial, trace)?;
        let mut test = |trace: &[RecordedStep<S>]| Some(self.reproduce(&initial, trace)?.0);
        let trace = ddmin(trace, &mut test);
        let (trace, failure) = self.reproduce(&initial, &trace)?;
        Some(Candidate { settings, initial, trace, failure })
    }

    /// Removes settings, and reduces the numbers in the others.
    fn simplify_settings(&self, mut candidate: Candidate<S>) -> Candidate<S> {
        let mut index = 0;
        while index < candidate.settings.len() {
            let simple = self.simpler_settings(&candidate.settings, index).into_iter();
            let simple = simple.filter_map(|settings| self.with_settings(&candidate, &settings));
            let count = candidate.trace.len();
            match { simple }.find(|simple| simple.trace.len() <= count) {
                Some(simple) if simple.settings.len() < candidate.settings.len() => {
                    candidate = simple;
                }
                Some(simple) => (candidate, index) = (simple, index + 1),
                None => index += 1,
            }
        }
        candidate
    }

    /// The run with other settings, and with as few steps as these need.
    fn with_settings(
        &self,
        candidate: &Candidate<S>,
        settings: &[Setting],
    ) -> Option<Candidate<S>> {
        let initial = self.initial_state(settings)?;
        let same = |name: &str| name.to_owned();
        let trace = roles::renamed([&candidate.initial, &initial], &candidate.trace, &same);
        let unchanged = self.remove_steps(settings.to_vec(), initial.clone(), &trace);
        unchanged.or_else(|| self.merged(candidate, settings, &initial))
    }

    /// The run with fewer servers, some of which take the roles of several.
    fn merged(
        &self,
        candidate: &Candidate<S>,
        settings: &[Setting],
        initial: &State<S>,
    ) -> Option<Candidate<S>> {
        let (before, after) = (roles::servers(&candidate.initial), roles::servers(initial));
        if before.len() <= after.len() {
            return None;
        }
        let choices = after.len() as u64;
        let mappings =
            u32::try_from(before.len()).ok().and_then(|count| choices.checked_pow(count));
        let all = mappings.filter(|mappings| *mappings <= ROLES_MAX);
        let mut rng = Rng::new(0);
        let mut found: Vec<Vec<RecordedStep<S>>> = Vec::new();
        for nth in 0..all.unwrap_or(ROLES_MAX) {
            let mut mapping = if all.is_some() { nth } else { rng.next() };
            let roles = before.iter().map(|name| {
                let role = usize::try_from(mapping % choices).expect("there are few servers");
                mapping /= choices;
                (name, &after[role])
            });
            let roles: Vec<(&String, &String)> = roles.collect();
            let rename = |name: &str| roles::mapped_name(&roles, name);
            let trace = roles::renamed([&candidate.initial, initial], &candidate.trace, &rename);
            found.extend(self.reproduce(initial, &trace).map(|(trace, _)| trace));
        }
        found.sort_by_key(Vec::len);
        found.truncate(MERGED_MAX);
        let shrunk = found
            .iter()
            .filter_map(|trace| self.remove_steps(settings.to_vec(), initial.clone(), trace));
        shrunk.min_by_key(|candidate| candidate.trace.len())
    }

    /// The variants with a smaller number in the setting at this index, smallest first, and the
    /// variant without that setting.
    pub(super) fn simpler_settings(&self, settings: &[Setting], index: usize) -> Vec<Vec<Setting>> {
        let mut simpler = Vec::new();
        if let Ok(number) = settings[index].value.parse::<u64>() {
            for less in 0..number.min(NUMBER_MAX) {
                let mut settings = settings.to_vec();
                settings[index].value = less.to_string();
                simpler.push(settings);
            }
        }
        let mut without = settings.to_vec();
        without.remove(index);
        // More nodes than before would not be simpler.
        let nodes = |settings| self.config(settings).map(|config| S::nodes(&config));
        if nodes(&without) <= nodes(settings) {
            simpler.push(without);
        }
        simpler
    }

    /// The configuration with these settings, if they are valid.
    pub(super) fn config(&self, settings: &[Setting]) -> Option<S::Config> {
        S::read(self.system, &self.run(settings)).ok()
    }

    pub(super) fn initial_state(&self, settings: &[Setting]) -> Option<State<S>> {
        State::initial(self.system, &self.run(settings), &Bounds::default()).ok()
    }

    /// Applies those of these steps that are possible. Returns them if the first violation is of
    /// this property.
    pub(super) fn reproduce(
        &self,
        initial: &State<S>,
        trace: &[RecordedStep<S>],
    ) -> Option<FailingTrace<S>> {
        steps::reproduce(initial, trace, self.invariant)
    }

    pub(super) fn run(&self, settings: &[Setting]) -> SavedRun {
        SavedRun { config: settings.to_vec(), ..self.base.clone() }
    }
}
