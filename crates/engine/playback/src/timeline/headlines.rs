//! The headlines of a free run: what the user did, and what that changed.
//!
//! A step gets one if it is an action of the user, ends one of their requests, changes the main lane
//! or the leader, has a key note, or violates an invariant. Everything else is left to the picture
//! and the event log. Like events share one, which is then reworded and becomes the newest.
//!
//! Invariant: this only selects. The sentences are those of the faults, requests, lanes and key notes.
//!
//! Invariant: a note is the reason for a headline only if it is from the same step.

mod lane_change;
pub(crate) mod notes;

use std::cmp::Reverse;
use std::collections::{BTreeSet, VecDeque};

use protocol::NodeSet;
use sim::{Choice, Event, Fault, Sentence, Step, sentence};
use system_api::{Cluster, Node};
use verify::Run;
use view_model::{Health, Lanes, Narration, Topic};

use self::lane_change::{LaneChange, lane_change};
use self::notes::{Identity, NoteEvent};
use crate::observe::lanes::{LaneLog, LaneTracker};
use crate::observe::request::RequestFollower;
use crate::observe::violation;
use crate::wording::interventions;

/// The most wordings that are kept. The oldest are dropped first.
const WORDINGS_MAX: usize = 4_096;

/// The rank of a note about a lost or rejected write.
const LOSS_RANK: u8 = 9;
/// From this rank on, a note is a cause, such as an expiry, and belongs to the result.
const CAUSE_RANK: u8 = 6;

/// A headline, as it is worded from one step on.
#[derive(Clone)]
pub struct Headline {
    /// It counts the headlines of the run, from 1. A new wording keeps it.
    pub number: usize,
    /// The step that it is about.
    pub step: u64,
    /// The time of that step, in microseconds.
    pub at_us: u64,
    /// The time of its first wording.
    pub(crate) first_us: u64,
    /// The event, with its reason as the detail.
    pub narration: Narration,
    source: Source,
}

/// What a headline tells.
#[derive(Clone)]
enum Source {
    /// The user's action, or the same one on several nodes at one instant.
    Action(Vec<Choice<Node>>),
    /// A key note of these nodes.
    Note {
        identity: Identity,
        nodes: NodeSet,
        plural: Option<Sentence>,
        rank: u8,
        is_retry: bool,
    },
    /// A change of a lane, after which it has this health, and the trouble that it has ended.
    Lane(Topic, Health, Option<Sentence>),
    Reply,
    Violation,
}

impl Headline {
    /// How many of the newest can still be reworded.
    pub(crate) const OPEN: usize = 3;

    /// The lane whose change it tells, if it tells one.
    pub const fn topic(&self) -> Option<&Topic> {
        if let Source::Lane(topic, ..) = &self.source { Some(topic) } else { None }
    }

    /// Whether it tells of something that must never happen.
    pub const fn is_unsafe(&self) -> bool {
        matches!(self.source, Source::Violation | Source::Lane(_, Health::Unsafe, _))
    }

    /// Whether it replaces a headline that has not been read yet.
    pub(crate) const fn is_urgent(&self) -> bool {
        self.is_action() || self.is_unsafe()
    }

    /// Of the headlines that wait for their turn, the latest of the highest priority is shown.
    pub(crate) const fn priority(&self) -> (u8, u8) {
        (self.importance(), self.rank())
    }

    /// The rank of its key note, or zero if it tells something else.
    const fn rank(&self) -> u8 {
        if let Source::Note { rank, .. } = self.source { rank } else { 0 }
    }

    /// Of the headlines since an action, the latest of the most important ones is its result.
    const fn importance(&self) -> u8 {
        match self.source {
            Source::Violation | Source::Note { rank: LOSS_RANK, .. } => 3,
            Source::Lane(..) | Source::Reply => 2,
            Source::Note { .. } => 1,
            Source::Action(_) => 0,
        }
    }

    /// The health of the lane whose change it tells, if it tells one.
    pub(crate) const fn health(&self) -> Option<Health> {
        if let Source::Lane(_, health, _) = self.source { Some(health) } else { None }
    }

    fn ended_trouble(&self) -> Option<Sentence> {
        if let Source::Lane(.., trouble) = &self.source { trouble.clone() } else { None }
    }

    /// Whether a node only tries again, in another term, ballot or entry. That is listed, but no news.
    pub(crate) const fn is_retry(&self) -> bool {
        matches!(self.source, Source::Note { is_retry: true, .. })
    }

