//! The stops of a slide can be counted, written into its script and dropped, and its run stays.

use std::collections::BTreeSet;

use playback::OpensAt;
use run_format::deck::{self, Content, Deck, Slide};
use run_format::solution::reveal_point;
use run_format::{Detail, SavedRun, file};
use synod_catalog::decks::stops::{Counter, Stop, Walk, drop_stops, editable, with_dependants};
use synod_catalog::decks::{Runs, dry_run, seek_cover, seek_scripted_stop, seek_time};

use crate::harness::course;

const QUIZ: &str = r#"system = "raft"
until = "2s"
hide = ["logs"]
action = [
    { when = "leader elected", ask = "First?", answer = "One.", hide = ["terms"] },
    { when = "immediately", do = "crash leader" },
    { at = "700ms", say = "Seen.", pause = true },
    { at = "800ms", ask = "Second?", answer = "Two." },
    { at = "900ms", reveal = true },
    { at = "1s", say = "Later.", pause = true },
]
"#;

fn runs(slide: &Slide) -> Runs {
    Runs::of(slide).unwrap().unwrap()
}

fn stops(runs: &Runs) -> Vec<Stop> {
    let mut walk = Walk::open(runs).unwrap();
    std::iter::from_fn(|| walk.next_stop()).collect()
}

fn texts(stops: &[Stop]) -> Vec<String> {
    stops.iter().map(|it| format!("{}{}", it.action.caption, it.action.question)).collect()
}

fn digest(run: &SavedRun, at_us: u64) -> String {
    let mut simulation = synod_catalog::open(run).unwrap();
    seek_time(&mut simulation, at_us);
    simulation.position().digest
}

fn slide_of(first: SavedRun, second: Option<SavedRun>) -> Slide {
    Content::Run(Box::new((first, second))).into()
}

/// The slide after a round trip through a file.
fn stored(slide: Slide) -> Slide {
    let file = deck::write(&Deck { slides: vec![slide], ..Deck::default() });
    deck::read(&file).unwrap_or_else(|error| panic!("{error}\n{file}")).slides.remove(0)
}

/// The slides of the course that have a run: all in the long tier, and otherwise a sample.
fn course_slides() -> impl Iterator<Item = (String, Slide)> {
    let slides = course().iter().flat_map(|built_in| {
        let deck = built_in.deck();
        let names = deck.ids().into_iter().map(|id| format!("{}/{id}", built_in.name));
        names.zip(deck.slides)
    });
    let with_runs = slides.filter(|(_, slide)| !matches!(slide.content, Content::Card(_)));
    let sample = with_runs.step_by(test_tier::pick(10, 1));
    sample.filter(|(_, slide)| test_tier::is_long() || !is_large(&runs(slide).first))
}

/// A run of 25 servers in JavaScript takes longer than the rest of the sample together.
fn is_large(run: &SavedRun) -> bool {
    run.config.iter().any(|setting| setting.key == "servers" && setting.value == "25")
}

/// The run with a fault at this stop, if it accepts the fault and is suspended by it.
fn with_fault(run: &SavedRun, scripted_stop: usize, fault: &str) -> Option<SavedRun> {
    let mut simulation = synod_catalog::open(run).unwrap();
    seek_scripted_stop(&mut simulation, scripted_stop);
    simulation.what_if(fault).ok()?;
    Some(simulation.save(OpensAt::Start)).filter(|run| run.suspension.is_some())
}

#[test]
#[ignore = "slow: goes through the built-in decks"]
fn counter_numbers_generated_stops_from_the_start() {
    let run = with_fault(&file::read(QUIZ).unwrap(), 2, "isolate leader").unwrap();
    let runs = runs(&slide_of(run, None));
    let all = stops(&runs);
    assert_eq!(texts(&all[..2]), ["First?", "Seen."]);
    assert!(3 < all.len() && all[2..].iter().all(|it| it.index.is_none()), "{all:#?}");

    let mut walk = Walk::open(&runs).unwrap();
    assert_eq!(walk.start_at(650_000), None);
    let counter = Counter::new(&walk.frame());
    assert_eq!(counter.read(&walk.frame()), (0, all.len() - 1));
    for (stop, number) in all[1..].iter().zip(1..) {
        assert_eq!(walk.next_stop().as_ref(), Some(stop));
        assert_eq!(counter.read(&walk.frame()), (number, all.len() - 1));
    }
}

#[test]
#[ignore = "slow: goes through the built-in decks"]
fn editable_slide_has_the_same_stops_and_steps() {
    let mut count = 0;
    for (name, slide) in course_slides() {
        let original = runs(&slide);
        let scripted_stop = stops(&original).len() / 2 + 1;
        let crash = |run: &SavedRun| with_fault(run, scripted_stop, "crash s2");
        let Some(first) = crash(&original.first) else { continue };
        let second = original.second.as_ref().map(|run| crash(run).unwrap_or_else(|| run.clone()));
        let suspended = slide_of(first, second);
        let own = runs(&stored(editable(&suspended).unwrap_or_else(|it| panic!("{name}: {it}"))));
        let before = stops(&runs(&suspended));
        let after = stops(&own);
        assert_eq!(texts(&after), texts(&before), "{name}");
        assert!(after.iter().all(|stop| stop.index.is_some()), "{name}");
        let end_us = own.first.until_us;
        assert_eq!(digest(&own.first, end_us), digest(&runs(&suspended).first, end_us), "{name}");
        count += 1;
    }
    assert!(3 <= count, "only {count} slides were suspended");
}

