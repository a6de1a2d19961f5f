//! The disk and the report, whose values travel as changes.

use crate::harness::{Node, boot, failure, lines, on_start};

#[test]
fn disk_writes_are_differences() {
    let body = "const log = [{ term: 1 }];
        const save = () => node.disk.write('log', log);
        save(); save();
        log.push({ term: 2 }); save();
        log[1] = { term: 2 }; save();
        log.length = 1; save();
        node.disk.write('log', 7); node.disk.write('log', 7);
        node.disk.write('log', []);
        node.disk.write('log', undefined);
        node.disk.sync();";
    let expected = [
        r#"write log 0 + [{"term":1}]"#,
        r#"write log 1 + [{"term":2}]"#,
        "write log 1 + []",
        "write log = 7",
        "write log 0 + []",
        "write log removed",
        "sync",
    ];
    assert_eq!(lines(&on_start(body)), expected);
}

#[test]
#[ignore = "slow: runs much JavaScript"]
fn disk_notices_every_mutation() {
    let mutations = [
        "e.term = 2",
        "e.extra = 1",
        "e[0] = 1",
        "delete e.term",
        "e.op.key = 'y'",
        "e.acks.push('s3')",
        "e.acks[0] = 's3'",
        "e.acks.length = 0",
        "e.at.setTime(5)",
        "Object.defineProperty(e, 'term', { enumerable: false })",
        "Object.defineProperty(e, 'term', { get: () => 2 })",
        "e.term++",
        "--e['term']",
        "e.term &&= 2",
        "(e.op.key) = 'y'",
        "[e.term] = [2]",
        "[...e.acks] = []",
        "({ a: e.term = 2 } = {})",
        "({ ...e.op } = {})",
        "for (e.term of [2]);",
        "for (e.term in { a: 1 });",
        "delete e?.term",
        "with (e) term = 2",
        "({ set() { super.term = 2; } }).set.call(e)",
        "new Proxy(e, {}).term = 2",
        "Object.assign(e, { term: 2 })",
        "Object.defineProperties(e, { term: { value: 2 } })",
        "e.__defineGetter__('term', () => 2)",
        "Reflect.set(e, 'term', 2)",
        "Reflect.set({}, 'term', 2, e)",
        "Reflect.defineProperty(e, 'term', { value: 2 })",
        "Reflect.deleteProperty(e, 'term')",
        "e.acks.pop()",
        "e.acks.shift()",
        "e.acks.unshift('s3')",
        "e.term = (node.disk.write('log', log), 2)",
        "e.term = 2; for (let i = 0; i < 5000; i++) node.state.i = i",
        "log[3] = 7",
        "log.splice(3, 1, 7)",
        "log.splice(-297, 1, 7)",
        "log.fill(7, 3, 4)",
        "log.length = 3; while (log.length < 300) log.push(7)",
        "while (log.length > 3) log.pop(); while (log.length < 300) log.push(7)",
    ];
    for mutation in mutations {
        let date = if mutation.contains("e.at") { "new Date(0)" } else { "0" };
        let code = format!(
            "const entry = () => ({{ term: 1, op: {{ key: 'x' }}, acks: ['s2'], at: {date} }});
            const log = Array.from({{ length: 300 }}, entry), e = log[3];
            function onTimer(node, name) {{
                node.disk.write('log', log);
                if (name === 'idle') return;
                {mutation};
                node.disk.write('log', log);
                console.log(JSON.stringify(node.disk.read('log')) === JSON.stringify(log));
            }}"
        );
        // The stores that built the log must not be what leads to the changed element.
        let (node, _) = Node::start(&code);
        node.expire("idle");
        let effects = lines(&node.expire("change"));
        assert!(effects[0].starts_with("write log 3 + "), "{mutation}");
        assert_eq!(effects[1], "true", "{mutation}");
    }
}

#[test]
#[ignore = "slow: runs much JavaScript"]
fn disk_notices_reordering_and_late_stores() {
    for change in [
        "log.reverse()",
        "log.sort((a, b) => b.n - a.n)",
        "log.copyWithin(0, 1, 2)",
        "log.unshift(log.pop())",
        "log.push(log.shift())",
        "log = log.with(0, 7)",
        "shared.n = 1",
        "resume(7)",
    ] {
        let wait = "(async () => { log[0].n = await new Promise((it) => resume = it); })();";
        let wait = if change == "resume(7)" { wait } else { "" };
        let (node, _) = Node::start(&format!(
            "const shared = {{}};
            let resume, log = Array.from({{ length: 300 }}, (_, n) => ({{ n, shared }}));
            {wait}
            function onTimer(node, name) {{
                if (name === 'change') {change}; else node.disk.write('log', log);
            }}"
        ));
        for name in ["write", "write", "change"] {
            node.expire(name);
        }
        assert!(lines(&node.expire("write"))[0].starts_with("write log 0 + "), "{change}");
    }
}

