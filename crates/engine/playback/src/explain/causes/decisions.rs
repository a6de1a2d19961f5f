//! Collects the timeouts and turning points of a run, which tell why an outage took as long as it did.

use std::collections::{BTreeSet, VecDeque};

use protocol::NodeId;
use sim::{Choice, Event};
use system_api::key_note;
use view_model::{NoteText, Weight};

use crate::observe::replay::Observation;
use crate::wording::notes::listed_note;

/// The most decisions that are kept. The oldest are dropped first.
const DECISIONS_MAX: usize = 32;
/// From this rank on, a key note is a turning point, such as a promotion or a refusal.
const RANK_MIN: u8 = 7;

/// A decision on a timer that has a setting behind it, or a high key note of a server.
#[derive(Clone, Debug)]
pub struct Decision {
    /// Its step.
    pub step: u64,
    /// Its time, in microseconds.
    pub at_us: u64,
    /// The node that decided.
    pub node: NodeId,
    /// Whether that is a client.
    pub is_client: bool,
    /// The name of the timer, if it is a timeout.
    pub timer: Option<&'static str>,
    /// The decision.
    pub note: NoteText,
    /// Its index among the notes of the step that are not silent.
    pub index: usize,
}

/// Keeps the first decision of each kind after each fault, and after a given step.
#[derive(Default)]
pub(super) struct Decisions {
    first_step: u64,
    pub(super) found: VecDeque<Decision>,
    /// The timers and sentence templates since the last of those.
    seen: BTreeSet<(Option<&'static str>, &'static str)>,
}

impl Decisions {
    pub(super) fn new(first_step: u64) -> Self {
        Self { first_step, ..Self::default() }
    }

    pub(super) fn observe(&mut self, seen: Observation<'_>) {
        let (world, Some(step)) = (seen.run.world(), seen.step()) else { return };
        if matches!(step.choice, Choice::Fault(_)) || world.steps() == self.first_step {
            self.seen.clear();
        }
        let Some(node) = step.choice.node() else { return };
        let is_client = world.config().roster.is_client(node);
        let timer =
            if let Choice::Expire(_, timer) = &step.choice { Some(timer.name()) } else { None };
        let timer = timer.filter(|name| {
            world.config().settings.behind_timers().any(|setting| setting.timers.contains(name))
        });
        let notes = seen.events.iter().filter_map(|event| {
            if let Event::Note { note, .. } = event { Some(note) } else { None }
        });
        let is_turning_point = |note| {
            key_note(world, seen.run.observed(), node, note).is_some_and(|key| RANK_MIN <= key.rank)
        };
        if timer.is_none() && (is_client || !notes.clone().any(is_turning_point)) {
            return;
        }
        let listed = notes.filter_map(|note| Some((note, listed_note(seen.run, node, note)?)));
        let key_events =
            listed.enumerate().filter(|(_, (_, text))| text.weight == Weight::KeyEvent);
        // Beside the step's first decision, such as winning an election, the turning point is the news.
        let chosen =
            key_events.min_by_key(|(_, (note, _))| timer.is_none() && !is_turning_point(note));
        let Some((index, (_, note))) = chosen else { return };
        if self.seen.insert((timer, note.pattern)) {
            if self.found.len() == DECISIONS_MAX {
                self.found.pop_front();
            }
            let (step, at_us) = (world.steps(), step.at.0);
            self.found.push_back(Decision { step, at_us, node, is_client, timer, note, index });
        }
    }
}
