//! The frame of a task on the whiteboard: its goal and the missing rule above the picture, and its
//! buttons below.

use catalog::challenges;
use catalog::decks::{CHALLENGES, Moment};
use playback::OpensAt;
use run_format::{Action, SavedRun, Trigger};
use view_model::{Sentence, TaskState};
use yew::{Callback, Html, classes, html};

use super::Whiteboard;
use crate::features::caption::why_button;
use crate::features::deck::{Cursor, OpenDeck};
use crate::features::playground::setup::mode_switch;
use crate::features::rules::banner;
use crate::ui::author_text::{dir, isolated};
use crate::ui::effect::{Effect, Effects};
use crate::ui::intent::{
    ChallengeIntent, DialogAction, FaultAction, Intent, LearnAction, RunAction, WhiteboardIntent,
};
use crate::ui::spotlight;
use crate::ui::widgets::on_action;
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

    /// The fewest moves that are known to win, if the task has a solution.
    pub(super) fn best(&self) -> Option<usize> {
        Some(self.task.solution.commands.len())
            .filter(|best| 0 < *best)
            .map(|best| best.min(self.moves_made()))
    }

    /// The id of its slide, if it is a built-in level with the settings of its author.
    pub(super) fn level(&self) -> Option<&'a str> {
        let deck = self.workspace.deck.as_ref().filter(|deck| deck.is(CHALLENGES))?;
        let own = run_format::normalize::run(&deck.own_runs()?.first);
        let shown = run_format::normalize::run(&self.workspace.pane().run.saved);
        (own.config == shown.config).then(|| deck.slide_id())
    }

    /// What has happened, as the simulation tells it, if the goal is a violation.
    fn evidence(&self) -> Option<&'a Sentence> {
        let board = self.workspace.pane().run.simulation.whiteboard();
        let mut violated = board.violated().into_iter();
        board.evidence(
            violated
                .find(|name| self.goal.trigger == Trigger::When(Trigger::violation_of(name)))?,
        )
    }
}

impl Whiteboard {
    pub(crate) fn heading(&self, challenge: &Challenge<'_>, intent: &Callback<Intent>) -> Html {
        let pane = challenge.workspace.pane();
        let goal = challenge.task.question.trim_start_matches(Action::TASK_PREFIX);
        let count = challenge.moves_made();
        let simulation = &pane.run.simulation;
        let is_at_end = simulation.whiteboard().open_move_us().is_none()
            && count == simulation.interventions().len();
        let is_saved = challenge.has_rule && is_at_end && !challenge.is_solved;
        let title = if challenge.is_solved {
            let verdict =
                format!("✓ Solved in {count} {}. ", if count == 1 { "move" } else { "moves" });
            html! { <><b>{ verdict }</b>{ isolated(&challenge.goal.caption) }</> }
        } else if is_saved {
            let verdict = "With the rule, it goes differently. ";
            html! { <><b>{ verdict }</b>{ "Go on, if you like." }</> }
        } else if challenge.has_rule {
            "The same moves, with the rule.".into()
        } else {
            isolated(goal)
        };
        let rule = if challenge.has_rule {
            banner::restored(&self.help.restored_lines)
        } else if simulation.script().hides_bug() {
            Html::default()
        } else {
            banner::view(pane.run.changed_lines())
        };
        html! {
            <section
                class={classes!("challenge", (challenge.is_solved || is_saved).then_some("is-won"))}
            >
                <h2 id="challenge-goal" dir={dir(goal)}>{ title }</h2>
                <p id="challenge-news">{ self.news(challenge, intent) }</p>
                { rule }
            </section>
        }
    }

    /// The second line: who is to hear a move, what was lost, the last move, or how things stand.
    fn news(&self, challenge: &Challenge<'_>, intent: &Callback<Intent>) -> Html {
        let pane = challenge.workspace.pane();
        let told = |sentence: &Sentence| spotlight::sentence(sentence, &pane.data.frame.scene);
        if let Some(question) = self.question(pane) {
            return told(&question);
        }
        let step = pane.position().step;
        let Some(last) = self.moves.iter().rfind(|made| made.first_step <= step) else {
            return isolated(&pane.run.saved.about);
        };
        let why = why_button(intent);
        match challenge.evidence().filter(|_| challenge.is_solved) {
            Some(evidence) => html! { <>{ told(&evidence.clone().finished()) }{ " " }{ why }</> },
            None => html! {
                <>
                    { told(&last.summary) }
                    { " " }
                    <span class="refusals">{ told(&last.detail) }</span>
                    { " " }
                    { why }
                </>
            },
        }
    }

    /// `last` is what stands for the header.
    pub(crate) fn challenge_bar(
        &self,
        challenge: &Challenge<'_>,
        last: Html,
        intent: &Callback<Intent>,
    ) -> Html {
        let workspace = challenge.workspace;
        let button = |id: &'static str, label: &'static str, class: &'static str, onclick| {
            html! {
                <button type="button" {id} class={classes!("button", class)} {onclick}>
                    { label }
                </button>
            }
        };
        let own =
            |sent| intent.reform(move |_| Intent::Whiteboard(WhiteboardIntent::Challenge(sent)));
        let is_over = challenge.is_solved || challenge.has_rule || self.help.shows_answer;
        let (next, class) = if is_over { ("Next challenge", "primary") } else { ("Skip", "quiet") };
        let with_rule = own(ChallengeIntent::WithRule);
        let share = on_action(DialogAction::Share, intent);
        let way_on = workspace.deck.as_ref().and_then(|deck| {
            match (deck.has_next_slide(), deck.is(CHALLENGES)) {
                (true, true) => Some((next, on_action(RunAction::NextSlide, intent))),
                (true, false) => Some(("Next slide", on_action(RunAction::NextSlide, intent))),
                (false, true) => {
                    Some(("All challenges", on_action(LearnAction::Challenges, intent)))
                }
                (false, false) => None,
            }
        });
        let has_bug = workspace.pane().data.frame.bug.is_some();
        html! {
            <footer class="playground-bar is-whiteboard challenge-bar">
                if challenge.is_solved {
                    if has_bug {
                        { button("with-my-moves", "My moves, with the rule", "", with_rule) }
                    }
                    { button("share-win", "Share", "wide-only", share) }
                } else {
                    if challenge.task.solution.lists("live") {
                        { mode_switch(workspace.pane(), intent) }
                    }
                    { button("do-undo", "Undo", "", on_action(FaultAction::Undo, intent)) }
                }
                { button("start-over", "Start over", "", own(ChallengeIntent::StartOver)) }
                if let Some((label, sent)) = self.help.next_offer(challenge) {
                    { button("do-hint", label, "", own(sent)) }
                }
                <span class="gap" />
                { last }
                if let Some((label, onclick)) = way_on {
                    { button("do-continue", label, class, onclick) }
                }
            </footer>
        }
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
