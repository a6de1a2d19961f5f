//! A need names the obstacle that waiting cannot remove, and an outage says why elections failed.

use playback::Seek;
use run_format::SavedRun;

use super::agreement::{about, assert_in_order, needs};
use crate::given_state::saved;
use crate::harness::{MS, Sim};

/// Two pairs of servers, in each of which one is quick to vote for the other.
fn split_vote() -> SavedRun {
    let script = [
        (1, "delay s1 s3 constant 2ms; delay s2 s4 constant 2ms"),
        (20, "timeout s1 election; timeout s2 election"),
    ];
    saved("raft", "servers = 4, clients = 0", &script)
}

#[test]
fn each_split_vote_is_a_step() {
    let split = "The votes are split 2 to 2";
    let terms =
        ["in term 1: 2 of 3", split, "in term 2: 2 of 3", split, "in term 3: 2 of 3", split];
    let told = about(&split_vote(), 1_000, "leader");
    assert_in_order(&told, &[&terms[..], &["s3 wins term 4"]].concat());
    assert_in_order(&needs(&split_vote(), 100, "s1"), &["s4 has voted for s2", split]);
}

#[test]
fn summary_tells_split_vote() {
    let mut sim = Sim::open(&split_vote());
    sim.seek(Seek::To(1_000 * MS));
    assert_eq!(
        sim.0.summary().narration().detail,
        "s1 split the votes of term 1 with s2, so that election had no winner."
    );
}

#[test]
fn shorter_log_loses() {
    let run = run_format::file::read(
        r#"
system = "raft"
config = { think = "off", clients = 1 }
action = [
  { at = "10ms", do = "timeout s1 election" },
  { at = "300ms", do = "cut s1 s4; cut s1 s5; c1 put x 1 to s1" },
  { when = "c1 answered", do = "crash s1; crash s2" },
]
"#,
    );
    let steps = [
        "s4 requests votes for term 2",
        "s4 has not succeeded. Votes in term 2: 2 of 3. s1 and s2 are down.",
        "s3 denied its vote: its own log is more up to date.",
        "s3 requests votes for term 3",
    ];
    assert_in_order(&about(&run.unwrap(), 1_000, "leader"), &steps);
}

#[test]
fn undisputed_election_has_no_failure() {
    for (system, crash_ms, lane) in [
        ("raft", 500, "leader"),
        ("etcd", 3_000, "leader"),
        ("zookeeper", 1_000, "leader"),
        ("pbft", 500, "primary"),
    ] {
        let run = saved(system, "", &[(crash_ms, "crash leader")]);
        let told = about(&run, 2 * crash_ms + 2_000, lane);
        assert!(told.starts_with("From") && !told.contains("not succeeded"), "{system}: {told}");
    }
}

#[test]
#[ignore = "slow: replays runs to test their causes"]
fn every_system_says_why_an_election_failed() {
    let sentinels =
        "deployment = 'sentinel', sentinels = 4, think = 'off', failover-timeout = '3s'";
    let cases = [
        (
            saved("etcd", "think = 'off'", &[(3_000, "lose pre-vote-reply 1000; crash leader")]),
            (9_000, "leader"),
            ["Pre-votes: 1 of 2", "lost in the network"],
        ),
        (
            saved(
                "registry",
                "backend = 'consistent'",
                &[(5_000, "crash r1; crash r2"), (9_000, "restart r1")],
            ),
            (12_000, "leader"),
            ["Pre-votes: 1 of 2", "r1 and r2 are down"],
        ),
        (
            saved(
                "redis",
                sentinels,
                &[(1_000, "crash s1; crash sen1; crash sen2"), (9_000, "restart sen1")],
            ),
            (25_000, "master"),
            ["Votes in epoch 1: 2 of 3", "sen1 and sen2 are down"],
        ),
        (
            saved("zookeeper", "init-limit = 5", &[(2_000, "lose ackepoch 1000; crash leader")]),
            (5_000, "leader"),
            ["ACKEPOCHs: 1 of 2", "lost in the network"],
        ),
        (
            saved("multipaxos", "servers = 3", &[(1_000, "lose promise 1000; crash leader")]),
            (2_000, "leader"),
            ["Promises for ballot 2.3: 1 of 2", "lost in the network"],
        ),
        (
            saved("pbft", "replicas = 7", &[(500, "crash s1; crash s2")]),
            (3_000, "primary"),
            ["The NEW-VIEW of the primary is missing", "s2 is down"],
        ),
    ];
    for (run, (at_ms, lane), [need, obstacle]) in cases {
        let told = about(&run, at_ms, lane);
        let step = told.lines().find(|step| step.contains("has not succeeded"));
        assert_in_order(step.unwrap_or_else(|| panic!("no failure: {told}")), &[need, obstacle]);
    }
}

#[test]
fn sentinel_needs_votes_more_than_its_back_off() {
    let settings =
        "deployment = 'sentinel', sentinels = 4, failover-timeout = '3min', think = 'off'";
    let run = saved("redis", settings, &[(5_000, "crash s1; crash sen1; crash sen2")]);
    for node in ["sen3", "sen4", "s2"] {
        let text = needs(&run, 60_000, node);
        assert_in_order(&text, &["2 of 3", "sen1 and sen2 are down", "needs 3 of the 4 Sentinels"]);
        assert!(!text.contains("back-off"), "{text}");
    }
    let healed = [(5_000, "crash s1; crash sen1; crash sen2"), (30_000, "restart sen1")];
    let text = needs(&saved("redis", settings, &healed), 30_100, "sen3");
    assert!(text.contains("back-off") && !text.contains("in reach"), "{text}");
}

#[test]
fn lock_needs_the_replicas_of_wait() {
    let settings = "deployment = 'sentinel', wait-replicas = 1";
    for (faults, obstacle) in [
        ("crash s2; crash s3", "s2 and s3 are down."),
        (
            "cut s1 s2; delay s1 s3 constant 400ms",
            "s2 is cut off from s1. s3 is behind a slow link",
        ),
    ] {
        let text = needs(&saved("redis", settings, &[(500, faults)]), 20_000, "c1");
        assert_in_order(&text, &["Replicas that have the key", obstacle, "WAIT answers 0"]);
        assert!(!text.contains("last answered"), "{text}");
    }
}

#[test]
fn wait_for_a_timeout_names_the_missing_quorum() {
    let lock =
        |first, second| [(3_000, first), (3_500, second), (4_000, "crash s1; crash s2; crash c1")];
    let read = [
        (10, "timeout s1 election"),
        (3_000, "c1 get a --endpoints=s1"),
        (3_400, "crash s2; crash s3; c1 get a --endpoints=s1"),
    ];
    let leaderless = [(1_000, "crash s1; crash s2; crash s5")];
    for (run, at_ms, node) in [
        (saved("raft", "", &leaderless), 1_001, "s3"),
        (saved("multipaxos", "servers = 3", &[(1_000, "crash s1; crash s2")]), 1_001, "s3"),
        (saved("etcd", "think = 'off'", &read), 3_600, "c1"),
        (saved("etcd", "", &lock("c1 acquire", "c2 acquire")), 4_000, "c2"),
        (saved("zookeeper", "clients = 2", &lock("c1 lock /a", "c2 lock /a")), 4_000, "c2"),
    ] {
        assert_in_order(&needs(&run, at_ms, node), &["Enough voters in reach", "are down"]);
    }
    let text = needs(&saved("raft", "", &[(1_000, "crash s1; crash s5")]), 1_001, "s3");
    assert!(!text.contains("in reach"), "{text}");
}
