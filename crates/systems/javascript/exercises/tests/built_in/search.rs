//! The search finds bugs that no schedule was written for, and the hint fits the bug. The programs
//! are model-written, and share no code with the reference solutions.

use synod_exercises::{CheckKind, Failure, Options, Report, Status, Step};

use super::{check, edit, step};
use crate::common::{read_alone, report_of, report_until_failure, rows};

const PAXOS: &str = include_str!("programs/rounds-paxos.js");
const RAFT: &str = include_str!("programs/class-raft.js");
const ABD: &str = include_str!("programs/abd.js");
const REPLICATION: &str = include_str!("../../../lessons/replication/exercise.toml");

fn only_search(mut step: Step) -> Step {
    step.checks.retain(|check| matches!(check.kind, CheckKind::Search { .. }));
    assert_eq!(step.checks.len(), 1, "{}", step.key);
    step
}

fn write_back() -> Step {
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/../lessons/replication");
    let file = |name: &str| {
        std::fs::read_to_string(format!("{folder}/{name}")).map_err(|error| error.to_string())
    };
    synod_exercises::read(REPLICATION, &file).expect("the exercise is valid").steps.remove(0)
}

/// Runs the search of a step, which ends at its first failure. The long tier runs all of it, and the
/// default tier starts at the seed that finds the bug.
fn search(step: Step, code: &str, finding_seed: u64, shrink_steps: u64) -> Report {
    let first_seed = test_tier::pick(finding_seed, 1);
    report_of(&only_search(step), code, Options { first_seed, shrink_steps, ..Options::default() })
}

#[track_caller]
fn violation(report: &Report, invariant: &str) -> Failure {
    let failure = report.first_failure().map(|(_, failure)| failure.clone());
    let violated = failure.as_ref().and_then(|it| it.invariant.as_deref());
    assert_eq!(violated, Some(invariant), "{}", rows(report));
    failure.expect("it has failed")
}

#[track_caller]
fn assert_search_passes(step: Step, code: &str) {
    let options = Options { seeds: test_tier::pick(Some(4), None), ..Options::default() };
    let report = report_of(&only_search(step), code, options);
    assert!(report.has_passed(), "{}", rows(&report));
}

#[test]
#[ignore = "slow: searches for a failing run"]
fn other_designs_pass() {
    assert_search_passes(step("paxos/paxos"), PAXOS);
    assert_search_passes(step("raft/reads"), RAFT);
}

#[test]
#[ignore = "slow: searches for a failing run"]
fn slow_requests_do_not_pile_up() {
    let options = Options { seeds: test_tier::pick(Some(6), None), ..Options::default() };
    let report = report_of(&only_search(write_back()), ABD, options);
    assert!(report.has_passed(), "{}", rows(&report));
}

#[test]
#[ignore = "slow: searches for a failing run"]
fn ballots_from_the_clock_pass() {
    let round = "Math.max(disk.round, Math.floor(Math.max(highest, disk.promised) / 100)) + 1";
    let code = edit(PAXOS, round, "Math.max(disk.round + 1, Math.floor(Date.now()))");
    assert_search_passes(step("paxos/paxos"), &code);
}

#[test]
#[ignore = "slow: searches for a failing run"]
fn ignored_zero_fails_and_shrinks() {
    let code = edit(PAXOS, "if (m.accepted &&", "if (m.accepted?.value &&");
    let report = search(step("paxos/paxos"), &code, 12, Options::default().shrink_steps);
    let failure = violation(&report, "Agreement");
    let found = violation(&search(step("paxos/paxos"), &code, 12, 0), "Agreement");
    assert!(failure.steps < found.steps, "{} of {} steps", failure.steps, found.steps);
    let misstep = failure.misstep.expect("a rule of Paxos is broken");
    assert!(misstep.mistake.contains("a majority had accepted 0"), "{}", misstep.mistake);
}

#[test]
#[ignore = "slow: searches for a failing run"]
fn ballots_compared_as_text_stall() {
    let code = [
        (
            "Math.floor(Math.max(highest, disk.promised) / 100)",
            "parseInt(highest), parseInt(disk.promised)",
        ),
        ("disk.round * 100 + node.all.indexOf(node.id) + 1", "`${disk.round}.${node.id}`"),
        ("best: 0", "best: \"\""),
        ("Math.max(highest, m.ballot); return", "Math.max(highest, parseInt(m.ballot)); return"),
    ]
    .iter()
    .fold(PAXOS.to_owned(), |code, (find, replace)| edit(&code, find, replace));
    let failure = violation(&search(step("paxos/paxos"), &code, 1, 0), "Termination");
    assert!(failure.explanation.contains(" waits for a “propose”"), "{}", failure.explanation);
}

#[test]
#[ignore = "slow: searches for a failing run"]
fn committed_stale_tail_fails() {
    let code = edit(RAFT, "prevLogIndex + 20", "prevLogIndex + 1");
    let code = edit(&code, "m.leaderCommit, lastNew", "m.leaderCommit, this.log.length");
    violation(&search(step("raft/commit"), &code, 2, 0), "State Machine Safety");
}

#[test]
#[ignore = "slow: searches for a failing run"]
fn two_writes_with_one_tag_fail() {
    let code = edit(ABD, "node.id, boot, ++serial]", "node.id, 0, 0]");
    violation(&search(write_back(), &code, 114, 0), "Linearizability");
}

