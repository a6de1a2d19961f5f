//! The headlines of a free run: what the user did, and what that changed.
//!
//! A step gets one if it is an action of the user, ends one of their requests, changes the main lane
//! or the leader, has a key note, or violates an invariant. Everything else is left to the picture
//! and the event log, so the last headline after an experiment is its result.
//!
//! Invariant: this only selects. The sentences are those of the faults, requests, lanes and key notes.

use std::collections::VecDeque;

use protocol::{Micros, NodeSet};
use sim::{Choice, Event, Sentence, Step, sentence};
use system_api::{Cluster, Node, headline_note};
use verify::Run;
use view_model::{Health, KeyNote, Lane, LaneValue, Lanes, Narration, Topic, rounded_duration};

use crate::observe::lanes::{LaneLog, LaneTracker};
use crate::observe::replay::Moment;
use crate::observe::request::RequestFollower;
use crate::wording::interventions;

/// The most headlines that are kept. The oldest are dropped first.
const HEADLINES_MAX: usize = 4_096;
/// A key note of a lower rank is told only as the reason for something else.
const RANK_MIN: u8 = 3;
/// A shorter time since the user's last action is not worth telling.
const NOTABLE_WAIT_US: u64 = 1_000_000;

/// A headline, and the step that it is about.
#[derive(Clone, Debug)]
pub(crate) struct Headline {
    pub(crate) step: u64,
    pub(crate) narration: Narration,
    /// Whether it tells only a key note.
    pub(crate) is_note: bool,
}

/// The headlines up to the tip of a run.
#[derive(Default)]
pub(crate) struct Headlines {
    told: VecDeque<Headline>,
    /// The user's actions, by their steps.
    actions: Vec<(u64, Step<Node>)>,
    /// The key notes that were told or may explain a reply, by their steps.
    notes: VecDeque<(u64, SeenNote)>,
}

#[derive(Clone)]
struct SeenNote {
    note: KeyNote,
    /// The clients that it is about.
    clients: NodeSet,
}

/// The step that a run has just made, with what the other observers have read from it.
#[derive(Clone, Copy)]
pub(crate) struct Seen<'a> {
    pub(crate) run: &'a Run<Cluster>,
    pub(crate) step: &'a Step<Node>,
    pub(crate) events: &'a [Event<Node>],
    pub(crate) is_intervention: bool,
    pub(crate) tracker: &'a LaneTracker,
    pub(crate) lanes: &'a LaneLog,
    pub(crate) requests: Option<&'a RequestFollower>,
}

impl Headlines {
    /// The last one up to this step.
    pub(crate) fn at(&self, step: u64) -> Option<&Headline> {
        self.told.iter().rfind(|headline| headline.step <= step)
    }

    /// The first one after this step.
    pub(crate) fn after(&self, step: u64) -> Option<&Headline> {
        self.told.get(self.told.partition_point(|headline| headline.step <= step))
    }

    pub(super) fn truncate(&mut self, steps: u64) {
        self.told.retain(|headline| headline.step <= steps);
        self.actions.retain(|(step, _)| *step <= steps);
        self.notes.retain(|(step, _)| *step <= steps);
    }

    pub(super) fn record(&mut self, seen: Seen<'_>) {
        let step = seen.run.world().steps();
        let action = self.action(seen);
        let note = self.best_note(seen);
        let change = lane_change(seen);
        let mut is_note = false;
        let narration = if let Some(action) = action {
            // What it changes at once is its consequence.
            match change {
                Some(change) => Narration { detail: change.headline, ..action },
                None => action,
            }
        } else if let Some(change) = change {
            self.with_reason(change, note.as_ref())
        } else if let Some(violation) = violation(seen) {
            violation
        } else if let Some(reply) = self.reply(seen) {
            reply
        } else if let Some(note) = note {
            is_note = true;
            Narration {
                detail: self.time_since_action(seen.step.at),
                ..Narration::new(note.present.finished(), "")
            }
        } else {
            return;
        };
        self.told.push_back(Headline { step, narration, is_note });
        if HEADLINES_MAX < self.told.len() {
            self.told.pop_front();
        }
    }

    /// The user's action in this step, together with their others at the same instant.
    fn action(&mut self, Seen { run, step, is_intervention, .. }: Seen<'_>) -> Option<Narration> {
        if !is_intervention {
            return None;
        }
        self.actions.push((run.world().steps(), step.clone()));
        let simultaneous = self.actions.iter().filter(|(_, earlier)| earlier.at == step.at);
        let choices: Vec<&Choice<Node>> = simultaneous.map(|(_, it)| &it.choice).collect();
        Some(interventions::narration(run, &choices))
    }

