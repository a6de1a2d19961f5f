//! A console refuses an invalid command with the reason, and the run stays as it was.

use playback::OpensAt;

use crate::harness::{Sim, scripted};

/// Enters each command at the end of the run with these fields. Its error must contain the text
/// beside it.
fn assert_refused(fields: &str, cases: &[(&str, &str)]) {
    let Sim(mut simulation) = Sim::played(&scripted(fields, &[]));
    let before = (simulation.position(), simulation.save(OpensAt::Start));
    for (command, expected) in cases {
        let error = simulation.intervene(command).expect_err(command).0;
        assert!(error.contains(expected), "{command}: {error}");
        assert_eq!((simulation.position(), simulation.save(OpensAt::Start)), before, "{command}");
    }
}

#[test]
fn etcd_refuses_invalid_commands() {
    let cases = [
        ("c1 get a --nope", "Error: unknown flag: --nope"),
        ("c1 get a --user root", "--user is not simulated"),
        ("c1 set a 1", r#"Error: unknown command "set" for "etcdctl". Enter help for its"#),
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
    ];
    assert_refused("system = 'etcd'\nuntil = '3s'\nnetwork.delay = 'constant 1ms'", &cases);
}

#[test]
fn redis_refuses_invalid_commands() {
    let cases = [
        ("c1 SET a", "(error) ERR wrong number of arguments for 'set' command"),
        ("c1 SET a 1 NX XX", "(error) ERR syntax error"),
        ("c1 HSET a b c", "Synod simulates SET, SETNX"),
        ("c1 EVAL \"return 1\" 0", "no Lua interpreter"),
        ("c1 GET \"a", "quotes"),
        ("c1 -h s2 GET a", "Unknown Redis server s2"),
        ("c1 redis-cli -p 1 GET a", "No node listens on localhost:1"),
        ("c1 redis-cli -n 1 GET a", "Unsupported option -n"),
        ("c1 redis-cli INFO | grep role", "shell's |"),
        ("c1 127.0.0.1:6379[2]> GET a", "database other than 0"),
        ("c1 SENTINEL masters", "There is no Sentinel"),
        ("c1 SETEX a 0 b", "(error) ERR invalid expire time in 'setex' command"),
        ("c1 INFO memory", "only INFO replication"),
        ("c1 DEBUG sleep 30", "pause s1"),
        ("c1", "Enter a command"),
        ("c1 acquire soon", "Enter a timeout"),
        ("c1 release", "c1 does not hold the lock"),
        ("s1 GET a", "Only clients"),
        (&format!("c1 GET {}", "k".repeat(200)), "at most 197 characters"),
    ];
    assert_refused(
        "system = 'redis'\nuntil = '10ms'\nconfig = { think = 'off', work = 'off' }",
        &cases,
    );
}

#[test]
fn registry_refuses_invalid_commands() {
    let cases = [
        ("c1 hang", "Unknown command for c1 (choose from discover, watch, request)"),
        ("c1 discover Orders", "Unknown service “Orders” (choose from orders)"),
        ("c1 request twice", "request takes no arguments"),
        ("i1 register", "i1 is already running"),
        ("i4 heartbeat", "i4 is stopped"),
        (&format!("i4 register {}", "x".repeat(61)), "Enter metadata of at most 60 characters"),
        ("r1 evict c1", "Enter an instance, as in evict i1"),
        ("r1 evict i4", "r1 does not list this instance"),
        ("r1 self-preservation off", "(choose from evict)"),
    ];
    assert_refused("system = 'registry'\nuntil = '10s'\nconfig = { spares = 1 }", &cases);
}
