//! What the code can do within a run: disks, timers, random numbers, faults by name, and its limits.

use playback::Simulation;
use run_format::{Action, SavedRun, Trigger};
use synod_javascript_model::{NO_ERRORS, Workload};
use view_model::{ActionStatus, SourceKind};

use crate::harness::{RAFT, bare, frame, played, run, seek, sentences, violation, with_commands};

/// What one server has printed.
fn printed(sim: &Simulation, node: &str) -> Vec<String> {
    let outputs = sim.timeline().transcript().outputs.into_iter().map(|(_, output)| output);
    outputs.filter(|it| it.node == node).map(|it| it.output).collect()
}

/// The sentence of the failure with which this code stops within this time.
fn failure(code: &str, ms: u64) -> String {
    let violation = violation(&mut played(&bare(code, &[]), ms)).expect("the code fails");
    assert_eq!(violation.invariant, NO_ERRORS);
    violation.evidence.into()
}

#[test]
fn only_synced_writes_survive_a_power_failure() {
    let code = "function onStart(node) {
        console.log(node.disk.read('a'), node.disk.read('b'));
        node.disk.write('a', 1); node.disk.sync(); node.setTimer('later', 20);
    }
    function onTimer(node) { node.disk.write('b', 2); }";
    let faults = [(50, "crash s1"), (50, "power off s2"), (60, "restart s1"), (60, "restart s2")];
    let sim = played(&bare(code, &faults), 100);
    assert_eq!([&printed(&sim, "s1")[1], &printed(&sim, "s2")[1]], ["1 2", "1 undefined"]);
}

#[test]
fn only_messages_after_a_sync_wait_for_it() {
    let code = "function onStart(node) {
        if (node.id !== 's1') return;
        node.disk.write('a', 1); node.send('s2', { type: 'Before' });
        node.disk.sync(); node.send('s2', { type: 'After' });
    }
    function onMessage(node, from, message) { console.log(message.type); }";
    let fsync = sim::delay::Delay::Constant { us: 100_000 };
    let mut sim = played(&SavedRun { fsync, ..bare(code, &[]) }, 90);
    assert_eq!(printed(&sim, "s2"), ["Before"]);
    seek(&mut sim, 200);
    assert_eq!(printed(&sim, "s2"), ["Before", "After"]);
}

#[test]
fn random_numbers_depend_on_seed_node_and_start() {
    let numbers = |seed| {
        let code = "function onStart(node) { console.log(node.random()); }";
        let run = SavedRun { seed, ..bare(code, &[(1, "crash s1"), (2, "restart s1")]) };
        let sim = played(&run, 5);
        [printed(&sim, "s1"), printed(&sim, "s2")].concat()
    };
    let all: std::collections::BTreeSet<String> = [1, 2].into_iter().flat_map(numbers).collect();
    assert_eq!(all.len(), 6);
}

#[test]
fn timers_are_replaced_cleared_and_forced_by_name() {
    let code = "function onStart(node) {
        node.setTimer('a', 10); node.setTimer('b', 20); node.setTimer('a', 30);
        node.clearTimer('b'); node.setTimer('Cc', 1000); node.setTimer('election', 5);
    }
    function onTimer(node, name) { console.log(name, node.now()); }";
    let scripted = run(code, Workload::Election, &[("election-timer", "scripted")]);
    let sim = played(&with_commands(scripted, &[(40, "timeout s1 Cc"), (50, "timeout s1")]), 2_000);
    assert_eq!(printed(&sim, "s1"), ["a 30", "Cc 40", "election 50"]);
}

#[test]
fn held_ticker_runs_from_a_timeout_until_it_sends() {
    let code = "let ticks = 0;
    function onStart(node) { node.setTimer('tick', 10); }
    function onTimer(node) {
        console.log(Math.floor(node.now()));
        node.setTimer('tick', 10);
        if (++ticks === 3) node.send('s2', { type: 'RequestVote' });
    }
    function onMessage() {}";
    let held = run(code, Workload::Election, &[("election-timer", "held")]);
    let sim = played(&with_commands(held, &[(500, "timeout s1")]), 2_000);
    assert_eq!(printed(&sim, "s1"), ["500", "510", "520"]);
    assert_eq!(printed(&sim, "s2"), [""; 0]);
}

#[test]
fn held_timers_are_only_the_election_timer_and_not_a_leaders() {
    let code = "let role = 'follower';
    function onStart(node) {
        if (node.id === 's1') role = 'leader';
        node.setTimer('election', 5); node.setTimer('flush', 10);
    }
    function onTimer(node, name) { console.log(name); }
    function report() { return { role }; }";
    let sim = played(&run(code, Workload::Election, &[("election-timer", "held")]), 2_000);
    assert_eq!(printed(&sim, "s1"), ["election", "flush"]);
    assert_eq!(printed(&sim, "s2"), ["flush"]);
}

