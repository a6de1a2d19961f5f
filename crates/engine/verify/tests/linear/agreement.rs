//! The checker agrees with brute-force checkers on every small history, and on many random ones.

use synod_verify::Rng;
use synod_verify::linearizability::{
    Completion, History, HistoryShape, Key, Model, Operation, Process, StateLimit, Value, Verdict,
    check, generate,
};

use crate::{by_permutation, by_subset};

/// How many histories there were, and how many of them are linearizable.
#[derive(Debug, Default, PartialEq, Eq)]
struct Count {
    all: u64,
    linearizable: u64,
}

impl Count {
    /// Checks a history, and counts its verdict.
    fn check(&mut self, history: &History) -> Verdict {
        let verdict = check(history, StateLimit::DEFAULT);
        self.all += 1;
        self.linearizable += u64::from(verdict == Verdict::Linearizable);
        verdict
    }
}

fn assert_matches_by_subset(history: &History, verdict: Verdict) {
    let is_linearizable = verdict == Verdict::Linearizable;
    assert_eq!(is_linearizable, by_subset::is_linearizable(history), "{history:?}");
}

/// The results that operations can have in the generated histories.
#[derive(Clone, Copy)]
enum Completions {
    All,
    /// Success only, or still open.
    Ok,
}

fn value(number: i64) -> Value {
    Value::from(number)
}

fn operations() -> Vec<Operation> {
    let mut operations = vec![Operation::Read];
    for to in [value(0), value(1)] {
        operations.push(Operation::Write(to.clone()));
        for from in [value(0), value(1)] {
            operations.push(Operation::CompareAndSet { from, to: to.clone() });
        }
    }
    operations
}

fn completions(operation: &Operation, completions: Completions) -> Vec<Completion> {
    let ok = if *operation == Operation::Read {
        [Value::Null, value(0), value(1)].map(|read| Completion::Ok(Some(read))).to_vec()
    } else {
        vec![Completion::Ok(None)]
    };
    match completions {
        Completions::All => [ok, vec![Completion::Fail, Completion::Info]].concat(),
        Completions::Ok => ok,
    }
}

/// Calls `visit` with this history and all its continuations of up to `calls` operations, each by
/// its own process.
fn for_each_extension(
    history: &History,
    calls: usize,
    kinds: Completions,
    visit: &mut impl FnMut(&History),
) {
    visit(history);
    let invoked = history.calls().len();
    if invoked < calls {
        for operation in operations() {
            let mut longer = history.clone();
            longer.invoke(Process(invoked as u64), Key(Value::Null), operation).unwrap();
            for_each_extension(&longer, calls, kinds, visit);
        }
    }
    for call in history.calls().iter().filter(|call| call.completion.is_none()) {
        for completion in completions(&call.operation, kinds) {
            let mut longer = history.clone();
            longer.complete(call.process, completion).unwrap();
            for_each_extension(&longer, calls, kinds, visit);
        }
    }
}

#[test]
#[ignore = "slow: compares with brute force"]
fn three_operation_histories_match_brute_force() {
    let mut count = Count::default();
    for_each_extension(&History::new(Model::Register), 3, Completions::All, &mut |history| {
        let verdict = count.check(history);
        assert_eq!(verdict, by_permutation::check(history), "{history:?}");
        assert_matches_by_subset(history, verdict);
    });
    assert_eq!(count, Count { all: 247_305, linearizable: 131_781 });
}

/// A failed operation is equivalent to none, and an `info` completion to an open operation. The
/// test with three operations covers both, so here operations only succeed or stay open.
#[test]
#[ignore = "slow: compares with brute force"]
fn four_operation_histories_match_brute_force() {
    // A prime, so that the sample does not follow the pattern of the enumeration.
    let stride = test_tier::pick(23, 1);
    let (mut count, mut visited) = (Count::default(), 0);
    for_each_extension(&History::new(Model::Register), 4, Completions::Ok, &mut |history| {
        visited += 1;
        if visited % stride == 0 {
            assert_matches_by_subset(history, count.check(history));
        }
    });
    assert_eq!((visited, count.linearizable), (1_459_523, test_tier::pick(15_974, 366_603)));
}

#[test]
#[ignore = "slow: compares with brute force"]
fn random_register_histories_match_brute_force() {
    let mut rng = Rng::new(4);
    let mut count = Count::default();
    while count.all < test_tier::pick(50_000, 1_000_000) {
        let shape = small_shape(&mut rng, Model::Register, 1);
        let history = generate(&mut rng, shape);
        assert_matches_by_subset(&history, count.check(&history));
    }
    assert_eq!(count.linearizable, test_tier::pick(38_679, 771_907));
}

#[test]
#[ignore = "slow: compares with brute force"]
fn random_multi_key_histories_match_brute_force() {
    let mut rng = Rng::new(5);
    for model in Model::ALL {
        let mut count = Count::default();
        while count.all < test_tier::pick(4_000, 20_000) {
            let keys = rng.between(1, 3);
            let shape = small_shape(&mut rng, model, keys);
            let history = generate(&mut rng, shape);
            assert_eq!(count.check(&history), by_permutation::check(&history), "{history:?}");
        }
        let share = count.linearizable * 100 / count.all;
        assert!((20..80).contains(&share), "{model}: {share}% are linearizable");
    }
}

fn small_shape(rng: &mut Rng, model: Model, keys: u64) -> HistoryShape {
    HistoryShape {
        model,
        calls: rng.between(1, 8),
        keys,
        concurrency: rng.between(1, 6),
        values: rng.between(1, 3),
        info_permille: rng.choose([0, 50, 200, 600]),
        wrong_permille: rng.choose([0, 200, 500, 1_000]),
    }
}
