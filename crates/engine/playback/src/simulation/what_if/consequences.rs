//! Chooses the few events after each intervention that a lecturer would stop at.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use protocol::{Micros, NodeId};
use sim::sentence;
use view_model::{MarkKind, Narration};

use super::probe::{KeyEvent, Probe};
use super::{Caption, Place, Stop};

/// The most consequences of one intervention, apart from a violation.
const CONSEQUENCES_MAX: usize = 4;
/// An event that the baseline has this often is routine, whenever it happens.
const ROUTINE_COUNT: usize = 3;

/// Events are of one kind if only their numbers differ.
type Kind = (NodeId, &'static str, String);

/// Why an event is worth a stop, the better reason last.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Reason {
    /// The baseline does not have it.
    New,
    /// It is new, and a client learns a result or a role changes.
    Marked,
    /// It is the last new one, or the first commit with which the system goes on.
    Recovery,
    /// It is the first new one, which is usually a timeout.
    Detection,
    Takeover,
}

/// The stops at the interventions and at their consequences, in order.
pub(super) fn stops(actual: &Probe, baseline: &Probe) -> Vec<Stop> {
    let mut expected: BTreeMap<Kind, Vec<Micros>> = BTreeMap::new();
    for event in &baseline.events {
        expected.entry(kind(event)).or_default().push(event.at);
    }
    let is_new = |event: &KeyEvent| {
        let is_near = |at: &Micros| at.0.abs_diff(event.at.0) <= actual.tolerance_us();
        let times = expected.get(&kind(event));
        times.is_none_or(|times| times.len() < ROUTINE_COUNT && !times.iter().any(is_near))
    };
    let mut stops = Vec::new();
    for (index, (first, step)) in actual.interventions.iter().enumerate() {
        let next = actual.interventions.get(index + 1);
        // Interventions at one instant share a stop.
        if next.is_some_and(|(_, next)| next.at == step.at) {
            continue;
        }
        let place = Place { at: step.at, step: Some(*first) };
        stops.push(Stop { place, caption: Caption::Intervention(step.choice.clone()) });
        let steps = first + 1..next.map_or(u64::MAX, |(next, _)| *next);
        let violation = actual.run.violations().iter().find(|it| steps.contains(&it.step));
        let steps = steps.start..violation.map_or(steps.end, |it| it.step);
        let events =
            actual.events.iter().filter(|it| steps.contains(&it.step) && it.at <= baseline.end);
        let chosen = choose(&events.collect::<Vec<_>>(), &is_new);
        stops.extend(chosen.into_iter().map(|event| event_stop(actual, event)));
        stops.extend(violation.map(|it| {
            let (elapsed, name) = (actual.elapsed(it.at), it.invariant.name);
            let headline = format!("After {elapsed}, {name} is violated.");
            let narration =
                Narration { detail: it.message.clone(), ..Narration::new(headline, "") };
            Stop {
                place: Place { at: it.at, step: Some(it.step) },
                caption: Caption::Text(narration),
            }
        }));
    }
    stops
}

fn kind(KeyEvent { node, note, .. }: &KeyEvent) -> Kind {
    (*node, note.pattern, note.values.replace(|it: char| it.is_ascii_digit(), ""))
}

/// The best events, in order. Of those with the same sentence, only the first can be new.
fn choose<'a>(events: &[&'a KeyEvent], is_new: &dyn Fn(&KeyEvent) -> bool) -> Vec<&'a KeyEvent> {
    let mut told = BTreeSet::new();
    let new = events.iter().copied().filter(|it| is_new(it) && told.insert(it.note.pattern));
    let new: Vec<&KeyEvent> = new.collect();
    let mut ranked: Vec<(Reason, &KeyEvent)> = Vec::new();
    for (index, event) in new.iter().enumerate() {
        let reason = match event.mark {
            _ if index == 0 => Reason::Detection,
            _ if index + 1 == new.len() => Reason::Recovery,
            Some(_) => Reason::Marked,
            None => Reason::New,
        };
        ranked.push((reason, event));
    }
    let takeover = events.iter().copied().find(|it| it.is_takeover);
    ranked.extend(takeover.map(|it| (Reason::Takeover, it)));
    let later =
        events.iter().copied().filter(|it| takeover.is_none_or(|first| first.step < it.step));
    let commits = later.filter(|it| it.mark == Some(MarkKind::Commit));
    ranked.extend(commits.take(1).map(|it| (Reason::Recovery, it)));
    ranked.sort_by_key(|(reason, event)| (Reverse(*reason), event.step));
    let mut steps = BTreeSet::new();
    let distinct = ranked.into_iter().map(|(_, event)| event).filter(|it| steps.insert(it.step));
    let mut chosen: Vec<&KeyEvent> = distinct.take(CONSEQUENCES_MAX).collect();
    chosen.sort_by_key(|event| event.step);
    chosen
}

fn event_stop(actual: &Probe, event: &KeyEvent) -> Stop {
    const TIMES_OUT: &str = "times out";
    let KeyEvent { node, note, .. } = event;
    let (world, elapsed) = (actual.run.world(), actual.elapsed(event.at));
    // Some sentences say so themselves.
    let headline = if event.is_timeout && !note.text.starts_with(TIMES_OUT) {
        sentence!(world, "After {elapsed}, {} {TIMES_OUT} and {}", node, note.text)
    } else {
        sentence!(world, "After {elapsed}, {} {}", node, note.text)
    };
    let place = Place { at: event.at, step: Some(event.step) };
    Stop { place, caption: Caption::Text(Narration::new(headline, note.rule.clone())) }
}
