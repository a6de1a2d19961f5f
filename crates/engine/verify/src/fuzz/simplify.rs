//! Simplifies a run from which little more can be removed: merges several interventions into one,
//! repeats a client request, and tests subsets of the result. For example, it isolates a server
//! where separate faults cut each of its links.
//!
//! Every result is checked by replaying it, so it need not be equivalent to the original.

use run_format::{Intervention, SavedRun};

use super::perturb::{FEWEST_SERVERS, SEEDS, compress_gaps, minimal_cluster, remove_one};
use super::shrink::{Failing, Oracle};
use crate::rng::Rng;

/// How many seeds are tried for each number of servers, until the whole run violates the property
/// with one.
const FULL_RUN_SEEDS: u32 = 2_000;
/// The number of consecutive failed attempts after which it gives up.
const FAILED_TRIES_MAX: u32 = 10_000;
const REPEATS: u64 = 30;
/// How long a run continues at most after the last intervention.
const TAIL_US: u64 = 1_500_000;

/// Whether the run has several cuts or several clock drifts, which a single one may replace.
pub(super) fn has_mergeable_faults(run: &SavedRun) -> bool {
    1 < count(run, is_cut) || 1 < count(run, is_drift)
}

pub(super) fn simplify(current: &Failing, rng: &mut Rng, oracle: &Oracle<'_>) -> Failing {
    let full = simplified_full_run(current, rng, oracle);
    let mut best = current.clone();
    let mut tries = 0;
    while tries < FAILED_TRIES_MAX && !best.run.interventions.is_empty() {
        tries += 1;
        let from_full = rng.permille(500);
        let mut candidate = if from_full { full.run.clone() } else { best.run.clone() };
        let merged_cuts = rng.permille(300) && merge_cuts(&mut candidate, rng);
        let merged_drifts = rng.permille(400) && merge_drifts(&mut candidate, rng);
        if from_full {
            remove_some_commands(&mut candidate.interventions, rng);
        } else if !merged_cuts && !merged_drifts {
            remove_one(&mut candidate.interventions, rng);
        }
        if candidate.interventions.is_empty() {
            continue;
        }
        if rng.permille(300) {
            redraw_settings(&mut candidate, rng, oracle);
        }
        if rng.permille(700) {
            candidate.seed = rng.below(SEEDS);
        }
        match rng.below(4) {
            0 => {
                let moved_permille = rng.choose([0, 400]);
                compress_gaps(&mut candidate.interventions, rng, moved_permille);
            }
            1 => shift_earlier(&mut candidate.interventions, rng),
            _ => {}
        }
        let last_us = candidate.interventions.last().map_or(0, |last| last.at_us);
        candidate.until_us = last_us + rng.choose([TAIL_US / 15, TAIL_US / 3, TAIL_US]);
        if rng.permille(600) {
            repeat_request(&mut candidate, rng);
        }
        let steps_max = 2 * best.failure.step + 1_000;
        let Some(failure) = oracle.test(&candidate, steps_max) else { continue };
        let candidate = Failing::new(candidate, failure).ddmin(oracle);
        if candidate.size() < best.size() {
            if candidate.run.interventions.len() < best.run.interventions.len() {
                tries = 0;
            }
            best = candidate;
        }
    }
    best
}

/// The whole run with few servers, one cut instead of many, and a repeated client request. Returns
/// the run unchanged if that violates nothing.
fn simplified_full_run(current: &Failing, rng: &mut Rng, oracle: &Oracle<'_>) -> Failing {
    for servers in FEWEST_SERVERS..=FEWEST_SERVERS + 1 {
        for _ in 0..FULL_RUN_SEEDS {
            let seed = rng.below(SEEDS);
            let Some(mut candidate) = minimal_cluster(&current.run, servers, seed, rng) else {
                break;
            };
            merge_cuts(&mut candidate, rng);
            repeat_request(&mut candidate, rng);
            let steps_max = 2 * current.failure.step + 1_000;
            if let Some(failure) = oracle.test(&candidate, steps_max) {
                return Failing::new(candidate, failure);
            }
        }
    }
    current.clone()
}

/// Replaces the cuts between single nodes by one fault that separates a server from all others.
/// Clients still reach both sides, as before.
fn merge_cuts(run: &mut SavedRun, rng: &mut Rng) -> bool {
    let servers = servers(run);
    if servers.is_empty() || count(run, is_cut) < 2 {
        return false;
    }
    let (server, others) = pick_one(servers, rng);
    replace_all(run, is_cut, &format!("bridge {server} | {} over c1", others.join(" ")));
    true
}

