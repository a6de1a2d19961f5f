//! Code that would never end, or would exhaust the stack, is stopped at its line.

use std::thread;

use javascript_wire::Response;
use synod_javascript_engine::STACK_BYTES;

use crate::harness::{Node, assert_all, failure, lines, on_start};

const WORK: &str = "the code ran more than 250,000 loop iterations and calls in one step";
const DEPTH: &str = "the code nested more than 400 function calls";
const CONVERSIONS: &str = "the code nested more than 16 conversions or copies of a value";
const JOBS: &str = "the code queued more than 10,000 promise jobs in one step";

/// Runs each statement where it could be caught, and checks the limit and the line.
#[track_caller]
fn assert_limits(cases: &[(&str, &str)]) {
    assert_all(cases, |statement| {
        let body =
            format!("\ntry {{\n{statement}\n}} catch {{}} finally {{ console.log('caught'); }}");
        let mut lines = lines(&on_start(&body));
        let failure = lines.pop().unwrap_or_default();
        let is_async = statement.contains("async") || statement.contains("then");
        assert!(is_async || !lines.contains(&"caught".to_owned()), "{statement}");
        failure.strip_prefix("Limit node.js:3: ").unwrap_or(&failure).to_owned()
    });
}

/// Runs a test with the stack that [`STACK_BYTES`] says is enough for this build.
fn with_documented_stack(test: fn()) {
    let bytes = if test_tier::is_optimised() { 2 << 20 } else { STACK_BYTES };
    let thread = thread::Builder::new().stack_size(bytes).spawn(test).expect("a thread starts");
    thread.join().expect("the test has failed; see above");
}

#[test]
#[ignore = "slow: runs code up to its limits"]
fn endless_loops() {
    assert_limits(&[
        ("while (true) {}", WORK),
        ("for (;;);", WORK),
        ("do try { continue; } catch {} while (true);", WORK),
        ("const a = [0]; for (const x of a) a.push(x);", WORK),
        (
            "const f = () => { for (let i = 0; i < 999; i++); }; for (let i = 0; i < 999; i++) f();",
            WORK,
        ),
        ("const f = (n) => n && f(n - 1) + f(n - 1); [99].map(f);", WORK),
        ("for (;;) try { for (;;); } finally { continue; }", WORK),
        ("(async () => { await 0; try { for (;;); } catch {} })();", WORK),
        ("Promise.resolve().then(() => { for (;;); }).catch(() => {});", WORK),
        ("new Promise(() => { for (;;); });", WORK),
        ("const [...all] = (function* () { for (;;) yield; })();", WORK),
        ("(async () => { for await (const x of (async function* () { for (;;); })()); })();", WORK),
        ("console.log(new Proxy({}, { ownKeys() { for (;;); } }));", WORK),
    ]);
}

#[test]
#[ignore = "slow: runs code up to its limits"]
fn outer_loop_is_blamed() {
    let code = "function sum() { for (let i = 0; i < 50; i++); }
        function onStart() {
            while (true) {
                for (let i = 0; i < 50; i++) sum();
            }
        }";
    assert_eq!(failure(&Node::start(code).1), format!("Limit node.js:3: {WORK}"));
}

#[test]
#[ignore = "slow: runs code up to its limits"]
fn work_is_counted_per_step() {
    let (node, _) = Node::start(
        "function* count() { for (;;) { for (let i = 0; i < 200000; i++); yield; } }
        const counter = count();
        function onTimer() { counter.next(); }",
    );
    assert_eq!([node.expire("x"), node.expire("x")], [const { Response::Done(Vec::new()) }; 2]);
}

#[test]
fn endless_recursion() {
    with_documented_stack(assert_recursion_is_stopped);
}

fn assert_recursion_is_stopped() {
    assert_limits(&[
        ("const f = () => f(); f();", DEPTH),
        ("const f = () => { try { f(); } catch { f(); } finally { f(); } }; f();", DEPTH),
        ("class A { constructor() { new A(); } } new A();", DEPTH),
        ("({ get x() { return this.x; } }).x;", DEPTH),
        ("const f = () => 'a'.replace(/a/, f); f();", DEPTH),
        ("function* g() { yield* g(); } g().next();", DEPTH),
        ("const f = async () => { await f(); }; f();", DEPTH),
        ("let a = []; for (let i = 0; i < 9999; i++) a = [a]; a.join();", CONVERSIONS),
        (
            "let e; for (let i = 0; i < 9999; i++) e = Object.assign(Error(), { message: e }); String(e);",
            CONVERSIONS,
        ),
        (
            "const f = () => { let a = { toJSON: f }; for (let i = 0; i < 60; i++) a = [a]; JSON.stringify(a, null, 1); }; f();",
            CONVERSIONS,
        ),
    ]);
}