    const fn identity(&self) -> Option<&Identity> {
        if let Source::Note { identity, .. } = &self.source { Some(identity) } else { None }
    }

    const fn is_action(&self) -> bool {
        matches!(self.source, Source::Action(_))
    }
}

/// The headlines up to the tip of a run.
#[derive(Default)]
pub(crate) struct Headlines {
    /// Every wording, in the order of their steps.
    wordings: VecDeque<Headline>,
    /// The steps of the user's actions.
    actions: Vec<u64>,
    /// The key notes that were told, by their steps.
    notes: Vec<(u64, Identity)>,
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
    /// The last `count` headlines as they read after this step, in the order of their last wordings.
    pub(crate) fn up_to(&self, step: u64, count: usize) -> Vec<&Headline> {
        let mut found: Vec<&Headline> = self.latest_first(step).take(count).collect();
        found.reverse();
        found
    }

    fn latest_first(&self, step: u64) -> impl Iterator<Item = &Headline> {
        let end = self.wordings.partition_point(|headline| headline.step <= step);
        let mut numbers = BTreeSet::new();
        self.wordings.range(..end).rev().filter(move |wording| numbers.insert(wording.number))
    }

    /// The most important headline from the user's last action up to this step, with its detail.
    /// A violation is left to the status.
    pub(crate) fn last_result(&self, step: u64) -> Option<Sentence> {
        let action = *self.actions.iter().rfind(|action| **action <= step)?;
        let mut since: Vec<&Headline> =
            self.latest_first(step).take_while(|headline| action <= headline.step).collect();
        // An attempt that had to be repeated has come to nothing.
        let retries: Vec<&Identity> = since
            .iter()
            .filter(|headline| headline.is_retry())
            .filter_map(|retry| retry.identity())
            .collect();
        since.retain(|headline| match &headline.source {
            Source::Note { identity, .. } => !retries.iter().any(|retry| retry.is_like(identity)),
            // The status says that nobody leads, and why.
            Source::Lane(Topic::Leader, health, _) => *health == Health::Normal,
            Source::Action(_) | Source::Lane(..) | Source::Reply => true,
            Source::Violation => false,
        });
        let result = since.iter().min_by_key(|headline| Reverse(headline.importance()))?;
        let Narration { headline, detail, .. } = result.narration.clone();
        let cause = since.iter().find(|headline| CAUSE_RANK <= headline.rank());
        let last_note = since.iter().find(|headline| 0 < headline.rank());
        let text_of = |headline: &Headline| headline.narration.headline.clone();
        let sentences = match (&result.source, cause.or(last_note)) {
            // A bare reply or note says little without the cause before it, or the notification after it.
            (Source::Reply | Source::Note { .. }, Some(note))
                if detail.is_empty() && note.number != result.number =>
            {
                let noted = text_of(note);
                if note.step < result.step { [noted, headline] } else { [headline, noted] }
            }
            // The status says who holds it. A routine release must not hide what went wrong.
            (Source::Lane(topic @ Topic::Holder(_), _, own), _) if !detail.is_empty() => {
                let mut changes = since.iter().filter(|headline| headline.topic() == Some(topic));
                let trouble = changes.find_map(|change| change.ended_trouble());
                match cause.filter(|cause| result.step < cause.step) {
                    Some(later) => [detail, text_of(later)],
                    None => [trouble.filter(|_| own.is_none()).unwrap_or_default(), detail],
                }
            }
            _ => [headline, detail],
        };
        Some(Sentence::join(sentences.into_iter().filter(|text| !text.is_empty()), " "))
    }

    /// The newest one after this step.
    pub(crate) fn at(&self, step: u64) -> Option<&Headline> {
        self.latest_first(step).next()
    }

    pub(super) fn truncate(&mut self, steps: u64) {
        self.wordings.retain(|headline| headline.step <= steps);
        self.actions.retain(|action| *action <= steps);
        self.notes.retain(|(step, _)| *step <= steps);
    }

