//! The outcomes and the stops of faults that an audience suggests during a lecture.

use playback::Seek;
use synod_catalog::decks::{Runs, built_in, seek_pause_point, seek_time};
use view_model::{LaneValue, Topic};

use super::Stop;
use crate::harness::{MS, Sim, scenario};

/// The run of a slide at a pause point, as a link opens it.
fn slide(deck: &str, id: &str, pause_point: usize) -> Sim {
    let deck = built_in(deck).unwrap().deck_with(Some(id));
    let slide = deck.slides.iter().find(|it| it.id == id).unwrap();
    let mut sim = Sim::open(&Runs::of(slide).unwrap().unwrap().first);
    seek_time(&mut sim.0, slide.start_us);
    seek_pause_point(&mut sim.0, pause_point);
    sim
}

/// The captions from the first consequence of these commands to the outcome.
fn captions(sim: &mut Sim, commands: &[&str]) -> Vec<String> {
    for command in commands {
        sim.what_if(command);
    }
    sim.page_down().into_iter().skip(1).map(|Stop { caption, .. }| caption).collect()
}

#[track_caller]
fn assert_outcome(mut sim: Sim, commands: &[&str], expected: &str) {
    assert_eq!(captions(&mut sim, commands).last().unwrap(), expected);
}

#[test]
fn lost_majority_commits_nothing() {
    assert_outcome(
        slide("raft", "leader-crash", 1),
        &["crash s2", "crash s3", "crash s4"],
        "No quorum: 2 of 5 servers are up, so nothing can commit. c1 and c2 still wait for a reply.",
    );
}

#[test]
fn lost_minority_is_tolerated() {
    assert_outcome(
        slide("raft", "leader-crash", 1),
        &["crash s2"],
        "The service tolerates the crash: s1 is still the leader, and requests succeed. The other 4 of 5 servers are a quorum.",
    );
}

#[test]
fn stalled_voter_is_not_counted_on() {
    assert_outcome(
        slide("operations", "stalled-leader", 2),
        &["pause s3"],
        "The pause made no difference: s4 is still the leader. 3 of 5 servers are a quorum, not counting s1, whose disk stalls.",
    );
}

#[test]
fn lock_of_dead_holder_is_not_called_free() {
    assert_outcome(
        slide("redis", "ttl", 3),
        &["isolate db1"],
        "db1 is unreachable, so the lock's holder cannot write. c2 is down, but its key has not expired.",
    );
}

#[test]
fn round_trip_for_a_free_lock_is_no_outage() {
    assert_outcome(
        slide("redis", "first-lock", 1),
        &["crash c1"],
        "The service tolerates the crash: c2 holds the lock either way. c1 is only a client, and nobody waits for it.",
    );
}

#[test]
fn reconnected_leader_is_not_called_dispensable() {
    assert_outcome(
        slide("multipaxos", "adopted-slot", 3),
        &["heal s3"],
        "The repair made no difference: s3 becomes the leader either way.",
    );
}

#[test]
fn slow_leader_changes_latency() {
    assert_outcome(
        slide("raft", "leader-crash", 1),
        &["slow s1 10"],
        "Requests take 435 ms on average, instead of 51 ms. Every write goes through the slow s1, the leader.",
    );
}

#[test]
fn paused_client_blocks_lock_for_its_ttl() {
    assert_outcome(
        slide("redis", "first-lock", 3),
        &["pause c1"],
        "The pause of c1 blocked the lock for 10 s, until its key expired. Then c2 got it.",
    );
}

#[test]
fn only_a_caller_with_a_list_outlasts_the_registry() {
    assert_outcome(
        slide("registry", "register-and-discover", 4),
        &["crash r1"],
        "c2 has no list of instances. c1 goes on with its cached list.",
    );
}

#[test]
fn queue_closes_up_behind_crashed_candidate() {
    assert_outcome(
        slide("zookeeper", "election", 1),
        &["crash c3"],
        "The session of c3 expired after 1.9 s, and c4 now watches n-1. c1 still leads.",
    );
}

