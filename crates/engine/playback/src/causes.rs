//! Finds the causes of a violation, a stall or a change of leader, by replaying the run without
//! each candidate: a fault, a lost message, a command, the injected bug or an unusual setting.
//!
//! A [`CauseTest`] first records the run up to the event (`record`). Then `search` asks for one
//! replay after another, and `outcome` tells whether the event occurs in it.
//!
//! Invariant: work is counted in steps, so a result depends neither on the machine nor on how the
//! test was sliced.

mod candidates;
mod outcome;
mod record;
mod report;
mod search;

use std::collections::BTreeMap;

use protocol::Micros;
use run_format::SavedRun;
use system_api::{Cluster, Node, SystemRef};
use verify::{Run, Script};

use self::outcome::Observer;
pub(crate) use self::outcome::{Outcome, OutcomeKind};
use self::record::{Record, Recorder};
pub use self::report::{Cause, CauseKind, Causes, Finding, Necessity};
use self::search::{Conclusions, Search, Timing, Trial};
use crate::host::Deadline;

/// The work of opening a run, in steps.
const OPENING_WORK: u64 = 200;

/// A resumable test of the causes of one event. [`crate::Simulation::cause_test`] starts one.
pub struct CauseTest {
    system: SystemRef,
    outcome: Outcome,
    record: Record,
    /// The replay in progress. None once the test has ended.
    replay: Option<Replay>,
    /// How often the event occurred in each finished trial.
    counts: BTreeMap<Trial, u32>,
    conclusions: Conclusions,
    work: u64,
}

struct Replay {
    run: Run<Cluster>,
    script: Script<Cluster>,
    until: Micros,
    events: Vec<sim::Event<Node>>,
    observer: Observer,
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

    pub(crate) fn new(system: SystemRef, saved: SavedRun, outcome: Outcome) -> Self {
        let saved = SavedRun { until_us: outcome.at.0, ..saved };
        let replay =
            Replay::open(system, &saved, &outcome, Purpose::Recording(Recorder::default()));
        Self {
            system,
            outcome,
            record: Record::new(saved),
            replay,
            counts: BTreeMap::new(),
            conclusions: Conclusions::default(),
            work: 0,
        }
    }

    /// Replays about this many steps, and returns whether the test has ended.
    pub fn advance(&mut self, work: u64) -> bool {
        let until = self.work.saturating_add(work).min(Self::WORK_MAX);
        let deadline = Deadline::new(&self.record.saved, work);
        while let Some(replay) = self.replay.as_mut().filter(|_| self.work < until) {
            let has_stepped = replay.step(&self.outcome, &mut self.record);
            // A broadcast in a large cluster costs as much as several steps.
            self.work += 1 + replay.events.len() as u64 / 8;
            if !has_stepped {
                self.finish_replay();
            }
            if deadline.has_passed() {
                break;
            }
        }
        self.replay.take_if(|_| Self::WORK_MAX <= self.work);
        self.has_ended()
    }

    /// Runs the test to its end.
    pub fn finish(&mut self) -> Causes {
        while !self.advance(Self::WORK_MAX) {}
        self.causes().expect("the test ends at its limit")
    }

    /// Whether the test has its result, or has reached [`Self::WORK_MAX`].
    pub const fn has_ended(&self) -> bool {
        self.replay.is_none()
    }

    /// The work so far, in steps.
    pub const fn work(&self) -> u64 {
        self.work
    }

    /// The stall in a sentence. None for other events, which have a step that describes them.
    pub fn stall(&self) -> Option<String> {
        self.outcome.stall()
    }

    /// The result. None until the test has ended.
    pub fn causes(&self) -> Option<Causes> {
        let (candidates, replays) = (&self.record.candidates, self.counts.len());
        self.has_ended()
            .then(|| Causes::new(&self.conclusions, candidates, &self.outcome.absence(), replays))
    }

    /// The run without a finding, as it was tested: every other action up to the event happens at
    /// its recorded time.
    pub fn run_without(&self, finding: &Finding) -> SavedRun {
        let removed = finding.causes.iter().map(|cause| cause.candidate).collect();
        let trial = Trial { removed, timing: Timing::Recorded, seed_offset: 0 };
        SavedRun { title: finding.replay_title(), ..self.variant(&trial) }
    }

    fn variant(&self, trial: &Trial) -> SavedRun {
        let is_setting = |it: &usize| self.record.candidates[*it].kind == CauseKind::Setting;
        let until = match trial.seed_offset == 0 && trial.removed.iter().any(is_setting) {
            true => self.outcome.horizon_with_defaults(),
            false => self.outcome.horizon(),
        };
        SavedRun { until_us: until.0, ..self.record.variant(trial) }
    }

    /// Notes the result of the replay, and opens the next one that the search needs.
    fn finish_replay(&mut self) {
        let Replay { run, observer, purpose, .. } = self.replay.take().expect("one is in progress");
        match purpose {
            Purpose::Recording(recorder) => {
                self.outcome.exclude_earlier(&observer);
                recorder.finish(&run, &mut self.record);
            }
            Purpose::Trial(trial) => {
                self.counts.insert(trial, observer.count(&self.outcome, &run));
            }
        }
        while self.replay.is_none() && self.work < Self::WORK_MAX {
            self.conclusions = Conclusions::default();
            let search = Search {
                candidates: &self.record.candidates,
                has_conditions: self.record.has_conditions(),
                counts: &self.counts,
            };
            let Err(trial) = search.run(&mut self.conclusions) else { return };
            self.work += OPENING_WORK;
            let (saved, purpose) = (self.variant(&trial), Purpose::Trial(trial.clone()));
            self.replay = Replay::open(self.system, &saved, &self.outcome, purpose);
            if self.replay.is_none() {
                // The remaining settings conflict, so there is no such run.
                self.counts.insert(trial, 0);
            }
        }
    }
}

impl Replay {
    fn open(
        system: SystemRef,
        saved: &SavedRun,
        outcome: &Outcome,
        purpose: Purpose,
    ) -> Option<Self> {
        let (run, script) = Run::<Cluster>::open(system, saved).ok()?;
        let observer = Observer::new(outcome, run.world().config());
        Some(Self {
            run,
            script,
            until: Micros(saved.until_us),
            events: Vec::new(),
            observer,
            purpose,
        })
    }

    /// Makes a step, unless the replay has served its purpose.
    fn step(&mut self, outcome: &Outcome, record: &mut Record) -> bool {
        let Self { run, script, until, events, observer, purpose } = self;
        let is_over = match purpose {
            Purpose::Recording(_) => outcome.step <= run.world().steps(),
            Purpose::Trial(_) => outcome.is_violated_in(run),
        };
        if is_over {
            return false;
        }
        let Some(step) = run.step(script, *until, events) else { return false };
        observer.observe(run, &step, events);
        if let Purpose::Recording(recorder) = purpose {
            recorder.observe(run, &step, events, record);
        }
        true
    }
}
