//! The command tells a script of moves by its moves, names the true causes, and finds solutions.

use crate::common::synod;

/// A run that goes to the whiteboard, and then makes these moves, which are separated by `; `.
fn script(system: &str, config: &str, moves: &str) -> String {
    let actions =
        moves.split("; ").map(|text| format!("{{ when = 'immediately', do = '{text}' }}"));
    let actions: Vec<String> = actions.collect();
    let at = if system == "zookeeper" { "1s" } else { "1us" };
    format!(
        "system = '{system}'\nconfig = {{ {config} }}\n\
         action = [{{ at = '{at}', do = 'whiteboard' }}, {}]",
        actions.join(", ")
    )
}

fn causes(file: &str) -> String {
    let report = synod(&["why", "-"], file).stdout;
    let (_, causes) = report.split_once("\nCauses\n").expect(&report);
    causes.split("\n\n").next().unwrap().to_owned()
}

const LOST_ENTRY: &str =
    "timeout s1 heard by all; c1 put x 7 to s1 heard by s2; timeout s3 heard by all";
const THREE: &str = "servers = 3, clients = 1, think = 'off', noop = 'off'";

#[test]
fn report_has_moves_logs_and_late_messages_but_no_times() {
    let file = script("raft", THREE, LOST_ENTRY);
    let output = synod(&["run", "-"], &file).assert_status(0);
    for text in [
        "  2. c1 put x 7 to s1 heard by s2\n     s1 appends “put x 7”, heard only by s2.",
        "\n     s1 and s2 deny: their last term is higher.\n",
        "  s2  follower   1:x=7\n",
        "  s1>s3#2  AppendEntries",
    ] {
        output.assert_prints(text);
    }
    for text in ["ms", "Alerts", "Metrics", "wait"] {
        let mut words = output.stdout.split([' ', '\n', ',', ':']);
        let has_it = |word: &str| word.trim_start_matches(|c: char| !c.is_alphabetic()) == text;
        assert!(!words.any(has_it), "{text} in {}", output.stdout);
    }
    let figure = synod(&["draw", "-", "--view", "sequence", "--format", "mermaid"], &file).stdout;
    assert!(figure.contains("s1->>s2") && !figure.contains("clock"), "{figure}");
    assert!(synod(&["run", "-", "--json"], &file).json()["metrics"].is_object());
    synod(&["reach", "-"], &file).assert_status(0).assert_prints("\nEntries\n");
}

#[test]
fn report_has_the_ballots() {
    let moves = "c2 propose y to p2 heard by a1; c1 propose x to p1 heard by all";
    synod(&["run", "-"], &script("paxos", "roles = 'apart', servers = 5, think = 'off'", moves))
        .assert_prints("p1 gives up the ballot.\n     a1 refuses: it has promised ballot 1.2. a2, a3, a4 and a5 promise.")
        .assert_prints("\nBallots\n");
}

#[test]
fn report_says_that_a_move_was_cut_off() {
    let file =
        script("etcd", "", "wait heard by all; delay all constant 150ms; c1 put x 1 heard by all");
    synod(&["run", "-"], &file).assert_prints("so it stops after 2000 steps.");
}

#[test]
fn change_of_members_is_a_move_unless_it_is_rejected() {
    let run =
        |moves| synod(&["run", "-"], &script("raft", "servers = 3, spare = 1, clients = 0", moves));
    let output = run("timeout s1 heard by all; send s1 heard by all; member add s4 heard by s2 s4");
    output.assert_status(0).assert_prints("s1 appends “member add s4”, heard by s2 and s4.");
    let output = run("timeout s1 heard by all; member add s4 to s1 heard by all");
    output.assert_status(2).assert_prints("is refused: s1 rejects “member add s4”");
}

/// In 2.0 these moves missed a hearer that they name, with the digests 9ae7e63c127bee35 and
/// f24314b3cf44ad27.
#[test]
fn corrected_moves_keep_their_digests() {
    let members = "timeout s1 heard by all; send s1 heard by all; c1 put x 1 to s1 heard by s2; \
                   member add s4 to s1 heard by s3 s4";
    let request = "s2 change-view heard by s1 s3; s3 change-view heard by s1 s2; \
                   send s2 heard by s1; c1 put x 1 heard by s2; send s1 heard by s2";
    for (system, config, moves, digest) in [
        ("raft", "servers = 3, spare = 1, clients = 1, think = 'off'", members, "42ffb1f476d7a75f"),
        ("pbft", "think = 'off'", request, "8ce91580da26f4d0"),
    ] {
        let report = synod(&["run", "-", "--json"], &script(system, config, moves)).json();
        assert_eq!(report["digest"], digest);
    }
}

