//! The arguments of the command line, its output, and its exit status.

use crate::common::synod;

const RUN: &str = "system = \"raft\"\ntitle = \"A short one\"\nuntil = \"400ms\"\n\
                   [config]\nclients = 0\n[[action]]\nwhen = \"leader elected\"\ndo = \"crash leader\"\n";

#[test]
fn run_prints_report() {
    let output = synod(&["run", "-"], RUN).assert_status(0);
    assert_eq!(output.stderr, "");
    for message in [
        "A short one (Raft, seed 1)",
        "Ran to 400ms in ",
        "Digest ",
        "All 9 hold",
        "when a leader is elected: crash leader (done at ",
        "#s=1.",
    ] {
        output.assert_prints(message);
    }
}

#[test]
fn reports_divergence_from_recording() {
    let report = synod(&["run", "-"], RUN).stdout;
    let link = report.split_whitespace().find(|word| word.starts_with("#s=")).unwrap();
    let recorded = synod(&["show", link], "").stdout;
    let differs =
        |file: &str| synod(&["run", "-"], file).stdout.contains("diverges from the recorded run");
    assert!(recorded.contains("until = ") && recorded.contains("seed = 1"), "{recorded}");
    assert!(!differs(&recorded));
    assert!(differs(&recorded.replace("seed = 1", "seed = 2")));
}

#[test]
fn files_and_links_round_trip() {
    let link = synod(&["link", "-"], RUN).stdout;
    assert!(link.starts_with("#s=1.") && link.lines().count() == 1, "{link}");
    let url = synod(&["link", "-", "--base", "https://example.org/synod/#old"], RUN).stdout;
    assert_eq!(url, format!("https://example.org/synod/{link}"));
    let toml = synod(&["show", url.trim()], "").stdout;
    assert_eq!(synod(&["show", "-"], RUN).stdout, toml, "from the file");
    assert_eq!(synod(&["show", "-"], &toml).stdout, toml, "from its own output");
    assert_eq!(synod(&["show", "-"], &url).stdout, toml, "from a link on standard input");
    let summary = synod(&["run", "-"], RUN).stdout;
    for run in [link.trim(), url.trim(), link.trim().trim_start_matches('#')] {
        assert_eq!(synod(&["run", run], "").stdout, summary, "{run}");
    }
    let file = "../systems/raft/model/scenarios/first-election.toml";
    assert_eq!(synod(&["run", file], "").status, 0);
}

#[test]
#[ignore = "slow: starts the command many times"]
fn options_override_scenario() {
    let summary = |arguments: &[&str]| {
        synod(&[&["run", "-"], arguments].concat(), RUN).assert_status(0).stdout
    };
    assert!(summary(&["--until", "1.5s"]).contains("Ran to 1.5s"));
    let overridden = summary(&["--until=2min", "--seed=9"]);
    assert!(overridden.contains("seed 9)\n") && overridden.contains("\nRan to 2min"));
    assert_eq!(summary(&["--seed", "1"]), summary(&[]));
    let unbounded = RUN.replace("until = \"400ms\"\n", "");
    assert!(synod(&["run", "-"], &unbounded).stdout.contains("Ran to 10s"));
    let trace = std::path::Path::new(env!("CARGO_TARGET_TMPDIR")).join("short.jsonl");
    let with_trace = summary(&["--trace", trace.to_str().unwrap()]);
    assert_eq!(with_trace, summary(&[]), "a trace changes nothing");
    let lines = std::fs::read_to_string(trace).unwrap();
    let piped = synod(&["run", "-", "--trace", "-"], RUN);
    assert_eq!(piped.stdout, lines, "a trace on standard output is the same");
    assert_eq!(piped.stderr, with_trace, "the summary goes to standard error");
}

#[test]
fn every_command_has_help() {
    let overview = synod(&["help"], "");
    assert_eq!(overview.status, 0);
    assert_eq!(synod(&["--help"], "").stdout, overview.stdout);
    for command in
        ["run", "link", "show", "draw", "scenarios", "fuzz", "history", "check-history", "replay"]
    {
        assert!(overview.stdout.contains(&format!("  {command} ")), "{command}");
        let help = synod(&[command, "--help"], "");
        assert!(help.status == 0 && help.stdout.starts_with(&format!("Usage: synod {command}")));
        assert_eq!(synod(&["help", command], "").stdout, help.stdout);
    }
    assert!(synod(&["--version"], "").stdout.starts_with("synod "));
}

