//! Random faults with random settings for each seed (swarm testing, Groce et al. 2012): no
//! invariant breaks, and afterwards work goes on.

use std::collections::BTreeMap;

use kv::Note;
use lab::kit::Node;
use protocol::{Micros, NodeId, Span};
use raft::Position;
use saved::Network;
use sim::delay::Delay;
use sim::{Choice, Fault, Setup};
use synod_lab_raft::ClusterConfig;
use synod_lab_raft::coverage::CoverageGoal;
use verify::RandomFaults;

use crate::common::Watched;
use crate::coverage::{CoverageCounts, Seed};

const SEEDS: u64 = 2_000;
const ROUNDS: u64 = 4;
const THREADS: u64 = 2;

#[test]
fn two_thousand_storms_violate_no_invariant_and_work_goes_on_after_each() {
    let halves = (0..THREADS).map(|half| {
        std::thread::spawn(move || {
            let mut goals = CoverageCounts::default();
            for seed in (0..SEEDS).filter(|seed| seed % THREADS == half) {
                goals.add(random_faults(seed));
            }
            goals
        })
    });
    let mut goals = CoverageCounts::default();
    for half in halves.collect::<Vec<_>>() {
        goals.add(half.join().expect("no storm violated an invariant"));
    }
    goals.include(&[
        CoverageGoal::Elected,
        CoverageGoal::TwoCandidates,
        CoverageGoal::SplitVote,
        CoverageGoal::Deposed,
        CoverageGoal::AppendRefused,
        CoverageGoal::VoteLogBehind,
        CoverageGoal::VoteTaken,
        CoverageGoal::BackedUp,
        CoverageGoal::Repaired,
        CoverageGoal::HadAll,
        CoverageGoal::OldAnswer,
        CoverageGoal::Overtaken,
        CoverageGoal::Committed,
        CoverageGoal::OldEntryWaits,
        CoverageGoal::CommittedAlone,
        CoverageGoal::Answered,
        CoverageGoal::InDoubt,
        CoverageGoal::Refused,
        CoverageGoal::Redirected,
        CoverageGoal::LostUnsynced,
        CoverageGoal::CrashWithSends,
        CoverageGoal::Restarted,
        CoverageGoal::LostByChance,
        CoverageGoal::LostAtCut,
        CoverageGoal::LostAtDown,
    ]);
}

/// Several phases with random faults, each followed by one without.
fn random_faults(seed: u64) -> CoverageCounts {
    let _seed = Seed(seed);
    let mut rng = RandomFaults::new(seed ^ 0xd1ce, 1);
    let config = settings(&mut rng);
    let mut watched = Watched::new(&config, network(&mut rng, seed));
    let mut random_faults = RandomFaults::new(seed, config.servers);
    let mildness = 1 + rng.below(6);
    let mut goals = CoverageCounts::default();
    for _ in 0..ROUNDS {
        let end = Micros(watched.now().0 + 100_000 + rng.below(1_500_000));
        fault_phase(&mut watched, &mut random_faults, mildness, end, &mut goals);
        heal(&mut watched);
        let deadline = Micros(watched.now().0 + 10 * config.store.raft.election.max.0);
        assert!(commits_something_new(&mut watched, deadline, &mut goals), "the cluster is stuck");
        let end = Micros(watched.now().0 + rng.below(500_000));
        while watched.step(end) {
            goals.look(watched.run.world(), &watched.events);
        }
    }
    goals.steps(watched.run.world().steps());
    goals
}

/// Applies random faults until `end`, `mildness` times less often than usual.
fn fault_phase(
    w: &mut Watched,
    random_faults: &mut RandomFaults,
    mildness: u64,
    end: Micros,
    goals: &mut CoverageCounts,
) {
    let next = |random_faults: &mut RandomFaults, at: Micros| {
        Micros(at.0 + mildness * (random_faults.pause(at).0 - at.0))
    };
    let mut strike = next(random_faults, w.now());
    loop {
        while w.step(strike.min(end)) {
            goals.look(w.run.world(), &w.events);
        }
        if strike >= end {
            return;
        }
        if let Some(fault) = random_faults.fault(w.run.world()) {
            goals.before(w.run.world(), &fault);
            w.force(strike, Choice::Fault(Box::new(fault)));
            goals.look(w.run.world(), &w.events);
        }
        strike = next(random_faults, strike);
    }
}

