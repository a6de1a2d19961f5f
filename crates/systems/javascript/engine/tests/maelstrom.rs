//! Programs that are written for Maelstrom and Node.js.

use javascript_wire::{Boot, CALLBACK_TIMER};

use crate::harness::{Node, assert_all, boot, failure, lines};

const LIBRARY: &str = r#"const input = require("node:readline").createInterface({ input: process.stdin });
const waiting = new Map();
let self, count = 0;
const post = (dest, body) => console.log(JSON.stringify({ src: self, dest, body }));
exports.ask = (dest, body) => new Promise((resolve, reject) => {
  waiting.set(++count, resolve);
  setTimeout(reject, 1000, { code: 0 });
  post(dest, { ...body, msg_id: count });
});
exports.serve = (handle) => input.on("line", async (line) => {
  const { src, dest, body } = JSON.parse(line);
  self = dest;
  if (waiting.has(body.in_reply_to)) return waiting.get(body.in_reply_to)(body);
  post(src, { ...(await handle(body)), type: body.type + "_ok", in_reply_to: body.msg_id });
});
"#;

const MAIN: &str = r#"#!/usr/bin/env node
const { ask, serve } = require("./lib/rpc");
serve(async (body) => {
  if (body.type === "init") return console.error(body.node_id, "of", body.node_ids.join());
  const { value } = await ask("s2", { type: "get" });
  return { value };
});
"#;

const READ: &str = r#"{"type":"read","msg_id":5}"#;

fn start() -> (Node, Vec<String>) {
    let (node, started) = Node::boot(boot(&[("main.js", MAIN), ("lib/rpc.js", LIBRARY)]));
    (node, lines(&started))
}

#[test]
fn init_is_sent_and_its_reply_swallowed() {
    assert_eq!(start().1, ["maelstrom", "s1 of s1,s2,s3"]);
}

