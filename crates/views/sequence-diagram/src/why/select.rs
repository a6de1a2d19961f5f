//! Chooses the few steps that an explanation lists.

use view_model::{StepRecord, Weight};

use super::causal_past::{CausalPast, NEAR};
use super::causes::History;
use super::influence::{self, Influence};
use super::reason::StepPart;
use super::{HOPS_MAX, is_decision, is_fault, side_effects};

/// The most causes that are listed.
pub(super) const CAUSES_MAX: usize = 4;
/// The most steps that are listed between the causes and the event.
pub(super) const STEPS_MAX: usize = 7;
/// Steps that are neither near the event nor on the way from a cause only fill a list up to this
/// length.
const STEPS_MIN: usize = 4;
/// The most steps of one kind: losses, or notes with the same sentence template.
const SIMILAR_MAX: usize = 2;

/// The chosen steps.
pub(super) struct Selection<'a> {
    /// The faults and losses that the explanation starts from.
    pub(super) causes: Vec<StepPart<'a>>,
    /// The steps in between, the most important first.
    pub(super) steps: Vec<StepPart<'a>>,
    /// The event, or what violated the invariant.
    pub(super) last: Option<StepPart<'a>>,
}

/// The steps that led to an event. For a violation, `conflicts` are the steps that it contradicts.
pub(super) fn steps<'a>(
    history: History<'a>,
    event: &'a StepRecord,
    conflicts: &[&'a StepRecord],
    tested: Option<&[u64]>,
) -> Selection<'a> {
    let evidence = event.violations.first().map(|(_, evidence)| evidence);
    let item = |record| StepPart::most_relevant(record, evidence);
    let decision = evidence.filter(|_| !is_fault(event)).and_then(|_| item(event));
    let last = decision.or_else(|| StepPart::main(event));
    let mut selection = Selection { causes: Vec::new(), steps: Vec::new(), last };
    if is_fault(event) && evidence.is_none() {
        return selection;
    }
    let (faults, conflicts): (Vec<_>, Vec<_>) =
        conflicts.iter().copied().partition(|it| is_fault(it));
    let subjects = evidence.map_or(Vec::new(), |it| history.about_subjects(event, it));
    let starts = [event].into_iter().chain(conflicts.iter().copied());
    let starts: Vec<_> = starts.chain(subjects.iter().map(|it| it.record)).collect();
    let (past, influences) = influence::search(history, &starts, tested);

    let guessed =
        influences.iter().map(|it| it.cause).chain(faults.into_iter().filter_map(StepPart::main));
    match tested {
        Some(steps) => {
            selection.add_causes(steps.iter().filter_map(|it| history.cause(*it)), event);
        }
        None => selection.add_causes(guessed, event),
    }
    let first_side = conflicts.iter().map(|it| it.step).min();
    // A violation may show only when the write of a decision reaches the disk.
    let written = history.origin(event).filter(|_| event.notes.is_empty());
    written.into_iter().chain(conflicts).filter_map(item).for_each(|it| selection.push(it));
    subjects.into_iter().for_each(|it| selection.push(it));
    if let Some(evidence) = evidence {
        let shows_bug = |record| StepPart::notes(record).find(|it| it.shows_bug());
        let near = || past.within(HOPS_MAX).filter_map(shows_bug);
        let decisions = near().filter(|it| it.is_key_event() && Some(*it) != last);
        // What the bug did between the two sides of a conflict matters more than what it did before.
        let is_earlier = |it: &StepPart<'a>| Some(it.record.step) < first_side;
        selection.extend(decisions.min_by_key(is_earlier), STEPS_MAX);
        if !selection.shows_bug() {
            let latest = || history.before(event.step).find_map(shows_bug);
            selection
                .extend(near().min_by_key(|it| !it.is_by(evidence)).or_else(latest), STEPS_MAX);
        }
        selection.extend(history.initiating_timeout(event).and_then(item), STEPS_MAX);
    }
    selection.extend(losses(history, event, &influences).into_iter().take(SIMILAR_MAX), STEPS_MAX);
    let has_visit = |cause| influences.iter().any(|it| it.cause == cause && it.visit.is_some());
    let effects = selection.causes.iter().filter_map(|cause| {
        let is_told = has_visit(*cause) && !is_decision(cause.record);
        history.first_effect(cause.record, event).filter(|_| !is_told)
    });
    selection.extend(effects.collect::<Vec<_>>(), STEPS_MAX);
    selection
        .extend(consequences(history, &past, &influences).into_iter().filter_map(item), STEPS_MAX);

    let chain = history.chain(event, HOPS_MAX);
    let decisions = past.within(HOPS_MAX).filter(|it| is_decision(it));
    let rest = chain.last().copied().into_iter().chain(decisions).chain(chain.iter().copied());
    selection.extend(rest.filter_map(item), STEPS_MIN);
    selection.add_side_effects(history, event, tested.unwrap_or_default());
    selection
}

