//! The lanes agree with the trace and the client history, under random faults.
//!
//! The readers below follow the documented trace format, and share no code with the lanes. They
//! judge the lanes after every instant of the trace, and at the start of every interval, so a time
//! that is off by a microsecond is found.

mod cluster;
mod holders;
mod leader;
mod reports;
mod requests;
mod runs;
mod sessions;
mod states;

use std::collections::BTreeSet;
use std::fmt::Debug;

use playback::OpensAt;
use protocol::{NodeId, NodeSet};
use run_format::link;
use serde_json::Value;
use view_model::{Interval, LaneValue, Lanes, Topic};

use self::cluster::{Cluster, number};
use self::runs::{Case, Record};
use crate::harness::{MS, Sim, assert_all_systems, scripted};

/// The first disagreement, if there is one.
type Verdict = Result<(), String>;

/// Follows some topics through a trace.
trait Reader {
    /// Takes in a line of the trace, which `cluster` already includes.
    fn read(&mut self, step: &Value, cluster: &Cluster);

    /// Judges the lanes at a time up to which all lines have been read.
    fn check(&mut self, cluster: &Cluster, now: Instant<'_>) -> Verdict;
}

/// The lanes at one time.
#[derive(Clone, Copy)]
struct Instant<'a> {
    lanes: &'a Lanes,
    at_us: u64,
}

impl<'a> Instant<'a> {
    /// A topic without a lane is idle.
    fn value(self, topic: &Topic) -> &'a LaneValue {
        let interval = self.lanes.get(topic).and_then(|lane| lane.at(self.at_us));
        interval.map_or(&LaneValue::Idle, |it| &it.value)
    }

    fn expect(self, topic: &Topic, expected: &LaneValue) -> Verdict {
        equal(topic, self.value(topic), expected)
    }
}

#[expect(clippy::fn_params_excessive_bools, reason = "a condition, as in `assert!`")]
fn ensure(holds: bool, complaint: impl FnOnce() -> String) -> Verdict {
    if holds { Ok(()) } else { Err(complaint()) }
}

fn equal<T: Debug + PartialEq>(what: impl Debug, found: &T, expected: &T) -> Verdict {
    ensure(found == expected, || format!("{what:?} is {found:?}, but should be {expected:?}"))
}

/// For facts that the trace does not settle: these nodes must be there, and those may.
fn between(what: impl Debug, found: NodeSet, must: NodeSet, may: NodeSet) -> Verdict {
    ensure(must.without(found).is_empty() && found.without(may).is_empty(), || {
        format!("{what:?} has {found:?}, but must have {must:?}, and may have {may:?}")
    })
}

fn compare_with_trace(trace: &[Value], lanes: &Lanes) -> Verdict {
    let mut cluster = Cluster::new(&trace[0]);
    equal("the roster", &lanes.names, &cluster.names)?;
    let mut readers: [Box<dyn Reader>; 4] = [
        Box::new(leader::Leaders::default()),
        Box::new(holders::Bids::default()),
        Box::new(sessions::Sessions::default()),
        Box::new(states::States::default()),
    ];
    let steps = &trace[1..trace.len() - 1];
    let starts = lanes.lanes.iter().flat_map(|lane| &lane.intervals).map(|it| it.from_us);
    let times: BTreeSet<u64> = steps.iter().map(|it| number(&it["at_us"])).chain(starts).collect();
    let mut steps = steps.iter().peekable();
    for at_us in times {
        while let Some(step) = steps.next_if(|it| number(&it["at_us"]) <= at_us) {
            cluster.read(step);
            readers.iter_mut().for_each(|reader| reader.read(step, &cluster));
        }
        let now = Instant { lanes, at_us };
        let verdict = readers.iter_mut().try_for_each(|reader| reader.check(&cluster, now));
        verdict.map_err(|complaint| format!("at {at_us} µs, {complaint}"))?;
    }
    Ok(())
}

fn compare(record: &Record, lanes: &Lanes) -> Verdict {
    reports::check_structure(lanes, &record.trace)?;
    compare_with_trace(&record.trace, lanes)?;
    requests::check(lanes, &record.history)
}

/// The name of an enum's variant.
fn variant(value: &impl Debug) -> String {
    format!("{value:?}").chars().take_while(char::is_ascii_alphabetic).collect()
}

