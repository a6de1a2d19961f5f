//! A summary puts a violation first, then a lost write, and then the present.

use playback::OpensAt;
use protocol::Micros;
use run_format::Expect;
use system_api::{key_note, note_text};
use verify::Rng;
use view_model::{Bug, FindingKind, Health, LaneClaim, LaneValue, Lanes, Outcome, Topic};

use super::lane_claims::span_of;
use super::truth::{Replayed, falsehood};
use crate::harness::{Deployment, MS, SECOND, Sim, assert_all_systems, scenario, scripted};

/// The summary of a script after this many seconds.
fn summary(system: &str, config: &str, seconds: u64, commands: &[(u64, &str)]) -> String {
    let fields = format!("system = '{system}'\nuntil = '{seconds}s'\nconfig = {{ {config} }}");
    let saved = scripted(&fields, commands);
    let summary = Sim::played(&saved).0.summary();
    let run = Replayed::of(&saved, 1, summary.lanes.end_us);
    assert_eq!(falsehood(&summary, [&run, &run]), None);
    summary.text().into()
}

/// The same for two clients of ZooKeeper, of which c1 leads.
fn election(seconds: u64, faults: &[(u64, &str)]) -> String {
    let candidates = [(1_000, "c1 elect /election"), (2_000, "c2 elect /election")];
    summary("zookeeper", "clients = 2", seconds, &[&candidates, faults].concat())
}

#[test]
fn diagnosis_goes_before_an_ended_outage() {
    let faults = [
        (3_000, "crash c1"),
        (3_000, "crash s1"),
        (3_000, "crash s2"),
        (20_000, "restart s1"),
        (21_500, "crash s1"),
    ];
    assert_eq!(election(30, &faults), "Nobody has led for 27 s. No quorum: 1 of 3 servers is up.");
    let recovered = election(30, &faults[..4]);
    assert!(recovered.ends_with("The servers had no working leader for 17.1 s."), "{recovered}");
}

#[test]
fn expired_leader_only_believes() {
    let script = [(1_000, "c1 elect /election"), (2_000, "pause c1"), (3_000, "isolate c1")];
    assert_eq!(
        summary("zookeeper", "clients = 1", 30, &script),
        "c1 still believes that it leads. The session of c1 expired while it was paused, so it did not know."
    );
    let config = "clients = 1, recipe = 'election', session-ttl = 5";
    assert_eq!(
        summary("etcd", config, 15, &[(5_000, "pause c1"), (6_000, "isolate c1")]),
        "c1 still believes that it leads. The lease of c1 expired while it was paused, so it did not know."
    );
}

#[test]
fn lasting_outage_is_not_counted() {
    let crashes = [1_000, 3_000, 5_000].map(|ms| (ms, "crash leader"));
    assert_eq!(
        summary("raft", "servers = 5", 30, &crashes),
        "There has been no working leader for 25 s. No quorum: 2 of 5 servers are up."
    );
}

#[test]
fn lasting_outage_goes_before_a_longer_one() {
    let faults = [
        (1_000, "crash s1"),
        (1_000, "crash s2"),
        (12_000, "restart s1"),
        (17_000, "crash leader"),
    ];
    assert_eq!(
        summary("raft", "servers = 3", 20, &faults),
        "There has been no working leader for 3 s. No quorum: 1 of 3 servers is up."
    );
}

#[test]
fn lasting_outage_does_not_hide_a_conflict() {
    let faults =
        [(3_000, "pause c1"), (9_000, "resume c1"), (12_000, "crash s1"), (12_000, "crash s2")];
    assert_eq!(
        election(20, &faults),
        "c1 and c2 both believed for 4.3 s that they led. Nobody has led for 8 s. No quorum: 1 of 3 servers is up."
    );
}

#[test]
fn lasting_outage_of_another_lane_goes_first() {
    assert_eq!(
        summary(
            "raft",
            "servers = 5, clients = 1",
            12,
            &[(1_000, "crash leader"), (4_000, "isolate c1")]
        ),
        "No request has succeeded for 8 s. Earlier, there was no working leader for 177 ms. Then s4 took over. s4 won the votes of 3 of 5 servers, which is a majority."
    );
}

#[test]
fn withdrawn_candidate_is_no_incident() {
    let script = [
        (1_000, "c3 create /latch"),
        (2_000, "c1 elect /latch"),
        (2_060, "c1 release"),
        (3_000, "c2 elect /latch"),
    ];
    assert_eq!(summary("zookeeper", "", 6, &script), "c2 leads.");
}

/// How a summary passes off trouble that goes on as past.
fn false_past(summary: &Outcome) -> Option<String> {
    let lanes = &summary.lanes;
    let (lane, first) = summary.claims().into_iter().next()?;
    if span_of(&first).is_some_and(|span| span.end == lanes.end_us) {
        let later = Lanes { end_us: lanes.end_us + 1, ..lanes.clone() };
        let is_past = lanes.clause(lane, &first) == later.clause(lane, &first);
        return is_past.then(|| "it has the words of trouble that has ended".to_owned());
    }
    if matches!(first, LaneClaim::Change(_)) {
        return None;
    }
    let lasting = lanes.lanes.iter().find(|other| {
        let least = if other.topic == lane.topic { Health::Degraded } else { Health::Outage };
        least <= other.topic.health(&other.last().value)
            && !matches!(other.topic, Topic::Requests(Some(_)))
            && !other.ends_in_handover()
    })?;
    Some(format!("the trouble of {:?} goes on", lasting.topic))
}

