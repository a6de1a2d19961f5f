//! Every scenario file of this lab is a test: it plays to its end, makes all planned actions, has
//! the expected result, and tells the recorded story beside it. `UPDATE=1` rewrites the stories.

use std::fmt::Write;
use std::path::PathBuf;

use lab::kit::Cluster;
use lab::{
    InvariantState, PlanState, RunController, Scenario, Selection, Simulation, Stop, Travel, Window,
};
use saved::{Action, Expect, duration::show_us, file, link};
use synod_lab_zookeeper::{ENTRY, SCENARIOS, ZooKeeper};

/// The scenarios that play by themselves. A task waits for the reader.
fn automatic() -> impl Iterator<Item = &'static Scenario> {
    let is_task =
        |toml| file::read(toml).expect("the file is valid").script.iter().any(Action::is_task);
    SCENARIOS.iter().filter(move |scenario| !is_task(scenario.toml))
}

fn story_of(toml: &str) -> String {
    let run = file::read(toml).expect("the file is valid");
    assert_eq!(link::decode(&link::encode(&run)).as_ref(), Ok(&run), "a link holds it all");
    assert!(run.until_us > 0, "a scenario says how long it is");
    let mut lab = RunController::<Cluster>::open_as(&ZooKeeper, &run).expect("the run is valid");
    while matches!(lab.travel(Travel::To(run.until_us), 1_000).stop, Stop::Budget | Stop::Violation)
    {
    }
    let frame = lab.frame(lab::Window::default());
    let broken: Vec<&str> = frame
        .invariants
        .iter()
        .filter(|invariant| invariant.state == InvariantState::Violated)
        .map(|invariant| &*invariant.name)
        .collect();
    match run.expect.as_ref().expect("a scenario has an expected result") {
        Expect::Holds => assert!(broken.is_empty(), "{broken:?}"),
        Expect::Breaks(invariant) => assert!(broken.contains(&&**invariant), "{broken:?}"),
    }
    assert!(frame.skipped.is_empty(), "{:?}", frame.skipped);
    for action in &frame.plan {
        assert!(matches!(action.state, PlanState::Done(_)), "{action:?}");
    }
    let mut text = String::new();
    for line in lab.story(10_000).lines.iter().filter(|line| line.meaningful) {
        let (at, who) = (show_us(line.at_us), &line.who);
        writeln!(text, "{at} {who} {}", line.text).expect("a text can be written to");
    }
    writeln!(text, "digest {}", lab.position().digest).expect("a text can be written to");
    text
}

#[test]
fn every_scenario_plays_to_its_end_and_tells_its_story() {
    for scenario in automatic() {
        let folder = PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("scenarios");
        let path = folder.join(format!("{}.story", scenario.slug));
        let story = story_of(scenario.toml);
        if std::env::var_os("UPDATE").is_some() {
            std::fs::write(&path, &story).unwrap();
        }
        let recorded = std::fs::read_to_string(&path).unwrap();
        assert_eq!(story, recorded, "{}: read the difference", scenario.slug);
    }
}

#[test]
fn every_scenario_can_be_taught_with() {
    for scenario in SCENARIOS {
        let run = file::read(scenario.toml).expect("the file is valid");
        let slug = scenario.slug;
        assert!(!run.title.is_empty() && !run.about.is_empty() && !run.source.is_empty(), "{slug}");
        assert!((2..=4).contains(&run.questions.len()), "{slug}");
        assert!(run.script.iter().filter(|action| action.is_pause_point()).count() >= 2, "{slug}");
        assert!(run.script.iter().any(|action| !action.ask.is_empty()), "{slug} asks something");
        if let Some(flaw) = run.config.iter().find(|setting| setting.key == "flaw") {
            let known = ENTRY.flaws.iter().find(|known| known.name == flaw.value);
            let breaks = known.expect("it is in the menu").breaks;
            let Some(Expect::Breaks(invariant)) = &run.expect else {
                panic!("{slug} breaks nothing")
            };
            assert!(breaks.contains(&&**invariant), "{slug}: the menu says {breaks:?}");
        }
        let length = link::encode(&run).len();
        assert!(length <= 4_000, "{slug}: a link of {length} characters is cut by some messengers");
    }
}

