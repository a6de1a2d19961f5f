//! Scripts that spell out an order of events, and the refusals that their authors meet.

use protocol::Micros;
use run_format::{ClockMode, Trigger};
use sim::Event;
use verify::ActionState;

use crate::given_state::{open, play, saved};
use crate::harness::SECOND;

/// The state of the last of these commands, after s1 has started a ballot with the clock stopped.
fn last_state(commands: &[&str]) -> ActionState {
    let timed: Vec<_> = (1..).zip(["s1 prepare"].iter().chain(commands).copied()).collect();
    let mut run = saved("paxos", "think = 'off'", &timed);
    run.clock = ClockMode::Stopped;
    play(&run, 100).0.actions().last().unwrap().clone()
}

#[test]
fn type_names_the_oldest_message() {
    for command in ["deliver s1>s2 prepare", "drop s1>s2 prepare"] {
        let then =
            |next| last_state(&["sync s1", "s1 prepare", "sync s1", "sync s1", command, next]);
        assert!(matches!(then("drop s1>s2#1"), ActionState::Refused(_)));
        assert!(matches!(then("drop s1>s2#2"), ActionState::Done(_)));
    }
}

#[test]
fn script_waits_for_a_message_of_the_type() {
    let commands = [(1, "drop s1>s2 accept"), (2, "c1 propose x to s1")];
    let (_, events) = play(&saved("paxos", "think = 'off'", &commands), 100);
    let mut lost = Vec::new();
    for event in events {
        if let Event::Lost { packet, .. } = event {
            lost.push((packet.to().0, packet.nth()));
        }
    }
    assert_eq!(lost, [(1, 2)], "the first message to s2 is a Prepare");
}

/// Each attempt at an action allocates, if only for its reason.
#[test]
fn waiting_actions_are_not_retried_at_every_step() {
    for (system, command) in [
        ("raft", "drop s1>s2 snapshot"),
        ("raft", "restart crashed"),
        ("raft", "resume paused"),
        ("etcd", "c1 release"),
    ] {
        let allocations = |actions: usize| {
            let (mut run, script) =
                open(&saved(system, "think = 'off'", &vec![(1, command); actions]));
            let mut events = Vec::new();
            let mut play_to = |us| while run.step(&script, Micros(us), &mut events).is_some() {};
            play_to(SECOND);
            let count = allocation_counter::measure(|| play_to(3 * SECOND)).count_total;
            assert!(run.actions().iter().all(|state| matches!(state, ActionState::Waiting(_))));
            count
        };
        assert_eq!(allocations(1_000), allocations(1), "{command}");
    }
}

#[test]
fn reason_follows_the_awaited_message() {
    let reason = |commands: &[(u64, &str)]| {
        let mut run = saved("paxos", "think = 'off'", commands);
        run.clock = ClockMode::Stopped;
        play(&run, 100).0.actions()[0].clone()
    };
    let commands = [(1, "drop s1>s2 prepare"), (2, "s1 prepare"), (3, "sync s1")];
    assert!(matches!(reason(&commands[..1]), ActionState::Waiting(why) if why.contains("flight")));
    assert!(matches!(reason(&commands[..2]), ActionState::Waiting(why) if why.contains("disk")));
    assert!(matches!(reason(&commands), ActionState::Done(_)));
}

#[test]
fn refusals_say_what_to_enter() {
    for (command, advice) in [
        ("clock runs", "the field clock"),
        ("deliver s1>s2#1", "Enter “sync s1”"),
        ("deliver s1>s2 prepare", "Enter “sync s1”"),
        ("deliver s1>s2#2", "not in flight"),
        ("deliver s1>s2 accept", "No “accept” is in flight from s1 to s2"),
        ("deliver s1>s1#1", "roles = \"apart\""),
        ("deliver s1>s1 prepare", "roles = \"apart\""),
        ("deliver s1>s2 perpare", "prepare, promise"),
        ("deliver s1 s2", "deliver s1>s2#3"),
    ] {
        let (ActionState::Refused(reason) | ActionState::Waiting(reason)) = last_state(&[command])
        else {
            panic!("{command} is possible");
        };
        assert!(reason.contains(advice), "{command}: {reason}");
    }
}

#[test]
fn leader_and_paused_stand_for_their_nodes() {
    let digest = |condition: &str, resume| {
        let commands =
            [(0, "timeout s3 election"), (200, "c1 put x 1 to s3"), (0, "pause s3"), (300, resume)];
        let mut run = saved("raft", "think = 'off'", &commands);
        run.script[2].trigger = Trigger::When(condition.to_owned());
        let (ended, _) = play(&run, 400);
        assert!(ended.actions().iter().all(|state| matches!(state, ActionState::Done(_))));
        ended.world().digest()
    };
    assert_eq!(digest("leader entries 2", "resume paused"), digest("s3 entries 2", "resume s3"));
}
