//! Plans the stops of what-if mode, one slice at a time, as a sequence of replays.

use std::ops::ControlFlow;

use protocol::Micros;
use run_format::ClockMode;
use system_api::Cluster;
use verify::Run;

use super::look_ahead::{Approach, LookAhead, Recorder};
use super::stops::Stop;
use super::{Episode, STEPS_MAX, consequences, outcome};
use crate::host::{Budget, ProgramClock, STEP_US};
use crate::replay::{Observation, Observer, Replay, Unobserved};
use crate::{ScriptProgress, StopReason, Timeline};

/// The requests that are pending at an intervention are looked for in this many steps before it.
const LOOK_BACK_STEPS: u64 = 1_024;
/// The time that is played after the last intervention, unless thrice the script's length is more.
const HORIZON_US: u64 = 40_000_000;
/// The real time that a user's program may take in one look-ahead. Playback waits for the plan, so a
/// slow program gets a shorter one.
const PROGRAM_US_MAX: u64 = STEPS_MAX * STEP_US;

/// The planner, if it needs another slice. Otherwise the stops, or `None` if the interventions are
/// too far beyond the tip.
pub(super) type Progress = ControlFlow<Option<Vec<Stop>>, Planner>;

/// A plan in the making.
pub(super) struct Planner {
    goal: Goal,
    replay: Replay,
    phase: Phase,
    /// The real time that a user's program has taken in this phase.
    program_us: u64,
}

/// What is planned.
#[derive(Clone, Copy)]
struct Goal {
    episode: Episode,
    /// The number of all interventions.
    interventions: usize,
    /// The time up to which the run is played ahead.
    horizon: Micros,
    script_end: Micros,
    clock_mode: ClockMode,
    program_clock: ProgramClock,
}

/// What the current replay is for. Each phase keeps the results of those before it.
enum Phase {
    /// Plays up to the *origin*: the state just before the first narrated intervention.
    Approach(Approach),
    /// Plays the run ahead from the origin.
    Actual { origin: Box<Origin>, recorder: Recorder },
    /// Plays the baseline ahead from the origin, for as long as the run.
    Baseline { origin: Box<Origin>, actual: Box<LookAhead>, recorder: Recorder },
    /// Plays the run again, up to the time of the outcome, which only both look-aheads tell.
    ActualEnding(Box<Findings>),
    /// Does the same for the baseline.
    BaselineEnding { findings: Box<Findings>, actual: Box<Run<Cluster>> },
}

struct Origin {
    replay: Replay,
    state: LookAhead,
}

/// All but the outcome.
struct Findings {
    origin: Origin,
    actual: LookAhead,
    baseline: LookAhead,
    stops: Vec<Stop>,
    outcome_at: Micros,
}

impl Planner {
    pub(super) fn new(timeline: &Timeline, episode: Episode) -> Self {
        let interventions = &timeline.script().interventions;
        let first = &interventions[episode.narrated].saved;
        let last_us = interventions[interventions.len() - 1].saved.at_us;
        let script = ScriptProgress::of(timeline);
        let horizon_us = match episode.departure.task {
            Some(_) => script.task().map_or(0, |it| it.deadline_us).max(last_us),
            None => last_us + HORIZON_US.max(3 * script.end().0),
        };
        let goal = Goal {
            episode,
            interventions: interventions.len(),
            horizon: Micros(horizon_us),
            script_end: script.end(),
            clock_mode: timeline.saved().clock,
            program_clock: ProgramClock::of(timeline.saved()),
        };
        let look_back = LOOK_BACK_STEPS + u64::from(first.nth);
        let from = timeline.steps_until(first.at_us).saturating_sub(look_back);
        let hop_us = timeline.saved().network.delay.draw(u64::MAX / 2);
        let approach = Approach::new(first, from + 2 * STEPS_MAX, hop_us);
        let replay = timeline.replay_before(from).until(approach.until());
        Self { goal, replay, phase: Phase::Approach(approach), program_us: 0 }
    }

    /// Plans for at most this many steps.
    pub(super) fn resume(mut self, steps_max: u32) -> Progress {
        let mut budget = self.goal.program_clock.budget(steps_max);
        loop {
            let reason = self.play(&mut budget);
            if reason == StopReason::StepLimit {
                return ControlFlow::Continue(self);
            }
            self = self.next_phase(reason)?;
        }
    }

