//! The rule behind a past note. Its values come from a replay of that step.

use sim::{Event, World};
use system_api::{Cluster, note_text, pseudocode};
use verify::Run;
use view_model::{Pseudocode, Weight};

use super::Simulation;
use super::replay::arrival;

impl Simulation {
    /// The rule behind each of these notes, which are given as a step and an index into its
    /// [`notes`](view_model::StepRecord::notes). The playhead does not move. Steps in ascending
    /// order share their replay.
    pub fn pseudocode(&self, notes: &[(u64, usize)]) -> Vec<Option<Pseudocode>> {
        let (mut kept, mut events) = (None::<Run<Cluster>>, Vec::new());
        let rule = |&(step, index): &(u64, usize)| {
            let previous = step.checked_sub(1).filter(|_| step <= self.history.len())?;
            let (from, (checkpoint, _)) = self.checkpoints.before(previous)?;
            kept.take_if(|run| !(*from..=previous).contains(&run.world().steps()));
            let run = kept.get_or_insert_with(|| checkpoint.clone());
            while run.world().steps() < previous {
                run.step(&self.script, World::<Cluster>::TIME_MAX, &mut events)?;
            }
            let before = run.world().clone();
            let made = run.step(&self.script, World::<Cluster>::TIME_MAX, &mut events)?;
            let mut listed = events.iter().filter_map(|event| {
                let Event::Note { node, note } = event else { return None };
                let weight = note_text(run.world(), *node, note).weight;
                (weight != Weight::Silent).then_some((*node, note))
            });
            let (node, note) = listed.nth(index)?;
            pseudocode((&before, run.world()), arrival(&made.choice), node, note)
        };
        notes.iter().map(rule).collect()
    }
}
