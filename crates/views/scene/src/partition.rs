//! A partition: the sides into which lasting faults divide the network, and whether each has a
//! quorum. Cuts that leave a path between the nodes divide nothing, and are only [`crate::Link`]s.

use serde::Serialize;

use crate::Order;
use crate::model::{ActorId, Group, Scene};

/// The sides of a divided network. A network in one piece has none.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Partition {
    /// No side, or at least two.
    pub sides: Vec<Side>,
    /// The clients that reach more than one side.
    pub between: Vec<ActorId>,
}

/// Nodes that are cut off from those of all other sides.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Side {
    /// The nodes, ordered by id.
    pub actors: Vec<ActorId>,
    /// `None` if the system has no quorums, or the side has no voter.
    pub quorum: Option<SideQuorum>,
}

/// The voters on one side of a partition.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct SideQuorum {
    /// The running voters on this side, and all voters.
    pub voters: (u64, u64),
    /// The same for the old voters, during joint consensus.
    pub old_voters: Option<(u64, u64)>,
    /// What the voters are called, if some servers do not vote: `acceptors`.
    pub noun: Option<&'static str>,
    /// Whether a voter on this side is crashed or paused, and so is not counted.
    pub has_stopped_voter: bool,
    /// Whether they are enough.
    pub verdict: QuorumVerdict,
}

/// Whether some voters form a quorum.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum QuorumVerdict {
    /// They do.
    Quorum,
    /// With flexible quorums, they are enough only for the phase with this number.
    OnlyPhase(u8),
    /// They are too few.
    NoQuorum,
}

impl SideQuorum {
    /// Describes the count: `2 of 5`, `1 of 3 acceptors running`.
    pub fn describe_count(&self) -> String {
        let (have, all) = self.voters;
        let count = match (self.old_voters, self.noun) {
            (Some((old, all_old)), _) => format!("{old} of {all_old} old, {have} of {all} new"),
            (None, Some(noun)) => format!("{have} of {all} {noun}"),
            (None, None) => format!("{have} of {all}"),
        };
        if self.has_stopped_voter { count + " running" } else { count }
    }

    /// Describes the verdict: `no quorum`.
    pub fn describe_verdict(&self) -> String {
        match self.verdict {
            QuorumVerdict::Quorum => "quorum".to_owned(),
            QuorumVerdict::OnlyPhase(phase) => format!("phase {phase} only"),
            QuorumVerdict::NoQuorum => "no quorum".to_owned(),
        }
    }

    /// Describes both: `2 of 5: no quorum`.
    pub fn describe(&self) -> String {
        format!("{}: {}", self.describe_count(), self.describe_verdict())
    }
}

impl Partition {
    /// Finds the sides of a scene, smallest first and without their quorums. `is_cut` tells whether
    /// the network drops all messages between two nodes, whether or not they exchange any.
    pub fn find(scene: &Scene, is_cut: impl Fn(ActorId, ActorId) -> bool) -> Self {
        let has_channel = |a: ActorId, b: ActorId| scene.channels.contains(&(a.min(b), a.max(b)));
        let is_open = |a, b| !is_cut(a, b) && has_channel(a, b);
        let ids: Vec<ActorId> = scene.actors.iter().map(|actor| actor.id).collect();
        let is_server = |id| scene.actor(id).is_some_and(|actor| actor.group == Group::Server);
        // In a ring, a client that reaches two groups of peers does not connect them.
        let is_peer = |id: &ActorId| {
            let has_peer = || ids.iter().any(|other| is_server(*other) && has_channel(*id, *other));
            !scene.has_tiers() && is_server(*id) && has_peer()
        };
        let (mut groups, mut between) = (Vec::new(), Vec::new());
        for component in join_uncut(components(&ids, &is_open), &is_cut) {
            let (peers, others): (Vec<_>, Vec<_>) = component.iter().copied().partition(is_peer);
            let mut parts = components(&peers, &is_open);
            if parts.len() < 2 {
                groups.push(component);
            } else {
                between.extend(attach(&mut parts, others, &is_open));
                groups.extend(parts);
            }
        }
        if groups.len() < 2 {
            return Self::default();
        }
        groups.iter_mut().for_each(|group| group.order_by(Ord::cmp));
        groups.order_by_key(Vec::len);
        let sides = groups.into_iter().map(|actors| Side { actors, quorum: None });
        Self { sides: sides.collect(), between }
    }

    /// The index of the side that a node is on.
    pub fn side_of(&self, id: ActorId) -> Option<usize> {
        self.sides.iter().position(|side| side.actors.contains(&id))
    }

