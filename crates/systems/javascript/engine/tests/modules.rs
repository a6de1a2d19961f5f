//! ES modules where they differ from Node.js, and the imports that a file names.

use synod_javascript_engine::imports;

use crate::harness::{Node, assert_all, boot, failure, lines};

fn start(main: &str, library: &str) -> Vec<String> {
    lines(&Node::boot(boot(&[("node.js", main), ("lib.js", library)])).1)
}

#[test]
fn module_declares_or_exports_handlers() {
    for main in [
        "export function onStart() { console.log('up'); }",
        "import './lib.js'; const onStart = () => console.log('up');",
        "import { onStart } from './lib.js';",
        "export * from './lib.js';",
        "export default { word: 'up', onStart() { console.log(this.word); } };",
        "const word = await 'up'; const onStart = () => console.log(word);",
    ] {
        assert_eq!(
            start(main, "export const onStart = () => console.log('up');"),
            ["up"],
            "{main}"
        );
    }
}

#[test]
fn failed_import_names_its_line() {
    let cases = [
        (
            "import './other.js';",
            r#"Error: cannot find the module "./other.js"; the program has node.js, lib.js"#,
        ),
        ("import './lib';", r#"Error: an import needs the whole name of its file: "./lib.js""#),
        (
            "import b from './lib.js';",
            r#"SyntaxError: the module "./lib.js" has no export default"#,
        ),
        ("export { b } from './lib.js';", r#"SyntaxError: the module "./lib.js" has no export b"#),
        (
            "import { moveCursor } from 'readline'; moveCursor();",
            "readline.moveCursor is not available in Synod",
        ),
        ("require('./lib');", "require cannot load the ES module lib.js; use import"),
        (
            "export const a = require('./lib');",
            "ReferenceError: require is not defined in a file with import, export or a top-level await",
        ),
    ];
    assert_all(&cases, |statement| {
        let failure = start(&format!("\n{statement}"), "export const a = 1;").join("\n");
        failure.split_once(" node.js:2: ").map_or(&*failure, |it| it.1).to_owned()
    });
}

#[test]
fn handlers_cannot_wait_for_time() {
    let code = "export function onStart() {}\nawait new Promise(() => {});";
    assert!(failure(&Node::start(code).1).ends_with("it is still waiting at a top-level await"));
}

#[test]
#[ignore = "slow: runs much JavaScript"]
fn work_of_module_is_counted() {
    for code in ["export {};\nfor (;;);", "await 0;\nwhile (true);"] {
        assert!(failure(&Node::start(code).1).starts_with("Limit node.js:2: "), "{code}");
    }
}

#[test]
fn imports_are_found_only_in_code() {
    let cases = [
        ("require('./a'); require ( \"../b.js\" ); require(`/c`)", "./a:1 ../b.js:1 /c:1"),
        ("require(name); require('./' + name); require('readline')", "readline:1"),
        ("// require('./a')\n/* require('./b') */ require(/* c */ './c')", "./c:2"),
        (r#""require('./a')"; 'it\'s'; `require('./b')`; require('./c')"#, "./c:1"),
        ("`${ { a: require('./a') } } require('./b') ${1}`; require('./c')", "./a:1 ./c:1"),
        ("x = /['/]require('.')/; y = a / 2; require('./a'); z = (b) / 3", "./a:1"),
        ("other.require('./a'); myrequire('./b'); ({ ...require('./c') })", "./c:1"),
        ("#!/usr/bin/env node\n/*\n*/ `\n`\nrequire('./é')", "./é:5"),
        ("import a from './a';\nexport * from './b';\nimport('./c')", "./a:1 ./b:2 ./c:3"),
        ("require('./a'); 'unclosed", ""),
    ];
    assert_all(&cases, |text| {
        let found = imports("node.js", text).expect("it is JavaScript");
        let found: Vec<_> =
            found.iter().map(|it| format!("{}:{}", it.specifier, it.line)).collect();
        found.join(" ")
    });
}

#[test]
fn typescript_is_named() {
    for code in [
        "function onRequest(node: SynodNode, request: any): void {}",
        "function f(): void {}",
        "const f = (text: string) => text;",
        "const f = ({ a }: Body, b?: number) => a;",
        "let term: number = 0;",
        "const { src }: Envelope = m;",
        "interface Envelope { src: string }",
        "export interface Envelope { src: string }",
        "type Role = 'leader';",
        "export type Role = 'leader';",
        "import type { Role } from './role';",
        "enum Role { Leader }",
        "class A { term: number = 0; }",
        "class A { private term = 0; }",
        "class A implements B {}",
        "class A { constructor(private id) {} }",
        "const seen = new Set<string>();",
        "const seen = new Map<string, number[]>();",
        "const body = message as Body;",
        "log.at(-1)!.term;",
        "function first<T>(all) {}",
    ] {
        let failure = imports("node.js", &format!("\n{code}")).expect_err(code);
        assert!(failure.message.starts_with("TypeScript is not available"), "{code}");
        assert_eq!(failure.location.map(|it| it.line), Some(2), "{code}");
    }
    assert!(imports("node.ts", "let x = <T>y;").is_err());
}

#[test]
fn slips_are_not_typescript() {
    for code in ["node.send(to, type: kind);", "f({ a: 1 b: c });", "x = a ? b : c : d;", "a ! b;"]
    {
        assert_eq!(imports("node.js", code), Ok(Vec::new()), "{code}");
    }
}