#[test]
fn paused_leader_and_its_successor_both_lead() {
    assert_outcome(
        slide("zookeeper", "election", 1),
        &["pause c1"],
        "c1 and c2 have both believed for 712 ms that they lead. c1 is paused, and does not know that its session has expired.",
    );
}

#[test]
fn partition_ends_sessions_and_changes_both_leaders() {
    let mut sim = Sim::open(&scenario("election"));
    sim.seek(Seek::To(1_160 * MS));
    assert_outcome(
        sim,
        &["partition s1 s2 c5 | s3 c1 c2 c3 c4"],
        "Nobody led for 2.1 s, until c5 took over. c1, c2, c3 and c4 lost their sessions, and s2 replaced s3 as the leading server.",
    );
}

#[test]
fn crash_of_client_is_not_blamed_on_a_quorum() {
    let outcome = captions(&mut slide("multipaxos", "filled-gap", 7), &["crash c1"]).pop().unwrap();
    assert!(outcome.ends_with("c1 is only a client, and nobody waits for it."), "{outcome}");
}

#[test]
fn resignation_stops_at_events_of_recipe() {
    let expected = [
        "After 58 ms, c2 is notified that /election/n-0 was deleted.",
        "After 108 ms, c2 leads.",
        "Nobody led for 108 ms, until c2 took over.",
    ];
    assert_eq!(captions(&mut slide("zookeeper", "election", 1), &["c1 release"]), expected);
}

#[test]
fn new_candidate_joins_queue() {
    let mut sim = Sim::open(&scenario("election"));
    sim.seek(Seek::To(1_160 * MS));
    captions(&mut sim, &["c3 release"]);
    let stops = captions(&mut sim, &["c3 elect /election"]);
    assert!(stops[0].ends_with("c3 now watches n-4."), "{stops:?}");
    assert!(stops.last().unwrap().ends_with("c1 still leads."), "{stops:?}");
}

#[test]
fn crash_of_holder_stops_at_expiry_and_handover() {
    let expected = [
        "After 2.3 s, the lease of c1 expires.",
        "After 2.3 s, c2 receives DELETE lock/2, at revision 4.",
        "After 2.4 s, c2 holds the lock.",
        "Nobody held the lock for 2.4 s, until the lease of c1 expired. Then c2 got it.",
    ];
    assert_eq!(captions(&mut slide("etcd", "mutex-with-fencing", 2), &["crash holder"]), expected);
}

#[test]
fn outcome_has_its_lanes_and_its_subject() {
    let mut sim = slide("zookeeper", "election", 1);
    captions(&mut sim, &["crash c1"]);
    let outcome = sim.0.outcome().unwrap();
    assert_eq!(outcome.lanes, sim.0.timeline().lanes());
    assert_eq!(outcome.narration.detail, "Without the crash, c1 still leads.");
    let (topic, vacancy) = outcome.subject.as_ref().unwrap();
    assert!(matches!(topic, Topic::Holder(_)));
    assert_eq!((&vacancy.value, vacancy.from_us), (&LaneValue::Nobody, outcome.from_us));
    sim.seek(Seek::PreviousPausePoint);
    assert!(sim.0.outcome().is_none());
}

#[test]
fn paused_store_is_told_although_it_averts_a_violation() {
    assert_outcome(
        slide("redis", "paused-holder", 1),
        &["pause s1"],
        "No working master: s1 is paused, and there is no failover. c1 still holds the lock.",
    );
}

#[test]
fn only_server_is_named() {
    let captions = captions(&mut slide("zookeeper", "znodes", 2), &["pause s1"]);
    let outcome = captions.last().unwrap();
    assert!(outcome.starts_with("No quorum: s1, the only voter, is paused, so"), "{outcome}");
}

