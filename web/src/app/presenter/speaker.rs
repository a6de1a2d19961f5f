//! The speaker window: notes, the answer, the next step and a clock.

use view_model::ScriptAction;
use yew::html::Scope;

use crate::app::{App, Msg, Workspace, keys};
use crate::caption::{open_task, question};
use crate::intent::{Action, Intent, action_info};
use crate::ports::frames::now_ms;
use crate::ports::popup::{Popup, Section};
use crate::widgets::round_to_u64;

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
    (Action::BackToScript, "Back to the script"),
    (Action::Blank, "Blank"),
    (Action::QrCode, "QR code"),
];

/// An open speaker window. Dropping it closes the window.
pub(crate) struct SpeakerWindow {
    popup: Popup,
    opened_ms: f64,
}

impl SpeakerWindow {
    /// Closes the previous window, and opens one that continues its clock. `None` if the browser
    /// blocks pop-ups.
    pub(super) fn open(link: &Scope<App>, previous: Option<Self>) -> Option<Self> {
        let opened_ms = previous.map_or_else(now_ms, |window| window.opened_ms);
        let buttons = BUTTONS.map(|(action, label)| {
            (
                action_info(action).id,
                label,
                link.callback(move |()| Msg::Intent(Intent::Do(action))),
            )
        });
        let on_tick = link.callback(|()| Msg::SpeakerTick);
        let popup =
            Popup::open("Speaker · Synod", &SECTIONS, buttons, keys::handler(link), on_tick)?;
        Some(Self { popup, opened_ms })
    }

    pub(super) fn is_closed(&self) -> bool {
        self.popup.is_closed()
    }

    pub(super) fn update(&self, workspace: &Workspace, on_screen: String) {
        let seconds = round_to_u64((now_ms() - self.opened_ms) / 1_000.0);
        let clock = format!("{}:{:02}", seconds / 60, seconds % 60);
        let (slide, notes) = match &workspace.deck {
            Some(deck) => (
                format!("{} · {}", deck.counter(), deck.titles[deck.index]),
                deck.slide().notes.clone(),
            ),
            None => (workspace.title().to_owned(), String::new()),
        };
        let (answer, next) = preview(workspace);
        for (section, text) in SECTIONS.iter().zip([slide, clock, on_screen, answer, next, notes]) {
            self.popup.write(section.id, &text);
        }
    }
}

/// The answer to the open question, and a description of the next step.
fn preview(workspace: &Workspace) -> (String, String) {
    let (deck, frame) = (workspace.deck.as_ref(), &workspace.pane().data.frame);
    let is_card = deck.is_some_and(|deck| deck.card().is_some());
    let script: &[ScriptAction] = if is_card { &[] } else { &frame.script };
    let has_question = question(frame).or(open_task(frame)).is_some();
    let mut later = script.iter().skip(frame.pause_point.map_or(usize::MAX, |index| index + 1));
    let answer = later.find(|it| has_question && it.pause_point && !it.caption.is_empty());
    let text =
        |it: &ScriptAction| if it.question.is_empty() { &it.caption } else { &it.question }.clone();
    let next_point =
        script.iter().filter(|it| it.pause_point).nth(workspace.pane().pause_points_passed());
    let next = match (next_point, deck.and_then(|deck| deck.titles.get(deck.index + 1))) {
        (Some(point), _) if answer == Some(point) => "The answer".to_owned(),
        (Some(point), _) => text(point),
        (None, Some(title)) => format!("Next slide: {title}"),
        (None, None) => "The end".to_owned(),
    };
    (answer.map(text).unwrap_or_default(), next)
}
