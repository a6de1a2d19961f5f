//! The commands on a run that starts from a given state.

use serde_json::json;

use crate::common::synod;

const LOGS: &str = "system = 'raft'\nuntil = '1s'\nconfig = { logs = ['1 2', '1', '-'] }";
const ACCEPTED: &str =
    "system = 'paxos'\nuntil = '1s'\nconfig = { accepted = ['1.1 X', '-', '-'] }";

#[test]
fn report_begins_with_the_prediction() {
    let report = synod(&["run", "-"], LOGS).assert_status(0).stdout.clone();
    assert_eq!(report.lines().nth(1), Some("s1 and s2 can win the next election."));
    let raft = synod(&["run", "-", "--json"], LOGS).json();
    let second = json!({ "server": "s2", "voters": ["s2", "s3"], "can_win": true });
    assert_eq!(raft["prediction"]["candidates"][1], second);

    let link = synod(&["link", "-"], ACCEPTED).stdout;
    let values = json!([
        { "value": "X", "quorums": [["s1", "s2"], ["s1", "s3"]] },
        { "value": null, "quorums": [["s2", "s3"]] },
    ]);
    assert_eq!(synod(&["run", link.trim(), "--json"], "").json()["prediction"]["values"], values);
}

#[test]
fn reach_has_a_status_for_each_verdict() {
    for (system, settings, verdict, status, has_link) in [
        ("raft", "logs = '1 2, 1, -'", "possible", 0, true),
        ("raft", "logs = ['1', '2', '3']", "impossible", 1, true),
        ("raft", "logs = '1 2 3, 1 3 3'", "impossible", 1, false),
        ("raft", "logs = ['1', '2', '3'], spare = 1", "unknown", 2, true),
        ("paxos", "accepted = '1.1 x, 2.1 x, 3.1 y'", "possible", 0, true),
        ("paxos", "accepted = ['1 x', '2 x', '3 y']", "impossible", 1, true),
        ("paxos", "accepted = ['1 x', '1 y']", "impossible", 1, false),
        ("paxos", "accepted = ['1 x', '1 y'], bug = 'ballots-collide'", "unknown", 2, false),
    ] {
        let file = format!("system = '{system}'\nconfig = {{ {settings} }}");
        let report = synod(&["reach", "-", "--json"], &file).assert_status(status).json();
        assert_eq!((&report["verdict"], report["link"].is_string()), (&json!(verdict), has_link));
    }
    for (file, cause) in [
        ("system = 'redis'", "no given state"),
        ("system = 'raft'\nconfig.logs = '0'", "enter a term"),
    ] {
        let stderr = synod(&["reach", "-"], file).assert_status(2).stderr;
        assert!(stderr.contains(cause), "{stderr}");
    }
}

/// An old entry can be safe with no later entry above it (Raft §5.4.2), so the challenge on Figure 8
/// speaks of committing it. Whether a majority protects it depends on the other logs.
#[test]
fn majority_protects_old_entry_only_without_rival() {
    for (logs, fate) in [("1 1, 1 1, 1", "safe"), ("1 1, 1 1, 1 2", "at-risk")] {
        let file = format!("system = 'raft'\nconfig.logs = '{logs}'");
        let report = synod(&["reach", "-", "--json"], &file).assert_status(0).json();
        let entry = &report["entries"][1];
        assert_eq!(json!([entry["index"], entry["term"], entry["fate"]]), json!([2, 1, fate]));
    }
}

#[test]
fn reach_has_the_fate_of_each_entry() {
    let file = "system = 'raft'\nconfig.logs = '1 2, 1 3 3, 1 3'";
    let report = synod(&["reach", "-", "--json"], file).assert_status(0).json();
    let entries = report["entries"].as_array().unwrap().iter();
    let fates: Vec<_> =
        entries.map(|entry| json!([entry["index"], entry["term"], entry["fate"]])).collect();
    let expected = json!([[1, 1, "safe"], [2, 2, "lost"], [2, 3, "safe"], [3, 3, "at-risk"]]);
    assert_eq!(json!(fates), expected);
    synod(&["reach", "-"], file).assert_prints("Entry 2 of term 2 is lost");
    for file in [ACCEPTED, "system = 'raft'\nconfig.logs = ['1', '2', '3']"] {
        assert_eq!(synod(&["reach", "-", "--json"], file).json()["entries"], json!([]));
    }
}

