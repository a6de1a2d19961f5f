//! The built-in decks are complete lessons, and their slides show what their captions say.

use playback::Simulation;
use run_format::Action;
use run_format::deck::{self, Content};
use scene::{Panel, Window};
use synod_catalog::SYSTEMS;
use synod_catalog::audience::{self, SpeakerNotes};
use synod_catalog::decks::slider::{self, SliderRuns};
use synod_catalog::decks::{self, Runs};
use synod_catalog::links::{Link, LinkContent};

use crate::harness::course;

/// A slide about requests, whose leader commits a write in 22 ms.
const WRITES: &str = r#"
deck = 1
[[slide]]
slider = { setting = "fsync", values = ["constant 2ms", "constant 10ms"] }
strip = "requests"
[slide.run]
system = "raft"
until = "800ms"
fsync = "constant 2ms"
network = { delay = "constant 10ms" }
config = { servers = 3, clients = 1, think = "off" }
[[slide.run.action]]
at = "0s"
do = "timeout s1 election"
"#;

#[test]
fn every_system_has_deck() {
    for entry in SYSTEMS {
        let deck = decks::built_in(entry.title).map(|it| it.name);
        assert_eq!(deck, Some(entry.name), "add a deck to `COURSE` in src/decks.rs");
    }
}

#[test]
#[ignore = "slow: goes through the built-in decks"]
fn decks_have_required_sections() {
    for built_in in course() {
        let (name, deck) = (built_in.name, built_in.deck());
        let Content::Card(first) = &deck.slides[0].content else { panic!("{name}: no title card") };
        assert!(!first.subtitle.is_empty() && first.picture.is_some(), "{name}: no opening");
        let mut titles: Vec<String> = deck.slides.iter().map(decks::title).collect();
        let has_playground = deck.slides.last().is_some_and(|slide| slide.id == "playground");
        let is_about_system = SYSTEMS.iter().any(|entry| entry.name == name);
        assert!(has_playground || !is_about_system, "{name} must end in its playground");
        if has_playground {
            titles.pop();
        }
        assert_eq!(titles[titles.len() - 2..], ["Summary", "Sources"], "{name}");
        assert!(
            deck.slides.iter().all(|it| !it.notes.is_empty() && !it.prose.is_empty()),
            "{name}"
        );
        let runs = deck.slides.iter().filter_map(|slide| Runs::of(slide).unwrap());
        let prompts = runs.flat_map(|runs| runs.first.script).filter(|it| !it.question.is_empty());
        let (tasks, questions): (Vec<_>, Vec<_>) = prompts.partition(Action::is_task);
        assert!(3 <= questions.len(), "{name}");
        let has_activity = !tasks.is_empty() || has_playground;
        assert!(has_activity, "{name} needs a task or a playground");
    }
}

#[test]
fn card_leads_only_to_a_known_lesson() {
    let check = |fields: &str| {
        let deck = deck::read(&format!("deck = 1\n[[slide]]\n{fields}"));
        decks::check(&deck.map_err(|error| error.to_string())?)
    };
    assert_eq!(check("title = 'Next'\nlesson = 'zookeeper'"), Ok(()));
    let unknown = check("title = 'Next'\nlesson = 'zab'").unwrap_err();
    assert!(unknown.starts_with("Slide 1: Unknown deck “zab”"), "{unknown}");
    let on_run = check("scenario = 'election'\nlesson = 'raft'").unwrap_err();
    assert!(on_run.contains("only a title card"), "{on_run}");
}

/// A default id would change with the title, and break links.
#[test]
fn slides_state_their_ids() {
    for built_in in course() {
        assert!(built_in.deck().slides.iter().all(|it| !it.id.is_empty()), "{}", built_in.name);
    }
}

#[test]
#[ignore = "slow: goes through the built-in decks"]
fn slider_values_change_outcome() {
    let mut lines = Vec::new();
    for slide in course().iter().flat_map(|it| it.deck().slides) {
        let Some(slider) = SliderRuns::of(&slide).unwrap() else { continue };
        let outcomes = slider.outcomes();
        assert!(outcomes.iter().any(|it| *it != outcomes[0]), "{}", slide.id);
        let outcomes = outcomes.into_iter().enumerate();
        lines.extend(
            outcomes.map(|(index, it)| format!("{}. {}\n", slider.title(index), it.text())),
        );
    }
    expect_test::expect_file!["slider_outcomes.txt"].assert_eq(&lines.concat());
}

