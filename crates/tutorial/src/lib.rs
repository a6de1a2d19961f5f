//! Two-phase commit, the system that `crates/tutorial/README.md` builds.

mod node;
mod system;

use run_format::SavedRun;
use system_api::{SystemEntry, scenarios};
use verify::fuzz::Fuzzer;

use crate::system::{BUGS, FUZZ, SPEC, TwoPhaseCommit};

/// This system in the catalog.
pub const ENTRY: SystemEntry = SystemEntry {
    scenarios: scenarios!["Two-phase commit": "blocked-participants" at 300_000;],
    bugs: BUGS,
    fuzz: Some(Fuzzer::of::<TwoPhaseCommit>(FUZZ.coverage_goals, FUZZ.stall_causes)),
    ..SystemEntry::new(&TwoPhaseCommit, &SPEC, || SavedRun::new(SPEC.name))
};

#[cfg(test)]
mod tests {
    use playback::{Seek, Simulation};

    use super::ENTRY;

    #[test]
    fn participants_block_until_restart() {
        let run = run_format::file::read(ENTRY.scenarios[0].toml).unwrap();
        let mut simulation = Simulation::open(ENTRY.system, &run).unwrap();
        for (at_us, caption) in [(500_000, "T1 prepared"), (650_000, "T1 aborted")] {
            simulation.seek(Seek::To(at_us), u32::MAX);
            let picture = render::text::paint(&simulation.frame(scene::Window::default()).scene);
            assert!(3 <= picture.matches(caption).count(), "{picture}");
        }
    }

    #[test]
    fn fuzzer_finds_only_the_bug() {
        let run = ENTRY.fuzz.unwrap().run;
        let violation = |bug| (0..100).find_map(|seed| Some(run(seed, bug).failure?.invariant));
        assert_eq!(violation(None), None);
        assert_eq!(violation(Some("decision-not-logged")), Some("Atomicity"));
    }
}
