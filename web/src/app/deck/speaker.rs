//! The speaker window: notes, the answer, the next step and a clock.

use catalog::decks::pause_points_reached;
use view_model::Plan;

use crate::app::act::text_notice;
use crate::app::{App, Msg, start};
use crate::caption::{open_task, question};
use crate::intent::{Action, Intent, row_of};
use crate::look::whole;
use crate::ports::frames::now_ms;
use crate::ports::popup::{Popup, Section};

const SECTIONS: [Section; 6] = [
    Section { id: "speaker-place", heading: "Slide" },
    Section { id: "speaker-clock", heading: "Elapsed" },
    Section { id: "speaker-now", heading: "On screen" },
    Section { id: "speaker-answer", heading: "Answer" },
    Section { id: "speaker-next", heading: "Next" },
    Section { id: "speaker-notes", heading: "Notes" },
];

const BUTTONS: [(Action, &str); 5] = [
    (Action::PreviousPausePoint, "Back"),
    (Action::NextPausePoint, "Next"),
    (Action::BackToPlan, "Back to the plan"),
    (Action::Blank, "Blank"),
    (Action::QrCode, "QR code"),
];

impl App {
    pub(in crate::app) fn open_speaker_window(&mut self) {
        let buttons = BUTTONS.map(|(action, label)| {
            (
                row_of(action).id,
                label,
                self.link.callback(move |()| Msg::Intent(Intent::Do(action))),
            )
        });
        let tick = self.link.callback(|()| Msg::SpeakerTick);
        // The old window closes first, because the new one has the same name.
        let began_ms = self.presenting.speaker.take().map_or_else(now_ms, |(_, began)| began);
        let popup =
            Popup::open("Speaker · Synod", &SECTIONS, buttons, start::keys(&self.link), tick);
        if popup.is_none() {
            self.notice =
                Some(text_notice("Allow pop-ups for this page to open the speaker window"));
        }
        self.presenting.speaker = popup.map(|popup| (popup, began_ms));
    }

    /// Updates the speaker window, if it is open.
    pub(in crate::app) fn brief_speaker(&mut self) {
        self.presenting.speaker.take_if(|(popup, _)| popup.is_closed());
        let Some((popup, began_ms)) = &self.presenting.speaker else { return };
        let seconds = whole((now_ms() - began_ms) / 1_000.0);
        let clock = format!("{}:{:02}", seconds / 60, seconds % 60);
        let talk = self.talk.as_ref();
        let place = talk.map_or_else(
            || self.pane.run.title().to_owned(),
            |talk| format!("{} · {}", talk.counter(), talk.titles[talk.index]),
        );
        let now =
            if self.presenting.is_blank { "Blank".to_owned() } else { self.sentences().spoken() };
        let notes = talk.map(|talk| talk.slide().notes.clone()).unwrap_or_default();
        let (answer, next) = self.ahead();
        for (section, text) in SECTIONS.iter().zip([place, clock, now, answer, next, notes]) {
            popup.write(section.id, &text);
        }
    }

    /// The answer to the open question, and the next step.
    fn ahead(&self) -> (String, String) {
        let frame = &self.pane.shown.frame;
        let on_card = self.talk.as_ref().is_some_and(|talk| talk.card().is_some());
        let plan: &[Plan] = if on_card { &[] } else { &frame.plan };
        let mut points = plan.iter().enumerate().filter(|(_, it)| it.pause_point);
        let next = points.nth(pause_points_reached(frame).0).map(|(_, it)| it);
        let is_asking = !on_card && question(frame).or(open_task(frame)).is_some();
        let mut later = plan.iter().skip(frame.pause_point.map_or(usize::MAX, |at| at + 1));
        let answer =
            later.find(|it| it.pause_point && !it.caption.is_empty()).filter(|_| is_asking);
        let next_slide =
            || match self.talk.as_ref().and_then(|talk| talk.titles.get(talk.index + 1)) {
                Some(title) => format!("Next slide: {title}"),
                None => "The end".to_owned(),
            };
        let text = |it: &Plan| if it.ask.is_empty() { &it.caption } else { &it.ask }.clone();
        let step = |it: &Plan| if answer == Some(it) { "The answer".to_owned() } else { text(it) };
        (answer.map(text).unwrap_or_default(), next.map_or_else(next_slide, step))
    }
}
