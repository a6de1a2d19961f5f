//! Nothing passes by not being checked: verdicts, required keys, and what random runs vary.

use expect_test::expect;
use run_format::Setting;
use synod_exercises::{Failure, Options, Report, Step, StepVerdict, built_in};

use crate::common::{read_alone, report_of, rows, solution};

const NOTHING: &str = "function onStart() {}";
const ECHO: &str = "function onRequest(node, it) { node.reply(it, { echo: it.echo }); }";
/// Reports a vote for s1, and does nothing else.
const VOTER: &str = "function report(node) {
    return { role: node.id === 's1' ? 'leader' : 'follower', term: 1, votedFor: 's1' };
}";

/// The step of an exercise with these fields.
fn step(workload: &str, fields: &str) -> Step {
    let head = "exercise = 1\ntitle = 'T'\n[[step]]\ntitle = 'S'\ntask = 'Do it.'\nstarter = ''";
    let exercise = read_alone(&format!("{head}\nworkload = '{workload}'\n{fields}"));
    exercise.expect("the file is valid").steps.remove(0)
}

/// The default checks of a workload, with a short time limit.
fn default_checks(workload: &str, settings: &[(&str, &str)]) -> Step {
    let setting = |(key, value): &(&str, &str)| Setting {
        key: (*key).to_owned(),
        value: (*value).to_owned(),
    };
    let settings: Vec<Setting> = [("settle", "2s")].iter().chain(settings).map(setting).collect();
    Step::for_workload(workload, &settings).expect("the settings are valid")
}

/// A built-in step without its schedules, and its solution.
fn random_checks(exercise: &str, id: &str) -> (Step, String) {
    let mut step = built_in(exercise).expect("it exists").step(id).expect("it exists").clone();
    step.checks.retain(|check| check.seeds().is_some());
    let solution = step.solution.clone().expect("every built-in step has a solution");
    (step, solution)
}

fn edit(code: &str, find: &str, replace: &str) -> String {
    assert_eq!(code.matches(find).count(), 1, "occurrences of {find:?}");
    code.replace(find, replace)
}

fn check(step: &Step, code: &str, seeds: Option<u32>) -> Report {
    report_of(step, code, Options { seeds, shrink_steps: 0, ..Options::default() })
}

/// The verdict with one seed, and its reason.
fn verdict(step: &Step, code: &str) -> String {
    let report = check(step, code, Some(1));
    match report.verdict().expect("the checks have finished") {
        StepVerdict::Passed => "passed\n".to_owned(),
        StepVerdict::Failed => format!("failed: {}\n", failure(&report).explanation),
        StepVerdict::NoVerdict(reason) => format!("no verdict: {reason}\n"),
    }
}

fn failure(report: &Report) -> &Failure {
    report.first_failure().unwrap_or_else(|| panic!("nothing fails:\n{}", rows(report))).1
}

/// Asserts that the first group of `step` that has `title` finds a violation of this invariant.
fn assert_finds(mut step: Step, title: &str, code: &str, invariant: &str) -> Failure {
    step.checks.retain(|check| check.title == title);
    let failure = failure(&check(&step, code, None)).clone();
    assert_eq!(failure.invariant.as_deref(), Some(invariant), "{}", failure.explanation);
    failure
}

