//! Links of earlier builds open, and play to the digest that was recorded.
//!
//! `tests/golden/links.txt` of a system has a line for each run: a name, the digest at its end, the
//! link. No line is ever changed or removed. Newer builds add lines, from the output of
//! `synod link` and `synod run`. Together they cover every fault, every setting and every choice of
//! a setting.

use std::collections::BTreeSet;

use lab::{SettingForm, SettingKind};
use saved::{SavedRun, link};

use super::open;
use crate::common::synod;
use crate::compatibility::MEMBERS_ON_DISK;

const RAFT: &str = include_str!("../../../lab-raft/tests/golden/links.txt");
const ZOOKEEPER: &str = include_str!("../../../lab-zookeeper/tests/golden/links.txt");
const PAXOS: &str = include_str!("../../../lab-paxos/tests/golden/links.txt");
const MULTIPAXOS: &str = include_str!("../../../lab-multipaxos/tests/golden/links.txt");
const PBFT: &str = include_str!("../../../lab-pbft/tests/golden/links.txt");

/// Runs that a later build plays differently on purpose, each with the reason.
const EXCEPTIONS: &[(&str, &str)] = &[
    ("run-2", PAUSED),
    ("run-18", PAUSED),
    ("run-22", PAUSED),
    ("flaw-learner-refuses-vote", PRE_VOTE),
    ("flaw-pre-vote-counted", PRE_VOTE),
    ("run-24", ROUND),
    ("flaw-suffix-dropped", ROUND),
    ("multipaxos-new-members", MEMBERS_ON_DISK),
];

/// The build of these links gave a node that resumed or crashed also inputs that were not due yet.
const PAUSED: &str = "what is due at a paused node after it goes on keeps its time";

/// The build of these links refused every pre-vote in the voter's own term.
const PRE_VOTE: &str = "a server that has not voted in its term grants a pre-vote in it";

/// In the build of these links, redirects could lead a client back to a silent server for ever.
const ROUND: &str = "after four timeouts a client prefers the servers that it has not tried";

/// More exceptions would mean a new format.
const EXCEPTIONS_MAX: usize = 8;

/// A run as it was recorded.
pub(crate) struct Golden {
    pub(crate) name: &'static str,
    digest: &'static str,
    pub(crate) link: &'static str,
}

/// The recorded runs of a system.
pub(crate) fn golden(system: &str) -> impl Iterator<Item = Golden> {
    let text = match system {
        "raft" => RAFT,
        "zookeeper" => ZOOKEEPER,
        "paxos" => PAXOS,
        "multipaxos" => MULTIPAXOS,
        _ => PBFT,
    };
    text.lines().map(|line| {
        let mut parts = line.split(' ');
        let mut next = || parts.next().expect("a name, a digest and a link");
        Golden { name: next(), digest: next(), link: next() }
    })
}

/// The digest at the end of a run. A violated invariant does not stop the run.
fn digest_at_end(link: &str) -> String {
    let said = synod(&["run", link], "");
    assert!(said.status < 2, "a golden link opens: {}", said.err);
    said.out.lines().find_map(|line| line.strip_prefix("Digest ")).unwrap().to_owned()
}

fn plays_to_the_same(system: &str) {
    for Golden { name, digest, link } in golden(system) {
        let played = digest_at_end(link);
        match EXCEPTIONS.iter().find(|(known, _)| *known == name) {
            None => assert_eq!(played, digest, "{name} of {system}"),
            Some((_, reason)) => assert_ne!(played, digest, "{name} is no exception: {reason}"),
        }
    }
}

#[test]
fn links_of_raft_play_to_the_same_digest() {
    plays_to_the_same("raft");
}

#[test]
fn links_of_zookeeper_play_to_the_same_digest() {
    plays_to_the_same("zookeeper");
}

#[test]
fn links_of_paxos_play_to_the_same_digest() {
    plays_to_the_same("paxos");
}

#[test]
fn links_of_multipaxos_play_to_the_same_digest() {
    plays_to_the_same("multipaxos");
}

#[test]
fn links_of_pbft_play_to_the_same_digest() {
    plays_to_the_same("pbft");
}

#[test]
fn exceptions_are_few_and_every_name_stands_for_one_link() {
    let names: Vec<&str> = ["raft", "zookeeper", "paxos", "multipaxos", "pbft"]
        .into_iter()
        .flat_map(golden)
        .map(|golden| golden.name)
        .collect();
    assert!(EXCEPTIONS.len() <= EXCEPTIONS_MAX);
    assert!(names.len() > EXCEPTIONS_MAX * 10, "the corpus is there");
    assert_eq!(names.iter().collect::<BTreeSet<_>>().len(), names.len(), "a name stands twice");
    for (name, _) in EXCEPTIONS {
        assert!(names.contains(name), "{name} is no golden link");
    }
}

/// The first words of actions and interventions, except for commands to clients, which are in
/// [`OWN`].
const FAULTS: &str = "crash power wipe return restart pause resume timeout sync \
    partition isolate bridge ring cut flap clog unclog heal \
    slow normal delay loss lose duplicate fsync cpu skew jump drift \
    drop replay swap hold release deliver";

/// Commands to the clients of each system, and other words that only that system has.
const OWN: [(&str, &str); 2] = [
    ("raft", "put get delete cas append member transfer force-new-cluster"),
    (
        "zookeeper",
        "create get ls stat set delete deleteall getEphemerals addWatch removewatches multi \
         sync close connect renew elect herd lock read-lock write-lock take await join release",
    ),
];

#[test]
fn every_fault_setting_and_flaw_stands_in_a_link() {
    for (system, own) in OWN {
        let runs: Vec<SavedRun> =
            golden(system).map(|golden| link::decode(golden.link).unwrap()).collect();
        let acts = runs.iter().flat_map(|run| {
            let script = run.script.iter().map(|action| &action.words);
            script.chain(run.interventions.iter().map(|act| &act.words))
        });
        let verbs: BTreeSet<&str> = acts.filter_map(|words| verb(words)).collect();
        for word in FAULTS.split_whitespace().chain(own.split_whitespace()) {
            assert!(verbs.contains(word), "{system}: no golden link has “{word}”");
        }
        let set: Vec<SettingForm> = runs.iter().flat_map(|run| open(run).settings()).collect();
        for setting in open(&SavedRun::new(system)).settings() {
            let mut values = set.iter().filter(|it| it.key == setting.key).map(|it| &it.value);
            if let SettingKind::Choice(choices) = &setting.kind {
                for (value, _) in choices {
                    let is_there = values.clone().any(|it| it == value);
                    assert!(is_there, "{system}: no golden link has {} = “{value}”", setting.key);
                }
            }
            let differs = values.any(|value| *value != setting.value);
            assert!(differs, "{system}: every golden link has the usual {}", setting.key);
        }
    }
}

/// The verb of an action: the first word, or the second in a command to a client.
fn verb(words: &str) -> Option<&str> {
    let (first, rest) = words.split_once(' ').unwrap_or((words, ""));
    let is_client = first.len() == 2 && first.starts_with('c');
    if is_client { rest.split(' ').next() } else { Some(first) }
}
