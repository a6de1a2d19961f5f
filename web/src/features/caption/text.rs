//! Chooses the text of the caption.

use playback::{Headline, Rest};
use system_api::Playground;
use view_model::{Narration, NarrationKind, Sentence};
use yew::AttrValue;

use super::CaptionText;
use crate::features::deck::OpenDeck;
use crate::features::questions::view::Verdict;
use crate::pane::Pane;
use crate::session::Session;
use crate::session::open_runs::OpenRuns;

impl CaptionText {
    /// At rest the status, with the last result. Otherwise the newest headline, with its reason or the
    /// headline before it.
    pub(crate) fn of_playground(playground: &Playground, session: &Session) -> Self {
        let Pane { run, data, status, .. } = &session.runs.active;
        let simulation = &run.simulation;
        let opening = || {
            let given = simulation.setup().config().given_state();
            given.map_or(playground.about, |given| given.invitation).into()
        };
        let player = &session.player;
        // At a fixed speed, the status is refreshed less often than the caption.
        if let Some(Rest { status, result }) = status
            && (player.free_caption().is_some() || simulation.is_quiet() && !player.has_stepped())
            && data.frame.stops.here.is_none()
        {
            let small = result.clone().unwrap_or_else(opening);
            return Self::Playground { large: status.text(), small, is_unsafe: status.is_unsafe() };
        }
        let Narration { headline: large, detail, .. } = data.frame.narration.clone();
        let step = player.caption_step(&data.frame);
        let mut earlier = simulation.headlines(step, 2);
        // While the user steps, the large line tells the step, which may have no headline.
        let shown = earlier.pop_if(|newest| !player.has_stepped() || newest.step == step);
        let small = match earlier.last() {
            _ if !detail.is_empty() && !player.has_stepped() => detail,
            Some(previous) if playground.ready_us <= previous.at_us => {
                previous.narration.headline.clone()
            }
            Some(_) | None => opening(),
        };
        let is_unsafe = !player.has_stepped() && shown.is_some_and(Headline::is_unsafe);
        Self::Playground { large, small, is_unsafe }
    }

    /// The first that applies: the title of a slide, a question or task, the script's caption, or
    /// the latest event of each run.
    pub(crate) fn choose(
        session: &Session,
        deck: Option<&OpenDeck>,
        verdict: Option<Verdict>,
    ) -> Self {
        let text = |text: &str| AttrValue::from(text.to_owned());
        let runs = &session.runs;
        let stops = runs.stops();
        let (run, frame) = (stops.run(), stops.frame());
        if let Some(card) = deck.and_then(OpenDeck::card) {
            return Self::SlideIntro(text(&card.title), card.points.join(" ").into());
        }
        if let Some(verdict) = verdict {
            return Self::Verdict(verdict);
        }
        // The steps of time 0 follow a stop there, whose caption still holds.
        let has_caption =
            frame.stops.here.is_some() || frame.position.at_us == 0 && 0 < frame.stops.reached;
        if let Some(deck) = deck
            && deck.is_at_slide_start(session)
            && !has_caption
        {
            return Self::SlideIntro(text(deck.title()), text(&deck.subtitle));
        }
        if session.player.is_between_stops(frame)
            && let Some(lasting) = run.simulation.captions().lasting_text()
        {
            return Self::Scripted(lasting.into(), text(&run.saved.source));
        }
        if let Some(caption) = Self::of_outcomes(runs).or_else(|| Self::of_what_if(runs)) {
            return caption;
        }
        let question = stops.question().filter(|_| !session.player.is_playing());
        if let Some(question) = stops.open_task().or(question) {
            return Self::Question(text(question));
        }
        let panes = runs.in_order();
        if let Some(pane) =
            panes.iter().find(|pane| pane.data.frame.narration.kind == NarrationKind::Script)
        {
            let caption = text(&pane.data.frame.narration.headline);
            return Self::Scripted(caption, text(&pane.run.saved.source));
        }
        let labelled =
            |pane: &Pane| (runs.label(pane).into(), text(&pane.data.frame.narration.headline));
        match panes[..] {
            [first, second] => Self::Pair([labelled(first), labelled(second)]),
            _ => Self::Event(frame.narration.clone()),
        }
    }

    /// The outcomes of both runs of a comparison, at the later of them.
    fn of_outcomes(runs: &OpenRuns) -> Option<Self> {
        let [first, second] = runs.in_order()[..] else { return None };
        if runs.changed_run().is_some() {
            return None;
        }
        let now_us =
            runs.active.run.simulation.outcome().and(Some(runs.active.position().at_us))?;
        let labelled = |pane: &Pane| {
            let outcome = pane.run.simulation.consequences().outcome()?;
            let text = outcome.text().to_string();
            (outcome.lanes.end_us <= now_us).then(|| (runs.label(pane).into(), text.into()))
        };
        Some(Self::Pair([labelled(first)?, labelled(second)?]))
    }

    /// The consequence at the playhead, or else the latest event. `None` outside what-if mode, and
    /// where the user's own stop or the events of two runs are shown instead.
    fn of_what_if(runs: &OpenRuns) -> Option<Self> {
        let is_at_stop = |pane: &&Pane| pane.data.frame.what_if.is_some_and(|it| it.is_at_stop);
        let stopped: Vec<&Pane> = runs.in_order().into_iter().filter(is_at_stop).collect();
        let (pane, label) = match (runs.changed_run(), runs.other(), &stopped[..]) {
            (Some(pane), ..) => (pane, None),
            (None, None, _) => (&runs.active, None),
            (None, Some(_), [pane]) => (*pane, Some(runs.label(pane))),
            (None, Some(_), _) => return None,
        };
        let frame = &pane.data.frame;
        let task = if frame.what_if?.is_suspended { None } else { runs.stops().open_task() };
        if task.is_none()
            && (frame.narration.kind == NarrationKind::Script || runs.stops().question().is_some())
        {
            return None;
        }
        let mut narration = frame.narration.clone();
        if let Some(label) = label {
            narration.headline = Sentence::join([label.into(), narration.headline], ": ");
            // The two lines of an outcome have no place for the name of its run.
            narration.kind = NarrationKind::Event;
        }
        Some(match task {
            Some(task) => Self::Attempt(task.to_owned().into(), narration),
            None => Self::Event(narration),
        })
    }
}
