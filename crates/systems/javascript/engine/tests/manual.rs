//! The manual's example runs, and its table has the engine's limits.

use javascript_wire::limits;

use crate::harness::{Node, lines};

const MANUAL: &str = include_str!("../../../../../docs/reference/node-interface.md");

#[test]
fn example_runs() {
    let code = MANUAL.split("```").nth(1).and_then(|it| it.strip_prefix("js")).expect("an example");
    let (node, _) = Node::start(code);
    let effects = lines(&node.receive("c1", r#"{"type":"broadcast","msg_id":1,"message":7}"#));
    assert_eq!(effects[..2], ["write seen 0 + [7]", "sync"]);
    assert!(effects[2].ends_with(r#"send c1 {"type":"broadcast_ok","in_reply_to":1}"#));
    assert_eq!(effects[3], "report seen = 1");
}

#[test]
fn limits_are_stated() {
    let rows = [
        ("loop iterations", limits::WORK),
        ("nested function calls", limits::CALL_DEPTH),
        ("nested conversions", limits::BUILTIN_DEPTH),
        ("promise jobs", limits::PROMISE_JOBS),
        ("messages in a step", limits::MESSAGES),
        ("size of a message", limits::MESSAGE_BYTES),
        ("JSON that a step", limits::STEP_BYTES),
        ("calls of `node.setTimer`", limits::TIMER_CALLS),
        ("named timers", limits::TIMERS),
        ("waiting callbacks", limits::CALLBACKS),
        ("reads, writes and syncs", limits::DISK_CALLS),
        ("size of the disk", limits::DISK_BYTES),
        ("keys of a report", limits::REPORT_KEYS),
        ("characters of", limits::NAME_CHARS),
    ];
    for (what, limit) in rows {
        let row = MANUAL.lines().find(|row| row.starts_with(&format!("| {what}"))).expect(what);
        let stated = row.replace(',', "").replace(" MB", "000000");
        assert!(stated.ends_with(&format!("| {limit} |")), "{row}");
    }
}
