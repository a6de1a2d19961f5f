//! Tells whether a run has put the servers' progress to the test.
//!
//! The invariants of liveness are silent until the cluster has been healthy for a while. So a run
//! in which they hold may say nothing, and checks must not take that for a pass.

use javascript::problem::Judge;
use javascript::{ClientConfig, ElectionTimer, Workload};
use protocol::{Micros, NodeId};
use run_format::duration::show_us;
use sim::World;
use system_api::{Cluster, Config, Events};
use view_model::format_duration;

use super::calls::{completed, invoked, is_acknowledged_update};
use super::health::{self, Health, Healthy, Progress};
use crate::clients::{HEALTHY_DELAY, config_of};
use crate::nodes::{answered_requests, core_config};

/// Follows a run until its progress has been judged.
#[derive(Clone, Debug, Default)]
pub struct ProgressWatch {
    health: Health,
    period: Option<Healthy>,
    /// The length of the longest period of health.
    longest_us: u64,
    /// The time of the acknowledged update that a final read must wait for.
    updated_at: Option<Micros>,
    /// The client and the id of the first final read in this period.
    final_read: Option<(NodeId, u64)>,
    /// Whether a client has had an answer in this period. If reads converge, only a final one counts.
    has_answer: bool,
    is_judged: bool,
}

impl ProgressWatch {
    /// Records a step.
    pub fn observe(&mut self, world: &World<Cluster>, events: &Events) {
        if self.is_judged {
            return;
        }
        let period = self.health.observe(world, events);
        if std::mem::replace(&mut self.period, period) != period {
            self.final_read = None;
            self.has_answer = false;
        }
        self.observe_clients(world, events);
        self.wait_until(world.config(), world.now());
    }

    /// Records that there is no further step up to this time.
    pub fn wait_until(&mut self, config: &Config, at: Micros) {
        let Some(period) = self.period else { return };
        let length_us = at.0.saturating_sub(period.since.0);
        self.longest_us = self.longest_us.max(length_us);
        let has_served = if config_of(config).workload == Workload::Custom {
            self.updated_at.is_some()
        } else {
            config_of(config).workload == Workload::Election
                || self.has_answer && self.updated_at.is_some()
        };
        self.is_judged |= has_served && health::limit(config).0 <= length_us;
    }

    /// Why the run has not judged progress, and what its author can do, in sentences. None if it
    /// has, or if progress is never due.
    pub fn why_unjudged(&self, world: &World<Cluster>) -> Option<String> {
        let config = world.config();
        if Progress::of(config) == Progress::Off {
            return None;
        }
        let obstacle = match obstacle_in_settings(config) {
            Some(obstacle) => obstacle,
            None if self.is_judged || self.is_judged_without_clients(config) => return None,
            None => obstacle_in_network(world).unwrap_or_else(|| self.obstacle_in_run(config)),
        };
        let Obstacle { cause, remedy } = obstacle;
        Some(format!(
            "Progress was not checked: {cause}. {remedy}, or set `progress` to `off` to check \
             only safety."
        ))
    }

    /// Time alone judges a problem that has no requests. One that has them may demand nothing until
    /// a client has asked.
    fn is_judged_without_clients(&self, config: &Config) -> bool {
        config_of(config).workload == Workload::Custom
            && health::limit(config).0 <= self.longest_us
            && !Judge::start(core_config(config)).is_some_and(|judge| judge.has_requests())
    }

    fn observe_clients(&mut self, world: &World<Cluster>, events: &Events) {
        let ClientConfig { workload, settle, .. } = config_of(world.config());
        if let Some((client, end)) = completed(events) {
            // A counter is judged only once no add is recent.
            let is_counter = matches!(workload, Workload::GCounter | Workload::PnCounter);
            let is_custom_answer = workload == Workload::Custom && end.is_answer();
            if (is_acknowledged_update(end) || is_custom_answer)
                && (is_counter || self.updated_at.is_none())
            {
                self.updated_at = Some(world.now());
            }
            let is_final = end.call.operation.is_read()
                && self.final_read.is_some_and(|(own, id)| own == client && id <= end.call.id);
            self.has_answer |= end.is_answer() && (is_final || !workload.converges());
        }
        let quiet_since = self.period.zip(self.updated_at).map(|(it, at)| it.since.max(at));
        if quiet_since.is_some_and(|since| since.0 + settle.0 <= world.now().0) {
            let read = invoked(events).find(|(_, call)| call.operation.is_read());
            self.final_read = self.final_read.or(read.map(|(client, call)| (client, call.id)));
        }
    }

