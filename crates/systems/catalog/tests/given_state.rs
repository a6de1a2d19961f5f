//! Runs that start from given logs or acceptors.

mod notations;
mod properties;
mod reach;

use protocol::{Micros, NodeId};
use run_format::SavedRun;
use sim::Event;
use system_api::{Cluster, Config, Node, Prediction, SettingError};
use verify::{Run, Script};

use crate::harness::{MS, Sim, scripted, trace};

const FIVE_LOGS: &str = "1 1 2 2 2 2 4, 1 1 1 3, 1 1 2 2 2, 1, 1 1 2 2 2 2";

/// A run with the settings of an inline table, and commands at times in milliseconds.
pub(crate) fn saved(system: &str, settings: &str, commands: &[(u64, &str)]) -> SavedRun {
    scripted(&format!("system = '{system}'\nconfig = {{ {settings} }}"), commands)
}

fn config(run: &SavedRun) -> Result<Config, SettingError> {
    Config::read(synod_catalog::find(&run.system).unwrap().system, run)
}

pub(crate) fn open(saved: &SavedRun) -> (Run<Cluster>, Script<Cluster>) {
    Run::open(synod_catalog::find(&saved.system).unwrap().system, saved).unwrap()
}

/// The run at this time, and all its events.
pub(crate) fn play(saved: &SavedRun, until_ms: u64) -> (Run<Cluster>, Vec<Event<Node>>) {
    let (mut run, script) = open(saved);
    let mut events = Vec::new();
    while run.advance(&script, Micros(until_ms * MS), &mut events).is_some() {}
    if run.world().config().settings.bug().is_none() {
        assert_eq!(run.violations(), []);
    }
    (run, events)
}

/// What each server has on disk, as a row of its system's setting.
fn rows_on_disk(run: &Run<Cluster>) -> Vec<String> {
    let config = run.world().config();
    let row = |server: NodeId| {
        let disk = &run.world().host(server).unwrap().disk;
        let words: Vec<String> = if config.system.spec().name == "raft" {
            let log = disk.get::<kv_server::Disk>().log;
            log.range(1, log.len()).iter().map(|entry| entry.term.0.to_string()).collect()
        } else {
            let accepted = disk.get::<paxos::Disk>().acceptor.accepted();
            accepted.iter().map(|held| format!("{} {}", held.ballot, held.value)).collect()
        };
        if words.is_empty() { "-".to_owned() } else { words.join(" ") }
    };
    config.roster.voters().map(row).collect()
}

#[test]
fn figure_7_is_predicted_and_repaired() {
    let (_, rows) =
        synod_catalog::find("raft").unwrap().system.spec().given_state.unwrap().examples[0];
    let run =
        saved("raft", &format!("clients = 0, logs = {rows:?}"), &[(0, "timeout s1 election")]);
    let config = config(&run).unwrap();
    let prediction = Prediction::of(&config).unwrap();
    assert_eq!(prediction.summary(&config.roster), "s1, s2, s4 and s5 can win the next election.");
    let Prediction::Election(candidacies) = prediction else { panic!("Raft has elections") };
    assert_eq!(config.roster.ids(candidacies[1].voters), ["s2", "s3", "s6", "s7"]);
    assert_eq!(rows_on_disk(&play(&run, 500).0), ["1 1 1 4 4 5 5 6 6 6 8"; 7]);
}

#[test]
fn entry_on_a_majority_is_overwritten_with_any_seed() {
    let run =
        saved("raft", &format!("clients = 0, logs = '{FIVE_LOGS}'"), &[(0, "timeout s2 election")]);
    for seed in 0..test_tier::pick(20, 1_000) {
        let (ended, _) = play(&SavedRun { seed, ..run.clone() }, 500);
        assert_eq!(rows_on_disk(&ended), ["1 1 1 3 5"; 5], "seed {seed}");
    }
}

#[test]
fn term_is_given_and_spares_start_empty() {
    let run = saved(
        "raft",
        "clients = 0, logs = '1, -', term = 6, spare = 1",
        &[(0, "timeout s1 election")],
    );
    assert_eq!(rows_on_disk(&play(&run, 500).0), ["1 7", "1 7", "-"]);
}

#[test]
fn one_acceptance_leaves_both_values_possible() {
    let config = config(&saved("paxos", "accepted = ['-', '-', '1.1 x']", &[])).unwrap();
    assert_eq!(
        Prediction::of(&config).unwrap().summary(&config.roster),
        "The next proposer proposes its own value or x, depending on which quorum promises."
    );
}

