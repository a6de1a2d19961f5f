//! An explanation says what the messages show, whatever a program reports and however it lays out
//! its state.

use synod_exercises::{CheckReport, Failure, Misstep};

use super::others::{Edits, FIGURE_2, PAXOS, edits};
use super::{edit, play, solution, step};
use crate::common::rows;

/// The result of one schedule, and its failure.
fn fail(key: &str, code: &str, schedule: &str) -> (CheckReport, Failure) {
    let report = play(&step(key), code, 1, |title| title == schedule);
    let (check, failure) = report.first_failure().unwrap_or_else(|| panic!("{}", rows(&report)));
    (check.clone(), failure.clone())
}

/// The mistake of a failure, and the text of the line that is marked for it.
fn blame<'a>(failure: &'a Failure, code: &'a str) -> (&'a str, &'a str) {
    let Misstep { mistake, suspect, .. } = failure.misstep.as_ref().expect("a step is to blame");
    let line = suspect.as_ref().expect("the code is plain").line as usize;
    (mistake, code.lines().nth(line - 1).expect("the line exists").trim())
}

/// Paxos with pairs `[round, id]` as ballots, in a field with this name.
fn paxos_with_pairs(field: &str) -> String {
    let code = edits(
        PAXOS,
        &[
            ("let promised = 0", "let promised = [0, '']"),
            ("Math.floor(promised / 10)", "promised[0]"),
            ("Math.floor(m.promised / 10)", "m.promised[0]"),
            ("round * 10 + node.all.indexOf(node.id) + 1", "[round, node.id]"),
            ("m.ballot <= promised", "cmp(m.ballot, promised) <= 0"),
            ("m.ballot < promised", "cmp(m.ballot, promised) < 0"),
            ("b.ballot - a.ballot", "cmp(b.ballot, a.ballot)"),
        ],
    );
    let code = code.replace("m.ballot !== ballot", "cmp(m.ballot, ballot) !== 0");
    code.replace("ballot", field)
        + "function cmp(a, b) { return a[0] - b[0] || a[1].localeCompare(b[1]); }"
}

