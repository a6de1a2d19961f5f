//! Chooses the violation that an audience is shown, for headlines, the status, reports and outcomes.

use std::cmp::Reverse;

use run_format::Expect;
use verify::Violation;
use view_model::{Health, Lanes};

/// The violation that means most to an audience, and of equals the first.
pub(crate) fn principal<'a>(
    violations: &'a [Violation],
    expect: Option<&Expect>,
    lanes: &Lanes,
) -> Option<&'a Violation> {
    violations.iter().min_by_key(|violation| {
        // A scenario names what it is about, although other invariants may fail first.
        let is_named = matches!(
            expect,
            Some(Expect::Violates(name)) if violation.invariant.name.eq_ignore_ascii_case(name)
        );
        Reverse((is_named, !violation.is_expected(), shows_conflict(lanes, violation.step)))
    })
}

/// Harm that a lane shows, such as two chosen values, says more than the lemma that fails before it.
fn shows_conflict(lanes: &Lanes, step: u64) -> bool {
    lanes.lanes.iter().any(|lane| {
        let mut begun = lane.intervals.iter().filter(|interval| interval.step == step);
        begun.any(|interval| lane.topic.health(&interval.value) == Health::Unsafe)
    })
}

/// Those of these violations that have happened in this step or later.
pub(crate) fn since(violations: &[Violation], step: u64) -> &[Violation] {
    &violations[violations.partition_point(|violation| violation.step < step)..]
}
