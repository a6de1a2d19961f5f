//! Turns a run scheduled by hand, or found by a model check, into a scenario with captions.

use run_format::check::ACTIONS_MAX;
use run_format::{Action, Expect, SavedRun, Trigger};
use sim::{Event, World};
use system_api::{Cluster, Node, note_text};
use verify::Violation;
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
    let violations = replay.run().violations();
    let expected = violations.iter().rfind(|violation| {
        matches!(&saved.expect, Some(Expect::Violates(name)) if name == violation.invariant.name)
    });
    // A counterexample ends with the step that does the harm.
    if let Some((last, violation)) = script.last_mut().zip(expected) {
        last.caption = with_harm(&last.caption, violation);
    }
    if ACTIONS_MAX < script.len() {
        return Err(Refused("This run has too many steps for a scenario".to_owned()));
    }
    Ok(SavedRun { script, interventions: Vec::new(), ..saved })
}

/// The harm, after the caption of its step if there is room for both.
fn with_harm(caption: &str, violation: &Violation) -> String {
    let evidence = violation.message.as_str().trim_end_matches('.');
    let harm = format!("“{}” is violated: {evidence}.", violation.invariant.name);
    let both = format!("{caption} {harm}");
    let text = if both.chars().count() <= CAPTION_MAX { both } else { harm };
    text.chars().take(CAPTION_MAX).collect()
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
    // A reason speaks of the correct protocol, and what a bug has removed makes others false too.
    let is_true = sentence.shows_bug || world.config().settings.bug().is_none();
    Some(if is_true && !sentence.rule.is_empty() {
        format!("{text} {}", sentence.rule)
    } else {
        text
    })
}