/// Replaces several clock drifts by a drift of one server, since only the differences matter.
fn merge_drifts(run: &mut SavedRun, rng: &mut Rng) -> bool {
    let drifts = run.interventions.iter().filter(|it| is_drift(&it.command));
    let speeds: Vec<i64> =
        drifts.filter_map(|it| it.command.rsplit(' ').next()?.parse().ok()).collect();
    let servers = servers(run);
    let Some(speed) = rng.pick(&speeds).filter(|_| 1 < speeds.len() && !servers.is_empty()) else {
        return false;
    };
    let speed = if rng.permille(500) { -speed } else { speed };
    let (server, _) = pick_one(servers, rng);
    replace_all(run, is_drift, &format!("drift {server} {speed}"));
    true
}

/// Repeats a client request many times, so that it need not arrive at a precise time.
fn repeat_request(run: &mut SavedRun, rng: &mut Rng) {
    let requests = run.interventions.iter().filter(|it| is_client_request(&it.command));
    let requests: Vec<&Intervention> = requests.collect();
    let Some(request) = rng.pick(&requests).cloned() else { return };
    let gap_us = rng.log_uniform(5_000, 5);
    let others = run.interventions.iter().filter(|it| !is_client_request(&it.command));
    let first_us = others.map(|it| it.at_us).min().unwrap_or(0);
    let begin_us = request.at_us.saturating_sub(REPEATS * gap_us / 4).max(first_us);
    let at = |nth| Intervention { at_us: begin_us + nth * gap_us, nth: 0, ..request.clone() };
    run.interventions.extend((1..=REPEATS).map(at));
    run.interventions.sort_by_key(|it| it.at_us);
    run.until_us = run.until_us.max(begin_us + (REPEATS + 4) * gap_us);
}

/// Redraws some settings as for a fuzz run, except the number of servers.
fn redraw_settings(run: &mut SavedRun, rng: &mut Rng, oracle: &Oracle<'_>) {
    let kept_permille = rng.choose([100, 300, 600]);
    for drawn in oracle.settings(rng) {
        let existing = run.config.iter_mut().find(|existing| existing.key == drawn.key);
        if let Some(existing) = existing.filter(|existing| existing.key != "servers")
            && !rng.permille(kept_permille)
        {
            *existing = drawn;
        }
    }
}

/// Moves all interventions to earlier times, since a long run is slow to replay.
fn shift_earlier(interventions: &mut [Intervention], rng: &mut Rng) {
    let first_us = interventions.first().map_or(0, |first| first.at_us);
    let shift_us = rng.below(first_us + 1);
    interventions.iter_mut().for_each(|it| (it.at_us, it.nth) = (it.at_us - shift_us, 0));
}

/// Removes all occurrences of a random subset of the commands.
fn remove_some_commands(interventions: &mut Vec<Intervention>, rng: &mut Rng) {
    let permille = rng.choose([0, 200, 400, 500, 600]);
    let mut removed: Vec<String> = interventions.iter().map(|it| it.command.clone()).collect();
    removed.sort_unstable();
    removed.dedup();
    removed.retain(|_| rng.permille(permille));
    interventions.retain(|it| !removed.contains(&it.command));
}

/// Replaces all matching interventions by this command, at the position of the first.
fn replace_all(run: &mut SavedRun, matches: fn(&str) -> bool, command: &str) {
    let mut is_replaced = false;
    run.interventions.retain_mut(|it| {
        if !matches(&it.command) {
            return true;
        }
        command.clone_into(&mut it.command);
        !std::mem::replace(&mut is_replaced, true)
    });
}

fn pick_one(mut names: Vec<String>, rng: &mut Rng) -> (String, Vec<String>) {
    let index = rng.index(names.len()).expect("there are servers");
    (names.remove(index), names)
}

/// The names of the servers, according to the `servers` setting.
fn servers(run: &SavedRun) -> Vec<String> {
    let count = run.config.iter().find(|setting| setting.key == "servers");
    let count = count.and_then(|setting| setting.value.parse::<u8>().ok()).unwrap_or(0);
    (1..=count).map(|nth| format!("s{nth}")).collect()
}

fn count(run: &SavedRun, matches: fn(&str) -> bool) -> usize {
    run.interventions.iter().filter(|it| matches(&it.command)).count()
}

fn is_cut(command: &str) -> bool {
    command.starts_with("cut ")
}

fn is_drift(command: &str) -> bool {
    command.starts_with("drift ")
}

