//! Collects the timeouts and expiries of a run, which tell why an outage took as long as it did.

use std::collections::{BTreeSet, VecDeque};

use protocol::NodeId;
use sim::{Choice, Event};
use view_model::{NoteText, Weight};

use crate::observe::replay::Observation;
use crate::wording::notes::listed_note;

/// The most timeouts that are kept. The oldest are dropped first.
const TIMEOUTS_MAX: usize = 32;

/// A decision on a timer that has a setting behind it.
#[derive(Clone, Debug)]
pub struct Timeout {
    /// Its step.
    pub step: u64,
    /// Its time, in microseconds.
    pub at_us: u64,
    /// The node that decided.
    pub node: NodeId,
    /// Whether that is a client.
    pub is_client: bool,
    /// The name of the timer.
    pub timer: &'static str,
    /// The decision.
    pub note: NoteText,
    /// Its index among the notes of the step that are not silent.
    pub index: usize,
}

/// Keeps the first timeout of each kind after each fault, and after a given step.
#[derive(Default)]
pub(super) struct Timeouts {
    first_step: u64,
    pub(super) found: VecDeque<Timeout>,
    /// The timers and sentence templates since the last of those.
    seen: BTreeSet<(&'static str, &'static str)>,
}

impl Timeouts {
    pub(super) fn new(first_step: u64) -> Self {
        Self { first_step, ..Self::default() }
    }

    pub(super) fn observe(&mut self, seen: Observation<'_>) {
        let (world, Some(step)) = (seen.run.world(), seen.step()) else { return };
        if matches!(step.choice, Choice::Fault(_)) || world.steps() == self.first_step {
            self.seen.clear();
        }
        let Choice::Expire(node, timer) = &step.choice else { return };
        let timer = timer.name();
        if !world.config().settings.behind_timers().any(|it| it.timers.contains(&timer)) {
            return;
        }
        let notes = seen.events.iter().filter_map(|event| {
            let Event::Note { node, note } = event else { return None };
            listed_note(seen.run, *node, note)
        });
        let decision = notes.enumerate().find(|(_, it)| it.weight == Weight::KeyEvent);
        let Some((index, note)) = decision else { return };
        if self.seen.insert((timer, note.pattern)) {
            if self.found.len() == TIMEOUTS_MAX {
                self.found.pop_front();
            }
            let is_client = world.config().roster.is_client(*node);
            let (step, at_us) = (world.steps(), step.at.0);
            self.found.push_back(Timeout {
                step,
                at_us,
                node: *node,
                is_client,
                timer,
                note,
                index,
            });
        }
    }
}
