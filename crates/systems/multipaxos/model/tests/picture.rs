//! The scene (the frame that the page draws) shows messages, server states and quorum tallies.

use playback::{Seek, Simulation};
use run_format::{SavedRun, file};
use scene::{Scene, Tally, Window};
use synod_multipaxos_model::{ENTRY, SCENARIOS};

fn scene_at(run: &SavedRun, at_us: u64) -> Scene {
    let mut sim = Simulation::open(ENTRY.system, run).expect("the run opens");
    sim.seek(Seek::To(at_us), u32::MAX);
    sim.frame(Window::default()).scene
}

fn scenario(slug: &str, at_us: u64) -> Scene {
    let scenario = SCENARIOS.iter().find(|it| it.slug == slug).expect("the scenario is listed");
    scene_at(&file::read(scenario.toml).expect("a scenario is valid"), at_us)
}

fn state(scene: &Scene, server: usize) -> Vec<&str> {
    scene.actors[server].state.iter().map(|line| &*line.text).collect()
}

fn has_tag(scene: &Scene, tag: &str) -> bool {
    scene.packets.iter().any(|packet| packet.tag == tag)
}

#[test]
fn leader_shows_count_of_acceptances() {
    let scene = scenario("one-phase", 47_000);
    assert!(has_tag(&scene, "Accept(1.1, #1 x=1)"));
    assert_eq!(state(&scene, 0), ["ballot 1.1", "accepted slot 1"]);
    assert_eq!(state(&scene, 1), ["promised 1.1", "executed nothing"]);
    assert_eq!(scene.actors[0].tally, Some(Tally::new("replies", 1, 3, 2)));
}

#[test]
fn promise_to_new_leader_shows_accepted_value() {
    let scene = scenario("adopted-slot", 70_000);
    assert!(has_tag(&scene, "Promise(2.3, #1 x=1)"));
    assert_eq!(state(&scene, 0), ["promised 1.1", "accepted slot 1"]);
    assert_eq!(scene.actors[2].tally, Some(Tally::new("promises", 1, 3, 2)));
}

#[test]
fn lease_counts_down() {
    let reading =
        |scene: &Scene, server: usize| scene.actors[server].gauge.unwrap().reading(scene.at_us);
    let granted = scenario("lease-read", 188_000);
    assert!(has_tag(&granted, "Lease granted"));
    assert_eq!((state(&granted, 1)[0], granted.actors[0].gauge), ("lease for s1", None));
    assert_eq!(reading(&granted, 1), "expires in 145 ms");
    let [earlier, later] = [200_000, 219_000].map(|at_us| scenario("lease-read", at_us));
    assert_eq!(state(&later, 0)[0], "holds a lease");
    let left = |scene: &Scene| scene.actors[0].gauge.unwrap().due_us - scene.at_us;
    assert_eq!(left(&earlier) - left(&later), 19_000);
}

#[test]
fn long_tag_is_shortened() {
    assert!(has_tag(&scenario("members-at-once", 70_000), "Promise(2.3, #1 s1,s4,…)"));
}

#[test]
fn default_run_elects_in_one_ballot() {
    let scene = scene_at(&(ENTRY.default_run)(), 2_000_000);
    assert_eq!(scene.actors.iter().filter(|actor| actor.is_leader).count(), 1);
    let ballots = scene.panels.iter().find_map(|panel| {
        if let scene::Panel::Grid(table) = panel { Some(table.rows.len()) } else { None }
    });
    assert_eq!(ballots, Some(1));
}
