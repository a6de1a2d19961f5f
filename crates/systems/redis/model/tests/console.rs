//! Console commands survive in links and files, and invalid settings are rejected.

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