    fn obstacle_in_run(&self, config: &Config) -> Obstacle {
        let ClientConfig { workload, clients, requests, .. } = config_of(config);
        let limit_us = health::limit(config).0;
        let limit = format_duration(limit_us);
        let cause = if self.longest_us < limit_us {
            let longest = format_duration(self.longest_us / 1_000 * 1_000);
            format!("the cluster has {limit} for it (`settle`), but was healthy for only {longest}")
        } else if clients == 0 || requests == 0 {
            return Obstacle {
                cause: "the problem has requests, but no client has had one answered".to_owned(),
                remedy: "Raise `clients` and `requests`, add a schedule with a goal".to_owned(),
            };
        } else if workload.converges() {
            format!("no client was still reading {limit} after its updates (`settle`)")
        } else {
            "no update succeeded while the cluster was healthy".to_owned()
        };
        Obstacle { cause, remedy: "Add a goal to a schedule, add random runs".to_owned() }
    }
}

/// Whether a run demands that the workload's requests are answered, and none has been. Its
/// invariants then hold only because they have had nothing to judge.
pub fn has_answered_nothing(world: &World<Cluster>) -> bool {
    let config = world.config();
    let ClientConfig { workload, clients, requests, .. } = config_of(config);
    // An election has no requests, and a problem says itself what it demands.
    let has_requests =
        !matches!(workload, Workload::Election | Workload::Custom) && clients > 0 && requests > 0;
    has_requests && Progress::of(config) != Progress::Off && answered_requests(world) == 0
}

/// What keeps a run from judging progress.
struct Obstacle {
    /// A clause.
    cause: String,
    /// The start of a sentence.
    remedy: String,
}

fn obstacle_in_settings(config: &Config) -> Option<Obstacle> {
    let ClientConfig { workload, requests, .. } = config_of(config);
    if super::problem::lacks_progress(config) {
        return Some(Obstacle {
            cause: "the run has no condition for it".to_owned(),
            remedy: "Add `problem.progress` to its problem, add a schedule with a goal".to_owned(),
        });
    }
    if workload == Workload::Custom {
        return None;
    }
    let is_scripted = core_config(config).election_timer != ElectionTimer::Automatic;
    let (cause, remedy) = if workload == Workload::Election {
        is_scripted.then_some((
            "the election timer expires only on command",
            "Add a goal to a schedule, leave `election-timer` automatic",
        ))?
    } else {
        (requests == 0).then_some((
            "`requests` is 0, so the clients ask for nothing by themselves",
            "Raise `requests`, add a schedule with a goal",
        ))?
    };
    Some(Obstacle { cause: cause.to_owned(), remedy: remedy.to_owned() })
}

fn obstacle_in_network(world: &World<Cluster>) -> Option<Obstacle> {
    let setup = world.setup();
    if 0 < setup.network.loss_permille {
        return Some(Obstacle {
            cause: "the network never stops losing messages".to_owned(),
            remedy: "Replace its `loss` by random runs with the fault `loss`".to_owned(),
        });
    }
    let limit_us = health::delay_max_us(world.config());
    let delays = [("a message", setup.network.delay), ("an fsync", setup.fsync)];
    let delays = delays.map(|(what, delay)| (what, health::usual_max_us(delay)));
    let (what, delay_us) = delays.into_iter().max_by_key(|(_, us)| *us)?;
    (limit_us < delay_us).then(|| Obstacle {
        cause: format!(
            "{what} takes up to {}, and a cluster counts as healthy only up to {}",
            format_duration(delay_us),
            format_duration(limit_us),
        ),
        remedy: format!("Set `{}` to `{}`", HEALTHY_DELAY.key, show_us(delay_us)),
    })
}
