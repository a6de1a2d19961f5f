//! The inspector shows standard terms where the trace format keeps older labels.

use view_model::Selection;

use crate::harness::{SECOND, Sim};

/// The facts of all nodes two seconds into a system's default run, as `label: value`.
fn facts(system: &str) -> Vec<String> {
    let entry = synod_catalog::find(system).expect("the system is listed");
    let mut sim = Sim::open(&(entry.default_run)());
    sim.run_for(2 * SECOND);
    let actors = sim.frame().scene.actors;
    let groups = actors
        .iter()
        .flat_map(|actor| sim.0.inspector().inspect(&Selection::Actor(actor.id)).groups);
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
