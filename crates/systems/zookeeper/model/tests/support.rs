//! Builds and plays runs for the tests of this crate.

use playback::{Seek, Simulation, StopReason};
use run_format::{Intervention, SavedRun, Setting};
use synod_zookeeper_model::ENTRY;

/// A run with these settings, and with these commands at their times in milliseconds.
pub(crate) fn saved_run(settings: &[(&str, &str)], script: &[(u64, &str)]) -> SavedRun {
    let setting = |&(key, value): &(&str, &str)| Setting { key: key.into(), value: value.into() };
    let intervention = |&(ms, text): &(u64, &str)| Intervention {
        at_us: ms * 1_000,
        nth: 0,
        command: text.into(),
    };
    SavedRun {
        config: settings.iter().map(setting).collect(),
        interventions: script.iter().map(intervention).collect(),
        ..SavedRun::new("zookeeper")
    }
}

/// Plays a run up to a time, past any violation.
pub(crate) fn play_to(run: &SavedRun, us: u64) -> Simulation {
    let mut simulation = Simulation::open(ENTRY.system, run).expect("the run is valid");
    while matches!(
        simulation.seek(Seek::To(us), 10_000).stop,
        StopReason::StepLimit | StopReason::Violation
    ) {}
    simulation
}
