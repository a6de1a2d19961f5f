//! The faults and other actions in the page's fault menu.

use std::collections::BTreeSet;

use scene::Actor;
use view_model::{MenuAction, Selection};

use crate::harness::{Deployment, Sim, group_of, share};

#[derive(Clone)]
pub(super) struct MenuItem {
    pub(super) action: MenuAction,
    /// The target node. `None` for a link or the whole cluster.
    pub(super) node: Option<Actor>,
}

/// The kinds of fault that make a node unavailable.
pub(super) const OUTAGES: [&str; 4] = ["crash", "pause", "cut", "clog"];

/// The leader, and the last other node of each group.
pub(super) fn sample_nodes(sim: &mut Sim) -> Vec<Actor> {
    let mut roles = BTreeSet::new();
    let mut actors = sim.frame().scene.actors;
    actors.reverse();
    actors.retain(|actor| roles.insert((group_of(actor).to_owned(), actor.is_leader)));
    actors.sort_by_key(|actor| (!actor.is_leader, actor.id));
    actors
}

/// The menu items for each representative, for a link and for the cluster.
pub(super) fn menu_items(sim: &mut Sim) -> Vec<MenuItem> {
    let link =
        sim.frame().scene.channels.first().map(|(a, b)| (Some(Selection::Link(*a, *b)), None));
    let nodes = sample_nodes(sim).into_iter().map(|it| (Some(Selection::Actor(it.id)), Some(it)));
    let mut all = Vec::new();
    for (selection, node) in nodes.chain(link).chain([(None, None)]) {
        let actions =
            sim.0.faults().menu(selection.as_ref()).into_iter().flat_map(|group| group.actions);
        all.extend(actions.map(|action| MenuItem { action, node: node.clone() }));
    }
    all
}

/// The enabled items. The default tier keeps every outage of every representative, and the first
/// item of each other kind.
pub(super) fn faults(sim: &mut Sim) -> Vec<MenuItem> {
    let mut kinds = BTreeSet::new();
    let mut all = menu_items(sim);
    all.retain(|it| it.action.disabled.is_none() && !it.action.active);
    all.retain(|it| it.is_outage() || kinds.insert(it.action.verb.clone()) || test_tier::is_long());
    assert!(all.len() > 10, "the menu lists faults");
    all
}

/// The faults for a contract that plays a run for each: the first outage, which is the leader's if
/// there is one, and the system's share of the others.
pub(super) fn sampled_faults(deployment: &Deployment) -> Vec<MenuItem> {
    let mut others = faults(&mut deployment.warm_up());
    let outage = others.iter().position(MenuItem::is_outage).expect("a node can crash");
    let mut sample = vec![others.remove(outage)];
    // With this stride, the systems together take every place in the menu once.
    sample.extend(share(deployment.entry, others, synod_catalog::SYSTEMS.len()));
    sample
}

impl MenuItem {
    pub(super) fn is_outage(&self) -> bool {
        self.node.is_some() && OUTAGES.contains(&self.action.verb.as_str())
    }
}
