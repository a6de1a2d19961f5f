//! The sentence templates of every system are valid.

use synod_catalog::SYSTEMS;

use crate::harness::{Sim, scenario, share};

/// A template is filled from the fields of a protocol event, which are known only at run time.
#[test]
#[ignore = "slow: goes through the built-in scenarios"]
fn templates_are_valid_and_filled() {
    for entry in SYSTEMS {
        assert_eq!(entry.sentences.errors(entry.bugs), [""; 0], "{}", entry.name);
        assert_eq!(
            entry.system.spec().key_notes.errors(entry.sentences),
            [""; 0],
            "{}",
            entry.name
        );
        // `narration.rs` compares the event log of every scenario with a recording.
        for slug in share(entry, entry.scenarios.iter().map(|it| it.slug), 4) {
            for line in Sim::played(&scenario(slug)).0.event_log(10_000).lines {
                let text = format!("{} {}", line.text, line.rule);
                assert!(!text.contains(['{', '}']), "{slug}: {text}");
            }
        }
    }
}

/// The key notes whose sentence has another subject than their node, by their beginning. Each tells
/// what that node itself does in that step, from the side of what it is done to.
const OTHER_SUBJECTS: &[&str] = &[
    "the lease of {owner} [expires|",
    "the session of {owner} [expires|",
    "the key of {holder} [expires|",
    "by the wrong clock of {self}, the key of {holder} [expires|",
    "as the new leader, {self} ",
    "the watch of {self} ",
    "the code of {self} ",
    "the heartbeats of {self} ",
    "a call of {self} ",
    // The node carries out the request of that client.
    "{holder} [deletes|",
    "{client} [deletes|",
    "{instance} [deregisters|",
    // The condition of the line is read from the state of that other node.
    "{former} still [calls|",
    "{owner} [has|had] restarted",
];

#[test]
fn key_note_claims_only_what_its_node_did() {
    let own_node = synod_catalog::user_node::LISTING.entry().unwrap();
    let systems = SYSTEMS.iter().map(|entry| entry.system).chain([own_node.system]);
    let lines = systems.flat_map(|system| system.spec().key_notes.0).flat_map(|file| file.lines());
    let sentences: Vec<&str> = lines.filter_map(|line| line.split('\t').nth(3)).collect();
    for sentence in sentences.iter().filter(|sentence| !sentence.starts_with("{self} ")) {
        assert!(OTHER_SUBJECTS.iter().any(|start| sentence.starts_with(start)), "{sentence}");
    }
    for start in OTHER_SUBJECTS {
        assert!(sentences.iter().any(|sentence| sentence.starts_with(start)), "unused: {start}");
    }
}
