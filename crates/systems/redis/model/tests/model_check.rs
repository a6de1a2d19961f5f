//! The default model checks find each bug marked as checkable, and no violation in the correct
//! lock.

use synod_redis_model::ENTRY;
use verify::search::{Bounds, End};

use crate::harness::TestRun;

#[test]
fn fenced_lock_passes_model_check() {
    let checker = ENTRY.search.unwrap();
    let (run, bounds) = (checker.usual)(None);
    let bounds = Bounds { crashes: test_tier::pick(0, bounds.crashes), ..bounds };
    let mut check = (checker.begin)(&run, &bounds).unwrap();
    assert_eq!(check.advance(u64::MAX).end, Some(End::Complete));
    assert_eq!(check.found(), None);
}

#[test]
fn counterexample_replays_as_violation() {
    let checker = ENTRY.search.unwrap();
    for bug in ENTRY.flaws.iter().filter(|bug| bug.searched) {
        let (run, bounds) = (checker.usual)(Some(bug.name));
        let mut check = (checker.begin)(&run, &bounds).unwrap();
        check.advance(u64::MAX);
        let found = check.found().expect(bug.name);
        let violation = TestRun::at_end(&found.run).wait(1).frame().violation.unwrap();
        assert_eq!((&*violation.invariant, violation.broken_assumption), (bug.breaks[0], None));
    }
}
