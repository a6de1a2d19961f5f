//! A task on the whiteboard: how far the reader is, and the two ways to play it again.

mod panel;

use catalog::challenges::{self, levels};
use catalog::decks::{CHALLENGES, Moment};
use playback::OpensAt;
use run_format::{Action, SavedRun};
use view_model::TaskState;

use crate::features::deck::{Cursor, OpenDeck};
use crate::ui::effect::{Effect, Effects};
use crate::workspace::Workspace;

/// The task at the playhead, if that is on the whiteboard.
pub(crate) struct Challenge<'a> {
    pub(super) workspace: &'a Workspace,
    pub(super) task: &'a Action,
    /// The stop that only a solution reaches.
    goal: &'a Action,
    pub(super) is_solved: bool,
    /// Whether the missing rule has been put back.
    pub(super) has_rule: bool,
}

impl<'a> Challenge<'a> {
    pub(crate) fn of(workspace: &'a Workspace) -> Option<Self> {
        let run = &workspace.pane().run;
        let script = run.simulation.script();
        // The author of a slide needs the buttons that edit it.
        let task = script
            .task()
            .filter(|_| workspace.takes_moves() && workspace.edited_slide.is_none())?;
        Some(Self {
            workspace,
            task: &script.actions()[task.action],
            goal: &script.actions()[task.goal],
            is_solved: task.state == TaskState::Solved,
            has_rule: catalog::removed_bug(run.system, &run.saved).is_some(),
        })
    }

    pub(super) fn moves_made(&self) -> usize {
        self.workspace.pane().run.simulation.interventions_made()
    }

    /// Whether there is nothing left to win.
    pub(super) const fn is_over(&self) -> bool {
        self.is_solved || self.has_rule
    }

    /// Whether the reader's moves have been played with the rule, to their end.
    fn is_rescued(&self) -> bool {
        let simulation = &self.workspace.pane().run.simulation;
        let is_at_end = simulation.whiteboard().open_move_us().is_none()
            && self.moves_made() == simulation.interventions().len();
        self.has_rule && is_at_end && !self.is_solved
    }

    /// Whether this is the first level before its first move.
    pub(super) fn is_very_first(&self) -> bool {
        let first = levels::CHAPTERS[0].levels[0].id;
        let is_on_first = self.workspace.deck.as_ref().is_some_and(|deck| deck.slide_id() == first);
        is_on_first && self.moves_made() == 0 && !self.has_rule && self.level().is_some()
    }

    /// The id of its slide, if it is a built-in level with the settings of its author.
    pub(super) fn level(&self) -> Option<&'a str> {
        let deck = self.workspace.deck.as_ref().filter(|deck| deck.is(CHALLENGES))?;
        let own = run_format::normalize::run(&deck.own_runs()?.first);
        let shown = run_format::normalize::run(&self.workspace.pane().run.saved);
        (own.config == shown.config).then(|| deck.slide_id())
    }
}

pub(super) fn start_over(workspace: &mut Workspace, fx: &mut Effects) {
    let Workspace { deck, session, view, .. } = workspace;
    let stop = task_stop(&session.runs.active.run.simulation);
    if let Some(deck) = deck {
        return deck.show(Cursor { slide: deck.index, scripted_stop: stop }, session, view, fx);
    }
    let start = challenges::from_start(&workspace.pane().run.simulation.save(OpensAt::Start));
    reopen_at_task(start, workspace, fx);
}

pub(super) fn play_with_rule(workspace: &mut Workspace, fx: &mut Effects) {
    let Some(replay) = fx.report(challenges::with_rule(&workspace.pane().run.simulation)) else {
        return;
    };
    reopen_at_task(replay.run, workspace, fx);
    workspace.session.play();
    if let Some(refusal) = replay.refusal {
        fx.notify(refusal);
    }
    fx.push(Effect::FocusAfterRender("do-continue"));
}

fn reopen_at_task(run: SavedRun, workspace: &mut Workspace, fx: &mut Effects) {
    let stop = task_stop(&workspace.pane().run.simulation);
    if workspace.reopen(run, fx) {
        OpenDeck::seek(Moment::ScriptedStop(stop), &mut workspace.session, fx);
    }
}

/// The number of the stop that sets the task at the playhead.
fn task_stop(simulation: &playback::Simulation) -> usize {
    let script = simulation.script();
    let up_to_task = script.task().map_or(&[][..], |task| &script.actions()[..=task.action]);
    up_to_task.iter().filter(|action| action.is_stop()).count()
}
