//! Decides which steps are worth telling, from the nodes' notes (their reports of their decisions),
//! and suppresses repeats. [`Captions`] has the sentences.

mod captions;
mod look_ahead;

use std::collections::BTreeSet;

use protocol::{Micros, NodeSet};
use run_format::Action;
use sim::{Choice, Event};
use system_api::{Node, note_text};
use verify::ActionState;
use view_model::Weight;

pub use self::captions::Captions;
pub(crate) use self::captions::News;
pub(crate) use self::look_ahead::{LookAhead, way_to_stop};
use crate::input::control::{NarratedAdvance, Novelty, StopReason};
use crate::observe::replay::{Observation, Observer};
use crate::story::scripted_stops::PauseFinder;
use crate::story::what_if::Stops;
use crate::timeline::{Granularity, Timeline};

/// Remembers what has been narrated.
#[derive(Clone)]
pub(crate) struct Narrator {
    /// The actions of the script with a caption that has not been shown yet.
    unshown: Vec<usize>,
    /// The kinds of events that were narrated since the last fault or election.
    recent: BTreeSet<(&'static str, String)>,
    /// That of the last observation.
    novelty: Novelty,
    /// The nodes whose notes are not told.
    pub(crate) muted: NodeSet,
}

/// Stops a run at whatever is narrated.
impl Observer for Narrator {
    fn observe(&mut self, seen: Observation<'_>) -> Option<StopReason> {
        let of_choice = seen.step().map_or(Novelty::None, |step| self.rate_choice(&step.choice));
        let of_notes = self.rate_notes(seen);
        let is_scripted = self.take_captions(seen.run.actions());
        self.novelty = if is_scripted { Novelty::Scripted } else { of_choice.max(of_notes) };
        (self.novelty != Novelty::None).then_some(StopReason::Reached)
    }
}

impl Narrator {
    /// For an audience to whom everything is new, except the captions of the finished actions.
    pub(crate) fn new(script: &[Action], states: &[ActionState]) -> Self {
        let unshown = (0..script.len()).filter(|index| !script[*index].caption.is_empty());
        let mut narrator = Self {
            unshown: unshown.collect(),
            recent: BTreeSet::new(),
            novelty: Novelty::None,
            muted: NodeSet::default(),
        };
        narrator.take_captions(states);
        narrator
    }

    /// Plays until this time, the next stop, or the next narrated event.
    pub(crate) fn play(
        &mut self,
        timeline: &mut Timeline,
        stops: &Stops,
        until: Micros,
        steps_max: u32,
    ) -> NarratedAdvance {
        // Between the stops of what-if mode, nothing else is narrated.
        let is_quiet = stops.awaited(timeline.playhead().moment()).is_some();
        let mut finder = PauseFinder::new(timeline, stops);
        let until = finder.limit(until);
        let budget = timeline.budget(steps_max);
        let mut novelty = Novelty::None;
        let mut observer = |seen: Observation<'_>| {
            let narrated = self.observe(seen).filter(|_| !is_quiet);
            let reason = finder.observe(seen).or(narrated);
            reason.inspect(|_| novelty = self.novelty)
        };
        let reason = timeline.play(until, budget, Granularity::Captions, &mut observer);
        let stop = finder.finish(timeline, reason);
        let playhead = timeline.playhead();
        // Stopping at a violation also shows the script's caption about it.
        let has_caption =
            stop == StopReason::Violation && self.take_captions(playhead.run.actions());
        if has_caption || finder.has_arrived(playhead.moment()) {
            novelty = Novelty::Scripted;
        }
        NarratedAdvance { at_us: playhead.at.0, stop, novelty }
    }

    fn rate_choice(&mut self, choice: &Choice<Node>) -> Novelty {
        match choice {
            Choice::Fault(fault) => {
                if !fault.is_repair() {
                    self.recent.clear();
                }
                Novelty::New
            }
            Choice::Command(..) => self.classify("a command", ""),
            Choice::Start(_)
            | Choice::Deliver(_)
            | Choice::Sync(_)
            | Choice::Expire(..)
            | Choice::DetectDisconnect(..) => Novelty::None,
        }
    }

    fn rate_notes(&mut self, seen: Observation<'_>) -> Novelty {
        let world = seen.run.world();
        let mut novelty = Novelty::None;
        for event in seen.events {
            let Event::Note { node, note } = event else { continue };
            let sentence = note_text(world, *node, note);
            if sentence.weight == Weight::KeyEvent && !self.muted.contains(*node) {
                novelty = novelty.max(self.classify(sentence.pattern, &sentence.values));
            }
            if world.config().elects_leader(note) {
                self.recent.clear();
            }
        }
        novelty
    }

    /// Records a note. It is a repeat if only numbers differ from an earlier one with its pattern.
    fn classify(&mut self, pattern: &'static str, values: &str) -> Novelty {
        let key = (pattern, values.replace(|letter: char| letter.is_ascii_digit(), ""));
        if self.recent.insert(key) { Novelty::New } else { Novelty::Repeated }
    }

    /// Notes the captions that the script has shown. Returns whether one of them is new.
    fn take_captions(&mut self, states: &[ActionState]) -> bool {
        let before = self.unshown.len();
        self.unshown.retain(|index| !matches!(states[*index], ActionState::Done(_)));
        self.unshown.len() < before
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::test_support::{SECOND_US, action, timeline_at};

    fn narrator(timeline: &Timeline) -> Narrator {
        Narrator::new(&timeline.saved().script, timeline.playhead().run.actions())
    }

    /// The novelty of what happens at each whole second from the second one on, where actions are.
    fn novelties(script: &[Action]) -> Vec<Novelty> {
        let timeline = timeline_at(1, script);
        let mut narrator = narrator(&timeline);
        let mut replay = timeline.replay_ahead().until(Micros(9 * SECOND_US));
        let mut novelties = Vec::new();
        replay.play(&mut timeline.budget(u32::MAX), &mut |seen: Observation<'_>| {
            if narrator.observe(seen).is_some() && seen.advance.at().0.is_multiple_of(SECOND_US) {
                novelties.push(narrator.novelty);
            }
            None
        });
        novelties
    }

    #[test]
    fn fault_makes_repeats_new_again() {
        use Novelty::{New, Repeated};
        let put = |seconds| action(seconds, "c1 put x 1");
        let script = [put(2), put(3), action(4, "crash follower"), put(5)];
        assert_eq!(novelties(&script), [New, Repeated, New, New]);
    }

    #[test]
    fn only_captions_ahead_are_scripted() {
        let caption = |seconds| Action { caption: "Look.".to_owned(), ..action(seconds, "") };
        assert_eq!(novelties(&[caption(1), caption(2)]), [Novelty::Scripted]);
    }
}
