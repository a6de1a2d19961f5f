//! Chooses the sentence at the playhead that directs the spotlight: a caption or question of the
//! script, the event at which a pause point stops, or the evidence of a violation.

use scene::{Scene, Spotlight};

use super::Simulation;
use crate::spotlight::{self, Cue};

impl Simulation {
    /// The cue of the pause point at the playhead, if there is one.
    pub fn cue(&self) -> Option<Cue> {
        let action = self.pause_point_here().filter(|_| self.stop_narration().is_none())?;
        let action = &self.saved.script[action];
        let focus = action.presentation.focus.as_ref().or(self.saved.presentation.focus.as_ref());
        Some(match focus {
            Some(focus) => Cue::Focus(focus.clone()),
            None if action.question.is_empty() => Cue::Caption(action.caption.clone()),
            None => Cue::Question(action.question.clone()),
        })
    }

    /// The spotlight in the scene at the playhead. `cue` is that of this run, or of a compared one.
    pub fn spotlight(&self, cue: Option<&Cue>, scene: &Scene) -> Spotlight {
        let mut chosen = cue.map(|cue| cue.spotlight(scene)).unwrap_or_default();
        if matches!(cue, Some(Cue::Question(_) | Cue::Focus(_))) {
            return chosen;
        }
        let violations = self.run.violations().iter().filter(|it| it.step == self.step_count());
        let evidence = violations.flat_map(|it| spotlight::subjects(&it.message, scene));
        chosen.subjects.extend(evidence);
        if let Some(narration) = self.stop_narration() {
            chosen.subjects.extend(spotlight::subjects(&narration.headline, scene));
        }
        if chosen.is_empty()
            && let Some(since) = self.previous_pause_time()
            && let Some((_, event)) = self.latest_event().filter(|(at, _)| since <= *at)
        {
            chosen.subjects = spotlight::subjects(&event.headline, scene);
        }
        let mut all = spotlight::of_subjects(chosen.subjects, scene);
        all.context.extend(chosen.context);
        all
    }
}
