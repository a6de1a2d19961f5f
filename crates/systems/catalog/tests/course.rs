//! The questions of the built-in scenarios and decks can be answered, and not guessed.

use run_format::deck::Content;
use run_format::{Action, file};

use crate::harness::course;

/// Longer texts make the caption area or the footer higher, which shrinks the picture.
const ANSWER_CHARS_MAX: usize = 200;
const HINT_CHARS_MAX: usize = 130;
const CHOICES_CHARS_MAX: usize = 120;

/// Every question and task of the scenarios, and of the runs that only a deck has.
fn prompts() -> Vec<Action> {
    let scenarios = synod_catalog::scenarios().map(|it| file::read(it.toml).unwrap());
    let slides =
        course().iter().flat_map(|it| it.deck().slides).filter_map(|it| match it.content {
            Content::Run(runs) => Some(runs.0),
            Content::Card(_) | Content::Scenario(_) => None,
        });
    let actions = scenarios.chain(slides).flat_map(|run| run.script);
    actions.filter(|action| !action.question.is_empty()).collect()
}

fn length(text: &str) -> usize {
    text.chars().count()
}

#[test]
#[ignore = "slow: plays long or many runs"]
fn questions_have_short_answers() {
    for action in prompts() {
        let (question, solution) = (&action.question, &action.solution);
        assert!((1..=ANSWER_CHARS_MAX).contains(&length(&solution.answer)), "{question}");
        if action.is_task() {
            assert!(!solution.hints.is_empty(), "{question}");
            assert!(solution.hints.iter().all(|hint| length(hint) <= HINT_CHARS_MAX), "{question}");
        }
        assert!(length(&solution.choices.concat()) <= CHOICES_CHARS_MAX, "{question}");
    }
}

#[test]
#[ignore = "slow: plays long or many runs"]
fn guessing_by_position_or_length_fails() {
    let mut solutions: Vec<_> = prompts().into_iter().map(|action| action.solution).collect();
    solutions.retain(|solution| !solution.choices.is_empty());
    let limit = solutions.len() * 2 / 5;
    for position in 0..3 {
        let hits = solutions.iter().filter(|it| it.correct == Some(position)).count();
        assert!(hits < limit, "choice {position} is correct {hits} times");
    }
    let longest = solutions.iter().filter(|it| {
        it.choices.iter().map(String::as_str).max_by_key(|it| length(it)) == it.correct_choice()
    });
    assert!(longest.count() < limit);
}

/// A feature by which a student who knows nothing could pick a choice, or rule it out.
type Cue = fn(&str, &[String]) -> bool;

const CUES: [(&str, Cue); 11] = [
    ("first", |choice, all| choice == all[0]),
    ("second", |choice, all| choice == all[1]),
    ("last", |choice, all| choice == all[all.len() - 1]),
    ("longest", |choice, all| all.iter().all(|it| length(it) <= length(choice))),
    ("shortest", |choice, all| all.iter().all(|it| length(choice) <= length(it))),
    ("yes", |choice, _| first_word(choice) == "Yes"),
    ("no", |choice, _| first_word(choice) == "No"),
    ("nothing", |choice, _| {
        ["Nothing", "Never", "None", "Nobody", "Neither"].contains(&first_word(choice))
    }),
    ("begins like another", |choice, all| {
        1 < all.iter().filter(|it| first_word(it) == first_word(choice)).count()
    }),
    ("has a reason", |choice, _| has_reason(choice)),
    ("alone has a reason", |choice, all| all.iter().all(|it| has_reason(it) == (it == choice))),
];

fn first_word(choice: &str) -> &str {
    choice.split([' ', ':', ',']).next().unwrap_or(choice)
}

fn has_reason(choice: &str) -> bool {
    choice.contains(": ")
}

fn count(choices: &[String], matches: impl Fn(&str) -> bool) -> f64 {
    f64::from(u32::try_from(choices.iter().filter(|it| matches(it)).count()).unwrap())
}

/// Each cue marks the correct choice as often as chance would, within two standard deviations.
#[test]
#[ignore = "slow: plays long or many runs"]
fn form_of_choice_tells_nothing() {
    let solutions: Vec<_> = prompts().into_iter().map(|action| action.solution).collect();
    for (name, cue) in CUES {
        let mut excess = 0.0;
        let mut variance = 0.0;
        for solution in &solutions {
            let Some(correct) = solution.correct_choice() else { continue };
            let choices = &solution.choices;
            let chance = count(choices, |it| cue(it, choices)) / count(choices, |_| true);
            excess += f64::from(cue(correct, choices)) - chance;
            variance += chance * (1.0 - chance);
        }
        assert!(
            excess.abs() < 2.0 * variance.sqrt(),
            "“{name}” is correct {excess:+.0} times more often than by chance"
        );
    }
}