    pub(super) fn record(&mut self, seen: Seen<'_>) {
        let step = seen.run.world().steps();
        if seen.is_intervention {
            self.actions.push(step);
        }
        let notes = NoteEvent::all(seen.run, seen.events);
        let change = lane_change(seen.run.world(), seen.tracker, seen.lanes);
        let reply = seen.requests.and_then(|requests| requests.reply_in(step));
        let violations = violation::since(seen.run.violations(), step);
        let mut violation = violation::principal(violations, None, &Lanes::default());

        if seen.is_intervention {
            // What it changes at once is its consequence.
            let noted = self.reason(&notes, seen);
            self.add_action(change.map(|change| change.text).or(noted), seen);
        } else if let Some(change) = change {
            // Two holders are the violation itself, so it needs no headline of its own.
            violation.take_if(|_| change.health == Health::Unsafe);
            self.add_change(change, &notes, seen);
        } else if reply.is_none() {
            self.add_note(&notes, seen);
        }
        if let Some((request, ending)) = reply {
            let reason = if ending.has_succeeded {
                self.reason(&notes, seen)
            } else {
                request.obstacle(seen.run.world())
            };
            self.add(with_detail(ending.text(), reason), Source::Reply, seen);
        }
        if let Some(violation) = violation {
            let excuse = violation.broken_assumption.clone().map(Sentence::from);
            let narration = with_detail(violation.message.clone().finished(), excuse);
            self.add(narration, Source::Violation, seen);
        }
    }

    fn newest(&self) -> Option<&Headline> {
        self.at(u64::MAX)
    }

    /// The key notes that were told since the user's last action.
    fn recent_notes(&self) -> impl Iterator<Item = &Identity> {
        let action = self.actions.last().copied().unwrap_or(0);
        let first = self.notes.partition_point(|(step, _)| *step < action);
        self.notes[first..].iter().map(|(_, identity)| identity)
    }

    fn add(&mut self, narration: Narration, source: Source, seen: Seen<'_>) {
        let open = self.latest_first(u64::MAX).take(Headline::OPEN);
        let number = open.map(|headline| headline.number + 1).max().unwrap_or(1);
        self.word(number, narration, source, seen);
    }

    /// Gives the headline with this number its words from now on.
    fn word(&mut self, number: usize, narration: Narration, source: Source, seen: Seen<'_>) {
        let step = seen.run.world().steps();
        let earlier =
            self.latest_first(step).take(Headline::OPEN).find(|open| open.number == number);
        let first_us = earlier.map_or(seen.step.at.0, |earlier| earlier.first_us);
        self.wordings.push_back(Headline {
            first_us,
            number,
            step,
            at_us: seen.step.at.0,
            narration,
            source,
        });
        if self.wordings.len() > WORDINGS_MAX {
            self.wordings.pop_front();
        }
    }

    fn add_action(&mut self, consequence: Option<Sentence>, seen: Seen<'_>) {
        let choice = &seen.step.choice;
        if let Some(Headline { number, at_us, source: Source::Action(earlier), .. }) = self.newest()
            && *at_us == seen.step.at.0
        {
            if let Some(narration) = departure(earlier, seen) {
                return self.word(*number, narration, Source::Action(Vec::new()), seen);
            }
            let together: Vec<&Choice<Node>> = earlier.iter().chain([choice]).collect();
            if interventions::shared_verb(&together).is_some() {
                let narration = interventions::narration(seen.run, &together);
                let source = Source::Action(together.into_iter().cloned().collect());
                return self.word(*number, narration, source, seen);
            }
        }
        let mut narration = interventions::narration(seen.run, &[choice]);
        if let Some(consequence) = consequence {
            narration.detail = consequence;
        }
        self.add(narration, Source::Action(vec![choice.clone()]), seen);
    }

    fn add_change(&mut self, change: LaneChange, notes: &[NoteEvent], seen: Seen<'_>) {
        let LaneChange { text, ended_trouble, topic, health } = change;
        let reason = self.reason(notes, seen);
        // The notes of an election or of a new list say what the lane would, and how it came about.
        let is_told_by_note =
            matches!(topic, Topic::Leader | Topic::List(_)) && notes.iter().any(NoteEvent::is_news);
        let (headline, reason) = match reason {
            Some(note) if is_told_by_note => (note, None),
            reason => (text, reason),
        };
        let detail = Sentence::join(reason.into_iter().chain(ended_trouble.clone()), " ");
        self.add(
            with_detail(headline, Some(detail)),
            Source::Lane(topic, health, ended_trouble),
            seen,
        );
    }

    /// The highest note of a step, as the second line of that step's headline.
    fn reason(&mut self, notes: &[NoteEvent], seen: Seen<'_>) -> Option<Sentence> {
        let reasons = notes.iter().filter(|event| event.is_news() || event.is_stage());
        let best = reasons.max_by_key(|event| event.note.rank)?;
        self.remember(best, seen);
        Some(best.note.present.clone().finished())
    }

