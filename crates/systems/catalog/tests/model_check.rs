//! Model checks as the page requests them.

use synod_catalog::job::{Job, JobProgress, Request};
use synod_catalog::model_check::{ModelCheckProgress, ModelCheckRequest, Verdict, ViolatingRun};

/// Builds a request from its fields, in their order and separated by commas.
fn request(fields: &str) -> ModelCheckRequest {
    let mut fields = fields.split(',').map(str::to_owned);
    let [system, bug, invariant, servers, crashes, drops, states] =
        std::array::from_fn(|_| fields.next().unwrap_or_default());
    ModelCheckRequest { system, bug, invariant, servers, crashes, drops, states }
}

fn start(fields: &str) -> Result<Job, String> {
    Job::new(&Request::ModelCheck(request(fields)))
}

/// Runs a model check to its end, and returns its last report.
fn check(fields: &str) -> ModelCheckProgress {
    let mut job = start(fields).unwrap();
    match std::iter::from_fn(|| job.advance(777, || 1)).last() {
        Some(JobProgress::ModelCheck(progress)) => progress,
        other => panic!("unexpected report: {other:?}"),
    }
}

fn counterexample(fields: &str) -> ViolatingRun {
    match check(fields).verdict {
        Some(Verdict::Violated(run)) => run,
        other => panic!("unexpected verdict: {other:?}"),
    }
}

#[test]
#[ignore = "slow: explores many states"]
fn finds_short_counterexample() {
    let run = counterexample("raft,vote-not-durable,Election Safety");
    assert_eq!(run.invariant, "Election Safety");
    assert!(
        run.settings.contains(&(run_format::BUG_KEY.into(), "vote-not-durable".into())),
        "{run:?}"
    );
    assert!((5..=15).contains(&run.steps.len()), "{run:?}");
}

#[test]
#[ignore = "slow: explores many states"]
fn reports_whether_limit_was_reached() {
    assert_eq!(check("raft,,,,,,2000").verdict, Some(Verdict::LimitReached));
    assert_eq!(check("raft").verdict, Some(Verdict::Complete));
}

#[test]
fn describes_bounds() {
    assert_eq!(
        request("raft,,,,2").describe_bounds().unwrap(),
        "Bounds: at most 1 election timeout, 2 crashes. Commands: “c1 put x 1 to leader”."
    );
    let paxos = request("paxos").describe_bounds().unwrap();
    assert!(paxos.starts_with("Bounds: no timeouts and no faults. Each fsync"), "{paxos}");
}

#[test]
#[ignore = "slow: explores many states"]
fn cluster_size_is_configurable() {
    let run = counterexample("raft,half-quorum,,5");
    assert!(run.settings.contains(&("servers".into(), "5".into())), "{run:?}");
}

#[test]
#[ignore = "slow: explores many states"]
fn bug_enables_required_settings() {
    assert_ne!(check("raft,repeat-applied").states, check("raft").states, "the bug needs sessions");
}

#[test]
fn rejects_invalid_requests() {
    for (fields, expected) in [
        ("zab", "Model checking is not supported for “zab”"),
        ("raft,,,,many", "Invalid bound “many”"),
        ("raft,,Peace", "Peace"),
        ("raft,,,none", "Setting “servers”"),
        ("raft,no-such-rule", "Setting “bug”"),
        ("raft,lease-without-drift", "leases need a running clock"),
        ("pbft,,,14", "“replicas”: enter a whole number from 3 to 13"),
    ] {
        let error = start(fields).err().unwrap();
        assert!(error.contains(expected), "{fields}: {error}");
    }
}

#[test]
fn cluster_size_sets_pbft_replicas() {
    assert!(start("pbft,,,5").is_ok());
}

#[test]
#[ignore = "slow: explores many states"]
fn captions_of_a_counterexample_tell_the_vote() {
    let run = counterexample("raft,vote-not-durable,Election Safety").run("raft");
    let sim = crate::harness::Sim::open(&run);
    let script = playback::captioned_scenario(sim.0.timeline()).unwrap().script;
    assert!(script.iter().any(|action| action.caption.contains(" votes for s")), "{script:#?}");
}

#[test]
#[ignore = "slow: explores many states"]
fn counterexample_ends_on_its_harm_and_quotes_no_removed_rule() {
    for fields in ["paxos,prepare-not-promised", "paxos,reports-ignored", "raft,second-vote"] {
        let found = counterexample(fields);
        let sim = crate::harness::Sim::open(&found.run(&request(fields).system));
        let script = playback::captioned_scenario(sim.0.timeline()).unwrap().script;
        let harm = format!("“{}” is violated: {}.", found.invariant, found.evidence);
        let last = script.last().unwrap();
        assert!(last.scripted_stop && last.caption.ends_with(&harm), "{}", last.caption);
        // The reasons of the correct protocol cite their section.
        assert!(script.iter().all(|action| !action.caption.contains('§')), "{script:#?}");
    }
}
