//! Which findings a fault has, whatever their words.

use std::rc::Rc;

use playback::{OpensAt, Seek};
use run_format::SavedRun;
use view_model::{Effect, FindingKind, Health, LaneValue, Outcome, Topic};

use super::slide;
use crate::harness::{MS, SECOND, Sim, scenario, scripted};

/// The kind of the key note that an outcome quotes, and whether it is new.
fn reason(outcome: &Outcome) -> Option<(&str, bool)> {
    let finding = outcome.reason()?;
    Some((finding.note().map_or("diagnosis", |note| &note.kind), finding.is_new))
}

fn incident(outcome: &Outcome) -> Option<&LaneValue> {
    let Effect::Incident(index) = outcome.effect else { return None };
    Some(&outcome.lane()?.intervals[index].value)
}

#[test]
#[ignore = "slow: replays runs to test their causes"]
fn outcome_is_about_the_last_intervention() {
    let mut sim = slide("raft", "introduction", 13);
    assert_eq!(incident(&sim.outcome_of(&["crash s1"])), Some(&LaneValue::Nobody));
    let restarted_us = sim.now();
    let outcome = sim.outcome_of(&["restart s1"]);
    assert_eq!((outcome.from_us, outcome.effect), (restarted_us, Effect::None));
    assert_eq!(reason(&outcome), Some(("stored restarted=true was_behind=true", true)));
    let baseline = sim.0.consequences().baseline().unwrap();
    assert!(baseline.interventions.iter().map(|kept| &kept.command).eq(["crash s1"]));
}

/// The outcome of a fault in the run that a system opens with.
fn outcome_in_default_run(system: &str, at_us: u64, fault: &str) -> Rc<Outcome> {
    let mut sim = Sim::open(&(synod_catalog::find(system).unwrap().default_run)());
    sim.seek(Seek::To(at_us));
    sim.outcome_of(&[fault])
}

#[test]
#[ignore = "slow: replays runs to test their causes"]
fn outcome_waits_until_a_dead_instance_is_removed() {
    let outcome = outcome_in_default_run("registry", 3 * SECOND, "crash i3");
    let lane = outcome.lane().unwrap();
    assert_eq!(lane.health(lane.intervals.len() - 1), Health::Normal, "{}", outcome.text());
}

#[test]
#[ignore = "slow: replays runs to test their causes"]
fn outcome_of_a_partition_follows_soon_after_the_election() {
    let outcome = outcome_in_default_run("raft", 450 * MS, "partition s4 s5");
    assert!(outcome.lanes.end_us < 3 * SECOND, "{}", outcome.lanes.end_us);
}

#[test]
#[ignore = "slow: replays runs to test their causes"]
fn baseline_keeps_reads_and_lacks_one_instant() {
    let mut sim = slide("raft", "introduction", 13);
    sim.what_if("crash s2");
    sim.what_if("crash s3");
    sim.run_for(10 * MS);
    sim.what_if("c1 get x");
    let baseline = sim.0.consequences().baseline().unwrap();
    assert_eq!(baseline.interventions.len(), 1, "{:?}", baseline.interventions);
    let findings = &sim.0.consequences().outcome().unwrap().findings;
    let actions =
        findings.iter().filter(|finding| matches!(finding.kind, FindingKind::Intervention(_)));
    assert_eq!(actions.count(), 2);
}

#[test]
#[ignore = "slow: replays runs to test their causes"]
fn scripted_command_that_changes_a_lane_is_a_finding() {
    let outcome = slide("etcd", "election-queue", 1).outcome_of(&["partition s1 c1"]);
    let kinds: Vec<_> = outcome.findings.iter().map(|finding| &finding.kind).collect();
    assert!(
        matches!(kinds[1..], [FindingKind::Scripted(_), FindingKind::Change(..), ..]),
        "{kinds:?}"
    );
    assert_eq!(reason(&outcome), Some(("leases_restarted held=true", true)));
}

#[test]
#[ignore = "slow: replays runs to test their causes"]
fn cancelled_repair_is_offered_until_it_is_made() {
    let mut sim = slide("redis", "fenced-write", 3);
    let outcome = sim.outcome_of(&["crash s1", "restart s1"]);
    assert_eq!(outcome.cancelled_repair.as_ref().unwrap().command, "resume c1");
    assert_eq!(sim.outcome_of(&["resume c1"]).cancelled_repair, None);
    // The script's restart belongs to a crash that is cancelled too.
    assert_eq!(slide("raft", "forgotten-vote", 1).outcome_of(&["crash s3"]).cancelled_repair, None);
}

