//! Every history that the search finds can be played as moves.

use run_format::{SavedRun, Setting};
use system_api::Verdict;
use verify::Rng;

use crate::Paxos;

fn verdict(settings: &[(&str, &str)]) -> Verdict {
    let mut run = SavedRun::new("paxos");
    for &(key, value) in settings {
        run.config.push(Setting { key: key.to_owned(), value: value.to_owned() });
    }
    Verdict::of(&Paxos, &run).unwrap().unwrap()
}

#[test]
fn history_is_written_as_moves() {
    let Verdict::Possible { scenario, .. } = verdict(&[("accepted", "1.1 x, 3.2 y, 4.1 y")]) else {
        panic!("these acceptances can occur")
    };
    let commands = scenario.script.iter().map(run_format::Action::command);
    let commands: Vec<&str> = commands.filter(|command| !command.is_empty()).collect();
    let expected = [
        "whiteboard",
        "c1 propose x to p1 heard by a1 a2",
        "send p1 heard by a1",
        "crash c1",
        "restart c1",
        "c1 propose y to p2 heard by nobody",
        "p2 prepare 3.2 heard by a2 a3",
        "send p2 heard by a2",
        "p1 prepare 4.1 heard by a2 a3",
        "send p1 heard by a3",
    ];
    assert_eq!(commands, expected);
}

#[test]
fn seeded_histories_replay() {
    let seeds = test_tier::pick(150, 5_000);
    let mut possible = 0;
    for seed in 0..seeds {
        let mut rng = Rng::new(seed);
        let acceptors = 1 + rng.below(7);
        let mut proposals = vec!["-".to_owned()];
        for _ in 0..4 {
            let (round, proposer) = (1 + rng.below(4), 1 + rng.below(3));
            proposals.push(format!("{round}.{proposer} {}", rng.choose(["x", "y", "z"])));
        }
        let rows: Vec<&str> =
            (0..acceptors).map(|_| &*proposals[rng.choose([0, 1, 2, 3, 4])]).collect();
        let rows = rows.join(", ");
        let sizes = [(); 2].map(|()| (1 + rng.below(acceptors)).to_string());
        let mut settings = vec![("accepted", &*rows)];
        if rng.permille(500) {
            settings.extend([("phase1-quorum", &*sizes[0]), ("phase2-quorum", &*sizes[1])]);
        }
        match verdict(&settings) {
            Verdict::Possible { .. } => possible += 1,
            Verdict::Impossible(_) => {}
            Verdict::Unknown(reason) => panic!("{settings:?}: {reason}"),
        }
    }
    assert!(seeds / 2 < possible, "only {possible} states can occur");
}
