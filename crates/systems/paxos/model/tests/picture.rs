//! The scene (the frame that the page draws) shows messages, role states and the chosen value.

use playback::{Seek, Simulation};
use scene::{Actor, GridPanel, Panel, Scene, Tally, Tone, Window};
use synod_paxos_model::ENTRY;

/// In this run a1 alone accepts x in ballot 1.1. At 122 ms a1 and a2 accept it in ballot 1.2, and
/// an fsync takes 1 ms.
fn adopted_value(command: &str, at_us: u64) -> Scene {
    let text = include_str!("../scenarios/adopted-value.toml");
    let run = run_format::file::read(text).expect("a scenario is valid");
    let mut sim = Simulation::open(ENTRY.system, &run).expect("a scenario opens");
    if !command.is_empty() {
        sim.seek(Seek::To(122_500), u32::MAX);
        sim.intervene(command).expect("the command is valid at that time");
    }
    sim.seek(Seek::To(at_us), u32::MAX);
    sim.frame(Window::default()).scene
}

fn highlighted(scene: &Scene) -> Vec<&str> {
    scene.actors.iter().filter(|actor| actor.in_quorum).map(|actor| &*actor.name).collect()
}

fn table(scene: &Scene) -> &GridPanel {
    let Some(Panel::Grid(table)) = scene.panels.first() else { panic!("the table comes first") };
    table
}

fn actor<'a>(scene: &'a Scene, name: &str) -> &'a Actor {
    scene.actors.iter().find(|actor| actor.name == name).expect("the node is in the scene")
}

fn state<'a>(scene: &'a Scene, name: &str) -> Vec<&'a str> {
    actor(scene, name).state.iter().map(|line| &*line.text).collect()
}

fn tags(scene: &Scene) -> Vec<&str> {
    scene.packets.iter().map(|packet| &*packet.tag).collect()
}

#[test]
fn value_shown_as_chosen_after_fsync() {
    for (command, at_us) in [("", 100_000), ("", 122_500), ("power off a2", 124_000)] {
        let scene = adopted_value(command, at_us);
        assert_eq!(highlighted(&scene), [""; 0], "{command} {at_us}");
        assert_eq!(table(&scene).title, "Ballots", "{command} {at_us}");
    }
    let scene = adopted_value("", 124_000);
    assert_eq!(highlighted(&scene), ["a1", "a2"]);
    assert_eq!(table(&scene).title, "Ballots: x is chosen");
    assert_eq!(table(&scene).rows[1].cells[0].text, "x is chosen");
}

#[test]
fn phase_1_shows_reported_value() {
    let scene = adopted_value("", 107_000);
    assert_eq!(tags(&scene), ["Promise(1.2, x in 1.1)", "Promise(1.2)"]);
    assert_eq!(state(&scene, "a1"), ["promised 1.2", "accepted x in 1.1"]);
    assert_eq!(state(&scene, "a2"), ["promised 1.2", "accepted nothing"]);
    assert_eq!(state(&scene, "p2"), ["ballot 1.2", "wants y"]);
    assert_eq!(actor(&scene, "p2").tally, Some(Tally::new("promises", 0, 3, 2)));
    assert_eq!(actor(&scene, "a2").tone, Tone::Plain, "a promise has no value");
}

#[test]
fn adopted_value_keeps_colour() {
    let scene = adopted_value("", 117_000);
    let row = &table(&scene).rows[1];
    let cells: Vec<&str> = row.cells.iter().map(|cell| &*cell.text).collect();
    assert_eq!(cells, ["x, from 1.1", "promised, reports x", "promised", ""]);
    assert_eq!(scene.packets[0].tag, "Accept(1.2, x)");
    assert_eq!(state(&scene, "p2"), ["ballot 1.2", "proposes x"]);
    let x = actor(&scene, "a1").tone;
    assert!(matches!(x, Tone::Value(_)));
    assert_eq!([actor(&scene, "p2").tone, scene.packets[0].tone, row.tone], [x; 3]);
}

#[test]
fn default_run_chooses_in_one_ballot() {
    let mut sim = Simulation::open(ENTRY.system, &(ENTRY.default_run)()).expect("the run opens");
    sim.seek(Seek::To(1_000_000), u32::MAX);
    let scene = sim.frame(Window::default()).scene;
    assert_eq!(table(&scene).rows.len(), 1);
    assert_eq!(state(&scene, "l1"), ["learned x"]);
}
