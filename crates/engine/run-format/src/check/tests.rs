//! Violates every validation rule once, and checks what cleaning preserves.

use super::*;
use crate::Moment;

fn run() -> SavedRun {
    let at = |at_us| Intervention { at_us, nth: 0, words: "crash s1".to_owned() };
    SavedRun {
        config: vec![Setting { key: "servers".to_owned(), value: "5".to_owned() }],
        script: vec![Action {
            trigger: Trigger::When("leader elected".to_owned()),
            words: "crash leader".to_owned(),
            caption: "It crashes.".to_owned(),
            pause_point: true,
            ask: String::new(),
        }],
        questions: vec!["Who wins?".to_owned()],
        expect: Some(Expect::Breaks("Election Safety".to_owned())),
        interventions: vec![at(1), at(2)],
        digests: vec![
            RecordedDigest { before: 0, digest: 7 },
            RecordedDigest { before: 1, digest: 8 },
        ],
        moment: Some(Moment { at_us: 3, nth: 0, digest: 9 }),
        ..SavedRun::new("raft")
    }
}

fn error_after(change: impl FnOnce(&mut SavedRun)) -> (Place, Problem) {
    let mut run = run();
    assert_eq!(validate(&run), Ok(()));
    change(&mut run);
    let error = validate(&run).unwrap_err();
    (error.place, error.problem)
}

#[test]
fn validates_header() {
    let long = Problem::TooLong { length: 201, max: 200 };
    assert_eq!(error_after(|run| run.lab.clear()), (Place::System, Problem::Empty));
    assert_eq!(error_after(|run| run.lab = "a b".to_owned()), (Place::System, Problem::Spaces));
    assert_eq!(
        error_after(|run| run.lab = "a\0".to_owned()),
        (Place::System, Problem::Unprintable)
    );
    assert_eq!(error_after(|run| run.about = "é".repeat(201)), (Place::About, long));
    assert_eq!(error_after(|run| run.title = " a".to_owned()), (Place::Title, Problem::Spaces));
    for hidden in ["\n", "\u{7f}", "\u{9b}", "\u{202e}", "\u{2066}", "\u{feff}", "\u{2028}"] {
        let (field, problem) = error_after(|run| run.title = format!("a{hidden}b"));
        assert_eq!((field, problem), (Place::Title, Problem::Unprintable), "{hidden:?}");
    }
    let late = |field| (field, Problem::TooLate);
    assert_eq!(error_after(|run| run.until_us = TIME_US_MAX + 1), late(Place::Until));
    assert_eq!(
        error_after(|run| run.network.loss_permille = 1_001),
        (Place::Loss, Problem::TooHigh)
    );
    let backwards = Delay::Uniform { min_us: 2, max_us: 1 };
    let problem = Problem::Delay(DelayError::MinAboveMax);
    assert_eq!(error_after(|run| run.fsync = backwards), (Place::Fsync, problem));
    assert_eq!(error_after(|run| run.network.delay = backwards), (Place::NetworkDelay, problem));
}

#[test]
fn validates_settings() {
    let key = Place::SettingKey(0);
    assert_eq!(error_after(|run| run.config[0].key.clear()), (key, Problem::Empty));
    assert_eq!(
        error_after(|run| run.config[0].key = "x".repeat(41)),
        (key, Problem::TooLong { length: 41, max: 40 })
    );
    assert_eq!(
        error_after(|run| run.config.push(run.config[0].clone())),
        (Place::SettingKey(1), Problem::Duplicate)
    );
    assert_eq!(
        error_after(|run| run.config[0].value = "a\u{200b}b".to_owned()),
        (Place::SettingValue(0), Problem::Unprintable)
    );
    assert_eq!(
        error_after(|run| run.config = vec![run.config[0].clone(); 65]),
        (Place::Settings, Problem::TooMany { count: 65, max: 64 })
    );
}

