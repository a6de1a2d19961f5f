//! The servers that nothing has told apart so far. Any move of one of them is as good as the same
//! move of another, so the search tries only the first.

use protocol::{NodeId, NodeSet};
use run_format::{Action, Intervention, Trigger};
use sim::World;
use system_api::Cluster;

/// Disjoint sets of servers that can take each other's places.
#[derive(Clone)]
pub(super) struct Classes(Vec<NodeSet>);

impl Classes {
    /// The classes in a run with this script and these interventions. A server that any of its
    /// conditions names stands alone, too.
    pub(super) fn after(
        world: &World<Cluster>,
        script: &[Action],
        interventions: &[Intervention],
    ) -> Self {
        let config = world.config();
        let prefix = config.system.spec().whiteboard.alike;
        // The clock and a given state treat each server in its own way.
        let is_by_hand = script
            .first()
            .is_some_and(|first| first.command() == "whiteboard" && first.at_us() <= Some(1))
            && !world.has_gone_live()
            && config.given_state().is_none();
        let is_alike =
            |node: &NodeId| config.roster.group(*node).map(|group| group.prefix) == prefix;
        let voters = config.system.members(config).iter();
        let mut classes = Self(vec![voters.filter(|node| is_by_hand && is_alike(node)).collect()]);
        for action in script {
            classes.refine(world, action.command());
            if let Trigger::When(condition) = &action.trigger {
                classes.refine(world, condition);
            }
        }
        interventions.iter().for_each(|it| classes.refine(world, &it.command));
        classes
    }

    /// Sets apart each node that a command names, and its hearers from the others.
    pub(super) fn refine(&mut self, world: &World<Cluster>, command: &str) {
        let named = |text: &str| -> NodeSet {
            let words = text.split(|sign: char| !sign.is_alphanumeric());
            words.filter_map(|word| world.config().roster.node(word)).collect()
        };
        let (act, hearers) = command.split_once(" heard by ").unwrap_or((command, ""));
        let (actors, hearers) = (named(act), named(hearers));
        let parts = self.0.iter().map(|class| class.without(actors));
        let halves = parts.flat_map(|class| [class.intersection(hearers), class.without(hearers)]);
        self.0 = halves.filter(|class| 1 < class.count()).collect();
    }

    /// Whether no server before this one could take its place.
    pub(super) fn is_first(&self, node: NodeId) -> bool {
        self.0.iter().all(|class| !class.contains(node) || class.first() == Some(node))
    }

    /// The subsets of an audience that have only the first few servers of each class.
    pub(super) fn subsets(&self, audience: NodeSet) -> Vec<NodeSet> {
        let mut subsets = vec![NodeSet::default()];
        for node in audience.iter() {
            let class =
                self.0.iter().find(|class| class.contains(node)).copied().unwrap_or_default();
            let earlier: NodeSet =
                class.intersection(audience).iter().filter(|other| *other < node).collect();
            for index in 0..subsets.len() {
                let mut larger = subsets[index];
                if earlier.without(larger).is_empty() {
                    larger.insert(node);
                    subsets.push(larger);
                }
            }
        }
        subsets
    }
}
