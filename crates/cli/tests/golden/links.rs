//! Links of earlier builds still open, and reach their recorded digests.
//!
//! A model's `tests/golden/links.txt` has a line for each run: a name, the final digest, and the
//! link. Lines are only ever added, from the output of `synod link` and `synod run`. For Raft and
//! ZooKeeper they cover every fault, every setting and every choice of a setting.

use std::collections::BTreeSet;

use run_format::{SavedRun, link};
use view_model::{SettingForm, SettingKind};

use crate::common::{open, read_file, synod};
use crate::compatibility::corrections::current_digest;

pub(crate) struct Golden {
    pub(crate) name: String,
    pub(crate) digest: String,
    pub(crate) link: String,
}

/// The recorded runs of a system.
pub(crate) fn golden(system: &str) -> Vec<Golden> {
    let path = format!("crates/systems/{system}/model/tests/golden/links.txt");
    let text = read_file(&path, "add a line “NAME DIGEST LINK” from the output of `synod run`");
    let parse = |line: &str| {
        let mut parts = line.split(' ');
        let mut next = || parts.next().expect("a name, a digest and a link").to_owned();
        Golden { name: next(), digest: next(), link: next() }
    };
    text.lines().map(parse).collect()
}

/// The recorded runs of all systems.
pub(crate) fn all() -> Vec<Golden> {
    catalog::SYSTEMS.iter().flat_map(|entry| golden(entry.name)).collect()
}

/// The digest at the end of a run. A violated invariant does not stop the run.
fn digest_at_end(link: &str) -> String {
    let output = synod(&["run", link], "");
    let digest = output.stdout.lines().find_map(|line| line.strip_prefix("Digest "));
    digest.unwrap_or_else(|| panic!("a golden link opens: {}", output.stderr)).to_owned()
}

#[test]
#[ignore = "slow: plays every recorded run"]
fn links_keep_their_digests() {
    let difference = |Golden { name, digest, link }| {
        let (expected, actual) = (current_digest(&digest), digest_at_end(&link));
        (expected != actual).then(|| format!("{name}: expected {expected}, got {actual}"))
    };
    let differences: Vec<String> = all().into_iter().filter_map(difference).collect();
    assert!(differences.is_empty(), "\n{}\n", differences.join("\n"));
}

#[test]
fn names_are_unique() {
    let names: BTreeSet<String> = all().into_iter().map(|golden| golden.name).collect();
    assert_eq!(names.len(), all().len());
}

/// The verbs of the faults that all systems share.
const FAULTS: &str = "crash power wipe return restart pause resume timeout sync \
    partition isolate bridge ring cut flap clog unclog heal reconnect \
    slow speed delay loss lose duplicate fsync cpu skew jump drift \
    drop replay swap hold release deliver";

/// The client commands and other verbs that only one system has.
const SYSTEM_VERBS: [(&str, &str); 2] = [
    ("raft", "put get delete cas append member transfer force-new-cluster"),
    (
        "zookeeper",
        "create get ls stat set delete deleteall getEphemerals addWatch removewatches multi \
         sync close connect renew elect herd lock read-lock write-lock take await join release",
    ),
];

#[test]
fn links_cover_faults_and_settings() {
    for (system, system_verbs) in SYSTEM_VERBS {
        let runs: Vec<SavedRun> =
            golden(system).iter().map(|golden| link::decode(&golden.link).unwrap()).collect();
        let commands = runs.iter().flat_map(|run| {
            let script = run.script.iter().map(|action| &action.statement);
            script.chain(run.interventions.iter().map(|intervention| &intervention.command))
        });
        let verbs: BTreeSet<&str> = commands.filter_map(|command| verb(command)).collect();
        for word in FAULTS.split_whitespace().chain(system_verbs.split_whitespace()) {
            assert!(verbs.contains(word), "{system}: no golden link has “{word}”");
        }
        let recorded_settings: Vec<SettingForm> =
            runs.iter().flat_map(|run| open(run).setup().settings()).collect();
        for setting in open(&SavedRun::new(system)).setup().settings() {
            let mut values =
                recorded_settings.iter().filter(|it| it.key == setting.key).map(|it| &it.value);
            if let SettingKind::Choice(choices) = &setting.kind {
                for (value, _) in choices {
                    let is_covered = values.clone().any(|it| it == value);
                    assert!(is_covered, "{system}: no golden link has {} = “{value}”", setting.key);
                }
            }
            let differs = values.any(|value| *value != setting.value);
            assert!(differs, "{system}: every golden link has the default {}", setting.key);
        }
    }
}

/// The verb of an action: the first word, or the second in a command to a client.
fn verb(command: &str) -> Option<&str> {
    let (first, rest) = command.split_once(' ').unwrap_or((command, ""));
    let is_client = first.len() == 2 && first.starts_with('c');
    if is_client { rest.split(' ').next() } else { Some(first) }
}