/// What the readers have judged, as in `Lock:Conflict`. They never see an interval without length.
#[expect(clippy::wildcard_enum_match_arm, reason = "few topics and values have details")]
fn exercised(lanes: &Lanes) -> BTreeSet<String> {
    let mut kinds = BTreeSet::new();
    for lane in &lanes.lanes {
        let topic = match &lane.topic {
            Topic::Holder(resource) => variant(&resource.kind),
            other => variant(other),
        };
        for Interval { value, .. } in lane.intervals.iter().filter(|it| 0 < it.duration_us()) {
            let details = match value {
                LaneValue::Sessions { expired, .. } => vec![("expired", !expired.is_empty())],
                LaneValue::List { dead, missing } => {
                    vec![("dead", !dead.is_empty()), ("missing", !missing.is_empty())]
                }
                _ => vec![("watches", value.waiters().iter().any(|it| it.watches.is_some()))],
            };
            kinds.insert(format!("{topic}:{}", variant(value)));
            let present = details.into_iter().filter(|(_, is_present)| *is_present);
            kinds.extend(present.map(|(detail, _)| format!("{topic}:{detail}")));
        }
    }
    kinds
}

fn check_case(case: &Case) -> Vec<String> {
    let mut failures = Vec::new();
    let mut kinds = BTreeSet::new();
    for seed in 0..test_tier::pick(3, 12) {
        // The default tier plays only the seeds that it needs to reach everything that is expected.
        if !test_tier::is_long() && case.expected.iter().all(|kind| kinds.contains(*kind)) {
            break;
        }
        let (mut record, halfway) = case.play(seed);
        let lanes = record.sim.0.timeline().lanes();
        kinds.extend(exercised(&lanes));
        let verdicts = [
            compare(&record, &lanes),
            reports::check_metrics(&lanes, &mut record.sim),
            reports::check_seeking(&lanes, &halfway, &mut record.sim),
        ];
        for complaint in verdicts.into_iter().filter_map(Result::err) {
            let link = link::encode(&record.sim.0.save(OpensAt::Start));
            failures.push(format!("{}, seed {seed}: {complaint}\n{link}", case.deployment));
        }
    }
    let absent = case.expected.iter().filter(|kind| !kinds.contains(**kind));
    failures.extend(absent.map(|kind| format!("{}: no run had {kind}", case.deployment)));
    failures
}

#[test]
#[ignore = "slow: plays many runs"]
fn lanes_agree_with_trace() {
    assert_all_systems(|entry| runs::cases(entry).iter().flat_map(check_case).collect());
}

#[test]
#[ignore = "slow: plays many runs"]
fn lanes_of_users_node_agree_with_trace() {
    let failures = check_case(&runs::users_raft());
    assert!(failures.is_empty(), "\n{}\n", failures.join("\n"));
}

/// Compares the lanes of a scripted run that ends at this time.
fn compare_script(fields: &str, commands: &[(u64, &str)], end_ms: u64) -> Verdict {
    let mut sim = Sim::open(&scripted(fields, commands));
    sim.run_for(end_ms * MS);
    let lanes = sim.0.timeline().lanes();
    compare(&Record::of(sim), &lanes)
}

#[test]
fn calls_beside_one_that_hangs_are_not_stalled() {
    assert_eq!(compare_script("system = 'registry'", &[(3_000, "crash i1")], 6_000), Ok(()));
}

#[test]
fn request_counts_after_pause_of_its_client() {
    let commands = [(100, "c1 put x 1"), (110, "pause c1"), (300, "resume c1")];
    let idle = "system = 'pbft'\nconfig = { think = 'off' }";
    assert_eq!(compare_script(idle, &commands, 400), Ok(()));
}

#[test]
fn wait_for_first_leader_is_left_out_of_the_latency() {
    let idle = "system = 'raft'\nconfig = { think = 'off' }";
    let mut sim = Sim::open(&scripted(idle, &[(1, "c1 put x 1"), (1_000, "c1 put x 2")]));
    sim.run_for(1_500 * MS);
    let lanes = sim.0.timeline().lanes();
    let intervals = &lanes.get(&Topic::Requests(None)).unwrap().intervals;
    let succeeded: u32 = intervals.iter().map(|it| it.requests.succeeded).sum();
    let timed: u32 = intervals.iter().map(|it| it.requests.timed).sum();
    assert_eq!((succeeded, timed), (2, 1));
}

