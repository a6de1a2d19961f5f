//! Every question of practice has the answer that follows from its figure, can be watched, and is
//! stored whole. The hard ones differ, defeat mistakes, and cannot be guessed.

mod oracle;

use std::collections::{BTreeMap, BTreeSet};

use run_format::deck::question::Question;
use run_format::deck::{self, Content, Deck, Slide};
use run_format::{SavedRun, Setting};
use synod_catalog::practice::{self, Kind, Level};
use system_api::Cluster;
use verify::{ActionState, Run};

fn questions(kind: &Kind, level: Level, count: u64) -> Vec<Slide> {
    (1..=count).map(|seed| practice::question(kind, seed, level)).collect()
}

fn check(slide: &Slide) {
    let Content::Card(card) = &slide.content else { panic!("a question is a card") };
    let question = slide.question().unwrap();
    let deck = Deck { slides: vec![slide.clone()], ..Deck::default() };
    let file = deck::write(&deck);
    assert_eq!(question.answer(), oracle::answer(card, question), "{file}");
    assert_eq!(deck::read(&file).as_ref(), Ok(&deck), "{file}");
    for mistake in &question.mistakes {
        let choices = (0..question.choices.len())
            .filter(|index| mistake.answer.contains(&question.choices[*index].label));
        assert_eq!(question.mark(&choices.collect::<Vec<_>>()).mistake, Some(mistake), "{file}");
    }
    let is_impossible = question.kind == "can-occur" && question.answer() == ["No"];
    assert_eq!(question.replay.is_none(), is_impossible, "{file}");
    assert_plays(question, &file);
}

fn assert_plays(question: &Question, file: &str) {
    let of_choices = question.choices.iter().filter_map(|choice| choice.replay.as_ref());
    for replay in of_choices.chain(&question.replay) {
        let saved = question.position.as_ref().unwrap().with_replay(replay);
        run_format::validate(&saved).unwrap();
        let entry = synod_catalog::find(&saved.system).unwrap();
        let (mut run, script) = Run::<Cluster>::open(entry.system, &saved).unwrap();
        while run.step(&script, sim::World::<Cluster>::TIME_MAX, &mut Vec::new()).is_some() {}
        assert!(run.actions().iter().all(|state| matches!(state, ActionState::Done(_))), "{file}");
        assert!(run.violations().is_empty(), "{file}");
        for mistake in question.mistakes.iter().filter(|mistake| !mistake.bug.is_empty()) {
            assert!(entry.bugs.iter().any(|bug| bug.name == mistake.bug), "{file}");
        }
    }
}

#[test]
fn easy_question_of_each_kind_is_right() {
    assert_eq!(practice::kinds().len(), 13);
    for kind in practice::kinds() {
        check(&practice::question(kind, 1, Level::Easy));
    }
}

#[test]
#[ignore = "slow: many questions of each kind"]
fn answers_are_right_and_cannot_be_guessed() {
    for kind in practice::kinds() {
        questions(kind, Level::Easy, test_tier::pick(6, 200)).iter().for_each(check);
        let hard = questions(kind, Level::Hard, test_tier::pick(24, 500));
        hard.iter().for_each(check);

        let hard: Vec<&Question> = hard.iter().filter_map(Slide::question).collect();
        let tricky = hard.iter().filter(|question| !question.mistakes.is_empty()).count();
        assert!(tricky * 2 >= hard.len(), "{}: {tricky} of {}", kind.id, hard.len());
        let mut answers: BTreeMap<Vec<&str>, usize> = BTreeMap::new();
        for question in &hard {
            *answers.entry(question.answer()).or_default() += 1;
        }
        // With two choices, one of them has at least half.
        assert!(
            answers.values().all(|count| count * 3 <= hard.len() * 2),
            "{}: {answers:?}",
            kind.id
        );
    }
}

