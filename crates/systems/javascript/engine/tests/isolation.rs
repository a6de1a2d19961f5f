//! Nodes share the bytecode of a file, but no state passes from one start to another.

use javascript_wire::Boot;

use crate::harness::{Node, STARTS, boot, failure, lines};

/// Prints the objects that an earlier start has marked, and then marks all that it can reach.
const VANDAL: &str = r"
const parentOf = Object.getPrototypeOf;
let starts = 0;
class Counter { static #count = 0; static next() { return ++this.#count; } }
function onStart(node) {
  const reachable = {
    global: globalThis,
    sloppyThis: (function () { return this; })(),
    objects: parentOf({}),
    arrays: parentOf([]),
    strings: parentOf(''),
    regexps: parentOf(/a/),
    functions: parentOf(onStart),
    generators: parentOf(function* () {}),
    promises: parentOf((async () => {})()),
    errors: (() => { try { null.a; } catch (error) { return parentOf(error); } })(),
    handler: onStart,
    instances: parentOf(new Counter()),
    events: require('events'),
    other: require('./other.js'),
    Math, JSON, Counter, console, module, require, node,
  };
  const marked = Object.keys(reachable).filter((name) => reachable[name].mark);
  console.log(marked, ++starts, Counter.next(), typeof implicit, [1].map(String), parseInt('7'));
  console.log(reachable.other.array instanceof Array, onStart instanceof Function);
  for (const object of Object.values(reachable)) object.mark = true;
  implicit = 1;
  parentOf([]).map = () => 'replaced';
  delete globalThis.parseInt;
  Object.freeze(parentOf({}));
  reachable.promises.then = Promise = null;
}
function onTimer() { console.log(++starts, [].map(), {}.mark, typeof parseInt); }";

#[test]
fn changed_globals_and_prototypes_stay_in_their_node() {
    // With a tagged template, each node compiles the file itself.
    for ending in ["", "String.raw``;"] {
        let code = format!("{VANDAL}{ending}");
        let files = [("node.js", code.as_str()), ("other.js", "exports.array = [];")];
        let start = || {
            let (node, response) = Node::boot(boot(&files));
            assert_eq!(lines(&response), ["[] 1 1 undefined [ '1' ] 7", "true true"]);
            node
        };
        let running: Vec<Node> = (0..STARTS).map(|_| start()).collect();
        for node in running {
            assert_eq!(lines(&node.expire("tick")), ["2 replaced true undefined"]);
        }
        start();
    }
}

/// A global name, code that calls `read` to read it, and the types that it reads in Node.js.
const CHANGED_GLOBALS: &[(&str, &str, &str)] = &[
    ("a", "a = 1; read(); a = ''; read(); delete a; read()", "number string ReferenceError"),
    ("b", "a = 1; b = ''; read(); delete a; c = true; read()", "string string"),
    (
        "valueOf",
        "read(); read(); valueOf = 5; read(); delete valueOf; read()",
        "function function number function",
    ),
    (
        "b",
        "Object.prototype.a = 1; Object.prototype.b = ''; read();
         delete Object.prototype.a; Object.prototype.c = true; read()",
        "string string",
    ),
    (
        "a",
        "Object.prototype.a = 1; read(); delete Object.prototype.a; read()",
        "number ReferenceError",
    ),
    ("a", "globalThis.__proto__.a = 1; read(); a = ''; read()", "number string"),
    (
        "a",
        "const parent = { a: 1 }; Object.setPrototypeOf(globalThis, parent); read();
         Object.defineProperty(parent, 'a', { get: () => '' }); read();
         Object.setPrototypeOf(globalThis, null); read()",
        "number string ReferenceError",
    ),
    (
        "a",
        "Object.defineProperty(globalThis, 'a', { configurable: true, get() {
           delete globalThis.a; globalThis.b = true; return globalThis.a = 2;
         } }); read(); read()",
        "number number",
    ),
    (
        "a",
        "Object.defineProperty(globalThis, 'a', { configurable: true, get() {
           return Object.defineProperty(this, 'a', { value: {} }).a;
         } }); read(); read()",
        "object object",
    ),
    ("a", "a = 1; read(); globalThis.__defineGetter__('a', () => ''); read()", "number string"),
];

#[test]
fn changed_globals_read_rightly_in_each_node() {
    for (name, change, expected) in CHANGED_GLOBALS {
        let code = format!(
            "const types = [];
             function read() {{
               try {{ const value = {name}; types.push(typeof value); }}
               catch (error) {{ types.push(error.name); }}
             }}
             function onStart() {{ {change}; console.log(types.join(' ')); }}"
        );
        let nodes: Vec<_> = (0..STARTS).map(|_| Node::start(&code)).collect();
        for (index, (_, response)) in nodes.iter().enumerate() {
            assert_eq!(lines(response), [*expected], "start {index} of {change}");
        }
    }
}

#[test]
fn imported_module_runs_in_each_node() {
    let main =
        "function onStart() { import('./other.mjs').then(({ next }) => console.log(next())); }";
    let other = "let count = 0; export const next = () => ++count;";
    for _ in 0..STARTS {
        let (_, response) = Node::boot(boot(&[("node.js", main), ("other.mjs", other)]));
        assert_eq!(lines(&response), ["1"]);
    }
}

#[test]
fn tagged_templates_of_two_files_stay_apart() {
    let main = "function onStart(node) {
        console.log(node.parameters.files.map((file) => require(file)).join());
    }";
    let files = [
        ("node.js", main),
        ("a.js", "module.exports = String.raw`a`;"),
        ("b.js", "module.exports = String.raw`b`;"),
    ];
    let start = |required: &str| {
        let parameters = Some(format!(r#"{{"files":{required}}}"#));
        lines(&Node::boot(Boot { parameters, ..boot(&files) }).1)
    };
    start("[]");
    // Each is the first file that some node parses, so boa gives their templates the same number.
    assert_eq!(start(r#"["./a.js"]"#), ["a"]);
    assert_eq!(start(r#"["./b.js"]"#), ["b"]);
    assert_eq!(start(r#"["./a.js","./b.js"]"#), ["a,b"]);
}

#[test]
fn later_start_fails_like_the_first() {
    let start = || failure(&Node::start("function onStart(node) {\n  node.missing();\n}").1);
    let first = start();
    assert!(first.starts_with("Exception node.js:2:"), "{first}");
    assert_eq!(start(), first);
}

#[test]
fn later_start_compiles_nothing() {
    let allocations = |functions: usize| {
        let unused = "() => { for (const peer of node.peers) node.send(peer, Map.prototype); };\n";
        let code =
            format!("function onStart() {{}} function unused() {{ {} }}", unused.repeat(functions));
        let start = |_| allocation_counter::measure(|| drop(Node::start(&code))).count_total;
        (0..STARTS).map(start).min().unwrap()
    };
    let (short, long) = (allocations(1), allocations(100));
    assert!(long < short + 500, "{short} allocations, and {long} with a long file");
}
