//! Turns a run scheduled by hand, or found by a model check, into a scenario with captions.

use std::cmp::Reverse;

use run_format::check::ACTIONS_MAX;
use run_format::{Action, SavedRun, Trigger};
use sim::World;
use system_api::{Cluster, note_text};

use super::Simulation;
use crate::{OpensAt, Refused};

impl Simulation {
    /// The longest caption, in characters.
    const CAPTION_MAX: usize = 200;

    /// The run as a scenario in which each intervention is a pause point, captioned with its effect.
    /// The actions follow each other immediately, so this suits only runs with a stopped clock.
    pub fn to_captioned_scenario(&self) -> Result<SavedRun, Refused> {
        let scripted = SavedRun { digests: Vec::new(), ..self.save(OpensAt::Start) };
        let mut replayed =
            Self::new(self.system, &scripted).map_err(|reason| Refused(reason.message))?;
        let (mut script, mut done) = (scripted.script.clone(), 0);
        while let Some(step) = replayed.step(World::<Cluster>::TIME_MAX) {
            let now = replayed.run.interventions_done();
            if now == done {
                continue;
            }
            done = now;
            // Nodes start at time zero, and the script right after.
            let first = script.is_empty();
            let trigger =
                if first { Trigger::At(1) } else { Trigger::When(Trigger::IMMEDIATELY.to_owned()) };
            let caption = replayed
                .step_caption()
                .unwrap_or_else(|| replayed.sentence(&step.choice).to_string());
            let statement = scripted.interventions[now - 1].command.clone();
            let caption: String = caption.chars().take(Self::CAPTION_MAX).collect();
            script.push(Action { pause_point: true, ..Action::new(trigger, &statement, &caption) });
        }
        if ACTIONS_MAX < script.len() {
            return Err(Refused("This run has too many steps for a scenario".to_owned()));
        }
        Ok(SavedRun { script, interventions: Vec::new(), ..scripted })
    }

    /// The most important note of the last step, with its rule. The first one wins a tie.
    fn step_caption(&self) -> Option<String> {
        let world = self.world();
        let notes = self.events.notes_of(self.step_count());
        let sentences = notes.map(|(node, note)| (node, note_text(world, node, note)));
        let (node, sentence) = sentences.min_by_key(|(_, it)| Reverse(it.weight))?;
        let text = format!("{} {}", world.name(node), sentence.text);
        Some(if sentence.rule.is_empty() { text } else { format!("{text} {}", sentence.rule) })
    }
}
