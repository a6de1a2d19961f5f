//! The whiteboard: the user selects a node, chooses what it does, ticks who hears it, and sends.
//!
//! This file has the move that is being composed. A finished move is a command like any other, so
//! Undo, links and slides need nothing from here.

mod author;
pub(crate) mod challenge;
mod faults;
mod help;
pub(crate) mod lists;
pub(crate) mod overlay;
pub(crate) mod row;
#[cfg(test)]
mod tests;

use catalog::challenges::{Purpose, SearchProgress, SearchRequest};
use catalog::job::{JobProgress, Request};
use playback::{ListedMove, Seek};
use run_format::SavedRun;
use scene::ActorId;
use system_api::whiteboard::{Hearers, LateMessage, Offer, Options, move_text};
use system_api::whiteboard::{NodeId, NodeSet};
use view_model::{Frame, Selection, Sentence};

use crate::base::ByAddress;
use crate::features::caption::CaptionText;
use crate::features::faults::SELECTION_BUTTONS;
use crate::pane::Pane;
use crate::session::intervention::Intervention;
use crate::ui::effect::{Effect, Effects, JobKind};
use crate::ui::intent::{Intent, PageAction, ViewIntent, WhiteboardIntent};
use crate::workspace::Workspace;

/// The id of the button that makes the move.
const SEND: &str = "move-send";

/// What the whiteboard shows, and what the user has chosen so far.
#[derive(Default)]
pub(crate) struct Whiteboard {
    /// The frame and the selection for which the lists were read.
    read_for: Option<(ByAddress<Frame>, Option<ActorId>)>,
    /// The moves of the selected node, and then those of the whole cluster.
    offers: Vec<Offer>,
    late: Vec<LateMessage>,
    moves: Vec<ListedMove>,
    draft: Option<Draft>,
    help: help::Help,
    form: author::Form,
    /// The search for a solution. It ends with the next move.
    search: Option<SearchProgress>,
}

/// A move that is yet to be sent.
struct Draft {
    offer: Offer,
    hearers: NodeSet,
    /// The value of a request.
    text: String,
    up_to: Option<u64>,
    options: Options,
    /// Why it could not be made.
    error: Option<String>,
}

impl Whiteboard {
    /// Reads the lists again if the run or the selection has changed. A draft lasts as long as its
    /// move is on offer.
    pub(crate) fn refresh(&mut self, pane: &Pane) {
        let state = (pane.data.panel_frame.clone(), pane.selected_actor());
        if self.read_for.as_ref() == Some(&state) {
            return;
        }
        let board = pane.run.simulation.whiteboard();
        self.offers = state.1.map_or_default(|node| board.offers(Some(node)));
        self.offers.extend(board.offers(None));
        // A spare server runs, but is not in the picture.
        let shown: NodeSet =
            pane.data.frame.scene.actors.iter().map(|actor| NodeId(actor.id)).collect();
        for offer in &mut self.offers {
            offer.audience = offer.audience.intersection(shown);
        }
        let script = pane.run.simulation.script();
        self.late = board.late_messages();
        self.late.retain(|late| script.offers(&format!("send {}", late.name)));
        let step = pane.position().step;
        if self.read_for.as_ref().is_some_and(|(frame, _)| frame.position.step != step) {
            self.search = None;
        }
        self.moves = board.moves();
        self.draft.take_if(|draft| !self.offers.contains(&draft.offer));
        self.read_for = Some(state);
    }

    pub(crate) fn is_searching(&self) -> bool {
        self.search.as_ref().is_some_and(|progress| !progress.is_finished)
    }

    fn start_search(&mut self, run: &SavedRun, purpose: Purpose, fx: &mut Effects) {
        self.search = Some(SearchProgress::default());
        fx.push(Effect::StartJob(
            JobKind::Search,
            Request::Search(SearchRequest::new(run, purpose)),
        ));
    }

    pub(crate) fn update_search(&mut self, progress: JobProgress, fx: &mut Effects) {
        match progress {
            JobProgress::Search(progress) => self.search = Some(progress),
            JobProgress::Failed(error) => {
                self.search = None;
                fx.notify(error);
            }
            JobProgress::ModelCheck(_) | JobProgress::Batch(_) | JobProgress::Checks { .. } => {}
        }
    }

    /// What an input means while a move is composed: a node is ticked and not selected, and Escape
    /// only ends the draft. `None` if it means nothing.
    #[expect(clippy::wildcard_enum_match_arm, reason = "only a selection has another meaning")]
    pub(crate) fn meaning_of(&self, intent: Intent, pane: &Pane) -> Option<Intent> {
        let Some(draft) = &self.draft else { return Some(intent) };
        if intent == Intent::of(PageAction::Escape) {
            return Some(Intent::Whiteboard(WhiteboardIntent::Cancel));
        }
        let Intent::View(view_intent) = &intent else { return Some(intent) };
        let node = match view_intent {
            ViewIntent::Select(Some(Selection::Actor(id))) | ViewIntent::Enter(id) => Some(*id),
            ViewIntent::SelectServer(index) => pane.nth_server(*index),
            // A click that misses a hearer must not lose the ticks.
            ViewIntent::Select(_) | ViewIntent::SelectTreeNode(_) => return None,
            _ => None,
        };
        Some(match node.filter(|id| draft.offer.audience.contains(NodeId(*id))) {
            Some(id) => Intent::Whiteboard(WhiteboardIntent::Toggle(id)),
            None => intent,
        })
    }

