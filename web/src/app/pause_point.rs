//! Plays to the next pause point at a pace that an audience can follow.

use lab::{NextPausePoint, Travel};
use yew::AttrValue;

use super::{App, Notice};
use crate::ports::frames::now_ms;

/// How many steps the page looks ahead for the next pause point, to say so if there is none.
const STEPS_MAX: u32 = 4_000;
const NEVER: &str = "The next pause point is not reached within the time of this script, so the run plays on. \
    Undo, Reset or another seed may bring it back.";
/// A press so soon after arriving at a question is ignored: it was meant to skip the animation.
const TWICE_MS: f64 = 600.0;

impl App {
    /// Plays to the next pause point; a second call on the way jumps there. If the run never
    /// reaches it, the run plays on, and a second call pauses it.
    pub(super) fn next_pause_point(&mut self) {
        let stands_at_question = |at: usize| !self.pane.shown.frame.plan[at].ask.is_empty();
        if self.pane.shown.frame.pause_point.is_some_and(stands_at_question)
            && now_ms() - self.arrived_ms < TWICE_MS
        {
            return;
        }
        let played = self.player.playing;
        match self.reach_pause_point() {
            NextPausePoint::Never if played => self.pause(),
            NextPausePoint::Never => {
                self.play();
                self.notice = Some(Notice::Said(AttrValue::Static(NEVER)));
            }
            NextPausePoint::At(_) | NextPausePoint::Far | NextPausePoint::Last => {}
        }
    }

    /// Plays on after a question or an interruption, up to the next pause point if there is one.
    pub(super) fn reveal(&mut self) {
        if matches!(self.reach_pause_point(), NextPausePoint::Never | NextPausePoint::Last) {
            self.play();
        }
    }

    /// Plays to the next pause point, if there is one. If already on the way, jumps there.
    fn reach_pause_point(&mut self) -> NextPausePoint {
        if self.player.leave_way() {
            self.go(Travel::NextPausePoint);
            return NextPausePoint::Far;
        }
        let next = self.pane.run.lab.next_pause_point(STEPS_MAX);
        match next {
            NextPausePoint::At(_) | NextPausePoint::Far => {
                self.play();
                self.player.stop_at_pause_point();
            }
            NextPausePoint::Never | NextPausePoint::Last => {}
        }
        next
    }
}
