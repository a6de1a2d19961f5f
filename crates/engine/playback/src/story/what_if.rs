//! What-if mode: narrates what follows from the user's interventions, in place of the script.
//!
//! The run is played ahead beside its *baseline*, which lacks the last intervention (`planner`,
//! `record`). Where their lanes differ (`comparison`), and which key notes only the run has, are its
//! *findings* (`findings`). Each is a *stop*, like one of a script, and so is the outcome once
//! the run has settled (`settling`). The words are those of [`Outcome`].
//!
//! Invariant: nothing here knows a system, or gives a reason that the system has not given. A weak
//! outcome is repaired in the system's key notes.

mod comparison;
mod findings;
mod planner;
mod record;
mod settling;
mod stops;
mod summary;

use std::ops::ControlFlow;
use std::rc::Rc;

use run_format::SavedRun;
use system_api::Cluster;
use verify::Run;
use view_model::{Outcome, StopKind, WhatIf};

use self::planner::{Plan, Planner, Progress};
pub(crate) use self::stops::{StopPosition, Stops};
pub(crate) use self::summary::{opening_note, reading, summary, summary_of_lanes};
use crate::input::control::OpensAt;
use crate::observe::replay::Moment;
use crate::story::script::{Departure, ScriptProgress};
use crate::timeline::Timeline;

/// The most steps that are played after the last intervention, and between the first and the last.
const STEPS_MAX: u64 = 16_000;
/// The first of those limits for a run with a program, whose steps take far longer.
const PROGRAM_STEPS_MAX: u64 = 1_000;

/// What follows from the user's interventions, as far as it has been planned.
#[derive(Default)]
pub struct Consequences {
    /// None before planning has begun, and after an edit.
    subject: Option<Subject>,
    /// None unless planning is in progress.
    planner: Option<Box<Planner>>,
    stops: Stops,
    outcome: Option<Rc<Outcome>>,
    /// See [`Plan::ending`].
    ending: Option<Box<Run<Cluster>>>,
    scripted_stops: Vec<Moment>,
}

/// What the stops are planned for.
struct Subject {
    episode: Episode,
    baseline: SavedRun,
    /// What the baseline lacks, in a few words.
    text: String,
    /// The number of interventions before the playhead when planning began.
    interventions_done: usize,
    /// Whether the interventions were too far beyond the tip.
    has_failed: bool,
}

/// The interventions since the run has left its script.
#[derive(Clone, PartialEq, Eq)]
struct Episode {
    departure: Departure,
    /// The index of the first that is narrated. Those long before the last are not.
    narrated: usize,
    /// The indices of those that the baseline lacks: the last one that is no read, and the others
    /// of its instant.
    removed: Vec<usize>,
}

/// The functions of the [`Planner`], whose code the release page has in a part.
struct Planning {
    start: fn(&Timeline, Episode) -> Planner,
    resume: fn(Planner, u32) -> Progress,
}

fn planning() -> Planning {
    let planning = system_api::in_part!(
        controls,
        fn what_if_planning() -> Planning {
            Planning { start: Planner::new, resume: Planner::resume }
        }
    );
    planning.expect("the page loads its controls before a run has an intervention")
}

impl Consequences {
    /// Whether the stops are still being planned.
    pub const fn is_planning(&self) -> bool {
        self.planner.is_some()
    }

    /// The same run without its last intervention. Its script stays suspended.
    pub fn baseline(&self) -> Option<SavedRun> {
        Some(self.subject.as_ref()?.baseline.clone())
    }

    /// Whether another run is the [`Self::baseline`].
    pub fn has_baseline(&self, other: &Timeline) -> bool {
        let Some(Subject { baseline, .. }) = &self.subject else { return false };
        let (saved, script) = (other.saved(), other.script());
        script.interventions.iter().map(|it| &it.saved).eq(&baseline.interventions)
            && script.suspension == baseline.suspension
            && (&saved.system, &saved.config, saved.setup())
                == (&baseline.system, &baseline.config, baseline.setup())
            && saved.script == baseline.script
    }

    /// What the baseline lacks, in a few words: `“crash s1”`.
    pub fn interventions_text(&self) -> Option<String> {
        Some(self.subject.as_ref()?.text.clone())
    }

    /// The outcome of the last intervention, wherever the playhead is. None until it is planned, and
    /// during a task that it solves.
    pub const fn outcome(&self) -> Option<&Rc<Outcome>> {
        self.outcome.as_ref()
    }

