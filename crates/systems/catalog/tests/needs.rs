//! What the page loads before it opens a link or a file.

use playback::OpensAt;
use run_format::{deck, pair};
use synod_catalog::decks::{COURSE, Runs};
use synod_catalog::links::{Link, LinkContent};
use synod_catalog::{LISTINGS, SYSTEMS, scenarios, user_node};

use crate::harness::{Sim, scenario};

fn names(text: &str) -> Vec<&'static str> {
    Link::parse(text).systems().iter().map(|system| system.name).collect()
}

/// The systems of these runs, in the order of the catalog.
fn systems(runs: &[Runs]) -> Vec<&'static str> {
    let all = || runs.iter().flat_map(|runs| std::iter::once(&runs.first).chain(&runs.second));
    let names = SYSTEMS.iter().map(|it| it.name).chain([user_node::NAME]);
    names.filter(|name| all().any(|run| run.system == *name)).collect()
}

#[test]
#[ignore = "slow: goes through the built-in decks"]
fn scenario_needs_its_systems_in_every_form() {
    for scenario in scenarios() {
        let runs = Runs::of_scenario(scenario);
        let link = format!("#{}", pair::encode_optional(&runs.first, runs.second.as_ref()));
        let expected = systems(&[runs]);
        for text in [scenario.toml, &link, &format!("#scenario={}&lecture=on", scenario.slug)] {
            assert_eq!(names(text), expected, "{}", scenario.slug);
        }
    }
}

#[test]
#[ignore = "slow: goes through the built-in decks"]
fn deck_needs_systems_of_all_slides() {
    for built_in in COURSE {
        let deck = built_in.deck();
        let runs: Vec<Runs> = deck.slides.iter().filter_map(|it| Runs::of(it).unwrap()).collect();
        let named = format!("#deck={}&slide=2", built_in.name);
        let link = deck::link::encode(&deck).map(|link| format!("#{link}"));
        for text in std::iter::once(deck::write(&deck)).chain(link) {
            assert_eq!(names(&text), systems(&runs), "{}", built_in.name);
        }
        let code = built_in.has_code().then_some("lessons");
        let expected: Vec<&str> = systems(&runs).into_iter().chain(code).collect();
        assert_eq!(names(&named), expected, "{}", built_in.name);
    }
}

#[test]
fn broken_link_needs_nothing() {
    for text in ["", "#s=1.broken", "#deck=unknown"] {
        assert_eq!(names(text), [""; 0], "{text}");
    }
}

/// The titles are in the scenarios' files, which come with their systems.
#[test]
fn scenario_title_needs_every_system() {
    assert_eq!(names("#scenario=some-title").len(), LISTINGS.len());
}

#[test]
fn foreign_file_needs_nothing() {
    let text = "tickTime=2000\ninitLimit=10\n";
    assert_eq!(names(text), [""; 0]);
    assert!(!Link::parse(text).needs_tools());
}

#[test]
fn only_retired_slides_need_the_tools() {
    let lesson = synod_catalog::decks::built_in("raft").unwrap();
    let current = lesson.deck().ids();
    let all = lesson.deck_with_retired().ids();
    assert!(current.len() < all.len());
    for id in all {
        let link = Link::parse(&format!("#deck=raft&slide={}", id.to_uppercase()));
        assert_eq!(link.needs_tools(), !current.contains(&id), "{id}");
    }
    assert!(!Link::parse("#deck=raft").needs_tools());
}

#[test]
fn exercise_needs_user_node() {
    for text in ["#exercise=raft/election", "exercise = 1\ntitle = \"Mine\""] {
        assert_eq!(names(text), [user_node::NAME], "{text}");
    }
}

#[test]
fn stored_deck_needs_systems_of_its_file() {
    let file = || Some("deck = 1\n[[slide]]\nscenario = \"election\"".to_owned());
    let systems = Link::parse("#deck=file&slide=1").with_stored_deck(file).systems();
    assert_eq!(systems.iter().map(|it| it.name).collect::<Vec<_>>(), ["zookeeper"]);
}

#[test]
fn file_that_cites_deck_needs_own_system() {
    let cited = deck::read("deck = 1\n[[slide]]\nscenario = \"duel\"").unwrap();
    let link = deck::link::encode(&cited).unwrap();
    assert_eq!(names(&format!("system = \"redis\"\nsource = \"#{link}\"")), ["redis"]);
}

#[test]
fn only_a_single_scripted_run_opens_without_the_controls() {
    let raft = "system = 'raft'\n";
    for (text, needs_controls) in [
        ("#scenario=first-put", false),
        ("#scenario=first-put&show=cluster&pauses=on", false),
        ("#s=1.broken", false),
        (raft, false),
        ("#scenario=first-put&show=both", true),
        ("#scenario=first-put&lecture=on", true),
        ("#scenario=leader-failover", true),
        ("#deck=raft", true),
        ("#exercise=raft", true),
        (&format!("{raft}clock = 'stopped'"), true),
        (&format!("{raft}[[action]]\nat = '1s'\ndo = 'view sequence'"), true),
        (&format!("{raft}[with]\nsystem = 'etcd'"), true),
    ] {
        let link = Link::parse(text);
        assert!(text.contains("broken") || !matches!(link.content, LinkContent::Unreadable(_)));
        assert_eq!(link.needs_controls(), needs_controls, "{text}");
    }
    let mut sim = Sim::open(&scenario("leader-crash"));
    sim.run_for(1_000);
    sim.intervene("crash s2");
    let with_fault = pair::encode_optional(&sim.0.save(OpensAt::Playhead), None);
    assert!(Link::parse(&format!("#{with_fault}")).needs_controls());
}
