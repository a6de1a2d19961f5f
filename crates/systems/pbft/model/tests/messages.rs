//! The message counts in the scenario with thirteen replicas match the metrics.

use playback::{Seek, Simulation};
use run_format::{SavedRun, Setting, file};
use scene::Window;
use synod_pbft_model::ENTRY;

const PHASES: [&str; 3] = ["pre-prepare", "prepare", "commit"];

/// Plays the scenario with this many replicas, and counts the messages of the three phases.
fn count_messages(scenario: &SavedRun, replicas: u64) -> [u32; 3] {
    let mut run = scenario.clone();
    run.script.retain(|action| !action.statement.is_empty());
    run.config.retain(|setting| setting.key != "replicas");
    run.config.push(Setting { key: "replicas".to_owned(), value: replicas.to_string() });
    let mut simulation = Simulation::open(ENTRY.system, &run).expect("the run is valid");
    simulation.seek(Seek::To(run.until_us), u32::MAX);
    let metrics = simulation.frame(Window::default()).metrics;
    assert_eq!(metrics.requests.succeeded, 1);
    PHASES.map(|phase| {
        let sent = metrics.sent.iter().find(|(kind, _)| *kind == phase);
        sent.map_or(0, |(_, count)| *count)
    })
}

#[test]
fn captions_match_message_counts() {
    let scenario = ENTRY.scenarios.iter().find(|scenario| scenario.slug == "thirteen-replicas");
    let run = file::read(scenario.expect("the scenario exists").toml).expect("the file is valid");
    let captions: Vec<&str> = run.script.iter().map(|action| action.caption.as_str()).collect();
    let (captions, total) =
        (captions.join(" "), |replicas| count_messages(&run, replicas).iter().sum::<u32>());
    let [_, prepares, commits] = count_messages(&run, 13);
    for phrase in [
        format!("{prepares} PREPAREs"),
        format!("{commits} COMMITs"),
        format!("{} messages in total", total(13)),
        format!("4 replicas need {} messages", total(4)),
        format!("7 need {}, and 10 need {}", total(7), total(10)),
    ] {
        assert!(captions.contains(&phrase), "{phrase}: {captions}");
    }
    assert!(run.title.contains(&total(13).to_string()), "{}", run.title);
}