#[test]
#[ignore = "slow: runs the checks of an exercise"]
fn double_vote_is_blamed_on_the_voter() {
    let unrecorded = ("    votedFor = from;\n", "");
    let cases: [(Edits<'_>, _, _, _); 4] = [
        (
            &[unrecorded],
            "s2 voted for s1 and then for s3 in term 1: it had not recorded the first vote in votedFor.",
            "onRequestVote",
            "s2 voted for s1 and then voted for s3, so both won term 1.",
        ),
        (
            &[(
                "role = \"follower\";\n      leader",
                "becomeFollower(node, msg.term);\n      leader",
            )],
            "s2 forgot its vote for s1 in term 1, and later voted for s3 in that term too.",
            "onMessage",
            "s2 voted for s1 and then voted for s3, so both won term 1.",
        ),
        (
            &[("    granted,\n", "    granted: true,\n")],
            "s2 voted for s1 and then for s3 in term 1.",
            "onRequestVote",
            "s2 voted for s1 and then voted for s3, so both won term 1.",
        ),
        // Only the program knows that these replies are votes, so nobody is accused of miscounting.
        (
            &[unrecorded, ("    granted,\n", "    yes: granted,\n"), ("msg.granted", "msg.yes")],
            "s3 set role to leader.",
            "countVote",
            "s1 and s3 both won term 1.",
        ),
    ];
    for (bug, mistake, function, explanation) in cases {
        let code = edits(solution(&step("raft/election")), bug);
        let (_, failure) = fail("raft/election", &code, "A late candidate");
        let misstep = failure.misstep.expect("a step is to blame");
        assert_eq!([misstep.mistake, failure.explanation], [mistake, explanation]);
        let path = misstep.suspect.expect("the code is plain").path;
        assert_eq!(path.last().map(|block| block.name.as_str()), Some(function));
    }
}

#[test]
#[ignore = "slow: runs the checks of an exercise"]
fn dummy_entry_changes_no_explanation() {
    let any_term =
        "m.lastLogTerm > myTerm || (m.lastLogTerm === myTerm && m.lastLogIndex >= log.length)";
    let bugs = [
        ((any_term, "m.lastLogIndex >= log.length"), "A longer but older log"),
        (("termAt(n) === currentTerm && ", ""), "Figure 8"),
    ];
    for ((find, replace), schedule) in bugs {
        let plain = edit(FIGURE_2, find, replace);
        let dummy = edit(&plain, "log, commitIndex }", "log: [{ term: 0 }, ...log], commitIndex }");
        let [plain, dummy] = [plain, dummy].map(|code| {
            let (_, failure) = fail("raft/commit", &code, schedule);
            (failure.explanation, failure.misstep.expect("a rule of Raft is broken"))
        });
        assert_eq!(dummy, plain);
    }
}

#[test]
#[ignore = "slow: runs the checks of an exercise"]
fn missing_keys_of_paxos_get_one_message() {
    let code = edit(PAXOS, "promised, accepted: accepted &&", "np: promised, na: accepted &&");
    let report = play(&step("paxos/paxos"), &code, 1, |_| true);
    let failures: Vec<_> =
        report.checks.iter().filter_map(|check| check.status.failure()).collect();
    assert!(!failures.is_empty());
    for failure in failures {
        let expected = "The task asks report() for “promised” and “accepted”, but no server has returned them.";
        assert_eq!((failure.explanation.as_str(), &failure.misstep), (expected, &None));
    }
}

#[test]
#[ignore = "slow: runs the checks of an exercise"]
fn paxos_is_read_or_asks_for_other_names() {
    let schedule = "Two values, seen from s1";
    let code = edit(&paxos_with_pairs("n"), "cmp(b.n, a.n)", "cmp(a.n, b.n)");
    let (_, failure) = fail("paxos/paxos", &code, schedule);
    let (mistake, _) = blame(&failure, &code);
    assert!(
        mistake.starts_with("s1 proposed A in ballot [2, s1], although a majority"),
        "{mistake}"
    );

    let code = edit(&paxos_with_pairs("bal"), "cmp(b.bal, a.bal)", "cmp(a.bal, b.bal)");
    let (check, _) = fail("paxos/paxos", &code, schedule);
    assert!(check.hint.contains("has the fields `ballot`"), "{}", check.hint);
}

#[test]
#[ignore = "slow: runs the checks of an exercise"]
fn pairs_compared_as_text_fail_at_round_10() {
    let (correct, schedule) = (paxos_with_pairs("n"), "Round 10 meets round 2");
    assert!(play(&step("paxos/paxos"), &correct, 1, |title| title == schedule).has_passed());
    let code = edit(&correct, "cmp(m.n, promised) < 0", "m.n < promised");
    let (_, failure) = fail("paxos/paxos", &code, schedule);
    let (mistake, _) = blame(&failure, &code);
    let expected = "s2 accepted ballot [2, s1], although it had promised ballot [11, s3].";
    assert_eq!(mistake, expected);
}

#[test]
#[ignore = "slow: runs the checks of an exercise"]
fn only_a_fixed_timeout_is_told_to_be_random() {
    let (step, schedule) = (step("raft/election"), "Nobody wins");
    let code = edit(solution(&step), "150, 300", "200");
    let (check, failure) = fail(&step.key, &code, schedule);
    assert!(check.hint.contains("Make the timeout random"), "{}", check.hint);
    assert_eq!(blame(&failure, &code).1, "node.setTimer(\"election\", 200);");

    let code = edit(solution(&step), "votes.add(voter);", "");
    let (_, failure) = fail(&step.key, &code, schedule);
    assert!(blame(&failure, &code).0.ends_with("votes, but stayed a candidate."));
}

#[test]
#[ignore = "slow: runs the checks of an exercise"]
fn first_broken_rule_is_named() {
    let paxos = |bug, schedule, mistake| ("paxos/paxos", PAXOS, bug, schedule, mistake);
    let cases = [
        paxos(
            ("m.ballot <= promised", "m.ballot === promised"),
            "A late Prepare",
            "s2 lowered its promise from ballot 13 to 11.",
        ),
        paxos(
            ("persist(node); // promise", "accepted = null; persist(node);"),
            "A late proposer",
            "s2 forgot what it had accepted.",
        ),
        paxos(
            ("decide(node, value);", "decide(node, waiting[0].value);"),
            "A late proposer",
            "s3 decided B, although no majority had accepted it.",
        ),
        (
            "raft/commit",
            FIGURE_2,
            ("if (m.term < currentTerm) return no();", ""),
            "A replaced entry and a restart",
            "s2 accepted AppendEntries of term 1 from s1, although it was already in term 2.",
        ),
    ];
    for (key, correct, (find, replace), schedule, mistake) in cases {
        let code = edit(correct, find, replace);
        assert_eq!(blame(&fail(key, &code, schedule).1, &code).0, mistake);
    }
}
