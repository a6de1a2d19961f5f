//! Maelstrom's rules and services, and the runs that were stored without them.

use javascript::Workload;
use run_format::{Program, SavedRun};
use synod_javascript_model::{ends_without_verdict, run, with_program};

use super::Case;
use crate::harness::{frame, played, sentences};

const FOR_AWAIT: &str = include_str!("programs/maelstrom/for-await.js");
const RANDOM_UUID: &str = include_str!("programs/maelstrom/random-uuid.js");
const NODE_NAMES: &str = include_str!("programs/maelstrom/node-names.js");
const SEQ_KV_COUNTER: &str = include_str!("programs/maelstrom/seq-kv-counter.js");
const PEER_IDS: &str = include_str!("programs/maelstrom/peer-ids.js");
const SLOW_INIT: &str = include_str!("programs/maelstrom/slow-init.js");
const NUMERIC_KEYS: &str = include_str!("programs/maelstrom/numeric-keys.js");
const NO_INIT_REPLY: &str = include_str!("programs/maelstrom/no-init-reply.js");
const NO_SRC: &str = include_str!("programs/maelstrom/no-src.js");
const EXTRA_FIELDS: &str = include_str!("programs/maelstrom/extra-fields.js");
const ZERO_VALUE: &str = include_str!("programs/maelstrom/zero-value.js");
const UNTYPED: &str = include_str!("programs/maelstrom/untyped-gossip.js");
const LONG_IDS: &str = include_str!("programs/maelstrom/long-ids.js");
const PROXY: &str = include_str!("programs/maelstrom/proxy.js");

fn case(workload: Workload, code: &str) -> Case {
    Case::new(workload).code(code).set("maelstrom-rules", "on")
}

fn proxy(service: &str) -> Case {
    case(Workload::LinKv, &PROXY.replace("SERVICE", service))
}

#[test]
#[ignore = "slow: plays runs in JavaScript"]
fn correct_programs_pass() {
    for case in [
        case(Workload::Echo, FOR_AWAIT),
        case(Workload::UniqueIds, RANDOM_UUID),
        case(Workload::Broadcast, NODE_NAMES),
        case(Workload::GCounter, SEQ_KV_COUNTER),
        case(Workload::Broadcast, PEER_IDS),
        case(Workload::Broadcast, UNTYPED),
        case(Workload::UniqueIds, LONG_IDS),
        case(Workload::UniqueIds, SLOW_INIT),
        case(Workload::UniqueIds, SLOW_INIT)
            .edit("next: 0", "next: Date.now() * 1000")
            .commands("1 c1 generate; 600 crash s1; 610 restart s1"),
        case(Workload::LinKv, NUMERIC_KEYS).set("servers", "1"),
        proxy("lin-kv"),
        proxy("lin-kv").commands("700 power off lin-kv1; 800 restart lin-kv1"),
    ] {
        assert_eq!(case.verdict(), "none", "{}", case.code);
        let log = sentences(&mut played(&case.saved(), 1_000));
        assert!(log.iter().any(|it| it.starts_with("c2 receives")), "{log:#?}");
    }
}

#[test]
#[ignore = "slow: plays runs in JavaScript"]
fn wrong_programs_fail() {
    let no_value = case(Workload::LinKv, NUMERIC_KEYS).set("servers", "1");
    let cases = [
        case(Workload::Echo, NO_INIT_REPLY).commands("10000 c1 echo a"),
        case(Workload::Echo, NO_SRC),
        case(Workload::Broadcast, EXTRA_FIELDS),
        case(Workload::Broadcast, ZERO_VALUE),
        case(Workload::Echo, FOR_AWAIT).edit("echo: body.echo", "echo: body.echo, msg_id: null"),
        no_value.edit("{ value: values[key] }", "{}"),
    ];
    let expected = [
        "No Errors: s1 stopped: the code has not answered init within 10 s",
        "No Errors: s1 stopped at node.js:5: a message needs the node_id of init as its src",
        "Valid Replies: s2 answered “topology” with the field topology, which Maelstrom does not",
        "Convergence: s1 still lacks the value 0",
        "Valid Replies: s1 answered “echo ” with msg_id = none, which must be a whole number",
        "Valid Replies: s1 answered “read 0” without the field value",
    ];
    for (case, expected) in cases.iter().zip(expected) {
        let verdict = case.verdict();
        assert!(verdict.starts_with(expected), "{verdict}");
    }
}

#[test]
fn clients_wait_for_every_server() {
    let case = case(Workload::UniqueIds, SLOW_INIT).edit("}, 300)", "}, self === 'n2' ? 900 : 1)");
    let has_begun = |ms| {
        sentences(&mut played(&case.saved(), ms)).iter().any(|it| it.contains("sends “generate”"))
    };
    assert_eq!([900, 1_000].map(has_begun), [false, true]);
}