#[test]
fn slider_does_not_average_unlike_latencies() {
    let outcome = |client_delays_ms: &[u64]| {
        let write = |(index, delay_ms): (usize, &u64)| {
            let at = format!("[[slide.run.action]]\nat = '{}00ms'\n", 2 * index + 1);
            format!("{at}do = 'delay c1 s1 constant {delay_ms}ms'\n{at}do = 'c1 put x 1 to s1'\n")
        };
        let writes: Vec<String> = client_delays_ms.iter().enumerate().map(write).collect();
        let deck = deck::read(&format!("{WRITES}{}", writes.concat())).unwrap();
        SliderRuns::of(&deck.slides[0]).unwrap().unwrap().outcomes()[0].text()
    };
    assert_eq!(outcome(&[11]), "A request takes 44 ms.");
    assert_eq!(outcome(&[11, 13]), "A request takes 46 ms on average.");
    assert_eq!(outcome(&[11, 40]), "A request takes 102 ms.");
}

#[test]
#[ignore = "slow: goes through the built-in decks"]
fn slider_replay_drops_captions_and_keeps_digest() {
    for scenario in SYSTEMS.iter().flat_map(|entry| entry.scenarios.iter().take(3)) {
        let runs = Runs::of_scenario(scenario);
        let mut slide: deck::Slide = Content::Run(Box::new((runs.first.clone(), None))).into();
        slide.slider = Some(slider::suggest(&slide, "seed").unwrap());
        let slider = SliderRuns::of(&slide).unwrap().unwrap();
        let (index, outcomes) = (usize::from(slider.scripted == 0), slider.outcomes());
        let replay = slider.replay(index, &outcomes[index]).first;
        run_format::validate(&replay).unwrap();
        let texts = replay.script.iter().flat_map(|it| [&it.caption, &it.question]);
        assert!(
            texts.filter(|it| !it.is_empty()).eq([&outcomes[index].text()]),
            "{}",
            scenario.slug
        );

        let end = |run| {
            let mut sim = synod_catalog::open(run).unwrap();
            decks::seek_time(&mut sim, outcomes[index].end_us);
            sim.position().digest
        };
        let captioned = run_format::SavedRun { seed: replay.seed, ..runs.first };
        assert_eq!(end(&replay), end(&captioned), "{}", scenario.slug);
    }
}

#[test]
fn outlines_list_what_their_decks_have() {
    let listed = |deck: deck::Deck| {
        let slide = |slide: &deck::Slide| {
            let points =
                if let Content::Card(card) = &slide.content { &card.points[..] } else { &[] };
            (decks::heading(slide), points.to_vec())
        };
        let slides: Vec<_> = deck.slides.iter().map(slide).collect();
        (deck.ids(), slides, deck.title, deck.about)
    };
    for lesson in synod_catalog::lessons::all() {
        assert_eq!(listed(lesson.outline()), listed(lesson.deck()), "{}", lesson.name);
    }
}

#[test]
#[ignore = "slow: goes through the built-in decks"]
fn decks_round_trip() {
    for built_in in course() {
        let deck = built_in.deck();
        assert_eq!(deck::read(&deck::write(&deck)).as_ref(), Ok(&deck), "{}", built_in.name);
        let shared = audience::copy(&deck, SpeakerNotes::Included);
        let link = format!("#{}", synod_catalog::links::Links::default().to_deck(&shared).unwrap());
        assert_eq!(link, format!("#deck={}", built_in.name));
        let LinkContent::Deck(linked) = Link::parse(&link).content else { panic!("{link}") };
        assert_eq!(linked.checked(), Ok(deck));
    }
}

