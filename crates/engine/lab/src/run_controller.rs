//! Controls a run: its playhead, its history, and seeking in it.
//!
//! Invariant: `run` is the state after the first `run.world().steps()` steps of `trail`. `trail`,
//! `checkpoints`, `pause_points` and `epochs` hold only what the current plan produces.

use protocol::Micros;
use run_format::check::Place;
use run_format::{Expect, Moment, RecordedDigest, SavedRun};
use sim::{Checkpoints, Setup, Step, Steps, Trace, World};
use verify::{Named, Plan, Run, Turn};

use crate::contract::{Goal, MarkKind, OpenError, Position, Progress, Stop, Travel};
use crate::metrics::{Counts, Recorder};
use crate::system_view::SystemView;

mod active_faults;
mod console;
mod console_log;
mod edit;
mod erased;
mod event_log;
mod fault_context;
mod goal;
mod ignored;
mod inbox;
mod inspect;
mod marks;
mod narrate;
mod narration;
mod offers;
mod pause_points;
mod record;
mod replay;
mod sentences;
mod split;
mod story;
mod traffic;
mod view;
mod waiting;
mod warnings;

use self::console_log::ConsoleLog;
use self::event_log::{EventLog, StepExtras};
use self::goal::End;
use self::marks::{chosen_mark, code, more_important};
use self::narration::Narrator;
use self::pause_points::PausePoint;
use self::replay::Replay;
pub(crate) use self::split::split_actions;
pub use self::waiting::loss_text;

/// A run of one system, with its history.
pub struct RunController<S: SystemView> {
    which: S::SystemRef,
    saved: SavedRun,
    plan: Plan<S>,
    run: Run<S>,
    at: Micros,
    tip: Micros,
    trail: Steps,
    /// What was counted in `run` so far.
    counts: Counts,
    /// What was counted up to the tip, while the playhead is before it.
    tip_counts: Counts,
    /// The counters over time, up to the tip.
    recorder: Recorder,
    checkpoints: Checkpoints<(Run<S>, Counts)>,
    epochs: Vec<Epoch>,
    pause_points: Vec<PausePoint>,
    event_log: EventLog<S>,
    console_log: ConsoleLog,
    told_from: u64,
    replay: Option<Replay<S>>,
    narrator: Narrator,
    /// The last single step, by its number: what happened in it.
    stepped: Option<(u64, String)>,
    recorded_digests: Vec<Option<u16>>,
    redo: Vec<run_format::Intervention>,
    branches: Vec<SavedBranch>,
    branches_opened: u32,
    violation_reported: u64,
    drift: Option<String>,
    version: u64,
}

/// A term or epoch, and the step at which it begins.
struct Epoch {
    step: u64,
    at: Micros,
    number: u64,
    label: String,
}

/// An abandoned branch of the run.
struct SavedBranch {
    number: u32,
    interventions: Vec<run_format::Intervention>,
    recorded_digests: Vec<Option<u16>>,
    from: Micros,
    tip: Micros,
    label: String,
}

/// Opens a saved run of this system at its start.
pub fn open<N: Named<Subject: SystemView>>(
    saved: &SavedRun,
) -> Result<Box<dyn crate::Simulation>, OpenError> {
    // The run opens as it was written first, so that an error names the author's action.
    let lab = RunController::<N::Subject>::open_as(N::WHICH, saved)?;
    Ok(Box::new(match split_actions(lab.world(), saved) {
        Some(split) => RunController::open_as(N::WHICH, &split)?,
        None => lab,
    }))
}

impl<S: SystemView> RunController<S> {
    const CHECKPOINT_EVERY: u64 = 512;
    const CHECKPOINTS_MAX: usize = 1_024;

