//! The picture shows that a value is chosen exactly when it is, and why a proposer took it.

use lab::{Travel, Window};
use scene::Scene;
use synod_lab_paxos::ENTRY;

/// In this run a1 alone accepts x in ballot 1.1. At 122 ms a1 and a2 accept it in ballot 1.2, and their
/// disks take 1 ms.
fn adopted_value(more: &str, at_us: u64) -> Scene {
    let text = include_str!("../scenarios/adopted-value.toml");
    let run = sim::saved::file::read(text).expect("a scenario is valid");
    let mut lab = (ENTRY.open)(&run).expect("a scenario opens");
    if !more.is_empty() {
        lab.travel(Travel::To(122_500), u32::MAX);
        lab.intervene(more).expect("it is possible then");
    }
    lab.travel(Travel::To(at_us), u32::MAX);
    lab.frame(Window::default()).scene
}

fn lit(scene: &Scene) -> Vec<&str> {
    scene.actors.iter().filter(|actor| actor.in_quorum).map(|actor| &*actor.name).collect()
}

#[test]
fn the_quorum_lights_up_once_its_acceptances_are_durable() {
    for (more, at_us) in [("", 100_000), ("", 122_500), ("power a2", 124_000)] {
        let scene = adopted_value(more, at_us);
        assert_eq!(lit(&scene), [""; 0], "{more} {at_us}");
        assert!(!scene::text::paint(&scene).contains("“x” chosen"), "{more} {at_us}");
    }
    let scene = adopted_value("", 124_000);
    assert_eq!(lit(&scene), ["a1", "a2"]);
    assert!(scene::text::paint(&scene).contains("1.2 by p2: value “x” chosen"));
}

#[test]
fn the_table_says_why_the_last_proposer_took_its_value() {
    for (at_us, reason) in [
        (60_000, "Ballot 1.1 takes “x”, the proposer's own value."),
        (115_000, "Ballot 1.2 must take “x”: a1 accepted it in ballot 1.1."),
    ] {
        let text = scene::text::paint(&adopted_value("", at_us));
        assert!(text.contains(reason), "{text}");
    }
}
