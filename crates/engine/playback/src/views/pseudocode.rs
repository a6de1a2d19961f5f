//! The rule behind a past note. Its values come from a replay of that step.

use sim::Event;
use system_api::pseudocode;
use view_model::Pseudocode;

use super::Inspector;
use super::step_records::arrival;
use crate::observe::replay::Replay;
use crate::wording::notes::listed_note;

impl Inspector<'_> {
    /// The rule behind each of these notes, which are given as a step and an index into its
    /// [`notes`](view_model::StepRecord::notes). The playhead does not move. Steps in ascending
    /// order share their replay.
    pub fn pseudocode(&self, notes: &[(u64, usize)]) -> Vec<Option<Pseudocode>> {
        let mut kept: Option<Replay> = None;
        let history = self.timeline.history();
        let rule = |&(step, index): &(u64, usize)| {
            let previous = step.checked_sub(1).filter(|_| step <= history.steps.len())?;
            let checkpoint = history.checkpoint(previous).run.world().steps();
            let closer =
                kept.take().filter(|it| (checkpoint..=previous).contains(&it.world().steps()));
            let replay = closer.unwrap_or_else(|| self.timeline.replay_before(previous));
            let replay = kept.insert(replay.skip_to(previous)?);
            let before = replay.world().clone();
            let made = replay.step()?;
            let mut listed = replay.events().iter().filter_map(|event| {
                let Event::Note { node, note } = event else { return None };
                listed_note(replay.run(), *node, note).map(|_| (*node, note))
            });
            let (node, note) = listed.nth(index)?;
            pseudocode((&before, replay.world()), arrival(&made.choice), node, note)
        };
        notes.iter().map(rule).collect()
    }
}