    /// Opens a saved run of one of the systems that share this type.
    pub fn open_as(which: S::SystemRef, saved: &SavedRun) -> Result<Self, OpenError> {
        let refused = |words: String, place| OpenError { words, place: Some(place) };
        run_format::validate(saved).map_err(|bad| refused(bad.to_string(), bad.place))?;
        let config = S::read(which, saved)
            .map_err(|words| OpenError { words, place: Self::bad_setting(which, saved) })?;
        let plan = Plan::read(saved, &config)
            .map_err(|bad| refused(bad.to_string(), Place::Condition(bad.action)))?;
        let setup = Setup { network: saved.network, fsync: saved.fsync, seed: saved.seed };
        let world = World::new(config, setup);
        let script = saved.script.iter().map(run_format::Action::command);
        if let Some((at, why)) = Plan::nonsense(&world, script) {
            return Err(refused(format!("Action {}: {why}", at + 1), Place::Action(at)));
        }
        let by_hand = saved.interventions.iter().map(|done| &*done.words);
        if let Some((at, why)) = Plan::nonsense(&world, by_hand) {
            return Err(refused(
                format!("Intervention {}: {why}", at + 1),
                Place::Intervention(at),
            ));
        }
        let run = Run::new(world, &plan);
        if let Some(Expect::Breaks(name)) = &saved.expect
            && run.monitors().all(|monitor| monitor.property().name != name)
        {
            return Err(refused(format!("Unknown invariant “{name}”"), Place::Expect));
        }
        let mut checkpoints = Checkpoints::new(Self::CHECKPOINT_EVERY, Self::CHECKPOINTS_MAX);
        let counts = Counts::new::<S>(run.world().config());
        checkpoints.offer(0, 1, || (run.clone(), counts.clone()));
        let recorded_digest = |number: usize| {
            let known = saved.digests.iter().find(|mark| usize::from(mark.before) == number);
            known.map(|mark| mark.digest)
        };
        Ok(Self {
            which,
            recorded_digests: (0..saved.interventions.len()).map(recorded_digest).collect(),
            saved: saved.clone(),
            plan,
            run,
            at: Micros(0),
            tip: Micros(0),
            trail: Steps::default(),
            tip_counts: counts.clone(),
            counts,
            recorder: Recorder::default(),
            checkpoints,
            epochs: Vec::new(),
            pause_points: Vec::new(),
            event_log: EventLog::default(),
            console_log: ConsoleLog::default(),
            told_from: 0,
            replay: None,
            narrator: Narrator::default(),
            stepped: None,
            redo: Vec::new(),
            branches: Vec::new(),
            branches_opened: 0,
            violation_reported: 0,
            drift: None,
            version: 0,
        })
    }

    /// The first setting that the lab cannot read.
    fn bad_setting(which: S::SystemRef, saved: &SavedRun) -> Option<Place> {
        let mut run = SavedRun { config: Vec::new(), ..saved.clone() };
        let is_bad = |setting: &run_format::Setting| {
            run.config.push(setting.clone());
            S::read(which, &run).is_err()
        };
        saved.config.iter().position(is_bad).map(Place::SettingValue)
    }

    fn steps(&self) -> u64 {
        self.run.world().steps()
    }

    fn world(&self) -> &World<S> {
        self.run.world()
    }

    fn progress(&self, stop: Stop) -> Progress {
        Progress { at_us: self.at.0, stop }
    }

    /// Makes the next step due by `until`, and records it in the history.
    fn step(&mut self, until: Micros) -> Option<Step<S::Node>> {
        loop {
            match self.turn(until)? {
                Turn::Step(step) => return Some(step),
                Turn::Text(_) => {}
            }
        }
    }

    /// Makes the next step due by `until`, or stops before it at a pause point that makes no step.
    fn turn(&mut self, until: Micros) -> Option<Turn<S>> {
        loop {
            let pause_points = self.run.pause_points().len();
            let turn = self.turn_or_text(until)?;
            if matches!(turn, Turn::Step(_)) || pause_points < self.run.pause_points().len() {
                return Some(turn);
            }
        }
    }

    /// Makes the next step due by `until`, or shows the next text of the script.
    fn turn_or_text(&mut self, until: Micros) -> Option<Turn<S>> {
        let (digest, done) = (self.world().digest(), self.run.interventions_done());
        if let Some(first) = self.event_log.forget() {
            self.told_from = first;
        }
        let turn = self.event_log.take_in(|events| self.run.turn(&self.plan, until, events));
        if self.run.interventions_done() > done {
            self.compare_recorded_digest(done, digest.short());
        }
        let turn = turn?;
        if let Turn::Step(step) = &turn {
            self.keep(step);
        }
        self.keep_pause_points();
        Some(turn)
    }