    /// Returns whether the note is no repeat.
    fn remember(&mut self, event: &NoteEvent, seen: Seen<'_>) -> bool {
        let is_new = !self.is_repeat(event);
        if is_new {
            self.notes.push((seen.run.world().steps(), event.identity.clone()));
        }
        is_new
    }

    fn is_repeat(&self, event: &NoteEvent) -> bool {
        event.identity.is_repeat(self.recent_notes())
    }

    /// Whether a note is about a later round than the first of its kind, or about one that cannot
    /// succeed, because the cluster is stalled.
    fn is_retry(&self, identity: &Identity, seen: Seen<'_>) -> bool {
        let world = seen.run.world();
        let first = self.recent_notes().find(|told| told.is_like(identity));
        first.is_some_and(|first| first != identity)
            || identity.has_round() && world.config().system.diagnosis(world).is_some()
    }

    /// Tells the highest note of a step, if that is news.
    fn add_note(&mut self, notes: &[NoteEvent], seen: Seen<'_>) {
        let awaited = seen.requests.and_then(RequestFollower::pending);
        let best = notes
            .iter()
            .filter(|event| event.is_told(awaited))
            .max_by_key(|event| (!self.is_repeat(event), event.note.rank));
        let Some(event) = best else { return };
        let (number, mut nodes) = self.headline_to_join(event).unzip();
        let is_new = self.remember(event, seen);

        let nodes = nodes.get_or_insert_default();
        nodes.insert(event.node);
        let world = seen.run.world();
        let text = match &event.note.plural {
            Some(plural) if nodes.count() > 1 => {
                sentence!(world, "{} {}", world.config().roster.list(nodes.iter()), plural)
            }
            Some(_) | None => event.note.present.clone(),
        };
        let narration = with_detail(text.finished(), None);
        let rank = if event.note.is_loss { LOSS_RANK } else { event.note.rank };
        let source = Source::Note {
            identity: event.identity.clone(),
            nodes: *nodes,
            plural: event.note.plural.clone(),
            rank,
            is_retry: rank < LOSS_RANK && self.is_retry(&event.identity, seen),
        };
        match number {
            Some(number) => self.word(number, narration, source, seen),
            None if is_new => self.add(narration, source, seen),
            None => {}
        }
    }

    /// The number of a recent headline that can tell this note too, and the nodes that it keeps.
    fn headline_to_join(&self, event: &NoteEvent) -> Option<(usize, NodeSet)> {
        let shown = self.up_to(u64::MAX, Headline::OPEN);
        let since_action = shown.into_iter().rev().take_while(|headline| !headline.is_action());
        for (age, headline) in since_action.enumerate() {
            let Source::Note { identity, nodes, plural, .. } = &headline.source else { continue };
            if plural.is_some() && *plural == event.note.plural && !nodes.contains(event.node) {
                return Some((headline.number, *nodes));
            }
            // A server that campaigns again and again would bury all else. So would
            // two that take turns, as in the repair of a log, once the first rounds are told.
            let is_next_round = identity.is_like(&event.identity) && *identity != event.identity;
            let is_last_turn = age == 0 || age == 1 && self.is_repeat(event);
            if is_last_turn && is_next_round && nodes.contains(event.node) {
                return Some((headline.number, NodeSet::default()));
            }
        }
        None
    }
}

/// A server that is switched off as it is removed has not crashed. `earlier` is the action before.
fn departure(earlier: &[Choice<Node>], seen: Seen<'_>) -> Option<Narration> {
    let ([Choice::Command(leader, command)], Choice::Fault(fault)) = (earlier, &seen.step.choice)
    else {
        return None;
    };
    let Fault::Crash(server) = **fault else { return None };
    let world = seen.run.world();
    let system = world.config().system;
    let voters = system.status(world, *leader).voters;
    if !system.spec().command_line?.changes_members(command) || voters.contains(server) {
        return None;
    }
    let rule =
        format!("A majority is now {} of {}.", protocol::majority(voters.count()), voters.count());
    Some(with_detail(sentence!(world, "{} leaves.", server), Some(rule.into())))
}

fn with_detail(headline: Sentence, detail: Option<Sentence>) -> Narration {
    Narration { detail: detail.unwrap_or_default(), ..Narration::new(headline, "") }
}
