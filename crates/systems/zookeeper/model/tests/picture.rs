//! What the picture and the inspector show in the built-in scenarios.

use playback::{Simulation, StopReason};
use run_format::{Action, SavedRun, file};
use scene::{Panel, Tone, TreePanel, Window};
use synod_zookeeper_model::{ENTRY, SCENARIOS};
use view_model::Selection;

use crate::support::{play_to, saved_run};

fn scenario(slug: &str) -> SavedRun {
    let scenario = SCENARIOS.iter().find(|it| it.slug == slug).expect("the scenario exists");
    file::read(scenario.toml).expect("the file is valid")
}

/// The tree at the end of a scenario.
fn tree_of(slug: &str) -> TreePanel {
    let run = scenario(slug);
    let panels = play_to(&run, run.until_us).frame(Window::default()).scene.panels;
    let Panel::Tree(tree) = &panels[0] else { panic!("the tree comes first") };
    tree.clone()
}

#[test]
fn herd_effect_multiplies_notifications() {
    let (herd, chain) = (tree_of("herd"), tree_of("election"));
    assert_eq!((herd.notification_count, chain.notification_count), (4, 1));
    let watched = |tree: &TreePanel| {
        let mut nodes: Vec<u32> = tree.watches.iter().map(|watch| watch.node).collect();
        let total = nodes.len();
        nodes.dedup();
        (total, nodes.len())
    };
    assert_eq!(watched(&herd), (3, 1), "all waiters watch the leader's znode");
    assert_eq!(watched(&chain), (3, 3), "each waiter watches its predecessor");
    for tree in [herd, chain] {
        let leading = tree.nodes.iter().filter(|it| it.tone == Tone::Good);
        let descriptions = leading.map(|it| &*it.description).collect::<Vec<_>>();
        assert_eq!(descriptions, ["ephemeral · sequential · c2"]);
        let summary = tree.summary;
        assert!(summary.starts_with("c2 acts as leader of /election; 3 wait."), "{summary}");
    }
}

/// The text of the quorum panel at a moment of the scenario `counter-overflow`, and the number of
/// servers that agree.
fn quorum_at(us: u64) -> (String, u64) {
    let panels = play_to(&scenario("counter-overflow"), us).frame(Window::default()).scene.panels;
    let Panel::Quorum(quorum) = &panels[1] else { panic!("the quorum comes second") };
    (quorum.summary.clone(), quorum.parts[0].have)
}

#[test]
fn epoch_without_proposals_shows_newleader_acks() {
    let (text, have) = quorum_at(443_989);
    assert!(text.starts_with("Epoch 2 has no proposal yet"), "{text}");
    assert_eq!(have, 2, "the synchronised servers");
    let (text, have) = quorum_at(590_813);
    assert!(text.starts_with("Proposal 2:1 is committed"), "{text}");
    assert_eq!(have, 2);
}

#[test]
fn stat_prints_zk_cli_fields() {
    let script = [(500, "c1 create -e /a xyz"), (800, "c1 stat /a")];
    let run = SavedRun { until_us: 1_500_000, ..saved_run(&[("clients", "1")], &script) };
    let mut simulation = play_to(&run, run.until_us);
    let client =
        simulation.frame(Window::default()).scene.actors.last().expect("there is a client").id;
    let groups = simulation.inspector().inspect(&Selection::Actor(client)).groups;
    let mut facts = groups.iter().flat_map(|group| &group.facts);
    let stat = facts.find(|fact| fact.label == "stat /a").expect("the console shows the command");
    assert_eq!(
        stat.value,
        "czxid 0x100000002, mzxid 0x100000002, pzxid 0x100000002, cversion 0, \
         dataVersion 0, ephemeralOwner 0x300000000000001, dataLength 3, numChildren 0"
    );
    let lines = simulation.event_log(10_000).lines;
    let reply = "gets the reply to “stat /a”: version 0, owned by session 0x300000000000001.";
    assert!(lines.iter().any(|line| line.text == reply), "the event log has a summary");
}

#[test]
#[ignore = "slow: lays out many pictures"]
fn scenario_labels_fit_length_limits() {
    for scenario in SCENARIOS {
        let run = file::read(scenario.toml).expect("the file is valid");
        if run.script.iter().any(Action::is_task) {
            continue;
        }
        let mut simulation = Simulation::open(ENTRY.system, &run).expect("the run is valid");
        while !matches!(
            simulation.advance(run.until_us, 1_000).stop,
            StopReason::Reached | StopReason::Idle
        ) {
            let frame = simulation.frame(Window::default());
            for packet in &frame.scene.packets {
                assert!(packet.tag.chars().count() <= 24, "{}", packet.tag);
            }
            for actor in &frame.scene.actors {
                let fits = actor.state.iter().all(|line| line.text.chars().count() <= 20);
                assert!(fits && actor.state.len() <= 2, "{}: {:?}", scenario.slug, actor.state);
            }
        }
    }
}
