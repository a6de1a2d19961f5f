//! Looks for a shorter run by exhaustive search, within the timers, crashes, losses, duplicates and
//! commands of the run so far. It tries the same servers, fewer servers, and servers that are not
//! members yet.

use run_format::Setting;
use sim::{Choice, Fault};

use super::bounds::{Bounds, Timeouts};
use super::shrink::{Candidate, Shrinker};
use super::state::State;
use super::steps::RecordedStep;
use super::{CheckOutcome, Shrinkable, explore, roles};

/// The state limit of a single model check.
const STATES_MAX: u64 = 30_000;

/// The shortest run that the model checks find, if it is shorter than this one.
pub(super) fn shortest<S: Shrinkable>(
    shrinker: &Shrinker<S>,
    candidate: &Candidate<S>,
    budget: &mut u64,
) -> Option<Candidate<S>> {
    let mut found: Option<Candidate<S>> = None;
    let variants = smaller_clusters::<S>(shrinker, &candidate.settings)
        .into_iter()
        .map(|settings| (settings, 0));
    let spare = with_spare_servers::<S>(shrinker, &candidate.settings).into_iter();
    let spare = spare.flat_map(|settings| {
        (0..shrinker.servers).map(move |rotation| (settings.clone(), rotation))
    });
    for (settings, rotation) in variants.chain(spare) {
        let steps = found.as_ref().unwrap_or(candidate).trace.len();
        let Some(initial) = shrinker.initial_state(&settings) else { continue };
        let bounds = Bounds {
            depth: u32::try_from(steps).ok()?,
            states: STATES_MAX.min(*budget),
            invariant: Some(candidate.failure.invariant.to_owned()),
            ..bounds(candidate, &initial, rotation)
        };
        let run = shrinker.run(&settings);
        let Ok(mut exploration) = explore::start::<S>(shrinker.system, &run, &bounds) else {
            continue;
        };
        while exploration.advance(STATES_MAX).end.is_none() {}
        let progress = exploration.advance(1);
        *budget = budget.saturating_sub(progress.states);
        if *budget == 0 {
            break;
        }
        if progress.end != Some(CheckOutcome::Violation) {
            continue;
        }
        let interventions = exploration.counterexample()?.run.interventions.iter();
        let trace = interventions.filter_map(|step| S::choice(&initial.world, &step.command).ok());
        let trace: Vec<RecordedStep<S>> = trace.map(RecordedStep::untimed).collect();
        // The model check covered this property alone, so another one may be violated earlier.
        let other = shrinker.remove_steps(settings, initial, &trace);
        found = other.filter(|other| other.trace.len() < steps).or(found);
    }
    found
}

/// These settings, and those with fewer servers, the fewest first, each also with one other setting
/// removed.
fn smaller_clusters<S: Shrinkable>(
    shrinker: &Shrinker<S>,
    settings: &[Setting],
) -> Vec<Vec<Setting>> {
    let servers = |settings: &[Setting]| shrinker.config(settings).map(|it| S::servers(&it));
    let count = servers(settings);
    let simpler = (0..settings.len()).flat_map(|index| shrinker.simpler_settings(settings, index));
    let fewer = simpler.filter(|other| servers(other).is_some_and(|fewer| Some(fewer) < count));
    let mut all = vec![settings.to_vec()];
    for fewer in fewer {
        let without = (0..fewer.len()).map(|index| [&fewer[..index], &fewer[index + 1..]].concat());
        let without: Vec<Vec<Setting>> =
            without.filter(|without| servers(without) == servers(&fewer)).collect();
        all.push(fewer);
        all.extend(without);
    }
    all
}

/// Variants of these settings with the same number of servers, some of which are spares. A setting
/// of the original run that shrinking removed adds the spares, and as many other servers are
/// removed.
fn with_spare_servers<S: Shrinkable>(
    shrinker: &Shrinker<S>,
    settings: &[Setting],
) -> Vec<Vec<Setting>> {
    let servers = |settings: &[Setting]| shrinker.config(settings).map(|it| S::servers(&it));
    let Some(count) = servers(settings) else { return Vec::new() };
    let is_known = |key: &str| settings.iter().any(|existing| existing.key == key);
    let removed = shrinker.base.config.iter().filter(|setting| !is_known(&setting.key));
    let mut all = Vec::new();
    for Setting { key, .. } in removed {
        for spare in 1..count {
            let mut more = settings.to_vec();
            more.push(Setting { key: key.clone(), value: spare.to_string() });
            if servers(&more) != Some(count + spare) {
                break;
            }
            let fewer =
                (0..settings.len()).flat_map(|index| shrinker.simpler_settings(&more, index));
            all.extend(fewer.filter(|fewer| servers(fewer) == Some(count)));
        }
    }
    all
}

/// The bounds that the run needs, with one more crash and one more expiry of each timer if there
/// are fewer servers. The servers that commands address are rotated by `rotation`.
fn bounds<S: Shrinkable>(candidate: &Candidate<S>, initial: &State<S>, rotation: usize) -> Bounds {
    let mut each: Vec<(String, u8)> = Vec::new();
    let mut bounds = Bounds::default();
    for recorded in &candidate.trace {
        match &recorded.choice {
            Choice::Expire(_, timer) => {
                let name = S::timer_name(*timer);
                match each.iter_mut().find(|(existing, _)| existing == name) {
                    Some((_, count)) => *count += 1,
                    None => each.push((name.to_owned(), 1)),
                }
            }
            Choice::Command(..) => {
                bounds.workload.push(S::command_for(&candidate.initial.world, &recorded.choice));
            }
            Choice::Fault(fault) => {
                let is_crash = matches!(**fault, Fault::Crash(_) | Fault::PowerLoss(_));
                bounds.crashes += u8::from(is_crash);
                bounds.drops += u8::from(matches!(**fault, Fault::Drop(_)));
                bounds.duplicates += u8::from(matches!(**fault, Fault::Duplicate(_)));
            }
            Choice::Start(_)
            | Choice::Deliver(_)
            | Choice::Sync(_)
            | Choice::DetectDisconnect(..) => {}
        }
    }
    each.truncate(Timeouts::NAMES_MAX);
    let [before, after] = [&candidate.initial, initial].map(roles::servers);
    for command in &mut bounds.workload {
        let rename = |name: &str| match before.iter().position(|existing| existing == name) {
            Some(nth) => after[(nth + rotation) % after.len()].clone(),
            None => name.to_owned(),
        };
        *command = roles::tokens(command).map(rename).collect();
    }
    if after.len() < before.len() {
        // A restarted server can substitute for a removed one, because it loses its volatile state.
        bounds.crashes += 1;
        each.iter_mut().for_each(|(_, count)| *count += 1);
    }
    Bounds { timeouts: Timeouts::Each(each), ..bounds }
}
