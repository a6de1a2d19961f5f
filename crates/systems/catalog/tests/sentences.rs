//! The sentence templates of every system are valid.

use synod_catalog::SYSTEMS;

use crate::harness::{Sim, scenario};

/// A template is filled from the fields of a protocol event, which are known only at run time.
#[test]
fn templates_are_valid_and_filled() {
    for entry in SYSTEMS {
        assert_eq!(entry.sentences.errors(entry.bugs), [""; 0], "{}", entry.name);
        assert_eq!(
            entry.system.spec().key_notes.errors(entry.sentences),
            [""; 0],
            "{}",
            entry.name
        );
        for slug in entry.scenarios.iter().map(|it| it.slug) {
            for line in Sim::played(&scenario(slug)).0.event_log(10_000).lines {
                let text = format!("{} {}", line.text, line.rule);
                assert!(!text.contains(['{', '}']), "{slug}: {text}");
            }
        }
    }
}
