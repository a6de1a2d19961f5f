//! The fault menu: every listed fault can be applied in each strength, and ended again. A disabled
//! one is refused for the reason that the menu gives.

use playback::{OpensAt, RunEdit, Seek, Simulation, StopReason};
use protocol::Micros;
use run_format::SavedRun;
use sim::{Event, System};
use synod_raft_model::{ClusterConfig, ENTRY};
use system_api::Cluster;
use verify::{ActionError, SystemUnderTest};
use view_model::{MenuAction, Selection};

use crate::common::{TestCluster, frame_of, open, s1_timeout, settings, start};

/// A run with default settings at a busy moment, and everything that can be selected then.
fn busy_run() -> (Simulation, Vec<Option<Selection>>) {
    let mut sim = open(&SavedRun::new("raft"));
    sim.seek(Seek::To(500_000), 100_000);
    while frame_of(&mut sim).scene.packets.is_empty() {
        sim.seek(Seek::Step, 1);
    }
    let packet = frame_of(&mut sim).scene.packets.remove(0).id;
    let mut all = vec![None, Some(Selection::Link(0, 1)), Some(Selection::Packet(packet))];
    all.extend([0, 1, 5].map(|actor| Some(Selection::Actor(actor))));
    (sim, all)
}

fn menu_actions(sim: &Simulation, selection: Option<&Selection>) -> Vec<MenuAction> {
    sim.faults().menu(selection).into_iter().flat_map(|group| group.actions).collect()
}

#[test]
#[ignore = "slow: plays long or many runs"]
fn enabled_actions_apply_and_disabled_fail() {
    let (sim, all) = busy_run();
    let mut applied = 0;
    for selection in all {
        assert!(!sim.faults().menu(selection.as_ref()).is_empty(), "{selection:?}");
        for action in menu_actions(&sim, selection.as_ref()) {
            assert!(!action.label.is_empty() && !action.help.is_empty(), "{action:?}");
            let steps = action.variants.iter().map(|(_, command)| command);
            for command in steps.chain([&action.command]) {
                let (mut sim, _) = busy_run();
                let done = sim.intervene(command);
                assert_eq!(done.is_err(), action.disabled.is_some(), "{command}: {done:?}");
                applied += u32::from(done.is_ok());
            }
        }
    }
    assert!(applied > 50, "{applied}");
}

/// The kinds of message from this node that the menu can drop.
fn droppable_kinds(sim: &Simulation, actor: Option<u8>) -> Vec<String> {
    let all = menu_actions(sim, actor.map(Selection::Actor).as_ref());
    let lose = all.into_iter().filter(|action| action.verb == "lose");
    lose.map(|action| action.command.split(' ').nth(1).unwrap_or_default().to_owned()).collect()
}

#[test]
fn droppable_message_types_follow_settings() {
    let with = |pairs: &[(&str, &str)]| {
        open(&SavedRun { config: settings(pairs), ..SavedRun::new("raft") })
    };
    let plain = with(&[("pre-vote", "off"), ("reads", "log")]);
    assert_eq!(droppable_kinds(&plain, Some(5)), ["request"]);
    let server = droppable_kinds(&plain, Some(0));
    assert!(server.contains(&"append".into()) && !server.contains(&"pre-vote".into()));
    assert!(!server.contains(&"request".into()) && !server.contains(&"snapshot".into()));
    let all = droppable_kinds(&plain, None);
    assert!(all.len() == server.len() + 1 && all.contains(&"request".into()), "{all:?}");
    let extended = with(&[("pre-vote", "on"), ("reads", "read-index"), ("snapshot-count", "4")]);
    assert_eq!(droppable_kinds(&extended, Some(5)), ["request", "read"]);
    let server = droppable_kinds(&extended, Some(0));
    for kind in ["pre-vote", "snapshot", "confirm", "read-index-reply"] {
        assert!(server.contains(&kind.into()), "{kind}");
    }
}

/// Every message in a scenario is of a kind that is listed for its sender.
#[test]
#[ignore = "slow: plays long or many runs"]
fn every_sent_message_type_is_declared() {
    let mut kinds = std::collections::BTreeSet::new();
    for scenario in synod_raft_model::SCENARIOS {
        let saved = run_format::file::read(scenario.toml).expect("the file is valid");
        let (mut run, script) = start(&saved);
        let (until, mut events) = (protocol::Micros(saved.until_us), Vec::new());
        while run.step(&script, until, &mut events).is_some() {
            for event in &events {
                let Event::Sent(id) = event else { continue };
                let Some(packet) = run.world().packet(*id) else { continue };
                let kind = Cluster::kind(&packet.message);
                let is_declared = ENTRY.system.sends(run.world().config(), id.from(), kind);
                assert!(is_declared, "{}: {kind}", scenario.slug);
                kinds.insert(kind);
            }
        }
    }
    assert!(kinds.len() > 12, "{kinds:?}");
}

