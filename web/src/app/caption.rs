//! Composes the caption row from the runs, the deck, the questions and the workbench.

use yew::{Html, html};

use super::App;
use crate::features::caption::{
    Caption, CaptionText, Instruction, SecondLine, Violation, has_long_answer, is_long,
};
use crate::pane::Pane;
use crate::workspace::Headline;

impl App {
    pub(super) fn caption(&self) -> Html {
        let (workspace, frame) = (&self.workspace, &self.workspace.pane().data.frame);
        let panes = workspace.session.runs.in_order();
        let workbench = workspace.workbench.as_ref().filter(|_| workspace.has_editor());
        let headline = workbench.and_then(|workbench| workbench.headline(workspace));
        let is_about_code =
            matches!(headline, Some(Headline::Notice { .. } | Headline::Misstep(_)));
        let content = self.caption_text(headline);
        let is_verdict = matches!(content, CaptionText::Verdict(_));
        // An outcome states the violation and the diagnosis itself, and needs their room.
        let is_outcome = workspace.pane().run.simulation.outcome().is_some()
            && matches!(
                content,
                CaptionText::Event(_) | CaptionText::Outcome(_) | CaptionText::Pair(_)
            );
        // A report could give the answer away, and a verdict needs the whole row.
        let shows_report =
            !(is_verdict || is_about_code || is_outcome || workspace.quiz().is_asking());
        let violation = panes.iter().find_map(|pane| self.violation(pane)).filter(|_| shows_report);
        let frames: Vec<_> = panes.iter().map(|pane| pane.data.panel_frame.clone()).collect();
        let intent = self.callbacks.intent.clone();
        if workspace.view.is_simple() {
            // A button that comes and goes with each sentence of playback could not be pressed.
            let is_playground = workspace.playground().is_some();
            let second_line = if workspace.session.player.is_playing() && !is_playground {
                SecondLine::Nothing
            } else {
                SecondLine::Why
            };
            let premise =
                workspace.premise().map(|(title, text)| (title.to_owned(), text.to_owned()));
            let request = self.own_request().filter(|text| !content.announcement().contains(text));
            return html! {
                <Caption
                    {content}
                    {premise}
                    {request}
                    {frames}
                    {violation}
                    {second_line}
                    {intent}
                />
            };
        }
        let has_second_line =
            is_verdict || is_about_code || matches!(content, CaptionText::Attempt(..));
        let instruction = match workspace.quiz().choices() {
            _ if has_second_line => None,
            Some(_) => Some(Instruction::PickChoice),
            None => workspace.stops().open_task().map(|_| Instruction::ActOnNode),
        };
        let has_two_outcomes = is_outcome && matches!(content, CaptionText::Pair(_));
        let is_tall = has_two_outcomes || has_long_text(workspace.pane());
        let diagnosis = self.diagnosis().filter(|_| !has_second_line && !is_outcome);
        let is_suspended = frame.what_if.is_some_and(|what_if| what_if.is_suspended)
            && !frame.script.is_empty()
            && workspace.is_off_script();
        html! {
            <Caption
                {content}
                {frames}
                {violation}
                second_line={SecondLine::Details}
                {intent}
                {diagnosis}
                {is_suspended}
                {instruction}
                {is_tall}
            >
                { self.caption_controls() }
            </Caption>
        }
    }

    /// The status of a request that the user has made outside a playground.
    fn own_request(&self) -> Option<String> {
        let workspace = &self.workspace;
        if workspace.session.first_change.is_none() || workspace.playground().is_some() {
            return None;
        }
        workspace.pane().run.simulation.request().map(|status| status.text.to_string())
    }

    /// What the workbench has to say, or else the run.
    fn caption_text(&self, headline: Option<Headline>) -> CaptionText {
        let (workspace, pane) = (&self.workspace, self.workspace.pane());
        let text = match headline {
            Some(Headline::Notice { title, detail }) => {
                CaptionText::SlideIntro(title.into(), detail.into())
            }
            Some(Headline::Misstep(text)) => CaptionText::Scripted(text.into(), "".into()),
            Some(Headline::Evidence) => CaptionText::Event(pane.data.frame.narration.clone()),
            None => workspace.caption(),
        };
        let outcome = pane.run.simulation.outcome().filter(|_| workspace.view.is_simple());
        match (text, outcome) {
            (CaptionText::Event(event), Some(outcome)) if event.headline == outcome.text() => {
                CaptionText::Outcome(outcome.narration())
            }
            (text, _) => text,
        }
    }

    /// Why the only run is stalled. Each run of a comparison says so beside its name.
    pub(super) fn diagnosis(&self) -> Option<String> {
        let runs = &self.workspace.session.runs;
        runs.active.diagnosis.clone().filter(|_| runs.comparison.is_none())
    }

    /// The violation of a run, unless the user has closed its report.
    fn violation(&self, pane: &Pane) -> Option<Violation> {
        let (runs, frame) = (&self.workspace.session.runs, &pane.data.frame);
        let is_simple = self.workspace.view.is_simple();
        let report = if is_simple { frame.told_violation() } else { frame.reported.as_ref() };
        let report = report.filter(|it| pane.dismissed_violation != Some(it.step))?;
        Some(Violation {
            report: report.clone(),
            frame: pane.data.panel_frame.clone(),
            run: runs.comparison.is_some().then(|| runs.label(pane).into()),
            is_now: report.step == frame.position.step,
            intent: self.callbacks.of(pane),
        })
    }
}

/// Whether a caption, a question or an answer of the script needs a taller row.
fn has_long_text(pane: &Pane) -> bool {
    let script = &pane.data.frame.script;
    script.iter().any(|action| is_long(&action.caption) || is_long(&action.question))
        || has_long_answer(&pane.run.saved.script)
}