#[test]
fn request_is_answered_through_library() {
    let (mut node, _) = start();
    let asked =
        [r#"main.js:5 send s2 {"type":"get","msg_id":1}"#, "set setTimeout 1000000..1000000"];
    assert_eq!(lines(&node.receive("c1", READ)), asked);
    let answer = node.receive("s2", r#"{"type":"get_ok","value":9,"in_reply_to":1}"#);
    let reply = r#"lib/rpc.js:4 send c1 {"value":9,"type":"read_ok","in_reply_to":5}"#;
    assert_eq!(lines(&answer), [reply]);
    // Rejecting a settled promise does nothing.
    node.now_us = 1_000_000;
    assert_eq!(lines(&node.expire(CALLBACK_TIMER)), [""; 0]);
}

#[test]
fn unhandled_timeout_is_fatal() {
    let (mut node, _) = start();
    node.receive("c1", READ);
    node.now_us = 1_000_000;
    let failure = failure(&node.expire(CALLBACK_TIMER));
    assert!(failure.ends_with("nothing handled a promise that was rejected with { code: 0 }"));
}

#[test]
#[ignore = "slow: runs much JavaScript"]
fn standard_output_carries_messages() {
    let cases = [
        (
            r#"process.stdout.write('{"dest":"s2",'); process.stdout.write('"body":{"type":"x"}}\n')"#,
            r#"node.js:1 send s2 {"type":"x"}"#,
        ),
        (r"process.stderr.write('note\n')", "note"),
        (
            "console.log('got', 1)",
            r#"Exception node.js:1: the output "got 1" is not a JSON message; standard output is for messages, so log with console.error"#,
        ),
        (
            r#"console.log('{"dest":"n9"}')"#,
            r#"Exception node.js:1: a message needs a client or a server (s1, s2, s3) as its dest, but got "n9""#,
        ),
        (r#"console.log('{"dest":"s2","body":{}}')"#, "node.js:1 send s2 {}"),
        (
            r#"console.log('{"dest":"s2","body":{"type":7,"n":[-9007199254740993,1.50]}}')"#,
            r#"node.js:1 send s2 {"type":7,"n":[-9007199254740993,1.5]}"#,
        ),
        (
            r#"console.log('{"dest":"c1","body":{}}')"#,
            "Exception node.js:1: a line of output needs a message with a type, but got {}",
        ),
        (
            r#"console.log('{"dest":"lin-kv"}')"#,
            r#"Unsupported node.js:1: Maelstrom's service lin-kv is not available in Synod; this run needs the setting maelstrom-rules = "on""#,
        ),
        (
            "input.getCursorPos()",
            "Unsupported node.js:1: readline.Interface.getCursorPos is not available in Synod",
        ),
        (
            r#"require('fs').writeSync(1, '{"dest":"s2","body":{"type":"x"}}\n')"#,
            r#"node.js:1 send s2 {"type":"x"}"#,
        ),
    ];
    assert_all(&cases, |statement| {
        let code = format!(
            "const input = require('readline').createInterface({{}}); \
            input.on('close', Date).on('line', () => {{ try {{ {statement}; }} catch {{}} }});"
        );
        lines(&Node::start(&code).1)[1..].join("\n")
    });
}

/// Starts a program under Maelstrom's rules. Its first line defines `answer(line)`.
fn start_under_rules(code: &str) -> (Node, Vec<String>) {
    let code = format!(
        "const send = (message) => console.log(JSON.stringify(message)); \
        const answer = (line) => {{ const {{ src, dest, body }} = JSON.parse(line); \
        send({{ src: dest, dest: src, body: {{ type: body.type + '_ok', in_reply_to: body.msg_id }} }}); }}; \
        const readline = require('readline'); {code}"
    );
    let (node, started) = Node::boot(Boot { maelstrom_rules: true, ..boot(&[("node.js", &code)]) });
    (node, lines(&started))
}

const READ_OK: &str = r#"node.js:1 send c1 {"type":"read_ok","in_reply_to":5}"#;

#[test]
#[ignore = "slow: runs much JavaScript"]
fn standard_input_is_read_in_the_usual_ways() {
    for code in [
        "readline.createInterface(process.stdin).addListener('line', answer)",
        "(async () => { for await (const it of readline.createInterface({ input: process.stdin })) answer(it) })()",
        "const rl = readline.createInterface({ input: process.stdin, output: process.stdout }); \
         const ask = () => rl.question('', (it) => { answer(it); ask() }); ask()",
        "const rl = require('readline/promises').createInterface({ input: process.stdin }); \
         (async () => { for (;;) answer(await rl.question('')) })()",
        "const rl = readline.createInterface({ input: require('fs').createReadStream('/dev/stdin') }); \
         (async () => { for (;;) answer(...await require('events').once(rl, 'line')) })()",
        "process.stdin.on('data', (it) => it.toString().trim().split('\\n').forEach(answer))",
        "process.openStdin().setEncoding('utf8').on('data', (it) => answer(it.trim()))",
        "process.stdin.on('readable', () => { for (let it; (it = process.stdin.read()) !== null;) answer(it) })",
        "(async () => { for await (const it of process.stdin) answer(new TextDecoder().decode(it)) })()",
    ] {
        let (node, started) = start_under_rules(code);
        assert_eq!(started, ["maelstrom", "initialised"], "{code}");
        assert_eq!(lines(&node.receive("c1", READ)), [READ_OK], "{code}");
    }
}

#[test]
fn requests_wait_for_init_ok() {
    for code in [
        "setTimeout(() => process.stdin.on('data', answer), 5)",
        "process.stdin.on('data', (it) => it.includes('init') ? setTimeout(answer, 5, it) : answer(it))",
    ] {
        let (mut node, _) = start_under_rules(code);
        assert_eq!(lines(&node.receive("c1", READ)), [""; 0]);
        node.now_us = 5_000;
        assert_eq!(lines(&node.expire(CALLBACK_TIMER)), ["initialised", READ_OK]);
    }
}

#[test]
fn lines_have_maelstrom_names() {
    let (node, started) =
        start_under_rules("process.stdin.on('data', (it) => console.error(`${it}`.trim()))");
    let init = r#"{"src":"c0","dest":"n0","body":{"type":"init","msg_id":1,"node_id":"n0","node_ids":["n0","n1","n2"]}}"#;
    assert_eq!(started, ["maelstrom", init]);
    assert_eq!(lines(&node.receive("s3", "{}")), [r#"{"src":"n2","dest":"n0","body":{}}"#]);
}

#[test]
#[ignore = "slow: runs much JavaScript"]
fn output_follows_maelstrom_rules() {
    let cases = [
        ("{ src: 'n0', dest: 'n1', body }", r#"node.js:1 send s2 {"type":"x"}"#),
        ("{ src: 'n0', dest: 'seq-kv', body }", r#"node.js:1 send seq-kv {"type":"x"}"#),
        ("{ src: 'c1', dest: 'n2', body }", r#"as c1 send s3 {"type":"x"}"#),
        (
            "{ dest: 'n1', body }",
            "Exception node.js:1: a message needs the node_id of init as its src, but got undefined",
        ),
        (
            "{ src: 'n0', dest: 's2', body }",
            r#"Exception node.js:1: a message needs a client or a server (n0, n1, n2) as its dest, but got "s2""#,
        ),
        (
            "{ src: 'n0', dest: 'c0', body: { type: 'init_ok' } }",
            r#"Exception node.js:1: the reply to init needs the type "init_ok", and its msg_id as in_reply_to, but got { type: "init_ok" }"#,
        ),
        (
            "{ src: 'n0', dest: 'lin-tso', body }",
            "Unsupported node.js:1: Maelstrom's service lin-tso is not available in Synod; count with cas in lin-kv",
        ),
    ];
    assert_all(&cases, |message| {
        let code = format!(
            "const body = {{ type: 'x' }}; process.stdin.on('data', () => send({message}))"
        );
        start_under_rules(&code).1[1..].join("\n")
    });
}

#[test]
fn output_before_reading_is_no_log() {
    let (_, started) =
        start_under_rules("console.log('starting'); process.stdin.on('data', answer)");
    let failure = r#"Exception node.js:1: the output "starting" is not a JSON message"#;
    assert!(started[2].starts_with(failure), "{started:?}");
}

#[test]
fn require_resolves_like_node() {
    let files = [
        (
            "main.js",
            "exports.name = 'main';
            console.log(require('./lib'), require('./lib/index.js') === require('./lib/'));
            console.log(require('../up'), require.main === module, this === exports);
            function onStart() {}",
        ),
        (
            "lib/index.js",
            "module.exports = [require('../main').name, require('./data'), require.main === module];",
        ),
        ("lib/data.json", "{ \"n\": 1 }"),
        ("../up.js", "exports.file = __filename; return; exports.file = 0;"),
    ];
    let expected = ["[ 'main', { n: 1 }, false ] true", "{ file: '../up.js' } true true"];
    assert_eq!(lines(&Node::boot(boot(&files)).1), expected);
}

#[test]
fn errors_name_the_required_file() {
    let cases = [
        ("\n\nlet = = 1;", "Syntax lib.js:3: SyntaxError: unexpected '='"),
        ("\nmissing();", "Exception lib.js:2: ReferenceError: missing is not defined"),
        (
            "require('./other');",
            r#"Exception lib.js:1: Error: cannot find the module "./other"; the program has main.js, lib.js"#,
        ),
    ];
    assert_all(&cases, |library| {
        failure(&Node::boot(boot(&[("main.js", "require('./lib');"), ("lib.js", library)])).1)
    });
}
