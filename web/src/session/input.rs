//! Handles the inputs that move the playhead.

use playback::{RunEdit, Seek};

use super::Session;
use crate::ui::effect::Effects;
use crate::ui::intent::{PlaybackAction, PlaybackIntent};

impl Session {
    pub(crate) fn perform(&mut self, action: PlaybackAction, fx: &mut Effects) {
        match action {
            PlaybackAction::PlayPause => self.toggle_playing(fx),
            PlaybackAction::StepForward => self.seek(Seek::Step, fx),
            PlaybackAction::StepBack => self.seek(Seek::Back, fx),
            PlaybackAction::NextKeyEvent => self.seek(Seek::NextMark, fx),
            PlaybackAction::PreviousKeyEvent => self.seek(Seek::PreviousMark, fx),
            PlaybackAction::GoToStart => self.seek(Seek::To(0), fx),
            PlaybackAction::GoToEnd => {
                self.seek(Seek::AfterStep(self.runs.active.position().tip_step), fx);
            }
            PlaybackAction::NextStop => self.next_stop(fx),
            PlaybackAction::PreviousStop => self.seek(Seek::PreviousStop, fx),
        }
    }

    pub(crate) fn handle(&mut self, intent: &PlaybackIntent, fx: &mut Effects) {
        match *intent {
            PlaybackIntent::Seek(at_us) => self.seek(Seek::To(at_us), fx),
            PlaybackIntent::PlayFrom(at_us) => {
                self.seek(Seek::To(at_us), fx);
                self.play_on_arrival();
            }
            PlaybackIntent::AfterStep(step) => self.seek(Seek::AfterStep(step), fx),
            PlaybackIntent::PlayUntil(target) => self.seek_until(target, fx),
            PlaybackIntent::Speed(index) => self.player.set_speed(index, self.at_us()),
            PlaybackIntent::Branch(number) => self.change(RunEdit::Branch(number), fx),
        }
    }
}
