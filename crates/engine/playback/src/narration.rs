//! Narrates a run from its notes (the nodes' reports of their decisions), and suppresses repeats.

use std::collections::BTreeSet;

use protocol::Micros;
use run_format::Action;
use sim::{Choice, Event, Sentence, World, sentence};
use system_api::{Cluster, Node, note_text};
use verify::{ActionState, Advance, Run};
use view_model::{Narration, NoteText, Weight};

use super::Simulation;
use crate::{NarratedAdvance, NextNarration, Novelty, StopReason, host};

/// Remembers what has been narrated.
#[derive(Clone, Default)]
pub(super) struct Narrator {
    /// The script's captions that were shown, by the number of their action.
    captions: BTreeSet<usize>,
    /// The kinds of events that were narrated since the last fault or election.
    recent: BTreeSet<(&'static str, String)>,
}

impl Narrator {
    /// Records a step with its events, or a caption.
    fn observe(
        &mut self,
        script: &[Action],
        run: &Run<Cluster>,
        advance: &Advance<Cluster>,
        events: &[Event<Node>],
    ) -> Novelty {
        let mut novelty = Novelty::None;
        if let Advance::Step(step) = advance {
            match &step.choice {
                Choice::Fault(fault) => {
                    if !fault.is_repair() {
                        self.recent.clear();
                    }
                    novelty = Novelty::New;
                }
                Choice::Command(..) => novelty = self.classify("a command", ""),
                Choice::Start(_)
                | Choice::Deliver(_)
                | Choice::Sync(_)
                | Choice::Expire(..)
                | Choice::DetectDisconnect(..) => {}
            }
        }
        for event in events {
            let Event::Note { node, note } = event else { continue };
            let sentence = note_text(run.world(), *node, note);
            if sentence.weight == Weight::KeyEvent {
                novelty = novelty.max(self.classify(sentence.pattern, &sentence.values));
            }
            if run.world().config().elects_leader(note) {
                self.recent.clear();
            }
        }
        let is_scripted = self.record_captions(script, run.actions());
        if is_scripted { Novelty::Scripted } else { novelty }
    }

    /// Records a note. It is a repeat if only numbers differ from an earlier one with its pattern.
    fn classify(&mut self, pattern: &'static str, values: &str) -> Novelty {
        let key = (pattern, values.replace(|letter: char| letter.is_ascii_digit(), ""));
        if self.recent.insert(key) { Novelty::New } else { Novelty::Repeated }
    }

    /// Remembers the captions that the script has shown. Returns whether one of them is new.
    fn record_captions(&mut self, script: &[Action], states: &[ActionState]) -> bool {
        let done = script.iter().zip(states).enumerate().filter(|(_, (action, state))| {
            !action.caption.is_empty() && matches!(state, ActionState::Done(_))
        });
        let before = self.captions.len();
        self.captions.extend(done.map(|(number, _)| number));
        before < self.captions.len()
    }
}

impl Simulation {
    /// The narration of the step at the playhead, even if it is a routine one.
    pub fn step_narration(&self) -> Narration {
        let sentence = self.events.notes_of(self.step_count()).map(|(node, note)| {
            let NoteText { text, rule, weight, .. } = note_text(self.world(), node, note);
            (weight, Narration::new(sentence!(self.world(), "{} {}", node, text), rule))
        });
        let best = sentence.reduce(|best, other| if best.0 < other.0 { other } else { best });
        let noted =
            best.filter(|(weight, _)| *weight != Weight::Silent).map(|(_, narration)| narration);
        let event = self.last_single_step.as_ref().filter(|(step, _)| *step == self.step_count());
        let event = event
            .map(|(_, headline)| Narration { headline: headline.clone(), ..Narration::default() });
        noted.or(event).unwrap_or_else(|| self.narration())
    }

    /// Describes a choice in a sentence.
    pub(super) fn sentence(&self, choice: &Choice<Node>) -> Sentence {
        self.faults().choice_sentence(choice)
    }

    /// Describes the input of a step, whether it was scheduled or an action.
    pub(super) fn step_sentence(&self, choice: &Choice<Node>) -> Sentence {
        let world = self.world();
        match choice {
            Choice::Deliver(id) => {
                sentence!(world, "{} receives a message from {}.", id.to(), id.from())
            }
            Choice::Sync(node) => sentence!(world, "{} completes an fsync.", node),
            Choice::Expire(node, timer) => {
                sentence!(world, "The {} timer of {} expires.", timer.name(), node)
            }
            Choice::Fault(_)
            | Choice::Start(_)
            | Choice::DetectDisconnect(..)
            | Choice::Command(..) => self.sentence(choice),
        }
    }