    /// Whether two nodes are on different sides.
    pub fn separates(&self, a: ActorId, b: ActorId) -> bool {
        self.side_of(a).zip(self.side_of(b)).is_some_and(|(a, b)| a != b)
    }
}

type Relation<'a> = &'a dyn Fn(ActorId, ActorId) -> bool;

/// The connected components, in the order of their first nodes.
fn components(ids: &[ActorId], is_open: Relation<'_>) -> Vec<Vec<ActorId>> {
    let (mut rest, mut components) = (ids.to_vec(), Vec::new());
    while !rest.is_empty() {
        let (mut component, mut visited) = (vec![rest.remove(0)], 0);
        while let Some(&id) = component.get(visited) {
            component.extend(rest.extract_if(.., |other| is_open(id, *other)));
            visited += 1;
        }
        components.push(component);
    }
    components
}

/// Joins components that no cut separates, such as two acceptors without a proposer.
fn join_uncut(components: Vec<Vec<ActorId>>, is_cut: Relation<'_>) -> Vec<Vec<ActorId>> {
    let mut joined: Vec<Vec<ActorId>> = Vec::new();
    for component in components {
        let is_cut_off = |id: &ActorId| component.iter().any(|other| is_cut(*id, *other));
        match joined.iter_mut().find(|group| !group.iter().any(is_cut_off)) {
            Some(group) => group.extend(component),
            None => joined.push(component),
        }
    }
    joined
}

/// Adds each of `others` that reaches exactly one part to that part, and returns the rest.
fn attach(parts: &mut [Vec<ActorId>], others: Vec<ActorId>, is_open: Relation<'_>) -> Vec<ActorId> {
    let reached = |id: ActorId| {
        let mut indexes =
            (0..parts.len()).filter(|at| parts[*at].iter().any(|it| is_open(id, *it)));
        indexes.next().filter(|_| indexes.next().is_none())
    };
    let homes: Vec<_> = others.into_iter().map(|id| (id, reached(id))).collect();
    let mut between = Vec::new();
    for (id, home) in homes {
        home.map_or(&mut between, |index| &mut parts[index]).push(id);
    }
    between
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::{Actor, Tier};

    /// Three servers, and the clients 3 and 4.
    fn ring() -> Scene {
        let group = |id| if id < 3 { Group::Server } else { Group::Client };
        let actors = (0..5).map(|id| Actor { id, group: group(id), ..Actor::default() });
        let channels = (0..3).flat_map(|a| (a + 1..5).map(move |b| (a, b)));
        Scene { actors: actors.collect(), channels: channels.collect(), ..Scene::default() }
    }

    fn find(scene: &Scene, is_cut: impl Fn(u8, u8) -> bool) -> (Vec<Vec<u8>>, Vec<u8>) {
        let partition = Partition::find(scene, |a, b| is_cut(a.min(b), a.max(b)));
        (partition.sides.into_iter().map(|side| side.actors).collect(), partition.between)
    }

    #[test]
    fn clients_join_the_side_they_reach() {
        let apart = |group: &'static [u8]| move |a, b| group.contains(&a) != group.contains(&b);
        assert_eq!(find(&ring(), apart(&[0, 4])), (vec![vec![0, 4], vec![1, 2, 3]], vec![]));
        assert_eq!(find(&ring(), apart(&[3, 4])), (vec![vec![3, 4], vec![0, 1, 2]], vec![]));
        let cuts = |a, b| [(0, 2), (1, 2), (2, 3)].contains(&(a, b));
        assert_eq!(find(&ring(), cuts), (vec![vec![2], vec![0, 1, 3]], vec![4]));
    }

    #[test]
    fn cut_with_alternative_path_is_no_partition() {
        assert_eq!(find(&ring(), |a, b| (a, b) == (0, 2)), (vec![], vec![]));
        let tiers = vec![Tier { title: "All", role: "", actors: (0..5).collect() }];
        assert_eq!(find(&Scene { tiers, ..ring() }, |_, b| b == 2), (vec![], vec![]));
    }

    #[test]
    fn quorum_text_covers_joint_consensus_and_crashes() {
        let mut quorum = SideQuorum {
            voters: (2, 5),
            old_voters: None,
            noun: None,
            has_stopped_voter: false,
            verdict: QuorumVerdict::NoQuorum,
        };
        assert_eq!(quorum.describe(), "2 of 5: no quorum");
        (quorum.old_voters, quorum.has_stopped_voter) = (Some((2, 3)), true);
        assert_eq!(quorum.describe(), "2 of 3 old, 2 of 5 new running: no quorum");
    }
}
