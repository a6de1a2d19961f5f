//! A correct run of any length has no violation, the invariants agree with the linearizability
//! checker, and an expected violation names the broken assumption and the nodes involved.

use playback::history::read;
use playback::trace::RunEnd;
use playback::{OpensAt, RunEdit};
use run_format::file;
use scene::Group;
use verify::linearizability::{Model, StateLimit, Verdict, check};
use view_model::{Frame, InvariantState};

use super::faults::{sample_nodes, sampled_faults};
use crate::harness::{
    Deployment, MS, SECOND, Sim, assert_all_deployments, assert_all_systems, scenario, scripted,
    share,
};

const LONGEST_US: u64 = 600 * SECOND;

/// An expected violation must name a node, and its invariant must state an assumption.
fn unexplained(frame: &Frame) -> Option<String> {
    frame.invariants.iter().find_map(|invariant| {
        let reason = invariant.broken_assumption.as_ref()?;
        let mut tokens = reason.split(|ch: char| !ch.is_alphanumeric());
        let names_node = tokens.any(|word| frame.scene.actors.iter().any(|it| it.name == word));
        (!names_node || invariant.assumptions.is_empty())
            .then(|| format!("{} names no assumption or no node: {reason}", invariant.name))
    })
}

/// Any violation in a run without a bug must be explained.
fn false_alarm(sim: &mut Sim) -> Option<String> {
    let frame = sim.frame();
    let unexpected = frame.violation.as_ref().filter(|it| it.broken_assumption.is_none());
    unexpected
        .map(|it| format!("{}: {}", it.invariant, it.evidence))
        .or_else(|| unexplained(&frame))
}

/// Applies a fault for this many steps, and then heals it.
fn check_fault(deployment: &Deployment, command: &str, steps: u64) -> Option<String> {
    let mut sim = deployment.warm_up();
    sim.intervene(command);
    sim.play(sim.steps() + steps, LONGEST_US);
    // A wiped disk cannot be healed, so its server returns without it.
    drop(sim.0.change(RunEdit::HealAll));
    let rejoined = sim.0.intervene(&command.replace("wipe", "return"));
    drop(rejoined.and_then(|()| sim.0.change(RunEdit::HealAll)));
    sim.play(sim.steps() + 1_000, 2 * LONGEST_US);
    false_alarm(&mut sim).map(|reason| format!("{deployment}, “{command}”: {reason}"))
}

#[test]
#[ignore = "slow: plays many runs"]
fn correct_runs_have_no_false_alarms() {
    assert_all_deployments(|deployment| {
        let mut sim = deployment.warm_up();
        let short = sampled_faults(deployment).into_iter().map(|it| (it.action.command, 1_000));
        let followers = sample_nodes(&mut sim).into_iter().filter(|it| !it.is_leader);
        let followers = share(deployment.entry, followers, 3).into_iter();
        let long_steps = test_tier::pick(15_000, 100_000);
        let runs = short.chain(followers.map(|it| (format!("isolate {}", it.name), long_steps)));
        runs.filter_map(|(command, steps)| check_fault(deployment, &command, steps)).collect()
    });
}

#[test]
#[ignore = "slow: plays many runs"]
fn expected_violations_name_assumption_and_node() {
    assert_all_systems(|entry| {
        let failure = |scenario: &system_api::Scenario| {
            let frame = Sim::played(&file::read(scenario.toml).unwrap()).frame();
            unexplained(&frame).map(|reason| format!("{}: {reason}", scenario.slug))
        };
        entry.scenarios.iter().filter_map(failure).collect()
    });
}

/// The verdict of `check-history` on a run up to its playhead. `None` if it has no such history.
fn verdict(sim: &mut Sim) -> Option<Verdict> {
    let (run, mut text) = (sim.0.save(OpensAt::Start), Vec::new());
    let entry = synod_catalog::find(&run.system).filter(|it| it.has_history)?;
    playback::history::write(entry.system, &run, RunEnd::Time(sim.now()), &mut text)
        .expect("the run is valid");
    let models = [Model::Kv, Model::Register, Model::Mutex];
    let lines = models.into_iter().find_map(|model| read(&mut text.as_slice(), model).ok());
    let verdict = check(&lines.expect("the history matches a model").history, StateLimit::DEFAULT);
    assert_ne!(verdict, Verdict::Unknown);
    Some(verdict)
}

fn disagreement(frame: &Frame, verdict: Verdict) -> Option<&'static str> {
    let mut violated = frame.invariants.iter().filter(|it| it.state == InvariantState::Violated);
    if verdict == Verdict::Linearizable {
        // A history has values but no revisions, so it cannot show a wrong one.
        let is_visible =
            frame.violation.as_ref().is_none_or(|it| !it.evidence.contains("returned revision"));
        (is_visible && violated.any(|it| it.name == "Linearizability"))
            .then_some("the history is linearizable")
    } else {
        (frame.violation.is_none() && frame.unchecked.is_empty())
            .then_some("all invariants hold, but the history is not linearizable")
    }
}

