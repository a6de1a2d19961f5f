//! A script means what it means to the real tool, or its author is told what to enter.

use serde_json::Value;

use crate::common::{Output, synod};

/// Runs these actions, one per second from 3 s on.
fn run(system: &str, commands: &[&str]) -> Output {
    let action = |(command, second): (&&str, u64)| {
        format!("{{ at = '{second}s', do = {} }}", Value::from(*command))
    };
    let actions: Vec<String> = commands.iter().zip(3..).map(action).collect();
    let end = commands.len() + 3;
    let file = format!("system = '{system}'\nuntil = '{end}s'\naction = [{}]", actions.join(", "));
    synod(&["run", "-", "--json"], &file)
}

/// One field of each item in a list of the report.
fn column(output: &Output, list: &str, field: &str) -> Vec<String> {
    let report = output.json();
    let items = report[list].as_array().unwrap();
    items.iter().map(|item| item[field].as_str().unwrap().to_owned()).collect()
}

fn assert_last_reply(system: &str, commands: &[&str], expected: &str) {
    let replies = column(&run(system, commands), "console", "output");
    assert!(replies.last().unwrap().contains(expected), "{commands:?}: {replies:?}");
}

#[test]
fn pasted_zkcli_lines_run_in_order() {
    for (pasted, expected) in [
        ("c1 deleteall /a\ncreate /a again\nget /a", "again"),
        ("c1 deleteall /a\nls -R /\nget /a", "NoNode"),
        ("c1 get /a\nconnect s2", "first"),
        ("c1 close\nconnect\nget /a", "first"),
        ("c1 elect /e\nls /e", "n-0"),
        ("c1 connect s2\nelect /e\nls /e", "n-0"),
        ("c1 [zkshell: 7] set /a second\n[zkshell: 8] get /a", "second"),
    ] {
        assert_last_reply("zookeeper", &["c1 create /a first\ncreate /a/b", pasted], expected);
    }
}

/// Release 1.1 played these lines in the right order, and to this digest.
#[test]
fn pasted_single_requests_keep_digest() {
    let output = run("zookeeper", &["c1 create /a 1\nset /a 2\nls -R /a"]);
    assert_eq!(output.json()["digest"], "718ac74b4a60c59d");
}

#[test]
fn positional_watch_is_set() {
    for read in ["c2 stat /a true", "c2 get /a watch", "c2 ls /a true"] {
        assert_last_reply(
            "zookeeper",
            &["c1 create -e /a", read, "crash c1", "crash c3", "restart c3"],
            "NodeDeleted",
        );
    }
}

#[test]
fn refusal_names_what_to_enter() {
    for (system, command, advice) in [
        ("zookeeper", "c1 get /a false", "use -w"),
        ("zookeeper", "c1 delete /a 7", "delete -v"),
        ("zookeeper", "c1 ls2 /", "ls -s"),
        ("zookeeper", "c1 campaign", "elect"),
        ("etcd", "c1 get a --endpoints=$HOST", "Enter the value"),
        ("etcd", "c1 etcdctl get a --endpoints $HOST", "Enter the value"),
        ("etcd", "c1 get a --endpoints=\"$HOST\"", "Remove --endpoints"),
    ] {
        run(system, &[command]).assert_stderr(advice);
    }
}

#[test]
fn endpoints_variable_means_whole_cluster() {
    let put = "c1 etcdctl --endpoints=$ENDPOINTS put a 'b --endpoints=$ENDPOINTS c'";
    let get = "c1 etcdctl get a --endpoints=\"$ENDPOINTS\"";
    assert_last_reply("etcd", &[put, get], "b --endpoints=$ENDPOINTS c");
}

#[test]
fn zookeeper_knows_holder_and_resign() {
    let digest =
        |last| run("zookeeper", &["c2 elect /e", "c1 elect /e", last]).json()["digest"].take();
    assert_eq!(digest("crash holder"), digest("crash c2"));
    assert_eq!(digest("holder resign"), digest("c2 release"));
}

#[test]
fn suggests_only_similar_setting() {
    let error =
        |key| synod(&["run", "-"], &format!("system = 'zookeeper'\nconfig.{key} = 1")).stderr;
    assert!(error("tickTime").contains("Did you mean “tick”?"));
    let unlike = error("spare");
    assert!(unlike.contains("choose from") && !unlike.contains("Did you mean"), "{unlike}");
}

#[test]
#[ignore = "slow: starts the command many times"]
fn impossible_condition_gets_warning() {
    for (system, config, possible, impossible, reason) in [
        ("zookeeper", "", "c1 acts", "c1 leads", "apply to c1 (choose from acts, "),
        ("zookeeper", "", "s1 leads", "s1 acts", "apply to s1"),
        ("zookeeper", "observers = 1", "s3 leads", "s4 leads", "observer"),
        ("zookeeper", "", "open on 3", "open on 4", "fewer servers"),
        ("zookeeper", "", "exists /a", "exists a", "begins with /"),
        ("etcd", "", "s1 leads", "s1 holds", "apply to s1"),
        ("etcd", "", "c1 watches s3", "c1 watches s9", "such as s1"),
        ("redis", "", "s1 lock free", "s1 lock holder", "such as c1"),
        ("redis", "", "c1 holds", "c1 leads", "apply to c1"),
        ("paxos", "roles = 'apart'", "p1 learned 5", "a1 learned 5", "apply to a1"),
        ("paxos", "", "no leader", "leader elected", "no leader"),
        ("multipaxos", "", "s1 leads", "c1 leads", "apply to c1"),
        ("pbft", "", "c1 done 1", "s1 done 1", "apply to s1"),
        ("registry", "", "c1 lists i2", "r1 lists i2", "apply to r1"),
        ("registry", "", "r1 serves i1", "r1 preserves", "available"),
        ("registry", "backend = 'available'", "r1 preserves", "r1 leads", "consistent"),
        ("registry", "backend = 'consistent'", "r1 leads", "r1 serves i1", "passing"),
    ] {
        let file = format!(
            "system = '{system}'\nuntil = '1ms'\nconfig = {{ {config} }}\n\
             action = [{{ when = '{possible}', say = 'A' }}, {{ when = '{impossible}', say = 'B' }}]"
        );
        let output = synod(&["run", "-", "--json"], &file).assert_status(2);
        assert_eq!(column(&output, "warnings", "kind"), ["impossible-condition"], "{file}");
        let message = &column(&output, "warnings", "message")[0];
        assert!(message.starts_with("Action 2 ") && message.contains(reason), "{message}");
    }
}