#[test]
#[ignore = "slow: plays runs in JavaScript"]
fn weaker_services_are_stale() {
    for service in ["seq-kv", "lww-kv"] {
        let case = proxy(service).set("clients", "4");
        assert!(case.verdict().starts_with("Linearizability: "), "{service}");
        let log = sentences(&mut played(&case.saved(), 10_000));
        assert!(log.iter().any(|it| it.contains("which is out of date")), "{log:#?}");
    }
    // One server sees its own writes, and never an older state than before.
    let alone = |service| proxy(service).set("servers", "1").set("clients", "4").verdict();
    assert_eq!(alone("seq-kv"), "none");
    assert_ne!(alone("lww-kv"), "none");
}

#[test]
fn services_answer_as_in_maelstrom() {
    let code = r#"const send = (dest, body) => console.log(JSON.stringify({ src: "n0", dest, body }));
        process.stdin.on("data", (line) => {
          const { src, body } = JSON.parse(line);
          if (src === "lin-kv") return console.error(body.in_reply_to, body.type, body.code ?? body.value);
          send(src, { type: "init_ok", in_reply_to: body.msg_id });
          [ { type: "read" },
            { type: "cas", from: 0, to: 1 },
            { type: "cas", from: 0, to: { a: [1], b: 2 }, create_if_not_exists: true },
            { type: "cas", from: 0, to: 1, create_if_not_exists: true },
            { type: "cas", from: { b: 2, a: [1] }, to: [3] },
            { type: "read" },
            { type: "read", key: "1" },
            { type: "delete" },
            { type: "write", key: [{ b: 2, a: 1 }], value: 4 },
            { type: "cas", key: [{ a: 1, b: 2 }], from: 4, to: 5 },
            { type: "read", key: [{ b: 2, a: 1 }] },
          ].forEach((it, msg_id) => send("lin-kv", { key: 1, msg_id, ...it }));
        });"#;
    let saved = case(Workload::Echo, code).set("servers", "1").set("requests", "0").saved();
    let printed = played(&saved, 100).timeline().transcript().outputs;
    assert_eq!(
        printed.iter().map(|(_, it)| it.output.as_str()).collect::<Vec<_>>(),
        [
            "0 error 20",
            "1 error 20",
            "2 cas_ok undefined",
            "3 error 22",
            "4 cas_ok undefined",
            "5 read_ok [ 3 ]",
            "6 error 20",
            "7 error 10",
            "8 write_ok undefined",
            "9 cas_ok undefined",
            "10 read_ok 5"
        ]
    );
}

#[test]
fn request_is_forwarded_with_its_src() {
    let forward = "const { src, body } = JSON.parse(line);
        if (body.type !== 'init' && self !== 'n0') return console.log(JSON.stringify({ src, dest: 'n0', body }));";
    let case = case(Workload::LinKv, NUMERIC_KEYS);
    assert_ne!(case.verdict(), "none");
    assert_eq!(case.edit("const { src, body } = JSON.parse(line);", forward).verdict(), "none");
}

#[test]
fn handlers_keep_their_names() {
    let code = "function onRequest(node, it) { node.reply(it, { echo: it.echo, by: node.id }); }
        function onStart(node) { if (node.all.join() !== 's1,s2,s3') throw 'renamed'; }";
    assert_eq!(case(Workload::Echo, code).verdict(), "none");
}

#[test]
fn only_new_runs_get_the_rules() {
    let rules = |run: &SavedRun| {
        run.config.iter().find(|it| it.key == "maelstrom-rules").map(|it| it.value.clone())
    };
    let edited = |run| rules(&with_program(run, Program::new(FOR_AWAIT)));
    let handlers = run(Program::new("function onStart() {}"), Workload::Echo);
    assert_eq!(rules(&handlers), None);
    assert_eq!(edited(handlers).as_deref(), Some("on"));
    let stored = Case::new(Workload::Echo).code(NO_SRC);
    assert_eq!(edited(stored.saved()), None);
    assert_eq!(edited(stored.set("maelstrom-rules", "off").run).as_deref(), Some("off"));
}

/// The digests are those of the release `6c36164c`.
#[test]
#[ignore = "slow: plays runs in JavaScript"]
fn stored_runs_keep_their_digests() {
    for (workload, code, digest) in [
        (Workload::Echo, NO_INIT_REPLY, "ba954f378397b45d"),
        (Workload::Echo, NO_SRC, "ba954f378397b45d"),
        (Workload::Broadcast, EXTRA_FIELDS, "14a3e3d0878e203d"),
        (Workload::Broadcast, ZERO_VALUE, "cf565afa73cae205"),
    ] {
        let blank = run(Program::new(""), workload);
        let stored = SavedRun { program: Some(Program::new(code)), ..blank };
        assert_eq!(frame(&mut played(&stored, 1_000)).position.digest, digest, "{code}");
    }
}

#[test]
#[ignore = "slow: plays runs in JavaScript"]
fn missing_interface_is_no_mistake() {
    let ends = |code: &str| ends_without_verdict(&case(Workload::Echo, code).saved(), 1_000_000);
    assert!(ends("process.stdin.on('data', () => require('uuid'))"));
    assert!(ends(&PROXY.replace("\"SERVICE\"", "['seq', 'kv'].join('-')")));
    assert!(!ends(NO_SRC) && !ends(FOR_AWAIT));
}
