//! Experiments: results, recommendations, incremental execution and errors.

use playback::Seek;
use run_format::file;
use synod_catalog::SYSTEMS;
use synod_catalog::batch::{Batch, Spread};
use synod_catalog::experiment::{Annotation, ExperimentRequest, QUESTIONS, Results, Row, Study};
use synod_catalog::job::{Job, JobProgress, Request};
use view_model::ActionStatus;

use crate::harness::Sim;

/// Builds a request from its fields, in their order and separated by tabs.
fn request_of(fields: &str) -> ExperimentRequest {
    let mut fields = fields.split('\t').map(str::to_owned);
    let [question, system, network, delay, fsync, seeds, pause] =
        std::array::from_fn(|_| fields.next().unwrap_or_default());
    ExperimentRequest { question, system, network, delay, fsync, seeds, pause }
}

fn experiment_of(fields: &str) -> Result<Study, String> {
    Study::new(&request_of(fields))
}

fn results(request: &str) -> Results {
    let experiment = experiment_of(request).unwrap();
    let outcomes = (0..experiment.runs()).map(|index| (index, experiment.play(index)));
    experiment.results(&outcomes.collect::<Vec<_>>())
}

fn medians(rows: &[Row], measure: usize) -> Vec<u64> {
    rows.iter().map(|row| row.spreads[measure].unwrap().median).collect()
}

#[test]
#[ignore = "slow: plays the runs of an experiment"]
fn fourth_server_adds_no_tolerance() {
    let Results { rows, conclusion } = results("servers\traft\tzones\t\t\t8");
    let sizes: Vec<_> = rows.iter().map(|row| (row.values[0], row.tolerated)).collect();
    assert_eq!(sizes, [(3, 1), (4, 1), (5, 2), (7, 3), (9, 4)]);
    let with_leader = medians(&rows, 0);
    assert!(with_leader[1] <= with_leader[0] && with_leader[0] < with_leader[2], "{rows:?}");
    let survives: Vec<bool> = medians(&rows, 5).iter().map(|permille| 900 < *permille).collect();
    assert_eq!(survives, [true, false, true, true, true], "two of four share a zone");
    let conclusion = conclusion.unwrap();
    assert!(conclusion.starts_with("5 servers are the fewest that tolerate 2"), "{conclusion}");
    assert!(conclusion.ends_with("and they survive a zone outage."), "{conclusion}");
}

#[test]
#[ignore = "slow: plays the runs of an experiment"]
fn two_continents_cannot_survive_outage() {
    let Results { rows, conclusion } = results("servers\traft\tcontinents\t\t\t1");
    assert_eq!(medians(&rows, 5), [0; 5]);
    assert!(conclusion.unwrap().contains("no size survives"));
}

#[test]
#[ignore = "slow: plays the runs of an experiment"]
fn pbft_needs_byzantine_quorum() {
    let experiment = experiment_of("servers\tpbft\tzones\t\t\t1").unwrap();
    let rows = experiment.results(&[(1, experiment.play(1))]).rows;
    let sizes: Vec<_> = rows.iter().map(|row| (row.values[0], row.tolerated)).collect();
    assert_eq!(sizes, [(4, 1), (7, 2), (10, 3), (13, 4)]);
    assert!(0 < medians(&rows[1..2], 1)[0], "requests succeed");
    assert_eq!(medians(&rows[1..2], 5), [0], "four of seven are a majority, but no quorum");
}

#[test]
#[ignore = "slow: plays the runs of an experiment"]
fn timeouts_trade_stability_for_failover() {
    let timeouts = QUESTIONS.iter().find(|question| question.name == "timeouts").unwrap();
    let supported = SYSTEMS.iter().filter(|entry| timeouts.missing_feature(entry).is_none());
    for entry in test_tier::share(supported, test_tier::ONE, 0) {
        let Results { rows, conclusion } =
            results(&format!("timeouts\t{}\tzones\t\t\t1", entry.name));
        let (spurious, failover) = (medians(&rows, 0), medians(&rows, 1));
        let (name, last) = (entry.name, rows.len() - 1);
        assert!(0 < spurious[0] && spurious[last] == 0, "{name}: {spurious:?}");
        assert!(failover[0] < failover[last], "{name}: {failover:?}");
        let shortest = rows.iter().find(|row| row.is_recommended).unwrap();
        assert!(400_000 <= shortest.values[0], "{name}: {shortest:?}");
        assert!(conclusion.unwrap().starts_with("With pauses of 500 ms, "), "{name}");
    }
}

#[test]
#[ignore = "slow: plays the runs of an experiment"]
fn recommendations_follow_etcd_rules() {
    for (request, shortest_ms) in [("rack\t\t\t1\t10ms", 50), ("continents\t\t\t1\t10ms", 1_000)] {
        let rows = results(&format!("timeouts\traft\t{request}")).rows;
        let recommended: Vec<&Row> = rows.iter().filter(|row| row.is_recommended).collect();
        assert_eq!(recommended[0].values[0], shortest_ms * 1_000, "{request}");
        assert!(recommended.iter().all(|row| 5 * row.values[1] <= row.values[0]), "{request}");
        let defaults = rows.iter().filter(|row| row.annotation == Some(Annotation::EtcdDefaults));
        assert_eq!(defaults.map(|row| &row.values[..]).collect::<Vec<_>>(), [[1_000_000, 100_000]]);
    }
}

