//! Handlers, messages, timers and the console.

use javascript_wire::{CALLBACK_TIMER, Request, Response};

use crate::harness::{Node, assert_all, execute, lines, on_start, value};

const PING: &str = r#"{"type":"ping","n":1}"#;

#[test]
fn node_knows_its_cluster() {
    let printed = value("node.id, node.all, node.peers, node.state");
    assert_eq!(printed, "s1 [ 's1', 's2', 's3' ] [ 's2', 's3' ] {}");
}

#[test]
fn handlers_in_every_form() {
    let forms = [
        "function onMessage(node, from, message) { BODY }",
        "async function onMessage(node, from, message) { await null; BODY }",
        "const onMessage = (node, from, message) => { BODY }",
        "'use strict'; let onMessage = async function (node, from, message) { BODY };",
        "module.exports = { onMessage(node, from, message) { BODY } };",
        "module.exports = { one: 1, onMessage(node, from, message) { message.n *= this.one; BODY } };",
        "export function onMessage(node, from, message) { BODY }",
        "\u{feff}function onMessage(node, from, message) { BODY } // no line break",
    ];
    for form in forms {
        let body = "node.send(from, { type: 'pong', n: message.n + 1 });";
        let (node, _) = Node::start(&form.replace("BODY", body));
        let expected = [r#"node.js:1 send s2 {"type":"pong","n":2}"#];
        assert_eq!(lines(&node.receive("s2", PING)), expected, "{form}");
    }
}

#[test]
fn missing_handler_ignores_input() {
    let (node, _) = Node::start("function onStart() {}");
    assert_eq!(lines(&node.receive("c1", PING)), ["warn the handler onRequest is missing"]);
    for response in [node.receive("s2", PING), node.receive("c1", PING), node.expire("x")] {
        assert_eq!(response, Response::Done(Vec::new()));
    }
}

#[test]
fn message_has_innermost_line() {
    let code = "function tell(node, to) {\r\n  node.send(to, {\r\n type: 'hi' });\r\n}\r\n\
        function onStart(node) { node.peers.forEach((to) => tell(node, to)); }";
    let expected = [r#"node.js:2 send s2 {"type":"hi"}"#, r#"node.js:2 send s3 {"type":"hi"}"#];
    assert_eq!(lines(&Node::start(code).1), expected);
}

#[test]
fn forwarded_request_can_be_answered() {
    let (node, _) = Node::start(
        "function onRequest(node, request) { node.send('s1', { type: 'forward', request }); }
        function onMessage(node, from, { request }) {
            node.reply(request, { value: 3 });
            node.reply(request, { type: 'error', code: 11 });
            node.reply(request);
        }",
    );
    let forward = r#"{"type":"forward","request":{"type":"read","msg_id":4,"client":"c2"}}"#;
    let response = node.receive("c2", r#"{"type":"read","msg_id":4}"#);
    assert_eq!(lines(&response), [format!("node.js:1 send s1 {forward}")]);
    let replies = [
        r#"node.js:3 send c2 {"type":"read_ok","value":3,"in_reply_to":4}"#,
        r#"node.js:4 send c2 {"type":"error","code":11,"in_reply_to":4}"#,
        r#"node.js:5 send c2 {"type":"read_ok","in_reply_to":4}"#,
    ];
    assert_eq!(lines(&node.receive("s1", forward)), replies);
}

#[test]
fn named_timers() {
    let (node, started) = Node::start(
        "function onStart(node) {
            node.setTimer('election', 150, 300);
            node.setTimer('soon', 0);
            node.clearTimer('soon');
            node.clearTimer('never set');
        }
        function onTimer(node, name) { node.setTimer(name, 2.5); }",
    );
    let expected = ["set election 150000..300000", "set soon 1000..1000", "clear soon"];
    assert_eq!(lines(&started), expected);
    assert_eq!(lines(&node.expire("election")), ["set election 2500..2500"]);
}

#[test]
fn callbacks_run_in_order() {
    let (mut node, started) = Node::start(
        "function onStart() {
            const interval = setInterval(console.log, 30, 'interval');
            setTimeout(() => Promise.resolve('job').then(console.log), 10).unref();
            setTimeout(console.log, 10, 'second');
            clearTimeout(setTimeout(console.log, 5, 'cancelled'));
            setTimeout(() => clearInterval(interval), 60);
        }",
    );
    assert_eq!(lines(&started), ["set setTimeout 10000..10000"]);
    let mut at = |now_us| {
        node.now_us = now_us;
        lines(&node.expire(CALLBACK_TIMER))
    };
    assert_eq!(at(10_000), ["job", "second", "set setTimeout 20000..20000"]);
    // A drifting clock can be a microsecond short.
    assert_eq!(at(29_999), ["interval", "set setTimeout 30001..30001"]);
    assert_eq!(at(60_000), ["interval"]);
}

#[test]
fn cancelling_last_callback_clears_timer() {
    let code = "const t = setTimeout(() => {}, 9); function onMessage() { clearTimeout(t); }";
    assert_eq!(lines(&Node::start(code).0.receive("s2", PING)), ["clear setTimeout"]);
}

#[test]
fn console_renders_values() {
    let cases = [
        ("'a', 1, null, undefined, 2n, [], {}", "a 1 null undefined 2n [] {}"),
        ("{ a: ['x'], 'b c': -1.5 }", "{ a: [ 'x' ], 'b c': -1.5 }"),
        ("new Set([1]), new Map([['k', {}]])", "Set(1) { 1 } Map(1) { 'k' => {} }"),
        ("new (class Log { n = 1; })(), onStart", "Log { n: 1 } [Function: onStart]"),
        ("new RangeError('far').stack.split(':1:')[0]", "RangeError: far\n    at onStart (node.js"),
        ("(node.state.me = node.state)", "<ref *1> { me: [Circular *1] }"),
        ("{ get x() { throw 1; } }", "{ x: [Getter] }"),
        ("[[[[[[1]]]]]]", "[ [ [ [Array] ] ] ]"),
        ("'%s is %d%%', 'it', 5, 'more'", "it is 5% more"),
        (r"'one\ntwo'", "one\ntwo"),
        (r"'\x1b[31m\u202e<b>'", r"\u{1b}[31m\u{202e}<b>"),
    ];
    assert_all(&cases, value);
}

#[test]
#[ignore = "slow: plays long runs"]
fn console_is_bounded() {
    let printed = lines(&on_start(
        "const x = 'x'.repeat(1e6); for (let i = 0; i < 110; i++) console.log(x, Array(1e9));",
    ));
    assert_eq!(printed.len(), 101);
    assert_eq!(printed[0].chars().count(), 1000);
    assert_eq!(printed[100], "(only 100 lines of one step are shown)");
}

#[test]
fn structured_clone_copies_deeply() {
    let body = "const a = { set: new Set([[1]]), map: new Map([[1, {}]]), at: new Date(5) };
        a.me = a;
        const b = structuredClone(a);
        b.map.get(1).x = 1;
        console.log(b.me === b, b.set, a.map, b.at.getTime());";
    assert_eq!(lines(&on_start(body)), ["true Set(1) { [ 1 ] } Map(1) { 1 => {} } 5"]);
}

#[test]
fn contexts_share_nothing() {
    let code = "function onStart() { console.log([].seen); Array.prototype.seen = true; }";
    let (first, second) = (Node::start(code), Node::start(code));
    assert_eq!([lines(&first.1), lines(&second.1)], [["undefined"], ["undefined"]]);
}

#[test]
fn failed_and_dropped_contexts_are_gone() {
    let (node, _) = Node::start("function onTimer() { console.log('last'); missing(); }");
    let expected = ["last", "Exception node.js:1: ReferenceError: missing is not defined"];
    assert_eq!(lines(&node.expire("x")), expected);
    assert_eq!(node.expire("x"), Response::UnknownContext);

    let (node, _) = Node::start("function onTimer() {}");
    assert_eq!(execute(&Request::Drop { context: node.context }), Response::Done(Vec::new()));
    assert_eq!(node.expire("x"), Response::UnknownContext);
}
