//! No invariant blames a correct program.

use javascript::{Node, Workload};
use verify::Rng;

use super::Case;

/// Faults, each with its repair.
const FAULTS: [(&str, &str); 12] = [
    ("power off SERVER", "restart SERVER"),
    ("crash SERVER", "restart SERVER"),
    ("crash c1", "restart c1"),
    ("pause SERVER", "resume SERVER"),
    ("isolate SERVER", "reconnect SERVER"),
    ("partition SERVER c1", "heal partition"),
    ("clog SERVER", "unclog SERVER"),
    ("loss 300", "loss 0"),
    ("duplicate 500 uniform 1ms 400ms", "duplicate 0"),
    ("delay all uniform 1ms 400ms", "delay all uniform 10ms 15ms"),
    ("fsync SERVER constant 300ms", "fsync SERVER normal"),
    ("timeout SERVER election", "heal all"),
];

/// Random faults in the first two seconds. Some are never repaired, as in a shrunk run.
fn with_faults(mut case: Case, seed: u64) -> Case {
    let mut rng = Rng::new(seed);
    for _ in 0..6 {
        let ((fault, repair), server) = (rng.choose(FAULTS), rng.choose(["s1", "s2", "s3"]));
        let (start, end) = (rng.between(1, 1_200), rng.between(1_200, 2_000));
        case = case.commands(&format!("{start} {}", fault.replace("SERVER", server)));
        if rng.permille(900) {
            case = case.commands(&format!("{end} {}", repair.replace("SERVER", server)));
        }
    }
    case.run.interventions.sort_by_key(|intervention| intervention.at_us);
    case.run.seed = seed;
    case
}

#[test]
#[ignore = "slow: plays runs in JavaScript"]
fn passes_without_faults() {
    // The requests of `custom`, and its conditions for progress, come from a problem.
    for workload in Workload::ALL.into_iter().filter(|it| *it != Workload::Custom) {
        let run = Case::new(workload).play();
        assert_eq!(run.violations(), [], "{workload:?}");
        let nodes = run.world().hosts().filter_map(|(_, host)| host.process.as_ref());
        for client in nodes.filter_map(|node| node.get::<Node>().client()) {
            assert!(5 <= client.answered(), "{workload:?}");
        }
    }
}

#[test]
#[ignore = "slow: plays runs in JavaScript"]
fn passes_under_random_faults() {
    for workload in Workload::ALL {
        for seed in 0..test_tier::pick(2, 100) {
            let progress = if seed % 2 == 0 { "healed" } else { "majority" };
            let run = with_faults(Case::new(workload).set("progress", progress), seed).play();
            assert_eq!(run.violations(), [], "{workload:?}, seed {seed}");
        }
    }
}

#[test]
fn lasting_fault_suspends_liveness() {
    for fault in [
        "crash s1",
        "pause s1",
        "isolate s1",
        "cut s1 > s2",
        "loss 1000",
        "delay all constant 10s",
        "fsync s1 constant 10s",
        "slow s1 50",
    ] {
        for workload in [Workload::Election, Workload::Echo] {
            let case = Case::new(workload).code("").commands(&format!("1 {fault}"));
            assert_eq!(case.verdict(), "none", "{fault}");
        }
    }
}

#[test]
fn held_message_suspends_liveness() {
    let case = Case::new(Workload::Election).code(
        "function onStart(node) { node.peers.forEach((to) => node.send(to, { type: 'Hi' })); }",
    );
    assert_eq!(case.clone().commands("1 hold s1>s2#1").verdict(), "none");
    assert_ne!(case.commands("1 hold s1>s2#1; 900 release s1>s2#1").verdict(), "none");
}

#[test]
#[ignore = "slow: plays runs in JavaScript"]
fn forced_timeouts_do_not_blame_the_leader() {
    let commands = "1 timeout s1 election; 2500 timeout s2 election; 3000 timeout s3 election";
    assert_eq!(Case::new(Workload::Election).commands(commands).verdict(), "none");
}

#[test]
#[ignore = "slow: plays runs in JavaScript"]
fn duplicated_request_may_happen_twice() {
    let commands = "1 timeout s1 election; 100 c1 write x 1 to s1; 101 replay c1>s1#1 400ms; \
                    200 c2 write x 2 to s1; 700 c2 read x to s1";
    let run = Case::scripted().commands(commands).play();
    assert_eq!((run.violations(), run.skipped()), (&[][..], &[][..]));
    let c2 = run.world().process(protocol::NodeId(4)).and_then(|it| it.get::<Node>().client());
    let read = c2.and_then(|client| client.latest()?.value_after());
    assert_eq!(read.map(|value| value.to_string()).as_deref(), Some("1"));
}

#[test]
fn invalid_commands_name_the_cause() {
    let run = Case::new(Workload::GCounter).code("").set("requests", "0");
    let run = run.commands("1 c1 add -1; 1 c1 add 1 to s9; 1 s1 read; 1 c1 add \u{1b}[2J").play();
    let reasons: Vec<&str> = run.skipped().iter().map(|it| it.reason.as_str()).collect();
    let expected = ["(choose from add 3, read)", "s9", "s1 is a server", "printable characters"];
    assert_eq!(reasons.len(), expected.len());
    for (reason, part) in reasons.iter().zip(expected) {
        assert!(reason.contains(part), "{reason}");
    }
}

#[test]
#[ignore = "slow: plays runs in JavaScript"]
fn lost_replies_do_not_confuse_the_store() {
    for seed in 0..test_tier::pick(1, 10) {
        let mut case = Case::new(Workload::LinKv).set("requests", "1000").set("clients", "4");
        case.run.seed = seed;
        assert_eq!(case.commands("1 loss 200; 4000 loss 0").verdict(), "none", "seed {seed}");
    }
}

#[test]
fn raft_invariants_need_a_report() {
    let names =
        |case: Case| case.play().monitors().map(|it| it.property().name).collect::<Vec<_>>();
    let echo = Case::new(Workload::Echo);
    assert_eq!(names(echo.clone()), ["No Errors", "Echo", "Valid Replies", "Availability"]);
    assert!(names(echo.code("function report() {}")).contains(&"Log Matching"));
}