/// Comparing an element copies its handle, so the memory of a step shows how many were compared.
#[test]
fn cost_of_step_does_not_grow_with_log() {
    let [short, long] = [100, 3_000].map(|length| {
        let (node, _) = Node::start(&format!(
            "const log = Array.from({{ length: {length} }}, () => ({{ term: 1, op: {{}} }}));
            const next = {{}};
            function onTimer(node) {{
                log.splice(log.length - 1);
                log.push({{ term: 2, op: {{}} }}, {{ term: 2, op: {{}} }});
                log.at(-1).op.isDone = true;
                next[node.id] = log.length;
                node.disk.write('log', log);
            }}
            const report = () => ({{ log }});"
        ));
        let step = |_| allocation_counter::measure(|| drop(node.expire("append"))).bytes_total;
        (0..10).map(step).min().unwrap()
    });
    assert!(long < short + 1_000, "{short} bytes, and {long} with a long log");
}

#[test]
fn disk_holds_copies() {
    let body = "const log = [{ term: 1 }];
        node.disk.write('log', log);
        log[0].term = 2;
        node.disk.read('log')[0].term = 3;
        console.log(node.disk.read('log'), node.disk.read('other'));";
    assert_eq!(lines(&on_start(body))[1], "[ { term: 1 } ] undefined");
}

#[test]
fn failed_write_keeps_old_value() {
    let body = "node.disk.write('log', [1]);
        try { node.disk.write('log', [2, NaN]); } catch {}
        node.disk.write('log', [...node.disk.read('log'), 3]);";
    assert_eq!(lines(&on_start(body)), ["write log 0 + [1]", "write log 1 + [3]"]);
}

#[test]
fn restart_continues_from_disk() {
    let code = "function onStart({ disk }) {
        disk.write('term', disk.read('term'));
        disk.write('log', [...disk.read('log'), { term: disk.read('term') }]);
    }";
    let mut boot = boot(&[("node.js", code)]);
    let disk = [("term", "4"), ("log", r#"[{"term":1},{"term":3}]"#)];
    boot.disk = disk.map(|(key, json)| (key.to_owned(), json.to_owned())).to_vec();
    assert_eq!(lines(&Node::boot(boot).1), [r#"write log 2 + [{"term":4}]"#]);
}

#[test]
fn report_gives_changes() {
    let (node, started) = Node::start(
        "const state = { role: 'follower', leader: 's2', log: [], votes: new Set(), next: NaN };
        function onTimer() {
            state.leader = undefined;
            state.log.push({ term: 1 });
            state.votes.add('s1');
            state.next = new Map([['s2', 1]]);
        }
        const report = () => state;",
    );
    let first = [
        r#"report role = "follower""#,
        r#"report leader = "s2""#,
        "report log 0 + []",
        "report votes = []",
        r#"report next = "NaN""#,
    ];
    assert_eq!(lines(&started), first);
    let second = [
        "report leader removed",
        r#"report log 0 + [{"term":1}]"#,
        r#"report votes = ["s1"]"#,
        r#"report next = {"s2":1}"#,
    ];
    assert_eq!(lines(&node.expire("x")), second);
    assert_eq!(lines(&node.expire("x")), [r#"report log 1 + [{"term":1}]"#]);
}

#[test]
fn report_finds_old_mutation_within_64_steps() {
    let (node, _) = Node::start(
        "const log = Array.from({ length: 500 }, () => ({ term: 1 }));
        function onTimer(node, index) { if (log[index]) log[index].term++; }
        const report = () => ({ log });",
    );
    assert!(lines(&node.expire("436"))[0].starts_with("report log 436 + "));
    let timers = std::iter::once("7").chain(["idle"; 63]);
    let changes: Vec<String> = timers.flat_map(|name| lines(&node.expire(name))).collect();
    assert_eq!(changes.len(), 1);
    assert!(changes[0].starts_with(r#"report log 7 + [{"term":2},{"term":1}"#));
}

#[test]
#[ignore = "slow: runs much JavaScript"]
fn long_log_is_not_written_again() {
    // Each pass over this log as JSON would use an eighth of the step's bytes.
    let body = "const log = Array.from({ length: 2000 }, () => ({ text: 'x'.repeat(1000) }));
        for (let i = 0; i < 20; i++) { log.push({}); node.disk.write('log', log); }";
    assert_eq!(lines(&on_start(body))[19], "write log 2019 + [{}]");
}

#[test]
fn report_misuse() {
    let failure = |body| failure(&Node::start(&format!("\nfunction report(node) {{\n{body} }}")).1);
    assert_eq!(
        failure("node.send('s2', { type: 'x' });"),
        "Exception node.js:3: TypeError: report may only describe the node, but calls node.send"
    );
    assert_eq!(
        failure("return 'leader';"),
        r#"Exception node.js:2: TypeError: report must return an object such as { term: 1 }, but got "leader""#
    );
    assert_eq!(
        failure("return { ...Array(65).fill(0) };"),
        "Limit node.js:2: the report has more than 64 keys"
    );
}

#[test]
fn proxy_of_an_array_is_stored_as_an_array() {
    let body = "node.disk.write('log', new Proxy([1], {})); console.log(node.disk.read('log'));";
    assert_eq!(lines(&on_start(body)).last().map(String::as_str), Some("[ 1 ]"));
}
