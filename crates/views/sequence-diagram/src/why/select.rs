//! Chooses the few steps that an explanation lists.

use view_model::{StepRecord, Weight};

use super::causes::{History, Obstacle, note_about_key};
use super::reason::Item;
use super::trail::Trail;
use super::{HOPS_MAX, is_decision, is_fault};

/// The most steps that are chosen.
pub(super) const ITEMS_MAX: usize = 9;
/// The most causes among them, so that there is room for their consequences.
const CAUSES_MAX: usize = 4;
/// Steps that are neither near the event nor on the way from a cause only fill a list up to this
/// length.
const SHORT: usize = 4;
/// The distance up to which a step is near the event.
const NEAR: usize = 2;

/// The chosen steps.
pub(super) struct Selection<'a> {
    /// All of them, oldest first.
    pub(super) items: Vec<Item<'a>>,
    /// The faults, losses and commands that they start from.
    pub(super) causes: Vec<Item<'a>>,
    event: Option<Item<'a>>,
}

/// The steps that led to an event. For a violation, `conflicts` are the steps that it contradicts.
pub(super) fn steps<'a>(
    history: History<'a>,
    event: &'a StepRecord,
    conflicts: &[&'a StepRecord],
    tested: Option<&[u64]>,
) -> Selection<'a> {
    let is_violation = !event.violations.is_empty();
    let mut selection =
        Selection { items: Vec::new(), causes: Vec::new(), event: Item::main(event) };
    if is_fault(event) && !is_violation {
        return selection;
    }
    let is_allowed =
        |it: &&StepRecord| !is_fault(it) || tested.is_none_or(|all| all.contains(&it.step));
    let conflicts: Vec<&StepRecord> = conflicts.iter().copied().filter(is_allowed).collect();
    let starts = [&[event][..], &conflicts].concat();
    let (trail, obstacles) = search(history, event, &starts, tested);

    let causes: Vec<Item<'_>> = match tested {
        Some(steps) => steps.iter().filter_map(|step| history.cause(*step)).collect(),
        None => obstacles.iter().filter_map(|(_, it)| it.cause()).collect(),
    };
    selection.causes = causes.into_iter().filter(|it| it.record.step <= event.step).collect();
    selection.causes.sort_by_key(|it| it.position());
    selection.extend(selection.causes.clone(), CAUSES_MAX);

    let evidence = event.violations.first().map(|(_, evidence)| evidence);
    let item = |record: &'a StepRecord| {
        let about_key = evidence.and_then(|it| note_about_key(record, it));
        about_key.or_else(|| Item::main_note(record))
    };
    let conflict = |it: &&'a StepRecord| if is_fault(it) { Item::main(it) } else { item(it) };
    conflicts.iter().filter_map(conflict).for_each(|it| selection.push(it));
    if is_violation {
        selection.extend(bug_notes(history, event, &trail), ITEMS_MAX);
    }
    let on_paths: Vec<_> = obstacles.iter().flat_map(|(visit, _)| trail.path(*visit)).collect();
    let decisions = |distance| trail.within(distance).filter(|it| is_decision(it));
    let from_causes =
        decisions(usize::MAX).filter(|it| on_paths.iter().any(|on| on.step == it.step));
    let losses = obstacles.iter().filter_map(|(_, it)| it.loss);
    selection.extend(losses.take(NEAR), ITEMS_MAX);
    selection.extend(decisions(NEAR).chain(from_causes).filter_map(item), ITEMS_MAX);

    let chain = history.chain(event, HOPS_MAX);
    let rest = chain.last().into_iter().copied().chain(decisions(HOPS_MAX)).chain(chain.clone());
    selection.extend(rest.filter_map(item), if is_violation { ITEMS_MAX - NEAR } else { SHORT });
    selection.items.sort_by_key(|it| it.position());
    selection
}

/// The trail of an event, and for each cause the visit that is nearest to the event among those
/// that it affects. Without tested causes, the nearest obstacles are taken for the causes.
fn search<'a>(
    history: History<'a>,
    event: &'a StepRecord,
    starts: &[&'a StepRecord],
    tested: Option<&[u64]>,
) -> (Trail<'a>, Vec<(usize, Obstacle<'a>)>) {
    let is_violation = !event.violations.is_empty();
    let follows_roles = is_violation || history.changes_role(event);
    let first_cause = tested.and_then(|steps| steps.iter().min().copied());
    let roles_from = first_cause.unwrap_or(if follows_roles { 0 } else { u64::MAX });
    let trail = Trail::search(history, starts, roles_from);

    let mut obstacles: Vec<(usize, Obstacle<'a>)> = Vec::new();
    for (index, visit) in trail.0.iter().enumerate() {
        let mut found = history.obstacles(visit.record);
        if is_violation && visit.distance <= NEAR && is_decision(visit.record) {
            found.extend(history.lost_sends(visit.record, event.step));
        }
        if let Some(steps) = tested {
            let is_tested = |step| steps.contains(&step);
            found.retain(|it| it.steps().any(is_tested));
            found.extend(is_tested(visit.record.step).then_some(Obstacle::at(visit.record)));
        }
        for obstacle in found {
            if obstacles.iter().all(|(_, it)| it.cause() != obstacle.cause()) {
                obstacles.push((index, obstacle));
            }
        }
        // A guess stops at the first step that met an obstacle.
        if tested.is_none() && !obstacles.is_empty() && (!is_violation || NEAR < visit.distance) {
            break;
        }
    }
    if tested.is_none() && follows_roles && !obstacles.is_empty() {
        // The changes of role before the guessed causes are history.
        let guessed: Vec<u64> = obstacles.iter().flat_map(|(_, it)| it.steps()).collect();
        return search(history, event, starts, Some(&guessed));
    }
    (trail, obstacles)
}

/// The nearest notes that show the injected bug, or else the latest one.
fn bug_notes<'a>(history: History<'a>, event: &'a StepRecord, trail: &Trail<'a>) -> Vec<Item<'a>> {
    let shows_bug =
        |record| Item::notes(record).find(|it| it.note().is_some_and(|it| it.shows_bug));
    let near: Vec<Item<'a>> = trail.within(HOPS_MAX).filter_map(shows_bug).take(NEAR).collect();
    if near.is_empty() {
        Vec::from_iter(history.before(event.step).find_map(shows_bug))
    } else {
        near
    }
}

impl<'a> Selection<'a> {
    /// Adds an item, unless it is already there or is the event.
    fn push(&mut self, item: Item<'a>) {
        if self.items.len() < ITEMS_MAX && !self.items.contains(&item) && Some(item) != self.event {
            self.items.push(item);
        }
    }

    /// Adds items while the list is shorter than `length`, except those that only repeat others.
    fn extend(&mut self, items: impl IntoIterator<Item = Item<'a>>, length: usize) {
        for item in items {
            if self.items.len() < length && !self.repeats(item) {
                self.push(item);
            }
        }
    }

    /// Whether a note says what a listed one or the event says, or is the third of its kind.
    fn repeats(&self, item: Item<'a>) -> bool {
        let Some(note) = item.note() else { return false };
        let listed = self.items.iter().chain(&self.event).filter_map(|it| it.note());
        let similar: Vec<_> = listed.filter(|it| it.pattern == note.pattern).collect();
        let limit = if note.weight == Weight::KeyEvent || note.shows_bug { 2 } else { 1 };
        limit <= similar.len() || similar.iter().any(|it| it.values == note.values)
    }
}
