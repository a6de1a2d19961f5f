//! What scripts rely on: names, JSON, and safe outputs.

use std::fs;
use std::path::PathBuf;

use serde_json::Value;

use crate::common::synod;

const RUN: &str = "system = \"raft\"\nuntil = \"400ms\"\n";

fn folder(name: &str) -> PathBuf {
    let folder = PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join(name);
    drop(fs::remove_dir_all(&folder));
    fs::create_dir_all(&folder).unwrap();
    folder
}

fn json(line: &str, input: &str) -> Value {
    let args: Vec<&str> = line.split(' ').chain(["--json"]).collect();
    synod(&args, input).json()
}

#[test]
#[ignore = "slow: starts the command many times"]
fn accepts_titles_as_names() {
    let duel = synod(&["run", "-"], &synod(&["scenarios", "Duel"], "").stdout).stdout;
    for name in ["duel", "DUEL", duel.split(" (").next().unwrap()] {
        assert_eq!(synod(&["run", name], "").stdout, duel, "{name}");
    }
    let titles = catalog::SYSTEMS.iter().map(|entry| (entry.title, entry.name));
    for (title, name) in titles.chain([("Basic Paxos", "paxos"), ("multi-paxos", "multipaxos")]) {
        assert_eq!(json("run - --until 1ms", &format!("system = \"{title}\""))["system"], name);
    }
    assert_eq!(json("fuzz Multi-Paxos --seeds 0..1", "")["runs"], 1);
    assert_eq!(json("run two-phases --until 1h", "")["at_us"], 3_600_000_000_u64);
    assert!(synod(&["run", "leader-crsah"], "").stderr.contains("Did you mean “leader-crash”?"));
    assert!(synod(&["model-chek"], "").stderr.contains("'model-check'"));
    assert!(synod(&["completions", "bash"], "").stdout.contains("--max-states"));
}

#[test]
#[ignore = "slow: starts the command many times"]
fn json_agrees_with_report() {
    let (run, text) = (json("run empty-promise", ""), synod(&["run", "empty-promise"], "").stdout);
    for value in [&run["digest"], &run["link"], &run["violation"]["evidence"]] {
        assert!(text.contains(value.as_str().unwrap()), "{value}");
    }
    assert_eq!(run["invariants"][0]["state"], "violated");
    let fuzz = json("fuzz paxos --seeds 0..40 --bug reports-ignored", "");
    assert_eq!(fuzz["failed"], fuzz["violations"].as_array().unwrap().len());
    assert_eq!(synod(&["run", fuzz["violations"][0]["link"].as_str().unwrap()], "").status, 1);
    assert_eq!(json("model-check paxos --max-depth 2", "")["result"], "depth-limit");
    let found = json("model-check paxos --bug reports-ignored", "");
    assert_eq!(synod(&["run", found["counterexample"]["link"].as_str().unwrap()], "").status, 1);
    let history = synod(&["history", "-"], RUN).stdout;
    assert_eq!(json("check-history - --model kv", &history)["verdict"], "linearizable");
    assert_eq!(json("experiment servers --seeds 1", "")["rows"][0]["servers"], 3);
}

#[test]
fn refuses_conflicting_outputs() {
    let folder = folder("overwrite");
    let [input, linked, out, same_out] =
        ["a.toml", "b.svg", "out", "./out"].map(|it| folder.join(it).display().to_string());
    fs::write(&input, RUN).unwrap();
    fs::hard_link(&input, &linked).unwrap();
    for (args, message) in [
        (&["run", &input, "--metrics", &input][..], "would overwrite the input"),
        (&["history", &input, "-o", &linked], "would overwrite the input"),
        (&["draw", &input, "-o", &linked], "would overwrite the input"),
        (&["run", &input, "--trace", &out, "--history", &same_out], "name the same file"),
        (&["run", &input, "--json", "--trace", "-"], "can write to standard output"),
        (&["run", &input, "--trace", &out, "--metrics", "m.JSON"], "no format “json”"),
    ] {
        synod(args, "").assert_error(message);
        assert_eq!(fs::read_to_string(&input).unwrap(), RUN);
        assert_eq!(fs::read_dir(&folder).unwrap().count(), 2, "{args:?}");
    }
    synod(&["run", &input, "--metrics", &format!("{out}.PROM")], "");
    assert!(fs::read_to_string(format!("{out}.PROM")).unwrap().ends_with("# EOF\n"));
}

#[test]
fn comparison_has_one_link() {
    let report = synod(&["run", catalog::COMPARISONS[0].slug], "").stdout;
    let links: Vec<&str> = report.split_whitespace().filter(|it| it.starts_with("#s=")).collect();
    assert_eq!(links.len(), 1);
    assert!(synod(&["run", links[0]], "").stdout.contains("Compared with"));
}

#[test]
fn reads_jepsen_edn_history() {
    let history = "; register\n[{:process 0, :type :invoke, :f :write, :value [7 3], :time 1}\n\
        {:process :nemesis, :type :info, :f :start, :value [:isolated {\"n1\" #{\"n2\"}}]}\n\
        #jepsen.history.Op{:process 0, :type :ok, :f :write, :value [7 3]}\n\
        {:process 1, :type :invoke, :f :cas, :value [7 [3 4]]}\n\
        {:process 1, :type :info, :f :cas, :value :timed-out}\n\
        {:process 2, :type :invoke, :f :read, :value [7 nil]}\n\
        {:process 2,\n :type :ok, :f :read, :value [7 READ]}]";
    let check = |text: &str| synod(&["check-history", "-", "--model", "register"], text);
    assert_eq!(check(&history.replace("READ", "4")).status, 0);
    assert!(check(&history.replace("READ", "5")).stdout.starts_with("not linearizable\nline 8: "));
    for (text, message) in [
        (history[..200].to_owned(), "Line 4: invalid EDN"),
        (format!("{{:value {}", "[".repeat(100_000)), "levels deep"),
        ("{:process 0, :type :invoke, :f \"\u{1b}[31m\"}".to_owned(), "unknown operation “[31m”"),
    ] {
        check(&text).assert_error(message);
    }
}

#[test]
fn accepts_initial_value() {
    let history = r#"{"process":0,"type":"invoke","f":"get","key":"k"}
        {"process":0,"type":"ok","f":"get","key":"k","value":""}"#;
    let check = |extra_args: &[&str]| {
        synod(&[&["check-history", "-", "--model", "kv"], extra_args].concat(), history)
    };
    assert!(check(&[]).status == 1 && check(&[]).stderr.contains("add --initial"));
    assert_eq!(check(&["--initial", ""]).status, 0);
    assert!(check(&["--initial", "0"]).stdout.starts_with("not linearizable\nline 2: "));
}

#[test]
fn timeout_gives_unknown_verdict() {
    let line = |process: u32, kind, f, value: u32| {
        format!("{{:process {process} :type :{kind} :f :{f} :value {value}}}\n")
    };
    let mut history: String = (0..40).map(|it| line(it, "invoke", "write", it)).collect();
    history.extend((0..40).map(|it| line(it, "ok", "write", it)));
    history
        .extend((0..40).flat_map(|it| [line(it, "invoke", "read", 0), line(it, "ok", "read", it)]));
    let line = "check-history - --model register --max-states 99999999999 --timeout 1ms";
    let output = synod(&line.split(' ').collect::<Vec<_>>(), &history);
    assert_eq!((output.status, output.stdout.as_str()), (2, "unknown\n"));
}
