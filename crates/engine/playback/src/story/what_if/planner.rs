//! Finds the outcome of an intervention, one slice at a time, as a sequence of replays.
//!
//! The first replay leads up to the intervention. Four more continue it: the run and its baseline
//! far ahead, which tells the time of the outcome, and then both again up to that time.

use std::ops::ControlFlow;

use protocol::Micros;
use run_format::ClockMode;
use system_api::Cluster;
use verify::Run;
use view_model::{Lanes, Outcome, Topic};

use super::findings::{Fork, Runs};
use super::record::{Goal, Record, Recorder};
use super::{Episode, round_trips_us, settling, steps_max};
use crate::input::control::StopReason;
use crate::input::host::ProgramClock;
use crate::observe::replay::{Moment, Replay};
use crate::story::script::ScriptProgress;
use crate::timeline::Timeline;
use crate::wording::interventions;

/// The time that is played after the last intervention, unless thrice the script's length is more.
const HORIZON_US: u64 = 40_000_000;
/// The same for service discovery, in which a TTL, an eviction and a poll may take 30 s each.
const DISCOVERY_HORIZON_US: u64 = 100_000_000;
/// The same for a run with a program, unless its script is longer. By default, progress is due
/// within this time.
const PROGRAM_HORIZON_US: u64 = 6_000_000;

/// The planner, if it needs another slice. Otherwise the plan, or `None` if the interventions are
/// too far beyond the tip.
pub(super) type Progress = ControlFlow<Option<Plan>, Planner>;

/// What planning has found.
pub(super) struct Plan {
    pub(super) outcome: Outcome,
    /// False if a task is solved or has run out before the outcome, or if time stands still. Only
    /// its findings are told then.
    pub(super) is_reached: bool,
    /// The run at the outcome, and the stops of the script on the way there.
    pub(super) ending: Run<Cluster>,
    pub(super) scripted_stops: Vec<Moment>,
}

/// A plan in the making.
pub(super) struct Planner {
    episode: Episode,
    fork: Fork,
    /// The time up to which the run is played ahead.
    horizon: Micros,
    /// The most steps of a replay after the intervention.
    steps_max: u64,
    clock_mode: ClockMode,
    program_clock: ProgramClock,
    current: Recording,
    /// The first replay, once it has arrived just before the intervention.
    origin: Option<Recording>,
    /// The records of the replays that have continued it.
    records: Vec<Record>,
}

struct Recording {
    replay: Replay,
    recorder: Recorder,
    until: Micros,
}

impl Planner {
    pub(super) fn new(timeline: &Timeline, episode: Episode) -> Self {
        let interventions = &timeline.script().interventions;
        let last = &interventions[episode.removed[0]].saved;
        let script = ScriptProgress::of(timeline);
        let end_us = interventions[interventions.len() - 1].saved.at_us;
        let horizon_us = match episode.departure.task {
            Some(_) => script.task().map_or(0, |task| task.deadline_us).max(end_us),
            None if timeline.saved().program.is_some() => {
                script.end().0.max(end_us + PROGRAM_HORIZON_US)
            }
            None => end_us + HORIZON_US.max(3 * script.end().0),
        };
        let removed = episode.removed.iter().map(|index| &interventions[*index].command);
        let choices: Vec<_> = removed.filter_map(system_api::ParsedCommand::choice).collect();
        let fork = Fork {
            from_us: last.at_us,
            // Only the first replay tells these two.
            from_step: 0,
            lanes: Lanes::default(),
            round_trips_us: round_trips_us(timeline),
            changes_delays: choices.iter().any(|choice| interventions::changes_delays(choice)),
            noun: interventions::noun(timeline.playhead().world().config(), &choices),
            script_end_us: script.end().0,
        };

        let first_us = interventions[episode.narrated].saved.at_us;
        let start = first_us.checked_sub(1).map_or(0, |us| timeline.steps_until(us));
        let until = Micros(if last.nth == 0 { last.at_us.saturating_sub(1) } else { last.at_us });
        let replay = timeline.replay_before(start).until(until);
        let steps_max = steps_max(timeline);
        let lanes = timeline.history().lane_recorder(start);
        let recorder = Recorder::new(replay.run(), lanes, episode.narrated)
            .fork(Goal::before(last), start + 2 * super::STEPS_MAX);
        Self {
            episode,
            fork,
            horizon: Micros(horizon_us),
            steps_max,
            clock_mode: timeline.saved().clock,
            program_clock: ProgramClock::of(timeline.saved()),
            current: Recording { replay, recorder, until },
            origin: None,
            records: Vec::new(),
        }
    }

