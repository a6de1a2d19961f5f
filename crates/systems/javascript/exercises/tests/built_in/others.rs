//! Programs that share no code with the reference solutions: every correct design passes, and a bug
//! fails the schedule that is meant for it. The programs are model-written.

use super::variants::{pre_vote, snapshots, sticky, ticker};
use super::{
    assert_fails, assert_other_raft_passes, assert_passes, edit, step, without_log_invariants,
};

pub(super) const FIGURE_2: &str = include_str!("programs/figure-2.js");
const COUNTING_TICKS: &str = include_str!("programs/counting-ticks.js");
pub(super) const PAXOS: &str = include_str!("programs/paxos.js");
const BROADCAST: &str = include_str!("programs/broadcast.js");

/// Texts, each with its replacement.
pub(super) type Edits<'a> = &'a [(&'a str, &'a str)];

pub(super) fn edits(code: &str, edits: Edits<'_>) -> String {
    edits.iter().fold(code.to_owned(), |code, (find, replace)| edit(&code, find, replace))
}

#[test]
#[ignore = "slow: runs the checks of an exercise"]
fn pre_vote_passes() {
    assert_other_raft_passes(&pre_vote(), 3);
}

#[test]
#[ignore = "slow: runs the checks of an exercise"]
fn leader_stickiness_passes() {
    assert_other_raft_passes(&sticky(), 4);
}

#[test]
#[ignore = "slow: runs the checks of an exercise"]
fn ticker_passes() {
    assert_other_raft_passes(&ticker(), 5);
}

#[test]
#[ignore = "slow: runs the checks of an exercise"]
fn ticker_with_pre_vote_and_check_quorum_passes() {
    assert_other_raft_passes(COUNTING_TICKS, 6);
}

