//! The rewriting that counts work leaves the meaning of a program alone.

use crate::harness::{Node, assert_all, failure, lines, on_start};

#[test]
fn meaning_is_kept() {
    let cases = [
        (
            r"return /while (x) {=>[/']/.test(`while x {=>'`) + '=> for (;;)' + `a${`) {${1}`}`;",
            "true=> for (;;)a) {1",
        ),
        ("let a = 8, g = 2; if (a) /=>/.test(''); return a++ / 2 / g + (a) / 3 / 1;", "5"),
        ("/* while ( */ return 1.e1 + .5 + 0xe+1; // for (", "25.5"),
        ("let n = 0; if (n) for (;;) n++; else n = 5; do n++; while (n < 7)\nreturn n", "7"),
        ("let n = 0; a: for (const x of [1, 2]) for (;;) { n += x; continue a; } return n;", "3"),
        (
            "const f = (a) => (b) => a ? b : -b, g = () => ({}); return [f(0)(2), g()];",
            "[ -2, {} ]",
        ),
        (
            "const f = () => {}, g = (function () {}), C = class {}; return f.name + g.name + C.name;",
            "fgC",
        ),
        ("return (function () { 'use strict'\n return this; })();", "undefined"),
        (
            "const base = () => Array; class L extends base() { #n = 2; get n() { return this.#n; } } return new L().n;",
            "2",
        ),
        (
            "const o = { while: 1, import: 2 }; return o.while + o.import + Symbol.for('x').description;",
            "3x",
        ),
        (
            "const o = { a: [2], f: () => 3 }; let i = 1; return [2 ** 3 ** 2, o.a[0] ** o?.f(), (1 + 1) ** -1, ++i ** i++, 2 * 3 ** 2 + 1];",
            "[ 512, 8, 0.5, 4, 19 ]",
        ),
        ("let a = 1\nlet b = a\n++a\n;[a, b] = [b, a]\nreturn(a + '😀' + b)", "1😀2"),
        ("const { a = 1 } = 'x', [b] = new Set([2]); for (var c of 'z'); return a + b + c;", "3z"),
        (
            "let n = 1\nn < (n += 5) && n++\nreturn [n + n++, n === (n = 0), n ** ++n];",
            "[ 14, false, 0 ]",
        ),
        ("switch (1) { case 1: { return true?.5:0; } }", "0.5"),
    ];
    assert_all(&cases, |body| {
        let counted = "if (!String(test).includes('$call$')) throw 'not rewritten';";
        let code = format!("function test() {{ {body}\n}} {counted} console.log(test());");
        lines(&on_start(&code)).join("\n")
    });
}

#[test]
fn shorter_length_always_removes_elements() {
    for statement in [
        "a.length = 2",
        "a.length -= 1",
        "a.length--",
        "--a.length",
        "a\n.length <<= 0, a.length /= 1.5",
    ] {
        let body = format!(
            "for (const a of [[1, 2, 3], [4, 5, 6]]) {{ {statement}; console.log(a.length, a[2]); }}"
        );
        assert_eq!(lines(&on_start(&body)), ["2 undefined"; 2], "{statement}");
    }
}

#[test]
#[ignore = "slow: runs much JavaScript"]
fn method_named_like_loop_keeps_limit() {
    let class = "class A { for(x) { return x; } }";
    assert_eq!(lines(&on_start(&format!("{class} console.log(new A().for(1));"))), ["1"]);
    assert!(failure(&on_start(&format!("{class} for (;;);"))).contains("250,000 loop iterations"));
}

/// Stored runs that reach the limit depend on where they do so.
#[test]
#[ignore = "slow: runs much JavaScript"]
fn units_of_work_stay_the_same() {
    let cases = [
        ("", "249999"),
        ("(() => 1)(); (function () {})();", "83333"),
        ("try { throw 1; } catch (e) {}", "249999"),
        ("for (const x of [1, 2]); let i = 0; while (i++ < 1); do; while (false);", "41667"),
        ("[1, 2, 3, 4].sort(() => Math.random() * 0);", "62500"),
    ];
    assert_all(&cases, |statement| {
        let body =
            format!("for (let n = 1; ; n++) {{ if (n > LAST) console.log(n); {statement} }}");
        let last = cases.iter().find(|it| it.0 == statement).map_or("", |it| it.1);
        let mut lines = lines(&on_start(&body.replace("LAST", &format!("{last} - 9"))));
        lines.pop();
        lines.pop().unwrap_or_default()
    });
}

#[test]
#[ignore = "slow: runs much JavaScript"]
fn truncated_source_never_panics() {
    let code = "const é = /[/]\\//g, s = `a${{ b: '\\'' }.b ** 2}\\``; /* c */ for (x of s?.[0]) f(() => .5e+1);";
    for (end, _) in code.char_indices() {
        for part in [&code[..end], &code[end..]] {
            let failure = failure(&Node::start(part).1);
            assert!(failure.starts_with("Syntax") || failure.starts_with("Exception"), "{part}");
        }
    }
}
