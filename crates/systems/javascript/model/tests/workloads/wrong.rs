//! Each invariant finds a wrong program, and explains what it did.

use javascript::Workload;

use super::Case;

/// The schedule violates nothing until the edit is made, and then gives this verdict.
#[track_caller]
fn assert_breaks(case: &Case, (find, replace): (&str, &str), verdict: &str) {
    assert_eq!(case.verdict(), "none");
    assert_eq!(case.clone().edit(find, replace).verdict(), verdict);
}

fn replying(workload: Workload, body: &str) -> Case {
    let code = format!("function onRequest(node, request) {{ node.reply(request, {body}); }}");
    Case::new(workload).code(&code)
}

#[test]
#[ignore = "slow: plays runs in JavaScript"]
fn idle_or_failing_node_passes_no_workload() {
    // The requests of `custom`, and its conditions for progress, come from a problem.
    for workload in Workload::ALL.into_iter().filter(|it| *it != Workload::Custom) {
        let liveness = ["Leader Elected: ", "Termination: ", "Availability: "];
        let errors = [11, 13, 20, 22].map(|code| format!("{{ type: 'error', code: {code} }}"));
        let failing = errors.iter().map(|error| replying(workload, error));
        let cases = failing.chain([Case::new(workload).code("function onStart() {}")]);
        for (turn, case) in cases.enumerate() {
            let sizes = [("1", "4"), ("3", "2"), ("9", "1")];
            for (servers, clients) in test_tier::share(sizes, 3, turn) {
                let verdict =
                    case.clone().set("servers", servers).set("clients", clients).verdict();
                let is_found = liveness.iter().any(|name| verdict.starts_with(name));
                assert!(is_found, "{workload:?}, {servers} servers, {}: {verdict}", case.code);
            }
        }
    }
}

#[test]
fn reporting_a_leader_is_not_enough() {
    let code = "const report = (node) => ({ role: node.id === 's1' ? 'leader' : 'follower' });";
    assert_eq!(
        Case::new(Workload::Election).code(code).verdict(),
        "Leader Elected: s1 leads, but after 2 s without faults s2 has not received a single message"
    );
}

#[test]
fn answering_only_reads_is_not_enough() {
    let body = "request.type === 'read' ? { value: 0 } : { type: 'error', code: 11 }";
    assert_eq!(
        replying(Workload::GCounter, body).verdict(),
        "Availability: s2 still answers the “add” of c1 with error 11 (unavailable) after 2 s without faults"
    );
}

#[test]
fn liveness_counts_from_the_repair() {
    let run = Case::new(Workload::Election).code("").commands("1 crash s1; 5000 restart s1").play();
    let violation = &run.violations()[0];
    assert_eq!(violation.at.0, 7_000_000);
    assert_eq!(
        violation.message,
        "There is no leader after 2 s without faults: no server reports a role"
    );
}

#[test]
fn majority_must_elect_if_asked() {
    let case = Case::new(Workload::Election).set("progress", "majority").commands("1 isolate s1");
    assert_breaks(
        &case,
        ("count > node.all.length / 2", "count === node.all.length"),
        "Leader Elected: There is no leader after 2 s with a healthy majority: s2 is a candidate, but does not win",
    );
}