#[test]
#[ignore = "slow: 200 questions"]
fn logs_differ_in_more_than_names() {
    let ids = test_tier::pick(
        &["who-can-win"][..],
        &["who-can-win", "commit", "safe-entries", "can-occur"],
    );
    for id in ids {
        let mut shapes = BTreeSet::new();
        for slide in questions(practice::kind(id).unwrap(), Level::Hard, 200) {
            let rows = &slide.question().unwrap().figure.rows;
            // Only the order of terms matters, and not that of the servers.
            let terms: BTreeSet<u64> =
                rows.iter().flat_map(|row| row.log.clone().unwrap()).collect();
            let ranks = |log: &Vec<u64>| {
                log.iter().map(|term| terms.range(..term).count()).collect::<Vec<_>>()
            };
            let mut logs: Vec<Vec<usize>> =
                rows.iter().map(|row| ranks(row.log.as_ref().unwrap())).collect();
            logs.sort();
            shapes.insert(logs);
        }
        assert!(shapes.len() >= 150, "{id}: {}", shapes.len());
    }
}

#[test]
#[ignore = "slow: 15 questions"]
fn sheet_of_fifteen_fits_a_link() {
    let sheet = practice::deck(&practice::kinds(), 1, 15);
    let link = deck::link::encode(&sheet).unwrap();
    assert_eq!(deck::link::decode(&link), Some(Ok(sheet)));
}

fn given(system: &str, key: &str, value: &str) -> Vec<Slide> {
    let mut run = SavedRun::new(system);
    run.config.push(Setting { key: key.to_owned(), value: value.to_owned() });
    let slides = practice::of_given(&run);
    slides.iter().for_each(check);
    slides
}

fn answers(slides: &[Slide]) -> Vec<String> {
    slides.iter().map(|slide| slide.question().unwrap().answer().join(", ")).collect()
}

#[test]
fn given_state_becomes_questions() {
    let figure_8c = given("raft", "logs", "1 2 4, 1 2, 1 2, 1, 1 3");
    assert_eq!(answers(&figure_8c), ["s1, s2, s3, s5", "entry 1 of term 1", "Yes"]);
    assert_eq!(answers(&given("raft", "logs", "1 2, 2 2, 1")), ["No"]);
    let mut values = answers(&given("paxos", "accepted", "1.1 x, 2.2 y, -"));
    values.sort();
    assert_eq!(values, ["x", "y"]);
    assert_eq!(practice::of_given(&SavedRun::new("raft")), []);
}

#[test]
fn wrong_answer_gets_the_reason_of_its_choice() {
    let slides = given("raft", "logs", "1 1 2, 1 1 2 2, 1 3, 1 1, 1 1 2");
    let question = slides[0].question().unwrap();
    assert_eq!(question.mark(&[0, 1, 2, 4]).wrong, None);
    let feedback = question.mark(&[0, 1, 4]);
    assert_eq!(feedback.wrong, Some(2));
    assert_eq!(feedback.replay.unwrap().label, "Watch s3 win");
    assert!(feedback.reason.contains("its last term is higher"), "{}", feedback.reason);
}

#[test]
fn reason_for_a_winner_fits_its_log() {
    let slides = given("raft", "logs", "1 2 2, 1 2, 1");
    let choices = &slides[0].question().unwrap().choices;
    assert_eq!(
        choices[0].reason,
        "s1 can get 3 of 3 votes. No log is more up to date than its own."
    );
    assert!(choices[1].reason.contains("only a majority"), "{}", choices[1].reason);
}

#[test]
fn question_that_cannot_be_answered_is_refused() {
    let rows = "rows = [{ node = 's1', log = '1 2' }]";
    for (format, fields, expected) in [
        (1, "choices = [{ text = 'a', right = true }]", "needs `deck = 2`"),
        (2, "", "needs `choices`"),
        (2, "choices = [{ text = 'a' }]", "exactly one"),
        (2, "choices = [{ text = 'a', right = true }, { text = 'a' }]", "twice"),
        (2, "choices = [{ text = 'a', right = true, node = 's2' }]", "no row"),
        (2, "choices = [{ text = 'a', right = true, index = 2, term = 1 }]", "no row"),
        (2, "choices = [{ text = 'a', right = true, log = '1 x' }]", "terms with spaces"),
    ] {
        let file = format!("deck = {format}\n[[slide]]\n[slide.question]\n{rows}\n{fields}");
        let error = deck::read(&file).unwrap_err().to_string();
        assert!(error.contains(expected), "{error}");
    }
}
