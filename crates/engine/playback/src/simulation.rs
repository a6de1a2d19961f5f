//! A run with its playhead and its history.
//!
//! Invariant: `run` is the state after the first `run.world().steps()` steps of `history`. `history`,
//! `checkpoints`, `pause_points` and `epochs` belong to the current branch.

use protocol::Micros;
use run_format::check::RunField;
use run_format::{Expect, RecordedDigest, SavedPosition, SavedRun, Suspension};
use sim::{Checkpoints, Step, StepLog, StepSummary, World};
use system_api::{Cluster, Config, Node, SystemRef};
use verify::{Advance, Run, Script};
use view_model::{MarkKind, Position, Transcript};

use crate::faults::FaultContext;
use crate::metrics::{Counts, Recorder};
use crate::split::split_actions;
use crate::{OpenError, OpensAt, Seek, SeekResult, StopReason, TargetEvent, host};

#[path = "views/bottleneck.rs"]
mod bottleneck;
#[path = "narration/captions.rs"]
mod captions;
#[path = "causes/event.rs"]
mod cause_test;
#[path = "timeline/console_log.rs"]
mod console_log;
#[path = "timeline/discards.rs"]
mod discards;
#[path = "timeline/edit.rs"]
mod edit;
#[path = "timeline/event_buffer.rs"]
mod event_buffer;
#[path = "views/event_log.rs"]
mod event_log;
#[path = "views/picture.rs"]
mod frame;

#[path = "views/hide.rs"]
mod hide;
#[path = "ignored.rs"]
mod ignored;
#[path = "views/inbox.rs"]
mod inbox;
#[path = "views/inspect.rs"]
mod inspect;
#[path = "timeline/marks.rs"]
pub(crate) mod marks;
#[path = "narration.rs"]
mod narration;
#[path = "views/network.rs"]
mod network;
#[path = "pause_points.rs"]
mod pause_points;
#[path = "views/pseudocode.rs"]
mod pseudocode;
#[path = "script/questions.rs"]
mod questions;
#[path = "views/step_records.rs"]
mod replay;
#[path = "views/metrics.rs"]
mod series;
#[path = "script/suspension.rs"]
mod suspension;
#[path = "views/tables.rs"]
mod tables;
#[path = "timeline/target.rs"]
mod target;
#[path = "scenario/captioned.rs"]
mod to_captioned_scenario;
#[path = "scenario.rs"]
mod to_scenario;
#[path = "views/traffic.rs"]
mod traffic;
#[path = "views/waiting.rs"]
mod waiting;
#[path = "views/warnings.rs"]
mod warnings;
#[path = "what_if.rs"]
mod what_if;

use self::console_log::ConsoleLog;
use self::discards::Discards;
use self::event_buffer::{EventBuffer, StepExtras};
use self::marks::{action_mark, encode, more_important};
use self::narration::Narrator;
use self::pause_points::PausePoint;
use self::replay::Replay;
use self::target::StopCondition;
use self::what_if::Plan;

/// A run of one system, with its history.
pub struct Simulation {
    system: SystemRef,
    saved: SavedRun,
    script: Script<Cluster>,
    run: Run<Cluster>,
    at: Micros,
    tip: Micros,
    history: StepLog,
    /// The counters at the playhead.
    counts: Counts,
    /// The counters at the tip, while the playhead is before it.
    tip_counts: Counts,
    /// The counters over time, up to the tip.
    recorder: Recorder,
    checkpoints: Checkpoints<(Run<Cluster>, Counts)>,
    epochs: Vec<Epoch>,
    pause_points: Vec<PausePoint>,
    events: EventBuffer,
    console_log: ConsoleLog,
    discards: Discards,
    /// The rows that the table of rounds needs, if [`Self::plan_tables`] has found that out.
    planned_rows: Option<usize>,
    log_start: u64,
    replay: Option<Replay>,
    narrator: Narrator,
    /// The number and the description of the last step that was played on its own.
    last_single_step: Option<(u64, sim::Sentence)>,
    recorded_digests: Vec<Option<u16>>,
    /// The undone interventions, each with the suspension that it had made.
    redo: Vec<(run_format::Intervention, Option<Suspension>)>,
    added_pause_points: Vec<u64>,
    plan: Plan,
    branches: Vec<SavedBranch>,
    branches_opened: u32,
    violation_reported: u64,
    divergence: Option<String>,
    version: u64,
}

