//! The verdict on a given state is right: it agrees with an exhaustive search, no state that a run
//! has had is called impossible, and every history ends in its state.

mod exhaustive;

use std::collections::BTreeSet;

use expect_test::expect_file;
use protocol::NodeId;
use run_format::{SavedRun, link};
use system_api::{Cluster, Verdict};
use verify::{Rng, Run};

use super::properties::{SYSTEMS, play_with_faults};
use super::{config, open, rows_on_disk, saved};

fn verdict(system: &str, settings: &str) -> Verdict {
    let run = saved(system, settings, &[]);
    Verdict::of(synod_catalog::find(system).unwrap().system, &run).unwrap().unwrap()
}

/// The scenario of a possible state, as its link opens, played to its end.
fn replay(scenario: &SavedRun) -> Run<Cluster> {
    assert_eq!(link::fit(scenario), link::Fit::Fits);
    let shared = link::decode(&format!("#{}", link::encode(scenario))).unwrap();
    let (mut run, script) = open(&shared);
    assert!(run.world().config().given_state().is_none());
    while run.step(&script, protocol::Micros(shared.until_us), &mut Vec::new()).is_some() {}
    assert_eq!((run.unexpected(), run.ignored().len()), (None, 0));
    assert!(run.actions().iter().all(|action| matches!(action, verify::ActionState::Done(_))));
    run
}

/// Asserts that these rows can occur, and returns the end of their history.
#[track_caller]
fn assert_possible(system: &str, key: &str, rows: &[String], settings: &str) -> Run<Cluster> {
    let settings = format!("{key} = {rows:?}{settings}");
    let found = verdict(system, &settings);
    let Verdict::Possible { scenario, .. } = &found else { panic!("{settings}: {found:?}") };
    let ended = replay(scenario);
    assert_eq!(rows_on_disk(&ended), rows, "{settings}");
    ended
}

fn highest_term(run: &Run<Cluster>) -> u64 {
    let hosts = run.world().hosts();
    hosts.map(|(_, host)| host.disk.get::<kv_server::Disk>().term.0).max().unwrap()
}

fn row<T: ToString>(terms: impl IntoIterator<Item = T>) -> String {
    let terms: Vec<String> = terms.into_iter().map(|term| term.to_string()).collect();
    if terms.is_empty() { "-".to_owned() } else { terms.join(" ") }
}

/// Whether the default tier tries this one of about `1 / odds` of the states.
fn is_sampled(rng: &mut Rng, odds: u64) -> bool {
    test_tier::is_long() || rng.below(odds) == 0
}

#[test]
fn verdicts_are_worded_for_students() {
    let figure_7 =
        synod_catalog::find("raft").unwrap().system.spec().given_state.unwrap().examples[0].1;
    let figure_7 = format!("logs = {figure_7:?}");
    let cases = [
        ("raft", figure_7.as_str()),
        ("raft", "logs = '1 2 4, 1 2, 1 2, 1, 1 3'"),
        ("raft", "logs = '1 2, 1 2, 1 2, 1, 1 3'"),
        ("raft", "logs = '1 2, 1 2, 1 2, 1, 1 3', term = 3"),
        ("raft", "logs = '1, 1, 2, 3, 5 5, 5 6, 5 6'"),
        ("raft", "logs = '3 9 9'"),
        ("raft", "logs = '-, -'"),
        ("raft", "logs = ['1', '2', '3']"),
        ("raft", "logs = '1 1, 2, 1 3'"),
        ("raft", "logs = '1 1 1, 2, 1 1 3, 1 4, -'"),
        ("raft", "logs = '-, 1, 1 3 3, 2, 2, 4 4, 5', term = 6"),
        ("raft", "logs = '1, 1, 2, 3 3, 3 4'"),
        ("raft", "logs = ['1', '1', '2', '2', '3'], term = 4"),
        ("raft", "logs = '1 2 3, 1 3 3'"),
        ("raft", "logs = '1, 1, 2, 2, 3, 5 5, 5 6'"),
        ("raft", "logs = ['1', '2', '3'], spare = 1"),
        ("raft", "logs = '1 2 3, 1 3 3', bug = 'half-quorum'"),
        ("paxos", "accepted = ['1 x', '2 x', '3 y']"),
        ("paxos", "accepted = '1.1 x, 2.1 x, 3.1 y'"),
        ("paxos", "accepted = '3.1 x, 3.1 x, 4.5 x, 4.5 x, 4.5 x'"),
        ("paxos", "accepted = '1.1 x, 2.3 y, 2.1 x'"),
        ("paxos", "accepted = '1.1 x, 2.1 y, -', phase2-quorum = 1"),
        ("paxos", "accepted = ['4 red', '6 green', '9 blue']"),
        ("paxos", "accepted = '1.1 x, 1.2 x, 1.3 y'"),
        ("paxos", "accepted = '1.1 x, 2.1 y, -', phase1-quorum = 3"),
        ("paxos", "accepted = ['1 x', '2 y', '2 y', '3 z', '4 x']"),
        ("paxos", "accepted = '1.1 x, 1.1 x, 2.1 y'"),
        ("paxos", "accepted = '1.3 x, 2.1 x, 2.2 y'"),
        ("paxos", "accepted = '1.7 x, 2.1 x, 2.2 y'"),
    ];
    let mut lines = Vec::new();
    for (system, settings) in cases {
        let given = synod_catalog::find(system).unwrap().system.spec().given_state.unwrap();
        let found = verdict(system, settings);
        lines.push(format!("{settings}\n{} {}", found.headline(given), found.detail()));
        if let Verdict::Possible { scenario, .. } = found {
            replay(&scenario);
            let stops = scenario.script.iter().filter(|action| action.scripted_stop);
            lines.extend(stops.skip(1).map(|action| format!("- {}", action.caption)));
            // The last stop is the same in every history.
            lines.pop();
        }
        lines.push(String::new());
    }
    expect_file!["reach/verdicts.txt"].assert_eq(&lines.join("\n"));
}

