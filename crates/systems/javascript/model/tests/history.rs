//! A run has one digest however a moment is reached, and the engine runs no step needlessly.

use javascript_wire::Request;
use playback::{OpensAt, RunEdit, Simulation};
use run_format::SavedRun;
use synod_javascript_model::Workload;

use crate::harness::{CALLS, RAFT, bare, frame, open, played, run, seek, violation, with_commands};

fn raft() -> SavedRun {
    with_commands(
        run(RAFT, Workload::LinKv, &[]),
        &[(600, "crash leader"), (900, "restart crashed")],
    )
}

fn digest(sim: &Simulation) -> String {
    sim.position().digest
}

/// The digest of a run on a thread of its own, whose cache is empty.
fn fresh_digest(run: SavedRun, ms: u64) -> String {
    std::thread::spawn(move || digest(&played(&run, ms))).join().expect("the run is played")
}

#[test]
#[ignore = "slow: plays runs in JavaScript"]
fn rewinding_and_explaining_run_no_code() {
    let mut sim = played(&raft(), 1_500);
    let (end, calls) = (sim.position(), CALLS.get());
    for ms in [0, 700, 300, 1_500] {
        seek(&mut sim, ms);
        frame(&mut sim);
    }
    assert_eq!(sim.step_records(1..=end.step).len() as u64, end.step);
    assert_eq!((digest(&sim), CALLS.get()), (end.digest, calls));
}

#[test]
#[ignore = "slow: plays runs in JavaScript"]
fn equal_runs_share_their_steps() {
    let first = digest(&played(&raft(), 1_200));
    let calls = CALLS.get();
    assert_eq!((digest(&played(&raft(), 1_200)), CALLS.get()), (first, calls));
}

#[test]
#[ignore = "slow: plays runs in JavaScript"]
fn branch_has_the_digest_of_a_fresh_run() {
    let mut sim = played(&raft(), 1_500);
    let original = digest(&sim);
    seek(&mut sim, 400);
    sim.intervene("partition s1").unwrap();
    seek(&mut sim, 1_500);
    assert_ne!(digest(&sim), original);
    assert_eq!(digest(&sim), fresh_digest(sim.save(OpensAt::Start), 1_500));
    sim.change(RunEdit::Undo).unwrap();
    seek(&mut sim, 1_500);
    assert_eq!(digest(&sim), original);
}

#[test]
#[ignore = "slow: plays runs in JavaScript"]
fn compared_runs_keep_their_contexts() {
    let other = with_commands(raft(), &[(700, "crash follower")]);
    let [mut first, mut second] = [open(&raft()), open(&other)];
    for ms in (50..=1_500).step_by(50) {
        seek(&mut first, ms);
        seek(&mut second, ms);
    }
    // Three servers, a restart, and at most three more where the runs part.
    assert!(CALLS.get().starts <= 7, "{:?}", CALLS.get());
    let difference = playback::first_difference([&mut first, &mut second], 10_000);
    assert_eq!(difference.map(|it| it.at_us), Some(600_000));
}

#[test]
#[ignore = "slow: plays runs in JavaScript"]
fn lost_contexts_are_rebuilt() {
    let mut sim = played(&raft(), 1_000);
    let calls = CALLS.get();
    for context in 0..=calls.context {
        javascript_engine::execute(&serde_json::to_string(&Request::Drop { context }).unwrap());
    }
    seek(&mut sim, 1_500);
    assert_eq!(CALLS.get().starts, calls.starts + 3);
    assert_eq!(digest(&sim), fresh_digest(raft(), 1_500));
}

#[test]
#[ignore = "slow: plays runs in JavaScript"]
fn digest_ignores_comments_and_lines() {
    let code = format!("// type: 'Other'\n\n{}", RAFT.replace(";\n", ";\n\n"));
    let moved = SavedRun { program: Some(run_format::Program::new(&code)), ..raft() };
    assert_eq!(digest(&played(&moved, 1_200)), digest(&played(&raft(), 1_200)));
}

#[test]
#[ignore = "slow: plays runs in JavaScript"]
fn contexts_are_bounded_and_freed() {
    let restarts = (1..=40).flat_map(|it| [(10 * it, "crash s1"), (10 * it + 5, "restart s1")]);
    let live = || CALLS.get().starts - CALLS.get().drops;
    drop(played(&bare("function onStart() {}", &restarts.collect::<Vec<_>>()), 500));
    assert_eq!((CALLS.get().starts, live()), (43, 32));
    let _other = played(&bare("function onTimer() {}", &[]), 1);
    assert_eq!(live(), 3);
}

#[test]
fn no_code_runs_before_the_first_step() {
    frame(&mut open(&raft()));
    frame(&mut played(&bare(" \n", &[]), 1_000));
    assert_eq!(CALLS.get().starts, 0);
}

/// The memory that closing a run frees. The engine's collector adds a few megabytes at odd times.
#[test]
#[ignore = "slow: plays long runs"]
fn memory_grows_linearly() {
    let raft = run(RAFT, Workload::LinKv, &[("servers", "5"), ("requests", "1000")]);
    for seconds in test_tier::pick([2, 10], [60, 240]) {
        let mut sim = played(&raft, seconds * 1_000);
        assert_eq!(violation(&mut sim), None);
        let close = || {
            drop(sim);
            drop(played(&bare("function onStart() {}", &[]), 1));
        };
        let freed = u64::try_from(-allocation_counter::measure(close).bytes_current).unwrap_or(0);
        let expected = 100_000 * (seconds - 2)..5_000_000 + 400_000 * seconds;
        assert!(expected.contains(&freed), "{freed} bytes after {seconds} s");
    }
}

#[test]
#[ignore = "slow: plays runs in JavaScript"]
fn failed_problem_prints_its_last_line_once() {
    let problem = r#"problem.invariant("A", "It holds", (run) => {
        if (run.now > 100) { console.log("last"); throw new Error("stop"); }
    });"#;
    let mut sim = played(&synod_javascript_model::with_problem(raft(), problem.to_owned()), 101);
    for ms in [400, 500] {
        seek(&mut sim, ms);
    }
    let outputs = sim.timeline().transcript().outputs;
    assert_eq!(outputs.iter().filter(|it| format!("{it:?}").contains("last")).count(), 1);
}