/// A term or epoch, and the step at which it begins.
struct Epoch {
    step: u64,
    at: Micros,
    number: u64,
    /// Its number or ballot as text. Empty before the first epoch.
    label: String,
}

/// An abandoned branch of the run.
struct SavedBranch {
    number: u32,
    interventions: Vec<run_format::Intervention>,
    suspension: Option<Suspension>,
    recorded_digests: Vec<Option<u16>>,
    from: Micros,
    tip: Micros,
    label: String,
}

impl Simulation {
    const CHECKPOINT_EVERY: u64 = 512;
    const CHECKPOINTS_MAX: usize = 1_024;

    /// Opens a saved run of this system at its start. If the run has a saved position,
    /// [`Seek::SavedPosition`] seeks to it.
    pub fn open(system: SystemRef, saved: &SavedRun) -> Result<Self, OpenError> {
        // The run opens as it was written first, so that an error names the author's action.
        let simulation = Self::new(system, saved)?;
        match split_actions(simulation.world(), saved) {
            Some(split) => Self::new(system, &split),
            None => Ok(simulation),
        }
    }

    /// Whether the run waits for the user to allow its program: see [`crate::Host`]. It stays at its
    /// start, and refuses all changes. To play it, allow the program and open the run again.
    pub const fn is_held(&self) -> bool {
        self.run.is_held()
    }

    /// Plays the run until the given time. Stops earlier after `steps_max` steps, at a violation or
    /// at a pause point. Cheap to call again: the page calls it many times a frame.
    pub fn advance(&mut self, until_us: u64, steps_max: u32) -> SeekResult {
        if self.is_held() {
            return self.result(StopReason::Idle);
        }
        self.play(Micros(until_us), steps_max, StopCondition::PausePoint)
    }

    /// The run in its saved form, with all interventions.
    pub fn save(&self, opens_at: OpensAt) -> SavedRun {
        if self.is_held() {
            let position = self.saved.position.filter(|_| opens_at == OpensAt::Playhead);
            return SavedRun { position, ..self.saved.clone() };
        }
        let position = (opens_at == OpensAt::Playhead).then(|| self.saved());
        SavedRun {
            interventions: self.script.interventions.clone(),
            suspension: self.script.suspension.clone(),
            digests: self.recorded_digests(),
            position,
            ..self.saved.clone()
        }
    }

    /// How many of the steps played so far are at or before this time.
    pub fn steps_until(&self, at_us: u64) -> u64 {
        self.history.until(Micros(at_us))
    }

    /// A command of the script as a heading: `i5 crashes`. Any but a fault of named nodes is quoted.
    pub fn describe_command(&self, command: &str) -> String {
        match sim::fault_syntax::parse(command, &|name| self.config().roster.node(name)) {
            Ok(fault) => {
                self.faults().fault_sentence(&fault).to_string().trim_end_matches('.').to_owned()
            }
            Err(_) => format!("With “{command}”"),
        }
    }

    /// What the consoles printed up to the playhead.
    pub fn transcript(&self) -> Transcript {
        self.console_log.until(self.step_count())
    }

