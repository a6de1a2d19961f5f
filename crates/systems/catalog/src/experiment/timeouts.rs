//! Which timeouts? Short ones fail over quickly, but mistake a paused leader for a crashed one.

use run_format::{Action, SavedRun, Trigger};
use view_model::{SettingForm, format_duration};

use super::{Annotation, Measure, Row, Setup, Study, Variant};
use crate::batch::{Measurements, Unit};
use crate::settings::{defaults, is_leader_timeout, set};
use crate::{metrics_at, open_valid};

const SERVERS: u8 = 5;
/// The cluster size for PBFT, which has no heartbeats.
const REPLICAS: u8 = 4;
const HEARTBEAT: &str = "heartbeat-interval";
const HEARTBEATS_MS: [u64; 5] = [10, 25, 50, 100, 200];
/// The shortest election timeouts. The longest are twice as long.
const ELECTIONS_MS: [u64; 7] = [50, 100, 200, 400, 800, 1_000, 1_600];
/// etcd's default election timeout and heartbeat interval.
const ETCD_MS: (u64, u64) = (1_000, 100);
/// No real network delivers everything: without losses, one heartbeat per timeout would do.
const LOSS_PERMILLE: u16 = 10;
/// The time for the first election, between two pauses, and for the failover.
const START_US: u64 = 6_000_000;
const GAP_US: u64 = 600_000;
const FAILOVER_US: u64 = 8_000_000;

const FACTORS: [Measure; 2] = [
    Measure { label: "Election timeout", name: "election_timeout_seconds", unit: Unit::Time },
    Measure { label: "Heartbeat interval", name: "heartbeat_seconds", unit: Unit::Time },
];
const VIEW_FACTORS: [Measure; 1] = [Measure {
    label: "View-change timeout",
    name: "view_change_timeout_seconds",
    unit: Unit::Time,
}];
const MEASURES: [Measure; 3] = [
    Measure { label: "Spurious elections", name: "elections_in_vain", unit: Unit::Number },
    Measure { label: "Failover time", name: "no_leader_seconds", unit: Unit::Time },
    Measure { label: "Messages per second", name: "messages_per_second", unit: Unit::Number },
];
const VIEW_MEASURES: [Measure; 3] =
    [Measure { label: "Spurious view changes", ..MEASURES[0] }, MEASURES[1], MEASURES[2]];

pub(super) fn build(setup: &Setup) -> Result<Study, &'static str> {
    let forms = defaults(setup.entry);
    let has_heartbeat = forms.iter().any(|form| form.key == HEARTBEAT);
    let servers = if has_heartbeat { SERVERS } else { REPLICAS };
    let run = with_faults(setup.cluster(servers)?, servers, setup.pause_us);
    let timeout = forms.iter().find(|form| is_leader_timeout(form));
    let timeout = timeout.ok_or("an election timeout")?;
    let variants = if has_heartbeat {
        heartbeat_variants(setup, &run, timeout)
    } else {
        view_change_variants(&run, timeout)
    };
    let mut assumptions = setup.assumptions();
    assumptions.extend([
        format!(
            "Each of {servers} servers has one process pause and one disk stall of {}, one at a \
             time, and then the leader crashes. The network loses 1% of messages.",
            format_duration(setup.pause_us)
        ),
        match has_heartbeat {
            true => format!(
                "etcd's rules: an election timeout of at least 5 heartbeat intervals and 10 round \
                 trips of {}, and a heartbeat interval of at least half a round trip.",
                format_duration(setup.topology.round_trip_us())
            ),
            false => "The client timeout equals the view-change timeout.".to_owned(),
        },
        format!(
            "Recommended: {}nothing spurious in 90% of runs, and a failover time within 1.5× of \
             that of the shortest such timeout.",
            if has_heartbeat { "within these rules, " } else { "" }
        ),
    ]);
    Ok(Study {
        factors: if has_heartbeat { &FACTORS } else { &VIEW_FACTORS },
        measures: if has_heartbeat { &MEASURES } else { &VIEW_MEASURES },
        assumptions,
        csv_measures: MEASURES.len(),
        variants,
        seeds: 1,
        pause_us: setup.pause_us,
        add_faults: |_, _| {},
        measure_run,
        recommend,
    })
}

/// Pauses each server, then stalls the disk of each, then crashes the leader.
fn with_faults(mut run: SavedRun, servers: u8, pause_us: u64) -> SavedRun {
    let servers = 1..=u64::from(servers);
    let stalls = servers.clone().map(|server| super::disk_stall(server, pause_us));
    let mut at_us = START_US;
    for [begin, end] in servers.map(super::pause).chain(stalls) {
        run.script.push(Action::new(Trigger::At(at_us), &begin, ""));
        run.script.push(Action::new(Trigger::At(at_us + pause_us), &end, ""));
        at_us += pause_us + GAP_US;
    }
    run.script.push(Action::new(Trigger::At(at_us), "crash leader", ""));
    run.network.loss_permille = LOSS_PERMILLE;
    run.until_us = at_us + FAILOVER_US;
    run
}