/// The pause points come in order, both when playing and when jumping from one to the next.
#[test]
fn every_scenario_pauses_at_its_pause_points_in_order() {
    for scenario in automatic() {
        let run = file::read(scenario.toml).expect("the file is valid");
        let planned: Vec<usize> =
            (0..run.script.len()).filter(|number| run.script[*number].is_pause_point()).collect();
        let open =
            || RunController::<Cluster>::open_as(&ZooKeeper, &run).expect("the run is valid");
        let (mut played, mut paged) = (open(), open());
        let mut reached = Vec::new();
        loop {
            match played.advance(run.until_us, 1_000).stop {
                Stop::PausePoint => reached.push(
                    played.frame(lab::Window::default()).pause_point.expect("it stands at one"),
                ),
                // A violation and what the script says about it are one stop.
                Stop::Violation => reached.extend(played.frame(lab::Window::default()).pause_point),
                Stop::Budget => {}
                Stop::Reached | Stop::Quiet | Stop::TimedOut => break,
            }
        }
        assert_eq!(reached, planned, "{}", scenario.slug);
        for number in planned {
            loop {
                let stop = paged.travel(Travel::NextPausePoint, 1_000).stop;
                let at_pause_point = paged.frame(lab::Window::default()).pause_point.is_some();
                if stop == Stop::PausePoint || stop == Stop::Violation && at_pause_point {
                    break;
                }
            }
            assert_eq!(
                paged.frame(lab::Window::default()).pause_point,
                Some(number),
                "{}",
                scenario.slug
            );
        }
    }
}

#[test]
fn every_scenario_file_is_in_the_list() {
    let folder = PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("scenarios");
    let mut files: Vec<String> = std::fs::read_dir(folder)
        .unwrap()
        .filter_map(|entry| {
            entry
                .unwrap()
                .file_name()
                .into_string()
                .unwrap()
                .strip_suffix(".toml")
                .map(str::to_owned)
        })
        .collect();
    files.sort();
    let mut listed: Vec<&str> = SCENARIOS.iter().map(|scenario| scenario.slug).collect();
    listed.sort_unstable();
    assert_eq!(files, listed);
}

/// The tree at the end of a scenario.
fn tree_of(slug: &str) -> scene::TreePanel {
    let scenario = SCENARIOS.iter().find(|it| it.slug == slug).expect("it is in the list");
    let run = file::read(scenario.toml).expect("the file is valid");
    let mut lab = RunController::<Cluster>::open_as(&ZooKeeper, &run).expect("the run is valid");
    while matches!(lab.travel(Travel::To(run.until_us), 1_000).stop, Stop::Budget | Stop::Violation)
    {
    }
    let panels = lab.frame(lab::Window::default()).scene.panels;
    let tree = panels.into_iter().find_map(|panel| match panel {
        scene::Panel::Tree(tree) => Some(tree),
        scene::Panel::Log(_)
        | scene::Panel::Table(_)
        | scene::Panel::Quorum(_)
        | scene::Panel::Grid(_)
        | scene::Panel::Console(_)
        | scene::Panel::Chart(_) => None,
    });
    tree.expect("it has a tree")
}

#[test]
fn a_herd_gets_four_notifications_and_a_chain_gets_one() {
    let (herd, chain) = (tree_of("herd"), tree_of("election"));
    assert_eq!((herd.told, chain.told), (4, 1));
    let watched = |tree: &scene::TreePanel| {
        let mut nodes: Vec<u32> = tree.watches.iter().map(|watch| watch.node).collect();
        let all = nodes.len();
        nodes.dedup();
        (all, nodes.len())
    };
    assert_eq!(watched(&herd), (3, 1), "all others watch the leader's node");
    assert_eq!(watched(&chain), (3, 3), "each watches the one before its own");
    for tree in [herd, chain] {
        let leading: Vec<&str> = tree
            .nodes
            .iter()
            .filter(|it| it.tone == scene::Tone::Good)
            .map(|it| &*it.words)
            .collect();
        assert_eq!(leading, ["ephemeral · sequential · c2"]);
        assert!(
            tree.about.starts_with("c2 acts as leader of /election; 3 wait."),
            "{}",
            tree.about
        );
    }
}

