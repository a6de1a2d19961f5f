//! Makes every stop of a slide an action of its own script, and takes stops out of a script.
//!
//! Invariant: neither changes a step of the run.

use std::collections::BTreeSet;

use playback::RecordedScenario;
use run_format::deck::{Content, Slide, StripLane, Table};
use run_format::solution::pin_answers;
use run_format::{Action, SavedRun, Solution, Trigger};
use scene::Window;
use system_api::ThumbnailView;
use view_model::{ActionStatus, Frame};

use super::{Stop, Walk, scripted_stops};
use crate::decks::{Runs, heading, seek_time};

const NOT_RECORDED: &str = "this run cannot be written as a script, so its stops are fixed";

/// The same slide with a run of its own, whose script has an action for every stop. A built-in
/// scenario is copied, and a suspended script is replaced by what has happened instead. The error is
/// a message for the user.
pub fn editable(slide: &Slide) -> Result<Slide, String> {
    let mut runs = Runs::as_written(slide)?.ok_or("a title card has no stops")?;
    let mut slide = slide.clone();
    (runs.first.title, runs.first.about) = heading(&slide);
    if runs.view == ThumbnailView::Cluster {
        slide.table = Some(Table::Logs);
    }
    if matches!(slide.content, Content::Scenario(_)) {
        std::iter::once(&mut runs.first)
            .chain(&mut runs.second)
            .for_each(|run| run.mark_generated(&[]));
    }
    if runs.has_suspension() {
        runs = with_same_stops(runs)?;
        // An outcome brings a strip with it, and a stop does not.
        slide.strip = slide.strip.or(Some(StripLane::Main));
    }
    if let Some(second) = &mut runs.second {
        // Its copy of a caption would still be shown when that of the first run has changed.
        let is_copy = |index: &usize| {
            let Action { caption, question, .. } = &second.script[*index];
            runs.first.script.iter().any(|it| it.caption == *caption && it.question == *question)
        };
        let copies = scripted_stops(&second.script).filter(is_copy).collect();
        silence(second, &copies);
    }
    slide.content = Content::Run(Box::new((runs.first, runs.second)));
    Ok(slide)
}

/// The same runs without a suspension, and with a scripted stop for each generated stop. Only talks of
/// 1.1 and files have one. Unlike [`super::record`], this adds no stops for their earlier faults.
fn with_same_stops(mut runs: Runs) -> Result<Runs, String> {
    let mut walk = Walk::open(&runs)?;
    let stops: Vec<Stop> = std::iter::from_fn(|| walk.next_stop()).collect();
    pin_answers(&mut runs.first.script);
    for question in stops.iter().filter_map(|it| it.index).filter(|it| walk.lacks_answer(*it)) {
        runs.first.script[question].solution = Solution::default();
    }
    let last_us = stops.last().map_or(0, |stop| stop.at_us + 1);
    let end_us = crate::links::end_us(&runs.first).max(last_us);
    let (mut first, end) = as_scenario(&runs.first, end_us)?;
    let second = runs.second.map(|run| as_scenario(&run, end_us)).transpose()?;
    // Going backwards keeps the indices of `end` valid.
    for stop in stops.iter().rev().filter(|stop| stop.index.is_none()) {
        let earlier = end.script.iter().take_while(|it| match it.state {
            ActionStatus::Done(at_us) => at_us <= stop.at_us,
            ActionStatus::Refused(_) => true,
            ActionStatus::Pending | ActionStatus::Waiting(_) | ActionStatus::Suspended => false,
        });
        first.script.insert(earlier.count(), stop.action.clone());
    }
    let recorded = Runs { first, second: second.map(|(run, _)| run), view: runs.view };
    let mut walk = Walk::open(&recorded)?;
    let captions = std::iter::from_fn(|| walk.next_stop()).map(|stop| stop.action.caption);
    let is_same = captions.eq(stops.into_iter().map(|stop| stop.action.caption));
    is_same.then_some(recorded).ok_or_else(|| NOT_RECORDED.to_owned())
}

