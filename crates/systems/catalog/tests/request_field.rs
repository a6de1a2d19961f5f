//! The field of a selected node sends what was meant: a request, or the arguments of its button.

use synod_catalog::playground;

use crate::harness::{SECOND, Sim};

/// The command that Enter sends from the field of c1, which the run has to accept.
fn enter(system: &str, text: &str) -> Result<String, &'static str> {
    let mut sim = Sim::open(&playground::start(system).unwrap());
    sim.run_for(SECOND);
    let faults = sim.0.faults();
    let verbs = faults.verbs(faults.clients()[0]);
    let command = faults.request(&verbs.actions[0].command, text)?;
    sim.intervene(&command);
    Ok(command)
}

#[test]
fn request_is_sent_in_place_of_the_button() {
    for (system, text, command) in [
        ("raft", "get x", "c1 get x"),
        ("raft", "Read x", "c1 get x"),
        ("pbft", "delete x", "c1 delete x"),
        ("raft", "put x = 7", "c1 put x 7"),
        ("raft", "x 7", "c1 put x 7"),
        ("raft", "get = 7", "c1 put get 7"),
        ("multipaxos", "get x", "c1 get x"),
        ("pbft", "get x", "c1 get x"),
        ("paxos", "propose pizza", "c1 propose pizza"),
        ("etcd", "get x", "c1 get x"),
        ("etcd", "del x", "c1 del x"),
        ("zookeeper", "get /a", "c1 get /a"),
        ("zookeeper", "get -w /a", "c1 get -w /a"),
        ("zookeeper", "ls /", "c1 ls /"),
        ("zookeeper", "set /a 1", "c1 set /a 1"),
    ] {
        assert_eq!(enter(system, text).as_deref(), Ok(command), "{system}: {text}");
    }
}

#[test]
fn doubtful_text_is_refused() {
    for text in ["delete x", "get x; crash s1"] {
        assert!(enter("raft", text).is_err(), "{text}");
    }
}

#[test]
fn request_at_a_server_stays_with_it() {
    let sim = Sim::open(&playground::start("raft").unwrap());
    let request = |text| sim.0.faults().request("c2 put {key} {value} to s3", text).unwrap();
    assert_eq!(request("get x"), "c2 get x to s3");
    assert_eq!(request("get x to s1"), "c2 get x to s1");
}
