//! How many servers? Clusters of several sizes under the same faults.

use lab::{Rng, SystemEntry, Window};
use sim::saved::{Action, SavedRun, Trigger};

use super::{Cell, Experiment, Measure, Outcome, Place, Unit, opened, play_to, set};

const SIZES: [u8; 5] = [3, 4, 5, 7, 9];
/// How long a run is, and after what time faults begin.
const RUN_US: u64 = 20_000_000;
const FAULT_FREE_US: u64 = 2_000_000;
/// How often each server fails in a run, and how long it stays down, in milliseconds.
const OUTAGES: u64 = 2;
const DOWN_MS: (u64, u64) = (1_000, 4_000);

const FACTORS: [Measure; 1] = [Measure { label: "Servers", name: "servers", unit: Unit::Number }];
const MEASURES: [Measure; 5] = [
    Measure { label: "Time with a leader", name: "with_leader_percent", unit: Unit::Permille },
    Measure { label: "Successful requests", name: "requests_answered", unit: Unit::Number },
    Measure { label: "Median latency", name: "answer_median_seconds", unit: Unit::Time },
    Measure { label: "p99 latency", name: "answer_p99_seconds", unit: Unit::Time },
    Measure { label: "Messages per request", name: "messages_per_answer", unit: Unit::Tenths },
];

pub(super) fn experiment(system: &SystemEntry, place: &Place) -> Result<Experiment, String> {
    // The clients of the others ask only once, or only when told to.
    if !system.has_leader || system.has_tree {
        let title = system.title;
        return Err(format!(
            "This experiment needs clients that send requests continuously, which {title} does \
             not have"
        ));
    }
    let cell = |servers: u8| {
        let mut run = SavedRun::new(system.name);
        set(&mut run, "clients", "2");
        place.apply(&mut run, servers);
        let opens = ["servers", "replicas"].into_iter().find_map(|key| {
            let mut run = run.clone();
            set(&mut run, key, &servers.to_string());
            (system.open)(&run).ok().map(|_| run)
        });
        opens.map(|run| Cell { values: vec![servers.into()], run })
    };
    Ok(Experiment {
        factors: &FACTORS,
        measures: &MEASURES,
        advice: "",
        cells: SIZES.into_iter().filter_map(cell).collect(),
        seeds: 1,
        probe,
        advise: |_| {},
    })
}

fn probe(run: &SavedRun) -> Outcome {
    let mut run = run.clone();
    let size = run.config.iter().find(|it| it.key == "servers" || it.key == "replicas");
    let servers = size.and_then(|size| size.value.parse().ok()).expect("each cell sets it");
    add_outages(&mut run, servers);
    let mut lab = opened(&run);
    play_to(lab.as_mut(), RUN_US);
    let metrics = lab.frame(Window::default()).metrics;
    let sent: u64 = metrics.sent.iter().map(|(_, count)| u64::from(*count)).sum();
    let answered = u64::from(metrics.requests.answered);
    let with_leader = metrics.leader.map(|leader| 1_000 - leader.without_us * 1_000 / RUN_US);
    vec![
        with_leader,
        Some(answered),
        metrics.requests.median_us.map(u64::from),
        metrics.requests.p99_us.map(u64::from),
        (sent * 10).checked_div(answered),
    ]
}

/// Lets each server crash and come back. When depends on the seed and on the server alone, so a larger
/// cluster has the faults of a smaller one, and those of its further servers.
fn add_outages(run: &mut SavedRun, servers: u8) {
    let part_ms = (RUN_US - FAULT_FREE_US) / OUTAGES / 1_000;
    for server in 1..=servers {
        let mut rng = Rng::new(run.seed * 100 + u64::from(server));
        for nth in 0..OUTAGES {
            let down_ms = rng.between(DOWN_MS.0, DOWN_MS.1);
            let from_ms = FAULT_FREE_US / 1_000 + nth * part_ms + rng.below(part_ms - down_ms);
            for (at_ms, verb) in [(from_ms, "crash"), (from_ms + down_ms, "restart")] {
                let words = format!("{verb} s{server}");
                run.script.push(Action::new(Trigger::At(at_ms * 1_000), &words, ""));
            }
        }
    }
}