#[test]
#[ignore = "slow: runs the checks of an exercise"]
fn idle_node_gets_no_verdict_without_progress() {
    let schedule = |fields: &str| format!("[[step.schedule]]\ntitle = 'A'\n{fields}");
    let steps = [
        step("lin-kv", "network = { delay = 'uniform 20ms 50ms' }"),
        step("consensus", "fsync = 'constant 40ms'"),
        step("broadcast", "network = { loss = 1 }"),
        step("echo", &schedule("action = [{ at = '10ms', do = 'c1 echo hi' }]")),
        step("echo", &schedule("until = '20s'\naction = [{ at = '1s', do = 'crash s1' }]")),
        step("g-set", &schedule("until = '10100ms'")),
        default_checks("election", &[("election-timer", "scripted")]),
        default_checks("lin-kv", &[("requests", "0")]),
    ];
    expect![[r"
        no verdict: Progress was not checked: a message takes up to 50 ms, and a cluster counts as healthy only up to 30 ms. Set `healthy-delay` to `50ms`, or set `progress` to `off` to check only safety.
        no verdict: Progress was not checked: an fsync takes up to 40 ms, and a cluster counts as healthy only up to 30 ms. Set `healthy-delay` to `40ms`, or set `progress` to `off` to check only safety.
        no verdict: Progress was not checked: the network never stops losing messages. Replace its `loss` by random runs with the fault `loss`, or set `progress` to `off` to check only safety.
        no verdict: Progress was not checked: the cluster has 10 s for it (`settle`), but was healthy for only 3 s. Add a goal to a schedule, add random runs, or set `progress` to `off` to check only safety.
        no verdict: Progress was not checked: the cluster has 10 s for it (`settle`), but was healthy for only 987 ms. Add a goal to a schedule, add random runs, or set `progress` to `off` to check only safety.
        no verdict: Progress was not checked: no client was still reading 10 s after its updates (`settle`). Add a goal to a schedule, add random runs, or set `progress` to `off` to check only safety.
        no verdict: Progress was not checked: the election timer expires only on command. Add a goal to a schedule, leave `election-timer` automatic, or set `progress` to `off` to check only safety.
        no verdict: Progress was not checked: `requests` is 0, so the clients ask for nothing by themselves. Raise `requests`, add a schedule with a goal, or set `progress` to `off` to check only safety.
    "]].assert_eq(&steps.map(|step| verdict(&step, NOTHING)).concat());
}

#[test]
#[ignore = "slow: runs the checks of an exercise"]
fn idle_node_passes_no_workload() {
    for workload in javascript_model::Workload::NAMES {
        let [usual, silent] = ["10", "0"]
            .map(|requests| verdict(&default_checks(workload, &[("requests", requests)]), NOTHING));
        // Without a problem, `custom` demands nothing.
        let expected = if workload == "custom" { "no verdict" } else { "failed" };
        assert!(usual.starts_with(expected) && !silent.starts_with("passed"), "{workload}");
    }
}

#[test]
fn progress_off_asks_only_for_safety() {
    let step = step("lin-kv", "network = { loss = 1 }\nconfig = { progress = 'off' }");
    assert_eq!(verdict(&step, NOTHING), "passed\n");
}

#[test]
#[ignore = "slow: runs the checks of an exercise"]
fn slow_network_can_count_as_healthy() {
    let fields = "network = { delay = 'uniform 20ms 50ms' }\n\
                  config = { healthy-delay = '50ms', settle = '3s' }\n[[step.random]]";
    let step = step("lin-kv", fields);
    assert!(verdict(&step, NOTHING).starts_with("failed"));
    assert_eq!(verdict(&step, &random_checks("raft", "commit").1), "passed\n");
}

#[test]
fn goal_gives_a_verdict_and_groups_say_what_they_left_out() {
    let fields = "network = { loss = 1 }\n[[step.random]]\n[[step.schedule]]\ntitle = 'A'\n\
                  action = [{ when = 'c1 ok 1', otherwise = 'No answer.' }]";
    let step = step("echo", fields);
    assert_eq!(verdict(&step, NOTHING), "failed: No answer.\n");
    let report = check(&step, ECHO, Some(1));
    assert!(report.has_passed());
    assert_eq!(rows(&report), "A: passed\nNo faults: 1 of 1 seed, safety only\n");
}

#[test]
fn set_needs_a_final_read() {
    let code = "const all = [];
        function onRequest(node, it) {
          if (it.type === 'add') all.push(it.element);
          node.reply(it, { value: all });
        }";
    let schedule = |until: &str| {
        let config = "config = { servers = 1, settle = '2s' }";
        step("g-set", &format!("{config}\n[[step.schedule]]\ntitle = 'A'\nuntil = '{until}'"))
    };
    assert!(verdict(&schedule("2s"), code).contains("no client was still reading"));
    assert_eq!(verdict(&schedule("4s"), code), "passed\n");
}

#[test]
fn unreported_key_gives_no_verdict() {
    let never = |condition: &str| {
        let schedule = "[[step.schedule]]\ntitle = 'No vote'\nuntil = '200ms'";
        let never = format!("never = [{{ when = '{condition}', say = 's2 voted for s1.' }}]");
        step("election", &format!("config = {{ progress = 'off' }}\n{schedule}\n{never}"))
    };
    let conditions = ["s2 voteFor = s1", "s2 votedFor = s1", "s2 votedFor = s3"];
    expect![[r"
        no verdict: “No vote” reads the key `votefor`, which report() never returned. The closest that it did return is `votedFor`. Report it, as null while it has no value, or correct the exercise.
        failed: s2 voted for s1.
        passed
    "]].assert_eq(&conditions.map(|it| verdict(&never(it), VOTER)).concat());
}

#[test]
fn key_may_be_reported_in_another_check() {
    let fields = "config = { settle = '2s' }\n[[step.random]]\n\
        [[step.schedule]]\ntitle = 'A'\nuntil = '1s'\nconfig = { requests = 0 }\n\
        never = [{ when = 'any decided', say = 'Nothing was proposed.' }]";
    assert_eq!(verdict(&step("consensus", fields), &random_checks("paxos", "1").1), "passed\n");
}

#[test]
#[ignore = "slow: runs the checks of an exercise"]
fn incomplete_report_fails() {
    let (mut step, correct) = random_checks("raft", "commit");
    step.checks.truncate(1);
    let complete = "{ role, term, leader, votedFor, log, commitIndex }";
    let verdicts = [
        "{ role, term, leader, votedFor, log }",
        "{ role, term, leader, votedFor, log, commitindex: commitIndex }",
        "{ role, term, leader, votedFor, log, commitIndex: commitIndex - 1 }",
        "{ role, term, leader, votedFor, log, ...(commitIndex === 0 && { commitIndex }) }",
        "{ role, term, leader, votedFor, log: log.length, commitIndex }",
        "{ role, term, leader, votedFor, log: log.map(() => 0), commitIndex }",
        "{ role, term, leader, log, commitIndex }",
        "{ role, term, leader: leader ?? undefined, votedFor: votedFor ?? undefined, log, commitIndex }",
        "{ role, term, leader, votedFor, log: [{ term: 0 }, ...log], commitIndex }",
    ]
    .map(|report| verdict(&step, &edit(&correct, complete, report)));
    expect![[r"
        failed: The task asks report() for “commitIndex”, but s1 leaves it out.
        failed: The task asks report() for “commitIndex”, but s1 leaves it out.
        failed: s1 reports “commitIndex” as -1, but it must be the number of committed entries.
        failed: The task asks report() for “commitIndex”, but s1 leaves it out.
        failed: s1 reports “log” as 0, but it must be an array.
        failed: s1 reports a “log” whose last entry has no “term”.
        failed: The task asks report() for “votedFor”, but no server has returned it.
        passed
        passed
    "]]
    .assert_eq(&verdicts.concat());
}

#[test]
fn election_needs_its_keys() {
    let step = default_checks("election", &[("report", "role, term, votedFor")]);
    let code = edit(&solution(), "leader, votedFor };", "leader };");
    assert_finds(step, "No faults", &code, "Complete Report");
}

#[test]
#[ignore = "slow: runs the checks of an exercise"]
fn default_checks_need_a_majority() {
    let single_counter =
        "function onRequest(node, r) { node.send(node.all[0], { type: 'Ask', r }); }
        let count = 0;
        function onMessage(node, from, { r }) { node.reply(r, { id: count++ }); }";
    for (workload, code, invariant) in [
        ("lin-kv", include_str!("verdicts/single_copy.js"), "Availability"),
        ("consensus", include_str!("verdicts/single_decider.js"), "Termination"),
        ("election", include_str!("verdicts/self_appointed.js"), "Majority Vote"),
        ("unique-ids", single_counter, "Availability"),
    ] {
        assert_finds(default_checks(workload, &[]), "Partitions", code, invariant);
        let mut lenient = default_checks(workload, &[("progress", "healed")]);
        lenient.checks.retain(|check| check.title == "Partitions");
        assert!(check(&lenient, code, Some(3)).has_passed(), "{workload}");
    }
}

#[test]
#[ignore = "slow: runs the checks of an exercise"]
fn greeting_is_no_vote() {
    let code = edit(
        include_str!("verdicts/self_appointed.js"),
        "function onStart(node) {",
        "function onStart(node) { for (const p of node.peers) node.send(p, { type: 'Hi', term: -1 });",
    );
    assert_finds(default_checks("election", &[]), "Partitions", &code, "Majority Vote");
}

#[test]
#[ignore = "slow: runs the checks of an exercise"]
fn correct_code_passes_default_checks() {
    for (workload, exercise, id) in [
        ("election", "raft", "election"),
        ("lin-kv", "raft", "reads"),
        ("consensus", "paxos", "paxos"),
        ("broadcast", "broadcast", "broadcast"),
    ] {
        let mut step = default_checks(workload, &[]);
        step.checks.retain(|check| check.title == "Partitions");
        let report = check(&step, &random_checks(exercise, id).1, Some(test_tier::pick(3, 200)));
        assert!(report.has_passed(), "{workload}: {}", rows(&report));
    }
}

#[test]
#[ignore = "slow: runs the checks of an exercise"]
fn settings_vary_unless_fixed() {
    let fails = |test: &str, settings: &[(&str, &str)]| {
        let code = edit(ECHO, "{ node", &format!("{{ if ({test}) throw Error(); node"));
        let mut step = default_checks("echo", settings);
        step.checks.truncate(1);
        check(&step, &code, Some(5)).first_failure().is_some()
    };
    for servers in 2..=5 {
        assert!(fails(&format!("node.all.length === {servers}"), &[]), "{servers}");
    }
    assert!(!fails("node.all.length !== 3", &[("servers", "3")]));
    assert!(fails("!it.echo", &[]));
    assert!(!fails("!it.echo", &[("values", "without-zero")]));
}

#[test]
#[ignore = "slow: runs the checks of an exercise"]
fn random_runs_find_zero_taken_for_missing() {
    let (step, correct) = random_checks("raft", "commit");
    let code = edit(&correct, "!store.has(key)", "!store.get(key)");
    assert_finds(step, "Lost messages", &code, "Linearizability");
}

#[test]
#[ignore = "slow: runs the checks of an exercise"]
fn random_runs_find_fixed_quorum() {
    let (mut step, correct) = random_checks("paxos", "1");
    step.checks.truncate(1);
    let report = check(&step, &edit(&correct, "count > node.all.length / 2", "count >= 2"), None);
    assert_eq!(failure(&report).invariant.as_deref(), Some("Agreement"));
    assert!(report.checks[0].summary().contains(" servers, "), "{}", report.checks[0].summary());
}

#[test]
#[ignore = "slow: runs the checks of an exercise"]
fn overlapping_faults_are_repaired() {
    let group = "config = { settle = '1s' }\n[[step.random]]\nfaults = ['loss', 'delays']\n\
                 duration = '4s'";
    let step = step("echo", group);
    for first_seed in 1..=20 {
        let options = Options { first_seed, seeds: Some(1), ..Options::default() };
        assert!(report_of(&step, ECHO, options).has_passed(), "seed {first_seed}");
    }
}
