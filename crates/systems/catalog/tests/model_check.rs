//! Model checks as the page requests them.

use synod_catalog::ModelCheck;

/// Runs a model check to its end in slices, and returns the last response.
fn final_response(request: &str) -> String {
    let mut check = ModelCheck::new(request).unwrap();
    loop {
        let response = check.advance(777);
        if response.split('\t').nth(4) != Some("") {
            return response;
        }
    }
}

#[test]
fn finds_short_counterexample() {
    let response = final_response("raft\tvote-not-durable\tElection Safety");
    let parts: Vec<&str> = response.split('\t').collect();
    assert_eq!(parts[4..6], ["found", "Election Safety"], "{response}");
    assert!(parts[7].lines().any(|setting| setting == "flaw vote-not-durable"), "{response}");
    assert!((5..=15).contains(&parts[8].lines().count()), "{response}");
}

#[test]
fn reports_complete_or_bounded() {
    assert!(final_response("raft\t\t\t\t\t\t2000").contains("\tbounded"));
    assert_eq!(final_response("raft").split('\t').nth(4), Some("complete"));
}

#[test]
fn describes_bounds() {
    assert_eq!(
        ModelCheck::bounds("raft\t\t\t\t2").unwrap(),
        "Bounds: at most 1 election timeout, 2 crashes. Commands: “c1 put x 1 to leader”."
    );
    let paxos = ModelCheck::bounds("paxos").unwrap();
    assert!(paxos.starts_with("Bounds: no timeouts and no faults. Each fsync"), "{paxos}");
}

#[test]
fn accepts_server_count() {
    let response = final_response("raft\thalf-quorum\t\t5");
    assert!(response.contains("\tfound\t") && response.contains("servers 5"), "{response}");
}

#[test]
fn bug_enables_required_settings() {
    let counts = |request: &str| final_response(request).split('\t').next().unwrap().to_owned();
    assert_ne!(counts("raft\trepeat-applied"), counts("raft"), "the bug needs sessions");
}

#[test]
fn rejects_invalid_requests() {
    for (request, message) in [
        ("zab", "Model checking is not supported for “zab”"),
        ("raft\t\t\t\tmany", "Invalid bound “many”"),
        ("raft\t\tPeace", "Peace"),
        ("raft\t\t\tnone", "Setting “servers”"),
        ("raft\tno-such-rule", "Setting “bug”"),
        ("raft\tlease-without-drift", "leases need a running clock"),
    ] {
        let reason = ModelCheck::new(request).map(|_| ()).unwrap_err();
        assert!(reason.contains(message), "{request}: {reason}");
    }
}

#[test]
fn server_count_sets_pbft_replicas() {
    assert!(ModelCheck::new("pbft\t\t\t5").is_ok());
    let refused = ModelCheck::new("pbft\t\t\t14").err().unwrap_or_default();
    assert!(refused.contains("“replicas”: enter a whole number from 3 to 13"), "{refused}");
}