    fn new(system: SystemRef, saved: &SavedRun) -> Result<Self, OpenError> {
        let error_at = |message, field| OpenError { message, location: Some(field), setting: None };
        run_format::validate(saved).map_err(|error| error_at(error.to_string(), error.field))?;
        let config = Config::read(system, saved).map_err(|error| OpenError {
            message: error.to_string(),
            setting: Some(error),
            location: Self::invalid_setting(system, saved),
        })?;
        let parsed = Script::read(saved, &config)
            .map_err(|error| error_at(error.to_string(), RunField::Condition(error.action)))?;
        let world = World::<Cluster>::new(config, saved.setup());
        let script = saved.script.iter().map(run_format::Action::command);
        if let Some((at, reason)) = Script::find_invalid(&world, script) {
            return Err(error_at(format!("Action {}: {reason}", at + 1), RunField::Action(at)));
        }
        let interventions = saved.interventions.iter().map(|done| &*done.command);
        if let Some((at, reason)) = Script::find_invalid(&world, interventions) {
            let message = format!("Intervention {}: {reason}", at + 1);
            return Err(error_at(message, RunField::Intervention(at)));
        }
        let run = Run::new(world, &parsed);
        let run = if host::must_hold(saved) { run.held() } else { run };
        if let Some(Expect::Violates(name)) = &saved.expect
            && run.monitors().all(|monitor| monitor.property().name != name)
        {
            return Err(error_at(format!("Unknown invariant “{name}”"), RunField::Expect));
        }
        let mut checkpoints = Checkpoints::new(Self::CHECKPOINT_EVERY, Self::CHECKPOINTS_MAX);
        let counts = Counts::new(run.world().config());
        checkpoints.push_if_due(0, 1, || (run.clone(), counts.clone()));
        let recorded_digest = |number: usize| {
            saved.digests.iter().find(|it| usize::from(it.before) == number).map(|it| it.digest)
        };
        Ok(Self {
            system,
            recorded_digests: (0..saved.interventions.len()).map(recorded_digest).collect(),
            saved: saved.clone(),
            script: parsed,
            run,
            at: Micros(0),
            tip: Micros(0),
            history: StepLog::default(),
            tip_counts: counts.clone(),
            counts,
            recorder: Recorder::default(),
            checkpoints,
            epochs: Vec::new(),
            pause_points: Vec::new(),
            events: EventBuffer::default(),
            console_log: ConsoleLog::default(),
            discards: Discards::default(),
            planned_rows: None,
            log_start: 0,
            replay: None,
            narrator: Narrator::default(),
            last_single_step: None,
            redo: Vec::new(),
            added_pause_points: saved
                .suspension
                .iter()
                .flat_map(|it| &it.kept_us)
                .copied()
                .collect(),
            plan: Plan::default(),
            branches: Vec::new(),
            branches_opened: 0,
            violation_reported: 0,
            divergence: None,
            version: 0,
        })
    }

    /// The first setting that the system rejects.
    fn invalid_setting(system: SystemRef, saved: &SavedRun) -> Option<RunField> {
        let mut run = SavedRun { config: Vec::new(), ..saved.clone() };
        let is_bad = |setting: &run_format::Setting| {
            run.config.push(setting.clone());
            Config::read(system, &run).is_err()
        };
        saved.config.iter().position(is_bad).map(RunField::SettingValue)
    }

    fn step_count(&self) -> u64 {
        self.run.world().steps()
    }

    fn world(&self) -> &World<Cluster> {
        self.run.world()
    }

    fn config(&self) -> &Config {
        self.world().config()
    }