fn settings(rng: &mut RandomFaults) -> ClusterConfig {
    let mut byte = |below: u64| u8::try_from(rng.below(below)).expect("it is small");
    let (servers, clients) = (1 + byte(7), 1 + byte(3));
    let mut ms = |from: u64, count: u64| from + rng.below(count);
    let election_min = ms(100, 150);
    let election = Span {
        min: Micros::from_millis(election_min),
        max: Micros::from_millis(election_min + ms(100, 100)),
    };
    let heartbeat = Micros::from_millis(ms(20, election_min / 2 - 20));
    let (noop, batch) = (ms(0, 2) == 0, ms(1, 8));
    let think = ms(5, 200);
    let timeout = Micros::from_millis(ms(100, 400));
    ClusterConfig::new(servers, clients)
        .with_raft(|raft| {
            raft.election = election;
            raft.heartbeat = heartbeat;
            raft.noop = noop;
            raft.batch = batch;
        })
        .with_workload(|workload| {
            workload.think =
                Some(Span { min: Micros::from_millis(think), max: Micros::from_millis(2 * think) });
            workload.timeout = timeout;
            workload.attempts = 3 + u32::try_from(think % 8).expect("it is small");
        })
}

fn network(rng: &mut RandomFaults, seed: u64) -> Setup {
    let min_us = rng.below(10_000);
    let delay = match rng.below(3) {
        0 => Delay::Constant { us: min_us },
        1 => Delay::Uniform { min_us, max_us: min_us + rng.below(20_000) },
        _ => Delay::Exponential { min_us, mean_us: rng.below(20_000) },
    };
    let loss_permille = u16::try_from(rng.below(3) * rng.below(60)).expect("it is small");
    let fsync = Delay::Uniform { min_us: 0, max_us: rng.below(10_000) };
    Setup { network: Network { delay, loss_permille }, fsync, seed }
}

/// Repairs everything that random faults can break.
fn heal(watched: &mut Watched) {
    let at = watched.now();
    let usual = Delay::Uniform { min_us: 500, max_us: 5_000 };
    let nodes = (0..ClusterConfig::of(watched.run.world().config()).servers).map(NodeId);
    let of_each = nodes.flat_map(|node| {
        [Fault::Resume(node), Fault::Restart(node), Fault::Normal(node), Fault::Fsync(node, None)]
    });
    for fault in of_each.chain([Fault::HealAll, Fault::Loss(0), Fault::Delay(None, usual)]) {
        let choice = Choice::<Node>::Fault(Box::new(fault));
        if watched.run.world().check(&choice).is_ok() {
            watched.force(at, choice);
        }
    }
    assert!(watched.run.world().hosts().all(|(_, host)| host.is_up() && !host.paused));
}

/// Plays on until an entry is committed that was appended after this call.
fn commits_something_new(watched: &mut Watched, until: Micros, goals: &mut CoverageCounts) -> bool {
    let mut fresh = BTreeMap::new();
    while watched.step(until) {
        goals.look(watched.run.world(), &watched.events);
        for at in watched.notes().filter_map(|(_, note)| appended(note)) {
            fresh.entry(at.term).or_insert(at.index);
        }
        let mut commits = watched.notes().filter_map(|(_, note)| committed(note));
        if commits.any(|at| fresh.get(&at.term).is_some_and(|first| *first <= at.index)) {
            return true;
        }
    }
    false
}

/// The entry that a leader appended by this note.
fn appended(note: &Note) -> Option<Position> {
    let Note::Raft(raft::Note::Appended { at, .. }) = note else {
        return None;
    };
    Some(*at)
}

/// The entry up to which a leader committed by this note.
fn committed(note: &Note) -> Option<Position> {
    let Note::Raft(raft::Note::Committed { at, .. }) = note else {
        return None;
    };
    Some(*at)
}