#[test]
fn validates_actions() {
    assert_eq!(
        error_after(|run| run.script[0].trigger = Trigger::When(String::new())),
        (Place::Condition(0), Problem::Empty)
    );
    assert_eq!(
        error_after(|run| run.script[0].trigger = Trigger::At(TIME_US_MAX + 1)),
        (Place::ActionTime(0), Problem::TooLate)
    );
    assert_eq!(
        error_after(|run| run.script[0].words = "crash  s1".to_owned()),
        (Place::Action(0), Problem::Spaces)
    );
    assert_eq!(
        error_after(|run| run.script[0].caption = "x".repeat(201)),
        (Place::Caption(0), Problem::TooLong { length: 201, max: 200 })
    );
    let clear = |run: &mut SavedRun| {
        run.script[0].words.clear();
        run.script[0].caption.clear();
    };
    assert_eq!(error_after(clear), (Place::Action(0), Problem::Empty));
    assert_eq!(
        error_after(|run| run.script = vec![run.script[0].clone(); 1_001]),
        (Place::Script, Problem::TooMany { count: 1_001, max: 1_000 })
    );
}

#[test]
fn validates_teaching_fields() {
    let long = Problem::TooLong { length: 201, max: 200 };
    let (question, text) = (Place::Question(0), "x".repeat(201));
    assert_eq!(error_after(|run| run.questions[0].clear()), (question, Problem::Empty));
    assert_eq!(error_after(|run| run.questions[0].clone_from(&text)), (question, long));
    assert_eq!(
        error_after(|run| run.questions = vec![run.questions[0].clone(); 6]),
        (Place::Questions, Problem::TooMany { count: 6, max: 5 })
    );
    assert_eq!(error_after(|run| run.source.clone_from(&text)), (Place::Source, long));
    let expecting =
        |invariant: &str| error_after(|run| run.expect = Some(Expect::Breaks(invariant.into())));
    assert_eq!(expecting(""), (Place::Expect, Problem::Empty));
    assert_eq!(expecting("a  b"), (Place::Expect, Problem::Spaces));
    assert_eq!(expecting(&text[..81]), (Place::Expect, Problem::TooLong { length: 81, max: 80 }));
    let asking = |text: &str, ask: &str| {
        error_after(|run| {
            run.script[0].words = text.to_owned();
            run.script[0].ask = ask.to_owned();
        })
    };
    assert_eq!(
        asking("crash leader", "Who?"),
        (Place::ActionQuestion(0), Problem::QuestionWithCommand)
    );
    assert_eq!(asking("", &text), (Place::ActionQuestion(0), long));
    let mut run = run();
    run.script[0] = Action { ask: "Who?".to_owned(), ..Action::new(Trigger::At(1), "", "") };
    assert_eq!(validate(&run), Ok(()), "a question alone is a valid action");
}

#[test]
fn validates_interventions_and_digests() {
    let second = Place::Intervention(1);
    assert_eq!(error_after(|run| run.interventions[1].at_us = 0), (second, Problem::OutOfOrder));
    assert_eq!(error_after(|run| run.interventions[1].words.clear()), (second, Problem::Empty));
    assert_eq!(
        error_after(|run| run.interventions[1].at_us = u64::MAX),
        (second, Problem::TooLate)
    );
    assert_eq!(
        error_after(|run| run.interventions = vec![run.interventions[0].clone(); 1_001]),
        (Place::Interventions, Problem::TooMany { count: 1_001, max: 1_000 })
    );
    assert_eq!(
        error_after(|run| run.digests[1].before = 0),
        (Place::RecordedDigest(1), Problem::OutOfOrder)
    );
    assert_eq!(
        error_after(|run| run.digests[1].before = 2),
        (Place::RecordedDigest(1), Problem::NoIntervention)
    );
    assert_eq!(
        error_after(|run| run.digests = vec![run.digests[0]; 9]),
        (Place::RecordedDigests, Problem::TooMany { count: 9, max: 8 })
    );
    assert_eq!(
        error_after(|run| run.moment = Some(Moment { at_us: u64::MAX, nth: 0, digest: 0 })),
        (Place::Moment, Problem::TooLate)
    );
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
        assert_eq!(tidy_text(text), expected);
    }
    assert_eq!(collapse_spaces("\tcrash\u{a0} s1\n"), "crash s1");
}

#[test]
fn error_names_its_field() {
    let problem = Problem::TooLong { length: 201, max: 200 };
    for (error, text) in [
        (
            ValidationError { place: Place::Caption(2), problem },
            "caption of action 3: has 201 characters; enter at most 200",
        ),
        (
            ValidationError { place: Place::System, problem: Problem::Empty },
            "system: must not be empty",
        ),
    ] {
        assert_eq!(error.to_string(), text);
    }
}
