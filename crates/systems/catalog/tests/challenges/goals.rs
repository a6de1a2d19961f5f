//! A level is won only in a state that the sentences of its goal describe.

use playback::{OpensAt, Simulation};
use run_format::SavedRun;
use synod_catalog::decks::tasks;
use verify::Rng;
use view_model::TaskState;

use super::sentences::History;
use super::{attempt, level, levels};
use crate::whiteboard::random::random_command;

/// From this seed on, the slowest levels are won soon.
const FIRST_SEED: u64 = 19;

fn is_won(simulation: &Simulation) -> bool {
    simulation.script().task().is_some_and(|task| task.state == TaskState::Solved)
}

/// The sentences of a level's task and of its win that are false after the moves so far.
fn false_sentences(simulation: &Simulation) -> Vec<String> {
    let script = simulation.script();
    let task = script.task().expect("a level has a task");
    let history = History::of(&simulation.save(OpensAt::Start));
    let sentences = [&script.actions()[task.action].question, &script.actions()[task.goal].caption];
    sentences.into_iter().filter(|sentence| !history.shows(sentence)).cloned().collect()
}

/// Makes a move, unless the level or the state refuses it.
fn try_move(simulation: &mut Simulation, command: &str) -> bool {
    let is_made = simulation.intervene(command).is_ok();
    simulation.finish_move();
    is_made
}

/// Makes a few random moves, between those of the solution, and then takes the shortest way to the
/// goal if that is near. Random moves alone seldom win, and a false win is often the nearest.
fn random_attempt(run: &SavedRun, seed: u64) -> Simulation {
    let mut rng = Rng::new(seed);
    let random_permille = rng.choose([200, 400, 700, 1_000]);
    let mut solution = tasks::solution(run).iter().cycle();
    let (mut simulation, _) = attempt(run, &[""; 0]);
    for _ in 0..rng.between(1, 16) {
        if rng.permille(random_permille) {
            make_random_move(&mut simulation, &mut rng);
        } else if let Some(command) = solution.next() {
            try_move(&mut simulation, command);
        }
        if is_won(&simulation) {
            return simulation;
        }
    }
    // A wait has hundreds of steps.
    let is_timed = simulation.setup().config().system.spec().whiteboard.is_timed();
    let tries_max = if is_timed { 20 } else { 200 };
    let mut solver = simulation.solver().expect("the task is open");
    while solver.tried() < tries_max && !solver.is_exhausted() {
        if let Some(commands) = solver.advance() {
            assert!(commands.iter().all(|command| try_move(&mut simulation, command)));
            break;
        }
    }
    simulation
}

fn make_random_move(simulation: &mut Simulation, rng: &mut Rng) {
    // Most levels refuse most moves.
    for _ in 0..20 {
        let command = random_command(simulation, rng);
        if command.is_some_and(|command| try_move(simulation, &command)) {
            return;
        }
    }
}

fn moves(simulation: &Simulation) -> Vec<String> {
    simulation.interventions().into_iter().map(|made| made.command).collect()
}

#[test]
#[ignore = "slow: plays many seeds"]
fn random_wins_match_their_sentences() {
    let mut failures = Vec::new();
    for (id, run) in levels().into_iter().filter(|(_, run)| run.has_solution()) {
        // A wait of ZooKeeper has thousands of steps.
        let wanted = if run.system == "zookeeper" {
            test_tier::pick(1, 30)
        } else {
            test_tier::pick(2, 100)
        };
        let seeds = (FIRST_SEED..).take(100 * wanted);
        let attempts = seeds.map(|seed| (seed, random_attempt(&run, seed)));
        let wins = attempts.filter(|(_, won)| is_won(won) && moves(won) != tasks::solution(&run));
        let mut judged = 0;
        for (seed, won) in wins.take(wanted) {
            judged += 1;
            for sentence in false_sentences(&won) {
                let moves = moves(&won);
                failures.push(format!("{id}, seed {seed}: “{sentence}” is false after {moves:?}"));
            }
        }
        if judged != wanted {
            failures.push(format!("{id}: only {judged} of {wanted} attempts have won"));
        }
    }
    assert!(failures.is_empty(), "\n{}\n", failures.join("\n"));
}

#[test]
#[ignore = "slow: plays many seeds"]
fn random_moves_never_win_with_all_rules() {
    let run = level("raft");
    for seed in 0..test_tier::pick(10, 1_000) {
        let simulation = random_attempt(&run, seed);
        assert!(!is_won(&simulation), "{:?}", moves(&simulation));
        assert_eq!(false_sentences(&simulation).len(), 2, "{:?}", moves(&simulation));
    }
}

#[test]
#[ignore = "slow: lets sessions expire"]
fn leading_in_turn_is_no_win() {
    let run = level("act-while-suspended");
    let in_turn = [
        "wait heard by s1 s2 s3 c2",
        "wait heard by s1 s2 s3 c1",
        "send s1>c2#9 heard by s2 s3",
        "send c1>s3#12",
        "send c2 heard by s1 s3",
        "wait heard by s1 s2 s3 c1",
        "send c1 heard by s1 s2 s3",
        "send c1 heard by all",
    ];
    let (simulation, state) = attempt(&run, &in_turn);
    assert_eq!((state, false_sentences(&simulation).len()), (TaskState::Open, 2));

    // c2 learns of its expiry within the last move, but only after c1 has begun to lead.
    let briefly_at_once = [
        "wait heard by s1 s2 s3 c2",
        "send s1>c2#9 heard by s2 s3",
        "wait heard by s2 s3 c1 c2",
        "send c1>s3#12",
        "send c2 heard by s1 s2 s3",
        "send c1>s3#13",
        "wait heard by s1 s2 s3 c1",
        "send c1 heard by all",
    ];
    let (simulation, state) = attempt(&run, &briefly_at_once);
    assert_eq!((state, false_sentences(&simulation).len()), (TaskState::Solved, 0));
}

/// This shows that each check of a sentence can fail.
#[test]
fn sentences_come_true_with_the_last_move_of_the_solution() {
    for (id, run) in levels() {
        let solution = tasks::solution(&run);
        let (before, _) = attempt(&run, &solution[..solution.len().saturating_sub(1)]);
        // The wait that ends this level only shows what is true already.
        if id != "list-then-watch" {
            assert_ne!(false_sentences(&before), [""; 0], "{id}");
        }
        assert_eq!(false_sentences(&attempt(&run, &solution[..0]).0).len(), 2, "{id}");
        if !solution.is_empty() {
            assert_eq!(false_sentences(&attempt(&run, solution).0), [""; 0], "{id}");
        }
    }
}
