//! The help with a challenge: its hints, then the next move from where the reader is, and its answer.

use catalog::challenges::{Advice, Purpose, SearchProgress};
use playback::OpensAt;
use yew::{Callback, Html, html};

use super::Whiteboard;
use super::challenge::{self, Challenge};
use crate::features::deck::progress;
use crate::ports::storage::Store;
use crate::ui::author_text::isolated;
use crate::ui::effect::{Effect, Effects};
use crate::ui::intent::{ChallengeIntent, Intent, WhiteboardIntent};
use crate::workspace::Workspace;

/// What the reader has asked for in the open challenge.
#[derive(Default)]
pub(super) struct Help {
    /// The title of the run and its task, which tell when another challenge has opened.
    subject: (String, String),
    /// Its hints. An author may make the same challenge again with others.
    hints: Vec<String>,
    hints_shown: usize,
    is_open: bool,
    pub(super) shows_answer: bool,
    /// Whether the last refresh found it unsolved. A win that came with a link is not the reader's.
    was_unsolved: bool,
    /// The ids of the levels that the reader has won.
    pub(super) wins: Vec<String>,
}

impl Help {
    /// The label and the input of the button that helps, if any help is left.
    pub(super) fn next_offer(
        &self,
        challenge: &Challenge<'_>,
    ) -> Option<(&'static str, ChallengeIntent)> {
        let solution = &challenge.task.solution;
        if challenge.is_over() {
            None
        } else if !self.is_open && !solution.hints.is_empty() {
            Some(("Hint", ChallengeIntent::Hint))
        } else if self.hints_shown < solution.hints.len() {
            Some(("Next hint", ChallengeIntent::Hint))
        } else if !solution.commands.is_empty() {
            // A class whose teacher has kept the solution back gets no search either.
            Some(("Show a move", ChallengeIntent::Hint))
        } else if !solution.answer.is_empty() && !self.shows_answer {
            Some(("Give up", ChallengeIntent::ShowAnswer))
        } else {
            None
        }
    }
}

impl Whiteboard {
    /// Forgets the help with an earlier challenge, and records a win.
    pub(crate) fn follow_challenge(
        &mut self,
        workspace: &Workspace,
        store: &impl Store,
        fx: &mut Effects,
    ) {
        let Some(challenge) = Challenge::of(workspace) else {
            return self.help.was_unsolved = false;
        };
        let pane = workspace.pane();
        let (title, task) = (&pane.run.saved.title, &challenge.task.question);
        let hints = &challenge.task.solution.hints;
        let is_same_task = (&self.help.subject.0, &self.help.subject.1) == (title, task);
        if !is_same_task || self.help.hints != *hints {
            let subject = (title.clone(), task.clone());
            let wins = progress::wins(store);
            self.help = Help { subject, hints: hints.clone(), wins, ..Help::default() };
            self.search = None;
            // A challenge begins with a node. An embed leaves the focus to its host.
            if !workspace.environment.is_embedded() {
                fx.push(Effect::FocusAfterRender("stage"));
            }
        }
        if challenge.is_solved && self.help.was_unsolved {
            if let Some(level) = challenge.level() {
                progress::record_win(store, level, challenge.moves_made());
                self.help.wins = progress::wins(store);
            }
            // The dock has no buttons any more.
            fx.push(Effect::FocusAfterRender("do-continue"));
        }
        self.help.was_unsolved = !challenge.is_solved
            && challenge.moves_made() == pane.run.simulation.interventions().len();
    }

    pub(super) fn handle_challenge(
        &mut self,
        intent: ChallengeIntent,
        workspace: &mut Workspace,
        fx: &mut Effects,
    ) {
        self.draft = None;
        workspace.session.finish_move(fx);
        match intent {
            ChallengeIntent::Hint => self.show_hint(workspace, fx),
            ChallengeIntent::CloseHelp => {
                (self.help.is_open, self.help.shows_answer, self.search) = (false, false, None);
                fx.push(Effect::FocusAfterRender("do-hint"));
            }
            ChallengeIntent::FollowAdvice => {
                let Some(Advice { kept, commands }) =
                    self.search.take().and_then(|search| search.advice)
                else {
                    return;
                };
                let simulation = &workspace.pane().run.simulation;
                if kept == simulation.interventions_made() {
                    workspace.session.inject(&commands[0], fx);
                } else {
                    // Undoing a move may bring back those that it has replaced, so no count is known.
                    let version = |page: &Workspace| page.pane().run.simulation.position().version;
                    while kept < workspace.pane().run.simulation.timeline().intervention_count() {
                        let before = version(workspace);
                        workspace.undo(fx);
                        if version(workspace) == before {
                            break;
                        }
                    }
                }
                fx.push(Effect::FocusAfterRender("do-hint"));
            }
            ChallengeIntent::ShowAnswer => {
                self.help.shows_answer = true;
                fx.push(Effect::FocusAfterRender("do-continue"));
            }
            ChallengeIntent::StartOver => challenge::start_over(workspace, fx),
            ChallengeIntent::WithRule => challenge::play_with_rule(workspace, fx),
        }
    }