/// The leader is cut off with one client, which invites stale reads. Then messages are duplicated,
/// which invites repeated writes.
fn split_brain(deployment: &Deployment, duplicates: u16) -> Option<Sim> {
    let mut sim = deployment.warm_up();
    sim.run_for(2 * SECOND);
    let (leader, client) = (sim.leader()?, sim.nodes(Group::Client).pop()?);
    sim.intervene(&format!("partition {} {}", leader.name, client.name));
    sim.run_for(10 * SECOND);
    sim.intervene("heal partition");
    sim.intervene(&format!("duplicate {duplicates} constant 300ms"));
    sim.run_for(4 * SECOND);
    Some(sim)
}

#[test]
#[ignore = "slow: plays many runs"]
fn invariants_agree_with_history_check() {
    assert_all_systems(|entry| {
        let failure = |name: String, mut sim: Sim| {
            let reason = disagreement(&sim.frame(), verdict(&mut sim)?)?;
            Some(format!("{name}: {reason}"))
        };
        let variants = Deployment::variants(entry).into_iter().filter(|_| entry.has_history);
        let split = variants.enumerate().filter_map(|(index, it)| {
            let with_duplicates =
                |duplicates| failure(it.to_string(), split_brain(&it, duplicates)?);
            with_duplicates(0).or_else(|| (index == 0).then(|| with_duplicates(500))?)
        });
        let scenarios = entry.scenarios.iter().filter(|_| entry.has_history);
        let played =
            scenarios.filter_map(|it| failure(it.slug.to_owned(), Sim::played(&scenario(it.slug))));
        split.chain(played).collect()
    });
}

#[test]
fn detects_unexplained_violations() {
    const NOT_LINEARIZABLE: Verdict = Verdict::NotLinearizable(verify::linearizability::CallId(0));
    assert!(false_alarm(&mut Sim::played(&scenario("oldest-ballot"))).is_some());
    let more_than_f_byzantine = scenario("two-liars");
    let mut frame = Sim::played(&more_than_f_byzantine).frame();
    assert_eq!((unexplained(&frame), disagreement(&frame, NOT_LINEARIZABLE)), (None, None));
    frame.invariants[0].broken_assumption = Some("Too many replicas are Byzantine.".to_owned());
    frame.violation = None;
    assert!(unexplained(&frame).is_some() && disagreement(&frame, NOT_LINEARIZABLE).is_some());
}

#[test]
fn stale_local_read_violates_linearizability() {
    let run = scripted(
        "system = 'multipaxos'\nuntil = '1s'\nconfig = { reads = 'local', think = 'off' }",
        &[
            (10, "s1 prepare"),
            (100, "partition s3 c2"),
            (100, "c1 put x 1 to s1"),
            (200, "c2 get x to s3"),
        ],
    );
    let mut sim = Sim::played(&run);
    assert!(matches!(verdict(&mut sim), Some(Verdict::NotLinearizable(_))));
    let violation = sim.frame().violation.unwrap();
    assert_eq!(violation.invariant, "Linearizability");
    assert_eq!(violation.at_us / (100 * MS), 2);
    let reason = violation.broken_assumption.unwrap();
    assert!(reason.starts_with("Local reads may be stale: s3 answered c2"), "{reason}");
}

#[test]
#[ignore = "slow: plays many runs"]
fn reconnected_client_gets_correct_reply() {
    let run = scripted(
        "system = 'pbft'\nuntil = '65s'\nconfig = { clients = 2 }",
        &[(1_000, "isolate c2"), (60_000, "reconnect c2")],
    );
    let mut sim = Sim::played(&run);
    assert_ne!(sim.grep_log("c2 accepts the result"), []);
    assert_eq!(sim.frame().violation, None);
}

#[test]
fn raft_lists_unchecked_guarantees() {
    let unchecked = |config: &str, commands: &[(u64, &str)]| {
        let fields = format!("system = 'raft'\nuntil = '1s'\nconfig = {{ {config} }}");
        let all = Sim::played(&scripted(&fields, commands)).frame().unchecked;
        all.iter().map(|it| it.split(',').next().unwrap()).collect::<Vec<_>>()
    };
    let duplicates = &[(1, "duplicate 500 constant 50ms")];
    assert_eq!(unchecked("", &[]), [""; 0]);
    assert_eq!(unchecked("reads = 'local'", duplicates), ["Fresh reads", "Exactly once"]);
    assert_eq!(unchecked("sessions = 'on'", duplicates), [""; 0]);
}