    fn keep(&mut self, step: &Step<S::Node>) {
        let number = self.steps();
        let mark = self.tell(step, number);
        let is_new = number > self.trail.len();
        if is_new {
            self.recorder.pass(step.at, &self.counts);
        }
        self.counts.take_in(&self.run, step.choice.node(), self.event_log.fresh_events(), mark);
        if is_new {
            self.console_log.record(&self.run, self.event_log.fresh_events());
            self.trail.push(Trace::of(step.at, mark.map_or(0, code)));
            if matches!(mark, Some(MarkKind::Role | MarkKind::Fault | MarkKind::Healed)) {
                self.record_epoch(number, step.at);
            }
        }
        let (run, counts) = (&self.run, &self.counts);
        self.checkpoints.offer(number, self.checkpoint_weight(), || (run.clone(), counts.clone()));
    }

    /// The size of a checkpoint now, in those of a small cluster. Nodes keep state about each
    /// other, and every checkpoint has a copy of the latest messages.
    fn checkpoint_weight(&self) -> usize {
        let nodes = self.world().node_count();
        1 + nodes * nodes / 64 + self.world().unshared_packets() / 256
    }

    /// Logs the events of a step for the story, and returns its most important mark.
    fn tell(&mut self, step: &Step<S::Node>, number: u64) -> Option<MarkKind> {
        let mut mark = None;
        for note in self.event_log.fresh() {
            mark = more_important(mark, S::mark(note));
        }
        let mut extras = None;
        let chosen = chosen_mark(&step.choice).is_some();
        // Of several, the expected one is reported, or else the one that the system names first.
        let expected = match &self.saved.expect {
            Some(Expect::Breaks(name)) => name,
            Some(Expect::Holds) | None => "",
        };
        let violations = self.run.violations().iter().filter(|violation| violation.step == number);
        let violation = violations.min_by_key(|violation| violation.invariant.name != expected);
        let ignored = self.ignored_just_now(&step.choice);
        if chosen || violation.is_some() || ignored.is_some() {
            mark = more_important(mark, chosen_mark(&step.choice));
            mark = more_important(mark, violation.map(|_| MarkKind::Violation));
            let broken = violation
                .map(|violation| format!("{}: {}", violation.invariant.name, violation.words));
            let chosen = chosen.then(|| step.choice.clone());
            extras = Some(Box::new(StepExtras { chosen, ignored, broken }));
        }
        self.event_log.push(number, step.at, extras);
        mark
    }

    fn record_epoch(&mut self, step: u64, at: Micros) {
        let name = S::texts(self.world().config()).epoch_name;
        let epoch = S::epoch(self.world()).map(|epoch| (epoch.number, format!("{name} {epoch}")));
        let (number, label) = epoch.unwrap_or_default();
        if self.epochs.last().is_none_or(|epoch| epoch.number != number) {
            self.epochs.push(Epoch { step, at, number, label });
        }
    }

    /// Compares the digest before an intervention with the one recorded when the run was saved.
    fn compare_recorded_digest(&mut self, number: usize, digest: u16) {
        let Some(recorded_digest) = self.recorded_digests.get_mut(number) else { return };
        let recorded = recorded_digest.replace(digest);
        if recorded.is_some_and(|recorded| recorded != digest) && self.drift.is_none() {
            let place = match number {
                0 => "before the first intervention".to_owned(),
                number => format!("between interventions {number} and {}", number + 1),
            };
            self.drift = Some(format!("This build diverges from the recorded run {place}"));
        }
    }

    /// Ends the current branch here, because later steps belong to another plan.
    fn cut_after(&mut self, steps: u64, at: Micros) {
        self.trail.truncate(steps);
        self.console_log.truncate(steps);
        self.replay = None;
        self.checkpoints.truncate(steps);
        self.pause_points.truncate(self.run.pause_points().len());
        self.epochs.retain(|epoch| epoch.step <= steps);
        self.tip = at;
        self.recorder.cut_at(at);
        self.violation_reported = self.violation_reported.min(steps);
    }