    fn show_hint(&mut self, workspace: &Workspace, fx: &mut Effects) {
        let Some(challenge) = Challenge::of(workspace) else { return };
        let was_closed = !std::mem::replace(&mut self.help.is_open, true);
        if was_closed && 0 < self.help.hints_shown {
            return;
        }
        if self.help.hints_shown < self.help.hints.len() {
            self.help.hints_shown += 1;
            return;
        }
        let mut run = workspace.pane().run.simulation.save(OpensAt::Start);
        run.interventions.truncate(challenge.moves_made());
        run.digests.clear();
        self.start_search(&run, Purpose::Hint, fx);
    }

    pub(super) fn help_box(&self, challenge: &Challenge<'_>, intent: &Callback<Intent>) -> Html {
        let send =
            |sent| intent.reform(move |_| Intent::Whiteboard(WhiteboardIntent::Challenge(sent)));
        let solution = &challenge.task.solution;
        let is_over = challenge.is_over();
        let board = challenge.workspace.pane().run.simulation.whiteboard();
        let on_the_way = board.violated().pop().filter(|_| !is_over);
        let shows_answer =
            (self.help.shows_answer || challenge.has_rule) && !solution.answer.is_empty();
        // Only the newest help is shown, so that the list of moves keeps its room.
        let (title, content) = match (&self.search, self.help.hints_shown) {
            _ if shows_answer => {
                ("Why".to_owned(), html! { <p>{ isolated(&solution.answer) }</p> })
            }
            _ if is_over || !self.help.is_open => (String::new(), Html::default()),
            (Some(search), _) => (
                "The next move".to_owned(),
                advice(search, challenge, send(ChallengeIntent::FollowAdvice)),
            ),
            (None, 0) => (String::new(), Html::default()),
            (None, shown) => (
                format!("Hint {shown} of {}", self.help.hints.len()),
                html! { <p>{ isolated(&self.help.hints[shown - 1]) }</p> },
            ),
        };
        html! {
            <div class="challenge-help" role="status">
                if let Some(invariant) = on_the_way {
                    <p id="on-the-way">
                        { format!("On the way: “{invariant}” is violated. That is not the goal yet.") }
                    </p>
                }
                if !title.is_empty() {
                    <section id="help">
                        <h3>{ title }</h3>
                        if !challenge.has_rule {
                            <button
                                type="button"
                                id="close-help"
                                class="button quiet small"
                                aria-label="Close"
                                onclick={send(ChallengeIntent::CloseHelp)}
                            >
                                { "✕" }
                            </button>
                        }
                        { content }
                    </section>
                }
            </div>
        }
    }
}

fn advice(
    search: &SearchProgress,
    challenge: &Challenge<'_>,
    onclick: Callback<yew::MouseEvent>,
) -> Html {
    let Some(Advice { kept, commands }) = &search.advice else {
        let text = if search.is_finished {
            search.failure()
        } else {
            super::author::progress_text(search)
        };
        return html! { <p>{ text }</p> };
    };
    let board = challenge.workspace.pane().run.simulation.whiteboard();
    let (text, label) = match challenge.moves_made().saturating_sub(*kept) {
        0 => (board.describe(&commands[0]).to_string(), "Make this move".to_owned()),
        1 => (
            "No way was found from here, but there is one without your last move.".to_owned(),
            "Undo it".to_owned(),
        ),
        count => (
            format!(
                "No way was found from here, but there is one without your last {count} moves."
            ),
            format!("Undo {count} moves"),
        ),
    };
    html! {
        <>
            <p>{ text }</p>
            <button type="button" id="follow-advice" class="button small" {onclick}>
                { label }
            </button>
        </>
    }
}

#[cfg(test)]
mod tests {
    use playback::OpensAt;
    use run_format::file;

    use super::*;
    use crate::test_support::{MemoryStore, workspace};

    #[test]
    fn same_challenge_with_fewer_hints_starts_afresh() {
        let fx = &mut Effects::default();
        let mut page = workspace("#deck=challenges&slide=second-vote");
        let mut run = page.pane().run.save(OpensAt::Start);
        let mut board = Whiteboard::default();
        for hints in [&["One", "Two"][..], &["One"]] {
            let task = run.script.iter_mut().find(|action| action.is_task()).unwrap();
            task.solution.hints = hints.iter().map(ToString::to_string).collect();
            page.open_text(&file::write(&run), fx);
            page.session.seek(playback::Seek::NextStop, fx);
            page.session.finish_seek(fx);
            page.refresh(fx);
            board.follow_challenge(&page, &MemoryStore::default(), fx);
            assert_eq!((board.help.hints_shown, board.help.is_open), (0, false));

            for _ in hints {
                board.handle_challenge(ChallengeIntent::Hint, &mut page, fx);
            }
            assert_eq!(board.help.hints_shown, hints.len());
        }
    }
}
