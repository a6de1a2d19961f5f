//! Finds where the run of a slide has changed, and what stays of its script after that.

use protocol::Micros;
use run_format::solution::reveal_point;
use run_format::{Action, Authorship, Intervention, SavedRun, Solution, Trigger};
use scene::Order;
use system_api::SystemRef;
use verify::ActionState;

use super::is_own_command;
use crate::input::error::OpenError;
use crate::observe::replay::Replay;

/// A run, cut where it has changed.
pub(super) struct Cut {
    /// The run up to there.
    pub(super) earlier: SavedRun,
    /// What follows, without the generated stops, in order of time.
    pub(super) lines: Vec<Line>,
    /// Whether a question before the cut had its answer after it.
    pub(super) is_answer_open: bool,
}

/// An action after the cut.
pub(super) struct Line {
    pub(super) action: Action,
    /// Its time. `u64::MAX` if its condition never holds, as for the goal of a task.
    pub(super) at_us: u64,
    pub(super) role: Role,
    /// Whether it is a command that the author has just entered.
    pub(super) is_new: bool,
    /// Whether it is a generated stop that the author has reworded.
    pub(super) replaces_stop: bool,
}

/// What a line is to the stops around it.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Role {
    /// A command of the author, which gets stops.
    Narrated,
    /// One that had none, or whose stop the next command of the same instant shares.
    Silent,
    /// A request of a lesson's client.
    Request,
    /// A caption or a question of the author.
    Words,
}

impl Cut {
    /// None if the change leaves every stop true.
    pub(super) fn find(
        system: SystemRef,
        run: &SavedRun,
        before: Option<&SavedRun>,
    ) -> Result<Option<Self>, OpenError> {
        let stale = before.and_then(|before| first_stale(run, before));
        if stale.is_none() && !has_new_suspension(run, before) {
            return Ok(None);
        }
        let at_cut = play_to_cut(system, run, stale)?;
        if at_cut.run().is_held() {
            return Ok(None);
        }
        let is_earlier: Vec<bool> =
            (0..run.script.len()).map(|index| has_happened(run, &at_cut, index, stale)).collect();
        let (mut earlier, entered) = up_to_cut(run, &is_earlier);
        let mut lines = later_lines(system, run, before, &at_cut, &is_earlier, &earlier)?;
        insert_commands(&mut lines, &entered, run, before, &earlier);

        // A new slide has no words that were written for another run.
        let first_changed = match before {
            Some(_) if stale.is_some() => Some(0),
            Some(_) => lines.iter().position(|line| line.is_new),
            None => None,
        };
        for line in lines.iter_mut().skip(first_changed.unwrap_or(usize::MAX)) {
            if line.action.is_stop() {
                line.action.authorship = Authorship::Unchecked;
            }
        }
        let is_answer_open = reopen_answer(run, &is_earlier, &mut earlier, before);
        Ok(Some(Self { earlier, lines, is_answer_open }))
    }
}

/// Whether the run has interventions since a suspension that the slide did not have.
fn has_new_suspension(run: &SavedRun, before: Option<&SavedRun>) -> bool {
    run.suspension.is_some()
        && before.is_none_or(|before| {
            before.suspension.is_none() || before.interventions != run.interventions
        })
}

/// The index of the first action whose generated stops a change of the cluster or of the script's
/// commands has made false.
fn first_stale(run: &SavedRun, before: &SavedRun) -> Option<usize> {
    let (new, old) = (own_commands(run), own_commands(before));
    let is_same = |(new, old): &(&usize, &usize)| {
        let (new, old) = (&run.script[**new], &before.script[**old]);
        (&new.trigger, &new.statement) == (&old.trigger, &old.statement)
    };
    let unchanged = new.iter().zip(&old).take_while(is_same).count();
    let first = if is_same_cluster(run, before) {
        *new.get(unchanged).into_iter().chain(old.get(unchanged)).min()?
    } else {
        *new.iter().find(|index| run.script[**index].at_us().is_some())?
    };
    let rest = run.script.get(first..)?;
    (rest.first()?.at_us().is_some() && rest.iter().any(is_generated_stop)).then_some(first)
}

/// Whether two runs have the same nodes, network and seed.
pub(super) fn is_same_cluster(run: &SavedRun, before: &SavedRun) -> bool {
    (&run.system, &run.config, run.setup(), run.clock)
        == (&before.system, &before.config, before.setup(), before.clock)
}

fn own_commands(run: &SavedRun) -> Vec<usize> {
    (0..run.script.len()).filter(|index| is_own_command(&run.script[*index])).collect()
}