#[test]
#[ignore = "slow: starts the command many times"]
fn lists_and_prints_scenarios() {
    let list = synod(&["scenarios"], "").stdout;
    assert!(list.contains("first-election") && list.contains("First election"), "{list}");
    // `compatibility.rs` prints and plays each of them.
    let names = list.lines().filter_map(|line| line.split_whitespace().next());
    assert!(names.eq(catalog::scenarios().map(|scenario| scenario.slug)), "{list}");
    for (name, status) in [("first-election", 0), ("double-vote", 1)] {
        synod(&["run", "-"], &synod(&["scenarios", name], "").stdout).assert_status(status);
    }
    synod(&["scenarios", "nonesuch"], "").assert_error("nonesuch");
}

#[test]
#[ignore = "slow: starts the command many times"]
fn draws_self_contained_svg() {
    let file = "../systems/raft/model/scenarios/leader-crash.toml";
    let draw_args = ["draw", file, "--at", "583ms", "--size", "480x300"];
    let picture = synod(&draw_args, "").stdout;
    assert_eq!(picture, include_str!("leader-crash.svg"));
    for forbidden in ["style=", "<script", "<style", "href", "url("] {
        assert!(!picture.contains(forbidden), "{forbidden}");
    }
    let path = std::env::temp_dir().join(format!("synod-draw-{}.svg", std::process::id()));
    let to_file = [&draw_args[..], &["-o", path.to_str().unwrap()]].concat();
    let written = synod(&to_file, "");
    assert_eq!((written.status, &*written.stdout), (0, ""));
    assert_eq!(std::fs::read_to_string(&path).unwrap(), picture);
    std::fs::remove_file(path).unwrap();

    let link = synod(&["link", file], "").stdout;
    let link_args = ["draw", link.trim(), "--at", "583ms", "--size", "480x300"];
    assert_eq!(synod(&link_args, "").stdout, picture, "a link draws the same");
    let dark = synod(&[&draw_args[..], &["--theme", "dark"]].concat(), "").stdout;
    assert!(dark != picture && dark.contains("#101319"));
    let large = synod(&["draw", file, "--theme", "projector", "--logs"], "").stdout;
    assert!(large.starts_with("<svg") && large.contains("width=\"1920\""));
    let end = synod(&["draw", file, "--at", "3s"], "").stdout;
    assert_eq!(synod(&["draw", file], "").stdout, end, "the default is the end of the run");
    for (args, message) in [
        (&["draw"][..], "<RUN>"),
        (&["draw", "x.toml", "--theme", "pink"], "choose from light, dark, projector"),
        (&["draw", "x.toml", "--size", "9x9"], "enter a size from 240x180 to 4000x3000"),
        (&["draw", file, "-o", "/nowhere/x.svg"], "Cannot write"),
        (&["draw", file, "-o", "x.png"], "a name that ends in .svg"),
    ] {
        synod(args, "").assert_error(message);
    }
}

#[test]
fn rejects_invalid_arguments() {
    for (args, message) in [
        (&[][..], "Commands:"),
        (&["fly"], "fly"),
        (&["run"], "<RUN>"),
        (&["link"], "<RUN>"),
        (&["run", "a", "b"], "unexpected argument 'b'"),
        (&["run", "-", "--faster"], "--faster"),
        (&["run", "-", "--base", "x"], "--base"),
        (&["run", "-", "--until"], "--until"),
        (&["run", "-", "--until", "soon"], "enter a number and a unit"),
        (&["run", "-", "--until", "25000min"], "24 hours"),
        (&["run", "-", "--seed", "-1"], "-1"),
        (&["show", "-", "--seed", "1"], "--seed"),
        (&["help", "fly"], "fly"),
    ] {
        synod(args, RUN).assert_error(message);
    }
}

