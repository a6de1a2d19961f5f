//! Long histories on several keys are decided, however many operations run at once.
//! `cargo xtask bench` measures how long that takes.

use synod_verify::Rng;
use synod_verify::linearizability::{HistoryShape, Model, StateLimit, Verdict, check, generate};

const ONE_KEY: HistoryShape = HistoryShape {
    model: Model::Register,
    calls: 100,
    keys: 1,
    concurrency: 4,
    values: 26,
    info_permille: 0,
    wrong_permille: 0,
};

#[test]
#[ignore = "slow: tries many generated inputs"]
fn decides_multi_key_histories() {
    let mut rng = Rng::new(10);
    let mut wrong = 0;
    for nth in 0..1_000_u64 {
        let wrong_permille = if nth.is_multiple_of(2) { 0 } else { 20 };
        let shape = HistoryShape {
            model: rng.choose(Model::ALL),
            calls: 100,
            keys: 10,
            concurrency: rng.choose([3, 10, 30, 100]),
            values: 5,
            info_permille: rng.choose([0, 20, 100]),
            wrong_permille,
        };
        match check(&generate(&mut rng, shape), StateLimit(100_000)) {
            Verdict::Linearizable => {}
            Verdict::NotLinearizable(_) if 0 < wrong_permille => wrong += 1,
            verdict @ (Verdict::NotLinearizable(_) | Verdict::Unknown) => {
                panic!("{shape:?}: {verdict:?}")
            }
        }
    }
    assert!((200..500).contains(&wrong), "{wrong} of the falsified ones are not linearizable");
}

/// An operation with an unknown result may take effect at any later time, so each one adds to the
/// possible orders; but few of them are needed.
#[test]
#[ignore = "slow: tries many generated inputs"]
fn decides_long_histories_with_crashes() {
    let mut rng = Rng::new(11);
    for (model, values) in [(Model::Register, 26), (Model::Kv, 26), (Model::Mutex, 1)] {
        for info_permille in [0, 1, 20] {
            let shape = HistoryShape { model, calls: 3_000, values, info_permille, ..ONE_KEY };
            let verdict = check(&generate(&mut rng, shape), StateLimit(100_000));
            assert_eq!(verdict, Verdict::Linearizable, "{model} {info_permille}");
        }
    }
}

#[test]
fn state_limit_gives_unknown_verdict() {
    let mut rng = Rng::new(12);
    let history = generate(&mut rng, HistoryShape { concurrency: 5, values: 3, ..ONE_KEY });
    assert_eq!(check(&history, StateLimit(20)), Verdict::Unknown);
    assert_eq!(check(&history, StateLimit::DEFAULT), Verdict::Linearizable);
}