#[test]
fn harmless_client_is_not_explained_by_a_quorum() {
    let captions = captions(&mut slide("paxos", "forgetful-acceptor", 1), &["pause c2"]);
    let outcome = captions.last().unwrap();
    assert!(outcome.ends_with("c2 is cut off anyway."), "{outcome}");
}

#[test]
fn shortened_trouble_is_not_the_subject() {
    let mut sim = slide("registry", "gray-failure", 3);
    captions(&mut sim, &["crash i3"]);
    let outcome = sim.0.outcome().unwrap();
    assert_eq!(outcome.subject, None);
    assert!(outcome.narration.headline.starts_with("The crash shortened the trouble."));
}

#[test]
fn dead_instance_is_timed_across_other_changes_of_the_list() {
    assert_outcome(
        slide("registry", "stale-cache", 3),
        &["crash i1"],
        "c1 and c2 kept the unusable i1 listed for up to 57.3 s. 276 calls failed, up from 117.",
    );
}

#[test]
fn latency_is_compared_for_the_same_time() {
    let outcome =
        captions(&mut slide("zookeeper", "stale-read", 3), &["slow s2 10"]).pop().unwrap();
    assert!(outcome.starts_with("The service tolerates the slowdown"), "{outcome}");
}

#[test]
fn mean_that_includes_earlier_calls_is_not_given() {
    let outcome =
        captions(&mut slide("registry", "gray-failure", 3), &["slow i1 10"]).pop().unwrap();
    assert!(outcome.starts_with("Calls take longer."), "{outcome}");
}

#[test]
fn gap_between_overlapping_calls_is_not_their_wait() {
    let outcome =
        captions(&mut slide("registry", "retry-elsewhere", 1), &["pause i3"]).pop().unwrap();
    assert!(outcome.ends_with("Some calls were held up, but none failed."), "{outcome}");
}

#[test]
fn distant_voter_explains_the_latency() {
    assert_outcome(
        slide("operations", "the-cost-of-a-write", 1),
        &["pause s2"],
        "Requests take 182 ms on average, instead of 102 ms. Every quorum now needs s3.",
    );
}

#[test]
fn absent_successor_explains_the_outage() {
    assert_outcome(
        slide("pbft", "equivocation", 4),
        &["power s2"],
        "There was no primary for 1.3 s, until s3 took over from s1. s2, which would have taken over, is down.",
    );
}

#[test]
fn stalled_watch_is_told() {
    assert_outcome(
        slide("etcd", "watch-resume", 1),
        &["isolate s2"],
        "The watch of c2 gets no events, because its member s2 is unreachable. s1 is still the leader.",
    );
}

#[test]
fn aborted_command_is_told() {
    assert_outcome(
        slide("raft", "election-timeout", 3),
        &["transfer s1 to s2"],
        "s1 is down, so s2 aborts the leadership transfer to s1. s2 is still the leader.",
    );
}

#[test]
fn fault_on_crashed_server_misses() {
    assert_outcome(
        slide("raft", "leader-crash", 2),
        &["isolate s1"],
        "The partition made no difference: s5 becomes the leader either way. s1 is down anyway.",
    );
}

#[test]
fn reason_outranks_the_requests() {
    assert_outcome(
        slide("zookeeper", "first-write", 6),
        &["isolate s2"],
        "The service tolerates the partition: s3 is still the leader. The other 2 of 3 servers are a quorum, with none to spare.",
    );
}

#[test]
fn liar_is_outvoted() {
    assert_outcome(
        slide("pbft", "normal-case", 4),
        &["s1 byzantine wrong-reply"],
        "The service tolerates the Byzantine fault: s1 is still the primary. No step rests on the word of s1: a quorum is 3 of 4 servers.",
    );
}

#[test]
fn quorum_may_need_a_liar() {
    assert_outcome(
        slide("pbft", "two-stories", 9),
        &["pause s4"],
        "The service tolerates the pause: s2 is still the primary. Every quorum now needs the Byzantine s1.",
    );
}

