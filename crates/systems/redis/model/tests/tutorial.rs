//! The commands of a Sentinel tutorial, with the replies of Redis 7.0 as far as they are simulated.

use crate::harness::TestRun;

/// A master with two replicas and three Sentinels, after they have all connected.
fn cluster() -> TestRun {
    let mut sim = TestRun::new("deployment=sentinel");
    sim.wait(2_000);
    sim
}

#[test]
fn role_and_info_show_replication() {
    let mut sim = cluster();
    assert_eq!(sim.cli("SETEX a 60 b"), "OK");
    let replica = |name| format!("1) \"{name}\"\n      2) \"6379\"\n      3) \"1\"");
    let (s2, s3) = (replica("s2"), replica("s3"));
    assert_eq!(sim.cli("ROLE"), format!("1) \"master\"\n2) (integer) 1\n3) 1) {s2}\n   2) {s3}"));
    assert_eq!(
        sim.cli("127.0.0.1:6380> ROLE"),
        "1) \"slave\"\n2) \"s1\"\n3) (integer) 6379\n4) \"connected\"\n5) (integer) 1"
    );
    assert_eq!(sim.cli("redis-cli -p 26379 ROLE"), "1) \"sentinel\"\n2) 1) \"mymaster\"");
    let info = sim.cli("INFO replication");
    let expected = "# Replication\nrole:master\nconnected_slaves:2\nslave0:ip=s2,";
    assert!(info.starts_with(expected), "{info}");
    let info = sim.cli("-h s3 INFO");
    assert!(info.contains("master_host:s1\nmaster_port:6379\nmaster_link_status:up"));
    let info = sim.cli("-h sen2 INFO sentinel");
    assert!(info.ends_with("status=ok,address=s1:6379,slaves=2,sentinels=3"));
}

#[test]
fn slaveof_accepts_local_address() {
    let mut sim = cluster();
    assert_eq!(sim.cli("redis-cli -p 6380 SLAVEOF NO ONE"), "OK");
    assert_eq!(sim.cli("redis-cli -p 6381 slaveof 127.0.0.1 6380"), "OK");
    assert!(sim.cli("-h s3 INFO").contains("master_host:s2"));
}

#[test]
fn pasted_lines_wait_for_each_reply() {
    let mut sim = cluster();
    sim.inject("c1 SET a 1\nWAIT 2 0\nredis-cli -p 6381 GET a").wait(20);
    assert_eq!(sim.output(), "\"1\"");
}

#[test]
fn sentinel_reports_failover() {
    let mut sim = cluster();
    let address = "$ redis-cli -p 26379 SENTINEL get-master-addr-by-name mymaster";
    assert_eq!(sim.cli(address), "1) \"s1\"\n2) \"6379\"");
    assert!(sim.cli("SENTINEL master mymaster").starts_with(" 1) \"name\"\n 2) \"mymaster\"\n"));
    assert_eq!(sim.cli("SENTINEL sentinels mymaster").matches("\"26379\"").count(), 2);
    assert!(!sim.inject("pause s3").cli("SENTINEL slaves mymaster").contains("s_down"));
    let replicas = sim.wait(5_000).cli("SENTINEL replicas mymaster");
    assert_eq!(replicas.matches("s_down,slave").count(), 1);
    sim.inject("crash s1").wait(20_000);
    assert_eq!(sim.cli(address), "1) \"s2\"\n2) \"6379\"");
}

#[test]
fn forced_failover_skips_election() {
    let mut sim = cluster();
    sim.inject("crash sen2; crash sen3; pause s2");
    assert_eq!(sim.cli("SENTINEL failover mymaster"), "OK");
    let second = sim.cli("SENTINEL failover mymaster");
    assert_eq!(second, "(error) INPROG Failover already in progress");
    assert!(sim.inject("resume s2").cli("SENTINEL masters").contains("4) \"s2\""));
    assert!(sim.wait(15_000).cli("-h s1 ROLE").starts_with("1) \"slave\"\n2) \"s2\""));
    sim.inject("crash s1; crash s3").wait(5_000);
    assert!(sim.cli("SENTINEL failover mymaster").starts_with("(error) NOGOODSLAVE"));
}

#[test]
fn command_to_wrong_node_returns_error() {
    let mut sim = cluster();
    for (command, reply) in [
        ("-p 6379 SENTINEL masters", "(error) ERR unknown command 'SENTINEL'"),
        ("127.0.0.1:26379> GET a", "(error) ERR unknown command 'GET'"),
        ("SENTINEL master other", "(error) ERR No such master with that name"),
        ("SENTINEL get-master-addr-by-name other", "(nil)"),
        ("SENTINEL master", "(error) ERR wrong number of arguments for 'sentinel|master' command"),
        ("SENTINEL ckquorum mymaster", "(error) ERR Synod does not simulate SENTINEL ckquorum"),
        ("10.0.0.7:6379> GET a", "Unknown Redis server 10.0.0.7"),
        ("-p 6382 GET a", "Unknown Redis server s4"),
    ] {
        let output = sim.cli(command);
        assert!(output.starts_with(reply), "{command}: {output}");
    }
}