    /// Remembers the key notes of a step, and returns the highest that is news. After each action of
    /// the user, a kind of note is told once for each client, and once for all servers.
    fn best_note(&mut self, Seen { run, step, events, .. }: Seen<'_>) -> Option<KeyNote> {
        let world = run.world();
        let roster = &world.config().roster;
        let last_action = self.actions.last().map_or(0, |(step, _)| *step);
        let mut best: Option<KeyNote> = None;
        for event in events {
            let Event::Note { node, note } = event else { continue };
            let Some(note) = headline_note(world, run.observed(), *node, note) else { continue };
            // A heartbeat is the reason for nothing, and would crowd out all other notes.
            if note.rank < RANK_MIN && matches!(step.choice, Choice::Expire(..)) {
                continue;
            }
            let named = note.present.nodes();
            let clients = named.iter().filter(|other| roster.is_client(*other)).collect();
            let mut since_action = self.notes.iter().rev().take_while(|(at, _)| last_action <= *at);
            let is_repeat = since_action
                .any(|(_, seen)| seen.note.kind == note.kind && seen.clients == clients);
            if RANK_MIN <= note.rank
                && !is_repeat
                && best.as_ref().is_none_or(|it| it.rank < note.rank)
            {
                best = Some(note.clone());
            }
            self.notes.push_back((world.steps(), SeenNote { note, clients }));
            if HEADLINES_MAX < self.notes.len() {
                self.notes.pop_front();
            }
        }
        best
    }

    /// The note of a step goes before the change that it makes. Without one, a note that the
    /// previous headline has told stays on screen as the reason.
    fn with_reason(&self, mut change: Narration, note: Option<&KeyNote>) -> Narration {
        if let Some(note) = note {
            change.headline =
                Sentence::join([note.present.clone().finished(), change.headline], " ");
        } else if change.detail.is_empty() {
            let previous = self.told.back().map(|headline| headline.step);
            let of_previous = self.notes.iter().filter(|(step, _)| Some(*step) == previous);
            let reasons = of_previous.map(|(_, seen)| &seen.note).filter(|note| !note.is_routine);
            let reason = reasons.max_by_key(|note| note.rank);
            change.detail = reason.map(|note| note.past.clone().finished()).unwrap_or_default();
        }
        change
    }

    fn time_since_action(&self, now: Micros) -> Sentence {
        let Some((_, action)) = self.actions.last() else { return Sentence::default() };
        let passed_us = now.0 - action.at.0;
        if passed_us < NOTABLE_WAIT_US {
            return Sentence::default();
        }
        format!("{} after the last action.", rounded_duration(passed_us)).into()
    }

    /// The end of a request of the user, with what has let it succeed or has kept it from that.
    fn reply(&self, Seen { run, requests, .. }: Seen<'_>) -> Option<Narration> {
        let world = run.world();
        let (request, ending) =
            requests?.ended_in(world.steps()).find(|(request, _)| request.is_intervention)?;
        let meanwhile = self.notes.iter().filter(|(step, _)| request.step <= *step);
        let reason = meanwhile.map(|(_, seen)| &seen.note).rfind(|note| note.is_routine);
        let reason = reason.map(|note| note.past.clone().finished());
        let detail = if ending.has_succeeded { reason } else { request.obstacle(world) };
        Some(Narration { detail: detail.unwrap_or_default(), ..Narration::new(ending.text(), "") })
    }
}

/// What the step has changed in the main lane, or else in who leads the servers.
fn lane_change(Seen { run, tracker, lanes, .. }: Seen<'_>) -> Option<Narration> {
    let is_told = |topic: &Topic| {
        matches!(topic, Topic::Holder(_) | Topic::List(_) | Topic::Chosen | Topic::Leader)
    };
    let world = run.world();
    if !tracker.changed_topics(world.steps()).any(is_told) {
        return None;
    }
    // A moment later, so that what has ended is told in the past tense.
    let after = Moment { step: world.steps(), at: Micros(world.now().0 + 1) };
    let lanes = lanes.lanes(tracker, world.config(), after);
    let has_changed = |lane: &&Lane| is_told(&lane.topic) && lane.last().step == world.steps();
    let lane = lanes.lanes.iter().find(has_changed)?;
    let last = lane.intervals.len() - 1;
    let previous = last.checked_sub(1).map(|previous| &lane.intervals[previous].value);
    // Every proposal begins with no chosen value, and every lock with a wait.
    let is_first_wait = lane.last().value == LaneValue::Nobody && lane.first_normal().is_none();
    // A new leader that is about to commit its first entry is told once, when it has.
    let is_prelude = matches!(lane.last().value, LaneValue::Stuck { .. })
        && previous == Some(&LaneValue::Nobody);
    if is_first_wait || is_prelude {
        return None;
    }
    let headline = lanes.change(lane, last).finished();
    Some(Narration { detail: ended_trouble(&lanes, lane), ..Narration::new(headline, "") })
}

/// For how long something was wrong in a lane, if its last change has ended that.
fn ended_trouble(lanes: &Lanes, lane: &Lane) -> Sentence {
    let last = lane.intervals.len() - 1;
    let Some(previous) = last.checked_sub(1) else { return Sentence::default() };
    let has_recovered =
        lane.health(last) == Health::Normal && Health::Normal < lane.health(previous);
    if has_recovered && lane.first_normal() != Some(last) {
        lanes.duration_clause(lane, previous).finished()
    } else {
        Sentence::default()
    }
}

fn violation(Seen { run, .. }: Seen<'_>) -> Option<Narration> {
    let world = run.world();
    let violation =
        run.violations().iter().rev().take_while(|it| it.step == world.steps()).last()?;
    let name = violation.invariant.name;
    Some(Narration::new(sentence!(world, "The invariant “{name}” is violated."), ""))
}
