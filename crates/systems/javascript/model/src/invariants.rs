//! The invariants of a user's node. They read only what servers report and what clients see.
//!
//! Liveness is checked by invariants too, so that every failure has a step which a link replays.
//! They count time only while the cluster is [healthy](health), so they hold for a correct node
//! under any faults, repaired or not.

mod availability;
mod calls;
mod consensus;
mod convergence;
mod election;
mod health;
mod leadership;
mod linearizability;
mod logs;
mod majority_vote;
mod problem;
mod progress;
mod replies;
mod report_keys;

use javascript::{ClientConfig, ElectionTimer, Workload};
use sim::{Sentence, World};
use system_api::{Cluster, Config, Events, Invariant, InvariantBuilder, Unhashed};
use verify::ChangeSet;

pub use self::health::Progress;
pub(crate) use self::health::{Health, Healthy};
pub use self::progress::{ProgressWatch, has_answered_nothing};
pub(crate) use self::report_keys::REPORT;
pub use self::report_keys::{COMPLETE_REPORT, ReportedKeys, required_keys};
use crate::clients::config_of;
use crate::{failure, nodes};

/// The time for the steps at which a missed deadline shows: a timer, a request and its reply.
const MARGIN_US: u64 = 500_000;

/// All invariants of a run, in display order. Causes come before their effects.
pub(crate) fn all(config: &Config) -> Vec<Invariant> {
    problem::apply(config, select(Demands::of(config)))
}

/// The names of the invariants that some program can violate in a run with these settings.
pub fn invariant_names(config: &Config) -> Vec<&'static str> {
    names(&problem::apply(config, select(Demands { has_report: true, ..Demands::of(config) })))
}

fn names(invariants: &[Invariant]) -> Vec<&'static str> {
    invariants.iter().map(|invariant| invariant.property().name).collect()
}

/// What decides which invariants a run has.
#[derive(Clone, Copy)]
#[expect(clippy::struct_excessive_bools, reason = "they are independent")]
struct Demands {
    workload: Workload,
    progress: Progress,
    has_report: bool,
    has_required_keys: bool,
    has_clients: bool,
    has_requests: bool,
    has_peers: bool,
    elects_automatically: bool,
}

impl Demands {
    fn of(config: &Config) -> Self {
        let ClientConfig { workload, servers, clients, requests, .. } = config_of(config);
        let election_timer = nodes::core_config(config).election_timer;
        Self {
            workload,
            progress: Progress::of(config),
            has_report: mentions_report(config),
            has_required_keys: required_keys(config).next().is_some(),
            has_clients: 0 < clients,
            has_requests: 0 < requests,
            has_peers: 1 < servers,
            elects_automatically: election_timer == ElectionTimer::Automatic,
        }
    }
}

/// The names of the invariants that the first demands bring, and the second do not.
fn added_names(more: Demands, fewer: Demands) -> Vec<&'static str> {
    let (mut added, kept) = (names(&select(more)), names(&select(fewer)));
    added.retain(|name| !kept.contains(name));
    added
}

/// The names of the workload's invariants that demand progress.
pub fn liveness_names(config: &Config) -> Vec<&'static str> {
    let demands = Demands::of(config);
    added_names(
        Demands { progress: Progress::Healed, ..demands },
        Demands { progress: Progress::Off, ..demands },
    )
}

/// The names of the invariants that some workload has only with certain settings.
fn conditional_names() -> Vec<&'static str> {
    let demands = |workload, progress, is_set| Demands {
        workload,
        progress,
        has_report: true,
        has_required_keys: is_set,
        has_clients: true,
        has_requests: is_set,
        has_peers: is_set,
        elects_automatically: is_set,
    };
    let of_workload = |workload| {
        let most = demands(workload, Progress::Majority, true);
        added_names(most, demands(workload, Progress::Off, false))
    };
    Workload::ALL.into_iter().flat_map(of_workload).collect()
}

