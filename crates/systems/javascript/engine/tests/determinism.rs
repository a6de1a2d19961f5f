//! Nothing that differs between machines or runs reaches the code.

use crate::harness::{Node, assert_all, boot, failure, lines, on_start, value};

#[test]
fn random_numbers_follow_seed() {
    let numbers = |seed| {
        let code = "function onStart(node) { console.log(Math.random(), node.random()); }";
        let mut boot = boot(&[("node.js", code)]);
        boot.seed = seed;
        lines(&Node::boot(boot).1)
    };
    assert_eq!(numbers(7), ["0.3898297483912714 0.01678829452815611"]);
    assert_ne!(numbers(7), numbers(8));
}

#[test]
fn clocks_are_simulated() {
    let (mut node, _) = Node::start(
        "function onTimer(node) {
            console.log(node.now(), performance.now(), Date.now());
            console.log(String(new Date()), new Date(2024, 6, 1).toISOString());
        }",
    );
    node.now_us = 1_500_250;
    let expected = [
        "1500.25 1500.25 1704067201500",
        "Mon Jan 01 2024 00:00:01 GMT+0000 2024-07-01T00:00:00.000Z",
    ];
    assert_eq!(lines(&node.expire("x")), expected);
}

#[test]
fn math_uses_one_library() {
    let body = "for (let x = 1; x < 100; x++) \
        console.log((x / 7) ** 1.7, Math.pow(1.1, x), Math.sin(x), Math.exp(x / 7), Math.log10(x));";
    for (x, line) in (1..).map(f64::from).zip(lines(&on_start(body))) {
        let actual: Vec<u64> =
            line.split(' ').map(|it| it.parse::<f64>().expect("a number").to_bits()).collect();
        let expected = [
            libm::pow(x / 7.0, 1.7),
            libm::pow(1.1, x),
            libm::sin(x),
            libm::exp(x / 7.0),
            libm::log10(x),
        ];
        assert_eq!(actual, expected.map(f64::to_bits), "{x}");
    }
}

#[test]
fn replaced_functions_follow_standard() {
    let cases = [
        (
            "Math.pow(1, Infinity), 1 ** NaN, NaN ** 0, Math.hypot(3, 4), Math.hypot()",
            "NaN NaN 1 5 0",
        ),
        ("Math.log2(8), Math.log10(1000), 2n ** 70n", "3 3 1180591620717411303424n"),
        (
            r#"JSON.parse(' {"a" : [1e2, -0.5, true, null], "b":"\\u00e9\\n"} ')"#,
            r"{ a: [ 100, -0.5, true, null ], b: 'é\n' }",
        ),
        (
            r#"Object.keys(JSON.parse('{"__proto__":1}')), 1 / JSON.parse('-0')"#,
            "[ '__proto__' ] -Infinity",
        ),
        ("JSON.parse('[1,[2]]', (k, v) => (v > 1 && !v.length ? 9 : v))", "[ 1, [ 9 ] ]"),
        (
            "JSON.stringify({ a: [undefined, NaN, -0], f() {}, s: new Set() })",
            r#"{"a":[null,null,0],"s":{}}"#,
        ),
        ("JSON.stringify([new Date(0), 1e21, '\"'])", r#"["1970-01-01T00:00:00.000Z",1e+21,"\""]"#),
        (
            "JSON.stringify({ a: 1, b: 2 }, ['b']), JSON.stringify(undefined)",
            r#"{"b":2} undefined"#,
        ),
        ("JSON.stringify({ a: 1 }, (k, v) => (k ? v + 1 : v), 1)", "{\n \"a\": 2\n}"),
        (
            "[1, [2, [3]]].flat(), [[[1]]].flat(Infinity), [1, [2]] + ''",
            "[ 1, 2, [ 3 ] ] [ 1 ] 1,2",
        ),
    ];
    assert_all(&cases, value);
}

#[test]
fn sort_follows_standard() {
    let cases = [
        ("[10, 9, , undefined, 'a', 1].sort()", "[ 1, 10, 9, 'a', undefined, <1 empty item> ]"),
        ("Object.keys([, 2, undefined, 1].sort())", "[ '0', '1', '2' ]"),
        ("[2.5, 1.7, 2.1, 1.2].sort((a, b) => (a | 0) - (b | 0))", "[ 1.7, 1.2, 2.5, 2.1 ]"),
        ("node.peers.toSorted((a, b) => (a < b ? 1 : -1)), node.peers[0]", "[ 's3', 's2' ] s2"),
        (
            "Float64Array.of(NaN, 10, 9).sort().join(), Int8Array.of(1, 2).toSorted((a, b) => b - a).join()",
            "9,10,NaN 2,1",
        ),
    ];
    assert_all(&cases, value);
}

#[test]
fn inconsistent_order_still_permutes() {
    let body = "for (let i = 0; i < 50; i++) {
        const all = [...Array(50).keys()].sort(() => Math.random() - 0.5);
        if (new Set(all).size !== 50) throw all;
    }";
    assert_eq!(lines(&on_start(body)), [""; 0]);
}

