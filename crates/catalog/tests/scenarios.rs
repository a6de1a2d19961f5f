//! Every scenario of a system that is described with the kit is a test: all its actions happen, it
//! keeps or violates what it says, and its story is the recorded one. `UPDATE=1` records the stories
//! again. Where a rule is switched off, it alone does harm.

use std::fmt::Write;
use std::path::Path;

use lab::{Frame, InvariantState, PlanState, Scenario, Simulation, Stop, Travel, Window};
use saved::{Expect, SavedRun, duration::show_us, file, link};

const DESCRIBED: [&str; 6] = ["etcd", "paxos", "multipaxos", "pbft", "redis", "registry"];

/// Their scenarios, each with its system.
fn scenarios() -> impl Iterator<Item = (&'static str, &'static Scenario)> {
    let all = DESCRIBED.iter().map(|name| synod_catalog::find(name).expect("it is listed"));
    all.flat_map(|system| system.scenarios.iter().map(|scenario| (system.name, scenario)))
}

/// Plays a run to its end.
fn at_end(run: &SavedRun) -> Box<dyn Simulation> {
    let system = synod_catalog::find(&run.lab).expect("it is in the catalog");
    let mut lab = (system.open)(run).expect("the run is valid");
    while lab.travel(Travel::To(run.until_us), u32::MAX).stop == Stop::Violation {}
    lab
}

fn played(run: &SavedRun) -> Frame {
    at_end(run).frame(Window::default())
}

fn story_of(run: &SavedRun) -> String {
    let mut lab = at_end(run);
    let mut text = String::new();
    for line in lab.story(10_000).lines.iter().filter(|line| line.meaningful) {
        let (at, who) = (show_us(line.at_us), &line.who);
        writeln!(text, "{at} {who} {}", line.text).expect("a text can be written to");
    }
    writeln!(text, "digest {}", lab.position().digest).expect("a text can be written to");
    text
}

fn violated(frame: &Frame) -> Vec<&str> {
    let broken = frame.invariants.iter().filter(|it| it.state == InvariantState::Violated);
    broken.map(|it| it.name.as_str()).collect()
}

#[test]
fn every_scenario_goes_as_it_says() {
    for (_, scenario) in scenarios() {
        let run = file::read(scenario.toml).expect("the file is valid");
        assert_eq!(link::decode(&link::encode(&run)).as_ref(), Ok(&run), "a link holds it all");
        let frame = played(&run);
        for action in &frame.plan {
            assert!(matches!(action.state, PlanState::Done(_)), "{}: {action:?}", scenario.slug);
        }
        let violated = violated(&frame);
        match run.expect.expect("a scenario says what it expects") {
            Expect::Holds => assert_eq!(violated, [""; 0], "{}", scenario.slug),
            Expect::Breaks(name) => {
                assert!(violated.contains(&&*name), "{}: {violated:?}", scenario.slug);
            }
        }
    }
}

#[test]
fn every_scenario_tells_its_recorded_story() {
    for (system, scenario) in scenarios() {
        let crates = Path::new(env!("CARGO_MANIFEST_DIR")).join("..");
        let folder = crates.join(format!("lab-{system}")).join("scenarios");
        let path = folder.join(format!("{}.story", scenario.slug));
        let story = story_of(&file::read(scenario.toml).expect("the file is valid"));
        if std::env::var_os("UPDATE").is_some() {
            std::fs::write(&path, &story).expect("the folder is there");
        }
        let recorded = std::fs::read_to_string(&path).unwrap_or_default();
        assert_eq!(story, recorded, "{}: read the difference", scenario.slug);
    }
}

#[test]
fn every_scenario_can_be_taught_with() {
    for (_, scenario) in scenarios() {
        let run = file::read(scenario.toml).expect("the file is valid");
        let slug = scenario.slug;
        assert!(!run.title.is_empty() && !run.about.is_empty() && !run.source.is_empty(), "{slug}");
        assert!((2..=4).contains(&run.questions.len()), "{slug}");
        assert!(run.script.iter().filter(|action| action.is_pause_point()).count() >= 2, "{slug}");
        assert!(run.script.iter().any(|action| !action.ask.is_empty()), "{slug} asks something");
        assert!(link::encode(&run).len() <= 4_000, "{slug}: its link is too long");
    }
}

#[test]
fn a_flaw_alone_does_harm_in_its_scenario() {
    for name in DESCRIBED {
        let system = synod_catalog::find(name).expect("it is in the catalog");
        for flaw in system.flaws {
            let runs = system.scenarios.iter();
            let runs = runs.map(|scenario| file::read(scenario.toml).expect("it is valid"));
            let has_flaw =
                |run: &SavedRun| run.config.iter().any(|setting| setting.value == flaw.name);
            let mut run = { runs }.find(has_flaw).expect("every rule has a scenario");
            let first = played(&run).violation.map(|violation| violation.invariant);
            let is_named = first.as_ref().is_some_and(|first| flaw.breaks.contains(&&**first));
            assert!(is_named, "{}: {first:?}", flaw.name);
            // Three replicas of PBFT bear no liar, whatever the rules are.
            let is_needed =
                |key: &str| name == "pbft" && flaw.needs.iter().any(|(needed, _)| *needed == key);
            run.config.retain(|setting| setting.key != "flaw" && !is_needed(&setting.key));
            // Fencing protects the data from a paused holder, but there are still two holders.
            let left: &[&str] =
                if flaw.name == "fence-unchecked" { &["Mutual Exclusion"] } else { &[] };
            assert_eq!(violated(&played(&run)), left, "without {}", flaw.name);
        }
    }
}
