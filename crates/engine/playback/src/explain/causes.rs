//! Finds the causes of a violation or of an interval of a lane, by replaying the run without each
//! candidate: a fault, a lost message, a command, a move, a node that did not hear one, the injected bug or a setting.
//!
//! `subject` chooses what to explain, which is mostly a `period`. A [`CauseTest`] first records the
//! run up to it (`record`, `decisions`, `attempts`). Then `search` asks for one replay after another,
//! and `effect` tells whether the event occurs in it, for an interval by its `pattern`.
//!
//! Invariant: work is counted in steps, so a result depends neither on the machine nor on how the
//! test was sliced.

mod attempts;
mod candidates;
mod decisions;
mod effect;
mod pattern;
mod period;
mod record;
mod report;
mod search;
mod subject;
mod wording;

use std::collections::BTreeMap;
use std::rc::Rc;

use protocol::Micros;
use run_format::check::TIME_US_MAX;
use run_format::{DisplayNames, Intervention, SavedRun};
use system_api::{Cluster, SystemRef};
use verify::Run;

use self::attempts::Attempts;
pub use self::attempts::FailedAttempt;
pub use self::decisions::Decision;
use self::decisions::Decisions;
use self::effect::Effect;
pub use self::period::Period;
use self::record::{Record, Recorder};
pub use self::report::{Cause, CauseKind, CauseSet, Causes, Necessity};
use self::search::{Conclusions, Occurrence, Search, Timing, Trial};
pub use self::subject::{LastEvent, Subject};
use crate::input::control::{OpensAt, StopReason};
use crate::input::host::ProgramClock;
use crate::observe::lanes::LaneRecorder;
use crate::observe::replay::{Observation, Observer, Replay};
use crate::simulation::Simulation;
use crate::timeline::moves::MoveKind;

/// The work of opening a run, in steps.
const OPENING_WORK: u64 = 200;

/// A resumable test of the causes of one event.
pub struct CauseTest {
    system: SystemRef,
    effect: Effect,
    record: Record,
    /// The commands that follow the event on the whiteboard.
    later_moves: Vec<String>,
    decisions: Decisions,
    attempts: Attempts,
    /// The replay in progress. None once the test has ended.
    experiment: Option<PendingReplay>,
    /// What each finished trial has shown.
    results: BTreeMap<Trial, Occurrence>,
    conclusions: Conclusions,
    work: u64,
}

/// A replay, with what is learned from it.
struct PendingReplay {
    replay: Replay,
    /// None unless this is a trial for an interval.
    lanes: Option<LaneRecorder>,
    purpose: Purpose,
}

enum Purpose {
    /// The run as it happened, to collect the candidates.
    Recording(Recorder),
    Trial(Trial),
}

impl CauseTest {
    /// The most work of a test, in steps. Candidates that remain after it are untested.
    pub const WORK_MAX: u64 = 400_000;

    /// Starts a test of the causes of a subject. None for a single event, and for the outcome of a
    /// single fault that violates nothing.
    pub fn start(simulation: &Simulation, subject: &Subject) -> Option<Self> {
        let effect = Effect::of(simulation, subject)?;
        let timeline = simulation.timeline();
        let config = timeline.playhead().world().config().clone();
        let system = config.system;
        let saved = SavedRun { until_us: effect.at.0, ..timeline.save(OpensAt::Start) };
        let purpose = Purpose::Recording(Recorder::default());
        let later = timeline.history().moves.0.iter().filter(|made| made.first.step > effect.step);
        let later = later.take_while(|made| made.kind != MoveKind::Opening);
        Some(Self {
            system,
            later_moves: later.map(|made| made.command.clone()).collect(),
            experiment: PendingReplay::open(system, &saved, &effect, purpose),
            decisions: Decisions::new(effect.period().map_or(0, Period::first_step)),
            attempts: Attempts::default(),
            record: Record::new(saved, config, &effect),
            effect,
            results: BTreeMap::new(),
            conclusions: Conclusions::default(),
            work: 0,
        })
    }