/// Node.js gives this order if its `Math.random` returns the same numbers.
#[test]
fn shuffle_matches_node() {
    let shuffle = "[...'abcdefgh'].sort(() => Math.random() - 0.5).join(''), Math.random()";
    assert_eq!(value(shuffle), "fecbdagh 0.879613697627817");
}

#[test]
fn invalid_json_is_rejected() {
    for text in [
        "",
        "01",
        "1.",
        "-",
        "+1",
        "[1,]",
        "{\"a\"}",
        "\"\\x\"",
        "\"\\u+123\"",
        "\"a",
        "tru",
        "é",
        "1 1",
    ] {
        let failure = failure(&on_start(&format!("JSON.parse({text:?});")));
        assert!(failure.contains("SyntaxError: unexpected"), "{text}: {failure}");
    }
}

#[test]
fn host_is_unreachable() {
    let names = "window, document, localStorage, XMLHttpRequest, postMessage, importScripts";
    let types =
        names.split(", ").map(|name| format!("typeof {name}")).collect::<Vec<_>>().join(",");
    assert_eq!(value(&types), ["undefined"; 6].join(" "));
}

#[test]
fn unavailable_interfaces_are_named() {
    let cases = [
        ("new WeakRef({})", "WeakRef is not available in Synod"),
        ("new FinalizationRegistry(Object)", "FinalizationRegistry is not available in Synod"),
        ("Atomics.wait", "Atomics is not available in Synod"),
        ("new SharedArrayBuffer(1)", "SharedArrayBuffer is not available in Synod"),
        ("fetch('x')", "fetch is not available in Synod"),
        ("process.kill(1)", "process.kill is not available in Synod"),
        ("process.stdin.unshift('a')", "process.stdin.unshift is not available in Synod"),
        ("console.time()", "console.time is not available in Synod"),
        ("require('readline').cursorTo()", "readline.cursorTo is not available in Synod"),
        ("process.release.name", "process.release is not available in Synod"),
        ("process.arch", "process.arch is not available in Synod"),
        (
            "/(a)/.test('a') && RegExp.$1",
            "RegExp.$1 is not available in Synod; use the array that match or exec returns",
        ),
        ("'é'.localeCompare('f')", "localeCompare of text beyond ASCII is not available in Synod"),
        (
            "'a'.localeCompare('b', 'sv')",
            "localeCompare with the locale sv is not available in Synod",
        ),
        (
            "(1).toLocaleString('en', { style: 'percent' })",
            "the option style of toLocaleString is not available in Synod",
        ),
        ("eval('1')", "eval and new Function are not available"),
        ("(async () => {}).constructor('1')", "eval and new Function are not available"),
    ];
    assert_all(&cases, |expression| {
        let failure = failure(&on_start(&format!("try {{ {expression}; }} catch {{}}")));
        failure.replacen("Unsupported node.js:1: ", "", 1)
    });
}