    pub(crate) const fn stops(&self) -> &Stops {
        &self.stops
    }

    /// Whether the interventions are an attempt at a task.
    pub(crate) fn is_attempt(&self) -> bool {
        self.subject.as_ref().is_some_and(|subject| subject.episode.departure.task.is_some())
    }

    /// The run at the outcome, once that is planned.
    pub(crate) fn ending(&self) -> Option<&Run<Cluster>> {
        self.ending.as_deref()
    }

    /// The stops of the script that planning has passed.
    pub(crate) fn scripted_stops(&self) -> &[Moment] {
        &self.scripted_stops
    }

    /// Pauses also at the stops of a compared run, or no longer if there is none.
    pub(crate) fn share_stops(&mut self, other: Option<&Self>) {
        self.stops.share(other.map(Self::stops));
    }

    /// Begins to plan, unless the consequences of the timeline's interventions are known.
    pub(crate) fn update(&mut self, timeline: &Timeline) {
        let Some(episode) = Episode::of(timeline) else { return };
        let done = timeline.playhead().run.interventions_done();
        // After a failure, the interventions come within reach as the playhead passes them.
        let is_known = |it: &Subject| {
            it.episode == episode && !(it.has_failed && it.interventions_done < done)
        };
        if !self.subject.as_ref().is_some_and(is_known) {
            *self = Self {
                subject: Some(Subject::new(timeline, episode.clone())),
                planner: Some(Box::new((planning().start)(timeline, episode))),
                stops: Stops::at_playhead(timeline),
                ..Self::default()
            };
        }
    }

    /// Plans for at most this many steps, and returns whether planning has ended.
    pub(crate) fn resume(&mut self, steps_max: u32) -> bool {
        match self.planner.take().map(|planner| (planning().resume)(*planner, steps_max)) {
            Some(ControlFlow::Continue(planner)) => self.planner = Some(Box::new(planner)),
            Some(ControlFlow::Break(plan)) => {
                self.subject.as_mut().expect("a planner has a subject").has_failed = plan.is_none();
                self.stops = plan.as_ref().map_or_default(Stops::of_plan);
                if let Some(Plan { outcome, is_reached, ending, scripted_stops }) = plan {
                    self.outcome = is_reached.then(|| Rc::new(outcome));
                    self.ending = Some(Box::new(ending));
                    self.scripted_stops = scripted_stops;
                }
            }
            None => {}
        }
        !self.is_planning()
    }

    /// See [`view_model::Frame::what_if`].
    pub(crate) fn status(&self, timeline: &Timeline, here: Option<StopKind>) -> Option<WhatIf> {
        let script = ScriptProgress::of(timeline);
        let is_suspended = timeline.playhead().run.is_suspended();
        let reached = self.stops.reached(timeline.playhead().moment());
        let task = self.subject.as_ref().and_then(|it| it.episode.departure.task);
        let is_attempt = 0 < reached && task.is_some() && task == script.open_task();
        let is_at_stop = matches!(here, Some(StopKind::Generated | StopKind::Attempt));
        let count = (!self.is_planning()).then(|| self.stops.len());
        (is_suspended || is_attempt).then_some(WhatIf { is_suspended, reached, count, is_at_stop })
    }
}

impl Subject {
    fn new(timeline: &Timeline, episode: Episode) -> Self {
        let mut baseline = SavedRun { digests: Vec::new(), ..timeline.save(OpensAt::Start) };
        let text = match episode.removed[..] {
            [only] => format!("“{}”", baseline.interventions[only].command),
            ref several => format!("the {} interventions", several.len()),
        };
        episode.remove_from(&mut baseline.interventions);
        let interventions_done = timeline.playhead().run.interventions_done();
        Self { episode, baseline, text, interventions_done, has_failed: false }
    }
}