#[test]
#[ignore = "slow: starts the command many times"]
fn rejects_invalid_runs() {
    let link = synod(&["link", "-"], RUN).stdout.trim().to_owned();
    let truncated = &link[..link.find('&').unwrap() - 9];
    let damaged = link.replacen("1.A", "1.B", 1);
    for (run, input, message) in [
        ("nonesuch.toml", "", "not a file, a link or a built-in scenario"),
        (truncated, "", "truncated"),
        (&damaged, "", "corrupted"),
        ("https://example.org/", "", "not a link to a run"),
        ("#s=9.AAAA", "", "newer version"),
        ("-", "", "The file is empty"),
        ("-", "seed = 1\n", "missing field `system`"),
        ("-", "system = \"raft\"\nlap = 1\n", "Line 2: unknown field `lap`"),
        ("-", "system = \"viewstamps\"\n", "Unknown system “viewstamps” (choose from raft, "),
        ("-", "system = \"raft\"\n[config]\nservers = 99\n", "Setting “servers”"),
        (
            "-",
            "system = \"raft\"\n[[action]]\nwhen = \"it rains\"\ndo = \"crash s1\"\n",
            "it rains",
        ),
    ] {
        for command in ["run", "show", "link"] {
            synod(&[command, run], input).assert_error(message);
        }
    }
    synod(&["run", "-", "--trace", "no/such/folder/out.jsonl"], RUN).assert_error("Cannot write");
}

#[test]
#[ignore = "slow: starts the command many times"]
fn rejects_malformed_actions() {
    let run = |command: &str| {
        format!(
            "system = \"raft\"\n[[action]]\nat = \"1s\"\ndo = \"crash s1\"\n[[action]]\nat = \"2s\"\ndo = \"{command}\"\n"
        )
    };
    for (command, message) in [
        ("explode s1", "Action 2: Unknown action “explode”"),
        ("slow s1 fast", "Action 2: Invalid number “fast”"),
        ("timeout s1 tea", "Action 2: Unknown timer “tea” (choose from election,"),
        ("explode leader", "Action 2: Unknown action “explode”"),
        ("slow leader fast", "Action 2: Invalid number “fast”"),
    ] {
        synod(&["run", "-"], &run(command)).assert_error(message);
    }
    // A larger cluster has these nodes, so the script stays usable with other settings.
    for command in ["crash s9", "c7 put x 1", "drop s1>s9#2"] {
        let output = synod(&["run", "-"], &run(command)).assert_status(2);
        output.assert_prints(&format!("{command} (refused: "));
    }
}

#[test]
fn exports_csv_and_openmetrics() {
    let csv = synod(&["run", "-", "--metrics", "-"], RUN);
    assert!(csv.stderr.contains("Digest "), "the summary goes to standard error");
    let lines: Vec<&str> = csv.stdout.lines().collect();
    assert!(lines[0].starts_with("time_seconds,etcd_server_has_leader,"), "{}", lines[0]);
    let times: Vec<&str> = lines[1..].iter().filter_map(|line| line.split(',').next()).collect();
    assert_eq!(times, ["0.0", "0.1", "0.2", "0.3", "0.4"]);
    let columns = |line: &&str| line.split(',').count();
    assert!(lines.iter().all(|line| columns(line) == columns(&lines[0])), "{}", csv.stdout);

    let path = concat!(env!("CARGO_TARGET_TMPDIR"), "/metrics.prom");
    assert_eq!(synod(&["run", "-", "--metrics", path], RUN).status, 0);
    let text = std::fs::read_to_string(path).unwrap();
    for message in [
        "# TYPE etcd_server_leader_changes_seen counter\n",
        "etcd_server_leader_changes_seen_total{job=\"etcd\"} 0 0.4\n",
        "etcd_disk_wal_fsync_duration_seconds_bucket{job=\"etcd\",le=\"0.01\"} ",
        "# EOF\n",
    ] {
        assert!(text.contains(message), "“{message}” is missing");
    }
}

