//! Plays one run until it fails, and turns it into a [`Failure`] that replays.

use javascript_model::{
    COMPLETE_REPORT, ENTRY, NO_ERRORS, ProgressWatch, ReportedKeys, has_no_verdict, liveness_names,
};
use protocol::{Micros, NodeId};
use run_format::check::TEXT_MAX;
use run_format::{Action, Intervention, SavedPosition, SavedRun, Trigger};
use sim::{Choice, Event, Step, World};
use system_api::{Cluster, Node, ParsedCommand};
use verify::{Advance, ParsedIntervention, Run, Script, SystemUnderTest};

use crate::Failure;
use crate::report::FAILED_CHECK;
use crate::search::NumberedMove;
use crate::traffic::Traffic;

/// A run may take this many steps, and [`STEPS_PER_SECOND`] more for each simulated second. The
/// limit ends a storm of messages, which no single handler is to blame for.
const STEPS_BASE: u64 = 10_000;
const STEPS_PER_SECOND: u64 = 5_000;
/// The name of the timer that a fault can force.
pub(crate) const ELECTION_TIMER: &str = "election";

/// The result of one run of a check.
#[derive(Clone, Debug)]
pub struct Trial {
    pub(crate) steps: u64,
    pub(crate) verdict: Verdict,
    /// Whether the code threw an error, reached a limit or left a key out of its report, which says
    /// nothing about its protocol.
    pub(crate) is_broken: bool,
    /// Whether it is the run of a search, and the servers achieved nothing while the clock was stopped.
    pub(crate) is_idle: bool,
    /// Why the run has not judged progress, unless it has.
    pub(crate) unjudged: Option<String>,
    pub(crate) reported: ReportedKeys,
}

#[derive(Clone, Debug)]
pub(crate) enum Verdict {
    Passed,
    /// The check does not apply, for the reason in this sentence.
    Skipped(String),
    /// The code needs something that Synod lacks, or the problem has an error, as this sentence
    /// says. The code may well be correct.
    Unsupported(String),
    /// The code has left a schedule that it must follow, and so fails it.
    Unfinished(Box<Counterexample>),
    Failed(Box<Counterexample>),
}

/// A failure, with what the shrinker needs to know about its faults.
#[derive(Clone, Debug)]
pub(crate) struct Counterexample {
    pub(crate) failure: Failure,
    /// For each intervention of the run, the number of its fault. A repair has that of its fault.
    pub(crate) faults: Vec<usize>,
    /// Every expiry of an election timer, forced or not, as the intervention that would force it.
    pub(crate) timeouts: Vec<Intervention>,
    /// Its moves, if a search has found it.
    pub(crate) moves: Option<Vec<NumberedMove>>,
}

impl Counterexample {
    pub(crate) const fn of(failure: Failure) -> Self {
        Self { failure, faults: Vec::new(), timeouts: Vec::new(), moves: None }
    }
}

/// A run in progress.
pub(crate) struct Player {
    /// The run, whose interventions are in `script`.
    pub(crate) saved: SavedRun,
    pub(crate) run: Run<Cluster>,
    pub(crate) script: Script<Cluster>,
    /// The events of the last step.
    pub(crate) events: Vec<Event<Node>>,
    /// See [`Counterexample::timeouts`].
    timeouts: Vec<Intervention>,
    progress: ProgressWatch,
    reported: ReportedKeys,
    traffic: Traffic,
}

impl Player {
    /// Opens a run at its start. No code runs yet. The error is a message for the user.
    pub(crate) fn open(saved: SavedRun) -> Result<Self, String> {
        let (run, script) = Run::open(ENTRY.system, &saved)?;
        Ok(Self {
            saved,
            run,
            script,
            events: Vec::new(),
            timeouts: Vec::new(),
            progress: ProgressWatch::default(),
            reported: ReportedKeys::default(),
            traffic: Traffic::default(),
        })
    }

    /// Opens a run whose settings and script have opened before.
    pub(crate) fn reopen(saved: SavedRun) -> Self {
        Self::open(saved).expect("the checker has opened this run before")
    }

    pub(crate) const fn world(&self) -> &World<Cluster> {
        self.run.world()
    }

    /// Makes the next step or shows the next caption, unless the run has failed or nothing is due.
    pub(crate) fn advance(&mut self, until_us: u64) -> Option<Advance<Cluster>> {
        if self.has_failed() {
            return None;
        }
        self.events.clear();
        let Some(advance) = self.run.advance(&self.script, Micros(until_us), &mut self.events)
        else {
            self.progress.wait_until(self.run.world().config(), Micros(until_us));
            return None;
        };
        if matches!(advance, Advance::Step(_)) {
            self.progress.observe(self.run.world(), &self.events);
            self.reported.observe(self.run.world(), &self.events);
            self.traffic.observe(&self.events);
        }
        if let Advance::Step(Step { at, choice: Choice::Expire(node, timer) }) = &advance
            && timer.name() == ELECTION_TIMER
        {
            let command = timeout_command(self.world(), *node);
            self.timeouts.push(Intervention { at_us: at.0, nth: 0, command });
        }
        Some(advance)
    }