impl Episode {
    fn of(timeline: &Timeline) -> Option<Self> {
        let script = ScriptProgress::of(timeline);
        let departure = script.departure()?;
        let interventions = &timeline.script().interventions;
        // Nothing follows by itself on the whiteboard, and each move tells its own result.
        let mut entered = interventions[departure.first..].iter().map(|it| &it.saved.command);
        if timeline.playhead().world().is_whiteboard()
            || entered.any(|command| run_format::may_use_whiteboard(command))
        {
            return None;
        }
        let at_us = |index: &usize| interventions[*index].saved.at_us;
        let is_read = |index: &usize| {
            interventions[*index].command.choice().is_some_and(|choice| script.is_read(choice))
        };
        let all = departure.first..interventions.len();
        let mut removed: Vec<usize> = all.clone().filter(|index| !is_read(index)).collect();
        // An attempt at a task may consist of reads.
        if removed.is_empty() {
            removed.extend(all.clone());
        }
        let last_us = at_us(removed.last()?);
        removed.retain(|index| at_us(index) == last_us);

        let last_step = timeline.steps_until(last_us);
        let is_near = |index: &usize| last_step <= timeline.steps_until(at_us(index)) + STEPS_MAX;
        Some(Self { departure, narrated: all.into_iter().find(is_near)?, removed })
    }

    /// Turns the interventions of the run into those of its baseline.
    fn remove_from<T>(&self, interventions: &mut Vec<T>) {
        for index in self.removed.iter().rev() {
            interventions.remove(*index);
        }
    }
}

/// The most steps of one replay. Only counted work ends it, so it is the same on every machine.
fn steps_max(timeline: &Timeline) -> u64 {
    if timeline.saved().program.is_some() { PROGRAM_STEPS_MAX } else { STEPS_MAX }
}

/// The time of two round trips, in microseconds.
fn round_trips_us(timeline: &Timeline) -> u64 {
    4 * timeline.saved().network.delay.draw(u64::MAX / 2).max(1_000)
}

#[cfg(test)]
mod tests {
    use crate::input::control::{NextStop, RunEdit, Seek, StopReason};
    use crate::simulation::Simulation;
    use crate::test_support::{SECOND_US, action, scripted_stop, simulation};

    /// A scenario in which the user has just crashed the leader.
    fn after_crash() -> Simulation {
        let mut simulation = simulation(&[action(2, "c1 put x 1"), scripted_stop(3)]);
        simulation.seek(Seek::To(SECOND_US), u32::MAX);
        simulation.what_if("crash leader").unwrap();
        simulation
    }

    /// The time and the caption of each stop from the playhead on.
    fn stops(simulation: &mut Simulation) -> Vec<(u64, String)> {
        let mut stops = Vec::new();
        loop {
            let caption = simulation.captions().narration().headline.to_string();
            stops.push((simulation.position().at_us, caption));
            if simulation.seek(Seek::NextStop, u32::MAX).stop != StopReason::ScriptedStop {
                return stops;
            }
        }
    }

    #[test]
    fn slices_do_not_change_the_stops() {
        let mut whole = after_crash();
        assert!(whole.plan_consequences(u32::MAX));
        let mut sliced = after_crash();
        let slices = (1..10_000).find(|_| sliced.plan_consequences(97)).unwrap();
        assert!(20 < slices, "{slices} slices");
        let expected = stops(&mut whole);
        assert!(expected.last().unwrap().1.contains("took over"), "{expected:?}");
        assert_eq!(stops(&mut sliced), expected);
    }

    #[test]
    fn fault_has_its_caption_before_planning_ends() {
        let mut simulation = after_crash();
        assert!(!simulation.plan_consequences(0));
        let early = simulation.frame(scene::Window::default());
        let status = early.what_if.unwrap();
        assert_eq!((status.reached, status.count, status.is_at_stop), (1, None, true));
        assert!(simulation.consequences().baseline().unwrap().interventions.is_empty());
        assert!(simulation.plan_consequences(u32::MAX));
        assert_eq!(simulation.captions().narration(), early.narration);
    }

    #[test]
    fn playback_waits_for_the_plan() {
        let mut planned = after_crash();
        planned.plan_consequences(u32::MAX);
        let mut simulation = after_crash();
        simulation.plan_consequences(0);
        assert_eq!(simulation.next_scripted_stop(1_000), NextStop::BeyondLimit);
        let result = loop {
            let result = simulation.advance(9 * SECOND_US, 200);
            if result.stop != StopReason::StepLimit {
                break result;
            }
        };
        assert_eq!(result.stop, StopReason::ScriptedStop);
        assert_eq!(NextStop::At(result.at_us), planned.next_scripted_stop(1_000));
    }

    #[test]
    fn edit_discards_unfinished_plan() {
        let mut simulation = after_crash();
        assert!(!simulation.plan_consequences(100));
        simulation.change(RunEdit::Undo).unwrap();
        assert!(simulation.plan_consequences(0));
        assert_eq!(simulation.consequences().baseline(), None);
    }
}
