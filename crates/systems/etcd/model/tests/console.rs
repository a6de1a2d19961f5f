//! What console commands print, and that they are preserved in links and files.

use playback::OpensAt;
use run_format::{file, link, normalize};
use synod_etcd_model::Etcd;
use system_api::CommandLine;

use crate::harness::Harness;

#[test]
fn pasted_commands_survive_save_and_load() {
    let mut run = Harness::new("");
    assert_eq!(run.cli("ETCDCTL_API=3 etcdctl put Key \"to  leader <é>\""), "OK");
    let txn = r#"$ etcdctl txn⏎version("Key") = "1"⏎⏎put b "\xff\n"⏎get Key"#;
    assert_eq!(run.cli(txn), "SUCCESS\n\nOK\n\nKey\nto  leader <é>");
    assert_eq!(run.cli("get b --hex --print-value-only"), r"\xff\x0a");
    run.act("c2 register 'a b' \"it's\"; c3 discover ''");
    let mut saved = run.0.save(OpensAt::Start);
    saved.until_us = run.0.position().at_us;
    let from_link = link::decode(&link::encode(&saved)).unwrap();
    for copy in [from_link, file::read(&file::write(&saved)).unwrap()] {
        let mut replayed = Harness::open(&normalize::run(&copy));
        replayed.wait(saved.until_us / 1_000);
        assert_eq!(replayed.0.position().digest, run.0.position().digest);
    }
}

#[test]
fn help_examples_succeed() {
    let mut run = Harness::new("");
    for (example, _) in Etcd.examples() {
        run.act(&format!("c1 {example}"));
        assert!(!run.output("c1").contains("Error"), "{example}: {}", run.output("c1"));
        if example.starts_with("lock") {
            run.act("c1 release");
        }
    }
}

#[test]
fn etcdctl_reports_isolated_member() {
    let mut run = Harness::new("");
    let (leader, follower) = run.leader_and_follower();
    run.act(&format!("c1 put a old; c2 watch a --endpoints s{follower}"));
    for other in (1..=3).filter(|other| *other != follower) {
        run.act(&format!("cut s{follower} s{other}"));
    }
    assert_eq!(run.cli(&format!("put a new --endpoints http://s{leader}:2379")), "OK");
    assert_eq!(run.cli(&format!("get a --consistency=s --endpoints s{follower}")), "a\nold");
    run.act(&format!("c1 get a --endpoints s{follower}; c3 endpoint health")).wait(6_000);
    assert_eq!(run.output("c1"), "Error: context deadline exceeded");
    assert!(run.output("c2").starts_with("watch was canceled (etcdserver: no leader)"));
    assert_eq!(run.output("c3").matches("is healthy").count(), 2);
    assert!(run.output("c3").ends_with("Error: unhealthy cluster"));
}

#[test]
fn endpoint_list_skips_crashed_member() {
    let mut run = Harness::new("");
    let (leader, follower) = run.leader_and_follower();
    run.act(&format!("crash s{follower}"));
    assert_eq!(run.cli(&format!("put a 1 --endpoints s{follower},s{leader}")), "OK");
    let status = run.cli("endpoint status --cluster");
    let error = format!("Failed to get the status of endpoint http://s{follower}:2379");
    assert!(status.contains(&error));
}

#[test]
fn replaces_leader_with_new_member() {
    let mut run = Harness::new("spare=1");
    let (old, follower) = run.leader_and_follower();
    let added = run.wait(2_000).cli("member add s4 --peer-urls=http://s4:2380 --learner");
    assert!(added.contains("ETCD_NAME=\"s4\""), "{added}");
    let members = run.cli("member list");
    assert!(members.ends_with("4, started, s4, http://s4:2380, http://s4:2379, true"));
    assert!(run.wait(500).cli("member promote 4").contains("4 promoted in cluster"));
    let error = run.cli(&format!("move-leader 4 --endpoints s{follower}"));
    assert_eq!(error, format!("Error: no leader endpoint given at [s{follower}]"));
    assert_eq!(run.cli("move-leader 4"), format!("Leadership transferred from {old} to 4"));
    let removed = run.wait(5_000).cli(&format!("member remove {old} --endpoints s4"));
    assert!(removed.contains("removed from cluster"), "{removed}");
    assert_eq!(run.cli("member list --endpoints s4").lines().count(), 3);
}

#[test]
fn keep_alive_runs_until_interrupted() {
    let mut run = Harness::new("");
    let lease = run.grant(3);
    run.act(&format!("c1 put a 1 --lease={lease}; c2 watch a; c3 lease keep-alive {lease}"));
    assert_eq!(run.wait(6_500).output("c3").matches("keepalived with TTL(3)").count(), 7);
    assert_eq!(run.output("c2"), "");
    assert_eq!(run.act("c3 interrupt").wait(4_000).output("c2"), "DELETE\na\n");
}

#[test]
#[ignore = "slow: plays long runs"]
fn transcript_is_bounded() {
    let mut run = Harness::new("think=5ms workload=writes clients=2");
    let watched = run.act("c1 watch '' --prefix").wait(3_000).output("c1");
    assert!((4_000..4_200).contains(&watched.len()), "{}", watched.len());
    let mut run = Harness::new("");
    for _ in 0..20 {
        run.act("c1 watch a");
    }
    assert!(run.0.intervene("c1 get a").unwrap_err().0.contains("too many running commands"));
    assert_eq!(run.act("c1 interrupt").cli("put a 1"), "OK");
}
