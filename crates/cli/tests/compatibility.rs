//! Every scenario, comparison and deck of a release plays as it did in that release, unless it is
//! listed in [`corrections`].
//!
//! Each file in `compatibility` was written by the `synod` of the release that it is named after.
//! A line has a scenario's `name`, its `file` (`synod scenarios NAME`), its `link` (`synod link`),
//! and the exit `status` and `digests` of `synod run`. A comparison has two digests, and a deck has
//! one for each slide. The decks are copies with another title, so that their links hold the whole
//! deck. `c90ad958-columns.jsonl` has the CSV `header` of the metrics of each deployment. Nothing
//! rewrites these files: if a test here fails, fix the code.

pub(crate) mod corrections;
mod pause_points;

use serde_json::{Value, json};

use self::corrections::{CORRECTIONS, REWRITTEN, current_digest};
use crate::common::synod;

const C6335CA: &str = include_str!("compatibility/c6335ca.jsonl");
const C90AD958: &str = include_str!("compatibility/c90ad958.jsonl");
const C90AD958_DECKS: &str = include_str!("compatibility/c90ad958-decks.jsonl");

fn fixtures(file: &str) -> impl Iterator<Item = Value> {
    file.lines().map(|line| serde_json::from_str(line).unwrap())
}

fn scenarios() -> impl Iterator<Item = Value> {
    fixtures(C6335CA).chain(fixtures(C90AD958))
}

fn text<'a>(fixture: &'a Value, field: &str) -> &'a str {
    fixture[field].as_str().unwrap()
}

/// The exit status and the digests of a fixture, after corrections.
fn expected(fixture: &Value) -> Value {
    let digests = fixture["digests"].as_array().unwrap().iter();
    let digests: Vec<_> = digests.map(|digest| digest.as_str().map(current_digest)).collect();
    json!([fixture["status"], digests])
}

/// The exit status and the digests of a run or a comparison.
fn play(source: &str) -> Value {
    let run = synod(&["run", "-"], source);
    let digests: Vec<_> =
        run.stdout.lines().filter_map(|line| line.strip_prefix("Digest ")).collect();
    json!([run.status, digests])
}

/// The exit status of a deck, and the digest of each slide.
fn play_deck(source: &str) -> Value {
    let run = synod(&["run", "-", "--json"], source);
    let report = run.json();
    let digests: Vec<_> =
        report["slides"].as_array().unwrap().iter().map(|slide| &slide["digest"]).collect();
    json!([run.status, digests])
}

/// Compares the expected and the actual result of each fixture, and reports all differences.
fn assert_equal_results(
    fixtures: impl Iterator<Item = Value>,
    results: impl Fn(&Value) -> [Value; 2],
) {
    let difference = |fixture: Value| {
        let [expected, actual] = results(&fixture);
        (expected != actual)
            .then(|| format!("{}: expected {expected}, got {actual}", fixture["name"]))
    };
    let differences: Vec<String> = fixtures.filter_map(difference).collect();
    assert!(differences.is_empty(), "\n{}\n", differences.join("\n"));
}

#[test]
fn released_links_keep_their_digests() {
    assert_equal_results(scenarios(), |it| [expected(it), play(text(it, "link"))]);
}

#[test]
fn released_files_keep_their_digests() {
    assert_equal_results(scenarios(), |it| [expected(it), play(text(it, "file"))]);
}

#[test]
fn scenarios_keep_names_and_digests() {
    assert_equal_results(scenarios(), |fixture| {
        let name = text(fixture, "name");
        let rewritten = REWRITTEN.iter().find(|it| it.name == name);
        let expected =
            rewritten.map_or(expected(fixture), |it| json!([fixture["status"], it.digests]));
        [expected, play(&synod(&["scenarios", name], "").stdout)]
    });
}

#[test]
fn released_decks_keep_their_digests() {
    assert_equal_results(fixtures(C90AD958_DECKS), |it| {
        [expected(it), play_deck(text(it, "link"))]
    });
}

#[test]
fn released_deck_links_match_files() {
    assert_equal_results(fixtures(C90AD958_DECKS), |fixture| {
        ["link", "file"]
            .map(|field| json!(synod(&["show", "-"], text(fixture, field)).assert_status(0).stdout))
    });
}

#[test]
fn digest_corrections_refer_to_released_runs() {
    let is_released = |digest: &str| {
        [C6335CA, C90AD958, C90AD958_DECKS].iter().any(|file| file.contains(digest))
            || crate::golden::links::all().iter().any(|golden| golden.digest == digest)
    };
    for correction in CORRECTIONS {
        for (released, current) in correction.digests {
            assert!(is_released(released), "{released}: {}", correction.reason);
            assert_ne!(released, current, "{}", correction.reason);
        }
    }
    for rewritten in REWRITTEN {
        let fixture = scenarios().find(|it| it["name"] == rewritten.name).unwrap();
        assert_ne!(expected(&fixture)[1], json!(rewritten.digests), "{}", rewritten.reason);
    }
}

/// Guards against a search and replace that changes the code and the fixtures alike.
#[test]
fn fixtures_are_unmodified() {
    let summary = |file: &str| {
        let lines: Vec<&str> = file.lines().collect();
        (lines.len(), crc32fast::hash(lines.concat().as_bytes()))
    };
    assert_eq!(
        [C6335CA, C90AD958, C90AD958_DECKS].map(summary),
        [(112, 0x390a_a557), (221, 0x9e5f_2ca4), (9, 0x426d_1955)]
    );
}

#[test]
fn reports_changed_link() {
    let deck = text(&fixtures(C90AD958_DECKS).next().unwrap(), "file").to_owned();
    for (source, changed) in [("system = 'etcd'".to_owned(), "this run"), (deck, "slide 3")] {
        let link = synod(&["link", "-"], &source).stdout;
        let (body, digests) = link.split_once("&digest=").unwrap();
        let other_digit = u8::from(digests.starts_with('0'));
        let outdated = format!("{body}&digest={other_digit}{}", &digests[1..]);
        let sentence = format!("A correction since the link was made has changed {changed}");
        for (link, expected) in [(&link, None), (&outdated, Some(&sentence))] {
            let run = synod(&["run", link.trim(), "--json"], "");
            assert_eq!((run.status, &run.json()["diverges"]), (0, &json!(expected)));
            assert_eq!(run.stderr.contains(&sentence), expected.is_some(), "{}", run.stderr);
        }
    }
}

#[test]
fn csv_keeps_released_column_order() {
    for fixture in fixtures(include_str!("compatibility/c90ad958-columns.jsonl")) {
        let csv = synod(&["run", "-", "--metrics", "-"], text(&fixture, "file")).stdout;
        assert!(csv.starts_with(text(&fixture, "header")), "{fixture}: {:?}", csv.lines().next());
    }
}
