//! Draws the settings and the fault rates of a run from its seed, before it starts.

use std::cmp::Reverse;

use run_format::{Network, SavedRun, Setting};
use sim::delay::Delay;

use super::fault_kind::FaultKind;
use super::{FaultProfile, Fuzzable};
use crate::rng::Rng;

/// The fault rates of a run: which faults, how often, and how long.
#[derive(Clone, Debug)]
pub(super) struct FaultRates {
    /// The kinds that occur. A kind that is listed more than once is more frequent.
    pub(super) kinds: Vec<FaultKind>,
    /// The mean time between two faults.
    pub(super) interval_us: u64,
    /// The mean time until a fault is repaired.
    pub(super) repair_us: u64,
    /// The approximate latency of one message plus one sync.
    pub(super) hop_us: u64,
    /// The number of servers that are forced to start elections. If it is small, the same servers
    /// lead repeatedly.
    pub(super) candidates: u8,
    pub(super) fault_phase_us: u64,
    /// The per-mille probability of an administrative command, each time a fault is due.
    pub(super) admin_permille: u64,
    /// The per-mille probability of conflicting administrative commands, each time a fault is due.
    pub(super) conflict_permille: u64,
    /// The per-mille probability of a slow clock on a leader, each time a fault is due.
    pub(super) slow_clocks_permille: u64,
    pub(super) triggers: Vec<TriggeredFault>,
}

