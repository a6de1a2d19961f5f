//! Switches between the running clock and the whiteboard, and pages through the moves.

use playback::Seek;
use run_format::Arrangement;

use super::Workspace;
use crate::session::player::Mode;
use crate::ui::effect::Effects;
use crate::ui::intent::PlaygroundIntent;

impl Workspace {
    /// Whether the page offers moves.
    pub(crate) fn takes_moves(&self) -> bool {
        self.pane().run.takes_moves() && self.session.runs.comparison.is_none() && !self.is_card()
    }

    /// Switches where the run is, unless it has only shown its opening. Undo switches back.
    pub(super) fn toggle_whiteboard(&mut self, fx: &mut Effects) {
        if self.session.runs.comparison.is_some() {
            return fx.notify("The whiteboard has room for one run. End the comparison first");
        }
        self.session.finish_seek(fx);
        if self.pane().run.simulation.whiteboard().is_clock_stopped() {
            self.session.inject("live", fx);
            self.session.play();
        } else {
            // The requests with which a playground opens are not the user's, and Paxos decides only once.
            let has_opening = self.playground().is_some_and(|own| !own.opening.is_empty());
            let has_acted =
                self.pane().data.frame.can_undo || self.session.player.is_paused_by_user;
            if has_opening && !has_acted {
                self.handle_playground(PlaygroundIntent::StartOver, fx);
                self.session.finish_seek(fx);
            }
            self.session.inject("whiteboard", fx);
            // The strip of moves takes the room of a second view.
            if self.arrangement() == Arrangement::Both {
                self.arrange(Arrangement::Cluster);
            }
        }
    }

    /// Plays the next of the user's moves, as a presenter's remote does after going back.
    pub(super) fn play_next_move(&mut self) {
        self.session.play();
        self.session.player.mode = Mode::ToStop;
    }

    /// Goes to the end of the move before the one at the playhead.
    pub(super) fn go_to_previous_move(&mut self, fx: &mut Effects) {
        let simulation = &self.pane().run.simulation;
        let mut moves = simulation.whiteboard().moves();
        moves.retain(|made| made.first_step <= simulation.position().step);
        if let Some(current) = moves.last() {
            self.session.seek(Seek::AfterStep(current.first_step - 1), fx);
        }
    }
}