    /// Adds a command to the run, and returns its time. It comes after the steps so far, and before
    /// any other at its time.
    pub(crate) fn intervene(&mut self, at_us: u64, text: String) -> u64 {
        let command = Cluster::read_command(self.world(), &text);
        self.intervene_parsed(at_us, text, command)
    }

    /// Like [`Self::intervene`], for a caller who knows what its text means. The reader of commands
    /// is made for pasted text, and takes longer than most steps.
    pub(crate) fn intervene_parsed(
        &mut self,
        at_us: u64,
        text: String,
        command: ParsedCommand,
    ) -> u64 {
        let world = self.run.world();
        // A time in the past would act now, but a replay would take it literally.
        let at_us = at_us.max(world.now().0);
        let nth = if world.now().0 == at_us { world.nth() } else { 0 };
        let saved = Intervention { at_us, nth, command: text };
        self.script.interventions.push(ParsedIntervention { saved, command });
        at_us
    }

    pub(crate) fn has_failed(&self) -> bool {
        self.run.unexpected().is_some() || self.is_storm()
    }

    fn is_storm(&self) -> bool {
        let steps_max = STEPS_BASE + self.world().now().0 * STEPS_PER_SECOND / 1_000_000;
        steps_max < self.world().steps() || self.traffic.error_loop().is_some()
    }

    /// The violation or the storm of messages that has ended the run.
    pub(crate) fn failure(&self) -> Option<Failure> {
        if let Some(violation) = self.run.unexpected() {
            let invariant = Some(violation.invariant.name.to_owned());
            let is_stall =
                liveness_names(self.world().config()).contains(&violation.invariant.name);
            return Some(Failure { invariant, is_stall, ..self.failure_here(&violation.message) });
        }
        self.is_storm().then(|| self.captioned_failure(&self.traffic.explain(self.world())))
    }

    /// A failure that no invariant reports, so the run explains it in a caption.
    pub(crate) fn captioned_failure(&self, explanation: &str) -> Failure {
        let mut failure = self.failure_here(explanation);
        let caption: String = failure.explanation.chars().take(TEXT_MAX).collect();
        let action = Action::new(Trigger::At(failure.at_us), "", caption.trim_end());
        failure.run.script.push(Action { scripted_stop: true, ..action });
        FAILED_CHECK.clone_into(&mut failure.run.source);
        failure
    }

    fn failure_here(&self, explanation: &str) -> Failure {
        let world = self.world();
        let at_us = world.now().0;
        let applied = self.applied().map(|index| self.script.interventions[index].saved.clone());
        let run = SavedRun {
            interventions: applied.collect(),
            until_us: self.saved.until_us.max(at_us),
            position: Some(SavedPosition {
                at_us,
                nth: world.nth(),
                digest: world.digest().short(),
            }),
            ..self.saved.clone()
        };
        Failure {
            invariant: None,
            condition: None,
            explanation: as_sentence(explanation),
            seed: None,
            at_us,
            steps: world.steps(),
            faults: 0,
            is_shrunk: false,
            is_stall: false,
            misstep: None,
            run,
        }
    }

    /// The failure of a random run, given the number of the fault of each intervention.
    pub(crate) fn counterexample(&self, faults: &[usize]) -> Option<Counterexample> {
        let failure = self.failure()?;
        let mut numbers: Vec<usize> = Vec::new();
        let mut renumber = |fault: usize| {
            numbers.iter().position(|it| *it == fault).unwrap_or_else(|| {
                numbers.push(fault);
                numbers.len() - 1
            })
        };
        let faults = self.applied().map(|index| renumber(faults[index])).collect();
        let failure = Failure { seed: Some(self.saved.seed), faults: numbers.len(), ..failure };
        Some(Counterexample { failure, faults, timeouts: self.timeouts.clone(), moves: None })
    }

    /// The indices of the interventions that have been applied.
    fn applied(&self) -> impl Iterator<Item = usize> {
        let is_applied = |index: &usize| self.run.skipped().iter().all(|it| it.index != *index);
        (0..self.run.interventions_done()).filter(is_applied)
    }

    pub(crate) fn trial(&self, verdict: Verdict) -> Trial {
        let is_broken = match self.run.unexpected() {
            Some(violation) => [NO_ERRORS, COMPLETE_REPORT].contains(&violation.invariant.name),
            None => self.is_storm(),
        };
        let verdict = if let Verdict::Failed(found) = &verdict
            && has_no_verdict(&self.run, &self.events)
        {
            Verdict::Unsupported(found.failure.explanation.clone())
        } else {
            verdict
        };
        Trial {
            steps: self.world().steps(),
            verdict,
            is_broken,
            is_idle: false,
            unjudged: self.progress.why_unjudged(self.world()),
            reported: self.reported.clone(),
        }
    }
}

/// The command that makes the election timer of a server expire.
pub(crate) fn timeout_command(world: &World<Cluster>, server: NodeId) -> String {
    format!("timeout {} {ELECTION_TIMER}", world.name(server))
}

/// Adds a full stop, unless the text ends as a sentence does.
fn as_sentence(text: &str) -> String {
    let stop = if text.ends_with(['.', '?', '!', '…']) { "" } else { "." };
    format!("{text}{stop}")
}
