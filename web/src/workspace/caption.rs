//! Chooses all that the caption row says. Nothing changes the row afterwards.

use system_api::Playground;
use view_model::NarrationKind;

use super::{Headline, Workspace};
use crate::features::caption::{CaptionRow, CaptionText, SecondLine, Violation};
use crate::features::deck::OpenDeck;
use crate::features::questions::Quiz;
use crate::features::view_state::ViewState;
use crate::pane::Pane;
use crate::session::Session;
use crate::session::player::Mode;

/// What the main text is about. That decides what else the row has room for.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Kind {
    /// What the workbench says about the code.
    Code,
    /// The answer to a question, or the end of a task.
    Verdict,
    /// A task, with what follows from the reader's attempt.
    Attempt,
    /// An outcome, which states a violation and a diagnosis itself.
    Outcome,
    /// An event, or a text of the author.
    Story,
}

/// What the caption row is chosen from.
pub(crate) struct Captions<'a> {
    session: &'a Session,
    /// The active one.
    pane: &'a Pane,
    deck: Option<&'a OpenDeck>,
    view: &'a ViewState,
    quiz: Quiz<'a>,
    playground: Option<&'static Playground>,
    premise: Option<(&'a str, &'a str)>,
}

impl Workspace {
    pub(crate) fn captions(&self) -> Captions<'_> {
        Captions {
            session: &self.session,
            pane: self.pane(),
            deck: self.deck.as_ref(),
            view: &self.view,
            quiz: self.quiz(),
            playground: self.playground(),
            premise: self.premise(),
        }
    }

    /// The row, in which what the workbench says about the code goes first.
    pub(crate) fn caption_row(&self) -> CaptionRow {
        let workbench = self.workbench.as_ref().filter(|_| self.has_editor());
        self.captions().row(workbench.and_then(|workbench| workbench.headline(self)))
    }

    /// Gives screen readers what is new in the caption row, and returns whether there is any.
    pub(super) fn announce(&mut self, mode: Mode, now_ms: f64) -> bool {
        let caption = self.captions().text();
        let Pane { run, data, status, .. } = &self.session.runs.active;
        let step = self.session.player.caption_step(&data.frame);
        let missed = self.announcer.missed_headlines(&run.simulation, step);
        let mut text = caption.announcement();
        if let CaptionText::Playground { .. } = caption {
            // A new wording of a headline is not worth an interruption.
            let is_news = missed.is_some() || status.is_some() || self.session.player.has_stepped();
            if !is_news {
                return false;
            }
            // The small line is read only if it is a reason. Anything else in it has been read before.
            if missed.is_some() && status.is_none() {
                text = format!("{text} {}", data.frame.narration.detail);
            }
            let missed = missed.unwrap_or_default();
            return self.announcer.announce(&format!("{missed}{text}"), now_ms);
        }
        if let Some((title, premise)) = self.premise() {
            text = format!("{title}. {premise} {text}");
        }
        if let Some(choices) = self.quiz().choices() {
            text = format!("{text} {}", choices.announcement());
        }
        if mode == Mode::Paused {
            let Pane { pause_summary, data, .. } = &mut self.session.runs.active;
            pause_summary.record_pause(&data.frame, &data.event_log);
            text = format!("{text} {}", pause_summary.text);
        }
        self.announcer.announce(&text, now_ms)
    }
}