#[test]
#[ignore = "slow: plays runs in JavaScript"]
fn forgotten_vote() {
    let case = Case::scripted().commands(
        "1 cut s1 s3; 2 timeout s1 election; 100 crash s2; 110 restart s2; 111 timeout s3 election",
    );
    assert_breaks(
        &case,
        (r#"node.disk.read("state")?.votedFor ?? null"#, "null"),
        "Election Safety: s2 voted for s1, restarted, and then voted for s3, so both won term 1",
    );
}

#[test]
#[ignore = "slow: plays runs in JavaScript"]
fn second_vote() {
    let case =
        Case::scripted().commands("1 cut s1 s3; 2 timeout s1 election; 3 timeout s3 election");
    assert_breaks(
        &case,
        ("(votedFor ?? from) !== from || ", ""),
        "Election Safety: s2 voted for s1 and then voted for s3, so both won term 1",
    );
}

#[test]
#[ignore = "slow: plays runs in JavaScript"]
fn leader_without_majority() {
    let case = Case::scripted().set("servers", "5");
    let case = case.commands("1 partition s1 s2; 2 timeout s1 election; 100 timeout s3 election");
    assert_breaks(
        &case,
        ("count > node.all.length / 2", "count > 1"),
        "Election Safety: s1 took 2 of 5 votes for a majority, so s1 and s3 both won term 1",
    );
}

#[test]
fn leader_without_heartbeats() {
    assert_breaks(
        &Case::new(Workload::Election),
        (r#"node.setTimer("heartbeat", 50);"#, ""),
        "Stable Leadership: s2 started a needless election: its leader s1 had been silent for 177 ms",
    );
}

#[test]
fn heartbeat_does_not_reset_timer() {
    let edit = ("resetTimer(node); // on a heartbeat", "");
    assert_breaks(
        &Case::new(Workload::Election),
        edit,
        "Stable Leadership: s3 started a needless election: a message from its leader s1, 34 ms ago, did not reset its timer",
    );
}

#[test]
#[ignore = "slow: plays runs in JavaScript"]
fn follower_does_not_learn_leader() {
    let edit = (r#"["follower", from]"#, r#"["follower", null]"#);
    assert_breaks(
        &Case::new(Workload::Election),
        edit,
        "Leader Elected: s1 leads term 1, but after 2 s without faults s2 does not report it as its leader",
    );
}

/// s1 leads, and has an entry that nobody else has. s2 then leads, with an entry at the same index.
const DIVERGED: &str = "1 timeout s1 election; 100 partition s1 c1; 110 c1 write x 1 to s1; \
                        150 timeout s2 election; 250 c2 write x 2 to s2";

#[test]
#[ignore = "slow: plays runs in JavaScript"]
fn append_without_consistency_check() {
    let case = Case::scripted().commands(DIVERGED).commands("400 timeout s3 election");
    let case = case.commands("500 c2 write x 3 to s3; 600 heal all");
    assert_breaks(
        &case,
        ("termAt(prev) === message.prevTerm", "prev <= log.length"),
        "Log Matching: s1 stored entry 2 of term 3, although its entry 1 differs from that of s3",
    );
}

#[test]
#[ignore = "slow: plays runs in JavaScript"]
fn commit_without_majority() {
    let edit = ("log.push({ term, request });", "commit(node, log.push({ term, request }));");
    assert_breaks(
        &Case::scripted().commands(DIVERGED),
        edit,
        "Majority Commit: s1 committed entry 1 of term 1, which only s1 has",
    );
}

#[test]
fn vote_without_comparing_logs() {
    let case = Case::scripted().commands(
        "1 timeout s1 election; 100 isolate s3; 110 c1 write x 1 to s1; 300 crash s1; \
         350 reconnect s3; 351 timeout s3 election",
    );
    assert_breaks(
        &case,
        (" || !isUpToDate", ""),
        "Leader Completeness: s3 won term 2 without entry 1 of term 1, which s1 has committed",
    );
}

#[test]
#[ignore = "slow: plays runs in JavaScript"]
fn stale_append_truncates() {
    let case = Case::scripted().commands(
        "1 timeout s1 election; 100 clog s1 s3; 110 c1 write x 1 to s1; 300 unclog s1 s3",
    );
    let case = case.commands("301 duplicate 500 constant 200ms; 400 c1 write x 2 to s1");
    assert_breaks(
        &case,
        ("if (conflict >= 0) log =", "log ="),
        "Committed Entries Stay: On a message from s1, s3 removed entry 2 of term 1, which s1 has committed",
    );
}

#[test]
#[ignore = "slow: plays runs in JavaScript"]
fn log_is_not_saved() {
    let case = Case::scripted().commands(
        "1 timeout s1 election; 100 isolate s3; 110 c1 write x 1 to s1; 300 crash s2; 310 restart s2",
    );
    assert_breaks(
        &case,
        (r#"node.disk.read("log") ?? []"#, "[]"),
        "Committed Entries Stay: s2 restarted without entry 1 of term 1, which s1 has committed",
    );
}

/// Raft's figure 8, with three servers.
#[test]
#[ignore = "slow: plays runs in JavaScript"]
fn old_entry_committed_by_counting() {
    let case = Case::scripted().commands(
        "1 timeout s1 election; 100 partition s1 c1; 110 c1 write x 1 to s1; \
         150 timeout s3 election; 250 partition s3 c2; 260 c2 write x 2 to s3; \
         270 timeout s2 election; 350 timeout s1 election; 700 partition s1; \
         750 timeout s2 election; 850 timeout s3 election",
    );
    assert_breaks(
        &case,
        (" && termAt(index) === term", ""),
        "Leader Completeness: s3 won term 6 without entry 1 of term 1, which s1 committed in term 4 before a majority had an entry of that term",
    );
}

#[test]
#[ignore = "slow: plays runs in JavaScript"]
fn follower_commits_beyond_the_match() {
    let case = Case::scripted().commands(DIVERGED).commands("400 timeout s3 election");
    let case = case.commands("500 c2 write x 3 to s3; 600 heal all");
    let edit = (
        "if (success) {",
        "commitIndex = Math.min(message.commitIndex, log.length);\nif (success) {",
    );
    assert_breaks(
        &case,
        edit,
        "State Machine Safety: s1 committed entry 1 of term 1 instead of entry 1 of term 2, which s2 has committed",
    );
}

#[test]
fn commit_index_beyond_the_log() {
    let case = Case::scripted().code("function report() { return { log: [], commitIndex: 1 }; }");
    assert_eq!(
        case.verdict(),
        "State Machine Safety: s1 reports commitIndex 1, but its log is empty"
    );
}

const LOCAL_READ: (&str, &str) = (
    "log.push({ term, request });",
    "if (request.type === 'read') return node.reply(request, execute(request));
     log.push({ term, request });",
);

#[test]
#[ignore = "slow: plays runs in JavaScript"]
fn local_read() {
    let case = Case::scripted().commands(
        "1 timeout s1 election; 100 c1 write x 1 to s1; 300 partition s1 c1; \
         310 timeout s2 election; 400 c2 write x 2 to s2; 600 c1 read x to s1",
    );
    assert_breaks(
        &case,
        LOCAL_READ,
        "Linearizability: c1 read x = 1 from s1, although s2 had already acknowledged “write x 2”: s1 still acts as the leader of term 1",
    );
}

#[test]
#[ignore = "slow: plays runs in JavaScript"]
fn stale_read_of_missing_key() {
    let case = Case::scripted().commands(DIVERGED).commands("600 c1 read x to s1");
    assert_breaks(
        &case,
        LOCAL_READ,
        "Linearizability: s1 told c1 that x does not exist, although s2 had already acknowledged “write x 2”: s1 still acts as the leader of term 1",
    );
}

#[test]
#[ignore = "slow: plays runs in JavaScript"]
fn new_leader_reads_too_early() {
    let case = Case::scripted().commands(
        "1 timeout s1 election; 100 c1 write x 1 to s1; 148 crash s1; 200 timeout s2 election; \
         300 c1 read x to s2",
    );
    let verdict = "Linearizability: s2 told c1 that x does not exist, although s1 had already \
                   acknowledged “write x 1”: s2 has not yet committed an entry of term 2";
    assert_breaks(&case, LOCAL_READ, verdict);
}

#[test]
#[ignore = "slow: plays runs in JavaScript"]
fn cas_without_comparison() {
    let case =
        Case::scripted().commands("1 timeout s1 election; 100 c1 write x 1; 300 c1 cas x 5 6");
    assert_breaks(
        &case,
        ("store.get(key) !== from", "false"),
        "Linearizability: s1 accepted “cas x 5 6” from c1, although s1 had already acknowledged “write x 1”",
    );
}

#[test]
#[ignore = "slow: plays runs in JavaScript"]
fn cas_always_fails() {
    let case =
        Case::scripted().commands("1 timeout s1 election; 100 c1 write x 1; 300 c1 cas x 1 2");
    let verdict = "Linearizability: s1 let “cas x 1 2” fail, although x was 1";
    assert_breaks(&case, ("store.get(key) !== from", "true"), verdict);
}

#[test]
#[ignore = "slow: plays runs in JavaScript"]
fn refused_write_happens() {
    let case =
        Case::scripted().commands("1 timeout s1 election; 100 c1 write x 1; 300 c1 read x to s1");
    assert_breaks(
        &case,
        ("return {};", "return { type: 'error', code: 11 };"),
        "Linearizability: c1 read x = 1 from s1, although s1 refused “write x 1” with error 11 (unavailable)",
    );
}

#[test]
fn unknown_write_happens_only_once() {
    let code = "const reads = [1, 2, 1]; function onRequest(node, request) {
        if (request.value !== 1) node.reply(request, request.value ? {} : { value: reads.shift() });
    }";
    let case = Case::scripted().code(code).commands(
        "1 c1 write x 1 to s1; 1100 c1 read x to s1; 1200 c1 write x 2 to s1; \
         1300 c1 read x to s1; 1400 c1 read x to s1",
    );
    assert_eq!(
        case.verdict(),
        "Linearizability: c1 read x = 1 from s1, although s1 had already acknowledged “write x 2”"
    );
}

#[test]
fn consensus_on_own_value() {
    assert_eq!(
        replying(Workload::Consensus, "{ value: request.value }").verdict(),
        "Agreement: s1 decided A and then s2 decided B"
    );
}

#[test]
fn consensus_on_constant() {
    assert_eq!(
        replying(Workload::Consensus, "{ value: 42 }").verdict(),
        "Validity: s1 decided 42, which no client has proposed"
    );
}

#[test]
fn reported_decision_counts_after_its_fsync() {
    let code = "let decided; const report = () => ({ decided });
                function onRequest(node, request) {
                  decided = request.value;
                  node.disk.write('value', decided);
                  node.disk.sync();
                }";
    let verdict = |power_off_ms: u64| {
        let commands = format!(
            "1 fsync s1 constant 100ms; 2 c1 propose A to s1; {power_off_ms} power off s1; \
             300 c2 propose B to s2"
        );
        Case::new(Workload::Consensus)
            .set("requests", "0")
            .set("progress", "off")
            .code(code)
            .commands(&commands)
            .verdict()
    };
    assert_eq!(verdict(60), "none");
    assert_eq!(verdict(200), "Agreement: s1 decided A and then s2 decided B");
}

#[test]
fn reported_decision_counts() {
    let code = "let decided; const report = () => ({ decided });
                function onRequest(node, request) { decided = request.value; }";
    let case = Case::new(Workload::Consensus).set("requests", "0").code(code);
    let case =
        case.commands("1 c1 propose A to s1; 50 crash s1; 60 restart s1; 70 c2 propose B to s1");
    assert_eq!(case.verdict(), "Agreement: s1 decided A, restarted, and then decided B");
}

#[test]
fn wrong_echo() {
    assert_eq!(
        replying(Workload::Echo, "{ echo: 'no' }").verdict(),
        "Echo: c1 sent hi1, but s1 returned no"
    );
}

#[test]
fn repeated_id() {
    assert_eq!(
        replying(Workload::UniqueIds, "{ id: request.msg_id }").verdict(),
        "Unique Ids: s1 and s2 both generated the id 1"
    );
}

#[test]
fn invalid_replies() {
    let send =
        "require('readline').createInterface({ input: process.stdin }).on('line', (line) => {
        const { src, dest, body } = JSON.parse(line);
        const reply = { src: dest, dest: src, body: { type: 'echo_ok', echo: body.echo } };
        if (body.type === 'echo') console.log(JSON.stringify(reply));
    });";
    let verdicts = [
        replying(Workload::UniqueIds, "{}"),
        replying(Workload::UniqueIds, "{ type: 'ok' }"),
        replying(Workload::GSet, "{ value: {} }"),
        Case::new(Workload::Echo).code(send),
    ];
    assert_eq!(
        verdicts.map(|case| case.verdict()),
        [
            "Valid Replies: s1 answered “generate” without the field id",
            "Valid Replies: s1 answered “generate” with the type “ok” instead of “generate_ok”",
            "Valid Replies: s1 answered “read” with value = {}, which must be an array",
            "Valid Replies: s1 sent c1 a message whose in_reply_to is not the msg_id of a request"
        ]
    );
}

const NO_GOSSIP: (&str, &str) = ("Object.assign(updates, message.updates);", "");

#[test]
#[ignore = "slow: plays runs in JavaScript"]
fn updates_are_not_spread() {
    let workloads = [Workload::Broadcast, Workload::GSet, Workload::PnCounter, Workload::GCounter];
    let verdicts = workloads.map(|it| Case::new(it).edit(NO_GOSSIP.0, NO_GOSSIP.1).verdict());
    assert_eq!(
        verdicts,
        [
            "Convergence: s1 still lacks the value 2 after 2 s without faults, although s2 acknowledged it",
            "Convergence: s3 still lacks the value 1 after 2 s without faults, although s1 acknowledged it",
            "Convergence: s3 returned 15 after 2 s without faults, but the acknowledged adds total 26",
            "Convergence: s3 returned 21 after 2 s without faults, but the acknowledged adds total 70"
        ]
    );
}

#[test]
fn survivors_must_agree_if_asked() {
    let case = Case::new(Workload::Broadcast).set("progress", "majority").set("requests", "0");
    let case = case.commands(
        "1 cut s1 s3; 2 c1 broadcast 7 to s1; 300 crash s1; 400 c1 read to s2; 3000 c1 read to s3",
    );
    let edit = ("node.peers.forEach", "node.peers.filter(() => node.id === 's1').forEach");
    assert_breaks(
        &case,
        edit,
        "Convergence: s3 still lacks the value 7 after 2 s with a healthy majority, although s2 has it",
    );
}

#[test]
fn invented_value() {
    let edit = ("Object.values(updates)", "Object.values(updates).map(String)");
    assert_breaks(
        &Case::new(Workload::Broadcast),
        edit,
        "No Invented Values: s2 returned \"2\", but the client sent the number 2",
    );
}

#[test]
fn list_is_no_set() {
    let code = "const all = [];
        function onRequest(node, request) {
          if (request.type === 'add' && !all.includes(request.element)) all.push(request.element);
          node.reply(request, { value: all });
        }";
    let case = Case::new(Workload::GSet).code(code).set("servers", "1");
    assert_breaks(
        &case.commands("10 c1 add 777; 100 c1 add 777; 200 c1 read"),
        (" && !all.includes(request.element)", ""),
        "Valid Replies: s1 answered “read” with 777 twice, but a set has each element once",
    );
}

#[test]
fn order_of_keys_makes_no_new_id() {
    let body =
        "{ id: node.id === 's1' ? { a: request.client, b: 2 } : { b: 2, a: request.client } }";
    let case = replying(Workload::UniqueIds, body).set("requests", "0");
    assert_eq!(
        case.commands("1 c1 generate to s1; 100 c1 generate to s2").verdict(),
        "Unique Ids: s1 and s2 both generated the id {b: 2, a: c1}"
    );
}
