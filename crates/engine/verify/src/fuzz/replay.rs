//! Replays a saved run with the checks that only fuzz runs have: progress and linearizability.

use protocol::Micros;
use run_format::SavedRun;
use sim::{Choice, Event, World};

use super::liveness::{LivenessCheck, Requirement, time_limit};
use super::{FuzzFailure, Fuzzable, PROGRESS, history_check};
use crate::linearizability::HistoryRecorder;
use crate::run::Run;
use crate::script::Script;

/// The verdict on a stall.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Stall {
    /// The name of the cause.
    pub cause: &'static str,
    /// Whether the stall is excused.
    pub is_expected: bool,
}

/// The liveness failure (stall) in which a run ends, if a healthy majority completes nothing within
/// its time limit.
pub fn stall_at_end<S: Fuzzable>(system: S::SystemRef, saved: &SavedRun) -> Option<Stall> {
    let (run, checks) = replay::<S>(system, saved, PROGRESS, u64::MAX)?;
    let world = run.world();
    let stalls = checks.liveness.iter().filter(|check| !check.has_progressed).map(|check| Stall {
        cause: S::params(world.config()).stall_causes[check.diagnose(world).stall].name,
        is_expected: check.excuse(world).is_some(),
    });
    stalls.min_by_key(|stall| stall.is_expected)
}

/// Replays a run up to its first violation of any property. Liveness is checked only if `invariant`
/// is [`PROGRESS`].
pub(super) fn first_failure<S: Fuzzable>(
    system: S::SystemRef,
    saved: &SavedRun,
    invariant: &str,
    steps_max: u64,
) -> Option<FuzzFailure> {
    let (run, checks) = replay::<S>(system, saved, invariant, steps_max)?;
    checks.failure(&run)
}

fn replay<S: Fuzzable>(
    system: S::SystemRef,
    saved: &SavedRun,
    invariant: &str,
    steps_max: u64,
) -> Option<(Run<S>, Checks<S>)> {
    let (mut run, script) = Run::<S>::open(system, saved).ok()?;
    let params = S::params(run.world().config());
    let recorder = HistoryRecorder::new::<S>(run.world().config());
    let mut checks = Checks::<S> { recorder, liveness: Vec::new(), events: Vec::new(), steps_max };
    // Start the liveness checks whose deadline is the end of the run, the longer one first.
    if invariant == PROGRESS {
        for requirement in [Requirement::All, Requirement::Majority] {
            let Some(start_us) = saved.until_us.checked_sub(time_limit(&params, requirement).0)
            else {
                continue;
            };
            checks.run_until(&mut run, &script, Micros(start_us));
            if has_no_faults_after(saved, start_us, run.world()) {
                checks.liveness.extend(LivenessCheck::start(run.world(), requirement));
            }
        }
    }
    checks.run_until(&mut run, &script, Micros(saved.until_us));
    Some((run, checks))
}

/// Whether there are only commands to nodes after this time, and no faults.
fn has_no_faults_after<S: Fuzzable>(saved: &SavedRun, from_us: u64, world: &World<S>) -> bool {
    let mut later = saved.interventions.iter().filter(|it| from_us < it.at_us);
    later.all(|it| matches!(S::choice(world, &it.command), Ok(Choice::Command(..))))
}

struct Checks<S: Fuzzable> {
    recorder: HistoryRecorder,
    liveness: Vec<LivenessCheck<S>>,
    events: Vec<Event<S::Node>>,
    steps_max: u64,
}

impl<S: Fuzzable> Checks<S> {
    fn run_until(&mut self, run: &mut Run<S>, script: &Script<S>, until: Micros) {
        while run.unexpected().is_none()
            && run.world().steps() < self.steps_max
            && run.step(script, until, &mut self.events).is_some()
        {
            self.recorder.observe(run.world(), &self.events);
            for check in &mut self.liveness {
                check.observe(run.world(), &self.events);
            }
        }
    }

    fn failure(&self, run: &Run<S>) -> Option<FuzzFailure> {
        if let Some(violation) = run.unexpected() {
            return Some(FuzzFailure::of(violation));
        }
        let mut stalled = self.liveness.iter().filter(|check| !check.has_progressed);
        let stalled = stalled.find(|check| check.excuse(run.world()).is_none());
        let stalled = stalled.map(|check| check.failure(run.world()));
        stalled.or_else(|| history_check::check_linearizability(run.world(), &self.recorder))
    }
}
