//! The metrics of a run equal those computed independently from its trace.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write;

use playback::trace::{RunEnd, TraceOptions};
use playback::{OpensAt, Seek, Simulation, StopReason};
use run_format::{SavedRun, read};
use scene::Window;
use serde_json::Value;
use view_model::{MetricTable, Metrics};

use crate::common::open;

/// The totals computed from a trace.
#[derive(Debug, Default, PartialEq)]
struct Counts {
    sent: BTreeMap<String, u32>,
    lost: u32,
    disk_writes: u32,
    succeeded: u32,
    rejected: u32,
    indeterminate: u32,
    /// The latency of each successful request.
    latencies: Vec<u64>,
}

/// One minute in which each of four servers crashes and is isolated several times.
fn faulty_run(system: &str, settings: &str) -> String {
    let mut toml = format!(
        "system = \"{system}\"\ntitle = \"Rough\"\n[network]\nloss = 20\n[config]\n{settings}\n"
    );
    for index in 0..20 {
        let server = index % 4 + 1;
        let faults = [
            (0, format!("crash s{server}")),
            (900, format!("restart s{server}")),
            (1_400, format!("isolate s{server}")),
            (1_900, "crash c1".to_owned()),
            (2_000, "restart c1".to_owned()),
            (2_500, "heal all".to_owned()),
        ];
        // The clients of the other systems have a workload of their own.
        let requests =
            [800, 1_300, 2_800].map(|after_ms| (after_ms, "c1 create -s /n-".to_owned()));
        let requests = requests.into_iter().filter(|_| system == "zookeeper");
        for (after_ms, command) in faults.into_iter().chain(requests) {
            let at_ms = 500 + index * 3_000 + after_ms;
            write!(toml, "[[action]]\nat = \"{at_ms}ms\"\ndo = \"{command}\"\n").unwrap();
        }
    }
    toml
}

fn seek(sim: &mut Simulation, us: u64) {
    while sim.seek(Seek::To(us), 100_000).stop == StopReason::StepLimit {}
}

/// The metrics that the page shows, and the lines of the trace.
fn play(saved: &SavedRun, until_us: u64) -> (Metrics, Vec<Value>) {
    let entry = catalog::find(&saved.system).unwrap();
    let mut sim = open(saved);
    seek(&mut sim, until_us);
    let options = TraceOptions { end: RunEnd::Time(until_us), build: "test", link: None };
    let mut trace = Vec::new();
    playback::trace::write(entry, saved, &options, &mut trace).unwrap();
    let lines = trace.split(|byte| *byte == b'\n').filter(|line| !line.is_empty());
    let lines = lines.map(|line| serde_json::from_slice(line).unwrap()).collect();
    (sim.frame(Window::default()).metrics, lines)
}

fn array<'a>(line: &'a Value, key: &str) -> &'a [Value] {
    line[key].as_array().map_or(&[], Vec::as_slice)
}

/// The invocations and completions of requests in a line, from client events or else from notes
/// (the protocol events of a step). The codes are stored names of the trace format.
fn phases(line: &Value) -> Vec<&str> {
    let reports = array(line, "clients").iter().chain(line.get("client"));
    let phase_of = |report: &'_ Value| match report["phase"].as_str().unwrap() {
        "invoke" => Some("invoke"),
        "answer" => match report["outcome"]["error"].as_str() {
            Some("ConnectionLoss" | "SessionExpired") => Some("unknown"),
            _ => Some("ok"),
        },
        "ok" => Some("ok"),
        "fail" => Some("failed"),
        "unknown" => Some("unknown"),
        _ => None,
    };
    let mut phases: Vec<&str> = reports.filter_map(phase_of).collect();
    if phases.is_empty() && line["node"].as_str().is_some_and(|node| node.starts_with('c')) {
        phases.extend(array(line, "notes").iter().filter_map(|note| match note["code"].as_str() {
            Some("asked" | "asked-to-propose") => Some("invoke"),
            Some("heard" | "heard-read" | "accepted-answer" | "heard-own" | "heard-other") => {
                Some("ok")
            }
            Some("unknown") => Some("unknown"),
            Some("failed") => Some("failed"),
            _ => None,
        }));
    }
    phases
}

