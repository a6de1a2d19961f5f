//! The default model checks find the bugs that they should, and no violation without a bug.

use synod_etcd_model::ENTRY;
use verify::model_check::CheckOutcome;

#[test]
#[ignore = "slow: explores many states"]
fn model_check_finds_only_injected_bugs() {
    let checker = ENTRY.model_check.unwrap();
    let detectable = ENTRY.bugs.iter().filter(|bug| bug.found_by_model_check);
    for bug in detectable.map(|bug| Some(bug.name)).chain([None]) {
        let (run, bounds) = (checker.defaults)(bug);
        let mut check = (checker.start)(&run, &bounds).unwrap();
        let is_complete = check.advance(u64::MAX).end == Some(CheckOutcome::Complete);
        assert_eq!(check.counterexample().is_some(), bug.is_some(), "{bug:?}");
        assert_eq!(is_complete, bug.is_none(), "{bug:?}");
    }
}
