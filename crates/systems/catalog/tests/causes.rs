//! The tested causes of violations, stalls and changes of leader.
//! Removing any cause that is named removes the violation, and a harmless fault is not named.

use playback::{
    CauseKind, CauseTest, Causes, LastEvent, Necessity, Refused, Seek, Simulation, StopReason,
    Subject, TargetEvent,
};
use run_format::{Action, Expect, SavedRun, Trigger};
use scene::Group;
use view_model::{InvariantState, StepInput, StepRecord};

use crate::harness::{MS, SECOND, Sim, assert_all_systems, scenario, scripted, share};

type Intervene = fn(&mut Simulation, &str) -> Result<(), Refused>;

/// Faults may leave the script running, or suspend it.
const WAYS: [Intervene; 2] = [Simulation::intervene, Simulation::what_if];

/// The run at its first violation, if it has one by this time.
fn at_violation(run: &SavedRun, until_us: u64) -> Option<Sim> {
    let mut sim = Sim::open(run);
    (sim.0.seek(Seek::To(until_us), u32::MAX).stop == StopReason::Violation).then_some(sim)
}

/// The most useful subject, if the last step is the last event.
fn subject(sim: &Sim) -> Subject {
    let event = LastEvent { step: sim.steps(), at_us: sim.now(), node: None };
    Subject::offered(&sim.0, Some(event)).remove(0)
}

fn test_of(sim: &Sim) -> CauseTest {
    CauseTest::start(&sim.0, &subject(sim)).expect("the event has causes to test")
}

/// The sentences of each finding.
fn texts(causes: &Causes) -> Vec<Vec<&str>> {
    let findings = causes.findings.iter();
    findings.map(|it| it.causes.iter().map(|it| it.text.as_str()).collect()).collect()
}

fn raft(commands: &[(u64, &str)], until_ms: u64) -> Sim {
    let mut sim = Sim::open(&scripted("system = \"raft\"", commands));
    sim.seek(Seek::To(until_ms * MS));
    sim
}

fn check_violations(check: fn(&SavedRun, Sim) -> Vec<String>) {
    assert_all_systems(|entry| {
        let runs = entry.scenarios.iter().map(|it| (it.slug, scenario(it.slug)));
        let violating = runs.filter(|(_, run)| matches!(run.expect, Some(Expect::Violates(_))));
        let failures = share(entry, violating, 4).into_iter().flat_map(|(slug, run)| {
            let sim = at_violation(&run, run.until_us).expect(slug);
            check(&run, sim).into_iter().map(move |failure| format!("{slug}: {failure}"))
        });
        failures.collect()
    });
}

#[test]
#[ignore = "slow: replays runs to test their causes"]
fn removing_any_finding_removes_violation() {
    check_violations(|run, mut sim| {
        let (mut test, frame) = (test_of(&sim), sim.frame());
        let (causes, mut failures) = (test.finish(), Vec::new());
        let mut kinds = causes.findings.iter().flat_map(|it| &it.causes).map(|it| it.kind);
        let names_bug = kinds.any(|kind| kind == CauseKind::Bug);
        if !causes.is_complete || causes.findings.is_empty() {
            failures.push(causes.summary.clone());
        }
        let violation = frame.violation.unwrap();
        let violates = |run: &SavedRun| {
            let mut invariants = Sim::played(run).frame().invariants.into_iter();
            invariants
                .any(|it| it.name == violation.invariant && it.state == InvariantState::Violated)
        };
        let mut correct = run.clone();
        correct.config.retain(|it| it.key != run_format::BUG_KEY);
        if frame.bug.is_some() && !names_bug && !violates(&correct) {
            failures.push("the bug is not named".to_owned());
        }
        let false_causes =
            causes.findings.iter().filter(|it| violates(&test.run_without(it, &run.names)));
        failures.extend(false_causes.map(|it| format!("{} fails too", it.replay_title())));
        failures
    });
}

fn is_fault(record: &StepRecord, fault: &str) -> bool {
    matches!(&record.input, StepInput::Fault { command, .. } if command == fault)
}

#[test]
#[ignore = "slow: replays runs to test their causes"]
fn harmless_fault_is_not_named() {
    const LOSS: &str = "loss 1";
    check_violations(|run, mut sim| {
        // These shift the timing of the whole run, which the scenario may not survive.
        let server = sim.nodes(Group::Server).pop().unwrap().name;
        let faults = [format!("cpu {server} 1"), format!("drift {server} 1"), LOSS.to_owned()];
        // Here a lost message does the work of a command: it moves a client to another server.
        let loss_moves_client = ["no-trunc", "counter-only"].map(scenario).contains(run);
        let mut tried = 0;
        let named = faults.iter().filter_map(|fault| {
            let mut run = run.clone();
            run.script.insert(0, Action::new(Trigger::At(0), fault, ""));
            let mut sim = at_violation(&run, run.until_us)?;
            let step = sim
                .0
                .step_records(1..=100)
                .iter()
                .find(|it| is_fault(it, fault))
                .expect(fault)
                .step;
            let causes = test_of(&sim).finish();
            tried += 1;
            let is_exempt = *fault == LOSS && loss_moves_client;
            let findings = causes.findings.iter().filter(|it| !is_exempt || it.causes.len() == 1);
            let is_named = findings.flat_map(|it| &it.causes).any(|it| it.step == Some(step));
            is_named.then(|| format!("“{fault}” is named"))
        });
        let mut failures: Vec<_> = named.collect();
        failures
            .extend((tried == 0).then(|| "every added fault prevents the violation".to_owned()));
        failures
    });
}