    /// Restores the last checkpoint up to this step, unless the run is already between the two.
    fn leap(&mut self, steps: u64) {
        let (from, _) = self.checkpoints.before(steps).expect("the start is always kept");
        if steps < self.steps() || self.steps() < *from {
            self.restore(steps);
        }
    }

    fn restore(&mut self, steps: u64) {
        if self.steps() == self.trail.len() {
            self.tip_counts = std::mem::take(&mut self.counts);
        }
        let (from, (run, counts)) =
            self.checkpoints.before(steps).expect("the start is always kept");
        (self.told_from, self.run, self.counts) = (*from, run.clone(), counts.clone());
        self.event_log.clear();
        self.at = self.world().now();
        self.version += 1;
    }

    /// Goes to the state right after this many steps, at most the length of the trail.
    fn rewind(&mut self, steps: u64) {
        if steps == self.steps() && self.run.has_idled() {
            self.restore(steps);
        } else {
            self.leap(steps);
        }
        while self.steps() < steps {
            if self.step(World::<S>::TIME_MAX).is_none() {
                break;
            }
        }
        self.at = self.world().now();
    }

    /// Plays until this time, or until `end` stops it earlier.
    fn play(&mut self, until: Micros, steps_max: u32, end: End) -> Progress {
        let until = until.min(World::<S>::TIME_MAX);
        for _ in 0..steps_max {
            let pause_points = self.run.pause_points().len();
            let Some(turn) = self.turn(until) else {
                self.at = self.at.max(until);
                self.tip = self.tip.max(self.at);
                if self.steps() == self.trail.len() {
                    self.recorder.pass(Micros(self.at.0 + 1), &self.counts);
                }
                let quiet = self.run.is_quiet(&self.plan);
                return self.progress(if quiet { Stop::Quiet } else { end.in_time() });
            };
            self.arrive(&turn);
            if let Some(stop) = self.new_violation() {
                return stop;
            }
            match end {
                End::PausePoint if pause_points < self.run.pause_points().len() => {
                    return self.progress(Stop::PausePoint);
                }
                End::Goal(goal @ Goal::Planned(_)) if self.reaches(goal) => {
                    return self.progress(Stop::Reached);
                }
                End::Goal(Goal::Planned(_)) if self.has_asked(pause_points) => {
                    return self.progress(Stop::PausePoint);
                }
                End::Goal(goal) if matches!(turn, Turn::Step(_)) && self.reaches(goal) => {
                    return self.progress(Stop::Reached);
                }
                End::Time | End::PausePoint | End::Goal(_) => {}
            }
        }
        self.progress(Stop::Budget)
    }

    fn arrive(&mut self, turn: &Turn<S>) {
        self.at = turn.at();
        self.tip = self.tip.max(self.at);
    }

    /// Stops at a violation that has not been reported yet.
    fn new_violation(&mut self) -> Option<Progress> {
        let step = self.run.violations().last()?.step;
        if step != self.steps() || step <= self.violation_reported {
            return None;
        }
        self.violation_reported = step;
        // What the script says about the violation belongs to this moment.
        self.idle();
        Some(self.progress(Stop::Violation))
    }

    /// Plays one event: a step, or a pause point that only shows a caption or asks a question.
    fn one_step(&mut self) -> Progress {
        let Some(turn) = self.turn(World::<S>::TIME_MAX) else {
            return self.progress(Stop::Quiet);
        };
        self.arrive(&turn);
        if let Turn::Step(step) = &turn {
            self.stepped = Some((self.steps(), self.event(&step.choice)));
        }
        self.new_violation().unwrap_or_else(|| self.progress(Stop::Reached))
    }

    fn next_meaningful(&mut self, steps_max: u32) -> Progress {
        for _ in 0..steps_max {
            let progress = self.one_step();
            let marked = self.trail.get(self.steps()).is_some_and(|trace| trace.mark != 0)
                || self.pause_point_here().is_some();
            if progress.stop != Stop::Reached || marked {
                return progress;
            }
        }
        self.progress(Stop::Budget)
    }