fn count(lines: &[Value]) -> Counts {
    let mut counts = Counts::default();
    let mut invoked_at: BTreeMap<&str, u64> = BTreeMap::new();
    for line in lines {
        for sent in array(line, "sent") {
            let kind = sent["message"]["type"].as_str().unwrap().to_owned();
            *counts.sent.entry(kind).or_default() += 1;
        }
        let lost = u32::from(line.get("lost").is_some());
        counts.lost += lost + u32::try_from(array(line, "also_lost").len()).unwrap();
        let Some(client) = line["node"].as_str() else { continue };
        counts.disk_writes += u32::from(line["kind"] == "sync" && !client.starts_with('c'));
        let at_us = line["at_us"].as_u64().unwrap();
        for phase in phases(line) {
            match phase {
                "invoke" => drop(invoked_at.insert(client, at_us)),
                "ok" => {
                    counts.succeeded += 1;
                    counts.latencies.push(at_us - invoked_at[client]);
                }
                "failed" => counts.rejected += 1,
                _ => counts.indeterminate += 1,
            }
        }
    }
    counts.latencies.sort_unstable();
    counts
}

/// A time rounded up to two significant digits.
fn rounded(us: u64) -> u32 {
    let digits = us.to_string().len().saturating_sub(2);
    let unit = 10_u64.pow(u32::try_from(digits).unwrap());
    u32::try_from(us.div_ceil(unit) * unit).unwrap()
}

fn assert_matches_trace(system: &str, metrics: &Metrics, lines: &[Value]) {
    let counts = count(lines);
    assert_eq!(metrics.lost, counts.lost, "{system}");
    assert_eq!(metrics.disk_writes, counts.disk_writes, "{system}");
    let sent = metrics.sent.iter().map(|(_, count)| count).sum::<u32>();
    assert_eq!(sent, counts.sent.values().sum::<u32>(), "{system}");
    if ["multipaxos", "pbft", "paxos"].contains(&system) {
        let kinds = metrics.sent.iter().map(|(kind, count)| ((*kind).to_owned(), *count));
        assert_eq!(kinds.collect::<BTreeMap<_, _>>(), counts.sent, "{system}");
    }
    let requests = metrics.requests;
    let outcomes = (requests.succeeded, requests.rejected, requests.indeterminate);
    assert_eq!(outcomes, (counts.succeeded, counts.rejected, counts.indeterminate), "{system}");
    let rank = |percent: usize| (counts.latencies.len() * percent).div_ceil(100) - 1;
    let times = [50, 99].map(|percent| Some(rounded(counts.latencies[rank(percent)])));
    assert_eq!([requests.median_us, requests.p99_us], times, "{system}");
}

#[test]
#[ignore = "slow: plays whole runs with the command"]
fn totals_match_trace() {
    let runs = [
        ("raft", "clients = 2\nthink = \"20ms\""),
        ("multipaxos", "clients = 2\nthink = \"20ms\""),
        ("pbft", "clients = 2\nthink = \"20ms\""),
        ("paxos", "clients = 2"),
        ("zookeeper", "clients = 1"),
    ];
    for (system, settings) in runs {
        let until_us = test_tier::pick(10_000_000, 60_000_000);
        let (metrics, lines) = play(&read(&faulty_run(system, settings)).unwrap(), until_us);
        assert!(0 < metrics.lost && 0 < metrics.requests.succeeded, "{system}: {metrics:?}");
        assert_matches_trace(system, &metrics, &lines);
    }
}

/// The leader changes in a trace of five Raft servers, and the time without a leader with a
/// majority.
fn leadership(lines: &[Value], until_us: u64) -> (u32, u64) {
    let (mut isolated, mut elections_won) = (BTreeSet::new(), 0_u32);
    let (mut leaderless_us, mut since_us) = (0, Some(0));
    // The role and the term of each server.
    let mut servers: BTreeMap<&str, (&str, u64)> = BTreeMap::new();
    for line in lines {
        let Some(at_us) = line["at_us"].as_u64() else { continue };
        if let (Some(node), Some(state)) = (line["node"].as_str(), line.get("state")) {
            let (role, term) = servers.entry(node).or_default();
            *role = state["role"].as_str().unwrap_or(role);
            *term = state["term"].as_u64().unwrap_or(*term);
        }
        elections_won += u32::from(array(line, "notes").iter().any(|note| note["code"] == "won"));
        match line["words"].as_str().and_then(|command| command.split_once(' ')) {
            Some(("isolate", node)) => drop(isolated.insert(node.to_owned())),
            Some(("heal", _)) => isolated.clear(),
            _ => {}
        }
        let reachable =
            servers.iter().filter(|(node, _)| !isolated.contains(**node)).map(|(_, it)| *it);
        let is_followed = |&(role, term): &(&str, u64)| {
            let follows = |it: &(&str, u64)| matches!(it.0, "leader" | "follower") && it.1 <= term;
            role == "leader" && 3 <= reachable.clone().filter(follows).count()
        };
        match (reachable.clone().find(is_followed), since_us) {
            (Some(_), Some(since)) => {
                (leaderless_us, since_us) = (leaderless_us + at_us - since, None);
            }
            (None, None) => since_us = Some(at_us),
            _ => {}
        }
    }
    (elections_won - 1, leaderless_us + since_us.map_or(0, |since| until_us - since))
}

