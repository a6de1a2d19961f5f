//! Which timeouts? Heartbeats and election timeouts in one network, and a crash of the leader.

use lab::{SystemEntry, Window};
use sim::saved::{Action, SavedRun, Trigger};

use super::{Cell, Experiment, Measure, Outcome, Place, Row, Unit, opened, play_to, set};

const SERVERS: u8 = 5;
const HEARTBEATS_MS: [u64; 5] = [10, 25, 50, 100, 200];
/// The shortest election timeouts. The longest are twice as long.
const ELECTIONS_MS: [u64; 6] = [50, 100, 200, 400, 800, 1_600];
/// No real network delivers everything: without losses, one heartbeat per timeout would do.
const LOSS_PERMILLE: u16 = 10;
/// When the leader crashes, and how long a run is.
const CRASH_US: u64 = 6_000_000;
const RUN_US: u64 = 16_000_000;

const FACTORS: [Measure; 2] = [
    Measure { label: "Election timeout", name: "election_timeout_seconds", unit: Unit::Time },
    Measure { label: "Heartbeat interval", name: "heartbeat_seconds", unit: Unit::Time },
];
const MEASURES: [Measure; 3] = [
    Measure { label: "Spurious elections", name: "elections_in_vain", unit: Unit::Number },
    Measure { label: "Failover time", name: "no_leader_seconds", unit: Unit::Time },
    Measure { label: "Messages per second", name: "messages_per_second", unit: Unit::Number },
];

pub(super) fn experiment(system: &SystemEntry, place: &Place) -> Result<Experiment, String> {
    let mut cells = Vec::new();
    for election in ELECTIONS_MS {
        for heartbeat in HEARTBEATS_MS.into_iter().filter(|heartbeat| *heartbeat < election) {
            let mut run = SavedRun::new(system.name);
            place.apply(&mut run, SERVERS);
            run.network.loss_permille = LOSS_PERMILLE;
            run.script.push(Action::new(Trigger::At(CRASH_US), "crash leader", ""));
            set(&mut run, "servers", &SERVERS.to_string());
            set(&mut run, "election-timeout", &format!("{election}ms"));
            set(&mut run, "heartbeat-interval", &format!("{heartbeat}ms"));
            if (system.open)(&run).is_err() {
                return Err(format!(
                    "{} has no heartbeat interval and election timeout to configure",
                    system.title
                ));
            }
            let values = [election, heartbeat].map(|ms| ms * 1_000).into();
            cells.push(Cell { values, run });
        }
    }
    Ok(Experiment {
        factors: &FACTORS,
        measures: &MEASURES,
        advice: "Recommended: at most one spurious election in 90% of runs, and a median failover \
             time within 1.5× of the best such setting. The network loses 1% of messages.",
        cells,
        seeds: 1,
        probe,
        advise,
    })
}

fn probe(run: &SavedRun) -> Outcome {
    let mut lab = opened(run);
    play_to(lab.as_mut(), CRASH_US - 1);
    let before = lab.frame(Window::default()).metrics;
    play_to(lab.as_mut(), RUN_US);
    let after = lab.frame(Window::default()).metrics;
    let timeline = lab.timeline(1);
    let epochs = timeline.bands.iter().map(|band| band.epoch).max().unwrap_or(0);
    let leaders = after.leader.zip(before.leader);
    let sent: u64 = before.sent.iter().map(|(_, count)| u64::from(*count)).sum();
    vec![
        // Two are needed: at the start, and after the crash.
        Some(epochs.saturating_sub(2)),
        leaders.map(|(after, before)| after.without_us - before.without_us),
        Some(sent * 1_000_000 / CRASH_US),
    ]
}

/// See the advice of the experiment.
fn advise(rows: &mut [Row]) {
    let fault_free = |row: &Row| row.spreads[0].is_some_and(|vain| vain.high <= 1);
    let outage = |row: &Row| row.spreads[1].map(|outage| outage.median);
    let best = rows.iter().filter(|row| fault_free(row)).filter_map(outage).min();
    for row in rows {
        let is_short = outage(row).zip(best).is_some_and(|(outage, best)| 2 * outage <= 3 * best);
        row.is_advised = fault_free(row) && is_short;
    }
}
