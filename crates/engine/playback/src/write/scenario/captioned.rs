//! Turns a run scheduled by hand, or found by a model check, into a scenario with captions.

use run_format::check::ACTIONS_MAX;
use run_format::{Action, SavedRun, Trigger};
use sim::{Event, World};
use system_api::{Cluster, Node, note_text};
use view_model::Weight;

use crate::input::control::OpensAt;
use crate::input::error::Refused;
use crate::observe::replay::Replay;
use crate::timeline::Timeline;
use crate::wording::actions::Sentences;

/// The longest caption, in characters.
const CAPTION_MAX: usize = 200;

/// The run as a scenario in which each intervention is a stop, captioned with its effect.
/// The actions follow each other immediately, so this suits only runs with a stopped clock.
pub fn captioned_scenario(timeline: &Timeline) -> Result<SavedRun, Refused> {
    let system = timeline.playhead().world().config().system;
    let saved = SavedRun { digests: Vec::new(), ..timeline.save(OpensAt::Start) };
    let mut replay = Replay::open(system, &saved).map_err(|reason| Refused(reason.message))?;
    let mut script = saved.script.clone();
    let mut done = 0;
    while let Some(step) = replay.step() {
        if done == replay.run().interventions_done() {
            continue;
        }
        done = replay.run().interventions_done();
        // Nodes start at time zero, and the script right after.
        let trigger = match script.is_empty() {
            true => Trigger::At(1),
            false => Trigger::When(Trigger::IMMEDIATELY.to_owned()),
        };
        let caption = main_note(replay.world(), replay.events()).unwrap_or_else(|| {
            Sentences::of(replay.world()).choice_sentence(&step.choice).to_string()
        });
        let caption: String = caption.chars().take(CAPTION_MAX).collect();
        let command = &saved.interventions[done - 1].command;
        script.push(Action { scripted_stop: true, ..Action::new(trigger, command, &caption) });
    }
    if ACTIONS_MAX < script.len() {
        return Err(Refused("This run has too many steps for a scenario".to_owned()));
    }
    Ok(SavedRun { script, interventions: Vec::new(), ..saved })
}

/// The most important note among the events of a step, with its rule. Of several key events it is the
/// first. Of routine ones it is the last, for which the others only prepare, as a new term does for a vote.
fn main_note(world: &World<Cluster>, events: &[Event<Node>]) -> Option<String> {
    let sentences = events.iter().filter_map(|event| {
        let Event::Note { node, note } = event else { return None };
        Some((*node, note_text(world, *node, note)))
    });
    let (node, sentence) = sentences.reduce(|best, next| {
        let is_better = best.1.weight < Weight::KeyEvent && best.1.weight <= next.1.weight;
        if is_better { next } else { best }
    })?;
    let text = format!("{} {}", world.name(node), sentence.text);
    Some(if sentence.rule.is_empty() { text } else { format!("{text} {}", sentence.rule) })
}
