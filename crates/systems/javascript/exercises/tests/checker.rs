//! Tests of random checks: what they find, shrinking, slicing and the worker's messages.

use std::ops::Range;

use expect_test::expect;
use run_format::Setting;
use synod_exercises::{
    CheckJob, CheckKind, CheckRequest, Checker, Crashes, FaultClass, Options, Report, Status, Step,
    Trial, built_in,
};

use crate::common::{assert_replays, election, report_of, rows, solution};

const MAELSTROM_ECHO: &str = r#"
require("readline").createInterface({ input: process.stdin }).on("line", (line) => {
  const { src, dest, body } = JSON.parse(line);
  const reply = { ...body, type: body.type + "_ok", in_reply_to: body.msg_id };
  console.log(JSON.stringify({ src: dest, dest: src, body: reply }));
});"#;

fn bare(workload: &str) -> Step {
    let settle = Setting { key: "settle".to_owned(), value: "1s".to_owned() };
    Step::for_workload(workload, &[settle]).expect("the workload exists")
}

fn seeds(count: u32) -> Options {
    Options { seeds: Some(count), ..Options::default() }
}

/// A step whose only check has these faults, all of them repaired, on three servers.
fn group(faults: &[FaultClass]) -> Step {
    let settings = [("settle", "1s"), ("servers", "3"), ("progress", "healed")]
        .map(|(key, value)| Setting { key: key.to_owned(), value: value.to_owned() });
    let mut step = Step::for_workload("election", &settings).expect("the workload exists");
    step.checks.truncate(1);
    let CheckKind::Random { faults: own, .. } = &mut step.checks[0].kind else { unreachable!() };
    *own = faults.to_vec();
    step
}

/// A request whose code fails when a server restarts for the third time, and so needs three faults.
fn third_restart() -> CheckRequest {
    let code = solution().replace(
        "function onStart(node) {",
        "function onStart(node) {
          const starts = (node.disk.read('starts') ?? 0) + 1;
          if (starts > 3) throw Error('too many starts');
          node.disk.write('starts', starts); node.disk.sync();",
    );
    javascript_model::install_engine(javascript_engine::execute);
    let step = group(&[FaultClass::Crashes, FaultClass::Loss]);
    CheckRequest { options: seeds(50), ..CheckRequest::new(&step, &step.program(&code)) }
}

#[test]
#[ignore = "slow: runs the checks of an exercise"]
fn correct_code_survives_every_fault_class() {
    let report =
        report_of(&group(&FaultClass::ALL), &solution(), seeds(test_tier::pick(20, 1_000)));
    assert!(report.has_passed(), "{}", rows(&report));
}

/// Each program fails only if a fault of its class has an effect.
/// Changes a setting of the first check.
fn set(step: &mut Step, key: &str, value: &str) {
    let config = &mut step.checks[0].run.config;
    config.retain(|it| it.key != key);
    config.push(Setting { key: key.to_owned(), value: value.to_owned() });
}

#[test]
#[ignore = "slow: runs the checks of an exercise"]
fn every_fault_class_takes_effect() {
    let program = |check: &str| {
        format!(
            "let sent = 0, last = {{}}, seen = new Set(), tick = 0, offset;
            function onStart(node) {{
              if (node.disk.read('started')) throw Error('crashes');
              node.disk.write('started', true); node.disk.sync();
              offset = Date.now() - node.now();
              node.setTimer('tick', 20); node.setTimer('election', 60000);
            }}
            function onTimer(node, name) {{
              if (name === 'election') throw Error('timeouts');
              if (node.now() - tick > 25) throw Error('pauses');
              if (Math.abs(Date.now() - node.now() - offset) > 500) throw Error('clocks');
              tick = node.now(); sent += 1; node.setTimer('tick', 20);
              for (const peer of node.peers) node.send(peer, {{ type: 'Tick', sent }});
            }}
            function onMessage(node, from, message) {{
              if (seen.has(from + message.sent)) throw Error('duplicates');
              if (message.sent !== (last[from] ?? 0) + 1) throw Error('{check}');
              seen.add(from + message.sent); last[from] = message.sent;
            }}"
        )
    };
    for class in FaultClass::ALL {
        let mut step = group(&[class]);
        set(&mut step, "progress", "off");
        let is_network =
            matches!(class, FaultClass::Loss | FaultClass::Delays | FaultClass::Partitions);
        let code = program(if is_network { class.name() } else { "a gap" });
        let report = report_of(&step, &code, seeds(10));
        let (_, failure) =
            report.first_failure().unwrap_or_else(|| panic!("{class:?} has no effect"));
        assert!(failure.explanation.contains(class.name()), "{}", rows(&report));
        assert_eq!(failure.faults, 1, "{}", rows(&report));
    }
}