    pub(crate) fn handle(
        &mut self,
        intent: WhiteboardIntent,
        workspace: &mut Workspace,
        fx: &mut Effects,
    ) {
        if let Some(draft) = &mut self.draft {
            draft.error = None;
        }
        match (intent, &mut self.draft) {
            (WhiteboardIntent::Choose(label), _) => self.choose(&label, workspace, fx),
            (WhiteboardIntent::GoTo(step), _) => workspace.session.seek(Seek::AfterStep(step), fx),
            (WhiteboardIntent::Challenge(intent), _) => {
                self.handle_challenge(intent, workspace, fx);
            }
            (WhiteboardIntent::Author(intent), _) => self.handle_author(intent, workspace, fx),
            (_, None) => {}
            (WhiteboardIntent::Toggle(id), Some(draft)) => {
                if !draft.hearers.insert(NodeId(id)) {
                    draft.hearers.remove(NodeId(id));
                }
            }
            (WhiteboardIntent::ToggleAll, Some(draft)) => {
                draft.hearers =
                    if draft.is_for_all() { NodeSet::default() } else { draft.offer.audience };
            }
            (WhiteboardIntent::HoldReplies, Some(draft)) => draft.options.holds_replies ^= true,
            (WhiteboardIntent::HoldDisks, Some(draft)) => draft.options.holds_disks ^= true,
            (WhiteboardIntent::Text(text), Some(draft)) => draft.text = text,
            (WhiteboardIntent::UpTo(index), Some(draft)) => draft.up_to = index,
            (WhiteboardIntent::Send, Some(_)) => self.send(workspace, fx),
            (WhiteboardIntent::Cancel, Some(_)) => {
                self.draft = None;
                fx.push(Effect::FocusAfterRender(SELECTION_BUTTONS));
            }
        }
    }

    fn choose(&mut self, label: &str, workspace: &mut Workspace, fx: &mut Effects) {
        let Some(offer) = self.offers.iter().find(|offer| offer.label == label).cloned() else {
            return;
        };
        // The hearers are ticked in the picture that the move before it leaves.
        workspace.session.finish_move(fx);
        if challenge::Challenge::of(workspace).is_some_and(|challenge| challenge.is_solved) {
            return;
        }
        let draft = Draft {
            hearers: offer.audience.without(offer.left_out),
            text: workspace.pane().run.simulation.whiteboard().example().to_owned(),
            up_to: None,
            options: Options::default(),
            error: None,
            offer,
        };
        let has_choice = !draft.offer.audience.is_empty() || draft.asks_for_value();
        self.draft = Some(draft);
        if has_choice { fx.push(Effect::FocusAfterRender(SEND)) } else { self.send(workspace, fx) }
    }

    fn send(&mut self, workspace: &mut Workspace, fx: &mut Effects) {
        let Some(draft) = &mut self.draft else { return };
        let command = draft.command(workspace.pane());
        match command
            .and_then(|command| workspace.session.intervene(&Intervention::what_if(&command), fx))
        {
            Ok(()) => {
                self.draft = None;
                fx.push(Effect::FocusAfterRender(SELECTION_BUTTONS));
            }
            Err(error) => draft.error = Some(error),
        }
    }

    /// What the caption says while a move is composed, and before the first one.
    pub(crate) fn caption(&self, pane: &Pane) -> Option<CaptionText> {
        if let Some(question) = self.question(pane) {
            return Some(CaptionText::Move(question, Sentence::default()));
        }
        // Whoever follows a figure of the paper has to know this before it is too late.
        let unlike_paper = pane.run.system.system.spec().whiteboard.unlike_paper;
        let is_switched =
            pane.run.saved.script.is_empty() && pane.run.simulation.playground().is_some();
        (is_switched && self.moves.is_empty() && !unlike_paper.is_empty()).then(|| {
            let remark =
                format!("This run has {unlike_paper}. For the paper's protocol, press Start over.");
            CaptionText::Move(pane.data.frame.narration.headline.clone(), remark.into())
        })
    }

    /// What the caption asks while a move is composed.
    fn question(&self, pane: &Pane) -> Option<Sentence> {
        let draft = self.draft.as_ref()?;
        let example = pane.run.simulation.whiteboard().example();
        let mut question = if draft.text == example || !draft.asks_for_value() {
            draft.offer.deed.clone()
        } else {
            // The offer was worded with the example.
            format!("{}: {}", draft.offer.label, draft.text).into()
        };
        question.push_str(if draft.is_wait() {
            ". Who stays in touch?"
        } else {
            ". Who hears it?"
        });
        Some(question)
    }
}

impl Draft {
    fn is_for_all(&self) -> bool {
        self.hearers == self.offer.audience
    }

    fn is_wait(&self) -> bool {
        self.offer.command == "wait"
    }

    fn asks_for_value(&self) -> bool {
        self.offer.command.contains('{')
    }

    /// The error is a message for the user.
    fn command(&self, pane: &Pane) -> Result<String, String> {
        let mut act = pane.run.simulation.faults().request(&self.offer.command, &self.text)?;
        if let Some(index) = self.up_to {
            act = format!("{act} up to {index}");
        }
        let hearers = if self.is_for_all() { Hearers::All } else { Hearers::Only(self.hearers) };
        let config = pane.run.simulation.whiteboard().world().config();
        Ok(move_text(config, &act, hearers, self.options))
    }
}
