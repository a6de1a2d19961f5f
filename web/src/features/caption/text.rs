//! Chooses the text of the caption.

use yew::AttrValue;

use super::CaptionText;
use crate::features::deck::OpenDeck;
use crate::pane::Pane;
use crate::pane::script::{open_task, question};
use crate::workspace::Workspace;

impl Workspace {
    /// The first that applies: the title of a slide, a question or task, the script's caption, or
    /// the latest event of each run.
    pub(crate) fn caption(&self) -> CaptionText {
        let text = |text: &str| AttrValue::from(text.to_owned());
        let (runs, frame) = (&self.session.runs, &self.pane().data.frame);
        if let Some(card) = self.deck.as_ref().and_then(OpenDeck::card) {
            return CaptionText::SlideIntro(text(&card.title), card.points.join(" ").into());
        }
        if let Some(verdict) = self.verdict() {
            return CaptionText::Verdict(verdict);
        }
        // A pause point at time 0 has its own caption.
        let has_caption = frame.pause_point.is_some()
            || frame.position.at_us == 0 && 0 < self.pane().pause_points_passed();
        if let Some(deck) = &self.deck
            && deck.is_at_slide_start(&self.session)
            && !has_caption
        {
            return CaptionText::SlideIntro(text(deck.title()), text(&deck.subtitle));
        }
        if let Some(caption) = self.what_if_caption() {
            return caption;
        }
        let question = question(frame).filter(|_| !self.session.player.is_playing());
        if let Some(question) = open_task(frame).or(question) {
            return CaptionText::Question(text(question));
        }
        let panes = runs.in_order();
        if let Some(pane) = panes.iter().find(|pane| pane.data.frame.narration.is_caption) {
            let caption = text(&pane.data.frame.narration.headline);
            return CaptionText::Scripted(caption, text(&pane.run.saved.source));
        }
        let labelled =
            |pane: &Pane| (runs.label(pane).into(), text(&pane.data.frame.narration.headline));
        match panes[..] {
            [first, second] => CaptionText::Pair([labelled(first), labelled(second)]),
            _ => CaptionText::Event(frame.narration.clone()),
        }
    }
}