#[test]
fn idle_backups_do_not_notice() {
    assert_outcome(
        slide("pbft", "normal-case", 11),
        &["isolate s1"],
        "There has been no working primary for 1.5 s. The others notice only when a request times out, and none is waiting.",
    );
}

#[test]
fn client_of_paused_follower_is_named() {
    assert_outcome(
        slide("zookeeper", "first-write", 7),
        &["pause s1"],
        "c2 relied on s1, which is paused, so 2 requests ended with unknown outcomes. s3 is still the leader.",
    );
}

#[test]
fn wait_is_explained_by_the_timeout_of_the_client() {
    assert_outcome(
        slide("paxos", "two-phases", 8),
        &["power p1"],
        "c1 waited 1 s, until it timed out and tried again. The value x is chosen either way.",
    );
}

#[test]
fn isolated_client_never_learns() {
    assert_outcome(
        slide("paxos", "adopted-value", 7),
        &["isolate c1"],
        "c1 is cut off, so its reply has still not come. The value x is chosen either way.",
    );
}

#[test]
fn duel_goes_on() {
    assert_outcome(
        slide("paxos", "duel", 4),
        &["crash c1"],
        "The crash made no difference: no value has been chosen for 1.4 s. p1 and p2 keep pre-empting each other.",
    );
}

#[test]
fn pause_ends_a_duel() {
    assert_outcome(
        slide("paxos", "duel", 5),
        &["pause p1"],
        "With p1 paused, one ballot gets through: choosing the value y took 205 ms.",
    );
}

#[test]
fn agreement_outranks_its_lemma() {
    assert_outcome(
        slide("paxos", "forgetful-acceptor", 4),
        &["pause c1"],
        "Agreement is violated, with or without the pause. Two values are chosen: “x” in ballot 1.1 and “y” in ballot 1.2.",
    );
}

#[test]
fn fault_can_delay_a_violation() {
    assert_outcome(
        slide("redis", "failover-loses-lock", 7),
        &["pause s2"],
        "The pause only delayed the violation of Mutual Exclusion. c2 acquired the lock while c1 still acts as its holder.",
    );
}

#[test]
fn earlier_conflict_has_its_reason() {
    assert_outcome(
        slide("redis", "fencing-token", 4),
        &["slow s1 10"],
        "c1 and c2 have both believed for 1.8 s that they hold the lock, with or without the slowdown. The key of c1 expired unnoticed.",
    );
}

#[test]
fn voter_that_every_quorum_needs_is_not_spare() {
    let outcome = captions(&mut slide("etcd", "watch-resume", 2), &["slow s3 10"]).pop().unwrap();
    assert!(outcome.contains("slowdown") && !outcome.contains("not have to wait"), "{outcome}");
}

#[test]
fn side_with_most_voters_is_not_cut_off() {
    let mut run = slide("paxos", "forgetful-acceptor", 2);
    let outcome = captions(&mut run, &["slow a2 10"]).pop().unwrap();
    assert!(outcome.contains("A choice is final"), "{outcome}");
}

#[test]
fn paused_waiter_misses_its_turn() {
    assert_outcome(
        slide("redis", "ttl", 2),
        &["pause c2"],
        "c2 is paused and misses its turn, which blocks no other client.",
    );
}

#[test]
fn failed_calls_accompany_a_wrong_eviction() {
    assert_outcome(
        slide("registry", "register-and-discover", 7),
        &["loss 200"],
        "r1 expired the lease of i1, which is still running, so Accuracy is violated. 324 calls failed.",
    );
}

#[test]
fn isolated_caller_is_not_blamed_for_its_list() {
    assert_outcome(
        slide("registry", "stale-cache", 1),
        &["isolate c2"],
        "c2 is cut off, so 716 calls failed. The other callers' lists are right.",
    );
}

#[test]
fn unusable_instance_cannot_get_worse() {
    assert_outcome(
        slide("registry", "gray-failure", 2),
        &["slow i3 10"],
        "The slowdown made no difference, since i3 was already unusable. c1 and c2 still list the unusable i3, and have done so for up to 10 s.",
    );
}

