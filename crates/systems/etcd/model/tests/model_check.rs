//! The default model checks find the bugs that they should, and no violation without a bug.

use lab::search::End;
use synod_etcd_model::ENTRY;

#[test]
fn a_model_check_finds_a_violation_only_with_a_bug() {
    let checker = ENTRY.search.unwrap();
    let searched = ENTRY.flaws.iter().filter(|flaw| flaw.searched);
    for flaw in searched.map(|flaw| Some(flaw.name)).chain([None]) {
        let (run, bounds) = (checker.usual)(flaw);
        let mut search = (checker.begin)(&run, &bounds).unwrap();
        let is_complete = search.advance(u64::MAX).end == Some(End::Complete);
        assert_eq!(
            (search.found().is_some(), is_complete),
            (flaw.is_some(), flaw.is_none()),
            "{flaw:?}"
        );
    }
}