/// A fault that immediately follows an event, with a per-mille probability.
#[derive(Clone, Copy, Debug)]
pub(super) struct TriggeredFault {
    pub(super) event: TriggerEvent,
    pub(super) kind: FaultKind,
    pub(super) permille: u64,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum TriggerEvent {
    /// A node made a write that is not yet durable.
    Wrote,
    /// A write became durable, and the messages that waited for it were just sent.
    Synced,
    Sent,
    /// A message was sent to a node that considers itself leader.
    SentToLeader,
    /// See [`Fuzzable::is_fault_trigger`].
    Note,
}

/// The number of draws among which the closest to the fixed settings is chosen.
const DRAWS_COMPARED: u64 = 100;
/// The number of draws after which the fixed settings are taken to contradict all random ones.
const DRAWS_MAX: u64 = 1_000;

/// What a fuzz run starts from.
pub(super) struct Start<S: Fuzzable> {
    pub(super) saved: SavedRun,
    pub(super) config: S::Config,
    pub(super) rates: FaultRates,
    /// The generator for the rest of the run.
    pub(super) rng: Rng,
}

/// Draws the start of a seed's run, in which the `fixed` settings replace random ones. The error
/// says which of them is invalid.
pub(super) fn draw_start<S: Fuzzable>(
    system: S::SystemRef,
    seed: u64,
    bug: Option<&str>,
    fixed: &[Setting],
) -> Result<Start<S>, String> {
    let draw = |attempt: u64| {
        let draw_seed = seed ^ (attempt << 48);
        let mut rng = Rng::new(draw_seed ^ 0x5_3eed);
        let (run, rates) = draw_run::<S>(system, draw_seed, bug, &mut rng);
        (SavedRun { title: format!("Fuzz run, seed {seed}"), seed, ..run }, rates, rng)
    };
    let fix = |(mut saved, rates, rng): (SavedRun, FaultRates, Rng)| {
        for setting in fixed {
            saved.config.retain(|other| other.key != setting.key);
            saved.config.push(setting.clone());
        }
        Ok(Start { config: S::read(system, &saved)?, saved, rates, rng })
    };
    if fixed.is_empty() {
        return fix(draw(0));
    }

    // A system draws its settings to suit each other, such as a session timeout for the number of
    // servers. So the best draw is one that has the fixed values already.
    let mut closest: Vec<u64> = (0..DRAWS_COMPARED).collect();
    closest.sort_by_cached_key(|attempt| Reverse(agreement(&draw(*attempt).0.config, fixed)));
    // A draw may also contradict them, as three servers do a quorum of four.
    let mut attempts = closest.into_iter().chain(DRAWS_COMPARED..DRAWS_MAX);
    if let Some(start) = attempts.find_map(|attempt| fix(draw(attempt)).ok()) {
        return Ok(start);
    }

    // The defaults take the place of the random settings, so that an error names no random value.
    let (mut saved, rates, rng) = draw(0);
    saved.config.retain(|drawn| drawn.key == run_format::BUG_KEY);
    fix((saved, rates, rng))
}

/// How many fixed settings were drawn with their value, and how many were drawn at all.
fn agreement(drawn: &[Setting], fixed: &[Setting]) -> (usize, usize) {
    let has_value = |setting: &&Setting| drawn.contains(setting);
    let has_key = |setting: &&Setting| drawn.iter().any(|other| other.key == setting.key);
    (fixed.iter().filter(has_value).count(), fixed.iter().filter(has_key).count())
}

/// Draws the settings, the network and the disks of a run, and its fault rates.
fn draw_run<S: Fuzzable>(
    system: S::SystemRef,
    seed: u64,
    bug: Option<&str>,
    rng: &mut Rng,
) -> (SavedRun, FaultRates) {
    let profile = match rng.below(20) {
        0 | 1 => FaultProfile::Uniform,
        2..=10 => FaultProfile::Swarm,
        11..=13 => FaultProfile::Targeted,
        _ => FaultProfile::LeaderChanges,
    };
    let mut rates = match profile {
        FaultProfile::Uniform => uniform(rng),
        FaultProfile::Swarm => swarm(rng),
        FaultProfile::Targeted => targeted(rng),
        FaultProfile::LeaderChanges => leader_changes(rng),
    };
    let mut run = S::draw_run(system, rng, profile);

    let optional_rng = &mut Rng::new(seed ^ 0x00de_5eed);
    let has_optional = optional_rng.permille(550);
    if has_optional {
        rates.admin_permille = optional_rng.choose([0, 30, 100, 200, 400]);
        rates.slow_clocks_permille = optional_rng.choose([0, 0, 50, 300]);
        if rates.slow_clocks_permille > 50 {
            // A slow clock does harm only if the leader has led for a while.
            rates.interval_us = optional_rng.log_uniform(100_000, 4);
            rates.fault_phase_us = 12_000_000;
        }
        rates.conflict_permille = optional_rng.choose([0, 0, 100, 300]);
    }
    run.config
        .extend(bug.map(|bug| Setting { key: run_format::BUG_KEY.into(), value: bug.into() }));
    run.network = network(rng, profile, rates.hop_us);
    run.fsync = fsync(rng, profile, rates.hop_us);
    if has_optional {
        S::draw_optional(system, optional_rng, &mut run);
    }
    (run, rates)
}

/// The rates of the uniform profile, which the other profiles override in part.
const BASE_RATES: FaultRates = FaultRates {
    kinds: Vec::new(),
    interval_us: 40_000,
    repair_us: 150_000,
    hop_us: 10_000,
    candidates: u8::MAX,
    fault_phase_us: 0,
    admin_permille: 0,
    conflict_permille: 0,
    slow_clocks_permille: 0,
    triggers: Vec::new(),
};

fn uniform(rng: &mut Rng) -> FaultRates {
    let fault_phase_us = rng.between(1_000_000, 8_000_000);
    FaultRates { kinds: FaultKind::DRAWN.to_vec(), fault_phase_us, ..BASE_RATES }
}

fn swarm(rng: &mut Rng) -> FaultRates {
    let mut kinds: Vec<FaultKind> = Vec::new();
    kinds.extend(FaultKind::DRAWN.iter().filter(|_| rng.permille(600)));
    // Sometimes one kind makes up most of the faults.
    if let Some(favourite) = rng.pick(&kinds).filter(|_| rng.permille(400)) {
        kinds.extend([favourite; 24]);
    }
    FaultRates {
        kinds,
        interval_us: rng.log_uniform(4_000, 8),
        repair_us: rng.log_uniform(10_000, 9),
        hop_us: rng.log_uniform(1_000, 6),
        candidates: rng.choose([2, 3, u8::MAX]),
        fault_phase_us: if rng.permille(100) {
            20_000_000
        } else {
            rng.between(500_000, 8_000_000)
        },
        triggers: (0..rng.below(3)).map(|_| triggered(rng)).collect(),
        ..BASE_RATES
    }
}

fn targeted(rng: &mut Rng) -> FaultRates {
    let mut kinds: Vec<FaultKind> =
        vec![FaultKind::PartitionLeader, FaultKind::Campaign, FaultKind::Requests];
    kinds.extend(FaultKind::TARGETED.iter().filter(|_| rng.permille(600)));
    let hop_us = rng.log_uniform(1_000, 4);
    FaultRates {
        kinds,
        interval_us: rng.log_uniform(2_000, 4),
        repair_us: rng.log_uniform(4_000, 5),
        hop_us,
        candidates: rng.choose([1, 2, 2, 3, u8::MAX]),
        fault_phase_us: rng.between(500_000, 4_000_000),
        triggers: (0..rng.below(4)).map(|_| triggered(rng)).collect(),
        ..BASE_RATES
    }
}

/// The same few servers lead repeatedly, each time followed by only some of the others.
fn leader_changes(rng: &mut Rng) -> FaultRates {
    let main = rng.choose([FaultKind::LeaderChange, FaultKind::LeaderChange, FaultKind::LateReply]);
    let mut kinds: Vec<FaultKind> = vec![main; 8];
    kinds.extend([FaultKind::Campaign; 2]);
    kinds.extend(FaultKind::TARGETED.iter().filter(|_| rng.permille(150)));
    let hop_us = rng.log_uniform(1_000, 3);
    let mut triggers: Vec<TriggeredFault> = (0..rng.below(3)).map(|_| triggered(rng)).collect();
    if rng.permille(500) {
        let permille = rng.log_uniform(32, 4);
        let kind = rng.choose([FaultKind::Hold, FaultKind::Replay]);
        triggers.push(TriggeredFault { event: TriggerEvent::SentToLeader, kind, permille });
    }
    FaultRates {
        kinds,
        interval_us: hop_us * rng.between(6, 14),
        repair_us: hop_us * rng.between(2, 10),
        hop_us,
        candidates: rng.choose([1, 2, 2, 3]),
        fault_phase_us: rng.between(1_000_000, 3_000_000),
        triggers,
        ..BASE_RATES
    }
}

fn triggered(rng: &mut Rng) -> TriggeredFault {
    let event = rng.choose([
        TriggerEvent::Wrote,
        TriggerEvent::Synced,
        TriggerEvent::Sent,
        TriggerEvent::SentToLeader,
        TriggerEvent::Note,
    ]);
    let node_faults = [
        FaultKind::PowerLoss,
        FaultKind::Crash,
        FaultKind::Pause,
        FaultKind::Isolate,
        FaultKind::PartitionLeader,
    ];
    let message_faults = [
        FaultKind::Hold,
        FaultKind::Replay,
        FaultKind::Duplicate,
        FaultKind::Drop,
        FaultKind::Swap,
    ];
    let (kinds, permille) = match event {
        TriggerEvent::Wrote | TriggerEvent::Synced => (&node_faults[..2], rng.log_uniform(8, 5)),
        TriggerEvent::Sent => (&message_faults[..], rng.log_uniform(4, 5)),
        TriggerEvent::SentToLeader => (&message_faults[..3], rng.log_uniform(16, 5)),
        TriggerEvent::Note => (&node_faults[..], rng.log_uniform(32, 5)),
    };
    TriggeredFault { event, kind: rng.pick(kinds).expect("the list is not empty"), permille }
}

fn network(rng: &mut Rng, profile: FaultProfile, hop_us: u64) -> Network {
    let scale = match profile {
        FaultProfile::Uniform => 10_000,
        FaultProfile::Swarm => rng.log_uniform(500, 7),
        FaultProfile::Targeted => rng.log_uniform(500, 5),
        FaultProfile::LeaderChanges => hop_us,
    };
    let loss_permille = match profile {
        FaultProfile::Uniform => 10,
        FaultProfile::Swarm | FaultProfile::Targeted | FaultProfile::LeaderChanges => {
            rng.choose([0, 0, 0, 5, 20, 60])
        }
    };
    Network { delay: delay(rng, scale), loss_permille }
}

fn fsync(rng: &mut Rng, profile: FaultProfile, hop_us: u64) -> Delay {
    let scale = match profile {
        FaultProfile::Uniform => 2_000,
        FaultProfile::Swarm | FaultProfile::Targeted => rng.log_uniform(200, 7),
        FaultProfile::LeaderChanges => hop_us / 2,
    };
    Delay::Uniform { min_us: rng.below(scale / 2), max_us: scale }
}

/// A random delay of about this length.
pub(super) fn delay(rng: &mut Rng, scale_us: u64) -> Delay {
    let us = 1 + rng.below(scale_us);
    match rng.below(3) {
        0 => Delay::Constant { us },
        1 => Delay::Uniform { min_us: us / 4, max_us: us * 2 },
        _ => Delay::Exponential { min_us: us / 8, mean_us: us },
    }
}
