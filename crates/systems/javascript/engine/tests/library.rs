//! The modules of Node.js that the sandbox has, and what it says about the others.

use javascript_wire::{Boot, CALLBACK_TIMER, Effect, Response};

use crate::harness::{Node, assert_all, boot, failure, lines, on_start};

#[test]
fn prints_what_node_prints() {
    let (mut node, mut response) = Node::start(include_str!("library.js"));
    let mut printed = Vec::new();
    loop {
        let Response::Done(effects) = response else { panic!("{printed:#?} {response:?}") };
        let mut delay_us = None;
        for effect in effects {
            if let Effect::Print(line) = effect {
                printed.push(line);
            } else if let Effect::SetTimer { min_us, .. } = effect {
                delay_us = Some(min_us);
            }
        }
        let Some(delay_us) = delay_us else { break };
        node.now_us += delay_us;
        response = node.expire(CALLBACK_TIMER);
    }
    assert_eq!(printed, include_str!("library.txt").lines().collect::<Vec<_>>());
}

#[test]
fn random_values_follow_the_seed() {
    let code = "const { randomBytes, randomInt, randomUUID } = require('crypto');
        console.log(randomUUID()); console.log(randomBytes(8).toString('hex'));
        console.log(randomInt(1e9)); function onStart() {}";
    let with_seed = |seed| lines(&Node::boot(Boot { seed, ..boot(&[("node.js", code)]) }).1);
    assert_eq!(with_seed(1), with_seed(1));
    assert!(with_seed(1).iter().zip(with_seed(2)).all(|(one, other)| *one != other));
}

#[test]
#[ignore = "slow: runs much JavaScript"]
fn errors_name_the_line_of_the_program() {
    let cases = [
        (
            "require('assert').strictEqual(1, 2)",
            "Exception node.js:2: AssertionError: expected 1 to equal 2",
        ),
        (
            "try { process.exit(3) } catch {}",
            "Exception node.js:2: the code called process.exit(3)",
        ),
        (
            "const again = () => process.nextTick(again); again()",
            "Limit: the code ran more than 250,000 loop iterations and calls in one step",
        ),
    ];
    assert_all(&cases, |statement| {
        failure(&on_start(&format!("\n{statement}"))).replace("Limit node.js:2", "Limit")
    });
}

#[test]
fn what_is_missing_has_a_way_forward() {
    let cases = [
        ("require('uuid')", r#"the npm package "uuid""#, "use randomUUID"),
        ("require('@thi.ng/atom')", r#"the npm package "@thi.ng/atom""#, "esbuild"),
        ("require('node:net')", r#"the module "node:net""#, "only by its messages"),
        ("require('stream')", r#"the module "stream""#, "lists the modules"),
        ("require('jsr:@std/io')", r#"Deno's module "jsr:@std/io""#, "node:readline"),
        ("Deno.stdin.readable", "Deno", "node:readline"),
        ("Bun.stdin.stream()", "Bun", "node:readline"),
        ("require('fs').appendFileSync('log', 'a')", r#"the file "log""#, "console.error"),
        ("require('fs').mkdirSync('a')", "fs.mkdirSync", "has no files"),
        ("require('fs/promises').readFile('a')", "fs.promises.readFile", "has no files"),
        ("require('fs').readFileSync(0)", "fs.readFileSync of standard input", "with readline"),
        ("require('crypto').createHash('md5').digest()", r#"the hash "md5""#, "sha256"),
    ];
    for (statement, name, advice) in cases {
        let failure = failure(&on_start(statement));
        let start = format!("Unsupported node.js:1: {name} is not available in Synod; ");
        assert!(failure.starts_with(&start) && failure.contains(advice), "{failure}");
    }
}