/// A message that each cause made the network lose. For a violation, a restart takes its place: the
/// state in which a node restarts matters more than the messages that it missed.
fn losses<'a>(
    history: History<'a>,
    event: &StepRecord,
    influences: &[Influence<'a>],
) -> Vec<StepPart<'a>> {
    if event.violations.is_empty() {
        return influences.iter().filter_map(|it| it.loss).collect();
    }
    let effect = |it: &Influence<'a>| side_effects::restart(history, event, it.cause).or(it.loss);
    let mut losses: Vec<_> = influences.iter().filter_map(effect).collect();
    // A timeout needs the loss of each request, but a violation only one of a broadcast.
    losses.dedup_by_key(|it| it.lost().map_or(Some(it.record.step), |it| it.produced_in));
    losses
}

/// The decisions on the way from the causes, and those near the event. The changes of role on the
/// way come first.
fn consequences<'a>(
    history: History<'a>,
    past: &CausalPast<'a>,
    influences: &[Influence<'a>],
) -> Vec<&'a StepRecord> {
    let paths = influences.iter().filter_map(|it| it.visit).flat_map(|visit| past.path(visit));
    let on_path: Vec<u64> = paths.map(|it| it.step).collect();
    let from_causes = || past.within(usize::MAX).filter(|it| on_path.contains(&it.step));
    let roles = from_causes().filter(|it| history.changes_role(it)).take(SIMILAR_MAX);
    let all = roles.chain(past.within(1)).chain(from_causes()).chain(past.within(NEAR));
    all.filter(|it| is_decision(it)).collect()
}

impl<'a> Selection<'a> {
    /// The note of a command is left out: it follows a rule, and so is one of the steps.
    fn add_causes(&mut self, causes: impl Iterator<Item = StepPart<'a>>, event: &StepRecord) {
        for cause in causes.filter(|it| it.note().is_none() && it.record.step <= event.step) {
            if self.causes.len() < CAUSES_MAX && !self.contains(cause) {
                self.causes.push(cause);
            }
        }
    }

    /// Uses the remaining room for steps that are not in the causal past.
    fn add_side_effects(&mut self, history: History<'a>, event: &'a StepRecord, tested: &[u64]) {
        let evidence = event.violations.first().map(|(_, evidence)| evidence);
        let item = |record| StepPart::most_relevant(record, evidence);
        // An event with tested causes that is neither a violation nor an election is in a stall.
        let is_stall = evidence.is_none() && !history.changes_role(event);
        if is_stall || self.steps.is_empty() && event.notes.is_empty() {
            let reactions = side_effects::reactions(history, event, tested);
            self.extend(reactions.into_iter().filter_map(item), STEPS_MAX);
            let losses = side_effects::losses(history, event, tested, &self.steps);
            let listed = self.steps.iter().filter(|it| it.lost().is_some()).count();
            self.extend(losses.into_iter().take(SIMILAR_MAX.saturating_sub(listed)), STEPS_MAX);
        }
        let Some(evidence) = evidence else { return };
        self.extend(side_effects::expiry(history, event, evidence), STEPS_MAX);
        let writes = side_effects::writes(history, event, tested);
        self.extend(writes.into_iter().filter_map(item), STEPS_MAX);
    }

    fn all(&self) -> impl Iterator<Item = StepPart<'a>> {
        self.causes.iter().chain(&self.steps).chain(&self.last).copied()
    }

    fn contains(&self, item: StepPart<'a>) -> bool {
        self.all().any(|it| it == item)
    }

    fn shows_bug(&self) -> bool {
        self.all().any(StepPart::shows_bug)
    }

    fn push(&mut self, item: StepPart<'a>) {
        if self.steps.len() < STEPS_MAX && !self.contains(item) {
            self.steps.push(item);
        }
    }

    /// Adds steps while the list is shorter than `length`, except those that only repeat others.
    fn extend(&mut self, items: impl IntoIterator<Item = StepPart<'a>>, length: usize) {
        for item in items {
            if self.steps.len() < length && !self.repeats(item) {
                self.push(item);
            }
        }
    }

    /// Whether a note says what a listed one says, or there are enough of its kind.
    fn repeats(&self, item: StepPart<'a>) -> bool {
        let Some(note) = item.note() else { return false };
        let listed = self.all().filter_map(StepPart::note);
        let similar: Vec<_> = listed.filter(|it| it.pattern == note.pattern).collect();
        let limit = if note.weight == Weight::KeyEvent || note.shows_bug { SIMILAR_MAX } else { 1 };
        limit <= similar.len() || similar.iter().any(|it| it.values == note.values)
    }
}
