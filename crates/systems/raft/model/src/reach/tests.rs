//! Every history that the search finds can be played as moves, and ends on the whiteboard.

use playback::{Seek, Simulation};
use run_format::{SavedRun, Setting, link};
use scene::{Panel, Window};
use system_api::Verdict;
use verify::Rng;

use super::plan::{Log, Round};
use crate::RaftKv;

pub(super) fn run_with(logs: &str) -> SavedRun {
    let setting = Setting { key: "logs".to_owned(), value: logs.to_owned() };
    SavedRun { config: vec![setting], ..SavedRun::new("raft") }
}

#[track_caller]
fn history(logs: &str) -> SavedRun {
    match Verdict::of(&RaftKv, &run_with(logs)).unwrap().unwrap() {
        Verdict::Possible { scenario, .. } => *scenario,
        other @ (Verdict::Impossible(_) | Verdict::Unknown(_)) => panic!("{logs}: {other:?}"),
    }
}

/// The logs after random terms in which few entries arrive, so that they often fork.
pub(super) fn forked_logs(rng: &mut Rng, servers: usize, terms: u64) -> String {
    let mut below = |count: usize| usize::try_from(rng.below(count as u64)).unwrap();
    let mut logs = vec![Log::new(); servers];
    let mut term = 1;
    while term <= terms {
        let (leader, appends) = (below(servers), below(3));
        let length = logs[leader].len() + appends;
        let sent =
            (0..servers).map(|_| if below(3) == 0 { below(length + 1) } else { 0 }).collect();
        if let Some(after) = (Round { term, leader, appends, sent }).apply(&logs) {
            logs = after;
            term += 1;
        }
    }
    let row = |log: &Log| {
        let terms: Vec<String> = log.iter().map(ToString::to_string).collect();
        if terms.is_empty() { "-".to_owned() } else { terms.join(" ") }
    };
    logs.iter().map(row).collect::<Vec<_>>().join(", ")
}

#[test]
fn history_is_written_as_moves() {
    let scenario = history("1 3, 1 3, 1 5");
    let commands = scenario.script.iter().map(run_format::Action::command);
    let commands: Vec<&str> = commands.filter(|command| !command.is_empty()).collect();
    let expected = [
        "whiteboard",
        "timeout s1 heard by all",
        "c1 put x 1 to s1 heard by s2 s3",
        "crash s1",
        "restart s1",
        "timeout s1 heard by nobody",
        "timeout s1 heard by all",
        "c1 put x 2 to s1 heard by nobody",
        "crash s1",
        "restart s1",
        "timeout s3 heard by nobody",
        "timeout s3 heard by all",
        "c1 put x 2 to s3 heard by nobody",
        "crash s3",
        "restart s3",
        "timeout s1 heard by all",
        "send s1 up to 2 heard by s2",
    ];
    assert_eq!(commands, expected);
}

#[test]
fn history_draws_only_terms_until_its_last_stop() {
    let shared = link::decode(&format!("#{}", link::encode(&history("1 2, 1 2, 1")))).unwrap();
    let mut sim = Simulation::open(&RaftKv, &shared).unwrap();
    for entries in [0, 3, 5] {
        sim.seek(Seek::NextStop, u32::MAX);
        let scene = sim.scene(Window::default());
        let Panel::Log(logs) = &scene.panels[0] else { panic!("the logs come first") };
        let drawn: Vec<_> = logs.rows.iter().flat_map(|row| &row.cells).collect();
        assert_eq!((drawn.len(), scene.hides_cluster), (entries, true));
        assert!(drawn.iter().all(|cell| cell.text.is_empty() && !cell.committed), "{drawn:?}");
    }
    sim.seek(Seek::NextStop, u32::MAX);
    let scene = sim.scene(Window::default());
    assert!(!scene.hides_cluster && scene.actors.iter().all(|actor| !actor.is_hidden));

    sim.intervene("c1 put x 9 to s1 heard by s3").unwrap();
    sim.finish_move();
    let logs = super::scenario::logs_of(sim.whiteboard().world(), 3);
    assert_eq!(logs, [&[1, 2, 2][..], &[1, 2], &[1, 2, 2]]);
}

#[test]
fn extreme_histories_fit_into_a_scenario() {
    let long = ["1"; 49].join(" ");
    let many_terms: Vec<String> = (1..=60).map(|term| term.to_string()).collect();
    for logs in [
        "-, -",
        "3 99",
        "1, 1, 2, 3, 5 5, 5 6, 5 6",
        "2 2 9 9, 2 2 9 9, 2 3 3, 2 2 4 5 5, 2 3 3, 2 2 4, 2 2, 2 2 4 8, 2 2 4 7",
        &crate::given::GIVEN.examples[0].1.join(", "),
        &format!("{long}, {long}, -"),
        &format!("{}, 1, -", many_terms.join(" ")),
    ] {
        assert_eq!(link::fit(&history(logs)), link::Fit::Fits, "{logs}");
    }
}

#[test]
fn seeded_histories_replay() {
    for seed in 0..test_tier::pick(60, 3_000) {
        let mut rng = Rng::new(seed);
        let servers = rng.choose([1, 2, 3, 4, 5, 7, 9]);
        let scenario = history(&forked_logs(&mut rng, servers, 3 + seed % 6));
        assert_eq!(scenario.expect, Some(run_format::Expect::Holds));
    }
}