    fn previous_meaningful(&mut self) -> Progress {
        let before = self.steps().saturating_sub(1);
        let marked = (1..=before)
            .rev()
            .find(|number| self.trail.get(*number).is_some_and(|trace| trace.mark != 0));
        self.rewind(marked.unwrap_or(0));
        self.progress(Stop::Reached)
    }

    fn go_to_time(&mut self, to: Micros, steps_max: u32) -> Progress {
        if to >= self.at {
            self.leap(self.trail.until(to));
            return self.play(to, steps_max, End::Time);
        }
        self.rewind(self.trail.until(to));
        self.at = to;
        self.idle();
        self.version += 1;
        self.progress(Stop::Reached)
    }

    fn go_to_step(&mut self, step: u64, steps_max: u32) -> Progress {
        if step <= self.trail.len() {
            self.rewind(step);
            return self.progress(Stop::Reached);
        }
        for _ in 0..steps_max {
            let progress = self.one_step();
            if progress.stop != Stop::Reached || self.steps() >= step {
                return progress;
            }
        }
        self.progress(Stop::Budget)
    }

    fn go_to_moment(&mut self, steps_max: u32) -> Progress {
        let Some(moment) = self.saved.moment else { return self.progress(Stop::Reached) };
        let to = Micros(moment.at_us);
        let there = |run: &Run<S>| run.world().now() == to && run.world().nth() >= moment.nth;
        let until = if moment.nth == 0 { Micros(to.0.saturating_sub(1)) } else { to };
        for _ in 0..steps_max {
            if there(&self.run) || self.step(until).is_none() {
                self.at = self.at.max(to);
                self.tip = self.tip.max(self.at);
                if self.steps() == self.trail.len() {
                    self.recorder.pass(self.at, &self.counts);
                }
                self.compare_moment(moment);
                // A question that was open at the shared moment is asked again.
                self.idle();
                return self.progress(Stop::Reached);
            }
            self.at = self.world().now();
            self.tip = self.tip.max(self.at);
        }
        self.progress(Stop::Budget)
    }

    fn compare_moment(&mut self, moment: Moment) {
        self.violation_reported = self.violation_reported.max(self.steps());
        if self.drift.is_none() && self.world().digest().short() != moment.digest {
            let place = match self.plan.interventions.len() {
                0 => "before the shared moment".to_owned(),
                _ => "between the last intervention and the shared moment".to_owned(),
            };
            self.drift = Some(format!("This build diverges from the recorded run {place}"));
        }
    }

    fn here(&self) -> Moment {
        let world = self.world();
        let nth = if world.now() == self.at { world.nth() } else { 0 };
        Moment { at_us: self.at.0, nth, digest: world.digest().short() }
    }

    /// At most eight of the known digests, evenly spread.
    fn recorded_digests(&self) -> Vec<RecordedDigest> {
        let numbered = (0..).zip(&self.recorded_digests);
        let known: Vec<RecordedDigest> = numbered
            .filter_map(|(before, digest)| Some(RecordedDigest { before, digest: (*digest)? }))
            .collect();
        let every = known.len().div_ceil(8).max(1);
        known.into_iter().step_by(every).collect()
    }

    fn where_it_is(&self) -> Position {
        Position {
            at_us: self.at.0,
            step: self.steps(),
            tip_us: self.tip.0,
            tip_step: self.trail.len(),
            digest: format!("{:016x}", self.world().digest().value()),
            version: self.version,
        }
    }

    fn go(&mut self, travel: Travel, steps_max: u32) -> Progress {
        match travel {
            Travel::Step => self.one_step(),
            Travel::Back => {
                self.rewind(self.steps().saturating_sub(1));
                self.progress(Stop::Reached)
            }
            Travel::NextMeaningful => self.next_meaningful(steps_max),
            Travel::PreviousMeaningful => self.previous_meaningful(),
            Travel::NextPausePoint => self.next_pause_point(steps_max),
            Travel::PreviousPausePoint => self.previous_pause_point(),
            Travel::To(us) => self.go_to_time(Micros(us), steps_max),
            Travel::AfterStep(step) => self.go_to_step(step, steps_max),
            Travel::Until(goal, us) => self.play(Micros(us), steps_max, End::Goal(goal)),
            Travel::Moment => self.go_to_moment(steps_max),
        }
    }
}
