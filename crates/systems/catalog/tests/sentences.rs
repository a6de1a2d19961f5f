//! The sentence templates of every system are valid.

use synod_catalog::SYSTEMS;

use crate::harness::{Sim, scenario};

/// The fields of a note are known only at run time, so the scenarios supply notes.
#[test]
fn templates_are_valid_and_filled() {
    for system in SYSTEMS {
        assert_eq!(system.sentences.errors(system.bugs), [""; 0], "{}", system.name);
        for slug in system.scenarios.iter().map(|it| it.slug) {
            for line in Sim::played(&scenario(slug)).0.event_log(10_000).lines {
                let text = format!("{} {}", line.text, line.rule);
                assert!(!text.contains(['{', '}']), "{slug}: {text}");
            }
        }
    }
}
