//! A slide's `code` names a rule by its title, so a released title stays.
//!
//! A line of the fixture has a `system`, and the `titles` in its rules.

use super::{fixtures, text};

pub(super) const RULES_6B3C1AD5: &str = include_str!("6b3c1ad5-rules.jsonl");

#[test]
fn rules_keep_their_titles() {
    for fixture in fixtures(RULES_6B3C1AD5) {
        let name = text(&fixture, "system");
        let files = catalog::find(name).unwrap().system.spec().rules.0.concat();
        for title in fixture["titles"].as_array().unwrap() {
            let heading = format!("# {}\t", title.as_str().unwrap());
            assert!(files.contains(&heading), "{name}: {title}");
        }
    }
}