    /// Plans for at most this many steps.
    pub(super) fn resume(mut self, steps_max: u32) -> Progress {
        let mut budget = self.program_clock.budget(steps_max);
        loop {
            let Recording { replay, recorder, .. } = &mut self.current;
            let reason = if recorder.has_reached_goal(replay.run()) {
                StopReason::Reached
            } else {
                replay.play(&mut budget, recorder)
            };
            if reason == StopReason::StepLimit {
                return ControlFlow::Continue(self);
            }
            self = self.next_replay(reason)?;
        }
    }

    /// Takes the result of the replay, which has ended for this reason, and begins the next.
    fn next_replay(mut self, reason: StopReason) -> Progress {
        let Recording { replay, recorder, until } = self.current;
        let origin = match self.origin {
            Some(origin) => {
                self.records.push(recorder.finish(replay.run(), until, reason));
                origin
            }
            None if reason == StopReason::TimedOut || recorder.has_reached_goal(replay.run()) => {
                self.fork.from_step = replay.world().steps() + 1;
                self.fork.lanes = recorder.clone().finish(replay.run(), until, reason).lanes;
                let main = self.fork.lanes.main();
                let is_discovery = main.is_some_and(|lane| matches!(lane.topic, Topic::List(_)));
                if is_discovery && self.episode.departure.task.is_none() {
                    self.horizon =
                        self.horizon.max(Micros(self.fork.from_us + DISCOVERY_HORIZON_US));
                }
                Recording { replay, recorder, until }
            }
            None => return ControlFlow::Break(None),
        };
        let fork = &self.fork;
        let goal = self.episode.departure.task.map_or(Goal::None, Goal::Solution);
        let last_step = fork.from_step + self.steps_max;
        let actual = |until_us| origin.continued(until_us, goal, last_step);
        let baseline = |until_us| {
            let recording = origin.continued(until_us, Goal::None, last_step);
            let edit = |script: &mut verify::Script<_>| {
                self.episode.remove_from(&mut script.interventions);
            };
            Recording { replay: recording.replay.edited(edit), ..recording }
        };
        let settled_us = |actual, baseline| {
            settling::outcome_us(Runs { fork, actual, baseline, whole_baseline: baseline })
        };
        let current = match &self.records[..] {
            [] => actual(self.horizon.0),
            [ahead] => baseline(ahead.lanes.end_us),
            [ahead, usual] if goal.is_reached(&ahead.run) => actual(usual.lanes.end_us),
            [ahead, usual] => {
                // A replay that was stopped early has not shown the whole of its last instant.
                let is_whole = !ahead.has_stopped_early && !usual.has_stopped_early;
                let known_us = usual.lanes.end_us.saturating_sub(u64::from(!is_whole));
                actual(settled_us(ahead, usual).min(known_us).max(fork.from_us + 1))
            }
            [_, _, ending] => baseline(ending.lanes.end_us),
            [ahead, usual, ending, usual_ending, ..] => {
                let runs =
                    Runs { fork, actual: ending, baseline: usual_ending, whole_baseline: usual };
                let settled_us = settled_us(ahead, usual);
                let outcome = Outcome {
                    is_cut_short: (ahead.has_stopped_early || usual.has_stopped_early)
                        && ending.lanes.end_us < settled_us,
                    cancelled_repair: interventions::cancelled_repair(
                        &ending.run,
                        origin.replay.script(),
                    ),
                    ..runs.outcome()
                };
                let is_task_over = self.episode.departure.task.is_some()
                    && (goal.is_reached(&ahead.run) || self.horizon.0 < settled_us);
                let is_reached = !is_task_over && self.clock_mode != ClockMode::Stopped;
                return ControlFlow::Break(Some(Plan {
                    outcome,
                    is_reached,
                    ending: ending.run.clone(),
                    scripted_stops: ending.scripted_stops.clone(),
                }));
            }
        };
        ControlFlow::Continue(Self { current, origin: Some(origin), ..self })
    }
}

impl Recording {
    fn continued(&self, until_us: u64, goal: Goal, last_step: u64) -> Self {
        let until = Micros(until_us);
        Self {
            replay: self.replay.clone().until(until),
            recorder: self.recorder.fork(goal, last_step),
            until,
        }
    }
}
