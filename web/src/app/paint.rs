//! Advances the run in each frame of the page, and paints the moving parts.

use lab::Stop;
use scene::Point;

use super::pane::Motion;
use super::shown::{Room, With};
use super::{App, Part, fraction, line_end_us};
use crate::intent::Tab;
use crate::look::{real, seconds};
use crate::ports::frames::{self, Frame};
use crate::ports::{document, gauges, media, shell};
use crate::timeline::{CLOCK_ID, PLAYHEAD_ID};

/// The time between two updates of the panels while the run plays: about eight a second.
const REREAD_MS: f64 = 125.0;
/// The least time between two updates of the live region.
const ANNOUNCE_MS: f64 = 1500.0;

impl App {
    /// Advances the run by one frame. Returns whether anything but the moving parts changed.
    pub(super) fn pass(&mut self, frame: Frame) -> bool {
        shell::position(self.pane.run.lab.position().at_us);
        if self.stops_for_memory() {
            return true;
        }
        if self.player.pending_seek.is_some() {
            self.journey_on();
            return true;
        }
        if self.lags() {
            // The clock of both waits for the slower one.
            return self.catch_up();
        }
        if !self.player.playing {
            return false;
        }
        let beside = self.beside.as_mut().map(|beside| beside.run.lab.as_mut() as _);
        let stop = self.player.advance(self.pane.run.lab.as_mut(), beside, frame);
        if self.lags() {
            self.catch_up();
        }
        if matches!(stop, Some(Stop::Violation | Stop::Quiet | Stop::PausePoint)) {
            self.arrived_ms = frame.began_ms;
            self.player.leave_way();
            self.redraw();
            self.pause();
            return true;
        }
        let redrawn = self.panes().any(|pane| pane.is_old());
        if redrawn {
            self.redraw();
        }
        let due = REREAD_MS <= frame.began_ms - self.panels_refreshed_ms;
        if due {
            self.refresh_panels();
        }
        redrawn || due
    }

    /// What stands on each stage besides the drawing.
    fn with(&self) -> With {
        match (self.lecture, &self.beside) {
            (true, _) => With::Lecture,
            (false, Some(_)) => With::Narration,
            (false, None) => With::NarrationAndVerbs,
        }
    }

    /// The stage as it is now.
    pub(super) fn room(&self) -> Room {
        Room { size: self.pane.size, with: self.with() }
    }

    /// Updates the frames that are shown.
    pub(super) fn redraw(&mut self) {
        let kept = self.player.sentence().cloned();
        self.pane.redraw(self.room(), kept);
        let with = self.with();
        if let Some(beside) = &mut self.beside {
            let room = Room { size: beside.size, with };
            beside.redraw(room, self.player.sentence_beside().cloned());
        }
    }

    /// Updates the panels beside the stage.
    pub(super) fn refresh_panels(&mut self) {
        self.pane.refresh();
        if self.tab == Tab::Faults {
            self.pane.refresh_console();
        }
        if let Some(beside) = &mut self.beside {
            beside.refresh();
        }
        self.panels_refreshed_ms = frames::now_ms();
        let pane = &mut self.pane;
        let mut words = pane.shown.frame.narration.headline.clone();
        if !self.player.playing {
            pane.recall.stand(&pane.shown.frame, &pane.shown.story);
            words = format!("{words} {}", pane.recall.text);
        }
        if self.announced.0 != *words.trim_end()
            && (!self.player.playing || ANNOUNCE_MS <= self.panels_refreshed_ms - self.announced.1)
        {
            self.announced = (words.trim_end().to_owned().into(), self.panels_refreshed_ms);
        }
    }

    /// How messages are drawn.
    pub(super) const fn motion(&self) -> Motion {
        if self.player.discrete { Motion::Still } else { Motion::Smooth }
    }

    /// Paints the moving parts.
    pub(super) fn paint(&mut self) {
        let motion = self.motion();
        self.pane.paint(motion);
        if let Some(beside) = &mut self.beside {
            beside.paint(motion);
        }
        let at_us = self.pane.run.lab.position().at_us;
        gauges::text(CLOCK_ID, &seconds(at_us));
        let end_us = line_end_us(self.pane.shown.timeline.tip_us);
        gauges::place(PLAYHEAD_ID, Point::new(fraction(at_us, end_us) * self.sizes.track, 0.0));
    }

    pub(super) fn resize(&mut self, part: Part, size: (f64, f64)) -> bool {
        match part {
            Part::Stage(slot) => match self.pane_at(slot) {
                Some(pane) if 1.0 < size.0 && 1.0 < size.1 => pane.size = size,
                Some(_) | None => return false,
            },
            Part::Logs => self.sizes.logs = size.0,
            Part::Track => self.sizes.track = size.0,
        }
        self.redraw();
        self.refresh_panels();
        true
    }

    /// The page is hidden: time stops, and the run is saved.
    pub(super) fn hide(&mut self) -> bool {
        self.hidden = true;
        self.write_now();
        false
    }

    /// The page is visible again: time goes on from where it stopped.
    pub(super) fn show(&mut self) -> bool {
        self.hidden = false;
        self.player.anchor(self.pane.run.lab.position().at_us);
        false
    }

    pub(super) fn wish(&mut self) -> bool {
        self.player.discrete = media::reduced_motion();
        self.player.anchor(self.pane.run.lab.position().at_us);
        if self.preferences.theme_chosen.is_none() {
            self.preferences.theme = media::theme();
            self.apply_theme();
        }
        true
    }

    /// Puts the theme on the document and its colours on the canvas.
    pub(super) fn apply_theme(&mut self) {
        document::set_theme(self.preferences.theme);
        for canvas in self.panes().filter_map(|pane| pane.canvas.as_mut()) {
            canvas.recolour();
        }
    }
}

/// The position of a time on a line, in CSS pixels.
pub(crate) fn length(at_us: u64, end_us: u64, width: f64) -> f64 {
    if end_us == 0 { 0.0 } else { real(at_us) / real(end_us) * width }
}
