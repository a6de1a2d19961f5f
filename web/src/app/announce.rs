//! The sentences of the caption, for the eye and for screen readers.

use yew::AttrValue;

use super::App;
use super::pane::Pane;
use crate::caption::{Sentences, open_task, question};

/// The least time between two updates of the live region while the run plays.
const ANNOUNCE_MS: f64 = 1500.0;

impl App {
    /// The caption: a question or task, else the scenario's sentence, else what each run just did.
    pub(super) fn sentences(&self) -> Sentences {
        let text = |text: &str| AttrValue::from(text.to_owned());
        let frame = &self.pane.shown.frame;
        if let Some(card) = self.talk.as_ref().and_then(super::deck::Talk::card) {
            return Sentences::Opening(text(&card.title), card.points.join(" ").into());
        }
        // A pause point at time 0 has its own caption.
        let has_caption = frame.position.at_us == 0 && 0 < self.pause_points_passed();
        let is_opening = self.is_at_slide_start() && frame.pause_point.is_none() && !has_caption;
        if let Some(talk) = self.talk.as_ref().filter(|_| is_opening) {
            return Sentences::Opening(self.title(), text(&talk.subtitle));
        }
        let asked = question(frame).filter(|_| !self.player.playing);
        if let Some(question) = open_task(frame).or(asked) {
            return Sentences::Question(self.planned(question));
        }
        let panes = self.panes_in_order();
        if let Some(pane) = panes.iter().find(|pane| pane.has_planned_caption()) {
            let sentence = self.planned(&pane.shown.frame.narration.headline);
            return Sentences::Planned(sentence, text(&pane.run.saved.source));
        }
        match panes[..] {
            [one, other] => Sentences::Pair([one, other].map(|pane| {
                (self.name_of(pane).into(), text(&pane.shown.frame.narration.headline))
            })),
            _ => Sentences::Event(frame.narration.clone()),
        }
    }

    /// A sentence of the script. After a change by the user it may be false of the picture, and is
    /// marked. A task expects changes.
    fn planned(&self, sentence: &str) -> AttrValue {
        let has_task = self.pane.run.saved.script.iter().any(run_format::Action::is_task);
        let mark = if self.is_off_plan() && !has_task { "Without your changes: " } else { "" };
        format!("{mark}{sentence}").into()
    }

    /// Updates the live region, and with it the picture as text.
    pub(super) fn announce(&mut self) {
        let playing = self.player.playing;
        if playing && self.panels_refreshed_ms - self.announced.1 < ANNOUNCE_MS {
            return;
        }
        let mut words = self.sentences().spoken();
        if !playing {
            let pane = &mut self.pane;
            pane.recall.stand(&pane.shown.frame, &pane.shown.story);
            words = format!("{words} {}", pane.recall.text);
        }
        if self.announced.0 != *words.trim_end() {
            self.announced = (words.trim_end().to_owned().into(), self.panels_refreshed_ms);
            self.refresh_readings();
        }
    }
}

impl Pane {
    fn has_planned_caption(&self) -> bool {
        self.shown.frame.narration.is_caption
    }
}