#[test]
fn redis_failover_needs_lost_replication_and_crash() {
    let causes =
        test_of(&at_violation(&scenario("failover-loses-lock"), 10 * SECOND).unwrap()).finish();
    let texts = texts(&causes).concat();
    assert!(texts.contains(&"The network now drops all “replicate” messages."), "{texts:?}");
    assert!(texts.contains(&"s1 crashes; its disk survives."), "{texts:?}");
    assert!(texts.iter().all(|it| !it.contains("DEL")), "{texts:?}");
}

#[test]
fn zookeeper_election_needs_crash() {
    for intervene in WAYS {
        let mut sim = Sim::open(&scenario("first-write"));
        sim.seek(Seek::To(415 * MS));
        intervene(&mut sim.0, "crash s3").unwrap();
        sim.seek(Seek::Until(TargetEvent::Leader, SECOND));
        assert_eq!(texts(&test_of(&sim).finish()), [["s3 crashes; its disk survives."]]);
    }
}

#[test]
fn paxos_stall_needs_both_crashes() {
    for intervene in WAYS {
        let mut sim = Sim::open(&scenario("two-phases"));
        sim.seek(Seek::To(57 * MS));
        intervene(&mut sim.0, "crash a2").unwrap();
        intervene(&mut sim.0, "crash a3").unwrap();
        sim.run_for(SECOND);
        let expected = [["a2 crashes; its disk survives."], ["a3 crashes; its disk survives."]];
        assert_eq!(texts(&test_of(&sim).finish()), expected);
    }
}

#[test]
fn small_cluster_is_cause_unless_it_only_stages_bug() {
    let names = |slug, text: &str| {
        let causes = test_of(&at_violation(&scenario(slug), SECOND).unwrap()).finish();
        texts(&causes).concat().iter().any(|it| it.starts_with(text))
    };
    assert!(names("three-replicas", "Replicas: 3, instead of 4."));
    assert!(!names("double-vote", "Servers"));
}

#[test]
fn redundant_faults_form_one_finding() {
    let mut sim = raft(
        &[
            (10, "timeout s1 election"),
            (900, "slow s4 2"),
            (1_000, "isolate s1"),
            (1_000, "crash s1"),
        ],
        1_000,
    );
    sim.seek(Seek::Until(TargetEvent::Leader, 5 * SECOND));
    let causes = test_of(&sim).finish();
    let expected = ["s1 is isolated from all other nodes.", "s1 crashes; its disk survives."];
    assert_eq!(texts(&causes)[0], expected);
    assert_eq!(causes.findings[0].necessity, Necessity::AnyOne);

    let crashes = ["crash s1", "crash s2", "crash s3", "crash s4"].map(|it| (500, it));
    let causes = test_of(&raft(&crashes, 1_000)).finish();
    assert_eq!(
        (texts(&causes).concat().len(), causes.findings[0].necessity),
        (4, Necessity::Several)
    );
}

#[test]
fn election_ignores_crash_of_earlier_leader() {
    let mut sim = raft(&[(1_000, "crash leader"), (2_000, "crash leader")], 2_000);
    sim.seek(Seek::Until(TargetEvent::Leader, 5 * SECOND));
    let times: Vec<_> =
        test_of(&sim).finish().findings.iter().map(|it| it.causes[0].at_us).collect();
    assert_eq!(times, [Some(2 * SECOND)]);
}

#[test]
fn stall_without_diagnosis_has_cause() {
    let sim = raft(&[(900, "slow s2 2"), (1_000, "lose reply 1000")], 4_000);
    let mut test = test_of(&sim);
    let Subject::Period(stall) = subject(&sim) else { panic!("the subject is no interval") };
    assert!(stall.title().starts_with("No request has succeeded for "), "{}", stall.title());
    assert_eq!(texts(&test.finish()), [["The network now drops all “reply” messages."]]);
}

#[test]
fn result_is_independent_of_time_slicing() {
    let sim = at_violation(&scenario("double-vote"), SECOND).unwrap();
    let mut sliced = test_of(&sim);
    while !sliced.advance(7) {
        assert_eq!(sliced.causes(), None);
    }
    assert_eq!(sliced.causes(), Some(test_of(&sim).finish()));
}

#[test]
#[ignore = "slow: plays long runs"]
fn long_run_is_untested() {
    let crashes = ["crash s1", "crash s2", "crash s3"].map(|it| (900_000, it));
    let mut test = test_of(&raft(&crashes, 901_000));
    let causes = test.finish();
    assert!(!causes.is_complete && causes.summary.contains("untested"), "{causes:?}");
    assert!(test.work() < CauseTest::WORK_MAX + 1_000);
}
