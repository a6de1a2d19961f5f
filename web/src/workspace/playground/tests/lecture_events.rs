//! The ten events that a lecture on each system names all get a headline.

use playback::Seek;

use super::User;
use crate::ui::intent::PlaygroundIntent;

/// Its first lines explain the format.
const EVENTS: &str = include_str!("lecture_events.txt");

/// All headlines and their reasons, after these steps in a playground.
fn headlines_after(system: &str, steps: &'static str) -> String {
    let mut user = User::play(system);
    for step in steps.split(" > ") {
        if let Ok(wait_ms) = step.parse::<u64>() {
            let simulation = &mut user.0.session.runs.active.run.simulation;
            simulation
                .seek_through_violations(Seek::To(simulation.position().at_us + wait_ms * 1_000));
        } else if let Some((key, value)) = step.split_once(" = ") {
            user.row(PlaygroundIntent::Setting(key, value.to_owned()));
        } else {
            user.inject(step);
        }
    }
    let headlines = user.0.pane().run.simulation.headlines(u64::MAX, usize::MAX);
    let narrations = headlines.iter().map(|headline| &headline.narration);
    narrations.flat_map(|told| ["\n", &told.headline, " ", &told.detail]).collect()
}

#[test]
fn each_event_has_a_headline() {
    let mut missing = Vec::new();
    let mut systems = Vec::new();
    for case in EVENTS.split("\n\n").skip(1) {
        let (run, events) = case.split_once('\n').unwrap();
        let (system, steps) = run.split_once(": ").unwrap();
        let headlines = headlines_after(system, steps);
        for event in events.lines() {
            let (_, words) = event.split_once(": ").unwrap();
            if !headlines.contains(words) {
                missing.push(format!("{run}\n{event}{headlines}"));
            }
            systems.push(system);
        }
    }
    assert!(missing.is_empty(), "{}", missing.join("\n\n"));
    for listing in catalog::LISTINGS {
        let count = systems.iter().filter(|system| **system == listing.name).count();
        assert_eq!(count, 10, "{}", listing.name);
    }
}
