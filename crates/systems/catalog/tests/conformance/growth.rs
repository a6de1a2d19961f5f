//! Under any lasting fault, a run ten times as long costs at most twelve times as much.
//!
//! Steps and allocated bytes are proxies for time, and peak live bytes for memory. [`views`] has
//! the contract for frames, steps, "Why?" and exports.

mod views;

use std::fmt;

use allocation_counter::{AllocationInfo, measure};
use system_api::downcast_count;

use super::faults::{MenuItem, faults};
use crate::harness::{Deployment, SECOND, Sim, assert_all_systems, share};

/// The short run ends after this many steps, or at `SHORT_US`.
const SHORT_STEPS: u64 = 3_000;
const SHORT_US: u64 = 600 * SECOND;

/// The cost of a run from its start.
#[derive(Clone, Copy)]
struct Cost {
    steps: u64,
    allocated: u64,
    peak: u64,
}

impl Cost {
    fn of(steps: u64, bytes: AllocationInfo) -> Self {
        Self { steps, allocated: bytes.bytes_total, peak: bytes.bytes_max }
    }

    fn is_within(self, times: u64, short: Self) -> bool {
        self.steps <= times * short.steps
            && self.allocated <= times * short.allocated
            && self.peak <= times * short.peak
    }
}

impl fmt::Display for Cost {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (allocated, peak) = (self.allocated / 1_000, self.peak / 1_000);
        write!(f, "{} steps, {allocated} kB allocated, {peak} kB at the peak", self.steps)
    }
}

/// The cost of a run with a lasting fault, and the time at which it ends.
fn cost(start: &dyn Fn() -> Sim, steps: u64, until_us: u64) -> (Cost, u64) {
    let mut end = (0, 0);
    let bytes = measure(|| {
        let mut sim = start();
        sim.play(steps, until_us);
        end = (sim.steps(), sim.now());
    });
    (Cost::of(end.0, bytes), end.1)
}

/// A cluster may take a while to settle after a fault, so a longer pair of runs must confirm it.
fn superlinear_growth(deployment: &Deployment, faults: &[&str]) -> Option<String> {
    let start = &|| with_faults(deployment, faults);
    let compare = |steps| {
        let (short, us) = cost(start, steps, SHORT_US);
        let (long, _) = cost(start, 12 * short.steps + 1, 10 * us);
        let report = format!("{} ms: {short}; ten times: {long}", us / 1_000);
        (!long.is_within(12, short)).then_some((12 * short.steps < long.steps, report))
    };
    compare(SHORT_STEPS)?;
    let (is_busier, report) = compare(3 * SHORT_STEPS)?;
    // A leader in a minority retransmits ever more slots, until its window is full.
    if is_busier { compare(9 * SHORT_STEPS).map(|(_, report)| report) } else { Some(report) }
}

fn with_faults(deployment: &Deployment, faults: &[&str]) -> Sim {
    let mut sim = deployment.warm_up();
    faults.iter().for_each(|command| sim.intervene(command));
    sim
}

fn baseline(system: &str) -> Deployment {
    Deployment::baseline(synod_catalog::find(system).expect("the name is in the catalog"))
}

#[test]
#[ignore = "slow: plays long runs"]
fn run_cost_grows_linearly() {
    assert_all_systems(|entry| {
        let mut failures = Vec::new();
        for (index, deployment) in Deployment::all(entry).iter().enumerate() {
            let faults = faults(&mut deployment.warm_up()).into_iter();
            let is_lasting = |item: &MenuItem| {
                !with_faults(deployment, &[&item.action.command]).frame().faults.is_empty()
            };
            // The other deployments get only pauses, which cause the longest backlogs.
            let sample = if index == 0 {
                let lasting = share(entry, faults, 4).into_iter().filter(is_lasting);
                share(entry, lasting, test_tier::ONE)
            } else {
                share(entry, faults.filter(|item| item.action.verb == "pause"), test_tier::ONE)
            };
            assert!(!sample.is_empty(), "{deployment} has no lasting fault");
            for item in sample {
                let command = item.action.command;
                let reason = superlinear_growth(deployment, &[&command]);
                failures
                    .extend(reason.map(|reason| format!("{deployment}, “{command}”, {reason}")));
            }
        }
        failures
    });
}