/// A run as a scenario that ends at this time, and its frame there.
fn as_scenario(run: &SavedRun, end_us: u64) -> Result<(SavedRun, Frame), String> {
    let play = |run: &SavedRun| {
        let mut simulation = crate::open(run)?;
        seek_time(&mut simulation, end_us);
        Ok::<_, String>(simulation)
    };
    let original = play(run)?;
    let scenario = RecordedScenario::of(original.timeline()).map_err(|_| NOT_RECORDED)?.run;
    let end = play(&scenario)?.frame(Window::default());
    let is_same = end.position.digest == original.position().digest && !original.is_held();
    is_same.then_some((scenario, end)).ok_or_else(|| NOT_RECORDED.to_owned())
}

/// The indices of these stops and of those that make no sense without them: the bare answer
/// to a question, a task and its goal, and all that follows a task.
pub fn with_dependants(script: &[Action], dropped: &BTreeSet<usize>) -> BTreeSet<usize> {
    let mut all = dropped.clone();
    for question in scripted_stops(script).filter(|index| !script[*index].question.is_empty()) {
        let later = || scripted_stops(script).filter(move |index| question < *index);
        if script[question].is_task() {
            if all.contains(&question) || later().next().is_some_and(|goal| all.contains(&goal)) {
                all.extend(later().chain([question]));
            }
        } else if all.contains(&question) {
            let answers = later().take_while(|index| script[*index].question.is_empty());
            all.extend(answers.filter(|index| {
                script[*index].solution.reveals && script[*index].caption.is_empty()
            }));
        }
    }
    all
}

/// Takes the stops with these indices out of a script, [with their dependants](with_dependants).
/// Their commands stay.
pub fn drop_stops(run: &mut SavedRun, dropped: &BTreeSet<usize>) {
    let dropped = with_dependants(&run.script, dropped);
    let script = &mut run.script;
    let questions: Vec<usize> =
        dropped.iter().copied().filter(|index| !script[*index].question.is_empty()).collect();
    if !questions.is_empty() {
        pin_answers(script);
    }
    for question in &questions {
        let later = script[question + 1..].iter_mut().take_while(|it| it.question.is_empty());
        for answer in later.filter(|it| it.solution.reveals) {
            answer.solution.reveals = false;
            answer.scripted_stop = true;
        }
    }
    if let Some(&task) = questions.iter().find(|index| script[**index].is_task()) {
        // Nobody is asked to reach the goal any more, so whatever waits for it would wait forever.
        // The commands before the goal stay: they are part of the run without a solution too.
        let goal = scripted_stops(script).find(|index| task < *index).unwrap_or(script.len());
        let last_command = (task..goal).rfind(|index| !script[*index].statement.is_empty());
        let rest = &mut script[last_command.unwrap_or(task) + 1..];
        for action in rest.iter_mut().filter(|it| matches!(it.trigger, Trigger::When(_))) {
            *action = Action::new(action.trigger.clone(), "", "");
        }
    }
    silence(run, &dropped);
}

/// Takes the pause and the text from the actions with these indices, and removes those that are then
/// of no use.
fn silence(run: &mut SavedRun, indices: &BTreeSet<usize>) {
    let script = &mut run.script;
    for &index in indices {
        let Action { trigger, statement, question, presentation, .. } = &script[index];
        let mut silent = Action::new(trigger.clone(), statement, "");
        silent.authorship = script[index].authorship;
        silent.presentation.hide = presentation.hide.clone().filter(|_| question.is_empty());
        script[index] = silent;
    }
    while let Some(index) = script.iter().rposition(crate::decks::is_blank) {
        if script[index + 1..].iter().any(|it| matches!(it.trigger, Trigger::When(_))) {
            // A condition waits for the actions above it, so this one stays. It needs some content,
            // and repeats what is hidden.
            let mut earlier = script[..index].iter().rev().filter(|it| it.question.is_empty());
            let hidden = earlier.find_map(|it| it.presentation.hide.clone());
            let hidden = hidden.or_else(|| run.presentation.hide.clone());
            script[index].presentation.hide = Some(hidden.unwrap_or_default());
        } else {
            script.remove(index);
        }
    }
}