#[test]
fn refusals_name_the_rule_and_the_place() {
    #[rustfmt::skip]
    let cases = [
        ("raft", "logs = '1 1 3 3 2 2'", "s1 has term 2 at index 5, after term 3 (terms never fall)"),
        ("raft", "logs = '1 1 2 2 3, 1 1 3 3 3 5'", "s1 and s2 both have term 3 at index 5, but differ at index 3 (Log Matching)"),
        ("raft", "logs = '1 2, 1 1 2'", "s1 and s2 begin term 2 at index 2 and at index 3"),
        ("raft", "logs = ['1', '0']", "s2 has “0” at index 1"),
        ("raft", "logs = '1112'", "put spaces"),
        ("raft", "logs = '1 3', term = 2", "enter at least 3"),
        ("raft", "logs = ['1', '1'], servers = 5", "“logs” lists 2"),
        ("paxos", "accepted = '1.1 x, 1.1 y, -'", "s2 has y in ballot 1.1, but s1 accepted x"),
        ("paxos", "accepted = '2.1 y, 1.1 x, 1.1 x'", "s1 has y in ballot 2.1, but s2 and s3 accepted x"),
        ("paxos", "accepted = '1.1 x, 2.1 y, -', phase1-quorum = 3, phase2-quorum = 1", "once a quorum has chosen"),
        ("paxos", "accepted = '0.1 x'", "the ballot “0.1”"),
        ("paxos", "accepted = '1.10 x'", "the ballot “1.10”"),
        ("paxos", "accepted = '-, -, -, -, -, -, -, -'", "at most 7"),
    ];
    for (system, settings, cause) in cases {
        let reason = config(&saved(system, settings, &[])).unwrap_err().reason;
        assert!(reason.contains(cause), "{settings}: {reason}");
    }
}

#[test]
fn surprising_states_break_no_rule() {
    play(&saved("raft", "logs = '1 1 1 1 1 1, 1 1 3 3 3 5'", &[]), 1_000);
    // The acceptance of y in 2.2, which justified 4.2, is overwritten.
    play(&saved("paxos", "accepted = '1.1 x, 4.2 y, 3.1 x'", &[]), 1_000);
}

#[test]
fn prepare_starts_a_ballot_only_once() {
    let script = [
        "s2 prepare 3.2",
        "s2 prepare 3.2",
        "crash s2",
        "restart s2",
        "s2 prepare 2.2",
        "s2 prepare",
    ];
    let commands: Vec<(u64, &str)> = (1..).map(|number| 5 * number).zip(script).collect();
    let (run, events) = play(&saved("paxos", "think = 'off'", &commands), 40);
    let started = system_api::notes(&events).filter_map(|(_, note)| {
        if let paxos::Note::Prepared { ballot, .. } = note {
            Some(ballot.to_string())
        } else {
            None
        }
    });
    assert_eq!(started.collect::<Vec<_>>(), ["3.2", "4.2"]);
    let refused: Vec<_> =
        run.ignored().iter().map(|ignored| (ignored.action, ignored.reason.is_some())).collect();
    assert_eq!(refused, [(Some(1), true), (Some(4), true)]);
    for (command, advice) in [("s2 prepare 3.1", "enter 3.2"), ("s2 prepare 0.2", "from 1 to 9999")]
    {
        let error = <Cluster as verify::SystemUnderTest>::choice(run.world(), command).unwrap_err();
        assert!(error.into_reason().contains(advice), "{command}");
    }
}

#[test]
fn given_acceptor_starts_before_it_restarts() {
    let faults = [(1, "s1 prepare"), (10, "crash s1"), (20, "restart s1")];
    let run = saved("paxos", "accepted = ['2.1 x'], think = 'off'", &faults);
    let mut sim = Sim::open(&run);
    sim.run_for(30 * MS);
    let times = |lines: Vec<(u64, String)>| lines.iter().map(|(ms, _)| *ms).collect::<Vec<_>>();
    assert_eq!(times(sim.grep_log("restarts, having promised")), [20]);
    let has_restart = |until_ms| {
        trace(&run, until_ms * MS).iter().any(|line| line.to_string().contains("\"restarted\""))
    };
    assert_eq!([5, 30].map(has_restart), [false, true]);
}