#[test]
#[ignore = "slow: plays whole runs with the command"]
fn leaderless_time_matches_trace() {
    let until_us = 60_000_000;
    let (metrics, lines) = play(&read(&faulty_run("raft", "servers = 5")).unwrap(), until_us);
    let leader = metrics.leader.unwrap();
    assert!(3 < leader.changes, "{leader:?}");
    assert_eq!((leader.changes, leader.leaderless_us), leadership(&lines, until_us));
}

#[test]
fn seek_restores_past_metrics() {
    let saved = read(&faulty_run("raft", "servers = 5")).unwrap();
    let mut sim = open(&saved);
    let mut at = |us| {
        seek(&mut sim, us);
        sim.frame(Window::default()).metrics
    };
    let times = [1_000_000, 7_000_000, 20_000_000];
    let first = times.map(&mut at);
    assert!(first.windows(2).all(|pair| pair[0].disk_writes < pair[1].disk_writes));
    let order = [1, 0, 2];
    assert_eq!(order.map(|index| at(times[index])), order.map(|index| first[index].clone()));
}

/// The faults in both runs of the comparison: a crash, and a partition that heals.
/// `e2e/tests/page-comparisons.test.mjs` does the same in the page.
const FAULTS: [(u64, &str); 4] = [
    (1_000_000, "crash s1"),
    (2_000_000, "restart s1"),
    (2_500_000, "partition s2 s3"),
    (4_000_000, "heal all"),
];
const UNTIL_US: u64 = 6_000_000;

/// The run with these faults as interventions.
fn with_faults(saved: &SavedRun) -> SavedRun {
    let mut sim = open(saved);
    for (at_us, command) in FAULTS {
        seek(&mut sim, at_us);
        sim.intervene(command).unwrap();
    }
    sim.save(OpensAt::Start)
}

#[test]
#[ignore = "slow: plays whole runs with the command"]
fn recorded_comparison_matches_traces() {
    let [raft, multipaxos] = ["raft", "multipaxos"].map(|name| catalog::find(name).unwrap());
    let one = (raft.default_run)();
    let other = catalog::counterpart(&one, multipaxos).unwrap().run;
    let [one, other] = [one, other].map(|saved| {
        let (metrics, lines) = play(&with_faults(&saved), UNTIL_US);
        assert_matches_trace(&saved.system, &metrics, &lines);
        metrics
    });
    let names = [raft, multipaxos].map(|entry| entry.title.to_owned());
    let table = MetricTable::new(names, [&one, &other]).to_string();
    let path = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/golden/comparison.tsv");
    expect_test::expect_file![path].assert_eq(&table);
}

/// The time series metrics, computed from a prefix of the trace.
#[derive(Default)]
struct TraceMetrics {
    /// The send time of each message in flight.
    sent_at: BTreeMap<String, u64>,
    /// How long the last message took on each link.
    last_delays: BTreeMap<String, u64>,
    /// The end time and the duration of each round trip and each fsync.
    round_trips: Vec<(u64, u64)>,
    fsyncs: Vec<(u64, u64)>,
    committed: u64,
    /// The clients with a pending request.
    pending: BTreeSet<String>,
    failed: u64,
    sent: u64,
}

impl TraceMetrics {
    fn record(&mut self, line: &Value) {
        let at_us = line["at_us"].as_u64().unwrap();
        if line["kind"] == "deliver" && line.get("lost").is_none() {
            let packet = line["packet"].as_str().unwrap();
            let (link, _) = packet.split_once('#').unwrap();
            let (from, to) = link.split_once('>').unwrap();
            if from.starts_with('s') && to.starts_with('s') {
                let delay = at_us - self.sent_at[packet];
                self.last_delays.insert(link.to_owned(), delay);
                if let Some(back) = self.last_delays.get(&format!("{to}>{from}")) {
                    self.round_trips.push((at_us, delay + back));
                }
            }
        }
        for sent in array(line, "sent") {
            self.sent_at.insert(sent["packet"].as_str().unwrap().to_owned(), at_us);
            self.sent += 1;
        }
        if line["kind"] == "sync" {
            self.fsyncs.push((at_us, at_us - line["began_us"].as_u64().unwrap()));
        }
        self.committed = self.committed.max(line["state"]["commit"].as_u64().unwrap_or(0));
        if let Some(crashed) = line["words"].as_str().and_then(|it| it.strip_prefix("crash ")) {
            self.pending.remove(crashed);
        }
        for phase in phases(line) {
            let client = line["node"].as_str().unwrap().to_owned();
            if phase == "invoke" {
                self.pending.insert(client);
            } else {
                self.pending.remove(&client);
            }
            self.failed += u64::from(phase == "failed" || phase == "unknown");
        }
    }

