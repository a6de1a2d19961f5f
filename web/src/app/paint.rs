//! Advances the run in each frame of the page, and paints the moving parts.

use playback::Stop;
use run_format::Arrangement;
use scene::Point;

use super::pane::{Motion, Pane};
use super::{App, Part};
use crate::intent::Tab;
use crate::look::seconds;
use crate::ports::frames::{self, Frame};
use crate::ports::{document, gauges, media, shell};
use crate::timeline::{CLOCK_ID, PLAYHEAD_ID, Scale};

/// The time between two updates of the panels while the run plays: about eight a second.
const REREAD_MS: f64 = 125.0;

impl App {
    /// Advances the run by one frame. Returns whether anything but the moving parts changed.
    pub(super) fn pass(&mut self, frame: Frame) -> bool {
        shell::position(self.pane.run.lab.position().at_us);
        if self.stops_for_memory() {
            return true;
        }
        if self.player.pending_seek.is_some() {
            self.continue_seek();
            return true;
        }
        if self.lags() {
            // The clock of both waits for the slower one.
            return self.catch_up();
        }
        if !self.player.playing {
            return false;
        }
        let beside = self.beside.as_mut().map(|beside| &mut beside.run.lab as _);
        let stop = self.player.advance(&mut self.pane.run.lab, beside, frame);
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

    /// Updates the frames that are shown.
    pub(super) fn redraw(&mut self) {
        self.pane.redraw(self.player.sentence().cloned());
        if let Some(beside) = &mut self.beside {
            beside.redraw(self.player.sentence_beside().cloned());
        }
    }

    /// Updates everything but the stages.
    pub(super) fn refresh_panels(&mut self) {
        self.panes().for_each(Pane::refresh_table);
        self.pane.refresh_panels();
        self.refresh_diagrams();
        self.refresh_why();
        // A pause is announced with the events that led to it.
        if self.shows(Tab::Events) || !self.player.playing {
            self.pane.shown.refresh_events(&mut self.pane.run.lab, self.pane.selection.as_ref());
        }
        if self.beside.is_some() && self.shows(Tab::Metrics) {
            self.refresh_contrast();
        }
        if self.shows(Tab::Faults) {
            self.pane.refresh_console();
        }
        self.panels_refreshed_ms = frames::now_ms();
        self.announce();
    }

    /// Updates the sequence diagrams and their filters, if they are shown.
    pub(super) fn refresh_diagrams(&mut self) {
        if self.arrangement() != Arrangement::Cluster {
            for pane in self.panes() {
                pane.follow_diagram();
                pane.refresh_choices();
            }
        }
    }

    /// How messages are drawn.
    pub(super) const fn motion(&self) -> Motion {
        if self.player.discrete { Motion::Still } else { Motion::Smooth }
    }

    /// Paints the moving parts.
    pub(super) fn paint(&mut self) {
        let (motion, arrangement, colours) = (self.motion(), self.arrangement(), self.colours());
        for pane in self.panes() {
            if arrangement != Arrangement::Sequence {
                pane.paint(motion);
            }
            if arrangement != Arrangement::Cluster {
                pane.follow_diagram();
                pane.diagram.paint(pane.run.lab.position().at_us, &colours);
            }
        }
        let at_us = self.pane.run.lab.position().at_us;
        gauges::text(CLOCK_ID, &seconds(at_us));
        let shown = &self.pane.shown;
        let scale = Scale::new(shown.timeline.tip_us, &shown.pause_points_us);
        gauges::place(PLAYHEAD_ID, Point::new(scale.fraction(at_us) * self.track.size.0, 0.0));
    }

    pub(super) fn resize(&mut self, part: Part, size: (f64, f64)) -> bool {
        let measured = match part {
            Part::Stage(slot) => self.pane_at(slot).map(|pane| &mut pane.stage),
            Part::Table(slot) => self.pane_at(slot).map(|pane| &mut pane.table),
            Part::Diagram(slot) => self.pane_at(slot).map(|pane| &mut pane.diagram.room),
            Part::Track => Some(&mut self.track),
        };
        // A hidden element keeps its last size.
        let Some(measured) = measured.filter(|_| 1.0 < size.0 && 1.0 < size.1) else {
            return false;
        };
        measured.size = size;
        match part {
            Part::Stage(_) => self.redraw(),
            Part::Table(_) => self.refresh_panels(),
            Part::Diagram(_) | Part::Track => {}
        }
        true
    }

    /// The page is hidden: time stops, and the run is saved.
    pub(super) fn hide(&mut self) -> bool {
        self.hidden = true;
        self.write_now();
        self.editor.preserve();
        false
    }

    /// The page is visible again: time goes on from where it stopped.
    pub(super) fn show(&mut self) -> bool {
        self.hidden = false;
        self.player.anchor(self.pane.run.lab.position().at_us);
        false
    }

    pub(super) fn update_preferences(&mut self) -> bool {
        self.player.discrete = media::reduced_motion();
        self.player.anchor(self.pane.run.lab.position().at_us);
        if self.preferences.theme_chosen.is_none() {
            self.preferences.theme = media::theme();
            self.apply_theme();
        }
        true
    }

    /// The colours of the theme, for what is drawn without a style sheet.
    fn colours(&self) -> scene::svg::Theme {
        match self.preferences.theme {
            media::Theme::Light => scene::svg::Theme::LIGHT,
            media::Theme::Dark => scene::svg::Theme::DARK,
            media::Theme::Projector => scene::svg::Theme::PROJECTOR,
        }
    }

    /// Puts the theme on the document and its colours on the canvas.
    pub(super) fn apply_theme(&mut self) {
        document::set_theme(self.preferences.theme);
        for canvas in self.panes().filter_map(|pane| pane.canvas.as_mut()) {
            canvas.recolour();
        }
    }
}
