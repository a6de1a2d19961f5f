//! Captions and questions of built-in runs are short, and do not depend on the page layout.

use run_format::{Action, file};
use synod_catalog::scenarios;

use crate::harness::lesson_runs;

const CAPTION_CHARS_MAX: usize = 120;
const QUESTION_CHARS_MAX: usize = 160;
const LAYOUT_WORDS: [&str; 8] =
    ["above", "below", "button", "click", "drawer", "menu", "panel", "tab"];

/// Asserts that one text of every action follows a rule, and lists all that do not.
fn assert_all(text_of: fn(Action) -> String, follows_rule: fn(&str) -> bool) {
    let mut texts = Vec::new();
    for scenario in scenarios() {
        let script = file::read(scenario.toml).expect("a built-in scenario is valid").script;
        texts.extend(script.into_iter().map(|action| (scenario.slug, text_of(action))));
    }
    for run in lesson_runs() {
        texts.extend(run.script.into_iter().map(|action| ("a lesson", text_of(action))));
    }
    texts.retain(|(_, text)| !text.is_empty());
    assert!(!texts.is_empty());
    texts.retain(|(_, text)| !follows_rule(text));
    assert!(texts.is_empty(), "{texts:#?}");
}

fn is_one_sentence(text: &str) -> bool {
    let ends_sentence = |word: &&str| word.trim_end_matches(['”', ')']).ends_with(['.', '?', '!']);
    text.split(' ').skip_while(|word| !ends_sentence(word)).count() == 1
}

fn ignores_layout(text: &str) -> bool {
    let text = text.to_lowercase();
    let mut words = text.split(|ch: char| !ch.is_alphabetic());
    !words.any(|word| LAYOUT_WORDS.contains(&word.trim_end_matches('s')))
}

#[test]
#[ignore = "slow: goes through the built-in scenarios"]
fn captions_are_one_short_sentence() {
    assert_all(
        |action| action.caption,
        |text| is_one_sentence(text) && text.chars().count() <= CAPTION_CHARS_MAX,
    );
}

#[test]
fn questions_are_short() {
    assert_all(|action| action.question, |text| text.chars().count() <= QUESTION_CHARS_MAX);
}

#[test]
#[ignore = "slow: goes through the built-in scenarios"]
fn captions_do_not_mention_layout() {
    assert_all(|action| action.caption, ignores_layout);
    assert_all(|action| action.question, ignores_layout);
}