    /// Replays about this many steps, and returns whether the test has ended.
    pub fn advance(&mut self, work: u64) -> bool {
        let until = self.work.saturating_add(work).min(Self::WORK_MAX);
        let mut budget = ProgramClock::of(&self.record.saved).budget(work);
        while self.work < until {
            let Some(PendingReplay { replay, lanes, purpose }) = &mut self.experiment else {
                break;
            };
            let mut observer = |seen: Observation<'_>| {
                let step = seen.step()?;
                if let Some(lanes) = lanes {
                    lanes.observe(seen);
                }
                // A broadcast in a large cluster costs as much as several steps.
                self.work += 1 + seen.events.len() as u64 / 8;
                let is_over = match purpose {
                    Purpose::Recording(recorder) => {
                        recorder.observe(seen.run, step, seen.events, &mut self.record);
                        self.decisions.observe(seen);
                        self.attempts.observe(seen);
                        self.effect.step <= seen.run.world().steps()
                    }
                    Purpose::Trial(_) => self.effect.is_violated_in(seen.run),
                };
                let pause = (until <= self.work).then_some(StopReason::StepLimit);
                is_over.then_some(StopReason::Reached).or(pause)
            };
            if replay.play(&mut budget, &mut observer) == StopReason::StepLimit {
                break;
            }
            self.finish_experiment();
        }
        self.experiment.take_if(|_| Self::WORK_MAX <= self.work);
        self.has_ended()
    }

    /// Runs the test to its end.
    pub fn finish(&mut self) -> Causes {
        while !self.advance(Self::WORK_MAX) {}
        self.causes().expect("the test ends at its limit")
    }

    /// Whether the test has its result, or has reached [`Self::WORK_MAX`].
    pub const fn has_ended(&self) -> bool {
        self.experiment.is_none()
    }

    /// The work so far, in steps.
    pub const fn work(&self) -> u64 {
        self.work
    }

    /// The latest decisions before the event, in order. Of those that repeat, it has only the first.
    pub fn decisions(&self) -> impl Iterator<Item = &Decision> {
        self.decisions.found.iter()
    }

    /// The elections and view changes that failed before the event, in order.
    pub fn failed_attempts(&self) -> &[FailedAttempt] {
        &self.attempts.failed
    }

    /// The result. None until the test has ended.
    pub fn causes(&self) -> Option<Causes> {
        if !self.has_ended() {
            return None;
        }
        let (candidates, replays) = (&self.record.candidates, self.results.len());
        let causes = Causes::new(&self.conclusions, candidates, &self.effect.absence(), replays);
        // It goes without saying that the only fault of a run has caused its outage.
        let faults = candidates.iter().filter(|candidate| candidate.kind == CauseKind::Fault);
        let is_only_fault = matches!(&causes.findings[..], [only] if only.causes.iter().all(|cause| cause.kind == CauseKind::Fault))
            && faults.count() == 1;
        // Whoever has just made one fault knows the cause, and the rest is the set-up of the run. An
        // injected bug is not: without it, the protocol would have survived that fault.
        let mut found = causes.findings.iter().flat_map(|finding| &finding.causes);
        let is_known =
            self.effect.is_due_to_only_fault && found.all(|cause| cause.kind != CauseKind::Bug);
        let is_outage = !self.effect.is_violation()
            && self.effect.period().is_none_or(|period| period.trouble().is_some());
        let is_obvious = is_known || is_only_fault && is_outage;
        Some(Causes { is_obvious, ..causes })
    }

    /// The run without a finding, as it was tested: every other action up to the event happens at
    /// its recorded time.
    pub fn run_without(&self, finding: &CauseSet, names: &DisplayNames) -> SavedRun {
        let removed = finding.causes.iter().map(|cause| cause.candidate).collect();
        let trial = Trial { removed, timing: Timing::Recorded, seed_offset: 0 };
        let mut run = SavedRun {
            title: finding.replay_title(),
            names: names.clone(),
            ..self.variant(&trial)
        };
        if self.record.ends_on_whiteboard && self.effect.is_violation() {
            run.until_us = 0;
        }
        // Without a setting, the run may have fewer nodes.
        crate::input::names::drop_unused_names(self.system, &mut run);
        run
    }

    fn variant(&self, trial: &Trial) -> SavedRun {
        let is_setting = |it: &usize| self.record.candidates[*it].kind == CauseKind::Setting;
        // A replay of moves ends by itself, however much longer a setting makes its waits.
        if self.record.ends_on_whiteboard && self.effect.is_violation() {
            let mut run = SavedRun { until_us: TIME_US_MAX, ..self.record.variant(trial) };
            // A setting that only puts the violation off to a later move is not its cause.
            if let Some(last) = run.interventions.last().cloned()
                && trial.removed.iter().all(is_setting)
            {
                for (nth, command) in (last.nth + 1..).zip(self.later_moves.clone()) {
                    run.interventions.push(Intervention { at_us: last.at_us, nth, command });
                }
            }
            return run;
        }
        let until = match trial.seed_offset == 0 && trial.removed.iter().any(is_setting) {
            true => self.effect.horizon_with_defaults(),
            false => self.effect.horizon(),
        };
        SavedRun { until_us: until.0, ..self.record.variant(trial) }
    }

    /// Notes the result of the replay, and opens the next one that the search needs.
    fn finish_experiment(&mut self) {
        let PendingReplay { replay, lanes, purpose } =
            self.experiment.take().expect("one is in progress");
        match purpose {
            Purpose::Recording(recorder) => {
                recorder.finish(replay.run(), &mut self.record);
                // Servers that have elected a leader by themselves were not too few.
                if self.effect.period().is_some_and(Period::has_ended_by_itself) {
                    self.record.candidates.retain(|candidate| !candidate.is_size());
                }
            }
            Purpose::Trial(trial) => {
                let moment = |candidate: &usize| self.record.candidates[*candidate].moment;
                let removed: Vec<_> = trial.removed.iter().map(moment).collect();
                let mut occurrence = self.effect.occurrence(replay.run(), lanes.as_ref(), &removed);
                // A setting is to blame only if the same moves can be played without it.
                let is_setting =
                    |it: &usize| self.record.candidates[*it].kind == CauseKind::Setting;
                if occurrence == Occurrence::Absent
                    && self.record.ends_on_whiteboard
                    && trial.removed.iter().all(is_setting)
                    && !replay.run().skipped().is_empty()
                {
                    occurrence = Occurrence::Inconclusive;
                }
                self.results.insert(trial, occurrence);
            }
        }
        while self.experiment.is_none() && self.work < Self::WORK_MAX {
            self.conclusions = Conclusions::default();
            let search = Search {
                candidates: &self.record.candidates,
                has_conditions: self.record.has_conditions(),
                direct: &self.effect.direct,
                defers_commands: self.effect.period().is_some(),
                results: &self.results,
            };
            let Err(trial) = search.run(&mut self.conclusions) else { return };
            self.work += OPENING_WORK;
            let (saved, purpose) = (self.variant(&trial), Purpose::Trial(trial.clone()));
            self.experiment = PendingReplay::open(self.system, &saved, &self.effect, purpose);
            if self.experiment.is_none() {
                // The remaining settings conflict, so there is no such run.
                self.results.insert(trial, Occurrence::Absent);
            }
        }
    }
}

