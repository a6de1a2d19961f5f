//! Shrinks a run beyond what delta debugging achieves. Many interventions of a fuzz run are needed
//! only because of their timing and the delays of its seed. With another seed and other times a few
//! may be enough, so this module tests random subsets under such perturbations.
//!
//! The attempts are random, but their seed comes from the run, so the same run always shrinks to
//! the same result.

use run_format::{Intervention, Network, SavedRun};
use sim::delay::Delay;

use super::shrink::{Failing, Oracle};
use super::simplify::{has_mergeable_faults, simplify};
use crate::model_check::tokens;
use crate::rng::Rng;

/// The number of restarts from the full run, since a shortened run may be a local minimum.
const RESTARTS: u32 = 4;
/// The number of failed attempts before a restart.
const FAILED_TRIES_MAX: u32 = 1_000;
/// The limit for a run with fixed timing, which is long and depends little on its seed.
const LONG_FAILED_TRIES_MAX: u32 = 150;
/// With this many interventions or fewer, one or two are removed at a time.
const FEW_INTERVENTIONS: usize = 4;
/// With more interventions than this, the gaps between them are always compressed. A long prefix is
/// rarely needed, and is slow to replay.
const MANY_INTERVENTIONS: usize = 30;
/// The time that is always allowed before the first intervention: enough for an election.
const WARM_UP_US: u64 = 300_000;
/// The smallest cluster that is tried. The next larger one is tried too.
pub(super) const FEWEST_SERVERS: u64 = 3;
const MINIMAL_SEEDS: u32 = 300;
const MINIMAL_DELAY_US: u64 = 1_000;
/// Random seeds are below this number, since a small number is short in a link.
pub(super) const SEEDS: u64 = 10_000;

/// Whether interventions may move to other times.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Timing {
    /// Interventions may move, and the run may become shorter or longer.
    Free,
    /// Interventions and the end of the run keep their times.
    Fixed,
}

pub(super) fn perturb(current: &Failing, oracle: &Oracle<'_>, timing: Timing) -> Failing {
    let mut rng = Rng::new(current.run.seed ^ 0x0ca5_7e12);
    let mut best = current.clone();
    let restarts = if timing == Timing::Fixed { 1 } else { RESTARTS };
    for _ in 0..restarts {
        best = best.or_smaller(shorten(current.clone(), &mut rng, oracle, timing));
    }
    let few = if timing == Timing::Fixed { 0 } else { FEW_INTERVENTIONS };
    if few < best.run.interventions.len() {
        let minimal = try_minimal_cluster(&best, &mut rng, oracle, timing);
        best = best.or_smaller(minimal);
    }
    let many = FEW_INTERVENTIONS < best.run.interventions.len();
    if timing == Timing::Fixed || !(many || has_mergeable_faults(&best.run)) {
        return best;
    }
    let candidate = simplify(&best, &mut rng, oracle);
    best.or_smaller(candidate)
}

/// Tries fewer servers on a fast network without loss, where many interventions become unnecessary.
/// Interventions on removed servers move to the remaining ones, and the resulting duplicates can be
/// removed.
fn try_minimal_cluster(
    current: &Failing,
    rng: &mut Rng,
    oracle: &Oracle<'_>,
    timing: Timing,
) -> Failing {
    let mut best = current.clone();
    for servers in FEWEST_SERVERS..=FEWEST_SERVERS + 1 {
        for seeds in 0..MINIMAL_SEEDS {
            let seed = if seeds == 0 { current.run.seed } else { rng.below(SEEDS) };
            let Some(minimal) = minimal_cluster(&current.run, servers, seed, rng) else { break };
            let steps_max = 2 * current.failure.step + 1_000;
            let Some(failure) = oracle.test(&minimal, steps_max) else { continue };
            let candidate = Failing::new(minimal, failure).ddmin(oracle);
            best = best.or_smaller(shorten(candidate, rng, oracle, timing));
            break;
        }
    }
    best
}

/// The run with this many servers on a fast network without loss; `None` if it has fewer servers.
pub(super) fn minimal_cluster(
    run: &SavedRun,
    servers: u64,
    seed: u64,
    rng: &mut Rng,
) -> Option<SavedRun> {
    let mut config = run.config.clone();
    let count = config.iter_mut().find(|setting| setting.key == "servers")?;
    let before = count.value.parse::<u64>().ok()?;
    if before < servers {
        return None;
    }
    count.value = servers.to_string();
    let mut interventions = run.interventions.clone();
    for removed in servers + 1..=before {
        let (removed, replacement) =
            (format!("s{removed}"), format!("s{}", 1 + rng.below(servers)));
        for it in &mut interventions {
            let renamed =
                tokens(&it.command).map(|part| if part == removed { &replacement } else { part });
            it.command = renamed.collect();
        }
    }
    let network = Network { delay: Delay::Constant { us: MINIMAL_DELAY_US }, loss_permille: 0 };
    Some(SavedRun { config, network, seed, interventions, ..run.clone() })
}

