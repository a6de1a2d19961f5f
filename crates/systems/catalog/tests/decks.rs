//! The built-in decks are complete lessons, and every slide follows its script.

use run_format::Action;
use run_format::deck::{self, Content};
use synod_catalog::SYSTEMS;
use synod_catalog::decks::{self, COURSE, Runs, dry_run};

const STEP_MS_MAX: u32 = 15_000;

#[test]
fn every_system_has_deck() {
    for entry in SYSTEMS {
        let deck = decks::built_in(entry.title).map(|it| it.name);
        assert_eq!(deck, Some(entry.name), "add a deck to `COURSE` in src/decks.rs");
    }
}

#[test]
fn decks_have_required_sections() {
    for built_in in COURSE {
        let (name, deck) = (built_in.name, built_in.deck());
        let Content::Card(first) = &deck.slides[0].content else { panic!("{name}: no title card") };
        assert_eq!(first.subtitle, "Learning goals", "{name}");
        let titles: Vec<String> = deck.slides.iter().map(decks::title).collect();
        assert_eq!(titles[titles.len() - 2..], ["Summary", "Sources"], "{name}");
        assert!(deck.slides.iter().all(|slide| !slide.notes.is_empty()), "{name}");
        let runs = deck.slides.iter().filter_map(|slide| Runs::of(slide).unwrap());
        let prompts = runs.flat_map(|runs| runs.first.script).filter(|it| !it.question.is_empty());
        let (tasks, questions): (Vec<_>, Vec<_>) = prompts.partition(Action::is_task);
        assert!(!tasks.is_empty() && 3 <= questions.len(), "{name}");
    }
}

#[test]
fn slides_pass_dry_run() {
    let mut problems = Vec::new();
    for built_in in COURSE {
        for (slide, number) in built_in.deck().slides.iter().zip(1..) {
            let Some(runs) = Runs::of(slide).unwrap() else { continue };
            let dry_run = dry_run(&runs, slide.start_us).unwrap();
            assert!(!dry_run.steps.is_empty(), "{} {number}", built_in.name);
            let long = dry_run.steps.iter().filter(|step| STEP_MS_MAX < step.playback_ms);
            let found = long.map(|step| format!("{step:?}")).chain(dry_run.problems.clone());
            problems.extend(found.map(|it| format!("{} {number}: {it}", built_in.name)));
        }
    }
    assert!(problems.is_empty(), "{problems:#?}");
}

#[test]
fn decks_round_trip() {
    for built_in in COURSE {
        let deck = built_in.deck();
        assert_eq!(deck::read(&deck::write(&deck)).as_ref(), Ok(&deck), "{}", built_in.name);
        let link = format!("#{}", synod_catalog::links::Links::default().to_deck(&deck).unwrap());
        assert_eq!(link, format!("#deck={}", built_in.name));
        assert_eq!(decks::read(&link), Some(Ok(deck)));
    }
}
