//! Every action is executed, queued, or refused with a reason. An action that a node ignored is
//! never reported as done, and the page enables only actions that can be executed.

use run_format::{Action, SavedRun, Trigger, normalize};
use scene::Group;
use view_model::ActionStatus;

use super::faults::{menu_items, sample_nodes};
use crate::harness::{Deployment, MS, SECOND, Sim, assert_all_deployments, scripted};

/// The fallback reason, used when neither the system nor the node gives one.
const NO_REASON: &str = "ignores this in its current state";

/// Plays a run up to this time, at which it executes these commands in order.
fn run_commands(run: &SavedRun, at_us: u64, commands: &[&str]) -> Sim {
    let action = |it: &&str| Action::new(Trigger::At(at_us), &normalize::action(it), "");
    let script = commands.iter().map(action).collect();
    Sim::played(&SavedRun { script, until_us: at_us, ..run.clone() })
}

fn states(sim: &mut Sim) -> Vec<ActionStatus> {
    sim.frame().script.into_iter().map(|action| action.state).collect()
}

fn lacks_reason(state: &ActionStatus) -> bool {
    matches!(state, ActionStatus::Refused(reason) if reason.is_empty() || reason.ends_with(NO_REASON))
}

fn refused(reason: &str) -> ActionStatus {
    ActionStatus::Refused(reason.to_owned())
}

/// An enabled action succeeds. If it is repeated, it succeeds again or is refused with a reason.
fn check_menu_actions(deployment: &Deployment) -> Vec<String> {
    let mut sim = deployment.warm_up();
    let mut failures = Vec::new();
    for action in menu_items(&mut sim).into_iter().map(|item| item.action) {
        let command = action.command.as_str();
        if action.disabled.is_none() {
            let states = states(&mut run_commands(&deployment.run, sim.now(), &[command, command]));
            if !matches!(states[0], ActionStatus::Done(_)) || lacks_reason(&states[1]) {
                failures.push(format!("{deployment}: “{command}” twice gives {states:?}"));
            }
        } else if action.disabled.is_some_and(|reason| reason.is_empty()) {
            failures.push(format!("{deployment}: “{command}” is disabled without a reason"));
        }
    }
    failures
}

/// Every timeout and every suggested command, even repeated, succeeds or is refused with a reason.
fn check_commands(deployment: &Deployment) -> Vec<String> {
    let mut sim = deployment.warm_up();
    let mut commands = Vec::new();
    for node in sample_nodes(&mut sim) {
        commands.extend(sim.commands(&node));
        commands.extend(node.timers.iter().map(|it| format!("timeout {} {}", node.name, it.name)));
    }
    let unexplained = |command: &&String| {
        let times = if command.starts_with("timeout") { 1 } else { 20 };
        let states =
            states(&mut run_commands(&deployment.run, sim.now(), &vec![command.as_str(); times]));
        states.iter().any(lacks_reason)
    };
    let failure = |command| format!("{deployment}: “{command}” is ignored without a reason");
    commands.iter().filter(unexplained).map(failure).collect()
}

/// An action at time zero happens as soon as its node has started.
fn check_time_zero(deployment: &Deployment) -> Vec<String> {
    let mut sim = deployment.open();
    let mut commands = Vec::new();
    for node in sample_nodes(&mut sim) {
        commands.extend(["crash", "pause"].map(|verb| format!("{verb} {}", node.name)));
        commands.extend(sim.commands(&node).into_iter().take(1));
    }
    let failure = |command: &String| {
        let [at_zero, later] =
            [0, 1].map(|us| states(&mut run_commands(&deployment.run, us, &[command])));
        (later == [ActionStatus::Done(1)] && at_zero != [ActionStatus::Done(0)])
            .then(|| format!("{deployment}: “{command}” at 0s: {at_zero:?}"))
    };
    commands.iter().filter_map(failure).collect()
}

