//! Console commands and settings: valid ones survive in links and files, and invalid ones are
//! rejected.

use playback::{OpensAt, Simulation};
use run_format::{file, link, normalize};
use synod_redis_model::ENTRY;

use crate::harness::{TestRun, saved_run};

#[test]
fn quoted_value_survives_save_and_load() {
    let mut sim = TestRun::new("");
    assert_eq!(sim.cli(r#"redis-cli set Key "to  leader\n<é>""#), "OK");
    assert_eq!(sim.cli("get Key"), r#""to  leader\n<\xc3\xa9>""#);
    let mut run = sim.0.save(OpensAt::Start);
    run.until_us = sim.0.position().at_us;
    for copy in
        [link::decode(&link::encode(&run)).unwrap(), file::read(&file::write(&run)).unwrap()]
    {
        let loaded = TestRun::at_end(&normalize::run(&copy));
        assert_eq!(loaded.0.position().digest, sim.0.position().digest);
    }
}

#[test]
fn invalid_command_leaves_run_unchanged() {
    let mut sim = TestRun::new("");
    let before = (sim.0.position(), sim.0.save(OpensAt::Start));
    for (command, expected) in [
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
    ] {
        let error = sim.0.intervene(command).unwrap_err().0;
        assert!(error.contains(expected), "{command}: {error}");
        assert_eq!((sim.0.position(), sim.0.save(OpensAt::Start)), before);
    }
}

#[test]
fn command_to_crashed_server_fails() {
    assert_eq!(TestRun::new("").inject("crash s1").cli("PING"), "Error: Connection reset by peer");
}

#[test]
fn rejects_conflicting_settings() {
    for (settings, expected) in [
        ("deployment=redlock fencing=on", "Redlock supplies no fencing token"),
        ("servers=3", "set deployment"),
        ("deployment=sentinel servers=1", "at least 2"),
        ("deployment=sentinel quorum=4", "“quorum”"),
        ("deployment=sentinel wait-replicas=3", "“wait-replicas”"),
        ("deployment=sentinel min-replicas-to-write=3", "“min-replicas-to-write”"),
        ("ttl=10500us", "whole number of milliseconds"),
    ] {
        let error = format!("{:?}", Simulation::open(ENTRY.system, &saved_run(settings)).err());
        assert!(error.contains(expected), "{settings}: {error}");
    }
}
