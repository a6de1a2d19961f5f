//! Linearizability checks of 1,000 histories with 100 operations on 10 keys. Half of the histories
//! have some falsified results.

use verify::Rng;
use verify::linearizability::{History, HistoryShape, Model, StateLimit, Verdict, check};

/// The number of histories.
pub(crate) const COUNT: u64 = 1_000;
/// The number of operations in each history, and of keys.
pub(crate) const CALLS: u64 = 100;
pub(crate) const KEYS: u64 = 10;

/// The number of histories with each verdict.
#[derive(Debug, Default)]
pub(crate) struct VerdictCounts {
    pub(crate) linearizable: u64,
    pub(crate) not_linearizable: u64,
    pub(crate) unknown: u64,
}

/// Generates random histories.
pub(crate) fn generate(seed: u64) -> Vec<History> {
    let mut rng = Rng::new(seed);
    let shape = |index: u64, rng: &mut Rng| HistoryShape {
        model: Model::Kv,
        calls: CALLS,
        keys: KEYS,
        concurrency: rng.choose([3, 10, 30, 100]),
        values: 5,
        info_permille: rng.choose([0, 20, 100]),
        wrong_permille: if index.is_multiple_of(2) { 0 } else { 20 },
    };
    let history = |index| {
        let shape = shape(index, &mut rng);
        verify::linearizability::generate(&mut rng, shape)
    };
    (0..COUNT).map(history).collect()
}

/// Checks the histories and counts the verdicts.
pub(crate) fn check_all(histories: &[History]) -> VerdictCounts {
    let mut counts = VerdictCounts::default();
    for history in histories {
        match check(history, StateLimit::DEFAULT) {
            Verdict::Linearizable => counts.linearizable += 1,
            Verdict::NotLinearizable(_) => counts.not_linearizable += 1,
            Verdict::Unknown => counts.unknown += 1,
        }
    }
    counts
}
