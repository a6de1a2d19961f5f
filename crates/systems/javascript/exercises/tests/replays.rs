//! Every failure replays as that failure, in each workload and each kind of check. `report_of`
//! asserts that, so these tests only have to cause the failures.

use javascript_model::Workload;
use synod_exercises::{FaultClass, Options, Step};

use crate::common::{read_alone, report_of, rows};

const NOTHING: &str = "function onStart() {}";

/// A Maelstrom program that never tells its peers anything. Its `init` takes time, so the faults
/// begin later than those of other programs.
const SILENT: &str = r#"
const lines = require("readline").createInterface({ input: process.stdin });
const values = [];
lines.on("line", (line) => {
  const { src, dest, body } = JSON.parse(line);
  if (body.type === "add" || body.type === "broadcast") values.push(body.element ?? body.message);
  const reply = { type: `${body.type}_ok`, in_reply_to: body.msg_id, value: values, messages: values };
  console.log(JSON.stringify({ src: dest, dest: src, body: reply }));
});"#;

/// Demands more than a program that does nothing can give.
const PROBLEM: &str = r#"problem = "problem.progress('Done', 'It gets done', () => 'Not yet');""#;

fn step(workload: Workload, checks: &str) -> Step {
    let head = "exercise = 1\ntitle = 'T'\n[[step]]\ntitle = 'S'\ntask = 'Do it.'\nstarter = ''";
    let problem = if workload == Workload::Custom { PROBLEM } else { "" };
    let config = "config = { settle = '500ms', progress = 'majority' }";
    let text = format!("{head}\nworkload = '{}'\n{problem}\n{config}\n{checks}", workload.name());
    read_alone(&text).expect("the file is valid").steps.remove(0)
}

/// Asserts that every check fails.
fn assert_all_fail(step: &Step, code: &str, options: Options) {
    let report = report_of(step, code, options);
    let has_failed = report.checks.iter().all(|check| check.status.failure().is_some());
    assert!(has_failed, "{}: {}", step.workload, rows(&report));
}

#[test]
#[ignore = "slow: runs the checks of an exercise"]
fn random_failures_replay() {
    let classes = FaultClass::ALL.map(FaultClass::name).join("', '");
    let checks = format!("[[step.random]]\nfaults = ['{classes}']\nduration = '300ms'");
    for workload in Workload::ALL {
        // Odd seeds lose a minority for good.
        for first_seed in 1..=test_tier::pick(2, 40) {
            let shrink_steps = if first_seed % 2 == 0 { 1_000 } else { 0 };
            let options = Options { first_seed, shrink_steps, ..Options::default() };
            for code in [NOTHING, SILENT] {
                assert_all_fail(&step(workload, &checks), code, options);
            }
        }
    }
}

#[test]
fn outage_after_init_replays() {
    let step = step(Workload::GSet, "[[step.random]]\nfaults = ['partitions']");
    for shrink_steps in [0, 2_000] {
        assert_all_fail(&step, SILENT, Options { shrink_steps, ..Options::default() });
    }
}

#[test]
#[ignore = "slow: runs the checks of an exercise"]
fn scripted_failures_replay() {
    let schedules = [
        ("Goal", "until = '100ms'\naction = [{ when = 's1 leads', otherwise = 'No.' }]"),
        ("Unfinished", "until = '100ms'\naction = [{ when = 's1 leads', do = 'crash s1' }]"),
        ("Forbidden", "never = [{ when = 'no leader', say = 'No.' }]"),
        (
            "Blocked",
            "until = '100ms'\naction = [{ when = 's1 leads', otherwise = 'No.' }, \
             { after = '1ms', do = 'crash s1' }, { at = '50ms', do = 'crash s2' }, \
             { when = 'immediately', do = 'crash s3' }]",
        ),
        (
            "Repeated",
            "patience = '300ms'\naction = [{ at = '20ms', do = 'crash s2' }, \
             { repeat = 'loss 1', until = 's1 leads', otherwise = 'No.' }]",
        ),
        ("Violation", "until = '12s'\naction = [{ at = '20ms', do = 'crash s2' }]"),
    ];
    let checks = schedules
        .map(|(title, fields)| format!("[[step.schedule]]\ntitle = '{title}'\n{fields}\n"));
    for workload in Workload::ALL {
        assert_all_fail(&step(workload, &checks.concat()), NOTHING, Options::default());
    }
}