#[test]
fn moves_are_played_out_without_until() {
    let moves =
        "c1 try-acquire heard by all; pause c1; wait heard by s1 c2; c2 try-acquire heard by all";
    let file = script("redis", "think = 'off', work = 'off'", moves);
    synod(&["run", "-"], &file).assert_status(1).assert_prints("Mutual Exclusion at 10.04");
}

#[test]
fn causes_are_the_bug_and_who_did_not_hear() {
    let causes =
        causes(&script("raft", &format!("{THREE}, bug = 'logs-not-compared'"), LOST_ENTRY));
    assert!(causes.contains("Injected bug"), "{causes}");
    assert!(causes.contains("s3 does not hear it when s1 appends “put x 7”."), "{causes}");
    assert!(!causes.contains("clock") && !causes.contains("No-op"), "{causes}");
}

#[test]
fn causes_have_both_quorums_of_a_change_of_members() {
    let config =
        "servers = 4, spare = 2, clients = 0, noop = 'off', bug = 'change-without-own-commit'";
    let moves = "timeout s1 heard by s2 s3 s4; member add s5 to s1 heard by s5; \
                 timeout s4 heard by s2 s3; member add s6 to s4 heard by s3 s6; \
                 timeout s1 heard by s2 s5; timeout s1 heard by s2 s5";
    let causes = causes(&script(
        "raft",
        config,
        &moves.replace("timeout s4", "crash s1; restart s1; timeout s4"),
    ));
    assert!(causes.contains("heard by s3 and s6. Entry 1 is committed."), "{causes}");
    assert!(causes.contains("s1 wins term 3, heard by s2 and s5."), "{causes}");
}

#[test]
fn move_is_the_cause_of_two_leaders() {
    let moves = "c1 elect /e heard by all; send c1; c2 elect /e heard by all; send c2; send c2; \
                 c1 delete /e/c1.0.1.1-n-0000000000 heard by all; send s2 heard by c2; send c2";
    let causes = causes(&script("zookeeper", "clients = 2", moves));
    assert!(causes.contains("c1 deletes its znode."), "{causes}");
}

#[test]
#[ignore = "slow: replays several waits"]
fn setting_that_only_delays_the_harm_is_no_cause() {
    let moves = "wait heard by all; c1 acquire heard by all; c2 acquire heard by all; \
                 wait heard by s1 s2 s3 c1; c1 release heard by all; wait heard by all";
    let causes = causes(&script("etcd", "clients = 2, session-ttl = 5, bug = 'no-recheck'", moves));
    assert!(causes.contains("c2 is out of touch") && causes.contains("The lease of c2 expires"));
    assert!(!causes.contains("TTL"), "{causes}");
}

#[test]
fn late_expiry_names_the_new_leader() {
    let file = "system = 'zookeeper'\nuntil = '8s'\nconfig = { clients = 1, session = '3s' }\n\
                action = [{ at = '1s', do = 'c1 create -e /worker up' }, \
                { at = '2s', do = 'crash c1' }, { at = '4s', do = 'crash leader' }]";
    synod(&["why", "-", "--about", "sessions"], file)
        .assert_prints("A new leader starts each timeout again.");
}

#[test]
#[ignore = "slow: searches on five masters"]
fn search_leaves_out_masters_of_redlock() {
    let file = "system = 'redis'\n\
        config = { deployment = 'redlock', think = 'off', work = 'off', persistence = 'off' }\n\
        action = [{ at = '1us', do = 'whiteboard' }, \
        { when = 'immediately', ask = 'Task: Get two holders.', moves = ['try-acquire', 'crash', 'restart'] }, \
        { when = 'mutual exclusion violated', say = 'Two holders.', pause = true }]";
    let report = synod(&["reach", "-", "--json"], file).assert_status(0).json();
    assert_eq!(report["moves"].as_array().unwrap().len(), 4);
}

#[test]
fn mistaken_inputs_name_their_cause() {
    let numbered = "     1\t0 :invoke :write 5\n     2\t0 :ok :write 5\n";
    synod(&["check-history", "-", "--model", "register"], numbered)
        .assert_stderr("remove the numbers");
    let digits = "system = 'raft'\n[config]\nlogs = '''\n0: 112\n1: 1122\n2: 11\n'''";
    synod(&["reach", "-"], digits).assert_stderr("put spaces between the terms");
    let task = "system = 'raft'\naction = [{ at = '1us', do = 'whiteboard' }, \
        { when = 'immediately', ask = 'Task: Do it.', moves = ['timout'] }, \
        { when = 's1 leads', say = 'Done.', pause = true }]";
    for command in ["run", "reach"] {
        synod(&[command, "-"], task).assert_status(2).assert_stderr("unknown word “timout”");
    }
}
