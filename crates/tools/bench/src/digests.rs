//! Digests of runs that must be the same in every build.

use playback::{Seek, Simulation, StopReason};
use run_format::{SavedRun, file, link};

use crate::full_stack::FullStack;
use crate::hour::Hour;

const UNTIL_US: u64 = 20_000_000;

/// The number of fuzz runs that every host plays. The seed of each determines its cluster, network,
/// faults and clients.
const FUZZ_SEEDS: u64 = 200;

/// All runs by name, with their digests: the default run of each system, every scenario, job A, job A
/// reopened from its link, a run with seeks into its past, and the fuzz runs.
pub fn digests() -> Vec<(String, String)> {
    let mut all = named_digests();
    for entry in catalog::SYSTEMS {
        let Some(fuzzer) = entry.fuzz else { continue };
        all.extend((0..FUZZ_SEEDS).map(|seed| {
            let digest = (fuzzer.run)(seed, None).digest;
            (format!("swarm-{}-{seed}", entry.name), format!("{:016x}", digest.value()))
        }));
    }
    all
}

fn named_digests() -> Vec<(String, String)> {
    let mut all = Vec::new();
    for entry in catalog::SYSTEMS {
        all.push((format!("{}-first", entry.name), final_digest(&(entry.default_run)())));
        for scenario in entry.scenarios {
            let run = file::read(scenario.toml).expect("a scenario of the catalog is valid");
            all.push((format!("{}-{}", entry.name, scenario.slug), final_digest(&run)));
        }
    }
    let mut full = FullStack::new(1);
    full.play(UNTIL_US);
    all.push(("job-a".to_owned(), full.digest()));
    all.push(("job-a-link".to_owned(), digest_via_link(&full.saved())));
    all.push(("job-a-seeks".to_owned(), digest_after_seeks()));
    all
}

fn open(run: &SavedRun) -> Simulation {
    catalog::open(run).expect("a run of the catalog is valid")
}

fn final_digest(run: &SavedRun) -> String {
    let mut sim = open(run);
    while matches!(
        sim.advance(UNTIL_US, u32::MAX).stop,
        StopReason::Violation | StopReason::ScriptedStop
    ) {}
    sim.position().digest
}

fn digest_via_link(run: &SavedRun) -> String {
    let mut sim = open(&link::decode(&link::encode(run)).expect("a link round-trips"));
    sim.seek(Seek::SavedPosition, u32::MAX);
    sim.position().digest
}

fn digest_after_seeks() -> String {
    let mut hour = Hour::new(2);
    hour.play(60);
    for index in 1..20 {
        hour.seek(hour.seek_target_us(index));
        hour.step_back();
    }
    hour.seek(59_000_000);
    hour.digest()
}

#[cfg(test)]
mod tests {
    use protocol::Micros;

    use super::*;
    use crate::SimulatorOnly;

    #[test]
    fn monitors_do_not_change_digest() {
        let mut simulator = SimulatorOnly::new(5, 7);
        let mut full = FullStack::new(7);
        simulator.play(Micros::from_millis(30_000));
        full.play(30_000_000);
        assert_eq!(simulator.digest(), full.digest());
    }

    #[test]
    fn link_and_seeks_keep_digest() {
        let all = named_digests();
        let digest = |name: &str| all.iter().find(|(other, _)| other == name).unwrap().1.clone();
        assert_eq!(digest("job-a"), digest("job-a-link"));
        let mut straight = Hour::new(2);
        straight.play(59);
        assert_eq!(digest("job-a-seeks"), straight.digest());
    }

    #[test]
    fn workload_has_expected_message_count() {
        for servers in [5, 101] {
            let mut simulator = SimulatorOnly::new(servers, 3);
            let seconds = 10;
            let work = simulator.work(Micros::from_millis(seconds * 1_000));
            let peers = u64::from(servers) - 1;
            // Per second: 20 heartbeats and 10 appends to each peer, their replies, and 20 client
            // messages.
            let expected = (20 + 10) * 2 * peers + 20;
            assert!(work.messages.abs_diff(expected * seconds) * 10 < expected * seconds);
            assert_eq!((work.commits, work.term), (91, 1), "{servers} servers");
        }
    }
}