#[test]
#[ignore = "slow: plays long or many runs"]
fn lasting_faults_are_listed_and_healed() {
    let (sim, all) = busy_run();
    for selection in all {
        for action in
            menu_actions(&sim, selection.as_ref()).iter().filter(|action| action.disabled.is_none())
        {
            let (mut sim, _) = busy_run();
            sim.intervene(&action.command).expect("the action is enabled");
            let listed = !frame_of(&mut sim).faults.is_empty();
            let lost = action.verb == "wipe";
            assert_eq!(sim.change(RunEdit::HealAll).is_ok(), listed && !lost, "{}", action.command);
            let remaining = frame_of(&mut sim).faults;
            assert_eq!(remaining.is_empty(), !lost, "{}: {remaining:?} is left", action.command);
        }
    }
}

#[test]
fn heal_all_ends_overlapping_faults() {
    let (mut sim, _) = busy_run();
    let all = "isolate s1, cut s1 s2, cut s2 s3, crash s1, pause s2, loss 10, clog s2, clog s1 s2, \
               flap s2 off 1s on 1s, flap s2 s3 off 1s on 1s, ring, bridge s3, partition halves, \
               lose append 1000, lose append 10 from s1, duplicate 10, delay s1 s2 constant 1s, skew s4 1s, drift s4 9, \
               cpu s4 9, cpu s5 1000";
    for command in all.split(", ") {
        sim.intervene(command).expect(command);
    }
    sim.change(RunEdit::HealAll).expect("there are faults to heal");
    assert_eq!(frame_of(&mut sim).faults, []);
}

#[test]
fn wiped_server_cannot_restart() {
    let (mut sim, _) = busy_run();
    sim.intervene("wipe s2").expect("the server has a disk");
    let actor = Some(Selection::Actor(1));
    let restart =
        menu_actions(&sim, actor.as_ref()).into_iter().find(|action| action.verb == "crash");
    let restart = restart.expect("the menu has a crash or restart action");
    let reason = restart.disabled.expect("restart is disabled");
    assert_eq!(restart.command, "restart s2");
    assert!(reason.contains("may have forgotten a vote (Raft thesis §3.8)"), "{reason}");
    assert_eq!(sim.intervene("restart s2").map_err(|refused| refused.0), Err(reason));
    assert!(sim.intervene("restart crashed").is_err(), "no other node is down");
    let lines = frame_of(&mut sim).faults;
    assert!(lines.iter().any(|line| line.text.contains("lost its disk") && line.heal.is_empty()));
    let error = sim.change(RunEdit::HealAll).expect_err("only the lost disk remains");
    assert_eq!(error.0, "A wiped disk cannot be restored");
    sim.intervene("crash s3").expect("the node is running");
    sim.change(RunEdit::HealAll).expect("s3 can restart");
    assert_eq!(frame_of(&mut sim).faults.len(), 1);
    let client = sim.intervene("wipe c1").expect_err("a client has no disk");
    assert_eq!(client.0, "The node has no disk");
}

#[test]
fn network_commands_resolve_roles() {
    for (command, resolved) in [
        ("bridge leader", "bridge s1 s2 | s3 s4 over s5"),
        ("bridge s1", "bridge s2 s3 | s4 s5 over s1"),
        ("ring", "ring s1 s2 s3 s4 s5"),
        ("flap leader off 20ms on 1s", "flap s5 off 20ms on 1s"),
        ("clog follower", "clog s1"),
        ("lose append 1000 from leader", "lose append 1000 from s5"),
        ("wipe follower", "wipe s1"),
        ("bridge minority | majority over c1", "bridge s1 s5 | s2 s3 s4 over c1"),
    ] {
        let (mut sim, _) = busy_run();
        let leader = frame_of(&mut sim).scene.actors.into_iter().find(|it| it.role == "Leader");
        assert_eq!(leader.expect("there is a leader").name, "s5", "the table assumes this leader");
        sim.intervene(command).unwrap_or_else(|reason| panic!("{command}: {reason}"));
        let saved = sim.save(playback::OpensAt::Start);
        assert_eq!(saved.interventions[0].command, resolved);
    }
}