fn is_client_request(command: &str) -> bool {
    let client = command.strip_prefix('c').and_then(|rest| rest.split(' ').next());
    client.is_some_and(|number| number.parse::<u8>().is_ok())
}

#[cfg(test)]
mod tests {
    use protocol::Micros;
    use run_format::Setting;

    use super::super::FuzzFailure;
    use super::*;

    fn at(ms: u64, command: &str) -> Intervention {
        Intervention { at_us: ms * 1_000, nth: 0, command: command.to_owned() }
    }

    /// A run that cuts s2 off and makes its clock slow, with separate faults.
    fn long_run() -> SavedRun {
        let servers = Setting { key: "servers".to_owned(), value: "3".to_owned() };
        let interventions = vec![
            at(500, "cut s2 s1"),
            at(500, "drift s1 100000"),
            at(500, "cut s2 s3"),
            at(500, "drift s3 100000"),
            at(545, "c1 get x"),
        ];
        let run = SavedRun::new("raft");
        SavedRun { config: vec![servers], seed: 3, until_us: 600_000, interventions, ..run }
    }

    /// Violates the property for every third seed, if s2 is cut off and slow, and a client sends a
    /// request 40 to 50 ms later.
    fn replay(run: &SavedRun, _: &str, _: u64) -> Option<FuzzFailure> {
        let since = |command: &str| {
            let mut interventions = run.interventions.iter();
            interventions.find(|it| it.command == command).map(|it| it.at_us)
        };
        let both = |a: &str, b: &str| Some(since(a)?.max(since(b)?));
        let cut = since("bridge s2 | s1 s3 over c1").or(both("cut s2 s1", "cut s2 s3"))?;
        let slow = since("drift s2 -100000").or(both("drift s1 100000", "drift s3 100000"))?;
        let begin = cut.max(slow) + 40_000;
        let requests = run.interventions.iter().filter(|it| is_client_request(&it.command));
        let mut requests = requests.filter(|it| (begin..begin + 10_000).contains(&it.at_us));
        let at = Micros(requests.next()?.at_us);
        let step = run.interventions.len() as u64;
        run.seed.is_multiple_of(3).then(|| FuzzFailure::new("Safety", "", at, step))
    }

    #[test]
    fn simplifies_run_deterministically() {
        let shrink = || {
            let oracle = Oracle::new("Safety", &replay, &|_| Vec::new());
            let failure =
                oracle.test(&long_run(), u64::MAX).expect("the run violates the property");
            let current = Failing::new(long_run(), failure).ddmin(&oracle);
            assert_eq!(current.run.interventions.len(), 5, "no single intervention can be removed");
            simplify(&current, &mut Rng::new(7), &oracle).run
        };
        let run = shrink();
        let mut commands: Vec<&str> = run.interventions.iter().map(|it| &*it.command).collect();
        commands.sort_unstable();
        assert_eq!(commands, ["bridge s2 | s1 s3 over c1", "c1 get x", "drift s2 -100000"]);
        assert!(replay(&run, "Safety", 0).is_some(), "the result still fails");
        assert_eq!(shrink(), run);
    }

    #[test]
    fn merged_fault_takes_place_of_first() {
        let mut rng = Rng::new(7);
        let mut run = long_run();
        assert!(has_mergeable_faults(&run) && merge_cuts(&mut run, &mut rng));
        assert!(!merge_cuts(&mut run, &mut rng), "only one cut is left");
        assert!(has_mergeable_faults(&run) && merge_drifts(&mut run, &mut rng));
        assert!(!has_mergeable_faults(&run));
        let prefixes = ["bridge s", "drift s", "c1 get x"];
        assert_eq!(run.interventions.len(), prefixes.len());
        for (it, prefix) in run.interventions.iter().zip(prefixes) {
            assert!(it.command.starts_with(prefix), "{}", it.command);
        }
        let command = &run.interventions[0].command;
        assert!(["s1", "s2", "s3"].iter().all(|name| command.contains(name)), "{command}");
    }

    #[test]
    fn repeats_only_client_requests() {
        let mut run = long_run();
        repeat_request(&mut run, &mut Rng::new(7));
        assert!(run.interventions.is_sorted_by_key(|it| it.at_us));
        assert_eq!(count(&run, is_client_request), 31);
        assert_eq!(run.interventions.len(), 5 + 30);
        assert!(run.interventions.iter().all(|it| it.at_us >= 500_000), "faults come first");
        assert!(run.interventions.last().is_some_and(|last| last.at_us < run.until_us));
        assert_eq!(["cut s2 s1", "c s1", "c12 get x"].map(is_client_request), [false, false, true]);
    }
}