fn is_generated_stop(action: &Action) -> bool {
    action.is_generated() && action.is_stop()
}

/// Plays a run up to its suspension, or to the time of the stale action if that comes first.
fn play_to_cut(
    system: SystemRef,
    run: &SavedRun,
    stale: Option<usize>,
) -> Result<Replay, OpenError> {
    let stale_us = stale.and_then(|index| run.script[index].at_us());
    let suspension_us = run.suspension.as_ref().map(|suspension| suspension.at_us);
    let cut_us = stale_us.into_iter().chain(suspension_us).min().expect("the run has changed");
    let mut replay = Replay::open(system, run)?.until(Micros(cut_us));
    while !replay.run().is_suspended() && replay.step().is_some() {}
    Ok(replay)
}

/// Whether an action comes before the cut.
fn has_happened(run: &SavedRun, at_cut: &Replay, index: usize, stale: Option<usize>) -> bool {
    let action = &run.script[index];
    // The stops of a command that was moved to a later time come before that time.
    let is_stale = stale.is_some_and(|stale| {
        stale <= index && (is_generated_stop(action) || run.script[stale].at_us() == action.at_us())
    });
    let state = &at_cut.run().actions()[index];
    matches!(state, ActionState::Done(_) | ActionState::Refused(_))
        && at_cut.run().rescheduled(index).is_none()
        && !is_stale
}

/// The run before the cut, and the interventions since its suspension.
fn up_to_cut(run: &SavedRun, is_earlier: &[bool]) -> (SavedRun, Vec<Intervention>) {
    let is_entered = |intervention: &Intervention| {
        run.suspension.as_ref().is_some_and(|suspension| suspension.precedes(intervention))
    };
    let (entered, interventions) = run.interventions.iter().cloned().partition(is_entered);
    let actions = run.script.iter().zip(is_earlier).filter(|(_, is_earlier)| **is_earlier);
    let earlier = SavedRun {
        script: actions.map(|(action, _)| action.clone()).collect(),
        interventions,
        suspension: None,
        digests: Vec::new(),
        position: None,
        ..run.clone()
    };
    (earlier, entered)
}

/// The actions after the cut that stay, each with a time: a condition may never hold any more.
fn later_lines(
    system: SystemRef,
    run: &SavedRun,
    before: Option<&SavedRun>,
    at_cut: &Replay,
    is_earlier: &[bool],
    earlier: &SavedRun,
) -> Result<Vec<Line>, OpenError> {
    let as_scripted = SavedRun { script: run.script.clone(), ..earlier.clone() };
    let states = scripted_states(system, &as_scripted)?;
    let mut lines = Vec::new();
    for (index, action) in run.script.iter().enumerate().filter(|(index, _)| !is_earlier[*index]) {
        let is_suspended = at_cut.run().actions()[index] == ActionState::Suspended;
        // A suspension keeps no condition, but a task is nothing without its goal.
        let is_goal = lines.last().is_some_and(|line: &Line| line.action.is_task());
        if is_suspended && !is_goal && was_left_out(action, before) {
            continue;
        }
        let mut action = if action.is_generated() { without_words(action) } else { action.clone() };
        if let (Trigger::When(_), ActionState::Done(at)) = (&action.trigger, &states[index]) {
            // It followed the step in which its condition came to hold.
            action.trigger = Trigger::At(Trigger::after_instant_us(at.0));
        }
        let Some(role) = role_of(&run.script, index, at_cut, action.at_us()) else { continue };
        // The stop that opens a slide has the time of the first command, but tells nothing of it.
        let last_command = run.script[..index].iter().rposition(is_own_command).unwrap_or(0);
        let has_generated_twin = |action: &Action| {
            run.script[last_command..]
                .iter()
                .any(|other| is_generated_stop(other) && other.trigger == action.trigger)
        };
        lines.push(Line {
            at_us: action.at_us().unwrap_or(u64::MAX),
            role,
            is_new: false,
            replaces_stop: action.scripted_stop
                && !action.caption.is_empty()
                && !has_generated_twin(&action),
            action,
        });
    }
    lines.order_by_key(|line| line.at_us);
    Ok(lines)
}

