//! What a presenter does for the room: the buttons of a remote, and the link for the audience.

use playback::OpensAt;
use run_format::{SavedRun, link, pair};
use yew::Html;

use crate::app::{App, Dialog};
use crate::ports::popup::Popup;
use crate::ports::{address, document};

/// The state of a presentation, with or without a deck.
#[derive(Default)]
pub(in crate::app) struct Presenting {
    /// Is the screen blanked?
    pub(in crate::app) is_blank: bool,
    /// Has a remote started it? Its start button sends F5 and Escape in turn, so Escape must then
    /// not leave the lecture view.
    pub(in crate::app) by_remote: bool,
    /// The speaker window, and when it was opened.
    pub(super) speaker: Option<(Popup, f64)>,
    /// The pages to print, while the browser prints.
    pub(in crate::app) handout: Option<Html>,
    /// Does the print dialog open once the handout is rendered?
    pub(in crate::app) prints: bool,
    /// The link in the QR code.
    pub(in crate::app) qr_link: String,
    /// The suggested time from a new question to its answer.
    pub(in crate::app) answer_after: String,
}

impl App {
    /// The start button of a remote: the lecture view on the full screen.
    pub(in crate::app) fn start_presenting(&mut self) {
        if !self.lecture {
            self.toggle_lecture();
        }
        self.presenting.by_remote = true;
        if !document::is_full_screen() {
            self.toggle_full_screen();
        }
    }

    /// Does Escape leave the lecture view?
    pub(in crate::app) fn escape_ends_lecture(&self) -> bool {
        self.lecture && !self.presenting.by_remote && self.talk.is_none()
    }

    pub(in crate::app) fn blank(&mut self) {
        self.pause();
        self.presenting.is_blank = true;
    }

    pub(in crate::app) fn show_qr_code(&mut self) {
        self.pause();
        self.presenting.qr_link = format!("{}{}", address::base(), self.shortest_fragment());
        self.switch_dialog(Dialog::Qr);
    }

    /// The shortest fragment that opens the current moment. A shorter link gives a coarser code,
    /// which scans from further away.
    fn shortest_fragment(&mut self) -> String {
        let is_at_stop = self.pane.shown.frame.pause_point.is_some() || self.is_at_slide_start();
        let talk = self.talk.as_ref().filter(|talk| talk.link.is_some());
        let is_card = talk.is_some_and(|talk| talk.card().is_some());
        let is_planned = talk.is_some_and(|talk| is_at_stop && talk.left_plan_at.is_none());
        let in_deck = self.deck_fragment().filter(|_| is_card || is_planned);
        if let Some(card) = in_deck.clone().filter(|_| is_card) {
            return card;
        }
        // The audience has phones, so the lecture view is left out.
        let view = self.manner()[..3].concat();
        let (first, second) = self.saved(OpensAt::Moment);
        let view = self.links.digest_part(&first, second.as_ref()) + &view;
        let is_named = second.as_ref().is_none_or(|it| it.interventions == first.interventions);
        let by_name = self.built_in_scenario().filter(|_| is_named).map(|name| {
            let SavedRun { interventions, digests, moment, .. } = first.clone();
            let changes = SavedRun { interventions, digests, moment, ..SavedRun::new(&first.lab) };
            format!("#scenario={name}&{}{view}", link::encode(&changes).replacen('s', "then", 1))
        });
        let whole = format!("#{}{view}", pair::encode_optional(&first, second.as_ref()));
        in_deck.into_iter().chain(by_name).fold(whole, |a, b| if a.len() < b.len() { a } else { b })
    }

    /// The link by name to the open deck or scenario, with its label.
    pub(in crate::app) fn short_link(&self) -> Option<(&'static str, String)> {
        let (label, fragment) = match self.talk.as_ref().and_then(|talk| talk.link.clone()) {
            Some(link) => ("Link to the whole deck", link),
            None => {
                ("Short link to the scenario", format!("scenario={}", self.built_in_scenario()?))
            }
        };
        Some((label, format!("{}#{fragment}", address::base())))
    }
}
