//! How many servers? Clusters of several sizes under the same faults, and then a zone outage.

use run_format::{Action, SavedRun, Trigger};
use scene::Order;
use verify::Rng;

use super::{Measure, Row, Setup, Study, Variant};
use crate::batch::{Measurements, Unit};
use crate::settings::size_key;
use crate::{metrics_at, open_valid};

const SIZES: [u8; 5] = [3, 4, 5, 7, 9];
/// 3f + 1 for f from 1 to 4.
const BYZANTINE_SIZES: [u8; 4] = [4, 7, 10, 13];
/// Outages of single servers happen between these two times.
const FAULT_FREE_US: u64 = 2_000_000;
const RUN_US: u64 = 20_000_000;
/// How often each server fails in that time, and for how long, in milliseconds.
const OUTAGES: u64 = 2;
const DOWN_MS: (u64, u64) = (1_000, 4_000);
/// When the largest zone fails, and for how long.
const ZONE_FROM_US: u64 = 25_000_000;
const ZONE_US: u64 = 10_000_000;
/// One server may fail while another one is down for maintenance.
const TOLERATED_MIN: u64 = 2;

const FACTORS: [Measure; 1] = [Measure { label: "Servers", name: "servers", unit: Unit::Number }];
const MEASURES: [Measure; 6] = [
    Measure { label: "Time with a leader", name: "with_leader_percent", unit: Unit::Permille },
    Measure { label: "Successful requests", name: "requests_answered", unit: Unit::Number },
    Measure { label: "Median latency", name: "answer_median_seconds", unit: Unit::Time },
    Measure { label: "p99 latency", name: "answer_p99_seconds", unit: Unit::Time },
    Measure { label: "Messages per request", name: "messages_per_answer", unit: Unit::Tenths },
    Measure {
        label: "Leader in a zone outage",
        name: "zone_outage_with_leader_percent",
        unit: Unit::Permille,
    },
];
const MESSAGES: usize = 4;
const ZONE: usize = 5;

pub(super) fn build(setup: &Setup) -> Result<Study, &'static str> {
    let sizes: &[u8] = if size_key(setup.entry) == "replicas" { &BYZANTINE_SIZES } else { &SIZES };
    let has_zones = 1 < setup.topology.sites;
    let mut variants = Vec::new();
    for &servers in sizes {
        let mut run = SavedRun { until_us: RUN_US, ..setup.cluster(servers)? };
        if has_zones {
            run.until_us = ZONE_FROM_US + ZONE_US;
            let zone = (1..=servers).step_by(setup.topology.sites.into());
            let crash =
                |server| Action::new(Trigger::At(ZONE_FROM_US), &format!("crash s{server}"), "");
            run.script.extend(zone.map(crash));
        }
        variants.extend(Variant::new(vec![servers.into()], run, None));
    }
    let mut assumptions = setup.assumptions();
    assumptions.push(
        "In 20 s each server fails twice for 1 to 4 s, by a crash, a process pause or a disk stall. \
         That is far more often than in production, so compare the rows, not their absolute values."
            .to_owned(),
    );
    let zone = "Afterwards the zone with the most servers fails for 10 s; only the last measure covers that.";
    assumptions.extend(has_zones.then(|| zone.to_owned()));
    assumptions.push(
        "Recommended: the smallest cluster that tolerates two failures, so that one server can fail \
         while another is in maintenance."
            .to_owned(),
    );
    Ok(Study {
        factors: &FACTORS,
        measures: if has_zones { &MEASURES } else { &MEASURES[..ZONE] },
        assumptions,
        csv_measures: ZONE,
        variants,
        seeds: 1,
        pause_us: setup.pause_us,
        add_faults,
        measure_run,
        recommend,
    })
}

/// Adds outages of each server. They depend only on the seed and the server, so a larger cluster
/// has all the faults of a smaller one, plus those of its additional servers.
fn add_faults(run: &mut SavedRun, values: &[u64]) {
    let period_ms = (RUN_US - FAULT_FREE_US) / OUTAGES / 1_000;
    for server in 1..=values[0] {
        let mut rng = Rng::new(run.seed * 100 + server);
        for index in 0..OUTAGES {
            let down_ms = rng.between(DOWN_MS.0, DOWN_MS.1);
            let from_ms =
                FAULT_FREE_US / 1_000 + index * period_ms + rng.below(period_ms - down_ms);
            let [fail, recover] = match rng.below(3) {
                0 => [format!("crash s{server}"), format!("restart s{server}")],
                1 => super::pause(server),
                _ => super::disk_stall(server, down_ms * 1_000),
            };
            for (at_ms, command) in [(from_ms, fail), (from_ms + down_ms, recover)] {
                run.script.push(Action::new(Trigger::At(at_ms * 1_000), &command, ""));
            }
        }
    }
    run.script.order_by_key(|action| match action.trigger {
        Trigger::At(us) => us,
        Trigger::When(_) => u64::MAX,
    });
}

fn measure_run(run: &SavedRun) -> Measurements {
    let mut sim = open_valid(run);
    let metrics = metrics_at(&mut sim, RUN_US);
    let succeeded = u64::from(metrics.requests.succeeded);
    let with_leader = |leaderless_us: u64, total_us: u64| 1_000 - leaderless_us * 1_000 / total_us;
    let mut outcome = vec![
        metrics.leader.map(|leader| with_leader(leader.leaderless_us, RUN_US)),
        Some(succeeded),
        metrics.requests.median_us.map(u64::from),
        metrics.requests.p99_us.map(u64::from),
        (u64::from(metrics.messages()) * 10).checked_div(succeeded),
    ];
    if RUN_US < run.until_us {
        let [before, after] =
            [ZONE_FROM_US, run.until_us].map(|us| metrics_at(&mut sim, us).leader);
        let leaderless_us =
            after.zip(before).map(|(after, before)| after.leaderless_us - before.leaderless_us);
        outcome.push(leaderless_us.map(|us| with_leader(us, ZONE_US)));
    }
    outcome
}

fn recommend(_: &Study, rows: &mut [Row]) -> Option<String> {
    let index = rows.iter().position(|row| TOLERATED_MIN <= row.tolerated)?;
    rows[index].is_recommended = true;
    let (smallest, recommended) = (&rows[0], &rows[index]);
    let messages =
        |row: &Row| row.spreads[MESSAGES].map(|spread| Unit::Tenths.format(spread.median));
    let cost = match messages(recommended).zip(messages(smallest)) {
        Some((more, fewer)) => {
            format!(", at {more} messages per request against {fewer} with {}", smallest.values[0])
        }
        None => ", but too few requests succeed on this network to measure their cost".to_owned(),
    };
    // A cluster that keeps its quorum has a leader for most of the outage.
    let survives = |row: &Row| Some(500 < row.spreads.get(ZONE).copied()??.median);
    let zone = match survives(recommended) {
        None => "",
        Some(true) => ", and they survive a zone outage",
        Some(false) if rows.iter().any(|row| survives(row) == Some(true)) => {
            ", but they do not survive a zone outage"
        }
        Some(false) => ", but no size survives the outage of its largest zone",
    };
    let (servers, tolerated) = (recommended.values[0], recommended.tolerated);
    Some(format!(
        "{servers} servers are the fewest that tolerate {tolerated} failures{cost}{zone}."
    ))
}