/// If a command issues a request, then every execution that is reported as done completes one.
fn check_queueing(deployment: &Deployment) -> Option<String> {
    let idle = deployment.with("think", "off");
    let idle = if synod_catalog::open(&idle.run).is_ok() { &idle } else { deployment };
    let mut sim = idle.warm_up();
    let client = sim.nodes(Group::Client).into_iter().next()?;
    let command = sim.commands(&client).into_iter().next()?;
    let [(_, one), (done, ended)] = [1, 3].map(|times| {
        let mut burst = run_commands(&idle.run, sim.now(), &vec![command.as_str(); times]);
        burst.run_for(5 * SECOND);
        let done =
            states(&mut burst).iter().filter(|it| matches!(it, ActionStatus::Done(_))).count();
        let requests = burst.frame().metrics.requests;
        (done, (requests.succeeded + requests.rejected + requests.indeterminate) as usize)
    });
    (0 < one && ended < done)
        .then(|| format!("{idle}: “{command}” is done {done} times, and ends {ended} times"))
}

#[test]
#[ignore = "slow: plays many runs"]
fn refused_actions_have_reasons() {
    for check in [check_menu_actions, check_commands, check_time_zero] {
        assert_all_deployments(check);
    }
    assert_all_deployments(|deployment| Vec::from_iter(check_queueing(deployment)));
}

#[test]
fn replica_can_start_byzantine() {
    let run =
        scripted("system = 'pbft'\nuntil = '1s'", &[(0, "s1 byzantine silent"), (0, "crash s4")]);
    let mut sim = Sim::played(&run);
    assert_eq!(states(&mut sim), [ActionStatus::Done(0), ActionStatus::Done(0)]);
    assert_eq!(sim.grep_log("s1 becomes Byzantine").len(), 1);
    let manual = Sim::open(&SavedRun::new("pbft")).0.intervene("crash s4");
    assert_eq!(manual.unwrap_err().0, "The node has not started yet");
}

#[test]
fn clients_queue_at_most_sixteen_commands() {
    for system in ["raft", "multipaxos", "pbft"] {
        let fields = format!("system = '{system}'\nuntil = '4s'\nconfig = {{ think = 'off' }}");
        let mut sim = Sim::played(&scripted(&fields, &[(1_000, "c1 put x 1"); 18]));
        let mut expected = vec![ActionStatus::Done(SECOND); 17];
        expected.push(refused("c1 cannot queue more than 16 commands"));
        assert_eq!(states(&mut sim), expected, "{system}");
        assert_eq!(sim.frame().metrics.requests.succeeded, 17, "{system}");
    }
}

#[test]
fn rejected_action_shows_reason_from_node() {
    let run = scripted(
        "system = 'raft'\nuntil = '1s'",
        &[(10, "timeout s1 election"), (100, "member remove s3 to s2")],
    );
    let reason = "s2 rejects “member remove s3”: it is not the leader";
    assert_eq!(states(&mut Sim::played(&run)), [ActionStatus::Done(10 * MS), refused(reason)]);
}

#[test]
fn ineffective_timeout_gives_reason() {
    let run = scripted(
        "system = 'raft'\nuntil = '2s'\nconfig = { reads = 'lease', check-quorum = 'on', spare = 1 }",
        &[
            (50, "timeout s1 election"),
            (2_000, "timeout follower election"),
            (2_000, "timeout s6 election"),
        ],
    );
    let states = states(&mut Sim::played(&run));
    for (state, reason) in
        states.iter().zip(["has just started", "lease of its leader", "not a voter"])
    {
        assert!(matches!(state, ActionStatus::Refused(it) if it.contains(reason)), "{state:?}");
    }
}

#[test]
fn ignored_intervention_is_logged() {
    let mut sim = Sim::played(&scripted("system = 'zookeeper'\nuntil = '1s'", &[]));
    sim.intervene("c1 release");
    let expected = "“c1 release” has no effect. c1 has nothing to release.";
    assert_eq!(sim.frame().narration.headline, expected);
    assert_eq!(sim.grep_log(expected).len(), 1);
}

#[test]
fn disconnected_release_deletes_lock_once() {
    let run = scripted(
        "system = 'zookeeper'\nuntil = '9s'",
        &[
            (1_000, "c1 lock /lock"),
            (1_500, "c2 lock /lock"),
            (2_000, "isolate c2"),
            (2_000, "c2 connect s1"),
            (2_100, "c2 release"),
            (2_200, "reconnect c2"),
        ],
    );
    let lines = Sim::played(&run).grep_log("delete /lock/");
    let sent = lines.iter().filter(|(_, line)| line.starts_with("c2 sends"));
    assert_eq!(sent.count(), 1, "{lines:#?}");
}
