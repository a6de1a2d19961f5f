//! The default model checks find each bug marked as checkable, and no violation in the correct
//! lock.

use synod_redis_model::ENTRY;
use verify::model_check::{Bounds, CheckOutcome};

use crate::harness::TestRun;

#[test]
#[ignore = "slow: explores many states"]
fn fenced_lock_passes_model_check() {
    let checker = ENTRY.model_check.unwrap();
    let (run, bounds) = (checker.defaults)(None);
    let bounds = Bounds { crashes: test_tier::pick(0, bounds.crashes), ..bounds };
    let mut check = (checker.start)(&run, &bounds).unwrap();
    assert_eq!(check.advance(u64::MAX).end, Some(CheckOutcome::Complete));
    assert_eq!(check.counterexample(), None);
}

#[test]
fn counterexample_replays_as_violation() {
    let checker = ENTRY.model_check.unwrap();
    let bugs = ENTRY.bugs.iter().filter(|bug| bug.found_by_model_check);
    for bug in test_tier::share(bugs, test_tier::ONE, 0) {
        let (run, bounds) = (checker.defaults)(Some(bug.name));
        let mut check = (checker.start)(&run, &bounds).unwrap();
        check.advance(u64::MAX);
        let found = check.counterexample().expect(bug.name);
        let violation = TestRun::at_end(&found.run).wait(1).frame().violation.unwrap();
        assert_eq!((&*violation.invariant, violation.broken_assumption), (bug.violates[0], None));
    }
}
