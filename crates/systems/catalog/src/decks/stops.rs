//! The stops of a slide: those of its script, and what the page says about the faults
//! that have suspended that script.
//!
//! The talk, the handout and the deck editor all find them with a [`Walk`] and number them with a
//! [`Counter`], so that they agree.

mod continuation;
mod counter;
mod edit;
mod recording;

use std::collections::BTreeSet;

use playback::{NextStop, Seek, Simulation, StopReason, generated_stop};
use run_format::Action;
use run_format::solution::reveal_point;
use scene::Window;
use view_model::{Frame, Narration, StopKind};

pub use self::continuation::{continuation, first_moment_us};
pub use self::counter::Counter;
pub use self::edit::{drop_stops, editable, with_dependants};
pub use self::recording::{record, record_free_run};
use super::Runs;
use super::dry_run::{LOOKAHEAD_STEPS, seek, seek_time};

/// A position at which a slide waits for the presenter.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Stop {
    /// The index of its action in the script. `None` for a generated stop.
    pub index: Option<usize>,
    /// What it says. For a generated stop, this is the action that could take its place.
    pub action: Action,
    /// Its time, in microseconds.
    pub at_us: u64,
}

/// Plays the runs of a slide from stop to stop.
pub struct Walk {
    /// The main run.
    pub first: Simulation,
    /// The second run of a comparison, at the same time.
    pub second: Option<Simulation>,
    /// The script as the slide has it. A simulation splits an action that has several commands.
    script: Vec<Action>,
    has_suspension: bool,
    /// The indices of the actions at which it has stopped.
    visited: BTreeSet<usize>,
}

impl Walk {
    /// Opens the runs before their first stop. The error is a message for the user.
    pub fn open(runs: &Runs) -> Result<Self, String> {
        let (first, second) = runs.open()?;
        Ok(Self {
            first,
            second,
            script: runs.first.script.clone(),
            has_suspension: runs.has_suspension(),
            visited: BTreeSet::new(),
        })
    }

    /// The frame of the main run.
    pub fn frame(&self) -> Frame {
        self.first.frame(Window::default())
    }

    /// Goes to a time, and returns the stop that is exactly there.
    pub fn start_at(&mut self, at_us: u64) -> Option<Stop> {
        seek_time(&mut self.first, at_us);
        self.follow();
        self.stop_in(&self.frame())
    }

    /// Goes to the next stop, unless it is out of reach, as the goal of a task is.
    pub fn next_stop(&mut self) -> Option<Stop> {
        self.follow();
        while matches!(self.first.next_scripted_stop(LOOKAHEAD_STEPS), NextStop::At(_)) {
            // Several stops may follow one step.
            let place = |run: &Simulation| (run.position().at_us, run.position().step, run.stops());
            let before = place(&self.first);
            let of_second = self.second.as_ref().and_then(|it| it.captions().upcoming_stop());
            let reason = seek(&mut self.first, Seek::NextStop);
            self.follow();
            let frame = self.frame();
            if !matches!(reason, StopReason::ScriptedStop | StopReason::Violation)
                || place(&self.first) == before
            {
                return None;
            }
            let of_second = of_second.filter(|(at_us, _)| *at_us == frame.position.at_us);
            let of_second = of_second.and_then(|(at_us, it)| Some(generated(at_us, &it?)));
            if let Some(stop) = self.stop_in(&frame).or(of_second) {
                return Some(stop);
            }
        }
        None
    }

    /// After the last stop, the indices of the scripted stops that were not reached, but can be in a
    /// talk.
    pub fn unreached(&self) -> Vec<usize> {
        let is_unreached = |index: &usize| !self.has_suspension && !self.visited.contains(index);
        scripted_stops(&self.script).filter(is_unreached).collect()
    }

    /// After the last stop, whether a suspension has left out the answer to this question. The
    /// answer is then about another run.
    pub fn lacks_answer(&self, question: usize) -> bool {
        self.has_suspension
            && reveal_point(&self.script, question).is_some_and(|it| !self.visited.contains(&it))
    }

    /// Moves the second run to the time of the first, and plans the generated stops of both.
    fn follow(&mut self) {
        let Self { first, second, has_suspension, .. } = self;
        if let Some(second) = second {
            seek_time(second, first.position().at_us);
        }
        if *has_suspension {
            for simulation in std::iter::once(&mut *first).chain(second.as_mut()) {
                while !simulation.plan_consequences(LOOKAHEAD_STEPS) {}
            }
            first.share_stops(second.as_ref());
        }
    }

    fn stop_in(&mut self, frame: &Frame) -> Option<Stop> {
        let at_us = frame.position.at_us;
        let here = match frame.stops.here? {
            StopKind::Scripted(action) => action,
            StopKind::Generated => return Some(generated(at_us, &frame.narration)),
            StopKind::Attempt | StopKind::Compared => return None,
        };
        let earlier = scripted_stops(&self.first.script().actions()[..here]).count();
        let index = scripted_stops(&self.script).nth(earlier)?;
        self.visited.insert(index);
        let caption = self.script[index].shown_caption(self.first.names());
        let action = Action { caption, ..self.script[index].clone() };
        Some(Stop { index: Some(index), action, at_us })
    }
}

/// The indices of the stops of a script.
fn scripted_stops(script: &[Action]) -> impl Iterator<Item = usize> {
    (0..script.len()).filter(|index| script[*index].is_stop())
}

fn generated(at_us: u64, narration: &Narration) -> Stop {
    Stop { index: None, action: generated_stop(at_us, &narration.headline), at_us }
}
