//! Diagnostics of the command line: warnings, console output, and errors with a hint.

use serde_json::{Value, json};

use crate::common::synod;

const UNKNOWN: &str =
    "system = 'raft'\nuntil = '2s'\naction = [{ at = '1s', do = 'crash node1' }]\n";
const UNKNOWN_WARNING: &str =
    "Action 1: Unknown node “node1”. The nodes of this run are s1, s2, s3, s4, s5, c1 and c2";

fn report(input: &str) -> Value {
    synod(&["run", "-", "--json"], input).json()
}

fn deck(run: &str) -> String {
    format!("deck = 1\n[[slide]]\n[slide.run]\n{run}")
}

#[test]
fn every_command_warns_of_unknown_node() {
    for command in ["run", "link", "show", "draw", "history"] {
        let has_verdict = matches!(command, "run" | "history");
        let output = synod(&[command, "-"], UNKNOWN).assert_status(if has_verdict { 2 } else { 0 });
        let warning = format!("synod: warning: Standard input: {UNKNOWN_WARNING}\n");
        assert!(output.stderr.starts_with(&warning), "{command}: {}", output.stderr);
    }
    let expected = json!([{ "kind": "unknown-node", "message": UNKNOWN_WARNING }]);
    assert_eq!(report(UNKNOWN)["warnings"], expected);
    assert_eq!(report(UNKNOWN)["digest"], report("system = 'raft'\nuntil = '2s'")["digest"]);
}

#[test]
#[ignore = "slow: starts the command many times"]
fn decks_and_comparisons_warn_of_unknown_node() {
    let message = format!("Slide 1: {UNKNOWN_WARNING}");
    assert!(synod(&["link", "-"], &deck(UNKNOWN)).stderr.contains(&message));
    assert_eq!(report(&deck(UNKNOWN))["warnings"][0]["message"], message);
    let pair = format!("system = 'raft'\nuntil = '1s'\n[with]\n{UNKNOWN}");
    assert!(synod(&["run", "-"], &pair).stderr.contains(&format!("Second run: {UNKNOWN_WARNING}")));
    assert_eq!(report(&pair)["compared_with"]["warnings"][0]["message"], UNKNOWN_WARNING);
}

#[test]
#[ignore = "slow: starts the command many times"]
fn unknown_node_has_no_verdict() {
    for steps in [
        "action = [{ at = '1s', do = 'crash 1' }]",
        "action = [{ when = 's9 leads', do = 'crash s1' }]",
        "intervention = [{ at = '1s', do = 'crash s9' }]",
    ] {
        let run = format!("system = 'raft'\nuntil = '2s'\n{steps}\n");
        assert_eq!(synod(&["run", "-"], &run).status, 2, "{steps}");
        synod(&["run", "-"], &deck(&run)).assert_status(1).assert_prints("FAILED");
    }
}

#[test]
fn refused_action_has_no_verdict() {
    let run = "system = 'etcd'\nexpect = 'holds'\naction = [{ at = '3s', do = 'c1 put a “b' }]";
    let output = synod(&["run", "-"], run).assert_status(2);
    output.assert_stderr("Action 1 is refused: ");
    assert!(!output.stderr.contains("The nodes of this run"), "{}", output.stderr);
    assert_eq!(report(run)["warnings"][0]["kind"], "refused-action");
}

#[test]
fn unused_setting_warns_and_passes() {
    let run = "system = 'redis'\nexpect = 'holds'\n[config]\nwait-replicas = 1\n";
    let output = synod(&["run", "-"], run);
    let warning = "synod: warning: Standard input: Setting “wait-replicas” has no effect with \
        deployment = \"single\". It needs deployment = \"sentinel\"\n";
    assert_eq!((output.status, &*output.stderr), (0, warning));
    assert_eq!(report(run)["warnings"][0]["kind"], "unused-setting");
    assert_eq!(synod(&["run", "-"], &format!("{run}deployment = 'sentinel'")).stderr, "");
}

#[test]
fn reports_console_output() {
    let run = "system = 'etcd'\nuntil = '5s'\n\
        action = [{ at = '3s', do = 'c1 put a 1' }, { at = '4s', do = 'c2 get a' }]";
    let output = synod(&["run", "-"], run);
    output.assert_prints("\nConsole\n  at 3.").assert_prints(": c2 get a\n    a\n    1\n");
    let last = &report(run)["console"][1];
    let fields = json!([last["node"], last["command"], last["output"]]);
    assert_eq!(fields, json!(["c2", "get a", "a\n1"]));
    let trace = synod(&["run", "-", "--trace", "-"], run).stdout;
    assert!(trace.contains(r#""console":[{"node":"c2","command":"get a","output":"a\n1"}]"#));
}

#[test]
#[ignore = "slow: starts the command many times"]
fn errors_name_the_cause() {
    let config = |system: &str, line: &str| format!("system = '{system}'\n[config]\n{line}\n");
    let fault =
        |command: &str| format!("system = 'raft'\naction = [{{ at = '1s', do = '{command}' }}]");
    for (input, message) in [
        (
            config("etcd", "election-timeout = 5000"),
            "the unit is missing; enter a duration from 5 ms to 50 s, such as \"5000ms\"",
        ),
        (config("redis", "ttl = 1.5"), "the unit is missing"),
        ("system = 'raft'\nuntil = 10".to_owned(), "the unit is missing"),
        ("system = 'raft'\nfsync = 'uniform 1 2'".to_owned(), "the unit is missing"),
        (fault("skew s1 -10"), "the unit is missing"),
        (fault("delay all constant 5"), "the unit is missing"),
        (config("registry", "backend = 'Eureka'"), "The closest to “eureka” is “available”"),
        (config("registry", "backend = 'consul'"), "The closest to “consul” is “single”"),
        (config("registry", "backend = 'etcd'"), "The closest to “etcd” is “consistent”"),
        ("#".repeat(2 << 20), "The file has more than 1 MiB"),
        ("tickTime=2000".to_owned(), "see the table “Real settings”"),
    ] {
        synod(&["run", "-"], &input).assert_error(message);
    }
}

#[test]
fn services_setting_accepts_toml_array() {
    let link = |services| {
        synod(&["link", "-"], &format!("system = 'registry'\nconfig.services = {services}"))
    };
    let list = link("['orders', 'Billing']");
    assert_eq!((list.status, list.stdout), (0, link("'orders, Billing'").stdout));
}

#[test]
#[ignore = "slow: starts the command many times"]
fn action_after_end_of_run_is_reported() {
    let run = "system = 'redis'\naction = [{ at = '20s', do = 'crash s1' }]\n";
    let hint = "comes after the end of the run at 10s. Set `until` to a later time";
    synod(&["run", "-"], &deck(run)).assert_status(1).assert_prints(hint);
    assert_eq!(synod(&["run", "-"], &deck(&format!("{run}until = '21s'"))).status, 0);
}
