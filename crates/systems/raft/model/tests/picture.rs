//! The scene (the frame that the page draws) shows message tags, node states and quorum tallies.

use playback::Simulation;
use run_format::{SavedRun, file};
use scene::{Actor, Panel, Scene, Window};
use synod_raft_model::{SCENARIOS, default_run};

use crate::common::{open, seek};

fn scenario(slug: &str) -> SavedRun {
    let scenario = SCENARIOS.iter().find(|it| it.slug == slug).expect("the scenario is listed");
    file::read(scenario.toml).expect("the file is valid")
}

fn scene_at(sim: &mut Simulation, ms: u64) -> Scene {
    seek(sim, ms * 1_000);
    sim.frame(Window::default()).scene
}

fn tags(scene: &Scene) -> Vec<&str> {
    scene.packets.iter().map(|packet| &*packet.tag).collect()
}

fn state(actor: &Actor) -> Vec<&str> {
    actor.state.iter().map(|line| &*line.text).collect()
}

fn tally(actor: &Actor) -> Option<String> {
    actor.tally.map(|it| it.describe())
}

#[test]
fn scene_shows_election_and_commit() {
    let mut sim = open(&scenario("first-election"));
    let scene = scene_at(&mut sim, 166);
    assert_eq!(tags(&scene), ["RequestVote t1"; 4]);
    assert_eq!(tally(&scene.actors[2]).as_deref(), Some("votes: 1 of 5, needs 3"));

    let scene = scene_at(&mut sim, 179);
    assert_eq!(tags(&scene), ["Vote granted"; 4]);
    assert_eq!(state(&scene.actors[0]), ["voted for s3"]);

    let scene = scene_at(&mut sim, 190);
    assert_eq!(tags(&scene), ["AppendEntries(no-op)"; 4]);
    assert_eq!(state(&scene.actors[2]), ["commit 0", "entry 1 pending"]);
    assert_eq!(tally(&scene.actors[2]).as_deref(), Some("acks: 1 of 5, needs 3"));
    assert_eq!(tags(&scene_at(&mut sim, 203)), ["Ack entry 1"; 4]);

    for heartbeats_then_replies in [240, 252] {
        let scene = scene_at(&mut sim, heartbeats_then_replies);
        assert_eq!(tags(&scene), [""; 4]);
        assert_eq!((state(&scene.actors[2]), tally(&scene.actors[2])), (vec!["commit 1"], None));
    }
}

#[test]
fn scene_explains_uncommitted_old_entry() {
    let scene = scene_at(&mut open(&scenario("old-term-entry")), 330);
    assert_eq!(tally(&scene.actors[0]).as_deref(), Some("acks: 3 of 5, needs 3"));
    assert_eq!(state(&scene.actors[0]), ["commit 0", "no entry in term 4"]);
}

#[test]
fn new_leader_counts_entry_of_own_term() {
    let leader = &scene_at(&mut open(&scenario("leader-crash")), 590).actors[4];
    assert_eq!(state(leader), ["commit 2", "entry 4 pending"]);
    assert_eq!(tally(leader).as_deref(), Some("acks: 1 of 5, needs 3"));
}

#[test]
fn default_run_elects_in_term_one() {
    let scene = scene_at(&mut open(&default_run()), 1_000);
    let leaders: Vec<_> = scene.actors.iter().filter(|actor| actor.is_leader).collect();
    assert_eq!(leaders.iter().map(|it| &*it.mark).collect::<Vec<_>>(), ["t1"]);
    let mut sim = open(&default_run());
    for ms in (0..300).step_by(5) {
        let scene = scene_at(&mut sim, ms);
        let mut candidates = scene.actors.iter().filter(|actor| actor.role == "Candidate");
        assert!(candidates.all(|actor| actor.id == leaders[0].id), "at {ms} ms");
    }
}

#[test]
fn labels_respect_length_limits() {
    let fits = |text: &str, max| assert!(text.chars().count() <= max, "{text}");
    let mut sim = open(&default_run());
    let scene = scene_at(&mut sim, 3_000);
    let Panel::Log(logs) = &scene.panels[0] else { panic!("the logs come first") };
    assert!(logs.last > 8);
    logs.rows.iter().flat_map(|row| &row.cells).for_each(|cell| fits(&cell.text, 5));

    sim.intervene("c1 put a-very-long-key very-long-value").expect("the command is valid");
    let mut clipped = false;
    for ms in (3_000..3_200).step_by(5) {
        let scene = scene_at(&mut sim, ms);
        clipped |= tags(&scene).iter().any(|tag| tag.ends_with('…'));
        tags(&scene).iter().for_each(|tag| fits(tag, 24));
        scene.actors.iter().flat_map(state).for_each(|line| fits(line, 20));
    }
    assert!(clipped);
}

#[test]
fn step_at_a_cut_link_is_no_delivery() {
    let mut sim = open(&scenario("first-election"));
    assert_eq!(tags(&scene_at(&mut sim, 166)), ["RequestVote t1"; 4]);
    sim.intervene("isolate s3").unwrap();
    sim.seek(playback::Seek::Step, 1);
    let headline = sim.captions().step_narration().headline.to_string();
    assert!(
        headline.starts_with("A message from s3") && headline.ends_with("is lost."),
        "{headline}"
    );
}

#[test]
fn entry_is_struck_out_only_where_it_was_skipped() {
    let scene = scene_at(&mut open(&scenario("snapshot-without-sessions")), 240);
    let Panel::Log(logs) = &scene.panels[0] else { panic!("the logs are the first panel") };
    let last_cells = logs.rows.iter().map(|row| row.cells.last().unwrap());
    let marks: Vec<_> = last_cells.map(|cell| (cell.committed, cell.is_skipped)).collect();
    assert_eq!(marks, [(true, false), (true, true), (true, false)]);
}