#[test]
fn history_overwrites_a_lost_entry_with_a_part_of_a_log() {
    let rows =
        "2 2 9 9, 2 2 9 9, 2 3 3, 2 2 4 5 5, 2 3 3, 2 2 4, 2 2, 2 2 4 8, 2 2 4 7".split(", ");
    assert_possible("raft", "logs", &rows.map(str::to_owned).collect::<Vec<_>>(), "");
}

fn assert_raft_agrees(set: &exhaustive::Raft, counts: (usize, usize)) {
    let rows = |state: &[exhaustive::Log]| -> Vec<String> {
        state.iter().map(|log| row(format!("{log:x}").trim_start_matches('0').chars())).collect()
    };
    let first_terms = set.first_terms();
    let mut states = set.states();
    let system = synod_catalog::find("raft").unwrap().system;
    states.retain(|state| {
        let setting = run_format::Setting { key: "logs".to_owned(), value: rows(state).join(", ") };
        system_api::Config::read(
            system,
            &SavedRun { config: vec![setting], ..SavedRun::new("raft") },
        )
        .is_ok()
    });
    assert_eq!((states.len(), first_terms.len()), counts);

    let mut rng = Rng::new(1);
    for state in states.iter().filter(|_| is_sampled(&mut rng, 25)) {
        let rows = rows(state);
        let mut impossible = format!("logs = {rows:?}");
        if let Some(&term) = first_terms.get(state) {
            let ended = assert_possible("raft", "logs", &rows, "");
            assert_eq!(highest_term(&ended), u64::from(term), "{rows:?}");
            if state.iter().all(|log| log % 16 < term.into()) && 1 < term {
                impossible = format!("{impossible}, term = {}", term - 1);
            } else {
                continue;
            }
        }
        assert!(matches!(verdict("raft", &impossible), Verdict::Impossible(_)), "{impossible}");
    }
}

#[test]
#[ignore = "slow: searches all histories"]
fn three_servers_agree_with_an_exhaustive_search() {
    assert_raft_agrees(&exhaustive::Raft { servers: 3, entries: 3, terms: 4 }, (2_654, 1_983));
}

#[test]
#[ignore = "slow: searches all histories"]
fn five_servers_agree_with_an_exhaustive_search() {
    assert_raft_agrees(&exhaustive::Raft { servers: 5, entries: 2, terms: 4 }, (3_876, 3_558));
}

#[test]
#[ignore = "slow: searches all histories"]
fn acceptors_agree_with_an_exhaustive_search() {
    let mut rng = Rng::new(1);
    // The search itself takes long, so the default tier samples only the states of three ballots.
    let five = test_tier::pick((5, 3, (126, 107)), (5, 4, (416, 344)));
    for (acceptors, ballots, counts) in [(3, 3, (33, 29)), five] {
        let set = exhaustive::Paxos { acceptors, ballots };
        let (states, reachable) = (set.states(), set.reachable());
        assert_eq!((states.len(), states.intersection(&reachable).count()), counts);
        for state in states.iter().filter(|_| acceptors == 3 || is_sampled(&mut rng, 3)) {
            let row = |&(ballot, value): &exhaustive::Accepted| match ballot {
                0 => "-".to_owned(),
                _ => format!("{ballot}.1 v{value}"),
            };
            let rows: Vec<String> = state.iter().map(row).collect();
            if reachable.contains(state) {
                assert_possible("paxos", "accepted", &rows, "");
            } else {
                let found = verdict("paxos", &format!("accepted = {rows:?}"));
                assert!(matches!(found, Verdict::Impossible(_)), "{rows:?}: {found:?}");
            }
        }
    }
}