    /// Starts narration at the playhead, and resets repeat suppression.
    pub fn start_narration(&mut self) {
        self.narrator = Narrator::default();
        self.narrator.record_captions(&self.saved.script, self.run.actions());
    }

    /// Like [`Self::advance`], but also stops after each narrated event.
    pub fn advance_narrated(&mut self, until_us: u64, steps_max: u32) -> NarratedAdvance {
        if self.is_held() {
            return self.narrated_advance(StopReason::Idle, Novelty::None);
        }
        let (stop, is_quiet) = (self.next_stop(), self.awaited_stop().is_some());
        let until = Micros(until_us).min(stop.map_or(World::<Cluster>::TIME_MAX, |it| it.at));
        for _ in host::steps(&self.saved, steps_max) {
            let pause_points = self.run.pause_points().len();
            let Some(advance) = self.step_or_caption(until) else {
                self.move_playhead(self.at.max(until));
                if self.arrives_at(stop) {
                    return self.narrated_advance(StopReason::PausePoint, Novelty::Scripted);
                }
                let is_finished = stop.is_none() && self.run.is_finished(&self.script);
                let stop = if is_finished { StopReason::Idle } else { StopReason::Reached };
                return self.narrated_advance(stop, Novelty::None);
            };
            self.move_playhead(advance.at());
            let events = match &advance {
                Advance::Step(_) => self.events.latest_events(),
                Advance::Caption(_) => &[],
            };
            let novelty = self.narrator.observe(&self.saved.script, &self.run, &advance, events);
            self.version += u64::from(matches!(advance, Advance::Caption(_)));
            let has_arrived = self.arrives_at(stop);
            let is_paused = has_arrived || pause_points < self.run.pause_points().len();
            let novelty = if is_quiet && !is_paused { Novelty::None } else { novelty };
            let novelty = if has_arrived { Novelty::Scripted } else { novelty };
            if let Some(stop) = self.new_violation() {
                // Stopping at a violation also shows the script's caption about it.
                let is_scripted =
                    self.narrator.record_captions(&self.saved.script, self.run.actions());
                let novelty = if is_scripted { Novelty::Scripted } else { novelty };
                return self.narrated_advance(stop.stop, novelty);
            }
            if is_paused {
                return self.narrated_advance(StopReason::PausePoint, novelty);
            }
            if novelty != Novelty::None {
                return self.narrated_advance(StopReason::Reached, novelty);
            }
        }
        self.narrated_advance(StopReason::StepLimit, Novelty::None)
    }

    fn narrated_advance(&self, stop: StopReason, novelty: Novelty) -> NarratedAdvance {
        NarratedAdvance { at_us: self.at.0, stop, novelty }
    }

    /// Finds the next narrated event that is not a repeat, at most `steps_max` steps ahead. The
    /// playhead does not move.
    pub fn next_narration(&self, steps_max: u32) -> NextNarration {
        let (mut run, mut narrator, mut events) =
            (self.run.clone(), self.narrator.clone(), Vec::new());
        let hop_us = self.saved.network.delay.draw(u64::MAX / 2);
        let next = |at_us, from_us, novelty| NextNarration { at_us, from_us, novelty, hop_us };
        if let Some(stop) = self.awaited_stop() {
            return next(stop.at.0, stop.at.0.saturating_sub(hop_us), Novelty::Scripted);
        }
        let mut at_us = self.at.0;
        for _ in host::steps(&self.saved, steps_max) {
            events.clear();
            let Some(advance) = run.advance(&self.script, World::<Cluster>::TIME_MAX, &mut events)
            else {
                return next(u64::MAX, u64::MAX, Novelty::None);
            };
            at_us = at_us.max(advance.at().0);
            let novelty = narrator.observe(&self.saved.script, &run, &advance, &events);
            if Novelty::New <= novelty || self.has_new_violation(&run) {
                let arrives = matches!(&advance, Advance::Step(step) if matches!(step.choice, Choice::Deliver(_) | Choice::Sync(_)));
                let from_us = if arrives { at_us.saturating_sub(hop_us) } else { at_us };
                return next(at_us, from_us, novelty.max(Novelty::New));
            }
        }
        next(at_us, at_us, Novelty::None)
    }
}