/// A step with a search, whose only other check is a group with these fields.
fn searching_step(workload: &str, config: &str, group: &str) -> Step {
    let text = format!(
        "exercise = 1\ntitle = 'Quiz'\n[[step]]\ntitle = 'One'\ntask = 'Work.'\nstarter = ''\n\
         workload = '{workload}'\nconfig = {{ {config} }}\nsearch = true\n\
         [[step.random]]\ntitle = 'Faults'\n{group}"
    );
    only_search(read_alone(&text).expect("the exercise is valid").steps.remove(0))
}

#[test]
fn report_tells_when_schedules_have_passed_and_when_only_the_search_is_left() {
    let mut checks = write_back().checks;
    let search = checks.len() - 1;
    // An author may give any check the title of the search.
    checks[0].title = checks[search].title.clone();
    let mut report = Report::waiting(&checks);
    assert!(!report.has_passed_schedules() && !report.is_searching());

    for schedule in report.checks.iter_mut().filter(|check| check.seeds.is_none()) {
        schedule.status = Status::Passed;
    }
    assert!(report.has_passed_schedules() && !report.is_searching());

    for other in &mut report.checks[..search] {
        other.status = Status::Passed;
    }
    assert!(report.is_searching());
}

#[test]
fn search_that_achieves_nothing_is_no_pass() {
    let step = searching_step("consensus", "progress = 'off'", "");
    let report = check(&step, "function report() { return { decided: null }; }", 3);
    assert!(matches!(report.checks[0].status, Status::NoVerdict(_)), "{}", rows(&report));
}

#[test]
#[ignore = "slow: searches for a failing run"]
fn service_and_endless_timer_do_not_stall_it() {
    let code = r#"
        setInterval(() => {}, 2 ** 30);
        const open = [];
        require("readline").createInterface({ input: process.stdin }).on("line", (line) => {
          const { src, dest, body } = JSON.parse(line);
          const send = (to, body) => console.log(JSON.stringify({ src: dest, dest: to, body }));
          if (body.type === "init") return send(src, { type: "init_ok", in_reply_to: body.msg_id });
          if (body.type === "echo") {
            return send("lin-kv", { type: "write", key: 1, value: 1, msg_id: open.push({ src, body }) });
          }
          const request = open[body.in_reply_to - 1];
          send(request.src, { type: "echo_ok", echo: request.body.echo, in_reply_to: request.body.msg_id });
        });"#;
    let report = check(&searching_step("echo", "", ""), code, 2);
    assert!(report.has_passed(), "{}", rows(&report));
}

#[test]
fn group_that_asks_for_less_lends_no_faults() {
    for (config, count) in [("servers = 5", 1), ("progress = 'off'", 0), ("channels = 'fifo'", 0)] {
        let step =
            searching_step("echo", "", &format!("faults = ['loss']\nconfig = {{ {config} }}"));
        let CheckKind::Search { faults, .. } = &step.checks[0].kind else { unreachable!() };
        assert_eq!(faults.len(), count, "{config}");
    }
}

#[test]
#[ignore = "slow: searches for a failing run"]
fn only_allowed_faults_happen() {
    // Every server fails at a gap, a repetition or a change of order. A restart resets the counts.
    let code = r#"
        let sent = 0;
        const received = {};
        function onStart(node) { node.setTimer("send", 20); }
        function onTimer(node) {
          sent += 1;
          for (const peer of node.peers) node.send(peer, { type: "Count", sent });
          node.setTimer("send", 20);
        }
        function onMessage(node, from, message) {
          received[from] = (received[from] ?? 0) + 1;
          if (message.sent !== received[from]) throw new Error("out of order");
        }
        function onRequest(node, request) { node.reply(request, { echo: request.echo }); }"#;
    let error = |config: &str, faults: &str| {
        let report =
            check(&searching_step("echo", config, &format!("faults = [{faults}]")), code, 5);
        report.first_failure().map_or_default(|(_, failure)| failure.explanation.clone())
    };
    let fifo = "channels = 'fifo'";
    assert_eq!(error(fifo, "'loss', 'duplicates', 'partitions'"), "");
    assert!(error(fifo, "'crashes'").contains("out of order"));
    assert!(error("", "").contains("out of order"));
}

#[test]
#[ignore = "slow: searches for a failing run"]
fn hint_is_a_question_about_the_first_wrong_step() {
    let forgets = "disk.accepted = null; save(node); // promise";
    let cases = [
        (
            "paxos/paxos",
            edit(PAXOS, "m.accepted && m.accepted.ballot > attempt.best", "m.accepted"),
        ),
        ("paxos/paxos", edit(PAXOS, "save(node); // promise", forgets)),
        ("raft/commit", edit(RAFT, "this.commitIndex = 0;", "this.commitIndex = this.log.length;")),
        ("raft/reads", edit(RAFT, "round: ++this.round", "round: this.round++")),
    ];
    for (key, code) in test_tier::share(cases, 2, 0) {
        let mut step = step(key);
        step.checks.retain(|check| check.seeds().is_none());
        let report = report_until_failure(&step, &code, Some(1));
        let (first, failure) = report.first_failure().expect("the schedules find this bug");
        assert_eq!(Some(&first.hint), failure.misstep.as_ref().map(|it| &it.question), "{key}");
    }
}