/// Each election timeout with each shorter heartbeat interval that the system accepts.
fn heartbeat_variants(setup: &Setup, run: &SavedRun, timeout: &SettingForm) -> Vec<Variant> {
    let pairs =
        ELECTIONS_MS.into_iter().flat_map(|it| HEARTBEATS_MS.map(|heartbeat| (it, heartbeat)));
    let variant = |(election, heartbeat): (u64, u64)| {
        let mut run = run.clone();
        set(&mut run, HEARTBEAT, &format!("{heartbeat}ms"));
        set(&mut run, &timeout.key, &format!("{election}ms"));
        let values = [election, heartbeat].map(|ms| ms * 1_000);
        let violated =
            violated_rule(values, setup.topology.round_trip_us()).map(Annotation::Violates);
        let annotation =
            violated.or(((election, heartbeat) == ETCD_MS).then_some(Annotation::EtcdDefaults));
        Variant::new(values.into(), run, annotation)
    };
    pairs.filter(|(election, heartbeat)| heartbeat < election).filter_map(variant).collect()
}

/// Each view-change timeout. Backups start their timers only when a client has timed out.
fn view_change_variants(run: &SavedRun, timeout: &SettingForm) -> Vec<Variant> {
    let variant = |ms: u64| {
        let mut run = run.clone();
        set(&mut run, &timeout.key, &format!("{ms}ms"));
        set(&mut run, "timeout", &format!("{ms}ms"));
        Variant::new(vec![ms * 1_000], run, None)
    };
    ELECTIONS_MS.into_iter().filter_map(variant).collect()
}

/// etcd refuses to start if the first rule is broken. The others are in its tuning guide
/// (<https://etcd.io/docs/v3.6/tuning/>).
fn violated_rule([election, heartbeat]: [u64; 2], round_trip: u64) -> Option<&'static str> {
    let rules = [
        (5 * heartbeat <= election, "timeout under 5 heartbeats"),
        (10 * round_trip <= election, "timeout under 10 round trips"),
        (round_trip <= 2 * heartbeat, "heartbeat under half a round trip"),
    ];
    rules.into_iter().find(|(holds, _)| !holds).map(|(_, rule)| rule)
}

fn measure_run(run: &SavedRun) -> Measurements {
    let (mut sim, crash_us) = (open_valid(run), run.until_us - FAILOVER_US);
    let [start, before, after] =
        [START_US - 1, crash_us - 1, run.until_us].map(|us| metrics_at(&mut sim, us));
    let sent = u64::from(before.messages() - start.messages());
    let (pauses, failover) = (start.leader.zip(before.leader), before.leader.zip(after.leader));
    vec![
        pauses.map(|(from, to)| (to.elections - from.elections).into()),
        failover.map(|(from, to)| to.leaderless_us - from.leaderless_us),
        Some(sent * 1_000_000 / (crash_us - START_US)),
    ]
}

fn recommend(experiment: &Study, rows: &mut [Row]) -> Option<String> {
    let failover = |row: &Row| row.spreads[1].map(|spread| spread.median);
    let is_safe = |row: &Row| {
        !matches!(row.annotation, Some(Annotation::Violates(_)))
            && row.spreads[0].is_some_and(|spurious| spurious.high == 0)
            && row.spreads[1].is_some_and(|failover| failover.high < FAILOVER_US)
    };
    let pause = format_duration(experiment.pause_us);
    let [timeout, spurious] =
        [experiment.factors[0], experiment.measures[0]].map(|it| it.label.to_lowercase());
    let rules = if experiment.factors == FACTORS { " within etcd's rules" } else { "" };
    // For equal timeouts, the longest heartbeat interval sends the fewest messages.
    let safe = rows.iter().filter(|row| is_safe(row));
    let Some(best) =
        safe.min_by_key(|row| (row.values[0], std::cmp::Reverse(row.values.get(1)))).cloned()
    else {
        let longest = format_duration(rows.last()?.values[0]);
        return Some(format!(
            "With pauses of {pause} on this network, no {timeout} up to {longest} avoids {spurious}{rules}."
        ));
    };
    let best_us = failover(&best)?;
    for row in rows.iter_mut() {
        row.is_recommended = is_safe(row) && failover(row).is_some_and(|us| 2 * us <= 3 * best_us);
    }
    let time = |us: u64| Unit::Time.format(us);
    let heartbeat = best.values.get(1).map(|us| format!(" with {} heartbeats", time(*us)));
    let etcd = rows.iter().find(|row| row.annotation == Some(Annotation::EtcdDefaults));
    let etcd = match etcd.and_then(|row| Some((row, failover(row)?))) {
        Some((row, _)) if row.values == best.values => ", and these are etcd's defaults".to_owned(),
        Some((_, us)) => format!(", against {} with etcd's defaults", time(us)),
        None => String::new(),
    };
    Some(format!(
        "With pauses of {pause}, {} is the shortest {timeout} that avoids {spurious}{rules}; it \
         fails over in {}{}{etcd}.",
        time(best.values[0]),
        time(best_us),
        heartbeat.unwrap_or_default(),
    ))
}