/// The invariants of the workload.
fn select(demands: Demands) -> Vec<Invariant> {
    let workload = demands.workload;
    let needs_progress = demands.progress != Progress::Off;
    // In a problem of its own, a run's terms and logs need not be Raft's.
    let may_report =
        workload == Workload::Election || workload != Workload::Custom && demands.has_report;
    let mut all = vec![failure::invariant()];
    all.extend(demands.has_required_keys.then(report_keys::complete));
    all.extend(may_report.then(election::safety));
    match workload {
        Workload::Election => {
            let needs_majority = demands.progress == Progress::Majority;
            all.extend(needs_majority.then(majority_vote::majority_vote));
            if needs_progress && demands.elects_automatically {
                all.extend([leadership::stable(), leadership::elected()]);
            }
        }
        Workload::Consensus => all.extend([consensus::agreement(), consensus::validity()]),
        Workload::Echo => all.push(replies::echo()),
        Workload::UniqueIds => all.push(replies::unique_ids()),
        Workload::Broadcast | Workload::GSet => {
            all.push(convergence::no_invented_values());
            all.extend(needs_progress.then(convergence::of_set));
        }
        Workload::PnCounter | Workload::GCounter => {
            all.extend(needs_progress.then(convergence::of_counter));
        }
        Workload::LinKv | Workload::Register => all.push(linearizability::linearizability()),
        Workload::Custom => {}
    }
    all.extend(demands.has_clients.then(replies::valid));
    if !matches!(workload, Workload::Election | Workload::Custom) {
        all.extend(
            (needs_progress && demands.has_requests).then(|| availability::availability(workload)),
        );
    }
    // A lone server reports an entry as committed before it is durable, and may then lose it.
    if may_report && demands.has_peers {
        all.extend(logs::all());
    }
    all
}

/// Whether the code can have a function `report`. Without one, Raft's invariants would be listed as
/// holding although they check nothing.
fn mentions_report(config: &Config) -> bool {
    let files = config.nodes::<javascript::Config>().source.files();
    files.iter().any(|(_, text)| text.contains("report"))
}

/// How long a run must go on after its last fault is repaired, or from its start, until every
/// liveness check has had its turn.
pub fn recovery_us(config: &Config) -> u64 {
    let clients = config_of(config);
    let (settle_us, pause_us) = (health::limit(config).0, ClientConfig::PAUSE.max.0);
    let attempts = u64::from(availability::attempts_needed(clients));
    let round_us = u64::from(clients.servers) * pause_us;
    let checks_us = match clients.workload {
        Workload::Election => settle_us,
        Workload::Consensus => {
            let attempt_us = clients.timeout().0 + pause_us;
            settle_us.max(attempts * attempt_us) + attempt_us
        }
        // Two of five requests are reads, and as many are writes.
        Workload::LinKv | Workload::Register => {
            settle_us.max(3 * attempts * pause_us) + 2 * pause_us
        }
        Workload::Custom if clients.clients == 0 => settle_us,
        Workload::Custom => u64::from(clients.requests) * pause_us + settle_us,
        Workload::Echo | Workload::UniqueIds => settle_us.max(attempts * round_us) + round_us,
        Workload::Broadcast | Workload::GSet | Workload::PnCounter | Workload::GCounter => {
            // One of four requests is a read, on average.
            let load_us = 2 * u64::from(clients.requests) * pause_us;
            load_us.max(attempts * round_us) + settle_us + clients.final_pause().0
        }
    };
    checks_us + MARGIN_US
}

/// An invariant that checks every step up to its first violation. Its state is not hashed, because
/// a user's node is never model checked.
fn monitor<S: Clone + Default + 'static>(
    declaration: InvariantBuilder,
    check: impl Fn(&mut S, &World<Cluster>, &Events) -> Option<Sentence> + Copy + 'static,
) -> Invariant {
    let declaration = declaration.depends_on(ChangeSet::STEP);
    declaration.stateful(Unhashed(Some(S::default())), move |state, world, events| {
        let violation = check(state.as_mut()?, world, events)?;
        state.0 = None;
        Some(with_warning(world, violation))
    })
}

/// Adds a likely mistake in the code, such as a misspelt handler, which may be the whole cause.
fn with_warning(world: &World<Cluster>, violation: Sentence) -> Sentence {
    let mut servers = world.config().roster.servers();
    match servers.find_map(|id| nodes::server(world, id)?.warning()) {
        Some(warning) => sim::sentence!(world, "{}; {warning}", violation),
        None => violation,
    }
}
