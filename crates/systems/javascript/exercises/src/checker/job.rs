//! The checks as a job of the page, whose runs several workers share.
//!
//! Each worker has a [`CheckJob`] for the same request. The page numbers the runs of all checks in
//! order, and gives each number to one worker, which [plays](CheckJob::play) it. One worker, the
//! *lead*, also [receives](CheckJob::receive) the results of the others, and
//! [advances](CheckJob::advance) the report with them, in order.
//!
//! Only a pass travels. The lead plays any other run again, and shrinks it. So the report is the
//! one that the lead would write alone.

use std::cell::Cell;

use serde::{Deserialize, Serialize};

use super::Checker;
use crate::player::Verdict;
use crate::{CheckReport, Report, Trial};

/// One worker's part in the checks of a program.
pub struct CheckJob {
    checker: Checker,
    /// One for each run, by its number.
    slots: Vec<Slot>,
}

/// What a worker knows about a run.
enum Slot {
    /// Some worker is to play it.
    Awaited,
    Played(Box<Trial>),
    /// No result will come, so the lead plays it if it needs it.
    Unassigned,
}

/// The result of a run, as it travels between workers.
#[derive(Serialize, Deserialize)]
struct Played {
    run: usize,
    /// The next run that is worth playing, which `web/shell/boot.js` reads. A check ends at its
    /// first run that does not pass.
    next: usize,
    pass: Option<Pass>,
}

/// A [`Trial`] that has passed.
#[derive(Serialize, Deserialize)]
struct Pass {
    steps: u64,
    is_broken: bool,
    is_idle: bool,
    unjudged: Option<String>,
    reported: Vec<String>,
}

impl CheckJob {
    /// Prepares the checks of a [`CheckRequest::to_json`](super::CheckRequest::to_json). The error
    /// is a message for the user.
    pub fn new(request: &str) -> Result<Self, String> {
        let request = serde_json::from_str(request).map_err(|error| error.to_string())?;
        let checker = Checker::new(request)?;
        let (_, runs) = checker.report.progress();
        Ok(Self { checker, slots: (0..runs).map(|_| Slot::Awaited).collect() })
    }

    /// Plays the run with this number, and returns its result for [`Self::receive`]. Returns `None`
    /// if there is no such run.
    pub fn play(&mut self, run: usize) -> Option<String> {
        let (check, index) = self.locate(run)?;
        let end = self.first_run(check + 1);
        let request = &self.checker.request;
        let check = &request.checks[check];

        let is_needless =
            !matches!(self.slots[run], Slot::Awaited) || index == 0 && request.skips(check);
        let mut pass = None;
        if !is_needless {
            let trial = request.play(check, index);
            pass = Pass::of(&trial);
            self.slots[run] = Slot::Played(Box::new(trial));
        }
        let next = if pass.is_some() { run + 1 } else { end };
        self.stop_awaiting(run, next);
        Some(serde_json::to_string(&Played { run, next, pass }).expect("a result is plain data"))
    }

    /// Takes the result of another worker's [`Self::play`].
    pub fn receive(&mut self, played: &str) {
        let Played { run, next, pass } =
            serde_json::from_str(played).expect("another worker has serialised a result");
        match pass {
            Some(pass) => self.slots[run] = Slot::Played(Box::new(pass.into_trial())),
            None => self.stop_awaiting(run, next),
        }
    }

    /// Whether the report needs a run whose result is still to come.
    pub fn is_waiting(&self) -> bool {
        self.needed_run().is_some_and(|run| matches!(self.slots[run], Slot::Awaited))
    }

    /// Adds the next run to the report, and plays it first unless its result is here. Or makes one
    /// attempt to shrink a failure. Returns `None` if the checks had already finished.
    pub fn advance(&mut self) -> Option<&Report> {
        self.checker.current()?;
        let result = Cell::new(None);
        if let Some(run) = self.needed_run()
            && let Slot::Played(trial) = std::mem::replace(&mut self.slots[run], Slot::Unassigned)
        {
            result.set(Some(*trial));
        }
        self.checker.advance_with(1, &|indices, play| {
            vec![result.take().unwrap_or_else(|| play(indices.start))]
        });
        Some(self.checker.report())
    }

    fn stop_awaiting(&mut self, first: usize, end: usize) {
        for slot in &mut self.slots[first..end] {
            if matches!(slot, Slot::Awaited) {
                *slot = Slot::Unassigned;
            }
        }
    }

    /// The number of the run that the report needs next, unless a failure is being shrunk.
    fn needed_run(&self) -> Option<usize> {
        if self.checker.shrinker.is_some() {
            return None;
        }
        let check = self.checker.current()?;
        Some(self.first_run(check) + self.checker.report.checks[check].passed as usize)
    }

    /// The number of the first run of the check with this index.
    fn first_run(&self, check: usize) -> usize {
        self.checker.report.checks[..check].iter().map(CheckReport::runs).sum::<u32>() as usize
    }

    /// The index of a run's check, and its index within that.
    fn locate(&self, run: usize) -> Option<(usize, u32)> {
        let mut index = u32::try_from(run).ok()?;
        for (check, report) in self.checker.report.checks.iter().enumerate() {
            if index < report.runs() {
                return Some((check, index));
            }
            index -= report.runs();
        }
        None
    }
}

impl Pass {
    fn of(trial: &Trial) -> Option<Self> {
        let Trial { steps, verdict: Verdict::Passed, is_broken, is_idle, unjudged, reported } =
            trial
        else {
            return None;
        };
        Some(Self {
            steps: *steps,
            is_broken: *is_broken,
            is_idle: *is_idle,
            unjudged: unjudged.clone(),
            reported: reported.iter().map(str::to_owned).collect(),
        })
    }

    fn into_trial(self) -> Trial {
        let Self { steps, is_broken, is_idle, unjudged, reported } = self;
        let reported = reported.into_iter().collect();
        Trial { steps, verdict: Verdict::Passed, is_broken, is_idle, unjudged, reported }
    }
}