/// Tries random subsets of the run. It continues with one that violates the property with fewer
/// interventions, or with as many in fewer steps, which makes further attempts faster.
fn shorten(mut current: Failing, rng: &mut Rng, oracle: &Oracle<'_>, timing: Timing) -> Failing {
    let mut tries = 0;
    let tries_max = if timing == Timing::Fixed { LONG_FAILED_TRIES_MAX } else { FAILED_TRIES_MAX };
    while !current.run.interventions.is_empty() && tries < tries_max {
        tries += 1;
        let candidate = draw(&current.run, rng, timing);
        let steps_max = 2 * current.failure.step + 1_000;
        let Some(failure) = oracle.test(&candidate, steps_max) else { continue };
        let candidate = Failing::new(candidate, failure).ddmin(oracle);
        if candidate.size() < current.size() {
            if candidate.run.interventions.len() < current.run.interventions.len() {
                tries = 0;
            }
            current = candidate;
        }
    }
    current
}

/// A random subset of a run's interventions, possibly with another seed and other times.
fn draw(run: &SavedRun, rng: &mut Rng, timing: Timing) -> SavedRun {
    let many = MANY_INTERVENTIONS < run.interventions.len();
    let last_us = |all: &[Intervention]| all.last().map_or(0, |last| last.at_us);
    let tail_us = run.until_us.saturating_sub(last_us(&run.interventions));
    let mut interventions = random_subset(&run.interventions, rng);
    let seed = if rng.permille(700) { rng.below(SEEDS) } else { run.seed };
    if timing == Timing::Fixed {
        return SavedRun { interventions, seed, ..run.clone() };
    }
    if many || rng.permille(750) {
        let moved_permille = rng.choose([0, 400]);
        compress_gaps(&mut interventions, rng, moved_permille);
    }
    // With another seed the violation may take longer.
    let until_us = last_us(&interventions) + tail_us + tail_us / 2 + 100_000;
    SavedRun { interventions, seed, until_us, ..run.clone() }
}

/// A random proper subset, in the original order.
fn random_subset(all: &[Intervention], rng: &mut Rng) -> Vec<Intervention> {
    let mut subset = all.to_vec();
    if all.len() <= FEW_INTERVENTIONS {
        // Two may be removable only together.
        let removed = if rng.below(6) == 0 { all.len().min(2) } else { 1 };
        (0..removed).for_each(|_| remove_one(&mut subset, rng));
        return subset;
    }
    // Keep only the last ones.
    if rng.permille(333) {
        let kept = usize::try_from(rng.log_uniform(2, 7)).expect("the count is small");
        subset.drain(..subset.len().saturating_sub(kept));
    }
    // Remove those that contain certain tokens.
    if rng.permille(333) {
        let permille = rng.choose([100, 300, 500]);
        let mut removed = distinct_tokens(all);
        removed.retain(|_| rng.permille(permille));
        subset.retain(|it| it.command.split(' ').all(|token| !removed.contains(&token)));
    }
    // Remove a random sample.
    if rng.permille(333) {
        let permille = rng.choose([50, 100, 200, 300, 500, 700, 900]);
        subset.retain(|_| !rng.permille(permille));
    }
    if subset.len() == all.len() {
        remove_one(&mut subset, rng);
    }
    subset
}

pub(super) fn remove_one(all: &mut Vec<Intervention>, rng: &mut Rng) {
    all.remove(rng.index(all.len()).expect("the list is not empty"));
}

/// The distinct tokens of the commands: node names, verbs and arguments.
fn distinct_tokens(all: &[Intervention]) -> Vec<&str> {
    let mut tokens: Vec<&str> = all.iter().flat_map(|it| it.command.split(' ')).collect();
    tokens.sort_unstable();
    tokens.dedup();
    tokens
}