/// The deck that a link opens, and the index of the slide that it names.
fn follow(deck: &str, slide: &str) -> (deck::Deck, usize) {
    let link = Link::parse(&format!("#deck={deck}&slide={slide}"));
    let LinkContent::Deck(linked) = link.content else { panic!("{deck}/{slide}") };
    let deck = linked.checked().unwrap();
    let index = decks::Target::find(&deck, &linked.place).unwrap().slide;
    (deck, index)
}

/// The deck, the number and the id of each slide that has a fixed number.
fn fixed_numbers() -> impl Iterator<Item = [&'static str; 3]> {
    let lines = include_str!("../src/decks/slide_numbers.txt").lines();
    let lines = lines.filter(|line| !line.is_empty());
    lines.map(|line| line.split(' ').collect::<Vec<_>>().try_into().unwrap())
}

#[test]
#[ignore = "slow: goes through the built-in decks"]
fn every_deck_keeps_its_numbered_slides() {
    for lesson in course() {
        let ids = lesson.deck_with_retired().ids();
        let lines: Vec<_> = fixed_numbers().filter(|[deck, ..]| *deck == lesson.name).collect();
        assert!(!lines.is_empty(), "add {} to slide_numbers.txt", lesson.name);
        for [deck, _, id] in lines {
            assert!(ids.iter().any(|other| other == id), "{deck}/{id} must be retired");
        }
    }
}

#[test]
#[ignore = "slow: goes through the built-in decks"]
fn retired_slides_keep_their_links_and_posters() {
    let mut restored = 0;
    for lesson in course() {
        let current = lesson.deck();
        // The site has a poster for each of these slides, under its id.
        let with_posters = lesson.deck_with_retired().slides;
        for slide in with_posters.into_iter().filter(|slide| !current.slides.contains(slide)) {
            assert!(!current.ids().contains(&slide.id), "{} names two slides", slide.id);
            let line =
                fixed_numbers().find(|[deck, _, id]| *deck == lesson.name && *id == slide.id);
            let id = slide.id.to_uppercase();
            for name in line.map(|[_, number, _]| number).into_iter().chain([id.as_str()]) {
                let (mut deck, index) = follow(lesson.name, name);
                // The address stays short, and a reload finds the slide again.
                assert_eq!(decks::name(&deck), Some(lesson.name));
                assert_eq!(deck.slides.remove(index), slide);
                assert_eq!(deck, current);
            }
            restored += 1;
        }
    }
    // A file whose name is not that of a deck would be left out without a word.
    let files = std::fs::read_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/retired")).unwrap();
    let texts = files.map(|file| std::fs::read_to_string(file.unwrap().path()).unwrap());
    assert_eq!(restored, texts.map(|text| text.matches("[[slide]]").count()).sum::<usize>());
}

/// The run of a built-in slide at a stop.
fn slide_at(deck: &str, id: &str, scripted_stop: usize) -> Simulation {
    let slides = decks::built_in(deck).unwrap().deck_with(Some(id)).slides;
    let slide = slides.iter().find(|it| it.id == id).unwrap();
    let (mut sim, _) = Runs::of(slide).unwrap().unwrap().open().unwrap();
    decks::seek_scripted_stop(&mut sim, scripted_stop);
    sim
}

/// The first line below each client of the tree.
fn client_lines(sim: &Simulation) -> Vec<String> {
    let panels = sim.scene(Window::default()).panels;
    let tree = panels.iter().find_map(|it| if let Panel::Tree(it) = it { Some(it) } else { None });
    tree.unwrap().watchers.iter().map(|it| it.details[0].clone()).collect()
}

#[test]
fn question_hides_client_state_in_tree() {
    assert_eq!(client_lines(&slide_at("etcd", "mutex-with-fencing", 5)), ["?", "token 3"]);
    assert_eq!(client_lines(&slide_at("etcd", "mutex-with-fencing", 6))[0], "stale token 2");
}

#[test]
fn tree_shows_comparison_of_transaction() {
    assert_eq!(client_lines(&slide_at("etcd", "transactions", 2)), ["if mod(stock)=2"; 2]);
    let results = ["mod(stock)=2: true", "mod(stock)=2: false"];
    assert_eq!(client_lines(&slide_at("etcd", "transactions", 5)), results);
}
