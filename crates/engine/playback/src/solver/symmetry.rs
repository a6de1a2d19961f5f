//! The servers that nothing has told apart so far. Any move of one of them is as good as the same
//! move of another, so the search tries only the first.

use protocol::{NodeId, NodeSet};
use run_format::Action;
use scene::Order;

use crate::timeline::Timeline;
use crate::timeline::moves::NamedNodes;

/// An audience with more subsets than this gets only a few of each size.
const SUBSETS_MAX: usize = 32;

/// Disjoint sets of servers that can take each other's places.
#[derive(Clone)]
pub(super) struct Classes(Vec<NodeSet>);

impl Classes {
    /// The classes at the playhead of a run with this script, whose task has this index.
    pub(super) fn after(timeline: &Timeline, script: &[Action], task: usize) -> Self {
        let world = timeline.playhead().world();
        let config = world.config();
        // The clock and a given state treat each server in its own way, and so may a later command.
        let is_by_hand = script
            .first()
            .is_some_and(|first| first.command() == "whiteboard" && first.at_us() <= Some(1))
            && !world.has_gone_live()
            && config.given_state().is_none()
            && script[task..].iter().all(|action| action.command().is_empty());
        if !is_by_hand {
            return Self(Vec::new());
        }
        let prefix = config.system.spec().whiteboard.alike;
        let is_alike =
            |node: &NodeId| config.roster.group(*node).map(|group| group.prefix) == prefix;
        let mut classes =
            Self(vec![config.system.members(config).iter().filter(is_alike).collect()]);
        let history = timeline.history().moves.0.iter();
        for made in history.filter(|made| made.first.step <= world.steps()) {
            classes.refine(made.named);
        }
        classes
    }

    /// Sets apart each actor of a command, and its hearers from the others.
    pub(super) fn refine(&mut self, NamedNodes { actors, hearers }: NamedNodes) {
        let parts = self.0.iter().map(|class| class.without(actors));
        let halves = parts.flat_map(|class| [class.intersection(hearers), class.without(hearers)]);
        self.0 = halves.filter(|class| class.count() > 1).collect();
    }

    /// Whether no server before this one could take its place.
    pub(super) fn is_first(&self, node: NodeId) -> bool {
        self.0.iter().all(|class| !class.contains(node) || class.first() == Some(node))
    }

    /// The subsets of an audience that have only the first few servers of each class, the largest
    /// first.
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
            if subsets.len() > SUBSETS_MAX {
                subsets = from_both_ends(audience);
                break;
            }
        }
        subsets.order_by_key(|subset| u64::MAX - subset.count());
        subsets
    }
}

/// The first few and the last few nodes of an audience, in every number. Two quorums among these
/// share as few nodes as any two can.
fn from_both_ends(audience: NodeSet) -> Vec<NodeSet> {
    let mut subsets = vec![NodeSet::default(), audience];
    for node in audience.iter().skip(1) {
        let before: NodeSet = audience.iter().filter(|other| *other < node).collect();
        subsets.extend([before, audience.without(before)]);
    }
    subsets
}
