//! The picture shows requests by letter and colour, quorums as they fill, and Byzantine replicas.

use playback::{Seek, Simulation, StopReason};
use run_format::file;
use scene::{Actor, Panel, Scene, Tally, Tone, Window};
use synod_pbft_model::ENTRY;

/// The names of built-in scenarios.
const EQUIVOCATING_PRIMARY: &str = "two-stories";
const THREE_BYZANTINE_REPLICAS: &str = "three-liars";

fn scene_at(slug: &str, at_us: u64) -> Scene {
    let scenario = ENTRY.scenarios.iter().find(|scenario| scenario.slug == slug);
    let run = file::read(scenario.expect("the scenario exists").toml).expect("the file is valid");
    let mut simulation = Simulation::open(ENTRY.system, &run).expect("the run is valid");
    while simulation.seek(Seek::To(at_us), u32::MAX).stop == StopReason::Violation {}
    simulation.frame(Window::default()).scene
}

fn lines(actor: &Actor) -> Vec<&str> {
    actor.state.iter().map(|line| line.text.as_str()).collect()
}

#[test]
fn phases_show_messages_and_vote_counts() {
    for (at_us, tag, line, tally) in [
        (27_000, "PRE-PREPARE A", "nothing executed", None),
        (38_000, "PREPARE A", "A pre-prepared", Some(Tally::new("prepares", 1, 3, 2))),
        (49_000, "COMMIT A", "A prepared", Some(Tally::new("commits", 1, 4, 3))),
        (59_000, "REPLY A: done", "A executed", None),
    ] {
        let scene = scene_at("normal-case", at_us);
        assert!(!scene.packets.is_empty(), "{tag}");
        for packet in &scene.packets {
            assert_eq!((packet.tag.as_str(), packet.tone), (tag, Tone::Value(0)));
        }
        let (backup, client) = (&scene.actors[1], &scene.actors[4]);
        assert_eq!(lines(backup), [line]);
        assert_eq!(backup.tally, tally);
        assert_eq!(client.tally, Some(Tally::new("replies", 0, 4, 2)));
    }
}

#[test]
fn byzantine_replica_is_marked_immediately() {
    let scene = scene_at(EQUIVOCATING_PRIMARY, 11_000);
    let primary = &scene.actors[0];
    assert_eq!((primary.is_byzantine, primary.role.as_str()), (true, "Byzantine primary"));
    assert_eq!(lines(primary)[0], "equivocates");
}

#[test]
fn equivocation_shows_recipients() {
    let scene = scene_at(EQUIVOCATING_PRIMARY, 39_000);
    assert_eq!(lines(&scene.actors[0]), ["equivocates", "A→s2 B→s3,s4"]);
    let tones: Vec<Tone> = scene.actors[1..4].iter().map(|it| it.state[0].tone).collect();
    assert_eq!(tones, [0, 1, 1].map(Tone::Value));
    let Panel::Grid(table) = &scene.panels[0] else { panic!("the table comes first") };
    let accepted: Vec<&str> = table.rows.iter().map(|row| row.cells[0].text.as_str()).collect();
    assert_eq!(accepted, ["A and B", "A", "B", "B"]);
    let footnote = "s1 equivocated on #1: it sent A to s2, and B to s3 and s4.";
    assert_eq!(table.footnote.as_deref(), Some(footnote));
}

#[test]
fn phase_table_shows_voters_and_execution_order() {
    let scene = scene_at(EQUIVOCATING_PRIMARY, 61_000);
    let Panel::Grid(table) = &scene.panels[0] else { panic!("the table comes first") };
    let cell = |row: usize, column: usize| {
        let cell = &table.rows[row].cells[column];
        (cell.text.as_str(), cell.detail.as_str())
    };
    assert_eq!(cell(1, 1), ("1 of 3, needs 2", "s3,s4 against"));
    assert_eq!(cell(2, 1), ("B ✓", "from s3,s4"));
    assert_eq!(cell(2, 3), ("B #1, A #2", ""));
}

#[test]
fn view_change_strikes_out_replaced_request() {
    let scene = scene_at(EQUIVOCATING_PRIMARY, 272_000);
    let Panel::Grid(table) = &scene.panels[0] else { panic!("the table comes first") };
    let discarded: Vec<&str> = table.rows.iter().map(|row| &*row.cells[0].discarded).collect();
    assert_eq!(discarded, ["", "A", "", ""]);
}

#[test]
fn view_change_labels_carry_request() {
    let has_tag = |scene: &Scene, tag: &str| scene.packets.iter().any(|it| it.tag == tag);
    assert!(has_tag(&scene_at("prepared-request", 106_000), "VIEW-CHANGE: A prepared"));
    let scene = scene_at("prepared-request", 117_000);
    assert!(has_tag(&scene, "NEW-VIEW v1: A at #1"));
    assert_eq!(lines(&scene.actors[0]), ["moving to view 1", "proof: A prepared"]);
}

#[test]
fn equivocation_label_ignores_retransmissions() {
    assert_eq!(lines(&scene_at(EQUIVOCATING_PRIMARY, 239_000).actors[0])[1], "A→s2 B→s3,s4");
    assert_eq!(lines(&scene_at(THREE_BYZANTINE_REPLICAS, 50_000).actors[0])[1], "A→s2–s5 B→s6,s7");
}