    /// Plays the current replay. Returns [`StopReason::Reached`] if its observer or the limit on a
    /// program's time has ended it.
    fn play(&mut self, budget: &mut Budget) -> StopReason {
        let observer: &mut dyn Observer = match &mut self.phase {
            Phase::Approach(approach) if approach.has_arrived(self.replay.world()) => {
                return StopReason::TimedOut;
            }
            Phase::Approach(approach) => approach,
            Phase::Actual { recorder, .. } | Phase::Baseline { recorder, .. } => recorder,
            // They repeat steps of the look-aheads, so they need no limit of their own.
            Phase::ActualEnding(_) | Phase::BaselineEnding { .. } => {
                return self.replay.play(budget, &mut Unobserved);
            }
        };
        let clock = self.goal.program_clock;
        let started_us = clock.now_us();
        let earlier_us = self.program_us;
        let used_us = || earlier_us + clock.now_us().saturating_sub(started_us);
        let reason = self.replay.play(budget, &mut |seen: Observation<'_>| {
            observer.observe(seen).or((PROGRAM_US_MAX < used_us()).then_some(StopReason::Reached))
        });
        self.program_us = used_us();
        reason
    }

    /// Takes the result of the replay, which has ended for this reason, and begins the next.
    fn next_phase(self, reason: StopReason) -> Progress {
        let Self { goal, replay, phase, .. } = self;
        let (replay, phase) = match phase {
            Phase::Approach(approach) => {
                if reason != StopReason::TimedOut && !approach.has_arrived(replay.world()) {
                    return ControlFlow::Break(None);
                }
                let origin = Box::new(Origin { state: approach.finish(replay.run()), replay });
                let recorder =
                    Recorder::new(&origin.state, goal.horizon, goal.episode.departure.task);
                (origin.actual(goal.horizon), Phase::Actual { origin, recorder })
            }
            Phase::Actual { origin, recorder } => {
                let actual = Box::new(recorder.finish(replay.run(), reason));
                if actual.run.interventions_done() < goal.interventions && !actual.record.is_solved
                {
                    return ControlFlow::Break(None);
                }
                let recorder = Recorder::new(&origin.state, actual.record.end, None);
                (
                    origin.baseline(goal, actual.record.end),
                    Phase::Baseline { origin, actual, recorder },
                )
            }
            Phase::Baseline { origin, actual, recorder } => {
                let baseline = recorder.finish(replay.run(), reason);
                let findings = Findings::compare(goal, *origin, *actual, baseline)?;
                (findings.origin.actual(findings.outcome_at), Phase::ActualEnding(findings))
            }
            Phase::ActualEnding(findings) => {
                let actual = Box::new(replay.run().clone());
                let replay = findings.origin.baseline(goal, findings.outcome_at);
                (replay, Phase::BaselineEnding { findings, actual })
            }
            Phase::BaselineEnding { findings, actual: ending } => {
                let Findings { origin, actual, baseline, mut stops, outcome_at } = *findings;
                let runs = [(&actual, &*ending), (&baseline, replay.run())];
                stops.push(outcome::stop(&origin.state, runs, outcome_at, goal.script_end));
                return ControlFlow::Break(Some(stops));
            }
        };
        ControlFlow::Continue(Self { goal, replay, phase, program_us: 0 })
    }
}

impl Origin {
    /// A replay of the run as it is.
    fn actual(&self, until: Micros) -> Replay {
        self.replay.clone().until(until)
    }

    /// A replay without the narrated interventions.
    fn baseline(&self, goal: Goal, until: Micros) -> Replay {
        self.actual(until).edited(|script| script.interventions.truncate(goal.episode.narrated))
    }
}

impl Findings {
    /// Finds the consequences. Ends the planning if no outcome follows them.
    fn compare(
        goal: Goal,
        origin: Origin,
        actual: LookAhead,
        baseline: LookAhead,
    ) -> ControlFlow<Option<Vec<Stop>>, Box<Self>> {
        let stops = consequences::stops(&actual, &baseline);
        let Some(last) = stops.last().map(|stop| stop.position.at) else {
            return ControlFlow::Break(None);
        };
        if actual.record.is_solved || goal.horizon <= last || goal.clock_mode == ClockMode::Stopped
        {
            return ControlFlow::Break(Some(stops));
        }
        let outcome_at =
            outcome::settled(&origin.state, [&actual, &baseline], last, goal.script_end);
        ControlFlow::Continue(Box::new(Self { origin, actual, baseline, stops, outcome_at }))
    }
}