    /// The 99th percentile of the samples from the last second.
    fn recent_p99(samples: &[(u64, u64)], now_us: u64) -> Option<u64> {
        let from_us = now_us.checked_sub(1_000_000);
        let recent = samples.iter().filter(|(at, _)| from_us.is_none_or(|from| from < *at));
        let mut recent: Vec<u64> = recent.map(|(_, duration_us)| *duration_us).collect();
        recent.sort_unstable();
        let rank = (recent.len() * 99).div_ceil(100).checked_sub(1)?;
        Some(rounded(recent[rank]).into())
    }
}

#[test]
#[ignore = "slow: plays whole runs with the command"]
fn time_series_match_trace() {
    let saved = read(&faulty_run("raft", "clients = 2\nthink = \"20ms\"")).unwrap();
    let (mut sim, until_us) = (open(&saved), 30_000_000);
    seek(&mut sim, until_us);
    let (series, (_, lines)) = (sim.metrics().series(), play(&saved, until_us));
    let (mut traced, mut lines) = (TraceMetrics::default(), lines.iter().skip(1).peekable());
    let value = |name: &str, index: usize| {
        let signal = series.signals.iter().find(|signal| signal.name == name);
        signal.unwrap_or_else(|| panic!("no {name}")).values[index]
    };
    assert_eq!(series.signals[0].values.len(), 301);
    for index in 0..=300 {
        let now_us = index as u64 * series.interval_us;
        let is_past = |line: &&Value| line["at_us"].as_u64().is_some_and(|at| at <= now_us);
        while let Some(line) = lines.next_if(is_past) {
            traced.record(line);
        }
        let p99 = |samples| TraceMetrics::recent_p99(samples, now_us);
        let expected = [
            ("etcd_server_proposals_committed_total", Some(traced.committed)),
            ("etcd_server_proposals_pending", Some(traced.pending.len() as u64)),
            ("etcd_server_proposals_failed_total", Some(traced.failed)),
            ("etcd_network_messages_sent_total", Some(traced.sent)),
            ("etcd_disk_wal_fsync_duration_seconds", p99(&traced.fsyncs)),
            ("etcd_network_peer_round_trip_time_seconds", p99(&traced.round_trips)),
        ];
        for (name, expected) in expected {
            assert_eq!(value(name, index), expected, "{name} at {now_us}");
        }
    }
    assert!(0 < traced.failed && 100 < traced.committed, "{} failed", traced.failed);
}

#[test]
fn intervention_keeps_past_samples() {
    let mut sim = open(&SavedRun::new("raft"));
    seek(&mut sim, 5_000_000);
    let before = sim.metrics().series();
    seek(&mut sim, 2_050_000);
    assert_eq!(
        view_model::Csv(&sim.metrics().series()).to_string(),
        view_model::Csv(&before).to_string()
    );
    sim.intervene("crash s5").unwrap();
    seek(&mut sim, 5_000_000);
    let after = sim.metrics().series();
    for (one, other) in before.signals.iter().zip(&after.signals) {
        assert_eq!(one.values[..21], other.values[..21], "{}", one.name);
        assert_eq!(one.values.len(), other.values.len());
    }
    assert_ne!(before, after);
}

#[test]
fn current_values_match_totals() {
    let mut sim = open(&SavedRun::new("raft"));
    for at_us in [3_070_000, 1_290_000, 870_000] {
        seek(&mut sim, at_us);
        let (series, totals) =
            (sim.metrics().series(), sim.frame(scene::Window::default()).metrics);
        let signal = |label| series.signals.iter().find(|it| it.label == label).unwrap();
        let sent = signal("Messages sent");
        assert_eq!(sent.current, Some(totals.sent.iter().map(|it| u64::from(it.1)).sum()));
        assert!(sent.values[usize::try_from(at_us / series.interval_us).unwrap()] < sent.current);
        if at_us < series.window_us {
            assert_eq!(signal("Request latency").current, totals.requests.p99_us.map(u64::from));
        }
    }
}

#[test]
fn slow_disk_and_network_raise_alerts() {
    let alerts = |toml: &str| {
        let mut sim = open(&read(toml).unwrap());
        seek(&mut sim, 5_000_000);
        sim.metrics().series().alerts.iter().map(|alert| alert.label).collect::<BTreeSet<_>>()
    };
    assert_eq!(alerts("system = \"raft\""), BTreeSet::new());
    let disk = "system = \"raft\"\nfsync = \"uniform 11ms 12ms\"";
    assert_eq!(alerts(disk), BTreeSet::from(["fsync latency"]));
    let network = "system = \"raft\"\n[network]\ndelay = \"uniform 40ms 45ms\"";
    assert_eq!(alerts(network), BTreeSet::from(["Peer round-trip time"]));
}