    fn faults(&self) -> FaultContext<'_> {
        FaultContext { world: self.world(), at: self.at, initial_network: self.saved.network }
    }

    fn result(&self, stop: StopReason) -> SeekResult {
        SeekResult { at_us: self.at.0, stop }
    }

    /// Makes the next step due by `until`, and records it in the history.
    fn step(&mut self, until: Micros) -> Option<Step<Node>> {
        loop {
            if let Advance::Step(step) = self.step_or_caption(until)? {
                return Some(step);
            }
        }
    }

    /// Makes the next step due by `until`, or stops before it at a pause point that makes no step.
    fn step_or_pause(&mut self, until: Micros) -> Option<Advance<Cluster>> {
        loop {
            let pause_points = self.run.pause_points().len();
            let advance = self.step_or_caption(until)?;
            if matches!(advance, Advance::Step(_)) || pause_points < self.run.pause_points().len() {
                return Some(advance);
            }
        }
    }

    /// Makes the next step due by `until`, or shows the next caption of the script.
    fn step_or_caption(&mut self, until: Micros) -> Option<Advance<Cluster>> {
        let (digest, done) = (self.world().digest(), self.run.interventions_done());
        if let Some(first) = self.events.evict() {
            self.log_start = first;
        }
        let advance = self.events.capture(|events| self.run.advance(&self.script, until, events));
        if self.run.interventions_done() > done {
            self.compare_recorded_digest(done, digest.short());
        }
        let advance = advance?;
        if let Advance::Step(step) = &advance {
            self.record_step(step);
        }
        self.record_pause_points();
        Some(advance)
    }

    fn record_step(&mut self, step: &Step<Node>) {
        let number = self.step_count();
        let mark = self.log_step(step, number);
        let is_new = number > self.history.len();
        if is_new {
            self.recorder.sample_until(step.at, &self.counts);
        }
        self.counts.observe(&self.run, step.choice.node(), self.events.latest_events(), mark);
        if is_new {
            self.console_log.record(&self.run, self.events.latest_events());
            self.discards.record(&self.run, self.events.latest_events());
            self.history.push(StepSummary::of(step.at, mark.map_or(0, encode)));
            if matches!(mark, Some(MarkKind::Role | MarkKind::Fault | MarkKind::Healed)) {
                self.record_epoch(number, step.at);
            }
        }
        let (run, counts) = (&self.run, &self.counts);
        self.checkpoints
            .push_if_due(number, self.checkpoint_weight(), || (run.clone(), counts.clone()));
    }

    /// The size of a checkpoint, relative to that of a small cluster. Nodes keep state about each
    /// other, and every checkpoint has a copy of the latest messages.
    fn checkpoint_weight(&self) -> usize {
        let nodes = self.world().node_count();
        1 + nodes * nodes / 64 + self.world().unshared_packets() / 256
    }

    /// Adds a step to the event log, and returns its most important mark.
    fn log_step(&mut self, step: &Step<Node>, number: u64) -> Option<MarkKind> {
        let mut mark = None;
        for note in self.events.latest_notes() {
            mark = more_important(mark, self.system.mark(note));
        }
        let mut extras = None;
        let action = action_mark(&step.choice).is_some();
        // Of several violations, report the expected one, or else the system's first.
        let expected = match &self.saved.expect {
            Some(Expect::Violates(name)) => name,
            Some(Expect::Holds) | None => "",
        };
        let violations = self.run.violations().iter().filter(|violation| violation.step == number);
        let violation = violations.min_by_key(|violation| violation.invariant.name != expected);
        let ignored = self.ignored_sentence(&step.choice);
        if action || violation.is_some() || ignored.is_some() {
            mark = more_important(mark, action_mark(&step.choice));
            mark = more_important(mark, violation.map(|_| MarkKind::Violation));
            let violation_text = violation.map(|violation| {
                sim::sentence!(self.world(), "{}: {}", violation.invariant.name, violation.message)
            });
            let action = action.then(|| step.choice.clone());
            extras = Some(Box::new(StepExtras { action, ignored, violation: violation_text }));
        }
        self.events.push(number, step.at, extras);
        mark
    }

    fn record_epoch(&mut self, step: u64, at: Micros) {
        let epoch = self.system.epoch(self.world()).map(|epoch| (epoch.number, epoch.to_string()));
        let (number, label) = epoch.unwrap_or_default();
        if self.epochs.last().is_none_or(|epoch| epoch.number != number) {
            self.epochs.push(Epoch { step, at, number, label });
        }
    }

    /// Compares the digest before an intervention with the one recorded when the run was saved.
    fn compare_recorded_digest(&mut self, number: usize, digest: u16) {
        let Some(recorded_digest) = self.recorded_digests.get_mut(number) else { return };
        let recorded = recorded_digest.replace(digest);
        if recorded.is_some_and(|recorded| recorded != digest) && self.divergence.is_none() {
            let range = match number {
                0 => "before the first intervention".to_owned(),
                number => format!("between interventions {number} and {}", number + 1),
            };
            self.divergence = Some(format!("This build diverges from the recorded run {range}"));
        }
    }

    /// Ends the current branch here, because later steps belong to another one.
    fn truncate(&mut self, steps: u64, at: Micros) {
        self.history.truncate(steps);
        self.console_log.truncate(steps);
        self.discards.truncate(steps);
        self.replay = None;
        self.plan = Plan::default();
        self.checkpoints.truncate(steps);
        self.pause_points.truncate(self.run.pause_points().len());
        self.epochs.retain(|epoch| epoch.step <= steps);
        self.tip = at;
        self.recorder.truncate(at);
        self.violation_reported = self.violation_reported.min(steps);
    }

    /// Restores the last checkpoint up to this step, unless the run is already between the two.
    fn restore_if_closer(&mut self, steps: u64) {
        let (from, _) = self.checkpoints.before(steps).expect("the start is always kept");
        if steps < self.step_count() || self.step_count() < *from {
            self.restore(steps);
        }
    }

    fn restore(&mut self, steps: u64) {
        if self.step_count() == self.history.len() {
            self.tip_counts = std::mem::take(&mut self.counts);
        }
        let (from, (run, counts)) =
            self.checkpoints.before(steps).expect("the start is always kept");
        (self.log_start, self.run, self.counts) = (*from, run.clone(), counts.clone());
        self.events.clear();
        self.at = self.world().now();
        self.version += 1;
    }

    /// Goes to the state right after this many steps, at most the length of the history.
    fn rewind(&mut self, steps: u64) {
        if steps == self.step_count() && self.run.has_idled() {
            self.restore(steps);
        } else {
            self.restore_if_closer(steps);
        }
        while self.step_count() < steps && self.step(World::<Cluster>::TIME_MAX).is_some() {}
        self.at = self.world().now();
    }

    /// Plays until this time, or until `end` stops it earlier.
    fn play(&mut self, until: Micros, steps_max: u32, end: StopCondition) -> SeekResult {
        let stop = self.next_stop().filter(|_| end == StopCondition::PausePoint);
        let until = until.min(stop.map_or(World::<Cluster>::TIME_MAX, |it| it.at));
        for _ in host::steps(&self.saved, steps_max) {
            let pause_points = self.run.pause_points().len();
            let Some(advance) = self.step_or_pause(until) else {
                self.move_playhead(self.at.max(until));
                if self.step_count() == self.history.len() {
                    self.recorder.sample_until(Micros(self.at.0 + 1), &self.counts);
                }
                if self.arrives_at(stop) {
                    return self.result(StopReason::PausePoint);
                }
                let is_finished = stop.is_none() && self.run.is_finished(&self.script);
                let stop = if is_finished { StopReason::Idle } else { end.at_time_limit() };
                return self.result(stop);
            };
            self.move_playhead(advance.at());
            if let Some(stop) = self.new_violation() {
                return stop;
            }
            if self.arrives_at(stop) {
                return self.result(StopReason::PausePoint);
            }
            match end {
                StopCondition::PausePoint if pause_points < self.run.pause_points().len() => {
                    return self.result(StopReason::PausePoint);
                }
                StopCondition::Target(target @ TargetEvent::Action(_)) if self.reaches(target) => {
                    return self.result(StopReason::Reached);
                }
                StopCondition::Target(TargetEvent::Action(_))
                    if self.has_asked_question(pause_points) =>
                {
                    return self.result(StopReason::PausePoint);
                }
                StopCondition::Target(target)
                    if matches!(advance, Advance::Step(_)) && self.reaches(target) =>
                {
                    return self.result(StopReason::Reached);
                }
                StopCondition::Time | StopCondition::PausePoint | StopCondition::Target(_) => {}
            }
        }
        self.result(StopReason::StepLimit)
    }

    fn move_playhead(&mut self, to: Micros) {
        (self.at, self.tip) = (to, self.tip.max(to));
    }

    /// Whether the last step of `run` violated an invariant, and playback has not stopped there yet.
    fn has_new_violation(&self, run: &Run<Cluster>) -> bool {
        let step = run.world().steps();
        self.violation_reported < step && run.violations().last().is_some_and(|it| it.step == step)
    }

    /// Stops at a violation that has not been reported yet.
    fn new_violation(&mut self) -> Option<SeekResult> {
        if !self.has_new_violation(&self.run) {
            return None;
        }
        self.violation_reported = self.step_count();
        // The script's caption about the violation belongs to this step.
        self.run_captions();
        Some(self.result(StopReason::Violation))
    }

    /// Plays one event: a step, or a pause point that only shows a caption or asks a question.
    fn one_step(&mut self) -> SeekResult {
        let Some(advance) = self.step_or_pause(World::<Cluster>::TIME_MAX) else {
            return self.result(StopReason::Idle);
        };
        self.move_playhead(advance.at());
        if let Advance::Step(step) = &advance {
            self.last_single_step = Some((self.step_count(), self.step_sentence(&step.choice)));
        }
        self.new_violation().unwrap_or_else(|| self.result(StopReason::Reached))
    }

    fn seek_next_mark(&mut self, steps_max: u32) -> SeekResult {
        for _ in host::steps(&self.saved, steps_max) {
            let result = self.one_step();
            let marked = self.history.get(self.step_count()).is_some_and(|it| it.mark != 0)
                || self.pause_point_here().is_some();
            if result.stop != StopReason::Reached || marked {
                return result;
            }
        }
        self.result(StopReason::StepLimit)
    }

    fn seek_previous_mark(&mut self) -> SeekResult {
        let before = self.step_count().saturating_sub(1);
        let is_marked = |step: &u64| self.history.get(*step).is_some_and(|it| it.mark != 0);
        self.rewind((1..=before).rfind(is_marked).unwrap_or(0));
        self.result(StopReason::Reached)
    }

    fn seek_time(&mut self, to: Micros, steps_max: u32) -> SeekResult {
        if to >= self.at {
            self.restore_if_closer(self.history.until(to));
            return self.play(to, steps_max, StopCondition::Time);
        }
        self.rewind(self.history.until(to));
        self.at = to;
        self.run_captions();
        self.version += 1;
        self.result(StopReason::Reached)
    }

    fn seek_step(&mut self, step: u64, steps_max: u32) -> SeekResult {
        if step <= self.history.len() {
            self.rewind(step);
            return self.result(StopReason::Reached);
        }
        for _ in host::steps(&self.saved, steps_max) {
            let result = self.one_step();
            if result.stop != StopReason::Reached || self.step_count() >= step {
                return result;
            }
        }
        self.result(StopReason::StepLimit)
    }

    fn seek_saved_position(&mut self, steps_max: u32) -> SeekResult {
        let Some(saved) = self.saved.position else { return self.result(StopReason::Reached) };
        let to = Micros(saved.at_us);
        let has_arrived =
            |run: &Run<Cluster>| run.world().now() == to && run.world().nth() >= saved.nth;
        let until = if saved.nth == 0 { Micros(to.0.saturating_sub(1)) } else { to };
        for _ in host::steps(&self.saved, steps_max) {
            if has_arrived(&self.run) || self.step(until).is_none() {
                self.move_playhead(self.at.max(to));
                if self.step_count() == self.history.len() {
                    self.recorder.sample_until(self.at, &self.counts);
                }
                self.compare_saved_position(saved);
                // A question that was open at the saved position is asked again.
                self.run_captions();
                return self.result(StopReason::Reached);
            }
            self.move_playhead(self.world().now());
        }
        self.result(StopReason::StepLimit)
    }

    fn compare_saved_position(&mut self, saved: SavedPosition) {
        self.violation_reported = self.violation_reported.max(self.step_count());
        if self.divergence.is_none() && self.world().digest().short() != saved.digest {
            let range = match self.script.interventions.len() {
                0 => "before the shared moment".to_owned(),
                _ => "between the last intervention and the shared moment".to_owned(),
            };
            self.divergence = Some(format!("This build diverges from the recorded run {range}"));
        }
    }

    fn saved(&self) -> SavedPosition {
        let world = self.world();
        let nth = if world.now() == self.at { world.nth() } else { 0 };
        SavedPosition { at_us: self.at.0, nth, digest: world.digest().short() }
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

    /// The position of the playhead.
    pub fn position(&self) -> Position {
        Position {
            at_us: self.at.0,
            step: self.step_count(),
            tip_us: self.tip.0,
            tip_step: self.history.len(),
            digest: format!("{:016x}", self.world().digest().value()),
            version: self.version,
        }
    }

    /// Moves the playhead. A long seek takes several calls: while it returns
    /// [`StopReason::StepLimit`], call it again with the same target.
    pub fn seek(&mut self, target: Seek, steps_max: u32) -> SeekResult {
        if self.is_held() {
            return self.result(StopReason::Idle);
        }
        match target {
            Seek::Step => self.one_step(),
            Seek::Back => {
                self.rewind(self.step_count().saturating_sub(1));
                self.result(StopReason::Reached)
            }
            Seek::NextMark => self.seek_next_mark(steps_max),
            Seek::PreviousMark => self.seek_previous_mark(),
            Seek::NextPausePoint => self.seek_next_pause_point(steps_max),
            Seek::PreviousPausePoint => self.seek_previous_pause_point(),
            Seek::To(us) => self.seek_time(Micros(us), steps_max),
            Seek::AfterStep(step) => self.seek_step(step, steps_max),
            Seek::Until(it, us) => self.play(Micros(us), steps_max, StopCondition::Target(it)),
            Seek::SavedPosition => self.seek_saved_position(steps_max),
        }
    }
}