#[test]
#[ignore = "slow: plays many seeds"]
fn what_is_told_as_past_has_ended() {
    assert_all_systems(|entry| {
        let variants = Deployment::variants(entry);
        let mut failures = Vec::new();
        for seed in 0..test_tier::pick(4, 100) {
            let rng = &mut Rng::new(seed);
            let deployment = rng.pick(&variants.iter().collect::<Vec<_>>()).unwrap();
            let mut sim = deployment.warm_up();
            let mut faults = Vec::new();
            for _ in 0..8 {
                let other = sim.random_fault(rng);
                let fault = rng.pick(&["crash leader", "restart crashed", &other, &other]).unwrap();
                if sim.0.intervene(fault).is_err() {
                    continue;
                }
                faults.push((sim.now(), fault.to_owned()));
                sim.run_for(rng.pick(&[100 * MS, SECOND, 3 * SECOND]).unwrap());
                let summary = sim.0.summary();
                let run = Replayed::of(&sim.0.save(OpensAt::Start), 1, sim.now());
                if let Some(problem) =
                    false_past(&summary).or_else(|| falsehood(&summary, [&run, &run]))
                {
                    let (text, now_us) = (summary.text(), sim.now());
                    failures.push(format!(
                        "{deployment}, {faults:?}, at {now_us}: {problem} in: {text}"
                    ));
                    break;
                }
            }
        }
        failures
    });
}

#[test]
fn lost_write_is_told_without_any_incident() {
    let commands = [(1_000, "c2 SENTINEL failover mymaster"), (4_000, "c1 -h s1 SET k 1")];
    let text = summary("redis", "deployment = 'sentinel', think = 'off'", 16, &commands);
    let loss = "After 10.2 s as a stale master, s1 copied the data of s2, and discarded 1 acknowledged write.";
    assert!(text.starts_with(loss), "{text}");
}

#[test]
#[ignore = "slow: plays every scenario with a violation"]
fn violation_comes_first() {
    let mut judged = 0;
    for entry in synod_catalog::scenarios() {
        let saved = scenario(entry.slug);
        let Some(Expect::Violates(expected)) = &saved.expect else { continue };
        let summary = Sim::played(&saved).0.summary();
        let text = summary.text().to_lowercase();
        let Some(FindingKind::Violation { invariant, evidence }) =
            summary.violation().map(|found| &found.kind)
        else {
            panic!("{}: {text}", entry.slug)
        };
        assert_eq!(invariant, expected, "{}", entry.slug);
        // Two holders or two chosen values are told by their lane.
        let is_first = match summary.claims().first() {
            _ if summary.told_violation().is_some() => text.starts_with(&evidence.to_lowercase()),
            Some((_, LaneClaim::Lasted(LaneValue::Conflict(_), _))) => true,
            Some((lane, LaneClaim::Change(index))) => lane.health(*index) == Health::Unsafe,
            _ => false,
        };
        assert!(is_first, "{}: {text}", entry.slug);
        judged += 1;
    }
    assert!(judged > 69, "only {judged} scenarios");
}

#[test]
fn reason_follows_the_injected_bug() {
    let text = Sim::played(&scenario("stubborn-proposer")).0.summary().text();
    assert!(text.ends_with("its own “y” in ballot 1.2, whatever the promises reported."), "{text}");
}

#[test]
#[ignore = "slow: plays every injected bug"]
fn usual_key_note_is_not_quoted_for_a_bug() {
    assert_all_systems(|entry| {
        let bugs = entry.bugs;
        let with_bug = |bug: &Bug| {
            let plain = Deployment::baseline(entry).with(run_format::BUG_KEY, bug.name);
            bug.needs.iter().fold(plain, |run, (key, value)| run.with(key, value)).run
        };
        let scenarios = entry.scenarios.iter().map(|entry| scenario(entry.slug));
        let scenarios =
            scenarios.filter(|run| run.config.iter().any(|set| set.key == run_format::BUG_KEY));
        let mut failures = Vec::new();
        let mut affected = 0;
        for saved in bugs.iter().map(with_bug).chain(scenarios) {
            let (mut run, script) = crate::given_state::open(&saved);
            let mut events = Vec::new();
            while run.world().steps() < 1_000
                && run.step(&script, Micros(saved.length_us()), &mut events).is_some()
            {
                for event in events.drain(..) {
                    let sim::Event::Note { node, note } = event else { continue };
                    if note_text(run.world(), node, &note).shows_bug {
                        affected += 1;
                        let quoted = key_note(run.world(), run.observed(), node, &note);
                        failures.extend(
                            quoted.map(|key| key.kind).filter(|kind| !kind.contains("bug=")),
                        );
                    }
                }
            }
        }
        assert!(bugs.len() <= affected, "only {affected} notes show a bug");
        failures
    });
}
