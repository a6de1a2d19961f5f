//! The search finds what can be found, within its limit, and claims nothing else.

use playback::Simulation;
use run_format::SavedRun;
use synod_catalog::challenges::{self, Draft, Purpose, Search, SearchProgress, SearchRequest};
use synod_catalog::decks::tasks;
use synod_catalog::{LISTINGS, playground};
use view_model::TaskState;

use super::{attempt, board, levels, search};

/// The task to reach a condition from where a whiteboard is.
fn task(simulation: &Simulation, condition: &str) -> Result<SavedRun, String> {
    let start = simulation.interventions().len();
    challenges::from_moves(
        simulation,
        &Draft { start, condition: condition.to_owned(), ..Draft::default() },
    )
}

fn with_moves(mut run: SavedRun, moves: &[&str]) -> SavedRun {
    for task in run.script.iter_mut().filter(|action| action.is_task()) {
        task.solution.moves = moves.iter().map(|word| (*word).to_owned()).collect();
    }
    run
}

/// The moves that the search finds by itself. They are played, to see that they win.
fn solve(run: &SavedRun, tries: u64) -> Option<Vec<String>> {
    let SearchProgress { advice, tried, .. } =
        search(&run.without_solutions(), Purpose::Author(tries));
    assert!(tried <= tries);
    let commands = advice?.commands;
    assert_eq!(attempt(run, &commands).1, TaskState::Solved, "{commands:?}");
    Some(commands)
}

#[test]
#[ignore = "slow: searches every level"]
fn every_level_but_the_last_is_solved() {
    let mut failures = Vec::new();
    for (id, run) in levels().into_iter().filter(|(_, run)| run.has_solution()) {
        // The written solution is shown as the best score, so the search must not beat it.
        let best = tasks::solution(&run).len();
        let found = solve(&run, 20_000);
        if found.as_ref().is_none_or(|found| !(best..=best + 2).contains(&found.len())) {
            failures.push(format!("{id}: {found:?}"));
        }
    }
    assert_eq!(failures, [""; 0]);
}

#[test]
#[ignore = "slow: searches on five servers"]
fn figure_8_is_found_on_five_servers() {
    let raft = board("raft", &[("bug", "old-term-commit")], &[]);
    let run = task(&raft, "leader completeness violated").unwrap();
    assert!(solve(&with_moves(run, &["timeout", "put", "send"]), Purpose::MOVES_DEFAULT).is_some());
}

#[test]
#[ignore = "slow: searches in five systems"]
fn goals_beyond_the_levels_are_reached() {
    let members = [("servers", "4"), ("spare", "2"), ("bug", "change-without-own-commit")];
    let first_change = ["timeout s1 heard by s2 s3 s4", "member add s5 to s1 heard by s5"];
    let second_change = ["timeout s4 heard by s2 s3", "member add s6 to s4 heard by s3 s6"];
    let goals = vec![
        (board("pbft", &[], &[]), "s4 executed 1"),
        (board("pbft", &[], &[]), "s2 view 1, then s2 executed 1"),
        (board("pbft", &[], &[]), "c1 done 1, then s3 view 1"),
        (board("multipaxos", &[], &[]), "s1 executed 1, then s3 leads, then s3 executed 2"),
        (
            board("multipaxos", &[("servers", "3"), ("bug", "ballots-collide")], &[]),
            "agreement violated",
        ),
        (board("zookeeper", &[], &[]), "c1 acts, then c2 acts"),
        (board("zookeeper", &[], &[]), "c2 waits, then c2 lost"),
        (
            board("raft", &members, &[first_change, second_change].concat()),
            "leader completeness violated",
        ),
    ];
    let mut missed = Vec::new();
    for (simulation, condition) in goals {
        if solve(&task(&simulation, condition).unwrap(), 20_000).is_none() {
            missed.push(condition);
        }
    }
    assert_eq!(missed, [""; 0]);
}

#[test]
#[ignore = "slow: searches with late messages"]
fn late_message_is_tried_without_being_listed() {
    let moves = ["timeout s1 heard by all", "c1 put x 7 to s1 heard by s2"];
    let raft = board("raft", &[("servers", "3"), ("bug", "truncate-always")], &moves);
    let found = solve(&task(&raft, "leader completeness violated").unwrap(), 20_000).unwrap();
    assert!(found.iter().any(|command| command.starts_with("send s1>s2#")), "{found:?}");
}

#[test]
fn request_has_the_value_that_the_goal_names() {
    let run = task(&board("paxos", &[], &[]), "a1 accepted x").unwrap();
    let found = solve(&run, 500).unwrap();
    assert!(matches!(&found[..], [first, _] if first.contains("propose x")), "{found:?}");
}

#[test]
fn server_that_a_role_has_named_is_not_like_the_others() {
    for setup in ["crash follower", "timeout s3 heard by follower without replies"] {
        let text = format!(
            r#"system = "raft"
            config = {{ servers = 3, think = "off" }}
            action = [
                {{ at = "1us", do = "whiteboard" }},
                {{ when = "immediately", do = "{setup}" }},
                {{ when = "immediately", ask = "Task: Elect a leader.", moves = ["timeout"] }},
                {{ when = "leader elected", say = "Done.", pause = true }},
            ]"#
        );
        assert_eq!(solve(&run_format::read(&text).unwrap(), 100).map(|found| found.len()), Some(1));
    }
}

#[test]
fn limit_is_exact_and_failure_claims_no_depth() {
    let run = task(&board("raft", &[("servers", "9")], &[]), "election safety violated").unwrap();
    let progress = search(&run, Purpose::Author(10));
    assert_eq!((progress.tried, &progress.advice), (10, &None));
    assert!(progress.failure().starts_with("Nothing was found after trying 10 moves."));
}

#[test]
fn unknown_node_or_move_is_refused_at_once() {
    let raft = board("raft", &[], &[]);
    for (condition, reason) in [
        ("s9 leads", "Unknown node “s9”. Choose a goal from the list"),
        ("s2 wins", "Unknown condition “s2 wins”. Choose a goal from the list"),
    ] {
        assert_eq!(task(&raft, condition).unwrap_err(), reason);
    }
    let error = |moves| {
        let run = with_moves(task(&raft, "s1 leads").unwrap(), moves);
        Search::new(&SearchRequest::new(&run, Purpose::Author(1))).err()
    };
    assert!(error(&["timout"]).unwrap().contains("“timout”, which may be meant as “timeout”"));
    assert_eq!(error(&["Timeout", "cas", "member", "transfer", "power", "isolate", "live"]), None);
}

#[test]
fn found_moves_become_the_solution() {
    let raft = board("raft", &[], &["timeout s1 heard by s2 s3"]);
    let found = solve(&task(&raft, "s4 leads").unwrap(), 500).unwrap();
    let draft = Draft { start: 1, condition: "s4 leads".to_owned(), found, ..Draft::default() };
    assert_eq!(tasks::solution(&challenges::from_moves(&raft, &draft).unwrap()), draft.found);
}

#[test]
fn every_offered_goal_can_be_set() {
    for listing in LISTINGS {
        let run = playground::start_on_whiteboard(listing.name).unwrap();
        let simulation = synod_catalog::open(&run).unwrap();
        for (group, goals) in challenges::goals(&simulation) {
            assert_ne!(goals, [""; 0], "{}: {group}", listing.name);
            for goal in [&goals[0], &goals[goals.len() - 1]] {
                // The registry begins without any instance.
                let error = task(&simulation, goal).err().filter(|it| !it.contains("at the start"));
                assert_eq!(error, None, "{}: {goal}", listing.name);
            }
        }
    }
}