#[test]
fn messages_are_dropped_and_counted_by_type() {
    let code = "const LATE = 'Late';
    function onStart(node) { node.setTimer('go', 10); }
    function onTimer(node) { node.send('s2', { type: 'Hello' }); node.send('s2', { type: LATE }); }
    function onMessage(node, from, message) { console.log(message.type); }";
    let mut sim = played(&bare(code, &[(1, "lose Late 1000")]), 100);
    assert_eq!(printed(&sim, "s2"), ["Hello"; 3]);
    assert_eq!(frame(&mut sim).metrics.sent, [("Hello", 3), ("Late", 3)]);
    assert!(sim.intervene("lose Helo 1000").is_err());
    let menu = sim.faults().menu(None).into_iter().flat_map(|group| group.actions);
    assert!(menu.map(|action| action.label).any(|label| label == "Drop Hello"));
}

#[test]
#[ignore = "slow: plays runs in JavaScript"]
fn scripts_wait_for_reported_values() {
    let conditions = [
        ("leader elected", true),
        ("any role = leader and all term >= 1", true),
        ("all log >= 2 and all leader != none", true),
        ("s1 commitindex > 1", true),
        ("c1 ok 2", true),
        ("s1 term 1", true),
        ("s1 decided", false),
        ("all leads", false),
        ("s1 role < leader", false),
    ];
    for (condition, is_met) in conditions {
        let script = vec![Action::new(Trigger::When(condition.to_owned()), "", "Met.")];
        let mut sim = played(&SavedRun { script, ..run(RAFT, Workload::LinKv, &[]) }, 1_500);
        let state = &frame(&mut sim).script[0].state;
        assert_eq!(matches!(state, ActionStatus::Done(_)), is_met, "{condition}");
    }
}

#[test]
fn exception_stops_its_node_until_a_restart() {
    let code = "function onStart(node) {\n  if (node.id === 's2' && node.now() < 1 && !node.disk.read('a')) {
    node.disk.write('a', 1); null.x; } }";
    let mut sim = played(&bare(code, &[]), 10);
    let shown = frame(&mut sim);
    assert!(shown.violation.unwrap().evidence.starts_with("s2 stopped at node.js:3: TypeError"));
    let source = shown.source.unwrap();
    assert_eq!((source.line, source.kind), (3, SourceKind::Failed));
    assert!(source.label.starts_with("stops s2: TypeError"), "{}", source.label);
    assert_eq!(shown.scene.actors[1].state[0].text, "error in line 3");
    sim.intervene("restart s2").unwrap();
    assert_eq!(frame(&mut sim).source, None);
    assert!(
        sentences(&mut sim).contains(&"s2 restarts, and runs its code from the top.".to_owned())
    );
}

#[test]
#[ignore = "slow: plays runs in JavaScript"]
fn growing_flood_stops_at_its_line() {
    let code = "function onStart(node) { onMessage(node); }
    function onMessage(node) {
        for (const peer of node.peers) node.send(peer, { type: 'Gossip' });
    }";
    let expected =
        "stopped at node.js:3: the code sent more than 4,000 messages in one simulated second";
    assert_eq!(&failure(code, 1_000)[3..], expected);
}

#[test]
#[ignore = "slow: plays runs in JavaScript"]
fn timers_without_delay_stop() {
    let expected = "stopped: the code set a timer of at most 1 ms 1,000 times in a row";
    assert_eq!(&failure("function onStart() { setTimeout(onStart); }", 2_000)[3..], expected);
}

#[test]
fn computed_types_are_limited() {
    let code = "function onStart(node) { for (let i = 0; i < 65; i++) node.send('s1', { type: 't' + i }); }";
    assert_eq!(
        failure(code, 1),
        "s1 stopped at node.js:1: the code sent more than 64 types of message"
    );
}

#[test]
#[ignore = "slow: plays runs in JavaScript"]
fn history_is_limited() {
    let code = "const text = 'x'.repeat(900000);
    function onStart(node) { if (node.id === 's1') setInterval(() => node.send('s1', { type: 'a', text }), 5); }";
    let sentence = failure(code, 1_000);
    assert!(sentence.ends_with("has reached 64 MB"), "{sentence}");
}

#[test]
#[ignore = "slow: plays long runs"]
fn paused_server_may_answer_its_backlog() {
    let code = "function onStart(node) { if (node.id === 's1') node.setTimer('send', 100); }
    function onTimer(node) {
        for (let i = 0; i < 150; i++) node.send('s2', { type: 'Ask' });
        node.setTimer('send', 100);
    }
    function onMessage(node, from) { if (from === 's1') node.send(from, { type: 'Answer' }); }";
    let mut sim = played(&bare(code, &[(1, "pause s2"), (2_950, "resume s2")]), 2_960);
    let shown = frame(&mut sim);
    assert_eq!((shown.violation, shown.metrics.sent[1]), (None, ("Answer", 4_350)));
}
