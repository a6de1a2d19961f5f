//! The inspector shows standard terms where the trace format keeps older labels.

use playback::{Seek, Simulation};
use scene::Window;
use view_model::Selection;

/// The facts of all nodes at the end of a system's first run, as `label: value`.
fn facts(system: &str) -> Vec<String> {
    let system = synod_catalog::find(system).expect("the system is listed");
    let mut sim = Simulation::open(system.system, &(system.default_run)()).expect("the run opens");
    sim.seek(Seek::To(2_000_000), u32::MAX);
    let actors = sim.frame(Window::default()).scene.actors;
    let groups = actors.iter().flat_map(|actor| sim.inspect(&Selection::Actor(actor.id)).groups);
    let facts = groups.flat_map(|group| group.facts);
    facts.map(|fact| format!("{}: {}", fact.label, fact.value)).collect()
}

#[test]
fn paxos_fields_use_standard_labels() {
    for (system, shown) in [("paxos", "Accepted value: x"), ("multipaxos", "State: leader")] {
        let facts = facts(system);
        assert!(facts.iter().any(|fact| fact == shown), "{facts:#?}");
        assert!(!facts.iter().any(|fact| fact.starts_with("Now it")), "{facts:#?}");
    }
}