/// The logs in memory, where a leader has entries that a power loss can still take from it.
fn logs_in_memory(run: &Run<Cluster>) -> Vec<String> {
    let mut rows = rows_on_disk(run);
    for (server, text) in (0..).zip(&mut rows) {
        if let Some(node) = run.world().process(NodeId(server)) {
            let log = node.get::<kv_server::Node>().server().unwrap().raft().log();
            *text = row(log.range(1, log.len()).iter().map(|entry| entry.term.0));
        }
    }
    rows
}

#[test]
#[ignore = "slow: plays many seeds"]
fn states_of_real_runs_can_occur() {
    for (system, key, busy) in SYSTEMS {
        let mut states = BTreeSet::new();
        for seed in 0..test_tier::pick(40, 2_000) {
            let mut run = saved(system, &format!("servers = {}, {busy}", 3 + seed % 4), &[]);
            run.seed = seed;
            run.network.loss_permille = 300;
            play_with_faults(&run, |run| {
                if system == "raft" {
                    states.insert((logs_in_memory(run), highest_term(run).max(1)));
                } else {
                    states.insert((rows_on_disk(run), 0));
                }
            });
        }
        states.retain(|(rows, term)| rows.join(", ").len() <= 200 && *term <= 99);
        let diverged =
            states.iter().filter(|(rows, _)| BTreeSet::from_iter(rows).len() > 2).count();
        assert!(diverged > 20, "{system}: only {diverged} states have three different rows");
        for (rows, term) in states {
            if system == "raft" {
                let ended = assert_possible(system, key, &rows, &format!(", term = {term}"));
                assert!(highest_term(&ended) <= term, "{rows:?}");
            } else {
                assert_possible(system, key, &rows, "");
            }
        }
    }
}

/// The logs after random terms in which few entries arrive, so that they fork far more often than in
/// the simulator. A leader may lose its own entries, and an election may be rigged.
fn forked_logs(rng: &mut Rng, terms: u64, rigged_permille: u64) -> Vec<String> {
    let mut logs = vec![Vec::new(); rng.choose([5, 7, 9, 9])];
    let order = |log: &Vec<u64>| (log.last().copied(), log.len());
    let below = |rng: &mut Rng, count: usize| usize::try_from(rng.below(count as u64)).unwrap();
    for term in 1..=terms {
        let is_rigged = rng.permille(rigged_permille);
        let can_win = |leader: &usize| {
            let voters = logs.iter().filter(|log| order(log) <= order(&logs[*leader]));
            is_rigged || logs.len() < 2 * voters.count()
        };
        let mut winners: Vec<usize> = (0..logs.len()).filter(can_win).collect();
        winners.sort_by_key(|server| order(&logs[*server]));
        // The least up to date winner overwrites the most.
        let leader = winners[below(rng, winners.len()).min(below(rng, winners.len()))];
        let mut sent = logs[leader].clone();
        sent.extend(vec![term; below(rng, 3)]);
        sent.truncate(10);
        let spread = rng.choose([0, 100, 200, 500]);
        for (server, log) in logs.iter_mut().enumerate() {
            let is_leader = server == leader;
            let is_whole = rng.permille(if is_leader { 900 } else { 500 });
            let prefix = if is_whole { &sent[..] } else { &sent[..below(rng, sent.len() + 1)] };
            if (is_leader || rng.permille(spread)) && !log.starts_with(prefix) {
                *log = prefix.to_vec();
            }
        }
    }
    logs.into_iter().map(row).collect()
}

#[test]
#[ignore = "slow: plays many seeds"]
fn forked_logs_of_large_clusters_can_occur() {
    for seed in 0..test_tier::pick(100, 20_000) {
        let terms = 5 + seed % 5;
        let rows = forked_logs(&mut Rng::new(seed), terms, 0);
        assert_possible("raft", "logs", &rows, &format!(", term = {terms}"));
    }
}

#[test]
#[ignore = "slow: plays many seeds"]
fn nine_servers_with_nine_terms_get_a_verdict() {
    let seeds = test_tier::pick(100, 20_000);
    let mut impossible = 0;
    for seed in 0..seeds {
        let settings = format!("logs = {:?}", forked_logs(&mut Rng::new(seed), 9, 700));
        assert!(config(&saved("raft", &settings, &[])).is_ok(), "{settings}");
        match verdict("raft", &settings) {
            Verdict::Possible { .. } => {}
            Verdict::Impossible(_) => impossible += 1,
            Verdict::Unknown(reason) => panic!("{settings}: {reason}"),
        }
    }
    assert!(seeds / 50 < impossible, "only {impossible} states are impossible");
}