/// Tries every example of the manual, if needed after a fault that makes it possible.
#[test]
#[ignore = "slow: plays long or many runs"]
fn documented_commands_appear_in_event_log() {
    let document = concat!(
        include_str!("../../../../../docs/reference/faults.md"),
        include_str!("../../../../../docs/systems/raft.md")
    );
    let blocks = document.split("\n```").skip(1).step_by(2);
    // In the docs, code blocks of commands are tagged `words`.
    let commands = blocks.filter_map(|block| block.strip_prefix("words\n"));
    let (mut logged, prepare) = (0, |sim: &mut Simulation, command: &str| {
        for before in [
            "crash s1",
            "pause s1",
            "partition s1",
            "bridge s3",
            "ring",
            "clog s1",
            "clog s1 s2",
            "slow s1",
            "delay s1 s2 constant 1s",
            "cut s1 s2",
            "isolate s1",
        ] {
            let mut other = busy_run().0;
            other.intervene(before).expect(before);
            if other.intervene(command).is_ok() {
                *sim = other;
            }
        }
    });
    for command in commands.flat_map(str::lines) {
        let mut sim = busy_run().0;
        let packets = frame_of(&mut sim).scene.packets;
        let command = command.replace("s1>s2#3", &packets[0].id);
        let command =
            command.replace("s1>s2#4", &packets.last().expect("messages are in flight").id);
        if sim.intervene(&command).is_err() {
            prepare(&mut sim, &command);
        }
        let lines = sim.event_log(50).lines;
        let chosen = lines.iter().rev().find(|line| line.rule == "Manual or scripted action");
        logged +=
            u32::from(chosen.is_some_and(|line| line.text.ends_with('.') && line.text.len() > 8));
    }
    assert!(logged > 55, "{logged}");
}

#[test]
fn wall_clock_faults_have_no_effect() {
    let (sim, _) = busy_run();
    let actor = Selection::Actor(0);
    let clock = menu_actions(&sim, Some(&actor))
        .into_iter()
        .filter(|action| action.verb == "jump" || action.verb == "skew");
    let clock: Vec<MenuAction> = clock.collect();
    assert_eq!(clock.len(), 2);
    assert!(clock.iter().all(|action| action.help.contains("Raft never reads the wall clock")));
    let event_log = |command: &[&str]| {
        let (mut sim, _) = busy_run();
        command.iter().for_each(|command| sim.intervene(command).expect(command));
        sim.seek(Seek::To(3_000_000), 1_000_000);
        let lines = sim.event_log(10_000).lines.into_iter();
        let lines = lines.filter(|line| line.rule != "Manual or scripted action");
        lines.map(|line| (line.at_us, line.node, line.text)).collect::<Vec<_>>()
    };
    let baseline = event_log(&[]);
    assert!(
        event_log(&["jump s5 60min", "skew s2 -60min"]) == baseline,
        "the wall clock is unused"
    );
    assert!(event_log(&["drift s5 100000"]) != baseline, "a fast clock sends heartbeats sooner");
}

#[test]
fn power_off_requires_disk() {
    let (sim, _) = busy_run();
    let labels = |actor: u8| -> Vec<String> {
        let actions = menu_actions(&sim, Some(&Selection::Actor(actor)));
        actions.into_iter().map(|action| action.label).collect()
    };
    let (server, client) = (labels(0), labels(5));
    assert!(server.iter().any(|label| label.starts_with("Power off s1")), "{server:?}");
    assert!(client.iter().any(|label| label.starts_with("Crash c1")), "{client:?}");
    assert!(!client.iter().any(|label| label.starts_with("Power")), "{client:?}");
}

#[test]
fn arrived_message_cannot_be_held() {
    let mut sim = open(&SavedRun::new("raft"));
    let packet = |sim: &mut Simulation, us: u64| {
        while sim.seek(Seek::To(us), 1_000_000).stop == StopReason::StepLimit {}
        let packets = frame_of(sim).scene.packets;
        packets.into_iter().find(|it| it.to < 5).expect("a message is in flight")
    };
    let target = packet(&mut sim, 700_000);
    sim.intervene(&format!("pause s{}", target.to + 1)).expect("the node is running");
    let hold = format!("hold {}", target.id);
    // Nothing else need happen between its arrival and the playhead.
    for (us, is_enabled) in
        [(target.due_us - 1, true), (target.due_us, false), (target.due_us + 1, false)]
    {
        let mut sim = open(&sim.save(OpensAt::Start));
        while sim.seek(Seek::To(us), 1_000_000).stop == StopReason::StepLimit {}
        let actions = menu_actions(&sim, Some(&Selection::Packet(target.id.clone())));
        let action = actions.iter().find(|it| it.command == hold).expect("the menu lists it");
        assert_eq!(action.disabled.is_none(), is_enabled, "{us}: {action:?}");
        assert_eq!(sim.intervene(&hold).is_ok(), is_enabled, "{us}");
        assert_eq!(frame_of(&mut sim).skipped, [], "{us}");
    }
}

#[test]
fn candidate_alias_requires_a_candidate() {
    let mut cluster = TestCluster::new(&ClusterConfig::new(3, 0), SavedRun::new("raft").setup());
    while cluster.step(Micros(0)) {}
    let crash = |cluster: &TestCluster| Cluster::choice(cluster.world(), "crash candidate");
    assert!(matches!(crash(&cluster), Err(ActionError::NotYet { .. })));
    cluster.force(Micros(1), s1_timeout(cluster.world()));
    assert_eq!(crash(&cluster), Cluster::choice(cluster.world(), "crash s1"));
}
