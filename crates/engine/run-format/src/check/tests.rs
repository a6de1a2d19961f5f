//! Violates every validation rule once, and checks what cleaning preserves.

use super::Problem::{Empty, OutOfOrder, Spaces, TooLate, Unprintable};
use super::*;
use crate::SavedPosition;

fn run() -> SavedRun {
    let at = |at_us| Intervention { at_us, nth: 0, command: "crash s1".to_owned() };
    let trigger = Trigger::When("leader elected".to_owned());
    let crash = Action::new(trigger, "crash leader", "It crashes.");
    SavedRun {
        config: vec![Setting { key: "servers".to_owned(), value: "5".to_owned() }],
        script: vec![Action { scripted_stop: true, ..crash }],
        questions: vec!["Who wins?".to_owned()],
        expect: Some(Expect::Violates("Election Safety".to_owned())),
        interventions: vec![at(1), at(2)],
        digests: vec![
            RecordedDigest { before: 0, digest: 7 },
            RecordedDigest { before: 1, digest: 8 },
        ],
        position: Some(SavedPosition { at_us: 3, nth: 0, digest: 9 }),
        ..SavedRun::new("raft")
    }
}

/// Asserts that a change turns a valid run into one with this problem in this field.
#[track_caller]
fn rejects(field: RunField, problem: Problem, change: impl FnOnce(&mut SavedRun)) {
    let mut run = run();
    assert_eq!(validate(&run), Ok(()));
    change(&mut run);
    let error = validate(&run).unwrap_err();
    assert_eq!((error.field, error.problem), (field, problem));
}

const fn too_long(max: usize) -> Problem {
    Problem::TooLong { length: max + 1, max }
}

const fn too_many(max: usize) -> Problem {
    Problem::TooMany { count: max + 1, max }
}

#[test]
fn validates_header() {
    rejects(RunField::System, Empty, |run| run.system.clear());
    rejects(RunField::System, Spaces, |run| run.system = "a b".to_owned());
    rejects(RunField::System, Unprintable, |run| run.system = "a\0".to_owned());
    rejects(RunField::About, too_long(200), |run| run.about = "é".repeat(201));
    rejects(RunField::Title, Spaces, |run| run.title = " a".to_owned());
    for hidden in ["\n", "\u{7f}", "\u{9b}", "\u{202e}", "\u{2066}", "\u{feff}", "\u{2028}"] {
        rejects(RunField::Title, Unprintable, |run| run.title = format!("a{hidden}b"));
    }
    rejects(RunField::Until, TooLate, |run| run.until_us = TIME_US_MAX + 1);
    rejects(RunField::Loss, Problem::TooHigh, |run| run.network.loss_permille = 1_001);
    let backwards = Delay::Uniform { min_us: 2, max_us: 1 };
    let problem = Problem::Delay(DelayError::MinAboveMax);
    rejects(RunField::Fsync, problem, |run| run.fsync = backwards);
    rejects(RunField::NetworkDelay, problem, |run| run.network.delay = backwards);
}

#[test]
fn validates_settings() {
    rejects(RunField::SettingKey(0), Empty, |run| run.config[0].key.clear());
    rejects(RunField::SettingKey(0), too_long(40), |run| run.config[0].key = "x".repeat(41));
    rejects(RunField::SettingKey(1), Problem::Duplicate, |run| run.config.extend_from_within(..));
    rejects(RunField::SettingValue(0), Unprintable, |run| {
        run.config[0].value = "a\u{200b}b".into();
    });
    rejects(RunField::Settings, too_many(64), |run| run.config = vec![run.config[0].clone(); 65]);
}

#[test]
fn validates_actions() {
    let (no_condition, late) = (Trigger::When(String::new()), Trigger::At(TIME_US_MAX + 1));
    rejects(RunField::Condition(0), Empty, |run| run.script[0].trigger = no_condition);
    rejects(RunField::ActionTime(0), TooLate, |run| run.script[0].trigger = late);
    rejects(RunField::Action(0), Spaces, |run| run.script[0].statement = "crash  s1".to_owned());
    rejects(RunField::Caption(0), too_long(200), |run| run.script[0].caption = "x".repeat(201));
    rejects(RunField::Action(0), Empty, |run| {
        run.script[0].statement.clear();
        run.script[0].caption.clear();
    });
    rejects(RunField::Script, too_many(1_000), |run| {
        run.script = vec![run.script[0].clone(); 1_001];
    });
}

#[test]
fn validates_teaching_fields() {
    let text = "x".repeat(201);
    rejects(RunField::Question(0), Empty, |run| run.questions[0].clear());
    rejects(RunField::Question(0), too_long(200), |run| run.questions[0].clone_from(&text));
    rejects(RunField::Questions, too_many(5), |run| run.questions = vec!["Who?".to_owned(); 6]);
    rejects(RunField::Source, too_long(200), |run| run.source.clone_from(&text));
    for (name, problem) in [("", Empty), ("a  b", Spaces), (&text[..81], too_long(80))] {
        rejects(RunField::Expect, problem, |run| run.expect = Some(Expect::Violates(name.into())));
    }
    let conflict = Problem::QuestionWithCommand;
    for (statement, question, problem) in
        [("crash s1", "Who?", conflict), ("", &text, too_long(200))]
    {
        rejects(RunField::ActionQuestion(0), problem, |run| {
            run.script[0].statement = statement.to_owned();
            run.script[0].question = question.to_owned();
        });
    }
    let mut run = run();
    run.script[0] = Action { question: "Who?".to_owned(), ..Action::new(Trigger::At(1), "", "") };
    assert_eq!(validate(&run), Ok(()), "a question alone is a valid action");
}

#[test]
fn validates_interventions_and_digests() {
    rejects(RunField::Intervention(1), OutOfOrder, |run| run.interventions[1].at_us = 0);
    rejects(RunField::Intervention(1), Empty, |run| run.interventions[1].command.clear());
    rejects(RunField::Intervention(1), TooLate, |run| run.interventions[1].at_us = u64::MAX);
    rejects(RunField::Interventions, too_many(1_000), |run| {
        run.interventions = vec![run.interventions[0].clone(); 1_001];
    });
    rejects(RunField::RecordedDigest(1), OutOfOrder, |run| run.digests[1].before = 0);
    rejects(RunField::RecordedDigest(1), Problem::NoIntervention, |run| run.digests[1].before = 2);
    rejects(RunField::RecordedDigests, too_many(8), |run| run.digests = vec![run.digests[0]; 9]);
    let late = SavedPosition { at_us: u64::MAX, nth: 0, digest: 0 };
    rejects(RunField::SavedPosition, TooLate, |run| run.position = Some(late));
}

#[test]
fn cleaning_keeps_visible_text() {
    for (text, expected) in [
        ("", ""),
        ("  a \n\t b\u{2028}c ", "a b c"),
        ("a\0\u{1b}[31mb\u{9f}", "a[31mb"),
        ("\u{202e}abc\u{2069}\u{200f}", "abc"),
        ("日本\u{3000}語 👩\u{200d}💻", "日本\u{3000}語 👩\u{200d}💻"),
    ] {
        assert_eq!(clean_text(text), expected);
    }
    assert_eq!(collapse_spaces("\tcrash\u{a0} s1\n"), "crash s1");
}

#[test]
fn error_names_its_field() {
    let error = ValidationError { field: RunField::Caption(2), problem: too_long(200) };
    assert_eq!(error.to_string(), "caption of action 3: has 201 characters; enter at most 200");
    let error = ValidationError { field: RunField::System, problem: Empty };
    assert_eq!(error.to_string(), "system: must not be empty");
}