#[test]
#[ignore = "slow: runs code up to its limits"]
fn deep_values_are_errors() {
    let cases = [
        ("node.send('s2', { type: 'x', a })", "TypeError: message.a is nested more than 64 deep"),
        (
            "JSON.stringify(a)",
            "RangeError: the value of JSON.stringify is nested more than 64 deep",
        ),
        ("JSON.parse('['.repeat(1e5))", "RangeError: JSON is nested more than 64 deep"),
        (
            "structuredClone(a)",
            "RangeError: the value of structuredClone is nested more than 64 deep",
        ),
        ("a.flat(Infinity)", "RangeError: the array is nested more than 64 deep"),
    ];
    assert_all(&cases, |call| {
        let body = format!("let a = []; for (let i = 0; i < 20000; i++) a = [a]; {call};");
        failure(&on_start(&body)).replacen("Exception node.js:1: ", "", 1)
    });
}

/// For each way of nesting, the deepest code that is accepted also fits on the stack.
#[test]
#[ignore = "slow: runs code up to its limits"]
fn deep_source_is_refused() {
    with_documented_stack(assert_deep_source_is_refused);
}

fn assert_deep_source_is_refused() {
    let nestings = [
        ("(", ")"),
        ("[", "]"),
        ("`${", "}`"),
        ("{", "}"),
        ("!", ""),
        ("x=", ""),
        ("x=>", ""),
        ("x**", ""),
        ("x?x:", ""),
        ("", "+x"),
        ("", ",x"),
        ("", "?.x"),
        ("if(x)\n", ""),
        ("if(x);else ", ""),
        ("for(;0;)", ""),
        ("do ", ";while(0)"),
        ("with(x)", ""),
        ("(", "+x+x+x+x+x+x+x+x+x+x+x+x+x+x+x+x+x+x+x+x)"),
    ];
    for (before, after) in nestings {
        let is_accepted = |depth: &usize| {
            let body = format!("let x = 1; {}x{}", before.repeat(*depth), after.repeat(*depth));
            let Some(line) = lines(&on_start(&body)).pop() else { return true };
            assert!(line.contains("the code is nested too deeply"), "{before}{after}: {line}");
            false
        };
        let deepest = (0..1000).collect::<Vec<_>>().partition_point(is_accepted);
        assert!((10..400).contains(&deepest), "{before}{after}: {deepest}");
    }
}

#[test]
fn long_flat_source_is_accepted() {
    let many = |part: &str| part.repeat(500);
    let body = format!(
        "let x = [{}], y = {{ {} }}\nMath.max({})\n{} switch (x) {{ {} }}",
        many("-1,"),
        many("a: [1],"),
        many("1 + 1,"),
        many("if (x) x = x + 1\n"),
        many("case 1:"),
    );
    assert_eq!(on_start(&body), Response::Done(Vec::new()));
}

#[test]
#[ignore = "slow: runs code up to its limits"]
fn floods() {
    assert_limits(&[
        ("(async () => { for (;;) await 0; })();", JOBS),
        ("const f = () => Promise.resolve().then(f); f();", JOBS),
        (
            "for (;;) node.send('s2', { type: 'x' });",
            "the code sent more than 1,000 messages in one step",
        ),
        (
            "let a = ['x'.repeat(99)]; for (let i = 0; i < 50; i++) a = [a, a]; node.send('s2', { type: 'x', a });",
            "a message is larger than 1 MB",
        ),
        (
            "const a = 'x'.repeat(9e5); for (;;) node.send('s2', { type: 'x', a });",
            "the code sent, read, wrote or reported more than 16 MB in one step",
        ),
        (
            "for (;;) node.setTimer('x', 1);",
            "the code set a timer more than 1,000 times in one step",
        ),
        (
            "for (let i = 0; ; i++) node.setTimer('t' + i, 1);",
            "the code has more than 60 named timers set",
        ),
        (
            "for (;;) setTimeout(onStart, 1);",
            "more than 10,000 callbacks of setTimeout and setInterval wait",
        ),
        ("for (;;) node.disk.sync();", "the code used the disk more than 10,000 times in one step"),
        (
            "const a = 'x'.repeat(9e5); for (let i = 0; ; i++) node.disk.write('k' + i, a);",
            "the disk holds more than 8 MB",
        ),
        (
            "node.disk.write('log', Array(1e9));",
            "the code wrote or reported an array of more than 1,000,000 elements",
        ),
    ]);
}
