//! Long histories on several keys are decided, however many operations run at once.
//! `cargo xtask bench` measures how long that takes.

use synod_verify::Rng;
use synod_verify::linear::{Bound, Model, Shape, Verdict, check, draw};

#[test]
fn decides_multi_key_histories() {
    let mut rng = Rng::new(10);
    let mut wrong = 0;
    for nth in 0..1_000_u64 {
        let wrong_permille = if nth.is_multiple_of(2) { 0 } else { 20 };
        let shape = Shape {
            model: rng.one(Model::ALL),
            calls: 100,
            keys: 10,
            at_once: rng.one([3, 10, 30, 100]),
            values: 5,
            info_permille: rng.one([0, 20, 100]),
            false_permille: wrong_permille,
        };
        match check(&draw(&mut rng, shape), Bound(100_000)) {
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
fn decides_long_histories_with_crashes() {
    let mut rng = Rng::new(11);
    for (model, values) in [(Model::Register, 26), (Model::Kv, 26), (Model::Mutex, 1)] {
        for info_permille in [0, 1, 20] {
            let shape = Shape {
                model,
                calls: 3_000,
                keys: 1,
                at_once: 4,
                values,
                info_permille,
                false_permille: 0,
            };
            let verdict = check(&draw(&mut rng, shape), Bound(100_000));
            assert_eq!(verdict, Verdict::Linearizable, "{model} {info_permille}");
        }
    }
}

#[test]
fn state_limit_gives_unknown_verdict() {
    let mut rng = Rng::new(12);
    let shape = Shape {
        model: Model::Register,
        calls: 100,
        keys: 1,
        at_once: 5,
        values: 3,
        info_permille: 0,
        false_permille: 0,
    };
    let history = draw(&mut rng, shape);
    assert_eq!(check(&history, Bound(20)), Verdict::Unknown);
    assert_eq!(check(&history, Bound::USUAL), Verdict::Linearizable);
}
