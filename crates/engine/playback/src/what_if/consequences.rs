//! Chooses the few events after each intervention that a lecturer would stop at.

use std::collections::{BTreeMap, BTreeSet};

use protocol::{Micros, NodeId};
use scene::Order;
use sim::sentence;
use verify::Violation;
use view_model::{MarkKind, Narration, Weight};

use super::look_ahead::{KeyEvent, LookAhead};
use super::stops::{Caption, Stop, StopPosition};

/// The most consequences of one intervention, apart from a violation.
const CONSEQUENCES_MAX: usize = 4;
/// An event that the baseline has this often is routine, whenever it happens.
const ROUTINE_COUNT: usize = 3;

/// Events are of one kind if only their numbers differ.
type Kind = (NodeId, &'static str, String);

/// The stops at the interventions and at their consequences, in order.
pub(super) fn stops(actual: &LookAhead, baseline: &LookAhead) -> Vec<Stop> {
    let mut expected: BTreeMap<Kind, Vec<Micros>> = BTreeMap::new();
    for event in &baseline.record.events {
        expected.entry(kind(event)).or_default().push(event.at);
    }
    let is_new = |event: &KeyEvent| {
        let is_near = |at: &Micros| at.0.abs_diff(event.at.0) <= actual.record.tolerance_us();
        let times = expected.get(&kind(event));
        times.is_none_or(|times| times.len() < ROUTINE_COUNT && !times.iter().any(is_near))
    };
    let mut stops = Vec::new();
    for (index, (first, step)) in actual.record.interventions.iter().enumerate() {
        let next = actual.record.interventions.get(index + 1);
        // Interventions at one instant share a stop.
        if next.is_some_and(|(_, next)| next.at == step.at) {
            continue;
        }
        let position = StopPosition { at: step.at, step: Some(*first) };
        stops.push(Stop { position, caption: Caption::Intervention(step.choice.clone()) });
        let steps = first + 1..next.map_or(u64::MAX, |(next, _)| *next);
        let violations = || actual.run.violations().iter().filter(|it| steps.contains(&it.step));
        let violation = violations().next();
        let before = steps.start..violation.map_or(steps.end, |it| it.step);
        let events = actual
            .record
            .events
            .iter()
            .filter(|it| before.contains(&it.step) && it.at <= baseline.record.end);
        let chosen = choose(&events.collect::<Vec<_>>(), &is_new);
        stops.extend(chosen.into_iter().map(|event| event_stop(actual, event)));
        // The outcome follows the first violation, but only after all steps of its instant.
        let mut told = BTreeSet::new();
        let simultaneous =
            violations().filter(|it| violation.is_some_and(|first| first.at == it.at));
        stops.extend(
            simultaneous.filter(|it| told.insert(it.step)).map(|it| violation_stop(actual, it)),
        );
    }
    stops
}

fn kind(KeyEvent { node, note, mark, .. }: &KeyEvent) -> Kind {
    // Under load every change leads to other replies, which says nothing about it.
    if note.weight == Weight::Routine && *mark == Some(MarkKind::Response) {
        return (*node, "", String::new());
    }
    (*node, note.pattern, note.values.replace(|it: char| it.is_ascii_digit(), ""))
}

/// The best events, in order of time. They are ranked: a takeover; the first new event, which is
/// usually a timeout; the start of the election; the commit that shows the recovery; the last new
/// event; other new ones. Of events with the same sentence, only the first can be new.
fn choose<'a>(events: &[&'a KeyEvent], is_new: &dyn Fn(&KeyEvent) -> bool) -> Vec<&'a KeyEvent> {
    let (all, mut told) = (|| events.iter().copied(), BTreeSet::new());
    let new: Vec<&KeyEvent> =
        all().filter(|it| is_new(it) && told.insert(it.note.pattern)).collect();
    let takeovers = || all().filter(|it| it.is_takeover).take(2);
    let elected = takeovers().next().map_or(0, |it| it.step);
    let campaign = all().find(|it| it.step < elected && it.mark == Some(MarkKind::Role));
    let commit = all().find(|it| elected < it.step && it.mark == Some(MarkKind::Commit));
    let ranked = takeovers()
        .chain(new.first().copied())
        .chain(campaign)
        .chain(commit)
        .chain(new.last().copied().filter(|_| elected == 0))
        .chain(new.iter().copied().filter(|it| it.mark.is_some()))
        .chain(new.iter().copied());
    let mut steps = BTreeSet::new();
    let mut chosen: Vec<&KeyEvent> =
        ranked.filter(|it| steps.insert(it.step)).take(CONSEQUENCES_MAX).collect();
    chosen.order_by_key(|event| event.step);
    chosen
}

fn violation_stop(actual: &LookAhead, violation: &Violation) -> Stop {
    let Violation { invariant, message, at, step, .. } = violation;
    let headline =
        format!("{}, {} is violated.", actual.record.elapsed_phrase(*at), invariant.name);
    let narration = Narration { detail: message.clone(), ..Narration::new(headline, "") };
    Stop {
        position: StopPosition { at: *at, step: Some(*step) },
        caption: Caption::Text(narration),
    }
}

fn event_stop(actual: &LookAhead, event: &KeyEvent) -> Stop {
    let KeyEvent { node, note, .. } = event;
    let (world, opening) = (actual.run.world(), actual.record.elapsed_phrase(event.at));
    let trigger = if event.is_timeout { "a timer expires: " } else { "" };
    let headline = sentence!(world, "{opening}, {trigger}{} {}", node, note.text);
    let position = StopPosition { at: event.at, step: Some(event.step) };
    Stop { position, caption: Caption::Text(Narration::new(headline, note.rule.clone())) }
}
