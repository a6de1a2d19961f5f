//! Experiments: their results, their slices and their errors.

#![expect(clippy::unwrap_used, reason = "a test fails by panicking")]

use synod_catalog::experiment::{Experiment, Row, Slices, Spread, outcomes};

fn rows(request: &str) -> Vec<Row> {
    let experiment = Experiment::read(request).unwrap();
    let outcomes = (0..experiment.runs()).map(|nth| (nth, experiment.play(nth)));
    experiment.rows(&outcomes.collect::<Vec<_>>())
}

#[test]
fn a_fourth_server_is_no_gain_and_a_fifth_one_is() {
    let rows = rows("servers\traft\tzones\t\t\t12");
    let with_leader: Vec<u64> = rows.iter().map(|row| row.spreads[0].unwrap().median).collect();
    let servers: Vec<u64> = rows.iter().map(|row| row.values[0]).collect();
    assert_eq!(servers, [3, 4, 5, 7, 9]);
    assert!(with_leader[1] <= with_leader[0] && with_leader[0] < with_leader[2], "{rows:?}");
}

#[test]
fn no_timeout_below_the_round_trip_is_recommended() {
    let rows = rows("timeouts\traft\tcontinents\t\t\t5");
    assert!(rows.iter().any(|row| row.is_advised), "{rows:?}");
    for row in rows.iter().filter(|row| row.values[0] == 50_000) {
        assert!(!row.is_advised, "{row:?}");
    }
}

#[test]
fn a_row_has_the_spread_of_its_runs() {
    assert_eq!(Spread::of(Vec::new()), None);
    let spread = Spread::of((1..=10).rev().collect());
    assert_eq!(spread, Some(Spread { low: 1, median: 5, high: 9 }));
}

#[test]
fn a_bad_request_is_refused_in_words() {
    for (request, words) in [
        ("peace\traft\track\t\t\t1", "Unknown experiment “peace”"),
        ("servers\traft\tmoon\t\t\t1", "Unknown network “moon”"),
        ("servers\traft\town\tsoon\t1ms\t1", "soon"),
        ("servers\traft\track\t\t\t0", "Enter a number of seeds"),
        ("servers\tpaxos\track\t\t\t1", "Paxos"),
        ("timeouts\tzookeeper\track\t\t\t1", "ZooKeeper"),
    ] {
        let why = Experiment::read(request).map(|_| ()).unwrap_err();
        assert!(why.contains(words), "{request}: {why}");
    }
}

#[test]
fn slices_give_what_all_runs_give() {
    let request = "servers\traft\track\t\t\t2";
    let (mut slices, mut all) = (Slices::new(request).unwrap(), Vec::new());
    loop {
        let told = slices.advance(1_700);
        let parts: Vec<&str> = told.split('\t').collect();
        all.extend(outcomes(parts[5]));
        if parts[4] == "complete" {
            break;
        }
    }
    let experiment = Experiment::read(request).unwrap();
    let expected: Vec<_> = (0..10).map(|nth| (nth, experiment.play(nth))).collect();
    assert_eq!(all, expected);
}
