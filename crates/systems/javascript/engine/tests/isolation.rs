//! Nodes share the bytecode of a file, but no state passes from one start to another.

use javascript_wire::Boot;

use crate::harness::{Node, boot, failure, lines};

/// More than the shapes that one of boa's inline caches holds.
const STARTS: usize = 6;

/// Prints the objects that an earlier start has marked, and then marks all that it can reach. It
/// avoids the names that would keep its bytecode from being shared.
const VANDAL: &str = r"
const parentOf = Object['getProto' + 'typeOf'];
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

#[test]
fn cached_globals_read_alike_in_each_node() {
    let changes = [
        "Object.prototype.a = 1; Object.prototype.b = 2; read();
         delete Object.prototype.a; Object.prototype.c = 3;",
        "Object.defineProperty(globalThis, 'b', { configurable: true, get() {
           delete globalThis.b; globalThis.a = 1; globalThis.c = 3; return globalThis.b = 2;
         } }); read();",
    ];
    let main = "const read = () => b; require('./change.js')(read);
        function onStart() { console.log(read()); }";
    for change in changes {
        let change = format!("module.exports = (read) => {{ {change} }};");
        let files = [("node.js", main), ("change.js", change.as_str())];
        let nodes: Vec<_> = (0..STARTS).map(|_| Node::boot(boot(&files))).collect();
        for (_, response) in &nodes {
            assert_eq!(*response, nodes[0].1);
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
        let unused = "() => { for (const peer of node.peers) node.send(peer, { type: 'A' }); };\n";
        let code =
            format!("function onStart() {{}} function unused() {{ {} }}", unused.repeat(functions));
        let start = |_| allocation_counter::measure(|| drop(Node::start(&code))).count_total;
        (0..STARTS).map(start).min().unwrap()
    };
    let (short, long) = (allocations(1), allocations(100));
    assert!(long < short + 500, "{short} allocations, and {long} with a long file");
}