impl Captions<'_> {
    fn row(&self, of_workbench: Option<Headline>) -> CaptionRow {
        let (kind, text) = self.main_text(of_workbench);
        let violation = match kind {
            Kind::Code | Kind::Verdict | Kind::Outcome => None,
            // A report could give the answer away.
            Kind::Attempt | Kind::Story if self.quiz.is_asking() => None,
            Kind::Attempt | Kind::Story => {
                self.session.runs.in_order().into_iter().find_map(|pane| self.violation(pane))
            }
        };
        if let Some(playground) = self.playground {
            let newest = self.pane.run.simulation.headlines(u64::MAX, 1).pop();
            return CaptionRow {
                second_line: SecondLine::Why,
                has_earlier: newest.is_some_and(|headline| playground.ready_us <= headline.at_us)
                    && !self.pane.run.simulation.is_on_whiteboard(),
                premise: None,
                request: None,
                text,
                violation,
            };
        }
        let second_line = if self.view.is_detailed() {
            SecondLine::Details
        } else if self.session.player.is_playing() {
            // A button that comes and goes with each sentence of playback could not be pressed.
            SecondLine::Nothing
        } else {
            SecondLine::Why
        };
        CaptionRow {
            second_line,
            has_earlier: false,
            premise: self.premise.map(|(title, text)| (title.to_owned(), text.to_owned())),
            request: self.untold_request(&text),
            text,
            violation,
        }
    }

    /// What the run and its deck have to say.
    pub(crate) fn text(&self) -> CaptionText {
        let is_on_whiteboard = self.pane.run.simulation.is_on_whiteboard();
        let text = match (self.playground, self.pane.answered) {
            (Some(_), Some(experiment)) => CaptionText::Answer {
                question: self.pane.with_names(experiment.question),
                answer: self.pane.with_names(experiment.answer),
            },
            (Some(playground), None) if !is_on_whiteboard => {
                CaptionText::of_playground(playground, self.session)
            }
            _ => CaptionText::choose(self.session, self.deck, self.quiz.verdict()),
        };
        // The heading of a challenge keeps its goal, so a screen reader gets the move.
        if let CaptionText::Question(_) = text
            && is_on_whiteboard
            && self.pane.run.simulation.script().has_attempt()
        {
            let narration = &self.pane.data.frame.narration;
            return CaptionText::Move(narration.headline.clone(), narration.detail.clone());
        }
        if let CaptionText::Event(narration) = &text
            && is_on_whiteboard
        {
            return CaptionText::Move(narration.headline.clone(), narration.detail.clone());
        }
        text
    }

    fn main_text(&self, of_workbench: Option<Headline>) -> (Kind, CaptionText) {
        let text = match of_workbench {
            Some(Headline::Notice { title, detail }) => {
                return (Kind::Code, CaptionText::SlideIntro(title.into(), detail.into()));
            }
            Some(Headline::Failure(text)) => {
                return (Kind::Code, CaptionText::Scripted(text.into(), "".into()));
            }
            Some(Headline::Evidence) => CaptionText::Event(self.pane.data.frame.narration.clone()),
            None => self.text(),
        };
        match (&text, self.pane.run.simulation.outcome()) {
            (CaptionText::Event(event), Some(outcome)) if event.kind == NarrationKind::Outcome => {
                (Kind::Outcome, CaptionText::Outcome(outcome.narration()))
            }
            (CaptionText::Event(_) | CaptionText::Pair(_), Some(_)) => (Kind::Outcome, text),
            (CaptionText::Verdict(_), _) => (Kind::Verdict, text),
            (CaptionText::Attempt(..), _) => (Kind::Attempt, text),
            _ => (Kind::Story, text),
        }
    }

    /// The status of the user's request, unless the main text already has that sentence. An outcome,
    /// a client's note and a stored caption can each have it, or word the same reply differently.
    fn untold_request(&self, text: &CaptionText) -> Option<String> {
        self.session.first_change.filter(|_| !self.pane.run.simulation.is_on_whiteboard())?;
        let status = self.pane.run.simulation.request()?.text.to_string();
        if text.announcement().contains(&status) { None } else { Some(status) }
    }

    /// Why the only run is stalled. Each run of a comparison says so beside its name.
    pub(crate) fn diagnosis(&self) -> Option<String> {
        let runs = &self.session.runs;
        if runs.comparison.is_some() { None } else { runs.active.diagnosis.clone() }
    }

    /// The violation of a run, unless the user has closed its report.
    fn violation(&self, pane: &Pane) -> Option<Violation> {
        let runs = &self.session.runs;
        let frame = &pane.data.frame;
        // Whoever follows a link has not heard the captions before its moment.
        let is_shared = pane.run.shared_us == Some(frame.position.at_us);
        let report = if !self.view.is_detailed() && !is_shared {
            frame.told_violation()?
        } else {
            frame.reported.as_ref()?
        };
        // A playground tells it as a headline. On its whiteboard, the caption is about the move.
        let is_headline = self.playground.is_some()
            && (report.broken_assumption.is_some() || !pane.run.simulation.is_on_whiteboard());
        if is_headline || pane.dismissed_violation == Some(report.step) {
            return None;
        }
        Some(Violation {
            report: report.clone(),
            frame: pane.data.panel_frame.clone(),
            slot: pane.slot,
            run: runs.comparison.is_some().then(|| runs.label(pane).into()),
            is_now: report.step == frame.position.step,
            is_named: self.playground.is_none(),
            start_us: is_shared.then(|| self.deck.map_or(0, |deck| deck.slide().start_us)),
        })
    }
}