#[test]
#[ignore = "slow: starts the command many times"]
fn comparison_runs_and_round_trips() {
    let toml = synod(&["scenarios", "leader-dies-twice"], "").stdout;
    let output = synod(&["run", "-"], &toml).assert_status(0);
    assert_eq!(output.stdout.matches("\nMetrics\n").count(), 2, "{}", output.stdout);
    assert!(output.stdout.contains("\nCompared with\n\nMulti-Paxos (Multi-Paxos, seed 5)\n"));
    let link = synod(&["link", "-"], &toml).stdout;
    assert!(link.contains("&with="), "{link}");
    assert_eq!(synod(&["run", "-"], &synod(&["show", "-"], &link).stdout).stdout, output.stdout);
    let violating = synod(&["scenarios", "one-fault-more"], "").stdout;
    assert_eq!(synod(&["run", "-"], &violating).status, 1, "the second run violates an invariant");
}

#[test]
#[ignore = "slow: starts the command many times"]
fn report_has_alerts_percentiles_and_differences() {
    let toml = "system = 'raft'\nuntil = '35s'\naction = [{ at = '1s', do = 'loss 1000' }]\n\
                [with]\nsystem = 'multipaxos'\nuntil = '1s'";
    let output = synod(&["run", "-", "--seeds", "3"], toml);
    for message in [
        "\n  No leader for more than 30 s: 31.1s to 35s\n",
        "This run     Median of 3 seeds (p10 to p90)\n",
        "\n  Leader downtime            34 s         34 s\n",
        "\n  Servers    5          3\n  loss 1000  at 1 s     –\n",
    ] {
        output.assert_prints(message);
    }
    synod(&["run", "-", "--seeds", "0"], toml).assert_error("from 1 to 10000");
}

#[test]
fn servers_option_sets_pbft_replicas() {
    let output = synod(&["model-check", "pbft", "--servers", "5", "--max-states", "10"], "");
    output.assert_status(2).assert_prints("replicas");
}

#[test]
#[ignore = "slow: plays the runs of an experiment"]
fn experiment_ignores_thread_count() {
    let servers = |extra_args: &[&str]| {
        synod(&[&["experiment", "servers", "--seeds", "2"], extra_args].concat(), "")
    };
    let table = servers(&["--jobs", "1"]).assert_status(0);
    table.assert_only_progress(" of 10 runs");
    assert_eq!(table.stdout, servers(&["--jobs", "3"]).stdout);
    table.assert_starts_with("Servers  Failures tolerated  Time with a leader");
    table.assert_prints("\nAssumptions\n").assert_prints("\nConclusion\n  5 servers");
    let csv = servers(&["--csv", "-", "--delay", "constant 5ms"]).stdout;
    assert!(csv.starts_with("servers,runs,with_leader_percent_p10,"), "{csv}");
    assert_eq!(csv.lines().count(), 6);
    for (args, message) in [
        (&["experiment"][..], "<NAME>"),
        (&["experiment", "servers", "paxos"], "which Paxos does not have"),
        (&["experiment", "servers", "--place", "rack", "--delay", "1ms"], "cannot be used with"),
        (&["experiment", "timeouts", "--seeds", "many"], "Enter a number of seeds"),
    ] {
        synod(args, "").assert_error(message);
    }
}

#[test]
fn paxos_drawing_shows_ballots() {
    let file = "../systems/paxos/model/scenarios/adopted-value.toml";
    let (with, without) = (synod(&["draw", file, "--logs"], ""), synod(&["draw", file], ""));
    for text in [">1.2 by p2<", ">Ballots: x is"] {
        assert!(with.stdout.contains(text) && !without.stdout.contains(text), "{text}");
    }
}

#[test]
#[ignore = "slow: starts the command many times"]
fn memory_limit_keeps_partial_result() {
    let day = "system = 'raft'\nuntil = '1440min'";
    let output = synod(&["run", "-", "--max-memory", "1", "--history", "-"], day).assert_status(2);
    output.assert_stderr("stopped early at the 1 MB memory limit");
    output.assert_stderr("\nInvariants\n").assert_prints(r#""type":"ok""#);
    synod(&["run", "-", "--max-memory", "1GB"], day).assert_error("a whole number of megabytes");
}
