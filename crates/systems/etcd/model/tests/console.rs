//! Console commands: valid ones are preserved in links and files, and invalid ones have no effect.

use lab::OpensAt;
use lab::kit::CommandLine;
use run_format::{file, link, normalize};
use synod_etcd_model::Etcd;

use crate::harness::Lab;

#[test]
fn pasted_text_reaches_the_store_and_survives_a_link_and_a_file() {
    let mut lab = Lab::new("");
    assert_eq!(lab.cli("ETCDCTL_API=3 etcdctl put Key \"to  leader <é>\""), "OK");
    let txn = r#"$ etcdctl txn⏎version("Key") = "1"⏎⏎put b "\xff\n"⏎get Key"#;
    assert_eq!(lab.cli(txn), "SUCCESS\n\nOK\n\nKey\nto  leader <é>");
    assert_eq!(lab.cli("get b --hex --print-value-only"), r"\xff\x0a");
    lab.act("c2 register 'a b' \"it's\"; c3 discover ''");
    let mut run = lab.0.saved(OpensAt::Start);
    run.until_us = lab.0.position().at_us;
    for copy in
        [link::decode(&link::encode(&run)).unwrap(), file::read(&file::write(&run)).unwrap()]
    {
        let mut replayed = Lab::open(&normalize::run(&copy));
        assert_eq!(
            replayed.wait(run.until_us / 1_000).0.position().digest,
            lab.0.position().digest
        );
    }
}

#[test]
fn every_example_runs_without_an_error() {
    let mut lab = Lab::new("");
    for (example, _) in Etcd.examples() {
        lab.act(&format!("c1 {example}"));
        assert!(!lab.output("c1").contains("Error"), "{example}: {}", lab.output("c1"));
        if example.starts_with("lock") {
            lab.act("c1 release");
        }
    }
}

#[test]
fn a_bad_command_is_explained_and_leaves_the_run_as_it_was() {
    let mut lab = Lab::new("");
    let before = (lab.0.position(), lab.0.saved(OpensAt::Start));
    for (command, why) in [
        ("c1 get a --nope", "Error: unknown flag: --nope"),
        ("c1 get a --user root", "--user is not simulated"),
        ("c1 set a 1", "unknown command \"set\""),
        ("c1 get a --endpoints s9", "Enter s1 to s3"),
        ("c1 member add s4 --peer-urls=http://s4:2380", "spare"),
        ("c1 member add s3 --peer-urls=x", "--peer-urls=http://s3:2380"),
        ("c1 proclaim", "Usage: proclaim VALUE"),
        ("c1 connect c2", "Unknown member c2"),
        ("c1 release", "c1 has nothing to release"),
        ("c1 interrupt", "c1 has no running command"),
        ("c1", "Enter one of put"),
        ("s1 get a", "Only clients"),
        (&format!("c1 get {}", "k".repeat(200)), "at most 197 characters"),
    ] {
        let refused = lab.0.intervene(command).unwrap_err().0;
        assert!(refused.contains(why), "{command}: {refused}");
        assert_eq!((lab.0.position(), lab.0.saved(OpensAt::Start)), before);
    }
}

#[test]
fn an_isolated_member_serves_only_stale_reads_and_cancels_its_watches() {
    let mut lab = Lab::new("");
    let (leader, follower) = lab.leader_and_follower();
    lab.act(&format!("c1 put a old; c2 watch a --endpoints s{follower}"));
    for other in (1..=3).filter(|other| *other != follower) {
        lab.act(&format!("cut s{follower} s{other}"));
    }
    assert_eq!(lab.cli(&format!("put a new --endpoints http://s{leader}:2379")), "OK");
    assert_eq!(lab.cli(&format!("get a --consistency=s --endpoints s{follower}")), "a\nold");
    lab.act(&format!("c1 get a --endpoints s{follower}; c3 endpoint health")).wait(6_000);
    assert_eq!(lab.output("c1"), "Error: context deadline exceeded");
    assert!(lab.output("c2").starts_with("watch was canceled (etcdserver: no leader)"));
    assert_eq!(lab.output("c3").matches("is healthy").count(), 2);
    assert!(lab.output("c3").ends_with("Error: unhealthy cluster"));
}

#[test]
fn a_list_of_endpoints_skips_a_member_that_is_down() {
    let mut lab = Lab::new("");
    let (leader, follower) = lab.leader_and_follower();
    lab.act(&format!("crash s{follower}"));
    assert_eq!(lab.cli(&format!("put a 1 --endpoints s{follower},s{leader}")), "OK");
    let status = lab.cli("endpoint status --cluster");
    assert!(
        status.contains(&format!("Failed to get the status of endpoint http://s{follower}:2379"))
    );
}

#[test]
fn a_learner_is_added_promoted_made_leader_and_the_old_leader_removed() {
    let mut lab = Lab::new("spare=1");
    let (old, follower) = lab.leader_and_follower();
    let added = lab.wait(2_000).cli("member add s4 --peer-urls=http://s4:2380 --learner");
    assert!(added.contains("ETCD_NAME=\"s4\""), "{added}");
    assert!(
        lab.cli("member list").ends_with("4, started, s4, http://s4:2380, http://s4:2379, true")
    );
    assert!(lab.wait(500).cli("member promote 4").contains("4 promoted in cluster"));
    assert_eq!(
        lab.cli(&format!("move-leader 4 --endpoints s{follower}")),
        format!("Error: no leader endpoint given at [s{follower}]")
    );
    assert_eq!(lab.cli("move-leader 4"), format!("Leadership transferred from {old} to 4"));
    let removed = lab.wait(5_000).cli(&format!("member remove {old} --endpoints s4"));
    assert!(removed.contains("removed from cluster"), "{removed}");
    assert_eq!(lab.cli("member list --endpoints s4").lines().count(), 3);
}

#[test]
fn keep_alive_holds_a_lease_until_it_is_interrupted() {
    let mut lab = Lab::new("");
    let lease = lab.grant(3);
    lab.act(&format!("c1 put a 1 --lease={lease}; c2 watch a; c3 lease keep-alive {lease}"));
    assert_eq!(lab.wait(6_500).output("c3").matches("keepalived with TTL(3)").count(), 7);
    assert_eq!(lab.output("c2"), "");
    assert_eq!(lab.act("c3 interrupt").wait(4_000).output("c2"), "DELETE\na\n");
}

#[test]
fn the_transcript_is_bounded() {
    let mut lab = Lab::new("think=5ms workload=writes clients=2");
    let watched = lab.act("c1 watch '' --prefix").wait(3_000).output("c1");
    assert!((4_000..4_200).contains(&watched.len()), "{}", watched.len());
    let mut lab = Lab::new("");
    for _ in 0..20 {
        lab.act("c1 watch a");
    }
    assert!(lab.0.intervene("c1 get a").unwrap_err().0.contains("too many running commands"));
    assert_eq!(lab.act("c1 interrupt").cli("put a 1"), "OK");
}