#[test]
fn free_lock_is_no_outage_while_its_only_waiter_is_paused() {
    let fields = "system = 'zookeeper'\nconfig = { clients = 2 }";
    let commands =
        [(400, "c1 lock /lock"), (800, "c2 lock /lock"), (1_000, "pause c2"), (1_100, "c1 unlock")];
    let mut sim = Sim::open(&scripted(fields, &commands));
    sim.run_for(1_500 * MS);
    let lanes = sim.0.timeline().lanes();
    assert_eq!(lanes.main().unwrap().last().value, LaneValue::Idle);
    assert_eq!(compare(&Record::of(sim), &lanes), Ok(()));
}

#[test]
fn value_is_chosen_when_acceptance_is_durable() {
    assert_eq!(compare_script("system = 'paxos'\nconfig = { roles = 'apart' }", &[], 200), Ok(()));
}

#[test]
#[ignore = "slow: plays many runs"]
fn successor_is_stuck_until_it_commits_what_was_pending() {
    let busy = "system = 'etcd'\nconfig = { think = '10ms' }";
    let mut runs = (3_000..3_200).step_by(10).map(|at_ms| {
        let mut sim = Sim::open(&scripted(busy, &[(at_ms, "crash leader")]));
        sim.run_for(6_000 * MS);
        (sim.0.timeline().lanes(), sim)
    });
    let is_stuck = |(lanes, _): &(Lanes, Sim)| exercised(lanes).contains("Leader:Stuck");
    let (lanes, sim) = runs.find(is_stuck).expect("one crash interrupts a write");
    assert_eq!(compare(&Record::of(sim), &lanes), Ok(()));
}

/// The same value with other nodes, or another value if it names none.
#[expect(clippy::wildcard_enum_match_arm, reason = "any other value will do")]
fn falsified(value: &LaneValue) -> LaneValue {
    let other = |node: NodeId| NodeId(node.0 ^ 1);
    let others = |nodes: NodeSet| nodes.union([NodeId(0)].into_iter().collect()).iter().skip(1);
    match value.clone() {
        LaneValue::Leader { node, epoch } => LaneValue::Leader { node: other(node), epoch },
        LaneValue::Holder(node) => LaneValue::Holder(other(node)),
        LaneValue::Chosen(chosen) => LaneValue::Chosen(
            [view_model::Proposal { ballot: "0.0".to_owned(), ..chosen[0].clone() }].into(),
        ),
        LaneValue::Sessions { open, expired, deleted } => {
            let open = others(open).map(|it| NodeId(it.0 + 1)).collect();
            LaneValue::Sessions { open, expired, deleted }
        }
        LaneValue::Served => LaneValue::Stalled,
        _ => LaneValue::Idle,
    }
}

#[test]
#[ignore = "slow: plays the runs of a negative control"]
fn rejects_tampered_lanes() {
    type Tampering = fn(&mut Vec<Interval>, usize);
    let tamperings: [(&str, Tampering); 3] = [
        ("an earlier start", |all, index| {
            let from_us = all[index - 1].from_us + all[index - 1].duration_us() / 2;
            all[index - 1].to_us = from_us;
            all[index].from_us = from_us;
        }),
        ("another value", |all, index| all[index].value = falsified(&all[index].value)),
        ("a dropped interval", |all, index| all[index - 1].to_us = all.remove(index).to_us),
    ];
    for (system, kinds) in [
        ("zookeeper", &["Leader", "Holder", "Queue", "Sessions"][..]),
        ("redis", &["Holder", "Queue", "Sessions"]),
        ("paxos", &["Chosen", "Nodes"]),
        ("registry", &["List"]),
        ("raft", &["Leader", "Served"]),
    ] {
        let (record, _) = runs::cases(synod_catalog::find(system).unwrap())[0].play(0);
        let lanes = record.sim.0.timeline().lanes();
        // Without the check of the structure, which would reject a shifted time by its step alone.
        let judge = |lanes: &Lanes| {
            compare_with_trace(&record.trace, lanes).and(requests::check(lanes, &record.history))
        };
        assert_eq!(judge(&lanes), Ok(()));
        for kind in kinds {
            let is_target = |pair: &[Interval]| {
                variant(&pair[1].value) == *kind && pair.iter().all(|it| 1 < it.duration_us())
            };
            let mut targets = lanes.lanes.iter().enumerate().filter_map(|(lane, it)| {
                Some((lane, it.intervals.windows(2).position(is_target)? + 1))
            });
            let (lane, index) = targets.next().unwrap_or_else(|| panic!("{system} lacks {kind}"));
            for (name, tamper) in tamperings {
                let mut tampered = lanes.clone();
                tamper(&mut tampered.lanes[lane].intervals, index);
                assert!(judge(&tampered).is_err(), "{system}, {kind}: {name} is accepted");
            }
        }
    }
}
