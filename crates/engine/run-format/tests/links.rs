//! Links are short, corruption is detected, and old links keep working.
//! For that, words are only ever appended to the dictionary that compresses them.

use std::fs;
use std::path::Path;

use synod_run_format::{Action, LinkError, SavedRun, Trigger, file, link};

use crate::runs::{Rng, scenario, teaching_fields};

/// The full URL, with an origin of 30 characters.
fn address(run: &SavedRun) -> String {
    let origin = "https://raft.synod.example.org";
    assert_eq!(origin.len(), 30);
    format!("{origin}/#{}", link::encode(run))
}

#[test]
fn typical_links_are_short() {
    for (count, limit) in [(0, 120), (10, 300), (50, 700)] {
        let run = scenario(count);
        let address = address(&run);
        assert!(address.len() <= limit, "{count} actions take {}", address.len());
        assert_eq!(link::decode(&address), Ok(run));
    }
}

fn random_command(rng: &mut Rng) -> String {
    let (node, other) = (1 + rng.below(9), 1 + rng.below(9));
    let (number, longer) = (rng.below(100), 100 + rng.below(900));
    match rng.below(8) {
        0 => format!("crash s{node}"),
        1 => format!("restart s{node}"),
        2 => format!("put x {longer} from c{node} to s{other}"),
        3 => format!("cut s{node} > s{other}"),
        4 => format!("delay s{node} uniform {number}ms {longer}ms"),
        5 => format!("drop s{node}→s{other}#{longer}"),
        6 => "isolate leader".to_owned(),
        _ => format!("timeout s{node} election"),
    }
}

#[test]
fn varied_actions_stay_short() {
    let mut rng = Rng(41);
    let mut run = scenario(0);
    let mut at_us = 0;
    for _ in 0..50 {
        at_us += 1_000 * (rng.next() % 2_000);
        run.script.push(Action::new(Trigger::At(at_us), &random_command(&mut rng), ""));
    }
    let address = address(&run);
    assert!(address.len() <= 700, "{}", address.len());
}

#[test]
fn detects_every_truncation() {
    for run in [SavedRun::new("raft"), scenario(10), scenario(50), teaching_fields(10)] {
        let link = format!("#{}", link::encode(&run));
        for end in 0..link.len() {
            match link::decode(&link[..end]) {
                Err(LinkError::Empty) => assert!(end <= 1),
                Err(LinkError::Truncated { received, expected }) => {
                    assert!(received <= end && expected.is_none_or(|expected| received < expected));
                }
                other => panic!("truncated at {end}: {other:?}"),
            }
        }
    }
}

#[test]
fn rejects_every_changed_character() {
    for link in [scenario(10), teaching_fields(3)].map(|run| link::encode(&run)) {
        for index in 0..link.len() {
            for c in "Aa0_-.=&#?/~ é\u{0}25".chars() {
                let changed = format!("{}{c}{}", &link[..index], &link[index + 1..]);
                let decoded = link::decode(&changed);
                assert!(changed == link || decoded.is_err(), "{c:?} at {index}: {decoded:?}");
            }
        }
    }
}

#[test]
fn golden_links_match_their_files() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/links");
    let mut count = 0;
    for entry in fs::read_dir(folder).expect("the folder is in the repository") {
        let path = entry.expect("the folder is readable").path();
        if path.extension().is_none_or(|extension| extension != "txt") {
            continue;
        }
        let text = fs::read_to_string(&path).expect("the fixture is UTF-8");
        let (link, expected) = text.split_once('\n').expect("a link, then a file");
        let expected = file::read(expected);
        assert!(expected.is_ok(), "{}: {expected:?}", path.display());
        assert_eq!(link::decode(link).ok(), expected.ok(), "{}", path.display());
        count += 1;
    }
    assert!(5 <= count, "golden links are never deleted");
}
