//! The spotlight at the stops of the built-in decks, and the fields `focus` and `hide`.

use playback::Simulation;
use playback::spotlight::Cue;
use run_format::{Detail, Presentation, SavedRun, file};
use scene::{Panel, Scene, Subject, Window};
use synod_catalog::decks::{self, Runs, scripted_stops_reached, seek_scripted_stop, seek_time};
use system_api::ThumbnailView;

use crate::harness::course;

/// Calls `visit` at each stop of the course, with its location and the scene of each run.
fn each_stop(mut visit: impl FnMut(&str, &Cue, &[Scene])) {
    let mut undrawn = Vec::new();
    for built_in in course() {
        for (slide, number) in built_in.deck().slides.iter().zip(1..) {
            let Some(runs) = Runs::of(slide).unwrap() else { continue };
            let (mut first, mut second) = runs.open().unwrap();
            for scripted_stop in 1.. {
                seek_scripted_stop(&mut first, scripted_stop);
                let frame = first.frame(Window::default());
                let is_reached = scripted_stop <= scripted_stops_reached(&frame).0;
                let Some(cue) = first.captions().cue().filter(|_| is_reached) else { break };
                let mut scenes = vec![frame.scene];
                if let Some(second) = &mut second {
                    seek_time(second, frame.position.at_us);
                    let scene = second.scene(Window::default());
                    scenes.push(Scene {
                        spotlight: second.captions().spotlight(Some(&cue), &scene),
                        ..scene
                    });
                }
                let location = format!("{} {number}/{scripted_stop}", built_in.name);
                let subjects = scenes.iter().flat_map(|it| subjects_of_other_view(it, runs.view));
                undrawn.extend(subjects.map(|subject| format!("{location}: {subject}")));
                visit(&location, &cue, &scenes);
            }
        }
    }
    assert!(undrawn.is_empty(), "the slide's view does not draw {undrawn:#?}");
}

/// A slide shows either the tree or the logs. The page drops the subjects of the other.
fn subjects_of_other_view(scene: &Scene, view: ThumbnailView) -> impl Iterator<Item = &Subject> {
    let has_tree = scene.panels.iter().any(|panel| matches!(panel, Panel::Tree(_)));
    let shows_tree = has_tree && view == ThumbnailView::Tree;
    scene.spotlight.subjects.iter().filter(move |subject| {
        matches!((subject, shows_tree), (Subject::Entry(_), true) | (Subject::Key(_), false))
    })
}

/// The nodes, numbered entries and paths in a text, found without the spotlight's help.
fn plain_names(text: &str) -> Vec<&str> {
    let words = text.split([' ', ',', '(', ')', '\'', '“', '”']);
    let words: Vec<&str> = words.map(|word| word.trim_end_matches(['.', ':', ';', '?'])).collect();
    let is_name = |index: &usize| {
        let (word, before) = (words[*index], words[index.saturating_sub(1)].to_lowercase());
        let prefix = word.trim_end_matches(|letter: char| letter.is_ascii_digit());
        let is_numbered = ["s", "c", "p", "a", "l", "r", "i", "db", "sen", "n-"].contains(&prefix)
            || prefix.is_empty() && before == "entry";
        is_numbered && prefix != word || word.starts_with('/')
    };
    (0..words.len()).filter(is_name).map(|index| words[index]).collect()
}

#[test]
#[ignore = "slow: goes through the built-in decks"]
fn captions_have_spotlight_and_name_only_what_is_drawn() {
    let (mut count, mut without, mut missing) = (0, Vec::new(), Vec::new());
    each_stop(|location, cue, scenes| {
        count += 1;
        if matches!(cue, Cue::Caption(_)) && scenes.iter().all(|it| it.spotlight.is_empty()) {
            without.push(location.to_owned());
        }
        for scene in scenes {
            let absent = scene
                .spotlight
                .subjects
                .iter()
                .filter(|it| playback::spotlight::tone(it, scene).is_none());
            missing.extend(absent.map(|subject| format!("{location}: {subject}")));
        }
        let (Cue::Caption(text) | Cue::Question(text)) = cue else { return };
        let phrases = scenes.iter().flat_map(|scene| playback::spotlight::names(text, scene));
        let phrases: Vec<&str> = phrases.map(|mention| &text[mention.range]).collect();
        let is_absent = |name: &&str| !phrases.iter().any(|phrase| phrase.contains(name));
        let absent = plain_names(text).into_iter().filter(is_absent);
        missing.extend(absent.map(|name| format!("{location}: {name}")));
    });
    assert!(missing.is_empty(), "{missing:#?}");
    assert!(250 < count && without.is_empty(), "of {count}: {without:#?}");
}

/// A Raft run whose only action has these fields.
fn run_with(fields: &str) -> SavedRun {
    let action = format!("[[action]]\nat = \"400ms\"\npause = true\n{fields}\n");
    file::read(&format!("system = \"raft\"\nuntil = \"1s\"\n{action}")).unwrap()
}

fn at_scripted_stop(run: &SavedRun) -> Simulation {
    let mut simulation = synod_catalog::open(run).unwrap();
    seek_scripted_stop(&mut simulation, 1);
    simulation
}

#[test]
fn caption_without_names_falls_back_on_event() {
    let subjects = |fields: &str| {
        at_scripted_stop(&run_with(fields)).frame(Window::default()).scene.spotlight.subjects
    };
    assert_eq!(subjects("do = \"crash s2\"\nsay = \"Oh dear.\""), [Subject::Actor(1)]);
    assert_eq!(subjects("ask = \"What has happened?\""), []);
    assert_eq!(subjects("say = \"Not s1.\"\nfocus = [\"s3\"]"), [Subject::Actor(2)]);
    assert_eq!(subjects("say = \"Not s1.\"\nfocus = []"), []);
}

#[test]
#[ignore = "slow: goes through the built-in decks"]
fn hide_changes_only_the_picture() {
    for detail in Detail::ALL.into_iter().chain([Detail::StateOf("s1".to_owned())]) {
        let plain = match detail == Detail::Tree {
            true => SavedRun::new("zookeeper"),
            false if detail == Detail::Bug => crate::harness::scenario("double-vote"),
            false if detail == Detail::Spares => synod_catalog::playground::start("raft").unwrap(),
            false => run_with("say = \"Look.\""),
        };
        let presentation = Presentation { focus: None, hide: Some(vec![detail.clone()]) };
        let runs = [&plain, &SavedRun { presentation, ..plain.clone() }];
        let mut both = runs.map(|run| synod_catalog::open(run).unwrap());
        let mut differs = false;
        for at_us in (0..1_000_000).step_by(5_000) {
            both.iter_mut().for_each(|simulation| seek_time(simulation, at_us));
            assert_eq!(both[0].position().digest, both[1].position().digest, "{detail}");
            differs |= both[0].scene(Window::default()) != both[1].scene(Window::default());
        }
        assert!(differs, "{detail} hides nothing");
    }
}

#[test]
fn unknown_focus_is_reported() {
    let first = run_with("say = \"Look.\"\nfocus = [\"s9\"]");
    let warnings = at_scripted_stop(&first).setup().warnings();
    assert!(warnings[0].message.starts_with("Action 1: Unknown node “s9” in `focus`"));
    let first = run_with("say = \"Look.\"\nfocus = [\"message COMMIT\"]");
    let runs = Runs { first, second: None, view: ThumbnailView::Cluster };
    let problems = decks::dry_run(&runs, 0).unwrap().problems;
    assert!(problems[0].contains("has `message COMMIT` in `focus`"), "{problems:?}");
}
