//! Seeded properties of given states: the rules refuse no real disks, they suffice for safety, and
//! a prediction comes true.

use std::collections::BTreeSet;

use protocol::{Micros, NodeId, NodeSet};
use run_format::SavedRun;
use sim::Step;
use system_api::{Candidacy, Cluster, Prediction, notes};
use verify::{RandomFaults, Run};

use super::{config, open, play, rows_on_disk, saved};
use crate::harness::MS;

/// Each system, its setting, and settings with which the disks often differ.
pub(super) const SYSTEMS: [(&str, &str, &str); 2] = [
    ("raft", "logs", "clients = 1, election-timeout = '60ms'"),
    ("paxos", "accepted", "clients = 3, think = '5ms', ballot-timeout = '30ms', backoff = '5ms'"),
];

/// Plays two seconds of random faults, and looks at the run before each.
pub(super) fn play_with_faults(
    saved: &SavedRun,
    mut look: impl FnMut(&Run<Cluster>),
) -> Run<Cluster> {
    let (mut run, script) = open(saved);
    let servers = run.world().config().roster.servers().count();
    let mut faults = RandomFaults::new(saved.seed, servers.try_into().unwrap());
    let mut events = Vec::new();
    let mut at = Micros(0);
    while at < Micros(2_000 * MS) {
        at = faults.next_fault_time(at);
        while run.step(&script, at, &mut events).is_some() {}
        look(&run);
        if let Some(fault) = faults.fault(run.world()) {
            run.apply(&script, Step { at, choice: fault.into() }, &mut events).unwrap();
        }
    }
    run
}

/// A setting with random rows, which only the rules have filtered. No history need lead to it.
fn random_state(system: &str, key: &str, seed: u64) -> String {
    let mut random = RandomFaults::new(seed, 1);
    let servers = 2 + random.below(4);
    let mut row = || {
        if random.below(5) == 0 {
            return "-".to_owned();
        }
        if system == "paxos" {
            return format!(
                "{}.{} v{}",
                1 + random.below(3),
                1 + 8 * random.below(2),
                random.below(3)
            );
        }
        let mut terms: Vec<_> =
            (0..=random.below(4)).map(|_| (1 + random.below(5)).to_string()).collect();
        terms.sort();
        terms.join(" ")
    };
    loop {
        let setting = format!("{key} = {:?}", (0..servers).map(|_| row()).collect::<Vec<_>>());
        if config(&saved(system, &setting, &[])).is_ok() {
            return setting;
        }
    }
}

#[test]
#[ignore = "slow: plays many seeds"]
fn real_disks_are_never_refused() {
    for (system, key, busy) in SYSTEMS {
        let mut states = BTreeSet::new();
        for seed in 0..test_tier::pick(100, 5_000) {
            let mut run = saved(system, &format!("servers = {}, {busy}", 3 + seed % 2), &[]);
            run.seed = seed;
            run.network.loss_permille = 300;
            play_with_faults(&run, |run| _ = states.insert(rows_on_disk(run)));
        }
        let diverged = states.iter().filter(|rows| BTreeSet::from_iter(*rows).len() > 2).count();
        assert!(diverged > 20, "{system}: only {diverged} states have three different rows");
        for rows in states {
            assert_eq!(
                config(&saved(system, &format!("{key} = {rows:?}"), &[])).err(),
                None,
                "{rows:?}"
            );
        }
    }
}

#[test]
#[ignore = "slow: plays many seeds"]
fn accepted_states_are_safe_under_faults() {
    for (system, key, busy) in SYSTEMS {
        let seeds = test_tier::pick(100, 5_000);
        let mut changed = 0;
        for seed in 0..seeds {
            let settings = format!("{}, {busy}", random_state(system, key, seed));
            let run = SavedRun { seed, ..saved(system, &settings, &[]) };
            let ended = play_with_faults(&run, |_| {});
            assert_eq!(ended.violations(), [], "seed {seed}: {settings}");
            changed += u64::from(rows_on_disk(&ended) != rows_on_disk(&open(&run).0));
        }
        assert!(2 * changed > seeds, "{system}: only {changed} runs wrote anything");
    }
}

/// The seeds take turns with no bug and with each bug of the system.
fn bug(system: &str, seed: u64) -> &'static str {
    let bugs = synod_catalog::find(system).unwrap().bugs;
    let turn = usize::try_from(seed).unwrap() % (bugs.len() + 1);
    bugs.get(turn).map_or("none", |bug| bug.name)
}

#[test]
fn predicted_voters_vote() {
    for seed in 0..test_tier::pick(100, 2_000) {
        let settings = format!(
            "{}, clients = 0, bug = '{}'",
            random_state("raft", "logs", seed),
            bug("raft", seed)
        );
        let config = config(&saved("raft", &settings, &[])).unwrap();
        let Some(Prediction::Election(candidacies)) = Prediction::of(&config) else {
            panic!("{settings}")
        };
        assert_eq!(candidacies.len(), config.roster.servers().count());
        for predicted @ Candidacy { server, .. } in candidacies {
            let command = format!("timeout {} election", config.roster.name(server));
            let (run, _) =
                play(&SavedRun { seed, ..saved("raft", &settings, &[(0, &command)]) }, 100);
            let raft = |node: NodeId| {
                run.world().process(node).unwrap().get::<kv_server::Node>().server().unwrap().raft()
            };
            let voters =
                config.roster.servers().filter(|voter| raft(*voter).voted_for() == Some(server));
            let actual =
                Candidacy { server, voters: voters.collect(), can_win: raft(server).is_leader() };
            if bug("raft", seed) == "half-quorum" && config.roster.servers().count() <= 3 {
                // It wins by its own vote, and its first entry may overtake its request. A voter
                // that has stored that entry is ahead of the request, and denies it.
                assert_eq!(actual.voters.union(predicted.voters), predicted.voters, "{settings}");
                assert!(predicted.can_win && actual.can_win, "{settings}");
            } else {
                assert_eq!(predicted, actual, "{settings}");
            }
        }
    }
}

#[test]
fn predicted_values_are_proposed() {
    for seed in 0..test_tier::pick(100, 10_000) {
        let settings = format!(
            "{}, roles = 'apart', think = 'off', bug = '{}'",
            random_state("paxos", "accepted", seed),
            bug("paxos", seed)
        );
        let run = SavedRun { seed, ..saved("paxos", &settings, &[(0, "c1 propose own to p1")]) };
        let Some(Prediction::Proposal(values)) = Prediction::of(&config(&run).unwrap()) else {
            panic!("{settings}")
        };
        let (_, events) = play(&run, 150);
        let mut proposals: Vec<(NodeSet, String)> = Vec::new();
        for (_, note) in notes(&events) {
            if let paxos::Note::Proposed { proposal, quorum, .. } = note {
                proposals.push((*quorum, proposal.value.to_string()));
            }
        }
        let [(quorum, value)] = &proposals[..] else { panic!("{settings}: {proposals:?}") };
        let predicted = values.iter().find(|forced| forced.quorums.contains(quorum)).unwrap();
        assert_eq!(predicted.value.as_deref().unwrap_or("own"), value, "{settings}");
    }
}