#[test]
#[ignore = "slow: runs the checks of an exercise"]
fn reports_failure_before_shrinking_it() {
    let mut checker = Checker::new(third_restart()).unwrap();
    while checker.report().first_failure().is_none() {
        assert!(checker.advance());
    }
    let Status::Shrinking(first) = checker.report().checks[0].status.clone() else {
        panic!("{}", rows(checker.report()))
    };
    let report = checker.finish();
    let (_, shrunk) = report.first_failure().unwrap();
    [&*first, shrunk].into_iter().for_each(assert_replays);
    assert!(3 < first.faults, "{first:?}");
    assert_eq!((&shrunk.invariant, shrunk.seed), (&first.invariant, first.seed));
    let (seed, steps) = (first.seed.unwrap(), shrunk.steps);
    let summary = format!("seed {seed}, shrunk to 3 faults and {steps} steps");
    assert_eq!(report.checks[0].summary(), summary);
}

/// A few seeds in a thousand find it, so the default tier starts near one that does.
#[test]
#[ignore = "slow: runs the checks of an exercise"]
fn random_faults_find_unsaved_vote() {
    let step = group(&[FaultClass::Crashes, FaultClass::Partitions, FaultClass::Timeouts]);
    let options = Options { first_seed: test_tier::pick(340, 1), ..seeds(1_000) };
    let report = report_of(&step, &election().starter, options);
    let (check, failure) = report.first_failure().unwrap();
    assert_eq!(failure.invariant.as_deref(), Some("Election Safety"));
    assert!(failure.faults <= 6, "{}", check.summary());
}

#[test]
#[ignore = "slow: runs the checks of an exercise"]
fn default_checks_find_local_read() {
    let raft = built_in("raft").unwrap();
    let correct = raft.step("reads").unwrap().solution.as_deref().unwrap();
    let code = correct.replace("onRead(node, request);", "node.reply(request, execute(request));");
    let mut step = bare("lin-kv");
    step.checks.retain(|check| check.title == "Partitions");
    let report = report_of(&step, &code, Options::default());
    let (_, failure) = report.first_failure().unwrap();
    assert_eq!((failure.invariant.as_deref(), failure.faults), (Some("Linearizability"), 1));
}

#[test]
#[ignore = "slow: runs the checks of an exercise"]
fn shrinking_keeps_to_its_budget() {
    let attempts = |shrink_steps| {
        let mut request = third_restart();
        request.options.shrink_steps = shrink_steps;
        let mut checker = Checker::new(request).unwrap();
        let is_shrinking =
            |it: &Checker| matches!(it.report().checks[0].status, Status::Shrinking(_));
        std::iter::from_fn(|| checker.advance().then(|| is_shrinking(&checker)))
            .filter(|it| *it)
            .count()
    };
    assert_eq!([attempts(0), attempts(1)], [0, 1]);
}

#[test]
#[ignore = "slow: runs the checks of an exercise"]
fn threads_and_workers_give_same_report() {
    let in_threads = |indices: Range<u32>, play: &(dyn Fn(u32) -> Trial + Sync)| {
        std::thread::scope(|scope| {
            let threads: Vec<_> = indices.map(|index| scope.spawn(move || play(index))).collect();
            threads.into_iter().map(|it| it.join().unwrap()).collect()
        })
    };
    let mut request = third_restart();
    request.checks.insert(0, election().checks.remove(0));
    let mut checker = Checker::new(request.clone()).unwrap();
    while checker.advance_with(4, &in_threads) {}

    for workers in [1, 3] {
        let (reports, _) = in_workers(&request, workers);
        assert_eq!(reports.last(), Some(checker.report()), "{workers} workers");
        assert!(reports.iter().map(Report::progress).is_sorted());
    }
    assert_eq!(checker.report().progress(), (51, 51));
}

#[test]
#[ignore = "slow: runs the checks of an exercise"]
fn workers_leave_out_skipped_check() {
    let step = bare("echo");
    let alone = report_of(&step, MAELSTROM_ECHO, seeds(4));
    let program = step.program(MAELSTROM_ECHO);
    let request = CheckRequest { options: seeds(4), ..CheckRequest::new(&step, &program) };
    let (reports, assigned) = in_workers(&request, 2);
    assert_eq!(reports.last(), Some(&alone));
    assert_eq!(assigned, 4 * 4 + 2, "the last check ends after one run for each worker");
}