/// A restarted server replays what it has on disk, which may cost as much as that is long.
///
/// It may replay everything in one step, and a search through the notes of that step allocates
/// nothing. So the values that the busiest step reads are counted too.
#[test]
#[ignore = "slow: plays long runs"]
fn restart_cost_grows_linearly() {
    assert_all_systems(|entry| Vec::from_iter(superlinear_restart(&Deployment::baseline(entry))));
    // Only with sessions does a monitor check that each replayed request takes effect once.
    assert_eq!(superlinear_restart(&baseline("raft").with("sessions", "on")), None);
}

fn superlinear_restart(deployment: &Deployment) -> Option<String> {
    let restart_after = |steps| {
        let mut sim = deployment.warm_up();
        sim.play(steps, 10 * SHORT_US);
        let server = sim.nodes(scene::Group::Server).pop().expect("a system has a server").name;
        sim.intervene(&format!("crash {server}"));
        let before = sim.steps();
        let mut reads = 0;
        let bytes = measure(|| reads = reads_of_busiest_step(&mut sim, &server));
        (Cost::of(sim.steps() - before, bytes), reads)
    };
    let (early, early_reads) = restart_after(SHORT_STEPS);
    let (late, late_reads) = restart_after(10 * SHORT_STEPS);
    assert!(0 < early_reads, "reads are counted only with debug assertions");
    if late.is_within(12, early) && late_reads <= 12 * early_reads {
        return None;
    }
    Some(format!(
        "{deployment}: {early}, {early_reads} reads; ten times later: {late}, {late_reads} reads"
    ))
}

/// Restarts a server and plays two seconds. Returns the most values that one step has read.
fn reads_of_busiest_step(sim: &mut Sim, server: &str) -> u64 {
    let end_us = sim.now() + 2 * SECOND;
    let before = downcast_count();
    sim.intervene(&format!("restart {server}"));
    let mut most = downcast_count() - before;
    while sim.now() < end_us {
        let (steps, before) = (sim.steps(), downcast_count());
        sim.play(steps + 1, end_us);
        most = most.max(downcast_count() - before);
        if sim.steps() == steps {
            break;
        }
    }
    most
}

/// Self-preservation keeps requests flowing to a paused instance, and a flapping one adds to the
/// history of etcd's store.
#[test]
#[ignore = "slow: plays long runs"]
fn registry_cost_is_linear_under_faults() {
    let cases = [
        ("available", "pause i1"),
        ("available", "pause r1"),
        ("available", "clog r1 r2"),
        ("consistent", "flap i1 off 5s on 5s"),
    ];
    for (backend, fault) in test_tier::share(cases, 3, 0) {
        let deployment =
            baseline("registry").with("backend", backend).with("heartbeat", "1s").with("ttl", "3s");
        assert_eq!(superlinear_growth(&deployment, &[fault]), None, "{backend}, “{fault}”");
    }
}

#[test]
#[ignore = "slow: plays long runs"]
fn cost_is_linear_when_chosen_messages_are_lost() {
    assert_eq!(superlinear_growth(&baseline("multipaxos"), &["lose chosen 1000 to s3"]), None);
}

/// Each proposer accepts its own proposals, so the acceptances never stop growing.
#[test]
#[ignore = "slow: plays long runs"]
fn cost_is_linear_in_livelock() {
    assert_eq!(superlinear_growth(&baseline("paxos"), &["lose accept 1000"]), None);
}

/// Without checkpoints, each promise reports every slot that the proposer has missed.
#[test]
#[ignore = "slow: plays long runs"]
fn detects_growth_without_checkpoints() {
    let faults = ["cut s1 > s3", "cut s2 > s3"];
    let baseline = baseline("multipaxos");
    assert!(superlinear_growth(&baseline, &faults).is_some());
    assert_eq!(superlinear_growth(&baseline.with("checkpoint", "20"), &faults), None);
}

#[test]
#[ignore = "slow: plays long runs"]
fn faulty_follower_needs_little_memory() {
    let cases =
        [("raft", "pause follower"), ("raft", "clog follower"), ("multipaxos", "crash follower")];
    // The default tier has the paused follower, for which messages queue up.
    for (system, fault) in test_tier::share(cases, 3, 0) {
        let (cost, _) =
            cost(&|| with_faults(&baseline(system), &[fault]), u32::MAX.into(), 600 * SECOND);
        assert!(cost.peak < 30_000_000, "{system}, “{fault}”: {cost}");
    }
}

#[test]
#[ignore = "slow: plays long runs"]
fn largest_pbft_cluster_needs_little_memory() {
    let largest = baseline("pbft").with("replicas", "13").with("clients", "4");
    let (cost, _) = cost(&|| largest.open(), u32::MAX.into(), 10 * SECOND);
    assert!(cost.peak < 35_000_000, "{cost}");
}