#[test]
fn silent_client_loses_its_session() {
    assert_outcome(
        slide("zookeeper", "first-write", 13),
        &["pause c2"],
        "The servers no longer heard from c2, so its session expired after 2.1 s. s3 is still the leader.",
    );
}

#[test]
fn stale_leader_comes_before_its_failed_requests() {
    let mut sim = slide("operations", "stalled-leader", 4);
    let headline = captions(&mut sim, &["isolate s4"]).pop().unwrap();
    assert!(headline.ends_with("s4 still believes that it is the leader."), "{headline}");
    assert_eq!(sim.0.outcome().unwrap().remarks, ["2 requests timed out with unknown outcomes."]);
}

#[test]
fn subject_is_in_the_lane_of_its_caller() {
    let mut sim = slide("registry", "gray-failure", 1);
    captions(&mut sim, &["crash i1"]);
    let outcome = sim.0.outcome().unwrap();
    let (topic, interval) = outcome.subject.as_ref().unwrap();
    assert!(outcome.lanes.get(topic).unwrap().intervals.contains(interval));
    assert_eq!(outcome.topics[0], *topic);
}

#[test]
fn outcome_does_not_wait_until_clients_give_up() {
    let mut sim = slide("redis", "ttl", 2);
    captions(&mut sim, &["isolate s1"]);
    assert_eq!(sim.0.outcome().unwrap().lanes.main().unwrap().last().value, LaneValue::Nobody);
}

#[test]
fn marks_are_words_and_not_commands() {
    for (command, label) in [
        ("loss 200", "20% message loss begins"),
        ("fsync s2 constant 100ms", "disk of s2 slows down"),
        ("transfer s2 to s1", "s1 gets “transfer s2”"),
    ] {
        let mut sim = slide("raft", "leader-crash", 1);
        sim.what_if(command);
        assert_eq!(sim.0.timeline().lanes().injections.last().unwrap().label, label);
    }
}

#[test]
fn baseline_is_told_for_the_same_client() {
    let mut sim = slide("zookeeper", "first-write", 7);
    captions(&mut sim, &["pause s1"]);
    let detail = &sim.0.outcome().unwrap().narration.detail;
    assert_eq!(*detail, "Without the pause, the requests of c2 succeed in 20 ms.");
}

#[test]
fn outage_of_the_script_is_not_blamed_on_the_fault() {
    let outcome =
        captions(&mut slide("pbft", "prepared-request", 3), &["slow s1 10"]).pop().unwrap();
    assert!(outcome.starts_with("The earlier faults alone stop the service"), "{outcome}");
}

#[test]
fn earlier_conflict_does_not_cut_a_failover_short() {
    let outcome =
        captions(&mut slide("etcd", "mutex-with-fencing", 4), &["isolate s1"]).pop().unwrap();
    assert!(outcome.contains("replaced s1 as the leader"), "{outcome}");
}

#[test]
fn leader_stands_down_while_it_reconnects() {
    assert_outcome(
        slide("zookeeper", "election", 9),
        &["crash s2"],
        "Nobody led for 164 ms, until c2 led again. c2 stood down until it had reconnected, and kept its session.",
    );
}

#[test]
fn vacancy_is_explained_by_its_only_waiter() {
    let outcome = captions(&mut slide("redis", "ttl", 3), &["isolate c1"]).pop().unwrap();
    assert!(outcome.starts_with("c1 is cut off, so nobody held the lock"), "{outcome}");
}

#[test]
fn another_dead_instance_is_not_the_same_trouble() {
    let mut sim = slide("registry", "gray-failure", 4);
    let outcome = captions(&mut sim, &["crash i2"]).pop().unwrap();
    assert!(outcome.starts_with("c1 and c2 kept the unusable i2 listed"), "{outcome}");
    assert!(sim.0.outcome().unwrap().subject.is_some());
}
