//! What a shared link needs to know about the current slide.

use catalog::decks::Runs;
use catalog::links::Changes;
use playback::OpensAt;

use super::OpenDeck;
use super::slider::SliderState;
use crate::pane::run::{Origin, Run};
use crate::session::Session;
use crate::ui::effect::Effects;
use crate::ui::slot::Slot;

impl OpenDeck {
    pub(crate) fn slide_id(&self) -> &str {
        &self.ids[self.index]
    }

    /// The runs of the current slide, without the presenter's changes. `None` on a title card.
    pub(crate) fn own_runs(&self) -> Option<Runs> {
        let replay = self.moved_slider().and_then(SliderState::replay);
        replay.or_else(|| Runs::of(self.slide()).ok()?)
    }

    /// Whether the slide is on screen as it was written: no change, slider or comparison alters it.
    pub(crate) fn shows_own_slide(&self, session: &Session) -> bool {
        let Some(own) = self.own_runs() else { return true };
        let (first, second) = session.save(OpensAt::Start);
        let changes = Changes::between(&own, &first, second.as_ref());
        self.moved_slider().is_none() && changes.is_some_and(|changes| !changes.alter(&own))
    }

    /// The parameters that name the current slide and the value of its slider.
    pub(crate) fn slide_parameters(&self) -> String {
        let value = self
            .moved_slider()
            .map(|slider| format!("&value={}", slider.runs.values[slider.index].name));
        format!("&slide={}{}", self.slide_id(), value.unwrap_or_default())
    }

    /// The number of the stop that the slide's own run is exactly at, or 0 at the slide's start.
    pub(crate) fn exact_stop(&self, session: &Session) -> Option<usize> {
        let pane = &session.runs.active;
        if session.first_change.is_some() || pane.slot == Slot::Second {
            return None;
        }
        let frame = &pane.data.frame;
        let reached = self.stops.read(frame).0;
        let (at_us, start_us) = (frame.position.at_us, self.slide().start_us);
        let is_at_start = reached == 0
            && at_us == start_us
            && frame.position.step == pane.run.simulation.timeline().steps_until(start_us);
        // A link cannot name the stops that a slide skips.
        (is_at_start || frame.stops.here.is_some() && 0 < reached).then_some(reached)
    }

    /// Gives the runs of the current slide the faults and the moment of a link.
    pub(crate) fn apply_changes(
        &self,
        changes: &Changes,
        session: &mut Session,
        fx: &mut Effects,
    ) -> Result<(), String> {
        let Some(own) = self.own_runs() else { return Ok(()) };
        let is_altered = changes.alter(&own);
        let Runs { first, second, .. } = changes.apply(own);
        let run = Run::open(first, Origin::Scenario)?;
        if is_altered {
            session.record_change();
        }
        session.end_comparison(fx);
        session.replace_active(run, fx);
        let result = second.map_or(Ok(()), |second| session.compare_with(second, fx));
        session.play_as_slide();
        result
    }
}