/// Shares the runs as the page does, with results that arrive out of order. Returns the lead's
/// reports, and the number of runs that were assigned.
#[expect(clippy::unwrap_used, reason = "a test fails by panicking")]
fn in_workers(request: &CheckRequest, count: usize) -> (Vec<Report>, usize) {
    let mut workers: Vec<CheckJob> =
        (0..count).map(|_| CheckJob::new(&request.to_json()).unwrap()).collect();
    let mut reports = Vec::new();
    let mut next = 0;
    let mut assigned = 0;
    while !reports.last().is_some_and(Report::is_finished) {
        let first = next;
        next += count;
        let assigned_before = assigned;
        for worker in (0..count).rev() {
            let Some(played) = workers[worker].play(first + worker) else { continue };
            assigned += 1;
            let message: serde_json::Value = serde_json::from_str(&played).unwrap();
            next = next.max(usize::try_from(message["next"].as_u64().unwrap()).unwrap());
            let lead = &mut workers[0];
            if worker != 0 {
                lead.receive(&played);
            }
            while !lead.is_waiting()
                && let Some(report) = lead.advance()
            {
                reports.push(Report::from_json(&report.to_json()).unwrap());
            }
        }
        assert!(assigned_before < assigned, "the lead waits for a run that nobody plays");
    }
    (reports, assigned)
}

#[test]
#[ignore = "slow: runs the checks of an exercise"]
fn broken_code_fails_with_a_reason() {
    let busy = "function onStart(node) { node.setTimer('tick', 3); }
        function onTimer(node) {
          for (const peer of node.peers) node.send(peer, { type: 'Tick' });
          onStart(node);
        }";
    let mut step = group(&[]);
    set(&mut step, "servers", "9");
    let rows =
        ["", "function onStart( {", busy].map(|code| rows(&report_of(&step, code, seeds(2))));
    expect![[r"
        No faults: violates Leader Elected
        No faults: violates No Errors
        No faults: seed 1 with 9 servers, after 12348 steps: The servers do too much: the run reaches its limit on steps at 469 ms, with 306 messages in flight. Most steps deliver “Tick”.
    "]].assert_eq(&rows.concat());
}

#[test]
fn errors_that_answer_errors_are_a_storm() {
    let code = "function onStart(node) { node.send(node.peers[0], { type: 'Hello' }); }
        function onMessage(node, from) { node.send(from, { type: 'error', code: 10 }); }";
    let mut step = group(&[]);
    set(&mut step, "progress", "off");
    let report = report_of(&step, code, seeds(1));
    let (_, failure) = report.first_failure().expect("the storm fails the check");
    assert!(
        failure.explanation.starts_with("A storm of messages: s1 and s2 answer"),
        "{failure:?}"
    );
    assert!(failure.steps < 1_000);
}

#[test]
#[ignore = "slow: runs the checks of an exercise"]
fn crashes_are_opt_in_for_maelstrom() {
    let step = bare("echo");
    let report = report_of(&step, MAELSTROM_ECHO, seeds(2));
    expect![[r"
        No faults: 2 of 2 seeds
        Lost messages: 2 of 2 seeds
        Partitions: 2 of 2 seeds
        Pauses: 2 of 2 seeds
        Crashes: not applicable: A Maelstrom program has no disk, so it is crashed only on request.
    "]]
    .assert_eq(&rows(&report));
    assert!(report.has_passed());

    let options = Options { crashes: Crashes::Always, ..seeds(2) };
    assert_eq!(report_of(&step, MAELSTROM_ECHO, options).checks[4].passed, 2);
    let native = "function onRequest(node, it) { node.reply(it, { echo: it.echo }); }";
    assert_eq!(report_of(&step, native, seeds(2)).checks[4].passed, 2);
}

#[test]
fn rejects_invalid_requests() {
    let error = Step::for_workload("lin_kv", &[]).unwrap_err();
    assert!(error.ends_with("Did you mean “lin-kv”?"), "{error}");
    let request = CheckRequest { options: seeds(0), ..third_restart() };
    assert_eq!(Checker::new(request).err().unwrap(), "Enter a number of seeds from 1 to 10000");
    assert!(CheckJob::new("{").is_err());
}

#[test]
#[ignore = "slow: runs the checks of an exercise"]
fn stopped_shrinking_keeps_the_failure() {
    let mut checker = Checker::new(third_restart()).expect("the request is valid");
    while checker.shrink_attempt() != Some(2) {
        assert!(checker.advance(), "it ends without shrinking");
    }
    checker.stop_shrinking();
    assert!(!checker.advance());
    assert_eq!(checker.shrink_attempt(), None);
    assert_replays(checker.report().first_failure().expect("it has failed").1);
}