#[test]
fn spares_of_a_playground_do_not_count() {
    let link =
        synod(&["link", "-"], "system = 'raft'\nconfig = { logs = ['1', '2', '3'], spare = 2 }")
            .stdout;
    synod(&["reach", link.trim()], "").assert_status(2);
    synod(&["reach", &format!("{}&playground=on", link.trim())], "").assert_status(1);
}

#[test]
fn history_of_a_link_is_a_run() {
    let given = synod(&["link", "-"], LOGS).stdout;
    let report = synod(&["reach", given.trim()], "").assert_status(0).stdout;
    assert!(
        report.starts_with("These logs can occur.") && report.contains("2. s1 wins term 2"),
        "{report}"
    );
    assert_eq!(synod(&["run", "-"], &report).assert_status(0).stderr, "");
}

#[test]
fn impossible_state_plays_with_a_warning() {
    for (settings, kinds) in
        [("", vec!["impossible-state"]), (", spare = 1", vec![]), (", bug = 'half-quorum'", vec![])]
    {
        let file = format!(
            "system = 'raft'\nuntil = '1ms'\nexpect = 'holds'\nconfig = {{ logs = ['1', '2', '3']{settings} }}"
        );
        let run = synod(&["run", "-", "--json"], &file).assert_status(0);
        let report = run.json();
        let warnings = report["warnings"].as_array().unwrap();
        assert_eq!(warnings.iter().map(|warning| &warning["kind"]).collect::<Vec<_>>(), kinds);
        assert_eq!(run.stderr.contains("cannot occur"), !kinds.is_empty(), "{}", run.stderr);
    }
}

#[test]
fn model_check_starts_from_the_state() {
    synod(&["model-check", "raft", "--set", "logs=1 2, 1", "--ask", "-"], "").assert_status(0);
    // One ballot alone violates nothing, even with this bug.
    let check = ["model-check", "paxos", "--bug", "reports-ignored", "--ask", "c1 propose x to s1"];
    synod(&check, "").assert_status(0);
    synod(&[&check[..], &["--set", "accepted=1.1 y, 1.1 y, -"]].concat(), "").assert_status(1);
}

#[test]
fn file_is_read_as_it_was_written() {
    #[rustfmt::skip]
    let cases = [
        ("raft", "logs = \"\"\"\n1 1 1\n2 2\n2 2\n\"\"\"", "s2 and s3 can win"),
        ("raft", "logs = ['S3: 2 5', 'S1: 2 3 4', 'S2: 2 5']", "s2 and s3 can win"),
        ("raft", "logs = ['[1,1]', '[1,1,1]', [1,1,1,2]]", "s2 and s3 can win"),
        ("raft", "logs = ['1:a 1:b 1:c', '2:d 2:e', '2:d 2:e']", "s2 and s3 can win"),
        ("raft", "logs = '1 1 2, 1 1, 1,'", "s1 and s2 can win"),
        ("raft", "logs = '1 1, 1 1,'\nservers = 3", "s1 and s2 can win"),
        ("raft", "logs = '2, 2, 1'\nservers = 3", "s1 and s2 can win"),
        ("raft", "logs = \"S1: 1 1 2\\nS2: 1 1\\nS3-S5: 1\"", "s1, s2, s3, s4 and s5 can win"),
        ("raft", "logs = ['Rome: 1 2', 'Oslo: 1', 'Bern: 1 2']\n[names]\ns1 = 'Oslo'\ns2 = 'Rome'", "s2 and s3 can win"),
        ("paxos", "accepted = ['7 x', '⊥', '9 y', '7 x', '5 x']", "proposes y or x"),
        ("paxos", "accepted = ['Value\tBallot', '5\t2', '5\t2', '7\t1']", "proposes 5"),
    ];
    for (system, setting, prediction) in cases {
        let file = format!("system = '{system}'\nuntil = '1ms'\n[config]\n{setting}");
        let run = synod(&["run", "-"], &file).assert_status(0);
        assert!(run.stdout.contains(prediction), "{setting}: {}", run.stdout);
        assert_eq!(run.stderr, "", "{setting}");
    }
}