/// The text of the quorum panel at a moment of the scenario `counter-overflow`, and the number of
/// servers that agree.
fn decides_at(us: u64) -> (String, u64) {
    let scenario = SCENARIOS.iter().find(|it| it.slug == "counter-overflow");
    let run = file::read(scenario.expect("it is in the list").toml).expect("the file is valid");
    let mut lab = RunController::<Cluster>::open_as(&ZooKeeper, &run).expect("the run is valid");
    while lab.travel(Travel::To(us), 1_000).stop == Stop::Budget {}
    let panels = lab.frame(lab::Window::default()).scene.panels;
    let quorum = panels.into_iter().find_map(|panel| match panel {
        scene::Panel::Quorum(quorum) => Some(quorum),
        scene::Panel::Log(_)
        | scene::Panel::Table(_)
        | scene::Panel::Tree(_)
        | scene::Panel::Grid(_)
        | scene::Panel::Console(_)
        | scene::Panel::Chart(_) => None,
    });
    let quorum = quorum.expect("it is always there");
    (quorum.about, quorum.parts[0].have)
}

#[test]
fn an_epoch_in_which_nothing_is_proposed_is_only_established() {
    let (about, have) = decides_at(443_989);
    assert!(about.starts_with("Epoch 2 has no proposal yet"), "{about}");
    assert_eq!(have, 2, "the synchronised servers");
    let (about, have) = decides_at(590_813);
    assert!(about.starts_with("Proposal 2:1 is committed"), "{about}");
    assert_eq!(have, 2);
}

#[test]
fn stat_prints_the_fields_of_zk_cli() {
    let act = |ms: u64, words: &str| saved::Intervention {
        at_us: ms * 1_000,
        nth: 0,
        words: words.to_owned(),
    };
    let run = saved::SavedRun {
        config: vec![saved::Setting { key: "clients".to_owned(), value: "1".to_owned() }],
        interventions: vec![act(500, "c1 create -e /a xyz"), act(800, "c1 stat /a")],
        until_us: 1_500_000,
        ..saved::SavedRun::new("zookeeper")
    };
    let mut lab = RunController::<Cluster>::open_as(&ZooKeeper, &run).expect("the run is valid");
    while lab.travel(Travel::To(run.until_us), 1_000).stop == Stop::Budget {}
    let client = lab.frame(Window::default()).scene.actors.last().expect("there is one").id;
    let groups = lab.inspect(&Selection::Actor(client)).groups;
    let mut screen = groups.iter().flat_map(|group| &group.facts);
    let stat = screen.find(|fact| fact.label == "stat /a").expect("it stands on its screen");
    assert_eq!(
        stat.value,
        "czxid 0x100000002, mzxid 0x100000002, pzxid 0x100000002, cversion 0, \
         dataVersion 0, ephemeralOwner 0x300000000000001, dataLength 3, numChildren 0"
    );
    let lines = lab.story(10_000).lines;
    let reply = "gets the result of request 2: version 0, owned by session 0x300000000000001.";
    assert!(lines.iter().any(|line| line.text == reply), "in few words");
}

#[test]
fn tags_and_state_lines_fit_at_every_pause_point() {
    for scenario in automatic() {
        let run = file::read(scenario.toml).expect("the file is valid");
        let mut lab = (ENTRY.open)(&run).expect("the run is valid");
        while !matches!(lab.advance(run.until_us, 1_000).stop, Stop::Reached | Stop::Quiet) {
            let frame = lab.frame(Window::default());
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
