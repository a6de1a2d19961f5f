//! The default model checks find the bugs that they should, and no violation without a bug.

use synod_etcd_model::ENTRY;
use verify::search::End;

#[test]
fn model_check_finds_only_injected_bugs() {
    let checker = ENTRY.search.unwrap();
    let detectable = ENTRY.flaws.iter().filter(|bug| bug.searched);
    for bug in detectable.map(|bug| Some(bug.name)).chain([None]) {
        let (run, bounds) = (checker.usual)(bug);
        let mut check = (checker.begin)(&run, &bounds).unwrap();
        let is_complete = check.advance(u64::MAX).end == Some(End::Complete);
        assert_eq!(
            (check.found().is_some(), is_complete),
            (bug.is_some(), bug.is_none()),
            "{bug:?}"
        );
    }
}