#[test]
fn doubtful_state_has_no_verdict() {
    let long = format!("logs = ['{0}', '{0}', '{0}']", ["1"; 40].join(" "));
    for (system, setting, message) in [
        ("raft", "logs = \"1 2 3\\n1 1 2\\n1 1\\n1\"", "`logs`, line 1: Is “1 2 3” the log"),
        ("raft", "logs = ['1:1 2:1 3:2', '1:1 2:1']", "item 1: Are these entries index:term?"),
        ("raft", &long, "`logs` takes 239 characters for all servers together"),
        ("paxos", "accepted = ['1.1 x', '2.2 -', '-']", "item 2: A line holds only an accepted"),
        ("paxos", "accepted = '1.1 x, 2.2 ?,'\nservers = 3", "“?” is no value"),
    ] {
        for command in ["reach", "link"] {
            let file = format!("system = '{system}'\n[config]\n{setting}");
            synod(&[command, "-"], &file).assert_error(message);
        }
    }
}

#[test]
fn history_has_the_names_and_survives_disjoint_quorums() {
    let file = "system = 'paxos'\nnames = { s1 = 'Oslo' }\n[config]\nphase1-quorum = 1\n\
                phase2-quorum = 1\naccepted = ['1.3 y', '1.4 y', '2.4 x']";
    let report = synod(&["reach", "-", "--json"], file).assert_status(0).json();
    synod(&["show", report["link"].as_str().unwrap()], "").assert_prints("a1 = \"Oslo\"");
}

#[test]
fn timeout_without_a_timer_shows_the_form() {
    let run = synod(&["run", "-"], "system = 'raft'\naction = [{ at = '1ms', do = 'timeout s4' }]");
    assert!(run.stderr.contains("timeout s4 election"), "{}", run.stderr);
}

#[test]
fn reach_solves_a_task_or_says_how_much_it_has_tried() {
    let solved = synod(&["reach", "#deck=challenges&slide=second-vote", "--json"], "")
        .assert_status(0)
        .json();
    assert_eq!(solved["moves"].as_array().unwrap().len(), 2);
    synod(&["run", solved["link"].as_str().unwrap()], "").assert_status(1);

    let open = synod(&["reach", "#deck=challenges&slide=raft", "--tries", "500"], "");
    let report = &open.assert_status(2).stdout;
    assert!(
        report.contains("after trying 500 moves") && !report.contains("impossible"),
        "{report}"
    );
}

#[test]
fn run_plays_the_solution_and_link_leaves_it_out() {
    let task = |solution: &str| {
        format!(
            "system = 'raft'\naction = [{{ at = '1us', do = 'whiteboard' }}, \
             {{ when = 'immediately', ask = 'Task: Elect s2.', solution = ['{solution}'] }}, \
             {{ when = 's2 leads', say = 'It leads.', pause = true }}]"
        )
    };
    let (right, wrong) = (task("timeout s2 heard by all"), task("timeout s2 heard by s1"));
    synod(&["run", "-"], &right).assert_status(0);
    synod(&["run", "-"], &wrong).assert_status(2);
    for (arguments, has_solution) in
        [(&["link", "-"][..], false), (&["link", "-", "--notes"], true)]
    {
        let file = synod(&["show", synod(arguments, &right).stdout.trim()], "").stdout;
        assert_eq!(file.contains("solution"), has_solution, "{file}");
    }
}