#[test]
#[ignore = "slow: goes through the built-in decks"]
fn dropping_stops_keeps_the_steps_and_the_other_stops() {
    let seen = |runs: &Runs| {
        let mut walk = Walk::open(runs).unwrap();
        let next = || {
            let Stop { index, action, at_us } = walk.next_stop()?;
            let hidden: Vec<Detail> = walk.first.script().hidden_details().cloned().collect();
            let digest = walk.first.position().digest;
            Some((index.unwrap(), (action.caption, action.question, at_us, hidden, digest)))
        };
        std::iter::from_fn(next).collect::<Vec<_>>()
    };
    for (name, slide) in course_slides() {
        let own = editable(&slide).unwrap();
        let before = seen(&runs(&slide));
        for parity in [0, 1] {
            let dropped: BTreeSet<usize> =
                before.iter().skip(parity).step_by(2).map(|(index, _)| *index).collect();
            let mut edited = own.clone();
            let Content::Run(both) = &mut edited.content else { panic!("{name} has no run") };
            let left_out = with_dependants(&both.0.script, &dropped);
            drop_stops(&mut both.0, &dropped);
            let edited = runs(&stored(edited));
            let kept = before.iter().filter(|(index, _)| !left_out.contains(index));
            let expected: Vec<_> = kept.map(|(_, stop)| stop.clone()).collect();
            let after: Vec<_> = seen(&edited).into_iter().map(|(_, stop)| stop).collect();
            assert_eq!(after, expected, "{name}");
            let end_us = before.last().map_or(0, |(_, stop)| stop.2) + 100_000;
            assert_eq!(
                digest(&edited.first, end_us),
                digest(&runs(&slide).first, end_us),
                "{name}"
            );
        }
    }
}

#[test]
fn dropped_question_takes_its_answer_along() {
    let mut run = file::read(QUIZ).unwrap();
    drop_stops(&mut run, &[3].into());
    assert_eq!(texts(&stops(&runs(&slide_of(run.clone(), None)))), ["First?", "Seen.", "Later."]);
    assert_eq!(reveal_point(&run.script, 0), Some(2));
}

#[test]
fn dropped_task_leaves_nothing_waiting() {
    let text = r#"system = "raft"
until = "1s"
action = [
    { when = "leader elected", say = "A leader.", pause = true },
    { at = "500ms", ask = "Task: depose it." },
    { when = "no leader", say = "Done.", pause = true },
    { when = "immediately", do = "heal all" },
]
"#;
    for dropped in [1, 2] {
        let mut run = file::read(text).unwrap();
        drop_stops(&mut run, &[dropped].into());
        assert_eq!(run.script, file::read(text).unwrap().script[..1]);
    }
}

#[test]
fn dropped_task_keeps_the_commands_before_its_goal() {
    let text = r#"system = "raft"
until = "1s"
action = [
    { at = "1ms", ask = "Task: depose the first leader." },
    { when = "leader elected", do = "crash follower" },
    { when = "no leader", say = "Now it has no majority." },
    { when = "leader elected", say = "Done.", pause = true },
]
"#;
    let mut run = file::read(text).unwrap();
    drop_stops(&mut run, &[0].into());
    assert_eq!(run.script.last(), file::read(text).unwrap().script.get(1));
}

#[test]
fn silent_action_survives_the_hide_of_its_slide() {
    let mut run = file::read(QUIZ).unwrap();
    drop_stops(&mut run, &[0].into());
    assert_eq!(run.script[0].presentation.hide, Some(vec![Detail::Logs]));
    let mut slide = slide_of(run, None);
    slide.presentation.hide = Some(vec![Detail::Timers]);
    assert_eq!(dry_run(&runs(&slide), 0).unwrap().problems, [""; 0]);
}

#[test]
#[ignore = "slow: goes through the built-in decks"]
fn answer_about_another_run_is_removed() {
    for (scripted_stop, answers) in [(1, &[""][..]), (3, &["One.", ""])] {
        let run = with_fault(&file::read(QUIZ).unwrap(), scripted_stop, "isolate s2").unwrap();
        let script = runs(&editable(&slide_of(run, None)).unwrap()).first.script;
        let questions = script.iter().filter(|it| !it.question.is_empty());
        assert_eq!(questions.map(|it| &it.solution.answer).collect::<Vec<_>>(), answers);
    }
}

#[test]
fn cover_shows_nothing_after_a_question() {
    let run = file::read(QUIZ).unwrap();
    let slide = Slide::from(Content::Run(Box::new((run, None))));
    let (mut simulation, _) = runs(&slide).open().unwrap();
    seek_cover(&mut simulation, &slide);
    assert_eq!(simulation.position().at_us, stops(&runs(&slide))[0].at_us);
}