/// Limits the gap between consecutive interventions. With a per-mille probability of
/// `moved_permille`, a gap is drawn at random instead.
pub(super) fn compress_gaps(all: &mut [Intervention], rng: &mut Rng, moved_permille: u64) {
    let max_us = rng.log_uniform(1_000, 11);
    let (mut before_us, mut at_us) = (0, 0);
    for it in all {
        let gap_us = it.at_us - before_us;
        before_us = it.at_us;
        let max_us = if at_us == 0 { max_us.max(WARM_UP_US) } else { max_us };
        at_us += if rng.permille(moved_permille) {
            let max_us = rng.log_uniform(2_000, 11);
            rng.below(max_us)
        } else {
            gap_us.min(max_us)
        };
        (it.at_us, it.nth) = (at_us, 0);
    }
}

#[cfg(test)]
mod tests {
    use protocol::Micros;
    use run_format::Setting;

    use super::super::FuzzFailure;
    use super::*;

    fn failure_at(run: &SavedRun, at_us: u64) -> FuzzFailure {
        FuzzFailure::new("Safety", "", Micros(at_us), run.interventions.len() as u64)
    }

    /// Violates the property for every third seed if `b` happens within 10 ms after `a`, and for
    /// the original seed if no intervention is missing.
    fn replay(run: &SavedRun, _: &str, _: u64) -> Option<FuzzFailure> {
        let last = run.interventions.last()?;
        if (run.seed, run.interventions.len()) == (1, 42) {
            return Some(failure_at(run, last.at_us));
        }
        let [a, b] = ["c1 a", "c1 b"].map(|command| {
            let mut all = run.interventions.iter();
            all.find(|it| it.command == command).map(|it| it.at_us)
        });
        let (a, b) = a.zip(b).filter(|_| run.seed.is_multiple_of(3))?;
        (a..=a + 10_000).contains(&b).then(|| failure_at(run, b))
    }

    fn long_run() -> SavedRun {
        let command = |nth: u64| match nth {
            20 => "c1 a".to_owned(),
            41 => "c1 b".to_owned(),
            _ => format!("c2 set / {nth}"),
        };
        let it =
            |nth: u64| Intervention { at_us: 40_000 * (nth + 1), nth: 3, command: command(nth) };
        let interventions = (0..42).map(it).collect();
        SavedRun { seed: 1, until_us: 2_000_000, interventions, ..SavedRun::new("raft") }
    }

    #[test]
    fn reseeding_shrinks_beyond_ddmin() {
        let shrink = || {
            let oracle = Oracle::new("Safety", &replay, &|_| Vec::new());
            let failure = oracle.test(&long_run(), u64::MAX).unwrap();
            let current = Failing::new(long_run(), failure).ddmin(&oracle);
            assert_eq!(current.run.interventions.len(), 42, "ddmin removes nothing");
            perturb(&current, &oracle, Timing::Free).run
        };
        let run = shrink();
        let commands: Vec<&str> = run.interventions.iter().map(|it| &*it.command).collect();
        assert_eq!(commands, ["c1 a", "c1 b"]);
        assert!(replay(&run, "Safety", 0).is_some(), "the result still fails");
        assert!(run.until_us == run.interventions[1].at_us && run.interventions[1].nth == 0);
        assert_eq!(shrink(), run);
    }

    #[test]
    fn smaller_cluster_remaps_faults_to_remaining_servers() {
        let setting = Setting { key: "servers".to_owned(), value: "5".to_owned() };
        let mut run = SavedRun { config: vec![setting], ..long_run() };
        let command = |nth: usize| format!("cut s{} s{}", 1 + nth % 5, 1 + (nth + 1) % 5);
        run.interventions.iter_mut().enumerate().for_each(|(nth, it)| it.command = command(nth));
        let mut rng = Rng::new(7);
        let fewer = minimal_cluster(&run, 3, 9, &mut rng).unwrap();
        assert_eq!((fewer.config[0].value.as_str(), fewer.seed), ("3", 9));
        assert_eq!(fewer.network.loss_permille, 0);
        let all: Vec<String> = fewer.interventions.into_iter().map(|it| it.command).collect();
        assert!(all.iter().all(|it| !it.contains("s4") && !it.contains("s5")), "{all:?}");
        assert_eq!((all.len(), all[0].as_str()), (run.interventions.len(), "cut s1 s2"));
        assert_eq!(minimal_cluster(&run, 6, 9, &mut rng), None);
    }

    #[test]
    fn subsets_are_proper_and_ordered() {
        let all = long_run().interventions;
        let mut rng = Rng::new(7);
        for count in [1, 2, 3, 4, 5, 42] {
            for _ in 0..200 {
                let subset = random_subset(&all[..count], &mut rng);
                assert!(subset.len() < count);
                assert!(subset.is_sorted_by_key(|it| it.at_us));
            }
        }
    }
}