/// The role of the action with this index, which now has this time. None if it does not stay.
fn role_of(script: &[Action], index: usize, at_cut: &Replay, at_us: Option<u64>) -> Option<Role> {
    let action = &script[index];
    if action.is_generated() {
        // Generated stops are written again. A lesson's clients still send what has a time.
        let is_request = at_cut.run().rescheduled(index).is_some()
            || at_cut.run().is_request(at_cut.script(), index) == Some(true);
        return (is_request && at_us.is_some()).then_some(Role::Request);
    }
    if action.command().is_empty() {
        return Some(Role::Words);
    }
    // A command whose condition never holds has no consequences to tell.
    if at_us.is_some() && has_generated_stops(script, index) {
        return Some(Role::Narrated);
    }
    Some(Role::Silent)
}

/// What becomes of each action of a run. It is only played if a condition needs that.
fn scripted_states(system: SystemRef, run: &SavedRun) -> Result<Vec<ActionState>, OpenError> {
    let mut replay = Replay::open(system, run)?.until(Micros(run.length_us()));
    let has_open_condition = |replay: &Replay| {
        let mut actions = run.script.iter().zip(replay.run().actions());
        actions.any(|(action, state)| action.at_us().is_none() && state.is_open())
    };
    while has_open_condition(&replay) && replay.step().is_some() {}
    Ok(replay.run().actions().to_vec())
}

/// Whether a suspended action was missing already from the run that the author has seen.
fn was_left_out(action: &Action, before: Option<&SavedRun>) -> bool {
    let Some(before) = before else { return true };
    before.suspension.as_ref().is_some_and(|suspension| {
        action.at_us().is_none_or(|at_us| !suspension.kept_us.contains(&at_us))
    })
}

fn without_words(action: &Action) -> Action {
    let bare = Action::new(action.trigger.clone(), &action.statement, "");
    Action { authorship: action.authorship, ..bare }
}

/// Whether a generated stop follows a command, before the author's next one.
fn has_generated_stops(script: &[Action], command: usize) -> bool {
    let mut later = script[command + 1..].iter().take_while(|action| !is_own_command(action));
    later.any(is_generated_stop)
}

/// Makes each intervention a line, in the order in which the author has seen them happen.
fn insert_commands(
    lines: &mut Vec<Line>,
    entered: &[Intervention],
    run: &SavedRun,
    before: Option<&SavedRun>,
    earlier: &SavedRun,
) {
    let suspension_us = run.suspension.as_ref().map(|suspension| suspension.at_us);
    for instant in entered.chunk_by(|one, next| one.at_us == next.at_us) {
        let entered_us = instant[0].at_us;
        let scripted = earlier
            .script
            .iter()
            .filter(|action| action.at_us() == Some(entered_us) && !action.command().is_empty());
        // Only the script's own commands can precede a timed action within its instant.
        let is_late = scripted.count() < instant[0].nth as usize;
        let at_us = if is_late { Trigger::after_instant_us(entered_us) } else { entered_us };
        // The suspension has told which actions of its instant the author had seen.
        let first = if suspension_us == Some(entered_us) {
            lines.partition_point(|line| line.at_us < entered_us)
        } else {
            lines.partition_point(|line| line.at_us <= entered_us)
        };
        // Unseen stops of that instant stay after a command that has had to wait.
        for line in lines[first..].iter_mut().take_while(|line| line.at_us < at_us) {
            line.at_us = at_us;
            line.action.trigger = Trigger::At(at_us);
        }
        let commands = instant.iter().enumerate().map(|(index, intervention)| Line {
            action: Action::new(Trigger::At(at_us), &intervention.command, ""),
            at_us,
            role: if index + 1 == instant.len() { Role::Narrated } else { Role::Silent },
            is_new: before.is_none_or(|before| !before.interventions.contains(intervention)),
            replaces_stop: false,
        });
        lines.splice(first..first, commands);
    }
}

/// Deals with the last question before the cut if its answer came after it, and returns whether it
/// did. That answer is about the run as it was.
fn reopen_answer(
    run: &SavedRun,
    is_earlier: &[bool],
    earlier: &mut SavedRun,
    before: Option<&SavedRun>,
) -> bool {
    let is_asked = |index: &usize| is_earlier[*index] && !run.script[*index].question.is_empty();
    let answer = (0..run.script.len()).rfind(is_asked).and_then(|at| reveal_point(&run.script, at));
    if answer.is_none_or(|answer| is_earlier[answer]) {
        return false;
    }
    let question = earlier.script.iter_mut().rfind(|action| !action.question.is_empty());
    let question = question.expect("the question comes before the cut");
    if question.is_generated() {
        question.solution = Solution::default();
    } else if before.is_some() {
        question.authorship = Authorship::Unchecked;
    }
    true
}