#[test]
#[ignore = "slow: runs the checks of an exercise"]
fn set_timeout_passes() {
    let reset = "clearTimeout(deadline);
                 deadline = setTimeout(() => onTimer(node), 150 + 150 * Math.random());";
    let code = edits(
        &ticker(),
        &[
            ("deadline = node.now() + 150 + 150 * Math.random();", reset),
            (" || node.now() < deadline", ""),
        ],
    );
    assert_other_raft_passes(&code.replace(r#"node.setTimer("tick", 10);"#, ""), 7);
}

#[test]
#[ignore = "slow: runs the checks of an exercise"]
fn snapshots_pass() {
    assert_other_raft_passes(&edit(&snapshots(), "snap.index >= 8", "snap.index >= 2"), 8);
    assert_other_raft_passes(&snapshots(), 9);
}

#[test]
#[ignore = "slow: runs the checks of an exercise"]
fn reported_placeholder_entry_passes() {
    let code = edit(FIGURE_2, "log, commitIndex }", "log: [{ term: 0 }, ...log], commitIndex }");
    let mut step = step("raft/commit");
    step.checks = test_tier::share(step.checks, 5, 0);
    assert_passes(&step, &code, test_tier::pick(1, 100));
}

#[test]
#[ignore = "slow: runs the checks of an exercise"]
fn other_ballot_numbers_pass() {
    let dense = PAXOS.replace("promised / 10", "promised / node.all.length");
    for ballot in [
        "round * node.all.length + node.all.indexOf(node.id)",
        "(round + 1) * node.all.length - 1 - node.all.indexOf(node.id)",
    ] {
        let code = edit(&dense, "round * 10 + node.all.indexOf(node.id) + 1", ballot);
        assert_passes(&step("paxos/paxos"), &code, test_tier::pick(1, 100));
    }
}

#[test]
#[ignore = "slow: runs the checks of an exercise"]
fn other_broadcast_passes() {
    assert_passes(&step("broadcast/broadcast"), BROADCAST, test_tier::pick(1, 100));
}

#[test]
#[ignore = "slow: runs the checks of an exercise"]
fn bugs_in_the_log_fail_whatever_is_reported() {
    let bugs: [(&str, &str, Edits<'_>); 3] = [
        (
            "A leader is elected again",
            "Majority Commit",
            &[
                ("matchIndex[p] = 0;", "matchIndex[p] ??= 0;"),
                ("= matchIndex[from] + 1;", "= m.match + 1;"),
                ("Math.max(matchIndex[from] + 1,", "Math.max(1,"),
            ],
        ),
        (
            "A reply from an earlier term",
            "Majority Commit",
            &[
                (r#""leader" || m.term !== currentTerm"#, r#""leader""#),
                ("[from], m.match)", "[from], Math.min(m.match, log.length))"),
            ],
        ),
        ("Figure 8", "Leader Completeness", &[("termAt(n) === currentTerm && ", "")]),
    ];
    let step = step("raft/commit");
    for (schedule, invariant, bug) in bugs {
        let code = edits(FIGURE_2, bug);
        assert_fails(schedule, &step, &code, schedule, Some(invariant));
        let code = without_log_invariants(&code);
        assert_fails(schedule, &step, &code, schedule, Some("Linearizability"));
    }
}

/// The server restarts without its entries, and so cannot win the election that it should.
#[test]
#[ignore = "slow: runs the checks of an exercise"]
fn log_that_is_saved_only_if_it_grew_fails() {
    let bug = [
        ("let i = m.prevLogIndex;", "let i = m.prevLogIndex, before = log.length;"),
        ("if (m.entries.length)", "if (log.length > before)"),
    ];
    let (code, schedule) = (edits(FIGURE_2, &bug), "A replaced entry and a restart");
    for code in [without_log_invariants(&code), code] {
        assert_fails(schedule, &step("raft/commit"), &code, schedule, None);
    }
}

#[test]
#[ignore = "slow: runs the checks of an exercise"]
fn other_bugs_fail() {
    let fails = |key, code: &str, (find, replace), schedule, violates| {
        assert_fails(find, &step(key), &edit(code, find, replace), schedule, violates);
    };
    let no_timer = (r#"if (role === "leader") resetTimer(node);"#, "");
    fails("raft/election", FIGURE_2, no_timer, "A leader steps down", None);
    let zero_is_missing = ("!kv.has(r.key)", "!kv.get(r.key)");
    fails(
        "raft/commit",
        FIGURE_2,
        zero_is_missing,
        "Every kind of request",
        Some("Linearizability"),
    );
    let any_vote = ("(votedFor === null || votedFor === from)", "true");
    for code in [pre_vote(), ticker()] {
        let any_log = ("votedFor === from) && upToDate", "votedFor === from)");
        let code = code.replace("const ok = m.next > currentTerm &&", "const ok = true ||");
        let code = edit(&code, any_log.0, any_log.1);
        let schedule = "A candidate lacks an entry";
        assert_fails(schedule, &step("raft/commit"), &code, schedule, Some("Leader Completeness"));
    }
    fails("raft/election", &ticker(), any_vote, "Two candidates", Some("Election Safety"));

    let counts_messages = ("promises.set(from,", "promises.set(promises.size,");
    fails("paxos/paxos", PAXOS, counts_messages, "A Promise arrives twice", Some("Agreement"));
    let fixed_quorum = ("Math.floor(node.all.length / 2) + 1", "2");
    fails("paxos/paxos", PAXOS, fixed_quorum, "A Promise arrives twice", Some("Agreement"));
    let highest_value = ("b.ballot - a.ballot", "(String(b.value) > String(a.value) ? 1 : -1)");
    fails("paxos/paxos", PAXOS, highest_value, "Two values, seen from s2", Some("Agreement"));

    let clears_all = ("m.messages.forEach((x) => todo[from].delete(x))", "todo[from].clear()");
    fails("broadcast/broadcast", BROADCAST, clears_all, "One of two messages is lost", None);
}