#[test]
#[ignore = "slow: plays the runs of an experiment"]
fn slow_network_gets_no_recommendation() {
    let Results { rows, conclusion } = results("timeouts\traft\town\tconstant 100ms\t\t1");
    assert!(rows.iter().all(|row| !row.is_recommended));
    assert!(conclusion.unwrap().contains("no election timeout up to 1.6 s"));
}

#[test]
#[ignore = "slow: plays the runs of an experiment"]
fn supported_experiments_run() {
    for question in QUESTIONS {
        let mut supported = Vec::new();
        for entry in SYSTEMS {
            let result = experiment_of(&format!("{}\t{}\tzones\t\t\t1", question.name, entry.name));
            let reason =
                |it| format!("This experiment needs {it}, which {} does not have", entry.title);
            assert_eq!(result.as_ref().err(), question.missing_feature(entry).map(reason).as_ref());
            let Ok(experiment) = result else { continue };
            assert!(experiment.play(0).iter().all(Option::is_some), "{}", entry.name);
            supported.push(entry.name);
        }
        assert!(["raft", "multipaxos", "pbft"].iter().all(|name| supported.contains(name)));
    }
}

#[test]
#[ignore = "slow: plays the runs of an experiment"]
fn saved_run_reproduces_median() {
    let experiment = experiment_of("servers\traft\tzones\t\t\t3").unwrap();
    let outcomes = [2, 7, 12].map(|index| (index, experiment.play(index)));
    let requests = experiment.results(&outcomes).rows[2].spreads[1].unwrap();
    let saved = run_format::read(&file::write(&experiment.run(requests.median_run))).unwrap();
    let mut sim = Sim::open(&saved);
    sim.seek(Seek::To(20_000_000));
    assert_eq!(u64::from(sim.frame().metrics.requests.succeeded), requests.median);
    sim.seek(Seek::To(saved.until_us));
    let script = sim.frame().script;
    assert!(script.iter().all(|it| matches!(it.state, ActionStatus::Done(_))), "{script:?}");
    for verb in ["crash", "pause", "stall"] {
        assert!(experiment.run(4).script.iter().any(|it| it.statement.starts_with(verb)), "{verb}");
    }
}

#[test]
fn csv_keeps_released_column_order() {
    let experiment = experiment_of("servers\traft\tzones\t\t\t1").unwrap();
    let csv = experiment.csv(&experiment.results(&[(0, experiment.play(0))]).rows);
    let lines: Vec<Vec<&str>> = csv.lines().map(|line| line.split(',').collect()).collect();
    assert!(lines.iter().all(|line| line.len() == 23), "{csv}");
    assert_eq!(lines[0][16..18], ["messages_per_answer_p90", "recommended"]);
    assert_eq!([lines[0][21], lines[3][0], lines[3][21]], ["failures_tolerated", "5", "2"]);
}

#[test]
fn spread_has_percentiles() {
    assert_eq!(Spread::of(&[(0, vec![None])], 0), None);
    let outcomes: Vec<_> = (1..=10).rev().map(|value| vec![Some(value)]).enumerate().collect();
    let spread = Spread { low: 1, median: 5, high: 9, median_run: 5 };
    assert_eq!(Spread::of(&outcomes, 0), Some(spread));
}

#[test]
fn rejects_invalid_requests() {
    for (request, message) in [
        ("peace\traft\track\t\t\t1", "Unknown experiment “peace”"),
        ("servers\traft\tmoon\t\t\t1", "Unknown network “moon”"),
        ("servers\traft\town\tsoon\t1ms\t1", "soon"),
        ("servers\traft\track\t\t\t0", "Enter a number of seeds"),
        ("servers\traft\track\t\t\t1\t1s", "has no pause length"),
        ("timeouts\traft\track\t\t\t1\t6s", "Enter a pause length from 1 ms to 5 s"),
        ("servers\tpaxos\track\t\t\t1", "leader needs a quorum, which Paxos"),
        ("timeouts\tzookeeper\track\t\t\t1", "continuously, which ZooKeeper"),
    ] {
        let reason = experiment_of(request).map(|_| ()).unwrap_err();
        assert!(reason.contains(message), "{request}: {reason}");
    }
}

#[test]
#[ignore = "slow: plays the runs of an experiment"]
fn incremental_job_matches_single_batch() {
    let request = "servers\traft\track\t\t\t1";
    let (mut job, mut all) =
        (Job::new(&Request::Experiment(request_of(request))).unwrap(), Vec::new());
    while let Some(JobProgress::Batch(outcomes)) = job.advance(1_700, || 0) {
        all.extend(outcomes);
    }
    let experiment = experiment_of(request).unwrap();
    let expected: Vec<_> = (0..5).map(|index| (index, experiment.play(index))).collect();
    assert_eq!(all, expected);
}
