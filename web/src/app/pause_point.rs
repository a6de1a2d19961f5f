//! Plays to the next pause point at a pace that an audience can follow.

use playback::{NextPausePoint, Travel};
use yew::AttrValue;

use super::{App, Notice};
use crate::caption::{open_task, question};
use crate::ports::frames::now_ms;

/// How many steps the page looks ahead for the next pause point, to say so if there is none.
pub(super) const STEPS_MAX: u32 = 4_000;
const NEVER: &str = "The next pause point is not reached before the scenario ends, so the run keeps playing. \
    Undo your changes or restart to reach it.";
/// A press so soon after arriving at a question is ignored: it was meant to skip the animation.
const TWICE_MS: f64 = 600.0;

impl App {
    /// Plays to the next pause point; a second call on the way jumps there. If the run never
    /// reaches it, the run plays on, and a second call pauses it.
    pub(super) fn next_pause_point(&mut self) {
        if self.has_just_asked() {
            return;
        }
        let played = self.player.playing;
        if self.has_unsolved_task() {
            // A jump would use up the time that is left to solve it.
            return if played { self.pause() } else { self.reveal() };
        }
        match self.reach_pause_point() {
            NextPausePoint::Never if played => self.pause(),
            NextPausePoint::Never => {
                self.play();
                self.notice = Some(Notice::Text(AttrValue::Static(NEVER)));
            }
            NextPausePoint::At(_) | NextPausePoint::Far | NextPausePoint::Last => {}
        }
    }

    /// The Continue button: plays to the next pause point, or jumps there if the run is playing.
    pub(super) fn continue_lesson(&mut self) {
        if self.has_just_asked() {
            return;
        }
        match self.pane.run.lab.next_pause_point(STEPS_MAX) {
            NextPausePoint::At(_) | NextPausePoint::Far if self.player.playing => {
                self.go(Travel::NextPausePoint);
                self.arrived_ms = now_ms();
            }
            NextPausePoint::At(_) | NextPausePoint::Far | NextPausePoint::Last => self.reveal(),
            // A task is reached only once the user has solved it.
            NextPausePoint::Never if open_task(&self.pane.shown.frame).is_some() => self.play(),
            NextPausePoint::Never => self.next_pause_point(),
        }
    }

    /// Is a task open, with its confirmation not in sight?
    fn has_unsolved_task(&mut self) -> bool {
        open_task(&self.pane.shown.frame).is_some()
            && !matches!(self.pane.run.lab.next_pause_point(STEPS_MAX), NextPausePoint::At(_))
    }

    fn has_just_asked(&self) -> bool {
        question(&self.pane.shown.frame).is_some() && now_ms() - self.arrived_ms < TWICE_MS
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