impl PendingReplay {
    fn open(
        system: SystemRef,
        saved: &SavedRun,
        effect: &Effect,
        purpose: Purpose,
    ) -> Option<Self> {
        let (run, script) = match purpose {
            // Its sentences are told, so its nodes need their names.
            Purpose::Recording(_) => crate::input::open::start(system, saved).ok()?,
            Purpose::Trial(_) => Run::<Cluster>::open(system, saved).ok()?,
        };
        let needs_lanes = effect.period().is_some() && matches!(purpose, Purpose::Trial(_));
        let lanes = needs_lanes.then(|| LaneRecorder::new(run.world().config()));
        let replay = Replay::new(run, Rc::new(script)).until(Micros(saved.until_us));
        Some(Self { replay, lanes, purpose })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::test_support::{SECOND_US, action, simulation};

    /// The tests of the subjects that have one, after this many seconds.
    fn tests_at(seconds: u64, script: &[run_format::Action]) -> Vec<CauseTest> {
        let mut simulation = simulation(script);
        simulation.seek(crate::input::control::Seek::To(seconds * SECOND_US), u32::MAX);
        let subjects = Subject::offered(&simulation, None);
        subjects.iter().filter_map(|it| CauseTest::start(&simulation, it)).collect()
    }

    /// The test of the election that follows a crash of the leader, and a harmless fault.
    fn election_test() -> CauseTest {
        tests_at(4, &[action(2, "skew s1 1s"), action(3, "crash leader")]).remove(0)
    }

    #[test]
    fn names_only_the_fault_that_mattered() {
        let causes = election_test().finish();
        let found: Vec<_> = causes.findings.iter().flat_map(|it| &it.causes).collect();
        assert_eq!(found.len(), 1);
        assert!(found[0].text.contains("crashes"), "{}", found[0].text);
    }

    #[test]
    fn slices_change_neither_result_nor_work() {
        let mut whole = election_test();
        let expected = whole.finish();
        let mut sliced = election_test();
        let slices = (1..10_000).find(|_| sliced.advance(50)).unwrap();
        assert!(20 < slices, "{slices} slices");
        assert_eq!((sliced.causes(), sliced.work()), (Some(expected), whole.work()));
    }

    #[test]
    fn healthy_run_has_no_cause() {
        let [first_election] = &mut tests_at(2, &[])[..] else { panic!("it has other subjects") };
        assert_eq!(first_election.finish().findings, []);
    }
}
