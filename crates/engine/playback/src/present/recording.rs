//! Writes what the author of a slide does into its script, with a stop for each consequence.
//!
//! The script is cut where the run has changed (`cut`), and everything before the cut stays as it is.
//! After it, the author's commands and words stay too, and each command is followed by the stops that
//! what-if mode would make for it (`consequences`), up to the next command.
//!
//! Invariant: only generated actions are replaced, and only after the change.

mod consequences;
mod cut;

use protocol::Micros;
use run_format::solution::{last_question, pin_answers};
use run_format::{Action, Authorship, Expect, SavedRun};
use system_api::SystemRef;

pub use self::consequences::generated_stop;
use self::cut::{Cut, Line, Role, is_same_cluster};
use crate::input::error::OpenError;
use crate::observe::replay::Replay;

/// The run without its suspension. The interventions since then are lines of its script, and the
/// stops that they or other changes have made false are written again.
///
/// `before` is the run of the slide before the change. It is `None` for a new slide, whose author has
/// written every caption for the run as it is.
pub fn record(
    system: SystemRef,
    run: &SavedRun,
    before: Option<&SavedRun>,
) -> Result<SavedRun, OpenError> {
    let mut run = run.clone();
    // Any word may be false about another cluster. A client that joins with its first command has no
    // part in what came before.
    if run.suspension.is_none() && before.is_some_and(|before| !is_same_cluster(&run, before)) {
        for action in run.script.iter_mut().filter(|action| action.is_stop()) {
            if action.authorship == Authorship::Own {
                action.authorship = Authorship::Unchecked;
            }
        }
    }
    let Some(Cut { earlier, lines, is_answer_open }) = Cut::find(system, &run, before)? else {
        return Ok(run);
    };
    let mut writer = Writer { system, run: earlier, upcoming: Vec::new(), is_answer_open };
    for (index, line) in lines.iter().enumerate() {
        writer.write(line, &lines[index + 1..])?;
    }
    writer.finish()
}

/// Writes a script from its cut on.
struct Writer {
    system: SystemRef,
    /// The run with the script so far.
    run: SavedRun,
    /// The stops of the last command that are not in the script yet, in order of time.
    upcoming: Vec<Action>,
    /// Whether the last question has lost the stop that showed its answer.
    is_answer_open: bool,
}

impl Writer {
    /// Appends a line, after the stops that come before it. `rest` are the lines that follow it.
    fn write(&mut self, line: &Line, rest: &[Line]) -> Result<(), OpenError> {
        let due = self.upcoming.partition_point(|stop| stop.at_us() <= Some(line.at_us));
        self.run.script.extend(self.upcoming.drain(..due));
        match line.role {
            Role::Narrated => return self.write_narrated(line, rest),
            // What was planned without this command no longer holds.
            Role::Silent => self.upcoming.clear(),
            // The next stop after a task is its goal.
            Role::Words if line.action.is_task() => self.upcoming.clear(),
            Role::Words | Role::Request => {}
        }
        self.run.script.push(line.action.clone());
        Ok(())
    }

    fn write_narrated(&mut self, line: &Line, rest: &[Line]) -> Result<(), OpenError> {
        let mut longer = self.run.clone();
        longer.script.push(line.action.clone());
        let requests = rest.iter().filter(|later| later.role == Role::Request);
        let requests = requests.map(|later| later.action.clone()).collect();
        let Some(mut stops) = consequences::of_last_commands(self.system, longer, requests)? else {
            // An earlier change has made the command impossible.
            return Ok(());
        };
        self.pin_answer(rest);
        self.run.script.push(line.action.clone());
        let is_reworded = |stop: &Action| {
            rest.iter().any(|later| later.replaces_stop && Some(later.at_us) == stop.at_us())
        };
        stops.retain(|stop| line.is_new || !is_reworded(stop));
        self.upcoming = stops;
        Ok(())
    }

    /// Keeps the answer to the last question at its stop, now that further stops are to follow.
    fn pin_answer(&mut self, rest: &[Line]) {
        let is_open = std::mem::take(&mut self.is_answer_open) || !self.upcoming.is_empty();
        let mut before_next_question =
            rest.iter().take_while(|line| line.action.question.is_empty());
        if is_open || before_next_question.any(|line| line.action.solution.reveals) {
            return;
        }
        let script = &mut self.run.script;
        let question = script.len().checked_sub(1).and_then(|last| last_question(script, last));
        if let Some(question) = question {
            pin_answers(&mut script[question..]);
        }
    }

    /// Completes the script, and gives the run the length and the verdict that go with it.
    fn finish(mut self) -> Result<SavedRun, OpenError> {
        self.run.script.append(&mut self.upcoming);
        let last_us = self.run.script.iter().filter_map(Action::at_us).max().unwrap_or(0);
        let mut run = SavedRun { until_us: self.run.until_us.max(last_us + 1), ..self.run };
        let mut replay = Replay::open(self.system, &run)?.until(Micros(run.until_us));
        while replay.step().is_some() {}
        run.expect = Some(match replay.run().violations().first() {
            Some(violation) => Expect::Violates(violation.invariant.name.to_owned()),
            None => Expect::Holds,
        });
        Ok(run)
    }
}

/// Whether an action is a fault or a request of the author.
fn is_own_command(action: &Action) -> bool {
    !action.command().is_empty() && action.authorship != Authorship::Generated
}