#[test]
fn difference_in_duration_alone_is_chance() {
    let outcome = slide("redis", "clock-jump", 1).outcome_of(&["crash s2"]);
    assert!(outcome.changes_nothing(), "{}", outcome.text());
    // Here the longer outage has a new note.
    let outcome = slide("raft", "tied-vote", 2).outcome_of(&["crash s2"]);
    assert_eq!(incident(&outcome), Some(&LaneValue::Nobody));
    assert_eq!(reason(&outcome), Some(("campaigned", true)));
}

#[test]
#[ignore = "slow: replays runs to test their causes"]
fn reason_is_a_note_of_the_run() {
    for (deck, id, stop, fault, expected) in [
        ("paxos", "one-ballot", 5, "drop p1>a1#2", Some(("found-chosen", false))),
        ("pbft", "three-phases", 6, "s3 byzantine wrong-reply", Some(("accepted-answer", false))),
        ("redis", "first-lock", 4, "jump s1 10s", Some(("expired early=true", true))),
        ("multipaxos", "lease-read", 2, "isolate s1", Some(("leads former", true))),
        ("raft", "old-leader", 4, "crash s2", Some(("diagnosis", true))),
        ("zookeeper", "candidates", 4, "slow c1 10", None),
    ] {
        assert_eq!(reason(&slide(deck, id, stop).outcome_of(&[fault])), expected, "{id}");
    }
}

#[test]
#[ignore = "slow: replays runs to test their causes"]
fn other_lane_is_read_only_if_the_main_one_is_unchanged() {
    let outcome = slide("operations", "write-latency", 1).outcome_of(&["fsync s1 constant 100ms"]);
    assert_eq!(outcome.topic, Some(Topic::Requests(None)));
    assert!(matches!(outcome.effect, Effect::Latency { mean_us, usual_us } if usual_us < mean_us));
    let outcome = slide("zookeeper", "election", 1).outcome_of(&["crash s3"]);
    assert!(matches!(outcome.topic, Some(Topic::Holder(_))));
}

#[test]
#[ignore = "slow: replays runs to test their causes"]
fn fault_in_a_run_without_a_script_has_an_outcome() {
    let mut sim = Sim::open(&SavedRun::new("raft"));
    sim.seek(Seek::To(SECOND));
    assert_eq!(incident(&sim.outcome_of(&["crash leader"])), Some(&LaneValue::Nobody));
    let mut opened = Sim::open(&sim.0.save(OpensAt::Start));
    opened.0.plan_consequences(u32::MAX);
    assert_eq!(opened.0.consequences().outcome(), sim.0.consequences().outcome());
}

#[test]
#[ignore = "slow: replays runs to test their causes"]
fn limit_on_steps_is_told() {
    let busy = "system = 'raft'\n[config]\nservers = 9\nclients = 4\nthink = '1ms'\nelection-timeout = '30s'";
    let mut sim = Sim::open(&scripted(busy, &[(50, "timeout s1 election")]));
    sim.seek(Seek::To(200 * MS));
    assert!(sim.outcome_of(&["crash s2"]).is_cut_short);
    assert!(!slide("raft", "introduction", 13).outcome_of(&["crash s2"]).is_cut_short);
}

#[test]
fn rank_alone_picks_the_note_of_a_run_without_intervention() {
    let mut sim = Sim::open(&scenario("election"));
    sim.seek(Seek::To(5 * SECOND));
    let summary = sim.0.summary();
    assert_eq!((incident(&summary), &summary.baseline), (Some(&LaneValue::Nobody), &None));
    assert_eq!(reason(&summary), Some(("expired owner", false)));
}

#[test]
#[ignore = "slow: replays runs to test their causes"]
fn caption_stays_between_stops() {
    let mut sim = slide("zookeeper", "election", 3);
    let authored = sim.stop().caption;
    sim.run_for(sim.time_to_next_stop() - 1);
    assert_eq!(sim.stop().caption, authored);
    let mut sim = slide("zookeeper", "election", 1);
    sim.what_if("crash c1");
    let generated = sim.stop().caption;
    sim.run_for(sim.time_to_next_stop() - 1);
    assert_eq!(sim.stop().caption, generated);
}

#[test]
fn healing_is_not_told_as_no_change() {
    let mut sim = Sim::open(&crate::harness::scripted("system = 'etcd'", &[]));
    sim.run_for(3_000_000);
    sim.outcome_of(&["isolate follower"]);
    let text = sim.outcome_of(&["heal all"]).text().to_string();
    assert!(text.contains("leader") && !text.contains("Nothing changes"), "{text}");
}
